//! The PBFT lab: a replicated key-value store that survives servers which lie.
//!
//! Of 3f + 1 replicas, any two quorums of 2f + 1 share an honest one, which votes for only one
//! request at each sequence number. So no two requests are prepared at one number in one view. A
//! replica executes only once a quorum is prepared, so the quorum of any view change reports the
//! request. A client believes f + 1 equal replies, since one of them is honest.
//!
//! # Example
//!
//! Three of four replicas serve a write.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_pbft::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'pbft', until: '1s',
//!        choices: [{ at: '10ms', crash: 'n4' },
//!                  { at: '20ms', client: 'c1', put: ['x', '1'] }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("answered c1"), "yes");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod checks;
mod edits;
mod faults;
pub mod phases;
pub mod picture;
pub mod protocol;
mod queries;
mod quiz;
mod replays;
mod replica;
pub mod rules;
mod view;

use lockstep_framework::lab::declared::{
    Adapter, Answers, Config, Count, Edit, Lab, Label, Manifest, Max, Metric, Named, Names, Number,
    Property, Shape, Subject, TimerRole, Tone, Topic, Values, declare,
};
use lockstep_kernel::bounds::Bounds;

use protocol::{Cluster, Replica};

declare! {
    /// A number that is fixed for a run.
    Parameter: Number {
        /// The number of votes in a certificate, at most `servers`. 0 means the smallest safe
        /// number: 2, 3, 4, 4 and 5 for three to seven replicas. Other sizes are allowed, to show
        /// what goes wrong.
        Quorum = Number::new("quorum", 0, 0, 7).random(0, 0),
        /// The time for which a backup waits for a request to execute before it leaves the view. It
        /// doubles with each further view that executes nothing, up to 32 times this value.
        ViewTimeout = Number::time_ms("view_timeout", 300, 10, 60_000).random(100, 400),
        /// The time after which a client or replica that makes no progress sends again.
        Resend = Number::time_ms("resend_interval", 120, 5, 10_000).random(40, 150),
        /// The number of requests between two checkpoints. Replicas vote on at most twice as many
        /// numbers above the stable one. A stable checkpoint replaces the log up to its number
        /// (section 4.3).
        CheckpointInterval = Number::new("checkpoint_interval", 8, 1, 64).random(1, 8),
    }
    /// A number that can change during a run.
    Setting: Number {
        /// Whether a client sends a `get` as a `fast_read` to all replicas, which answer without
        /// ordering it (section 5.1). Every request then needs a quorum of matching replies, not
        /// f + 1. A read is ordered after all unless its replies match within `resend_interval`, in
        /// the result and in the number that they have seen.
        FastReads = Number::switch("fast_reads", false),
    }
    /// A bug that can be planted. Its comment ends with its source.
    /// A new one goes last, and needs a story and words: see `docs/adding-a-lab.md`.
    Bug: Named {
        /// A prepare or commit that arrives twice counts twice. Source: Hyperledger Fabric,
        /// [issue 370](https://github.com/hyperledger-archives/fabric/issues/370).
        RepeatedVotesCount = Named::new("repeated_votes_count"),
        /// The quorum is 2f + 1, even with three, five or six replicas. Source: Klaytn,
        /// [issue 1403](https://github.com/klaytn/klaytn/issues/1403).
        QuorumIgnoresSize = Named::new("quorum_ignores_size"),
        /// Votes count whatever request they name. Source: the empty digests of
        /// [the implementation that ByzzFuzz tests](https://github.com/burcuku/byzzfuzz-pbft).
        VotesMatchAnyRequest = Named::new("votes_match_any_request"),
        /// A pre-prepare of a higher view is processed in the current one. Source: FISCO BCOS,
        /// [pull request 5167](https://github.com/FISCO-BCOS/FISCO-BCOS/pull/5167).
        FutureViewAccepted = Named::new("future_view_accepted"),
        /// A view change leaves out requests that are prepared but not decided. Source: raijin,
        /// [issue 8](https://github.com/johnhenry/raijin/issues/8).
        PreparedDropped = Named::new("view_change_drops_prepared"),
        /// A backup checks only the signature of a new view. Source: FISCO BCOS,
        /// [pull request 5168](https://github.com/FISCO-BCOS/FISCO-BCOS/pull/5168).
        NewViewUnchecked = Named::new("new_view_unchecked"),
        /// The latest certificate is chosen first and checked afterwards, so an invalid one hides
        /// the valid ones of lower views. Source: Concord-BFT,
        /// [pull request 50](https://github.com/vmware/concord-bft/pull/50).
        BadCertificateHides = Named::new("bad_certificate_hides_good"),
        /// A lost view change is never sent again. Source: Hyperledger Fabric,
        /// [issue 1917](https://github.com/hyperledger-archives/fabric/issues/1917).
        ViewChangeSentOnce = Named::new("view_change_sent_once"),
        /// The timer of a view change starts before a quorum wants that view. Source: Sawtooth,
        /// [pull request 133](https://github.com/hyperledger-archives/sawtooth-pbft/pull/133).
        ViewTimerEarly = Named::new("view_timer_starts_early"),
        /// The view timeout does not double. Source: Nimiq,
        /// [issue 53](https://github.com/nimiq/core-rs-albatross/issues/53).
        TimeoutNeverGrows = Named::new("view_timeout_never_grows"),
        /// A replica that the primary has left out gets no `decision`, so fast reads can block
        /// clients. Without the bug, any peer that lacks a decision gets it, with or without fast
        /// reads. Source: [Berger, Reiser and Bessani, 2021](https://arxiv.org/abs/2107.11144).
        DecisionsNotForwarded = Named::new("decisions_not_forwarded"),
        /// A client accepts the first reply. Source: our own, against the rule of section 4.1.
        FirstReplyBelieved = Named::new("first_reply_believed"),
        /// A backup accepts a new view that rests on view changes for an earlier one. It shows only
        /// if a liar uses the edit `replay`, and then fails `new_view_right`. Source: our own,
        /// against the rule of section 4.4.
        OldViewChangesCount = Named::new("old_view_changes_count"),
        /// Any executed request restarts a backup's view timer, not only the oldest that it waits
        /// for. It shows only if a liar uses the edit `censor`, and then fails `requests_served`.
        /// Source: our own.
        AnyRequestResetsTimer = Named::new("any_request_resets_timer"),
        /// A replica executes a request as soon as it is prepared, and sends no commit. A view
        /// change can then give its number to another request. Source: our own, against section
        /// 4.2.
        CommitPhaseSkipped = Named::new("commit_phase_skipped"),
    }
    /// A check. Each judges only the replicas that have never lied or lost their disk.
    Check: Property {
        /// Each number is decided for one request, which a client has made. Stores and replies
        /// result from executing those in order, each once.
        Agreement = Property::always("agreement"),
        /// A replica accepts one request per view and number, from that view's primary and within
        /// its window. Each certificate rests on messages that have reached it from a quorum. A
        /// vote is on disk before it arrives.
        CertificateReal = Property::always("certificate_real"),
        /// A view change reports all that is prepared. An entered view follows from the view
        /// changes of a quorum, and keeps each number that was decided before.
        NewViewRight = Property::always("new_view_right"),
        /// The view timer runs only while a backup waits for a request, or once a quorum wants the
        /// next view, and is set for long enough. A replica leaves its view only when that timer
        /// expires or f + 1 others are ahead (section 4.5.2).
        ViewTimer = Property::always("view_timer"),
        /// A client accepts a result only from enough replicas. The result is right, and no older
        /// than any that was accepted before the request began.
        ResultRight = Property::always("result_right"),
        /// While a quorum of honest replicas can work, a client that keeps asking is answered. This
        /// may take one view for each faulty replica and three more views, whose timeouts double.
        /// Liars may go on lying.
        RequestsServed = Property::within("requests_served"),
    }
    /// A replica's timer.
    Timer: TimerRole {
        /// Makes a replica leave its view.
        View = TimerRole::Election,
        /// Makes a replica that is waiting ask for what it lacks.
        Resend = TimerRole::Retransmission,
    }
    /// A kind of message.
    ///
    /// Table: `pbft-messages`.
    MessageKind: Label<Shape> {
        /// A client's request, from the client or relayed by a backup (section 4.1).
        Request = Label::new("request", Shape::Arrow),
        /// The primary assigns a number to a request (section 4.2).
        PrePrepare = Label::new("pre_prepare", Shape::Envelope),
        /// A backup has accepted the assignment.
        Prepare = Label::new("prepare", Shape::Diamond),
        /// A replica knows that a quorum has accepted the assignment.
        Commit = Label::new("commit", Shape::TickedDiamond),
        /// A replica's result, for the client.
        Reply = Label::new("reply", Shape::Tick),
        /// A client's read that is not to be ordered (section 5.1).
        FastRead = Label::new("fast_read", Shape::Bowl),
        /// The digest of a replica's state. Once a quorum has confirmed it, the checkpoint is
        /// stable, and replaces the log up to its number (section 4.3).
        Checkpoint = Label::new("checkpoint", Shape::Slab),
        /// A replica has left its view (section 4.4).
        ViewChange = Label::new("view_change", Shape::Chevron),
        /// A primary begins its view.
        NewView = Label::new("new_view", Shape::Hexagon),
        /// A replica has waited without progress, and says how far it has come. Its peers answer
        /// with what it lacks.
        Status = Label::new("status", Shape::Dot),
        /// A stable checkpoint with its state.
        State = Label::new("state_transfer", Shape::Boxes),
        /// A request with the commits that have decided its number.
        Decision = Label::new("decision", Shape::Page),
    }
    /// The state of a replica.
    State: Label<Tone> {
        /// The replica is a backup in its view.
        Backup = Label::new("backup", Tone::Blue),
        /// The replica is the primary of its view.
        Primary = Label::new("primary", Tone::Green),
        /// The replica has left a view, and waits for the next to begin.
        ChangingView = Label::new("changing_view", Tone::Amber),
    }
}

/// The answer that there is no such request.
pub const NONE: &str = "none";
/// The answer that honest replicas have executed different requests.
pub const SEVERAL: &str = "several";
/// The name of the null request, with which a new view fills a gap.
pub const NULL: &str = "null";
/// The name of a request that no client has made.
pub const FORGED: &str = "forged";

const SERVER: &[Subject] = &[Subject::Server];
const CLIENT: &[Subject] = &[Subject::Client];
/// Requests are named A, B, C, … in the order in which clients begin them.
const LETTER: Answers = Answers::OneOf(&["A", "B", NULL, NONE]);
const FEW: Answers = Answers::OneOf(&["0", "1", "2", "3", "4"]);

const QUERIES: &[Topic] = &[
    // `primary`, `backup` or `changing_view`.
    Topic::new("state", SERVER, Answers::OneOf(State::NAMES)).optional(),
    // The replica's view.
    Topic::new("view", SERVER, Answers::Open),
    // The last number that the replica has executed.
    Topic::new("executed", SERVER, Answers::Open),
    // The number of the replica's stable checkpoint.
    Topic::new("stable", SERVER, Answers::Open),
    // The request of the highest number that the replica has accepted in the view it entered last,
    // or `none`.
    Topic::new("last_accepted", SERVER, LETTER).giving(Values::Name),
    // The request that the replica has executed last, or `none`.
    Topic::new("last_executed", SERVER, LETTER).giving(Values::Name),
    // The number of replicas whose prepares the replica has for its last accepted request.
    Topic::new("prepares", SERVER, FEW).giving(Values::Count).up_to(Max::Servers),
    // The number of replicas whose commits the replica has for its last accepted request.
    Topic::new("commits", SERVER, FEW).giving(Values::Count).up_to(Max::Servers),
    // The primary of the highest view that an honest replica has entered.
    Topic::new("primary", &[], Answers::Server),
    // Whether honest replicas have decided the same request under each number.
    Topic::new("agreed", &[], Answers::OneOf(&["yes", "no"])),
    // The size of a quorum.
    Topic::new("quorum", &[], FEW).giving(Values::Count).up_to(Max::Servers),
    // The number of liars that the cluster tolerates: f. It is 0 with three replicas, 1 with four
    // to six, and 2 with seven.
    Topic::new("tolerated", &[], Answers::OneOf(&["0", "1", "2"])),
    // The count of numbers decided without a gap.
    Topic::new("log_length", &[], Answers::Open),
    // The request that honest replicas have decided under the number, `none` or `several`. Numbers
    // start at 1.
    Topic::new("number", &[Subject::Request], LETTER).giving(Values::Name),
    // The honest replicas that have executed the client's last request.
    Topic::new("executed_by", CLIENT, Answers::Open).giving(Values::Servers),
    // The number under which the client's last request was executed.
    Topic::new("number_of", CLIENT, FEW).giving(Values::Count).optional(),
    // The size of the largest group of matching replies to the client's last request.
    Topic::new("replies", CLIENT, FEW).giving(Values::Count).up_to(Max::Servers),
    // The key's value after the numbers that are decided without a gap.
    Topic::open("value", &[Subject::Name], Values::Text(&[])).optional(),
];

const GAUGES: &[(Metric, &str)] = &[
    (Metric::level("pbft_view", "A replica's view.").by_node(), "view"),
    (Metric::level("pbft_executed", "A replica's last executed number.").by_node(), "executed"),
    (Metric::level("pbft_stable", "A replica's stable checkpoint.").by_node(), "stable"),
];

/// The lab's table.
pub static MANIFEST: Manifest = Manifest {
    servers: Count::new(4, 3, 7),
    clients: Count::new(1, 1, 4),
    narrow,
    // Row `"client": "c1", "put": ["x", "1"]` of `pbft/choices`: A client takes any request of the
    // Raft lab, and gives up after `request_timeout`. `retry` has no effect, because no replica
    // refuses a request.
    has_store: true,
    has_disks: true,
    can_lie: true,
    edits: &Edit::ALL,
    parameters: Parameter::ROWS,
    settings: Setting::ROWS,
    bugs: Bug::ROWS,
    checks: Check::ROWS,
    rules: rules::Rule::ROWS,
    answer_rule: Some(rules::Rule::MatchReplies.row()),
    // Row `"timeout": "n2"` of `pbft/choices`: Makes a running view timer expire now.
    timers: Timer::ROWS,
    messages: MessageKind::ROWS,
    states: State::ROWS,
    is_replicated: true,
    queries: QUERIES,
    check_answer: queries::check_answer,
    gauges: GAUGES,
    quiz: quiz::configure,
    quiz_servers: quiz::servers,
    workload: |config| config.servers = 5,
    fault_steps: Bounds::new(200, 2_000),
    bias: faults::bias,
    ..Manifest::of(Lab::Pbft)
};

/// The lab's runtime.
pub static RUNTIME: Adapter<Replica> = Adapter::NEW;

lockstep_framework::register_lab!(MANIFEST, RUNTIME);

/// Narrows the bounds: no quorum is larger than the cluster.
fn narrow(name: &str, names: Names, _: &Config) -> Option<Bounds> {
    (name == "quorum").then(|| Bounds::new(0, names.servers.into()))
}

/// Reads the configuration that replicas and clients share.
fn cluster(names: Names, config: &Config) -> Cluster {
    let quorum = match u32::try_from(config.parameter(Parameter::Quorum)) {
        Ok(size @ 1..) => size,
        _ => Cluster::safe_quorum(names.servers),
    };
    Cluster {
        size: names.servers,
        quorum,
        view_timeout_us: config.parameter_us(Parameter::ViewTimeout),
        resend_us: config.parameter_us(Parameter::Resend),
        checkpoint_interval: config.parameter(Parameter::CheckpointInterval),
    }
}
