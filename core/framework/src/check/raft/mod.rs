//! The checks of the Raft lab, made after every step.
//!
//! Each step changes one server, so the checks inspect only that server and are cheap. They read
//! state, not trace events, so they also detect a bug that emits no event.
//!
//! - `figure_3` and `applied`: the five properties of the paper, and that commands are executed
//!   once.
//! - `elections`, `membership`, `reads`, `liveness`: the guarantees that the dissertation adds.
//! - `majority`: that majorities decide, counted on the disks.
//! - `settled`: the guarantees of a *settled* cluster, in which faults have stopped and all members
//!   follow one leader.
//! - `terms`: when a term may begin.
//! - `office`: the duties of a leader.
//! - `changes`: that a membership change yields the requested members.
//! - `tuning`: that election timeouts, if tuned to the network, follow the measured round trips.
//! - `service`: the time without a working leader, under any faults.
//! - `hearing`: a record of the messages that each server has received.
//! - `entries`: every entry that was ever stored, including compacted ones.
//! - `honest`: the logs and applied entries of honest servers, once some server has lied.
//! - `circumstances`: the enabled features, and whether clocks are accurate.
//! - `seen`: a server's state before and after a step.
//! - `monitor`: calls all the checks.

pub(crate) mod applied;
mod changes;
mod circumstances;
mod elections;
pub(crate) mod entries;
mod figure_3;
mod hearing;
mod honest;
mod liveness;
pub(crate) mod majority;
mod membership;
mod monitor;
mod office;
mod reads;
mod seen;
mod service;
mod settled;
mod terms;
pub(crate) mod tuning;

use lockstep_kernel::enums::{variant_name, variants};
use strum::VariantArray;

use super::Kind;
pub use super::lane::LaneState;
pub use liveness::BOUND;
pub use monitor::RaftMonitor;

/// The results of Raft's checks.
type Findings = super::findings::Findings<RaftCheck>;

/// The checks of the Raft lab. Links store their positions: **never reorder them, and add new ones
/// at the end.**
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum RaftCheck {
    /// No term has two leaders (§5.2).
    ElectionSafety,
    /// While a server leads, its log only grows: no entry changes or disappears (§5.3).
    LeaderAppendOnly,
    /// Two logs that agree on the term at one index agree on every entry up to it (§5.3).
    LogMatching,
    /// Every leader has all entries that were committed in earlier terms (§5.4).
    LeaderCompleteness,
    /// All servers that apply an entry at some index apply the same one (§5.4.3).
    StateMachineSafety,
    /// Some server was elected. Otherwise the other checks pass vacuously.
    LeaderElected,
    /// Some entry was committed. Otherwise the other checks prove little.
    EntryCommitted,
    /// While a leader is in contact with a majority, no other server is elected, except by a
    /// leadership transfer. Dissertation §4.2.3
    LeaderStickiness,
    /// The commit index of a running server never decreases. Figure 2
    CommitMonotonic,
    /// No client command is executed twice or skipped. Dissertation §6.3
    SessionExactness,
    /// A read that bypasses the log sees every command committed before the read began. With local
    /// reads the check is not applicable, but keeps the time, server and client of the first read
    /// that missed a committed entry. Dissertation §6.4
    ReadFreshness,
    /// The quorum behind each election and commit intersects every quorum of the latest committed
    /// configuration. Dissertation, chapter 4
    ConfigurationSafety,
    /// Once faults stop and every member runs, the cluster *settles* within 30 election timeouts:
    /// all members follow one leader, and that leader commits its entries. §5.6
    Liveness,
    /// The clients' history is linearizable. It is checked as a whole, not after each step.
    LinearizableHistory,
    /// A new leader has the votes of a majority, and each entry that a leader commits is on the
    /// disks of a majority. §5.2, §5.3
    MajorityDecides,
    /// A settled cluster keeps its leader as long as no message is lost. §5.2
    LeaderStays,
    /// A settled cluster finishes a pending membership change. No change is late while the
    /// followers that a commit needs are catching up. Dissertation §4.3
    ChangeFinished,
    /// In a settled cluster, every member applies the committed entries. Figure 2
    AllApply,
    /// A settled cluster answers every client as long as no message is lost. No request is late
    /// while the followers that a commit needs are catching up. §8
    RequestsAnswered,
    /// A server has a vote or an entry on disk before it confirms it. Figure 2
    PromisesStored,
    /// A read that bypasses the log is answered only if a majority has acknowledged the leader
    /// since the read began, or within a lease. Dissertation §6.4
    ReadConfirmed,
    /// A leader sends heartbeats to every member. The others reset their election timers when they
    /// hear from a leader or grant a vote, and only then. §5.2
    TimeoutsKept,
    /// A term begins only with a campaign; with pre-vote, only if a majority would vote.
    /// Dissertation §9.6
    PreVoteFirst,
    /// A leader steps down when it is no longer a voter or, with check quorum, when it loses
    /// contact with a majority. Dissertation §4.2.2, §6.2
    LeaderResigns,
    /// The target of a leadership transfer has the leader's log and campaigns at once, or the
    /// transfer is aborted. Dissertation §3.10
    TransferEnds,
    /// A membership change yields the requested members. With catch-up, a new server votes only
    /// once it has the log. Dissertation §4.2.1
    ChangeAsAsked,
    /// While a minority is down, paused, cut off or stalled on a hung disk, the other servers elect
    /// a leader, commit entries and answer clients. The check also fails if a server refuses a vote
    /// that it is free to give. §2
    MajoritySuffices,
    /// A tuned election timeout is the mean round trip in the leader's term plus two standard
    /// deviations. Enough heartbeats are sent per timeout to cover the measured loss. Dynatune
    TimeoutFollowsNetwork,
}

impl RaftCheck {
    /// Every check, in display order.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the checks that run after each step, in the same order.
    pub fn watched() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|check| *check != Self::LinearizableHistory)
    }

    /// Returns the kind of property that the check tests.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::ElectionSafety
            | Self::LeaderAppendOnly
            | Self::LogMatching
            | Self::LeaderCompleteness
            | Self::StateMachineSafety
            | Self::LeaderStickiness
            | Self::CommitMonotonic
            | Self::SessionExactness
            | Self::ReadFreshness
            | Self::ConfigurationSafety
            | Self::LinearizableHistory
            | Self::MajorityDecides
            | Self::PromisesStored
            | Self::ReadConfirmed
            | Self::TimeoutsKept
            | Self::PreVoteFirst
            | Self::LeaderResigns
            | Self::TransferEnds
            | Self::TimeoutFollowsNetwork
            | Self::ChangeAsAsked => Kind::Always,
            Self::LeaderElected | Self::EntryCommitted => Kind::Sometimes,
            Self::Liveness
            | Self::LeaderStays
            | Self::ChangeFinished
            | Self::AllApply
            | Self::RequestsAnswered
            | Self::MajoritySuffices => Kind::Within,
        }
    }

    /// Returns the check's name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}
