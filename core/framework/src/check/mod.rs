//! Checks: the properties that runs must satisfy.
//!
//! Named properties are checked after every step, from outside the nodes. A check knows the
//! protocol's guarantees but not its implementation, and gives a [`Verdict`]. It keeps its own
//! state, which is saved with each keyframe (a snapshot from which a run can be replayed).
//!
//! Some guarantees depend on more than the protocol, such as an accurate clock or an enabled
//! feature. Each such [`Assumption`] is monitored too. If a property breaks after one of its
//! assumptions was violated, the failure is recorded but does not count as a violation.
//!
//! This module holds the shared checks, and re-exports the checkers of `lockstep-histories`. Each
//! lab's own checks are in its folder, `labs/<lab>/`.
//!
//! - [`raft`]: the five properties in figure 3 of the Raft paper, and Raft's other guarantees.
//! - [`linearizability`]: whether the clients' history could have come from one object that
//!   performs one operation at a time. It checks a whole history at once, not step by step.
//! - [`coherence`]: whether the history of each location could have come from a single memory. This
//!   is weaker than linearizability, and is the guarantee of a coherent cache.

pub mod findings;
mod lane;
pub mod outage;
pub mod raft;

pub use findings::Now;
pub use lane::LaneState;
#[doc(inline)]
pub use lockstep_histories::{coherence, linearizability, total_queue};
use lockstep_kernel::enums::{variant_name, variants};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;
use strum::VariantArray;

pub use outage::{OVERDUE_TIMEOUTS, Overdue, Work};

pub use crate::registry::checks::{Check, Evidence, First};

/// A leader's lease lasts 90 % of the time for which followers refuse to vote for another server.
/// That is safe if one clock is 5 % slow and another 5 % fast.
pub use lockstep_kernel::clock::MAX_DRIFT_PPM;

/// The kind of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// It must hold after every step.
    Always,
    /// It must hold at some step. Otherwise the other checks may pass vacuously.
    Sometimes,
    /// It must become true within a time limit. The time starts once the only faults left are those
    /// that the protocol tolerates. The verdict is never "holds" while work is [`Overdue`], or
    /// after a long time without the protocol's service or without an inspection.
    Within,
}

/// A condition outside the protocol that a guarantee depends on. Each variant is named after the
/// way in which the assumption is violated.
/// Table: `assumptions`.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum Assumption {
    /// Client sessions were off, so servers do not remember which commands they have applied.
    SessionsOff,
    /// Check quorum was off: a leader that is cut off keeps leading, and servers vote even while
    /// they hear from a leader.
    CheckQuorumOff,
    /// A clock jumped or drifted beyond the allowed bound, or a timer was fired early, which has
    /// the same effect on the node that relies on it. The progress checks of Raft and the locks
    /// apply again once no clock drifts, and each clock that was set back has made up for that.
    ClocksStray,
    /// The network loses or reorders so many messages that the protocol may never make progress.
    NetworkLossy,
    /// Fencing was off: the resource that the locks protect accepts stale tokens.
    FencingOff,
    /// The wait-for graphs of several lock tables were collected at different times, so a detected
    /// cycle may never have existed.
    GraphsApart,
    /// The deadlock policy does not detect cycles.
    NoDetection,
    /// Messages between two nodes could be lost, duplicated or reordered.
    LinksDisorderly,
    /// A node that the work needs was down, paused or cut off. In a cache with leases, only the
    /// failure of a home counts, which keeps the directory entry of a memory line.
    NodesFailed,
    /// A failed node's writes were abandoned, and the line's home reported the loss.
    LinesLost,
    /// Leases were so short, or the network so slow, that a lease may expire before it can be used.
    LeasesShort,
    /// Leases were switched on or off while an operation was in progress.
    LeasesSwitched,
    /// A deadlock spans several lock tables, and the node that merges their wait-for graphs is
    /// down, paused or cut off.
    CollectorGone,
    /// There is a deadlock, and no majority is running to commit the command that breaks it.
    NoMajority,
    /// A disk was destroyed, along with state that its node had promised to keep.
    DisksDestroyed,
    /// Writes were synced to disk late, and a node crashed before the sync.
    SyncLate,
    /// A broker used an outdated hash ring: the new one had not reached the broker or its disk.
    RingOutdated,
    /// Ordering within message groups was off at some time.
    OrderOff,
    /// The brokers' loads were bounded, so a message may have overflowed to a broker where no
    /// lookup finds it.
    LoadsBounded,
    /// The deadlock policy in force may abort a client other than the youngest.
    AgeIgnored,
    /// A message's broker was computed from the number of brokers. So when one broker leaves, the
    /// messages of the others move too.
    PlacedByCount,
    /// The members of a group never exchanged their full state.
    NoFullSyncs,
    /// Heartbeats were so infrequent that a timeout may expire between two of them.
    BeatsRare,
    /// No protocol that guarantees this property was running.
    Unpromised,
    /// The store did not deduplicate orders by their numbers.
    KnownOrdersOff,
    /// The post (the shipping service) did not deduplicate orders by their numbers.
    EffectsOnceOff,
    /// A shop crashed or abandoned an order after it had made the sale, but before it had sent the
    /// order's message to the queue.
    OrderAbandoned,
    /// The queue dead-lettered a message after too many deliveries.
    DeadLetter,
    /// The settings or the network differed from those for which the guarantee is made.
    SettingsChanged,
    /// Fewer nodes could work than the protocol needs, such as a majority or a quorum. Or every
    /// broker that stores a message had failed.
    TooManyFaults,
    /// Clients did work other than plain orders, or too many orders were waiting.
    OtherWork,
    /// Disk writes take so long that messages which wait for them miss the protocol's timeouts.
    DisksSlow,
    /// Messages take so long that they miss the protocol's timeouts or deadline.
    NetworkSlow,
    /// The range of Raft's election timeouts is narrower than a round trip plus its disk writes, or
    /// the timeouts leave no room for a heartbeat. In Paxos and PBFT, the ballot or view timeout
    /// leaves no room for heartbeats or resending.
    TimeoutsTight,
    /// A cache's connection broke and lost messages, though no node failed and no link was cut.
    ConnectionBroken,
    /// A message was known only to brokers that were off the ring, though none had crashed.
    OffRing,
    /// The quorums of Paxos's two phases were so small that they need not intersect, or PBFT's so
    /// small that two need not share an honest replica.
    QuorumsDisjoint,
    /// Backoff was off, so proposers may preempt each other forever.
    BackoffOff,
    /// A running node was suspected of having crashed.
    WrongSuspicion,
    /// The coordinator was down, and no other node knew its decision.
    CoordinatorDown,
    /// More servers lied than the protocol tolerates. Raft and Paxos tolerate none. A check still
    /// keeps its first failure among the honest servers, unless it retraces decisions from their
    /// disks, as `majority_decides` and `proposal_safe` do.
    TooManyLiars,
    /// A Raft server answered a read from its own state, which may be stale.
    LocalReads,
    /// Raft's tuned timeouts can expire under a healthy leader, or before its lease ends.
    TimeoutsTuned,
    /// Two running nodes of the whole system could reach each other neither directly nor through a
    /// machine.
    NoRoute,
    /// Clients gave up their requests sooner than the protocol may need to serve them, as in a view
    /// change of PBFT.
    ClientsImpatient,
    /// The run was in manual mode, so messages and timers could wait for any length of time. The
    /// period of a progress check starts again when the mode ends.
    Manual,
    /// R + W was at most N, so a read quorum need not meet a write quorum.
    QuorumsSmall,
    /// Fallback nodes, which stand in for unreachable replicas, counted towards quorums. So two
    /// quorums need not intersect.
    SloppyQuorum,
    /// Reads were answered before a write quorum held their result: read repair was not blocking,
    /// or waited for too few replicas.
    NoWriteBack,
    /// Versions came from the coordinators' clocks.
    ClockVersions,
    /// Version vectors kept concurrent writes side by side.
    Siblings,
    /// Anti-entropy was off, so a replica may never get a write that it has missed.
    AntiEntropyOff,
    /// The late work waited behind other work, at overloaded brokers or in the log of a lock
    /// table's leader.
    Overloaded,
}

impl Assumption {
    /// Every assumption.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the assumption's name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// Whether a property holds of the run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The property held after every step or, if it must hold eventually, has been reached.
    Holds,
    /// The property was violated. The value is its first failure.
    Fails(Failure),
    /// The property must hold eventually, and has not been reached yet.
    NotReached,
    /// An assumption of the property was violated.
    AssumptionVoid(Void),
}

impl Verdict {
    /// Returns the verdict's name in scenario files and results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Fails(_) => "fails",
            Self::NotReached => "not reached",
            Self::AssumptionVoid(_) => "assumption void",
        }
    }

    /// Returns the property's first failure, if any, whether or not its assumptions held then.
    #[must_use]
    pub const fn failure(&self) -> Option<&Failure> {
        match self {
            Self::Fails(failure) => Some(failure),
            Self::AssumptionVoid(void) => void.failure.as_ref(),
            Self::Holds | Self::NotReached => None,
        }
    }

    /// Returns the violated assumption, if the verdict is void.
    #[must_use]
    pub const fn assumption(&self) -> Option<Assumption> {
        match self {
            Self::AssumptionVoid(void) => Some(void.assumption),
            Self::Holds | Self::Fails(_) | Self::NotReached => None,
        }
    }
}

/// The reason why a check does not apply to a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Void {
    /// The assumption that was violated at some step.
    pub assumption: Assumption,
    /// The property's first failure after that, if any. It does not count as a violation.
    pub failure: Option<Failure>,
}

/// A result of a client's request that a single copy of the store would not have given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WrongResult {
    /// The client.
    pub client: NodeId,
    /// The client's number for the request.
    pub request: u64,
    /// The way in which it is wrong, in English, such as `stale read`.
    pub kind: &'static str,
}

/// The first step at which a property was broken, and the evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The step, counted from 1; 0 if it was broken as the run began.
    pub step: u64,
    /// The moment after that step.
    pub moment: Moment,
    /// The nodes that contradict each other or themselves.
    pub nodes: Vec<NodeId>,
    /// The term of the failure, if relevant.
    pub term: Option<u64>,
    /// The log index involved, if any. In a lab without a log, the number of the object involved.
    pub index: Option<u64>,
    /// The contradicting facts, if the check reports them.
    pub evidence: Option<Evidence>,
}
