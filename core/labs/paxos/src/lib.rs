//! The Paxos lab: single decree and Multi-Paxos, with flexible quorums.
//!
//! A value is chosen once a quorum has voted for it in one ballot. Before it proposes, a server
//! collects promises from a quorum, and adopts the highest vote that they report. Any two such
//! quorums share a server, so every later ballot hears of a chosen value, and proposes it again.
//!
//! # Example
//!
//! n3 proposes Y after X is chosen, and learns X.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_paxos::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'paxos', until: '1s',
//!        choices: [{ at: '20ms', client: 'n1', propose: { value: 'X' } },
//!                  { at: '300ms', crash: 'n1' },
//!                  { at: '400ms', client: 'n3', propose: { value: 'Y' } }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("learned n3"), "X");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod checks;
mod faults;
pub mod picture;
pub mod protocol;
mod queries;
mod quiz;
mod replica;
pub mod rules;
mod view;

pub use queries::{NONE, SEVERAL};

use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::declared::{
    Adapter, Config, Count, Lab, Label, Manifest, Metric, Named, Names, Number, Property,
    RequestKind, Shape, TimerRole, Tone, declare,
};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::node_set::NodeSet;

use protocol::{Cluster, Letter, Quorums, Server};

declare! {
    /// A number that is fixed for a run.
    Parameter: Number {
        /// Whether the servers choose a log of commands (Multi-Paxos) or a single value. A log has
        /// 1 to 4 clients, by default 1, and a single decree has none.
        Log = Number::switch("log", false),
        /// The number of promises that a proposer needs, at most `servers`. 0 means a majority.
        Phase1Quorum = Number::new("phase1_quorum", 0, 0, 9).random(0, 0),
        /// The number of votes that choose a value, at most `servers`. 0 means a majority. Two
        /// quorums whose sum is at most `servers` are unsafe, and are allowed in order to show what
        /// goes wrong.
        Phase2Quorum = Number::new("phase2_quorum", 0, 0, 9).random(0, 0),
        /// The wait before a server begins a ballot by itself. Without a log, only a server that
        /// was asked to propose does so. With a log, a candidate waits one `ballot_timeout` longer
        /// after an answer to one of its earlier ballots, and begins no ballot while its own
        /// promise is not on disk.
        Timeout = Number::time_ms("ballot_timeout", 150, 10, 60_000).random(60, 300),
        /// The interval between a leader's heartbeats.
        Heartbeat = Number::time_ms("heartbeat", 50, 5, 10_000).random(20, 50),
    }
    /// A number that can change during a run.
    Setting: Number {
        /// Whether each wait is drawn from one to two times `ballot_timeout`. If off, the wait is
        /// fixed, and in single decree a preempted proposer tries again at once. A change applies
        /// from the next wait.
        Backoff = Number::switch("backoff", true),
        /// The number of slots that a leader may run ahead of those it has applied: the paper's α.
        Window = Number::new("slot_window", 8, 1, 64).random(1, 8),
    }
    /// A bug that can be planted. Its comment ends with its source.
    /// A new one goes last, and needs a story and words: see `docs/adding-a-lab.md`.
    Bug: Named {
        /// A vote does not raise the acceptor's promise. Its story lets another server begin the
        /// last ballot, because a proposer can bypass its own acceptor in the quiz, but not here.
        /// Source: a reading of the paper's text (Brooker, 2021), and question 7 of the Paxos quiz
        /// in [Ongaro's dissertation](https://github.com/ongardie/dissertation).
        VoteKeepsPromise = Named::new("vote_keeps_promise"),
        /// A promise for an earlier ballot counts for the current one. Source:
        /// [issue 18](https://github.com/luohaha/MyPaxos/issues/18) of MyPaxos.
        OldPromiseCounts = Named::new("old_promise_counts"),
        /// A server that has lost its disk promises and votes again. Source: *Paxos Made Live*,
        /// section 5.1.
        EmptyDiskVotes = Named::new("empty_disk_votes"),
        /// A new leader does not fill gaps with no-ops. Source:
        /// [paros](https://github.com/PierreZ/paros), commit bf28d0f.
        GapsLeft = Named::new("gaps_left"),
        /// A command is applied and answered when it is chosen, before its predecessors. Source:
        /// [paros](https://github.com/PierreZ/paros), commit 113ab96.
        AnsweredBeyondGap = Named::new("answered_beyond_gap"),
        /// After a restart, a server takes its own vote for the value that it had learned. Source:
        /// [paros](https://github.com/PierreZ/paros), commit 608bb58.
        StaleVoteLearned = Named::new("stale_vote_learned"),
        /// After a restart, a server counts its rounds from 1 again. Its story duplicates the old
        /// promise, because an acceptor can promise one ballot twice in the quiz, but not here.
        /// Source: question 6 of the Paxos quiz in
        /// [Ongaro's dissertation](https://github.com/ongardie/dissertation).
        BallotReused = Named::new("ballot_reused"),
        /// A leader's chosen prefix is applied to votes of any ballot. Source: question 4 of the
        /// Paxos quiz in [Ongaro's dissertation](https://github.com/ongardie/dissertation).
        PrefixIgnoresBallot = Named::new("prefix_ignores_ballot"),
        /// A promise does not survive a restart. Source: lecture 4 of MIT's course 6.5840.
        PromiseForgotten = Named::new("promise_forgotten"),
        /// A proposer adopts the first reported value, not that of the highest ballot. Source:
        /// lecture 4 of MIT's course 6.5840.
        FirstVoteAdopted = Named::new("first_vote_adopted"),
        /// Votes for the same value are added up across ballots. Source: lecture 4 of MIT's course
        /// 6.5840.
        VotesCountedByValue = Named::new("votes_counted_by_value"),
        /// After a restart, a server counts its learned slots as applied, but has an empty store.
        /// Clients notice it only in the answers of that server, once it leads. Source: our own.
        StoreNotRebuilt = Named::new("store_not_rebuilt"),
        /// A proposer keeps its own value, whatever votes the promises report. Source: our own,
        /// against rule P2c of *Paxos Made Simple*.
        OwnValueKept = Named::new("own_value_kept"),
    }
    /// A check.
    Check: Property {
        /// Each slot has at most one chosen value, and somebody has asked for it.
        OneValueChosen = Property::always("one_value_chosen"),
        /// A promise or vote is on disk before it arrives. A promise reports exactly the acceptor's
        /// last votes. No acceptor goes below a ballot that it has promised or voted in.
        PromiseKept = Property::always("promise_kept"),
        /// Each ballot is above all that its server has used.
        BallotFresh = Property::always("ballot_fresh"),
        /// Each proposal follows from a quorum of promises that arrived for its ballot. A ballot
        /// has one value per slot.
        ProposalSafe = Property::always("proposal_safe"),
        /// A leader skips no open slot, and keeps within `slot_window`.
        ProposedInOrder = Property::always("proposed_in_order"),
        /// A learned value is chosen. The server was told so, or has heard a quorum of votes in one
        /// ballot. A leader whose proposal has lost steps down.
        LearnedWasChosen = Property::always("learned_was_chosen"),
        /// Each answer results from applying the chosen commands in order, without a gap.
        AppliedInOrder = Property::always("applied_in_order"),
        /// While a quorum can work, and eight ballot timeouts after the last intervention, each
        /// server that was asked to propose has the outcome. With a log, one leader stays, answers
        /// requests, and brings the other servers up to date.
        Progress = Property::within("progress"),
        /// Whenever a server applies a write, or does so again in a restart, its store equals the
        /// checker's after the same slot.
        StoresAgree = Property::always("stores_agree"),
    }
    /// A timer.
    Timer: TimerRole {
        /// Begins a ballot.
        Election = TimerRole::Election,
        /// Makes the leader send heartbeats.
        Heartbeat = TimerRole::Heartbeat,
    }
    /// A kind of message between servers.
    ///
    /// Table: `paxos-messages`.
    MessageKind: Label<Shape> {
        /// Phase 1a: a proposer asks for a promise, which covers all slots from `first_slot` on.
        Prepare = Label::new("prepare", Shape::Diamond),
        /// Phase 1b: an acceptor promises the ballot, and reports its last votes.
        Promise = Label::new("promise", Shape::TickedDiamond),
        /// Phase 2a: a proposer asks for a vote. With a log, `prefix` says up to which slot the
        /// leader knows every chosen value.
        Accept = Label::new("accept", Shape::Arrow),
        /// Phase 2b: an acceptor has voted.
        Accepted = Label::new("accepted", Shape::Tick),
        /// The refusal of a ballot.
        Nack = Label::new("nack", Shape::Cross),
        /// Chosen values. A single decree's proposer sends this once to all. It is also the answer
        /// to `fetch`.
        Chosen = Label::new("chosen", Shape::Page),
        /// A leader's heartbeat. It carries `prefix` too.
        Heartbeat = Label::new("heartbeat", Shape::Dot),
        /// A follower asks for chosen values that it has missed.
        Fetch = Label::new("fetch", Shape::Bowl),
    }
    /// The state of a server.
    State: Label<Tone> {
        /// The server is only an acceptor and a learner at present.
        Idle = Label::new("idle", Tone::Blue),
        /// The server is in phase 1.
        Preparing = Label::new("preparing", Tone::Amber),
        /// The server is in phase 2.
        Leading = Label::new("leading", Tone::Green),
        /// The server was preempted, and waits before it proposes again.
        Waiting = Label::new("waiting", Tone::AmberHollow),
        /// The server has lost its disk, and never votes again.
        LearningOnly = Label::new("learning_only", Tone::Grey),
    }
}

const GAUGES: &[(Metric, &str)] = &[
    (Metric::level("paxos_round", "The round of a server's promise.").by_node(), "round"),
    (Metric::level("paxos_entries", "The last slot that a server holds.").by_node(), "entries"),
    (Metric::level("paxos_applied", "The slots that a server has applied.").by_node(), "applied"),
];

/// The lab's table.
pub static MANIFEST: Manifest = Manifest {
    servers: Count::new(3, 1, 9),
    clients: Count::new(0, 0, 4),
    narrow,
    // Row `"client": "c1", "put": ["x", "9"]` of `paxos/choices`: With a log, a client takes any
    // request of the Raft lab, and `connect`.
    has_store: true,
    can_lie: true,
    has_disks: true,
    parameters: Parameter::ROWS,
    settings: Setting::ROWS,
    bugs: Bug::ROWS,
    checks: Check::ROWS,
    rules: rules::Rule::ROWS,
    // Row `"client": "n1", "propose": {"value": "X"}` of `paxos/choices`: Without a log, the server
    // begins a ballot for `X`, `Y` or `Z`. It tries until it learns the outcome or crashes.
    requests: &[RequestKind {
        name: "propose",
        arguments: &[Number::one_of("value", &Letter::NAMES)],
    }],
    // Row `"timeout": "n2"` of `paxos/choices`: The server begins a ballot now. With a log this
    // works on any server but a leader; without one, on a server that is still trying.
    timers: Timer::ROWS,
    messages: MessageKind::ROWS,
    states: State::ROWS,
    is_replicated: true,
    queries: queries::TOPICS,
    can_answer: queries::can_answer,
    check_answer: queries::check_answer,
    gauges: GAUGES,
    quiz: quiz::configure,
    workload,
    fault_steps: Bounds::new(50, 800),
    bias: faults::bias,
    ..Manifest::of(Lab::Paxos)
};

/// The lab's runtime.
pub static RUNTIME: Adapter<Server> = Adapter::NEW;

lockstep_framework::register_lab!(MANIFEST, RUNTIME);

/// Narrows the bounds: only a log has clients, and no quorum is larger than the cluster.
fn narrow(name: &str, names: Names, config: &Config) -> Option<Bounds> {
    match name {
        "clients" if config.parameter(Parameter::Log) == 1 => Some(Bounds::new(1, 4)),
        "clients" => Some(Bounds::new(0, 0)),
        "phase1_quorum" | "phase2_quorum" => Some(Bounds::new(0, names.servers.into())),
        _ => None,
    }
}

/// Sets up the benchmark like Raft's: five servers replicate a log.
fn workload(config: &mut LabConfig) {
    config.servers = 5;
    if let Some(own) = config.declared_mut() {
        own.parameters[usize::from(Parameter::Log)] = 1;
    }
}

/// Reads the servers' shared configuration.
fn cluster(names: Names, config: &Config) -> Cluster {
    let servers = NodeSet::first(names.servers);
    let quorum = |parameter: Parameter| match u32::try_from(config.parameter(parameter)) {
        Ok(size @ 1..) => size,
        _ => servers.len() / 2 + 1,
    };
    Cluster {
        servers,
        quorums: Quorums {
            phase1: quorum(Parameter::Phase1Quorum),
            phase2: quorum(Parameter::Phase2Quorum),
        },
        has_log: config.parameter(Parameter::Log) == 1,
        timeout_us: config.parameter_us(Parameter::Timeout),
        heartbeat_us: config.parameter_us(Parameter::Heartbeat),
    }
}
