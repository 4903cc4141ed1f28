//! The names of Raft's planted bugs.

use lockstep_core::labs::raft::planted::Area;
use lockstep_core::raft::bug::Bug;

use crate::shared::words::{Language, tr};

impl Language {
    /// Names a part of Raft.
    #[must_use]
    pub fn area(self, area: Area) -> &'static str {
        match area {
            Area::Elections => tr!(self, "Elections"),
            Area::Replication => tr!(self, "The log"),
            Area::Commitment => tr!(self, "Commits"),
            Area::Reads => tr!(self, "Reads"),
            Area::Membership => tr!(self, "Membership"),
            Area::Snapshots => tr!(self, "Snapshots"),
        }
    }

    /// Names the rule that a bug breaks.
    #[must_use]
    pub fn bug_rule(self, bug: Bug) -> &'static str {
        match bug {
            Bug::VoteTwice => tr!(self, "Vote more than once in a term (§5.2)"),
            Bug::VoteNotPersisted => tr!(self, "Send a vote without saving it (§5.2)"),
            Bug::VoteForStaleLog => tr!(self, "Vote for a candidate whose log is behind (§5.4.1)"),
            Bug::LeaderDropsEntries => tr!(self, "A leader deletes its own log entries (§5.3)"),
            Bug::NoConsistencyCheck => {
                tr!(self, "Append without checking the previous entry (§5.3)")
            }
            Bug::CommitUnmatched => tr!(self, "A follower commits unmatched entries (figure 2)"),
            Bug::CommitOldTerm => tr!(self, "Commit old-term entries by count (§5.4.2)"),
            Bug::AnswerBeforeSync => tr!(self, "Reply before writing to disk (figure 2)"),
            Bug::NoStepDown => tr!(self, "Stay leader in a higher term (§5.1)"),
            Bug::TruncateAlways => tr!(self, "Truncate on every AppendEntries (figure 2)"),
            Bug::ReadWithoutQuorum => tr!(self, "Read without asking a majority (diss. §6.4)"),
            Bug::ReadBeforeCommit => tr!(self, "Read before the term's first commit (diss. §6.4)"),
            Bug::LeaseAfterTransfer => tr!(self, "Trust a lease after a transfer (diss. §6.4.1)"),
            Bug::VoteDespiteLeader => tr!(self, "Vote despite a live leader (diss. §4.2.3)"),
            Bug::ChangeBeforeCommit => {
                tr!(self, "Change members before the term's first commit (2015)")
            }
            Bug::TwoChangesAtOnce => tr!(self, "Two membership changes at once (diss. §4.1)"),
            Bug::CountNewMajorityOnly => {
                tr!(self, "Joint consensus ignores old members (diss. §4.3)")
            }
            Bug::CountLearners => tr!(self, "Count a learner's copy (diss. §4.2.1)"),
            Bug::SnapshotForgetsSessions => {
                tr!(self, "A snapshot without client sessions (diss. §6.3)")
            }
            Bug::SnapshotForgetsMembers => {
                tr!(self, "A snapshot without the member list (diss. §5.1)")
            }
            Bug::SnapshotDropsLog => {
                tr!(self, "A late snapshot replaces the whole log (figure 13)")
            }
            Bug::CommitGoesBack => tr!(self, "Let the commit index decrease (figure 2)"),
            Bug::SilentToOldLeader => tr!(self, "A stale leader gets no reply (figure 2)"),
            Bug::CountWhenSent => tr!(self, "Count a copy when sent, not when stored (§5.3)"),
            Bug::HeartbeatsIgnored => {
                tr!(self, "Heartbeats don't reset the election timer (§5.2)")
            }
            Bug::JointNotLeft => {
                tr!(self, "A new leader never leaves a joint configuration (diss. §4.3)")
            }
            Bug::CommitNeedsEntries => tr!(self, "Heartbeats omit the commit index (figure 2)"),
            Bug::OneReadWaits => tr!(self, "Keep only the latest pending read (diss. §6.4)"),
            Bug::PreVoteRaisesTerm => tr!(self, "Adopt the term of a pre-vote (diss. §9.6)"),
            Bug::OneFollowerEnough => {
                tr!(self, "Stay leader while any follower replies (diss. §6.2)")
            }
            Bug::TransferNeverEnds => {
                tr!(self, "A leader transfer is never aborted (diss. §3.10)")
            }
            Bug::NewcomerVotesAtOnce => {
                tr!(self, "Let a new server vote before catching up (diss. §4.2.1)")
            }
            Bug::WaitsForAll => tr!(self, "Commit only what every server stores (§5.3)"),
            Bug::OneHeartbeatPerTimeout => tr!(self, "Send one heartbeat per tuned timeout"),
            Bug::SamplesKept => tr!(self, "Keep round trips across elections"),
            Bug::LateReplyMistimed => tr!(self, "Time a reply against a later heartbeat"),
        }
    }
}
