//! Planted bugs: rules that can be broken on purpose.
//!
//! A *check* tests a property of a run, such as one leader per term. A check that has never failed
//! proves little. Each bug here breaks one rule of the protocol, and a named check detects it in a
//! small scenario. No assertion depends on a rule that a bug breaks: a broken rule must show as a
//! failed check, never as a panic.

use lockstep_kernel::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A follower votes for every candidate, even if it has voted in this term (Raft §5.2).
        VoteTwice = "vote_twice",
        /// A server does not persist its vote, and forgets it in a crash. A vote must be on disk
        /// before the reply leaves (Raft §5.2; figure 2).
        VoteNotPersisted = "vote_not_persisted",
        /// A server votes for a candidate whose log is behind its own (Raft §5.4.1).
        VoteForStaleLog = "vote_for_stale_log",
        /// A leader deletes its own entries when a follower's log conflicts (Raft §5.3: a leader's
        /// log may only grow).
        LeaderDropsEntries = "leader_drops_entries",
        /// A follower stores entries without checking the entry before them (Raft §5.3).
        NoConsistencyCheck = "no_consistency_check",
        /// A follower applies the leader's commit index to its whole log, even to entries that were
        /// not compared or did not match (figure 2).
        CommitUnmatched = "commit_unmatched",
        /// A leader commits an entry of an earlier term once a majority stores it (Raft §5.4.2,
        /// figure 8).
        CommitOldTerm = "commit_old_term",
        /// A follower answers before the entries are on its disk, and forgets them in a crash.
        AnswerBeforeSync = "answer_before_sync",
        /// A leader that sees a higher term adopts it but does not step down (Raft §5.1).
        NoStepDown = "no_step_down",
        /// A follower deletes all entries after those in the leader's message, so a late message
        /// undoes a newer one (figure 2: only a *conflicting* entry is deleted).
        TruncateAlways = "truncate_always",
        /// A leader serves a read without confirming its leadership (dissertation §6.4).
        ReadWithoutQuorum = "read_without_quorum",
        /// A leader serves a read before it has committed an entry of its term, so it may miss
        /// committed entries (dissertation §6.4).
        ReadBeforeCommit = "read_before_commit",
        /// A leader trusts its lease after it has sent `TimeoutNow` (dissertation §6.4.1, §3.10).
        LeaseAfterTransfer = "lease_after_transfer",
        /// With check quorum, a server votes although it hears from a leader (dissertation §4.2.3).
        VoteDespiteLeader = "vote_despite_leader",
        /// A leader changes the membership before it has committed an entry of its term: the bug in
        /// the dissertation that was found in 2015.
        ChangeBeforeCommit = "change_before_commit",
        /// A leader begins a membership change while another is uncommitted (dissertation §4.1).
        TwoChangesAtOnce = "two_changes_at_once",
        /// In a joint configuration, only the majority of the new voters counts
        /// (dissertation §4.3).
        CountNewMajorityOnly = "count_new_majority_only",
        /// Learners count towards a majority (dissertation §4.2.1).
        CountLearners = "count_learners",
        /// A snapshot omits the client sessions (dissertation §6.3).
        SnapshotForgetsSessions = "snapshot_forgets_sessions",
        /// A snapshot omits the configuration, so a server that loads it uses the initial one
        /// (dissertation §5.1).
        SnapshotForgetsMembers = "snapshot_forgets_members",
        /// A late snapshot replaces the whole log, including the entries after it (figure 13, steps
        /// 6 and 7).
        SnapshotDropsLog = "snapshot_drops_log",
        /// A follower lowers its commit index to the one in a message (figure 2: update it only if
        /// leaderCommit > commitIndex).
        CommitGoesBack = "commit_goes_back",
        /// A server does not reply to a leader of a past term, so that leader is not told of the
        /// new term (figure 2).
        SilentToOldLeader = "silent_to_old_leader",
        /// A leader counts an entry as replicated when it is sent, not when it is acknowledged
        /// (Raft §5.3).
        CountWhenSent = "count_when_sent",
        /// A follower resets its election timer only for messages with entries, so heartbeats do
        /// not prevent elections (Raft §5.2).
        HeartbeatsIgnored = "heartbeats_ignored",
        /// Only the leader that entered a joint configuration leaves it; a later leader never does
        /// (dissertation §4.3).
        JointNotLeft = "joint_not_left",
        /// A follower takes the commit index only from messages with entries, so it does not apply
        /// the last entries until more arrive (figure 2).
        CommitNeedsEntries = "commit_needs_entries",
        /// A leader keeps only the newest pending read, and never answers the one before
        /// (dissertation §6.4).
        OneReadWaits = "one_read_waits",
        /// A server adopts the term that a pre-vote only proposes (dissertation §9.6).
        PreVoteRaisesTerm = "pre_vote_raises_term",
        /// With check quorum, a leader stays in power if it hears from any follower rather than
        /// from a majority (dissertation §6.2).
        OneFollowerEnough = "one_follower_enough",
        /// A leader never aborts a leadership transfer, so it keeps refusing requests
        /// (dissertation §3.10).
        TransferNeverEnds = "transfer_never_ends",
        /// A new server becomes a voter before it has caught up (dissertation §4.2.1).
        NewcomerVotesAtOnce = "newcomer_votes_at_once",
        /// A leader commits an entry only when every voter stores it, not a majority (Raft §5.3).
        WaitsForAll = "waits_for_all",
        /// With tuned timeouts, a leader sends one heartbeat per timeout, so the timeout can expire
        /// whenever a heartbeat is slightly delayed.
        OneHeartbeatPerTimeout = "one_heartbeat_per_timeout",
        /// With tuned timeouts, a leader that is elected again uses the round trips of its earlier
        /// term.
        SamplesKept = "samples_kept",
        /// With tuned timeouts, a leader measures a round trip from its latest heartbeat, instead
        /// of from the heartbeat that the reply answers.
        LateReplyMistimed = "late_reply_mistimed",
    }
}

/// The bugs that are planted in a server.
pub type Bugs = Planted<Bug>;
