//! The quorums lab: replication without a leader, from ABD to Dynamo.
//!
//! A write reaches W of N replicas, and a read asks R. If R + W > N, the two sets share a replica,
//! so the read sees the newest finished write. The read then writes that version back before it
//! answers, so no later read can return an older one. Each setting that gives up one of these rules
//! gives up its guarantee.
//!
//! # Example
//!
//! A read finds a write, although a replica is down.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_quorums::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'quorums', until: '2s',
//!        choices: [{ at: '10ms', client: 'c1', put: ['x', 'A'] },
//!                  { at: '300ms', crash: 'n3' },
//!                  { at: '400ms', client: 'c1', get: 'x' }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("told c1"), "A");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod checks;
mod faults;
pub mod picture;
pub mod protocol;
mod queries;
pub mod rules;
mod view;

use lockstep_framework::format::ErrorKind;
use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::declared::{
    Adapter, Config, Count, Lab, Label, Manifest, Metric, Named, Names, Number, Preset, Property,
    Shape, TimerRole, Tone, declare,
};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::node_set::NodeSet;

use protocol::{Cluster, Fallbacks, ReadRepair, Server, Versions, WriteBackTo};

declare! {
    /// A number that is fixed for a run.
    Parameter: Number {
        /// N: the number of servers that hold every key, at most `servers`. The others are
        /// fallbacks.
        Replicas = Number::new("replicas", 3, 2, 7),
        /// With `"counter"`, a write reads R versions first, and takes the highest plus one. With
        /// `"clock"`, it takes the time of its coordinator's clock. With `"vector"`, it replaces
        /// only what its client has last read, and other values stay as siblings (section 4.4).
        Versions = Number::one_of("versions", &Versions::NAMES),
        /// The time after which the coordinator asks silent replicas again, and a fallback offers
        /// its hints again. A client repeats its request after twice this time. A coordinator gives
        /// up after ten times this time without a repeat.
        Timeout = Number::time_ms("replica_timeout", 100, 5, 60_000).random(30, 150),
    }
    /// A number that can change during a run.
    Setting: Number {
        /// R: the number of replies that a read needs, at most N. A larger value that is set during
        /// a run counts as N.
        ReadReplies = Number::new("read_replies", 2, 1, 7),
        /// W: the number of acknowledgements that a write needs, at most N. A larger value that is
        /// set during a run counts as N.
        WriteAcks = Number::new("write_acks", 2, 1, 7),
        /// With `"blocking"`, a read writes its result back to a quorum before it answers. With
        /// `"background"`, a read that has found an old copy answers first, and then sends its
        /// result once. Both also use the replies that come after the quorum, for up to ten
        /// timeouts (section 5), except for blocking repair with `"read_quorum"`.
        ReadRepair = Number::one_of("read_repair", &ReadRepair::NAMES),
        /// With `"hints"`, the write for a silent replica goes to a fallback after a timeout
        /// (section 4.6). With `"sloppy"`, a query goes there too, and the fallback's reply counts
        /// towards the quorum. If all servers are replicas, there is no fallback, and these two
        /// values only get a warning.
        Fallbacks = Number::one_of("fallbacks", &Fallbacks::NAMES),
        /// The interval at which each replica sends all its copies to the next one in turn (section
        /// 4.7). 0 switches it off.
        AntiEntropy = Number::time_ms("anti_entropy", 500, 0, 60_000).random(40, 300),
        /// The quorum of blocking repair. With `"write_quorum"`, the result goes to all replicas,
        /// and the read waits for W, as in ABD. With `"read_quorum"`, it waits for R, as in
        /// Cassandra.
        WriteBackTo = Number::one_of("write_back_to", &WriteBackTo::NAMES),
    }
    /// A bug that can be planted. Its comment ends with its source.
    /// A new one goes last, and needs a story and words: see `docs/adding-a-lab.md`.
    Bug: Named {
        /// A blocking read answers at once, and repairs only in the background. Source: it breaks
        /// Cassandra's [rule](https://cassandra.apache.org/doc/latest/operating/read_repair.html)
        /// of monotonic quorum reads.
        WriteBackUnawaited = Named::new("write_back_unawaited"),
        /// A fallback's acknowledgement counts towards a strict quorum. Source: Riak,
        /// [pull request 485](https://github.com/basho/riak_kv/pull/485).
        FallbackCounted = Named::new("fallback_counted"),
        /// A server with an empty disk keeps its identity, and counts its versions from 1 again, so
        /// an old vector swallows a new write. Source: Riak,
        /// [issue 679](https://github.com/basho/riak_kv/issues/679).
        CounterRestarts = Named::new("counter_restarts"),
        /// A write replaces all siblings or none, so they pile up. Source: Riak,
        /// [pull request 746](https://github.com/basho/riak_kv/pull/746).
        SiblingsShareVector = Named::new("siblings_share_vector"),
        /// A replica ignores a newer version of the value that it has. Source: Weaviate,
        /// [pull request 11865](https://github.com/weaviate/weaviate/pull/11865).
        EqualValueSkipped = Named::new("equal_value_skipped"),
        /// A write-back waits for every replica that has replied to the read. Source: ScyllaDB,
        /// [pull request 29900](https://github.com/scylladb/scylladb/pull/29900).
        WriteBackInsists = Named::new("write_back_insists"),
    }
    /// A check.
    Check: Property {
        /// Each answer follows from R replies, W acknowledgements or both, from servers that may
        /// count.
        QuorumCounted = Property::always("quorum_counted"),
        /// An acknowledged write is on W disks, and has a higher version than those acknowledged
        /// before it began. A disk gives a write up only for a successor, or once its replica has
        /// the hint. A destroyed disk excuses a violation only if a write is on no disk any more,
        /// or a later one has a lower version.
        WriteSurvives = Property::always("write_survives"),
        /// No sibling's client had read another sibling. It applies only with vectors.
        SiblingsConcurrent = Property::always("siblings_concurrent"),
        /// Without faults, each copy reaches all running replicas within N intervals of
        /// anti-entropy and three timeouts, and each hint is handed off. Whatever the fault, the
        /// check does not hold while a running replica has lacked an acknowledged write, or one
        /// that a running server holds, for ten times the longer of `replica_timeout` and
        /// `anti_entropy`, or for 15 s.
        ReplicasConverge = Property::within("replicas_converge"),
        /// A coordinator that reaches enough servers answers within about four timeouts, even while
        /// the others are down. A sloppy quorum gets two more for each fallback. Whether or not a
        /// client waits, the check does not hold while no server has reached both R and W servers
        /// for ten times the longer of `replica_timeout` and `anti_entropy`, or for 15 s.
        QuorumAnswers = Property::within("quorum_answers"),
        /// Each put has one version, and each version one put. A destroyed disk excuses only a put
        /// that gets a second version.
        VersionUnique = Property::always("version_unique"),
    }
    /// A timer.
    Timer: TimerRole {
        /// Makes the coordinator ask silent replicas again.
        Retry = TimerRole::Retry,
        /// Makes a fallback offer its hints.
        Handoff = TimerRole::Retransmission,
        /// Makes a replica send its copies to a peer.
        AntiEntropy = TimerRole::Heartbeat,
    }
    /// A kind of message.
    ///
    /// Table: `quorums-messages`.
    MessageKind: Label<Shape> {
        /// A client's `get`, or its `put` with the version vector that it has last read.
        Request = Label::new("client_request", Shape::Envelope),
        /// The coordinator's answer, with the object that was read or written.
        Answer = Label::new("client_answer", Shape::Slip),
        /// The coordinator's question for a copy.
        Query = Label::new("query", Shape::Diamond),
        /// A server's copy, in answer to `query`.
        Reply = Label::new("reply", Shape::TickedDiamond),
        /// A write or a write-back for a replica, or a hint for a fallback.
        Store = Label::new("store", Shape::Arrow),
        /// The acknowledgement of `store`, sent after the sync.
        Stored = Label::new("stored", Shape::Tick),
        /// A hint on the way to its replica.
        Handoff = Label::new("handoff", Shape::Boxes),
        /// The acknowledgement of `handoff`.
        HandedOff = Label::new("handed_off", Shape::TickedBoxes),
        /// All copies of a replica, sent by anti-entropy.
        AntiEntropy = Label::new("copies", Shape::Dot),
    }
    /// The state of a server.
    State: Label<Tone> {
        /// The server is a replica, and serves no client at present.
        Replica = Label::new("replica", Tone::Blue),
        /// The server waits for a quorum.
        Coordinating = Label::new("coordinating", Tone::Amber),
        /// The server is a fallback without hints.
        Fallback = Label::new("fallback", Tone::Grey),
        /// The server is a fallback with hints.
        KeepingHints = Label::new("keeping_hints", Tone::Green),
    }
}

const GAUGES: &[(Metric, &str)] = &[
    (Metric::level("quorums_hints", "The hints that a fallback keeps.").by_node(), "hints"),
    (
        Metric::level("quorums_siblings", "The most values that a server has for one key.")
            .by_node(),
        "most_siblings",
    ),
];

/// The lab's table.
pub static MANIFEST: Manifest = Manifest {
    servers: Count::new(3, 3, 7),
    clients: Count::new(2, 1, 4),
    narrow,
    has_store: true,
    // Row `"client": "c1", "put": ["x", "A"]` of `quorums/choices`: A client takes `put`, `get` and
    // `connect`, as in the Raft lab. `cas`, `add` and `append` are refused, because reading and
    // writing in one step needs consensus.
    only_puts_and_gets: true,
    is_replicated: true,
    has_disks: true,
    parameters: Parameter::ROWS,
    settings: Setting::ROWS,
    // Row `like` of `quorums/config`: `"cassandra"` starts from Cassandra's settings, which other
    // fields override. Links and saved files hold the resulting values. Default: none.
    presets: &[Preset { name: "cassandra", apply: like_cassandra }],
    futile_setting,
    bugs: Bug::ROWS,
    checks: Check::ROWS,
    rules: rules::Rule::ROWS,
    timers: Timer::ROWS,
    messages: MessageKind::ROWS,
    states: State::ROWS,
    queries: queries::TOPICS,
    gauges: GAUGES,
    quiz,
    quiz_servers,
    workload,
    fault_steps: Bounds::new(100, 1_000),
    bias: faults::bias,
    ..Manifest::of(Lab::Quorums)
};

/// The lab's runtime.
pub static RUNTIME: Adapter<Server> = Adapter::NEW;

lockstep_framework::register_lab!(MANIFEST, RUNTIME);

/// Narrows the bounds: the replicas are among the servers, and a quorum is among the replicas.
fn narrow(name: &str, names: Names, config: &Config) -> Option<Bounds> {
    let replicas = config.parameter(Parameter::Replicas).clamp(2, names.servers.max(2).into());
    match name {
        "replicas" => Some(Bounds::new(2, names.servers.into())),
        "read_replies" | "write_acks" => Some(Bounds::new(1, replicas)),
        _ => None,
    }
}

/// Configures three replicas like Cassandra's, with reads and writes at `QUORUM`. Its anti-entropy
/// runs only when an operator starts it.
fn like_cassandra(config: &mut Config) {
    config.parameters[usize::from(Parameter::Replicas)] = 3;
    config.parameters[usize::from(Parameter::Versions)] = Versions::Clock as u64;
    for (setting, value) in [
        (Setting::ReadReplies, 2),
        (Setting::WriteAcks, 2),
        (Setting::ReadRepair, ReadRepair::Blocking as u64),
        (Setting::WriteBackTo, WriteBackTo::ReadQuorum as u64),
        (Setting::Fallbacks, Fallbacks::Off as u64),
        (Setting::AntiEntropy, 0),
    ] {
        config.settings[usize::from(setting)] = value;
    }
}

/// Objects to hints and sloppy quorums if every server is a replica.
fn futile_setting(setting: usize, value: u64, names: Names, config: &Config) -> Option<ErrorKind> {
    let is_used = setting == usize::from(Setting::Fallbacks) && value != Fallbacks::Off as u64;
    let has_fallback = config.parameter(Parameter::Replicas) < names.servers.into();
    (is_used && !has_fallback).then_some(ErrorKind::NoFallback)
}

/// Configures "Find the planted bug": the hints and vectors that some bugs need, and at times the
/// same for others.
fn quiz(bug: u16, is_decoy: bool, config: &mut Config) {
    let has_vectors = match Bug::numbered(bug) {
        Some(Bug::CounterRestarts | Bug::SiblingsShareVector) => true,
        Some(Bug::EqualValueSkipped) => false,
        _ => is_decoy,
    };
    let versions = if has_vectors { Versions::Vector } else { Versions::Counter };
    config.parameters[usize::from(Parameter::Versions)] = versions as u64;
    config.settings[usize::from(Setting::Fallbacks)] = Fallbacks::Hints as u64;
}

/// Returns the servers of every quiz: three replicas and a fallback.
#[allow(clippy::unnecessary_wraps, reason = "the manifest prescribes the type")]
const fn quiz_servers(_: u16, _: bool) -> Option<u8> {
    Some(4)
}

/// Sets up the benchmark like Raft's: five replicas, with majorities.
fn workload(config: &mut LabConfig) {
    config.servers = 5;
    if let Some(own) = config.declared_mut() {
        own.parameters[usize::from(Parameter::Replicas)] = 5;
        own.settings[usize::from(Setting::ReadReplies)] = 3;
        own.settings[usize::from(Setting::WriteAcks)] = 3;
    }
}

/// Reads the servers' shared configuration.
fn cluster(names: Names, config: &Config) -> Cluster {
    let small = |parameter: Parameter| u8::try_from(config.parameter(parameter)).unwrap_or(0);
    Cluster {
        servers: NodeSet::first(names.servers),
        replicas: NodeSet::first(small(Parameter::Replicas)),
        versions: Versions::ALL[usize::from(small(Parameter::Versions))],
        timeout_us: config.parameter_us(Parameter::Timeout),
    }
}
