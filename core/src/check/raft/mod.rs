//! The checks of the Raft lab, made after every step.
//!
//! Each step changes one server, so each check looks at that server only and costs little. The
//! checks read states, not notes: a bug that forgets to say what it did is caught all the same.
//!
//! - `figure_3` and `applied`: the five properties of the paper, and that commands are carried out
//!   once.
//! - `elections`, `membership`, `reads`, `liveness`: what the dissertation adds.
//! - `majority`: that majorities decide, counted on the disks.
//! - `settled`: what is due once a cluster has settled.
//! - `terms`, `office`, `changes`: when a term may begin, what a leader owes while it leads, and
//!   that members change as was asked.
//! - `tuning`: that tuned timeouts follow the measured round trips.
//! - `hearing`: what each server was told, taken from the messages as they arrive.
//! - `entries`: every entry that was ever stored, which logs may forget.
//! - `honest`: the logs and applied entries of honest servers, once some server has lied.
//! - `circumstances`: what is switched on, and whether clocks are right.
//! - `seen`: a server as it was before a step, and as it is after.
//! - `monitor`: what calls them all.

mod applied;
mod changes;
mod circumstances;
mod elections;
mod entries;
mod figure_3;
mod hearing;
mod honest;
mod liveness;
mod majority;
mod membership;
mod monitor;
mod office;
mod reads;
mod seen;
mod settled;
mod terms;
mod tuning;

pub use super::lane::LaneState;
pub use liveness::BOUND;
pub use monitor::RaftMonitor;

use super::Kind;

/// What these checks have found.
type Findings = super::findings::Findings<RaftCheck>;

/// The checks of the Raft lab. Links name them by their place in the list: **never reordered, new
/// ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftCheck {
    /// "At most one leader can be elected in a given term." §5.2
    ElectionSafety,
    /// "A leader never overwrites or deletes entries in its log; it only appends new entries." §5.3
    LeaderAppendOnly,
    /// "If two logs contain an entry with the same index and term, then the logs are identical in
    /// all entries up through the given index." §5.3
    LogMatching,
    /// "If a log entry is committed in a given term, then that entry will be present in the logs of
    /// the leaders for all higher-numbered terms." §5.4
    LeaderCompleteness,
    /// "If a server has applied a log entry at a given index to its state machine, no other server
    /// will ever apply a different log entry for the same index." §5.4.3
    StateMachineSafety,
    /// Some server was elected: without it the others say little.
    LeaderElected,
    /// Some entry was committed.
    EntryCommitted,
    /// While a leader is in touch with a majority, nobody else is elected, unless it asked for
    /// that. Dissertation §4.2.3
    LeaderStickiness,
    /// The commit index of a server that runs never goes back. Figure 2
    CommitMonotonic,
    /// No command of a client is carried out twice, and none is passed over. Dissertation §6.3
    SessionExactness,
    /// A read that is answered outside the log sees every command that was committed before it was
    /// begun. Dissertation §6.4
    ReadFreshness,
    /// Whoever is elected or commits has a quorum behind it that meets every quorum of the latest
    /// committed configuration. Dissertation, chapter 4
    ConfigurationSafety,
    /// Once faults stop and every member runs, one leader is followed by all and commits, within
    /// [`BOUND`] election timeouts. §5.6
    Liveness,
    /// What the clients saw is linearizable. It is judged over a whole history, not step by step:
    /// no monitor watches it.
    LinearizableHistory,
    /// Whoever is elected has the votes of a majority, and what a leader commits is on the disks of
    /// a majority. §5.2, §5.3
    MajorityDecides,
    /// Once a cluster has settled, its leader stays, as long as nothing is lost. §5.2
    LeaderStays,
    /// Once a cluster has settled, a change of membership that is under way is finished.
    /// Dissertation §4.3
    ChangeFinished,
    /// Once a cluster has settled, every member applies what is committed. Figure 2
    AllApply,
    /// Once a cluster has settled, whoever asks is answered, as long as nothing is lost. §8
    RequestsAnswered,
    /// A vote that is given, and entries that are confirmed, are on the disk of who says so. Figure
    /// 2
    PromisesStored,
    /// A read outside the log is answered only if a majority has followed the leader since it was
    /// begun, or within a lease. Dissertation §6.4
    ReadConfirmed,
    /// A leader sends heartbeats to every member. The election timer of the others begins anew when
    /// they hear a leader or give a vote, and only then. §5.2
    TimeoutsKept,
    /// A term begins only with a campaign; with pre-vote, only if a majority would vote.
    /// Dissertation §9.6
    PreVoteFirst,
    /// A leader steps down when it is no voter any more, and with check quorum when it has lost
    /// touch with a majority. Dissertation §4.2.2, §6.2
    LeaderResigns,
    /// Who is to take over has the log and campaigns at once; else the transfer is given up.
    /// Dissertation §3.10
    TransferEnds,
    /// The members become those that were asked for; with catch-up, a newcomer votes only once it
    /// has the log. Dissertation §4.2.1
    ChangeAsAsked,
    /// While a minority is down, the others elect a leader, commit and answer. So no server
    /// withholds a vote that it is free to give. §2
    MajoritySuffices,
    /// A tuned timeout is the mean of the round trips in the leader's term plus two standard
    /// deviations, and holds enough heartbeats for the measured loss. Dynatune
    TimeoutFollowsNetwork,
}

impl RaftCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; 28] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::LeaderElected,
        Self::EntryCommitted,
        Self::LeaderStickiness,
        Self::CommitMonotonic,
        Self::SessionExactness,
        Self::ReadFreshness,
        Self::ConfigurationSafety,
        Self::Liveness,
        Self::LinearizableHistory,
        Self::MajorityDecides,
        Self::LeaderStays,
        Self::ChangeFinished,
        Self::AllApply,
        Self::RequestsAnswered,
        Self::PromisesStored,
        Self::ReadConfirmed,
        Self::TimeoutsKept,
        Self::PreVoteFirst,
        Self::LeaderResigns,
        Self::TransferEnds,
        Self::ChangeAsAsked,
        Self::MajoritySuffices,
        Self::TimeoutFollowsNetwork,
    ];

    /// Every check that is made after each step, in the same order.
    pub fn watched() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|check| *check != Self::LinearizableHistory)
    }

    /// What kind of promise it is.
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

    /// Its name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ElectionSafety => "election_safety",
            Self::LeaderAppendOnly => "leader_append_only",
            Self::LogMatching => "log_matching",
            Self::LeaderCompleteness => "leader_completeness",
            Self::StateMachineSafety => "state_machine_safety",
            Self::LeaderElected => "leader_elected",
            Self::EntryCommitted => "entry_committed",
            Self::LeaderStickiness => "leader_stickiness",
            Self::CommitMonotonic => "commit_monotonic",
            Self::SessionExactness => "session_exactness",
            Self::ReadFreshness => "read_freshness",
            Self::ConfigurationSafety => "configuration_safety",
            Self::Liveness => "liveness",
            Self::LinearizableHistory => "linearizable_history",
            Self::MajorityDecides => "majority_decides",
            Self::LeaderStays => "leader_stays",
            Self::ChangeFinished => "change_finished",
            Self::AllApply => "all_apply",
            Self::RequestsAnswered => "requests_answered",
            Self::PromisesStored => "promises_stored",
            Self::ReadConfirmed => "read_confirmed",
            Self::TimeoutsKept => "timeouts_kept",
            Self::PreVoteFirst => "pre_vote_first",
            Self::LeaderResigns => "leader_resigns",
            Self::TransferEnds => "transfer_ends",
            Self::ChangeAsAsked => "change_as_asked",
            Self::MajoritySuffices => "majority_suffices",
            Self::TimeoutFollowsNetwork => "timeout_follows_network",
        }
    }
}
