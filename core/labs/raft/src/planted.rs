//! The lab's catalogue of planted bugs: the part of Raft that each breaks, and the features that it
//! needs in order to show.
//!
//! A bug shows only if the run relies on the broken rule: a snapshot bug is harmless without
//! snapshots. [`needs`] returns the required features. [`GUESSED`] lists the bugs that a student
//! can trigger by hand in a small cluster; one of them is planted when the student has to find the
//! bug.

use lockstep_kernel::enums::variants;
use lockstep_raft::bug::Bug;
use lockstep_raft::setting::{Reads, SettingValues};
use strum::VariantArray;

/// A part of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Area {
    /// Terms and votes (§5.1, §5.2, §5.4.1).
    Elections,
    /// Log replication (§5.3).
    Replication,
    /// The commit rule (§5.4.2).
    Commitment,
    /// Reads (dissertation §6.4).
    Reads,
    /// Membership changes (dissertation §4).
    Membership,
    /// Log compaction (§7, dissertation §5).
    Snapshots,
}

impl Area {
    /// All parts, in display order.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the part that `bug` breaks.
    #[must_use]
    pub const fn of(bug: Bug) -> Self {
        match bug {
            Bug::VoteTwice
            | Bug::VoteNotPersisted
            | Bug::VoteForStaleLog
            | Bug::NoStepDown
            | Bug::VoteDespiteLeader
            | Bug::HeartbeatsIgnored
            | Bug::PreVoteRaisesTerm
            | Bug::OneFollowerEnough
            | Bug::OneHeartbeatPerTimeout
            | Bug::SamplesKept
            | Bug::LateReplyMistimed
            | Bug::TransferNeverEnds => Self::Elections,
            Bug::LeaderDropsEntries
            | Bug::NoConsistencyCheck
            | Bug::AnswerBeforeSync
            | Bug::TruncateAlways
            | Bug::SilentToOldLeader => Self::Replication,
            Bug::CommitUnmatched
            | Bug::CommitOldTerm
            | Bug::CommitGoesBack
            | Bug::CountWhenSent
            | Bug::CommitNeedsEntries
            | Bug::WaitsForAll => Self::Commitment,
            Bug::ReadWithoutQuorum
            | Bug::ReadBeforeCommit
            | Bug::LeaseAfterTransfer
            | Bug::OneReadWaits => Self::Reads,
            Bug::ChangeBeforeCommit
            | Bug::TwoChangesAtOnce
            | Bug::CountNewMajorityOnly
            | Bug::CountLearners
            | Bug::JointNotLeft
            | Bug::NewcomerVotesAtOnce => Self::Membership,
            Bug::SnapshotForgetsSessions | Bug::SnapshotForgetsMembers | Bug::SnapshotDropsLog => {
                Self::Snapshots
            }
        }
    }

    /// Lists the bugs that break this part.
    pub fn bugs(self) -> impl Iterator<Item = Bug> {
        Bug::ALL.into_iter().filter(move |bug| Self::of(*bug) == self)
    }
}

/// Returns the features that `bug` needs in order to show. The others keep their defaults, which
/// some bugs rely on: one membership change at a time, and no no-op entry on election.
#[must_use]
pub fn needs(bug: Bug) -> SettingValues {
    let defaults = SettingValues::default();
    match bug {
        Bug::PreVoteRaisesTerm => SettingValues { pre_vote: true, ..defaults },
        Bug::VoteDespiteLeader | Bug::OneFollowerEnough => {
            SettingValues { check_quorum: true, ..defaults }
        }
        Bug::ReadWithoutQuorum | Bug::ReadBeforeCommit | Bug::OneReadWaits => {
            SettingValues { reads: Reads::ReadIndex, ..defaults }
        }
        Bug::LeaseAfterTransfer => {
            SettingValues { check_quorum: true, blank_entry: true, reads: Reads::Lease, ..defaults }
        }
        Bug::CountNewMajorityOnly | Bug::JointNotLeft => {
            SettingValues { joint_consensus: true, ..defaults }
        }
        Bug::CountLearners | Bug::NewcomerVotesAtOnce => {
            SettingValues { catch_up: true, ..defaults }
        }
        Bug::SnapshotForgetsSessions => {
            SettingValues { snapshot_every: 5, sessions: true, retries: true, ..defaults }
        }
        Bug::SnapshotForgetsMembers | Bug::SnapshotDropsLog => {
            SettingValues { snapshot_every: 5, ..defaults }
        }
        Bug::OneHeartbeatPerTimeout | Bug::SamplesKept | Bug::LateReplyMistimed => {
            SettingValues { tuned_timeouts: true, ..defaults }
        }
        _ => defaults,
    }
}

/// The bugs that can be found by hand.
pub const GUESSED: [Bug; 12] = [
    Bug::VoteTwice,
    Bug::VoteNotPersisted,
    Bug::VoteForStaleLog,
    Bug::LeaderDropsEntries,
    Bug::NoConsistencyCheck,
    Bug::CommitUnmatched,
    Bug::CommitOldTerm,
    Bug::AnswerBeforeSync,
    Bug::NoStepDown,
    Bug::TruncateAlways,
    Bug::TwoChangesAtOnce,
    Bug::CountNewMajorityOnly,
];
