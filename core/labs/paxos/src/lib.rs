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
        /// Whether the servers choose a log of commands (Multi-Paxos) or a single value.
        Log = Number::switch("log", false),
        /// The number of promises that phase 1 needs. 0 means a majority.
        Phase1Quorum = Number::new("phase1_quorum", 0, 0, 9).random(0, 0),
        /// The number of votes that choose a value. 0 means a majority.
        Phase2Quorum = Number::new("phase2_quorum", 0, 0, 9).random(0, 0),
        /// The wait before a server begins a ballot by itself. Backoff adds up to as much again.
        Timeout = Number::time_ms("ballot_timeout", 150, 10, 60_000).random(60, 300),
        /// The interval between a leader's heartbeats.
        Heartbeat = Number::time_ms("heartbeat", 50, 5, 10_000).random(20, 50),
    }
    /// A number that can change during a run.
    Setting: Number {
        /// Whether a server waits for a random time before its next ballot.
        Backoff = Number::switch("backoff", true),
        /// The number of slots that a leader may run ahead of its log: the paper's α.
        Window = Number::new("slot_window", 8, 1, 64).random(1, 8),
    }
    /// A bug that can be planted. `docs/labs/paxos.md` has the source of each.
    /// A new one goes last, and needs a story and words: see `docs/adding-a-lab.md`.
    Bug: Named {
        /// A vote does not raise the acceptor's promise.
        VoteKeepsPromise = Named::new("vote_keeps_promise"),
        /// A promise for an earlier ballot counts for the current one.
        OldPromiseCounts = Named::new("old_promise_counts"),
        /// A server that has lost its disk promises and votes again.
        EmptyDiskVotes = Named::new("empty_disk_votes"),
        /// A new leader does not fill gaps with no-ops.
        GapsLeft = Named::new("gaps_left"),
        /// A command is applied and answered when it is chosen, before its predecessors.
        AnsweredBeyondGap = Named::new("answered_beyond_gap"),
        /// After a restart, a server takes its own vote for the value that it had learned.
        StaleVoteLearned = Named::new("stale_vote_learned"),
        /// After a restart, a server counts its rounds from 1 again.
        BallotReused = Named::new("ballot_reused"),
        /// A leader's chosen prefix is applied to votes of any ballot.
        PrefixIgnoresBallot = Named::new("prefix_ignores_ballot"),
        /// A promise does not survive a restart.
        PromiseForgotten = Named::new("promise_forgotten"),
        /// A proposer adopts the first reported value, not that of the highest ballot.
        FirstVoteAdopted = Named::new("first_vote_adopted"),
        /// Votes for the same value are added up across ballots.
        VotesCountedByValue = Named::new("votes_counted_by_value"),
        /// After a restart, a server counts its learned slots as applied, but has an empty store.
        StoreNotRebuilt = Named::new("store_not_rebuilt"),
        /// A proposer keeps its own value, whatever votes the promises report.
        OwnValueKept = Named::new("own_value_kept"),
    }
    /// A check.
    Check: Property {
        /// Each slot has at most one chosen value, and somebody has asked for it.
        OneValueChosen = Property::always("one_value_chosen"),
        /// Promises and votes are on disk before they are sent, and are never broken or forgotten.
        PromiseKept = Property::always("promise_kept"),
        /// No server begins a ballot that is not above all that it has used.
        BallotFresh = Property::always("ballot_fresh"),
        /// Each proposal follows from a quorum of promises for its ballot.
        ProposalSafe = Property::always("proposal_safe"),
        /// A leader skips no open slot, and runs at most a window ahead of the chosen slots.
        ProposedInOrder = Property::always("proposed_in_order"),
        /// A value that a server takes for chosen is chosen, and the server has proof of it.
        LearnedWasChosen = Property::always("learned_was_chosen"),
        /// Each answer results from applying the chosen commands in order, without a gap.
        AppliedInOrder = Property::always("applied_in_order"),
        /// While a quorum can work, proposers finish, and one leader serves the clients.
        Progress = Property::within("progress"),
        /// Each server's store results from applying the chosen commands up to its last slot.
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
    MessageKind: Label<Shape> {
        /// Phase 1a.
        Prepare = Label::new("prepare", Shape::Diamond),
        /// Phase 1b.
        Promise = Label::new("promise", Shape::TickedDiamond),
        /// Phase 2a.
        Accept = Label::new("accept", Shape::Arrow),
        /// Phase 2b.
        Accepted = Label::new("accepted", Shape::Tick),
        /// The refusal of a ballot.
        Nack = Label::new("nack", Shape::Cross),
        /// Chosen values.
        Chosen = Label::new("chosen", Shape::Page),
        /// A leader's heartbeat.
        Heartbeat = Label::new("heartbeat", Shape::Dot),
        /// A request for chosen values.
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
    has_store: true,
    can_lie: true,
    has_disks: true,
    parameters: Parameter::ROWS,
    settings: Setting::ROWS,
    bugs: Bug::ROWS,
    checks: Check::ROWS,
    rules: rules::Rule::ROWS,
    requests: &[RequestKind {
        name: "propose",
        arguments: &[Number::one_of("value", &Letter::NAMES)],
    }],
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
