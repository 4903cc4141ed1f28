//! The names and files of the stories in which one of Raft's planted bugs is detected.

use crate::lab::story_files::story_files;
use crate::raft::bug::Bug;

/// The story in which a check detects this bug.
#[derive(Clone, Copy)]
pub(crate) struct BugStory(pub(crate) Bug);

story_files! {
    pub(crate) impl BugStory {
        Self(Bug::VoteTwice) => "bug-vote-twice",
        Self(Bug::VoteNotPersisted) => "bug-vote-not-persisted",
        Self(Bug::VoteForStaleLog) => "bug-vote-for-stale-log",
        Self(Bug::LeaderDropsEntries) => "bug-leader-drops-entries",
        Self(Bug::NoConsistencyCheck) => "bug-no-consistency-check",
        Self(Bug::CommitUnmatched) => "bug-commit-unmatched",
        Self(Bug::CommitOldTerm) => "bug-commit-old-term",
        Self(Bug::AnswerBeforeSync) => "bug-answer-before-sync",
        Self(Bug::NoStepDown) => "bug-no-step-down",
        Self(Bug::TruncateAlways) => "bug-truncate-always",
        Self(Bug::ReadWithoutQuorum) => "bug-read-without-quorum",
        Self(Bug::ReadBeforeCommit) => "bug-read-before-commit",
        Self(Bug::LeaseAfterTransfer) => "bug-lease-after-transfer",
        Self(Bug::VoteDespiteLeader) => "bug-vote-despite-leader",
        Self(Bug::ChangeBeforeCommit) => "bug-change-before-commit",
        Self(Bug::TwoChangesAtOnce) => "bug-two-changes-at-once",
        Self(Bug::CountNewMajorityOnly) => "bug-count-new-majority-only",
        Self(Bug::CountLearners) => "bug-count-learners",
        Self(Bug::SnapshotForgetsSessions) => "bug-snapshot-forgets-sessions",
        Self(Bug::SnapshotForgetsMembers) => "bug-snapshot-forgets-members",
        Self(Bug::SnapshotDropsLog) => "bug-snapshot-drops-log",
        Self(Bug::CommitGoesBack) => "bug-commit-goes-back",
        Self(Bug::SilentToOldLeader) => "bug-silent-to-old-leader",
        Self(Bug::CountWhenSent) => "bug-count-when-sent",
        Self(Bug::HeartbeatsIgnored) => "bug-heartbeats-ignored",
        Self(Bug::JointNotLeft) => "bug-joint-not-left",
        Self(Bug::CommitNeedsEntries) => "bug-commit-needs-entries",
        Self(Bug::OneReadWaits) => "bug-one-read-waits",
        Self(Bug::PreVoteRaisesTerm) => "bug-pre-vote-raises-term",
        Self(Bug::OneFollowerEnough) => "bug-one-follower-enough",
        Self(Bug::TransferNeverEnds) => "bug-transfer-never-ends",
        Self(Bug::NewcomerVotesAtOnce) => "bug-newcomer-votes-at-once",
        Self(Bug::WaitsForAll) => "bug-waits-for-all",
        Self(Bug::OneHeartbeatPerTimeout) => "bug-one-heartbeat-per-timeout",
        Self(Bug::SamplesKept) => "bug-samples-kept",
        Self(Bug::LateReplyMistimed) => "bug-late-reply-mistimed",
    }
}
