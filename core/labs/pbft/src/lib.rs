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
        /// The number of replicas whose votes make a certificate. 0 means the smallest safe one.
        Quorum = Number::new("quorum", 0, 0, 7).random(0, 0),
        /// The time that a backup waits for a request to execute before it suspects the primary.
        ViewTimeout = Number::time_ms("view_timeout", 300, 10, 60_000).random(100, 400),
        /// The time after which a client or replica that makes no progress sends again.
        Resend = Number::time_ms("resend_interval", 120, 5, 10_000).random(40, 150),
        /// The number of requests between two checkpoints. The window is twice as long.
        CheckpointInterval = Number::new("checkpoint_interval", 8, 1, 64).random(1, 8),
    }
    /// A number that can change during a run.
    Setting: Number {
        /// Whether replicas answer reads without ordering them.
        FastReads = Number::switch("fast_reads", false),
    }
    /// A bug that can be planted. `docs/labs/pbft.md` has the source of each.
    /// A new one goes last, and needs a story and words: see `docs/adding-a-lab.md`.
    Bug: Named {
        /// A vote that arrives twice counts twice.
        RepeatedVotesCount = Named::new("repeated_votes_count"),
        /// The quorum is 2f + 1 whatever the number of replicas.
        QuorumIgnoresSize = Named::new("quorum_ignores_size"),
        /// Votes match whatever request they name.
        VotesMatchAnyRequest = Named::new("votes_match_any_request"),
        /// A pre-prepare of a higher view is processed in the current one.
        FutureViewAccepted = Named::new("future_view_accepted"),
        /// A view change leaves out the requests that are prepared but not yet executed.
        PreparedDropped = Named::new("view_change_drops_prepared"),
        /// A backup does not recompute the proposals of a new view.
        NewViewUnchecked = Named::new("new_view_unchecked"),
        /// An invalid certificate hides the valid ones of lower views.
        BadCertificateHides = Named::new("bad_certificate_hides_good"),
        /// A view change is never sent again.
        ViewChangeSentOnce = Named::new("view_change_sent_once"),
        /// The timer of a view change starts before a quorum wants that view.
        ViewTimerEarly = Named::new("view_timer_starts_early"),
        /// The view timeout does not double.
        TimeoutNeverGrows = Named::new("view_timeout_never_grows"),
        /// Replicas do not forward decisions to a replica that was left out.
        DecisionsNotForwarded = Named::new("decisions_not_forwarded"),
        /// A client accepts the first reply.
        FirstReplyBelieved = Named::new("first_reply_believed"),
        /// A backup accepts a new view that rests on view changes for an earlier one.
        OldViewChangesCount = Named::new("old_view_changes_count"),
        /// Any executed request restarts the view timer, not only the oldest that is awaited.
        AnyRequestResetsTimer = Named::new("any_request_resets_timer"),
        /// A replica executes a request as soon as it is prepared, and sends no commit.
        CommitPhaseSkipped = Named::new("commit_phase_skipped"),
    }
    /// A check. Each judges only the replicas that have never lied or lost their disk.
    Check: Property {
        /// Replicas execute the same requests in the same order, each once, and clients sent them.
        Agreement = Property::always("agreement"),
        /// Each vote, execution and stable checkpoint rests on enough messages that have arrived.
        CertificateReal = Property::always("certificate_real"),
        /// A view change reports all that is prepared, and a new view keeps all that is decided.
        NewViewRight = Property::always("new_view_right"),
        /// A replica leaves a view no earlier than section 4.5.2 allows.
        ViewTimer = Property::always("view_timer"),
        /// A client accepts only the right result, and only from enough replicas.
        ResultRight = Property::always("result_right"),
        /// Clients are answered, even while up to f replicas lie or are stopped.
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
    MessageKind: Label<Shape> {
        /// A client's request, from the client or relayed by a backup.
        Request = Label::new("request", Shape::Arrow),
        /// The primary assigns a number to a request.
        PrePrepare = Label::new("pre_prepare", Shape::Envelope),
        /// A backup has accepted the assignment.
        Prepare = Label::new("prepare", Shape::Diamond),
        /// A replica knows that a quorum has accepted it.
        Commit = Label::new("commit", Shape::TickedDiamond),
        /// A result.
        Reply = Label::new("reply", Shape::Tick),
        /// A client's read that is not to be ordered.
        FastRead = Label::new("fast_read", Shape::Bowl),
        /// The digest of a replica's state.
        Checkpoint = Label::new("checkpoint", Shape::Slab),
        /// A replica has left its view.
        ViewChange = Label::new("view_change", Shape::Chevron),
        /// A primary begins its view.
        NewView = Label::new("new_view", Shape::Hexagon),
        /// A replica that is waiting says how far it has come.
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
    Topic::new("state", SERVER, Answers::OneOf(State::NAMES)).optional(),
    Topic::new("view", SERVER, Answers::Open),
    Topic::new("executed", SERVER, Answers::Open),
    Topic::new("stable", SERVER, Answers::Open),
    Topic::new("last_accepted", SERVER, LETTER).giving(Values::Name),
    Topic::new("last_executed", SERVER, LETTER).giving(Values::Name),
    Topic::new("prepares", SERVER, FEW).giving(Values::Count).up_to(Max::Servers),
    Topic::new("commits", SERVER, FEW).giving(Values::Count).up_to(Max::Servers),
    Topic::new("primary", &[], Answers::Server),
    Topic::new("agreed", &[], Answers::OneOf(&["yes", "no"])),
    Topic::new("quorum", &[], FEW).giving(Values::Count).up_to(Max::Servers),
    Topic::new("tolerated", &[], Answers::OneOf(&["0", "1", "2"])),
    Topic::new("log_length", &[], Answers::Open),
    Topic::new("number", &[Subject::Request], LETTER).giving(Values::Name),
    Topic::new("executed_by", CLIENT, Answers::Open).giving(Values::Servers),
    Topic::new("number_of", CLIENT, FEW).giving(Values::Count).optional(),
    Topic::new("replies", CLIENT, FEW).giving(Values::Count).up_to(Max::Servers),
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
