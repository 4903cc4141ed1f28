//! Planted bugs: rules that can be broken on purpose.
//!
//! A check that has never failed proves little. Each bug here breaks one rule of the protocol, and
//! a named check detects it in a small scenario. No assertion depends on a rule that a bug breaks:
//! a broken rule must show as a failed check, never as a panic.

use crate::sim::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A server votes for every candidate that asks, though it has voted in this term (§5.2).
        VoteTwice = "vote_twice",
        /// A server answers a vote that is not on its disk, and forgets it in a crash (§5.2, figure
        /// 2: "updated on stable storage before responding").
        VoteNotPersisted = "vote_not_persisted",
        /// A server votes for a candidate whose log is behind its own (§5.4.1).
        VoteForStaleLog = "vote_for_stale_log",
        /// A leader gives up its own entries when a follower's log conflicts (§5.3: a leader never
        /// overwrites or deletes entries in its log).
        LeaderDropsEntries = "leader_drops_entries",
        /// A follower stores entries without comparing what comes before them (§5.3).
        NoConsistencyCheck = "no_consistency_check",
        /// A follower takes all of its log to be what the leader has committed, though only a part
        /// of it was compared, or none of it matched (figure 2: the minimum of leaderCommit and the
        /// index of last *new* entry).
        CommitUnmatched = "commit_unmatched",
        /// A leader commits an entry of an earlier term once a majority stores it (§5.4.2, figure
        /// 8).
        CommitOldTerm = "commit_old_term",
        /// A follower answers before the entries are on its disk, and forgets them in a crash.
        AnswerBeforeSync = "answer_before_sync",
        /// A leader that sees a higher term takes the term over and goes on leading (§5.1).
        NoStepDown = "no_step_down",
        /// A follower removes all that comes after what the leader speaks of, whether it conflicts
        /// or not (figure 2: only an entry that *conflicts* is deleted), so that a late message
        /// undoes a newer one.
        TruncateAlways = "truncate_always",
        /// A leader answers a read without asking whether it still leads (dissertation §6.4).
        ReadWithoutQuorum = "read_without_quorum",
        /// A leader answers a read though it has committed nothing in its term, and so may not know
        /// what is committed (§6.4).
        ReadBeforeCommit = "read_before_commit",
        /// A leader trusts its lease though it told another to campaign at once (§6.4.1 with
        /// §3.10).
        LeaseAfterTransfer = "lease_after_transfer",
        /// A server votes though it hears from a leader, with check quorum on (§4.2.3).
        VoteDespiteLeader = "vote_despite_leader",
        /// A leader changes the membership before it has committed an entry of its term: the error
        /// that was found in 2015.
        ChangeBeforeCommit = "change_before_commit",
        /// A leader begins a change of membership while another is not committed (§4.1).
        TwoChangesAtOnce = "two_changes_at_once",
        /// In a joint configuration the majority of the new members alone decides (§4.3).
        CountNewMajorityOnly = "count_new_majority_only",
        /// A learner's copy counts towards a majority (§4.2.1: it does not vote).
        CountLearners = "count_learners",
        /// A snapshot does not hold the table of client sessions (§6.3).
        SnapshotForgetsSessions = "snapshot_forgets_sessions",
        /// A snapshot does not hold the configuration: who starts from it believes in the first one
        /// (§5.1).
        SnapshotForgetsMembers = "snapshot_forgets_members",
        /// A snapshot that comes late replaces the whole log, also what follows its last entry
        /// (figure 13 of the paper, steps 6 and 7).
        SnapshotDropsLog = "snapshot_drops_log",
        /// A follower sets its commit index to what a message says, though it knew more (figure 2:
        /// only if leaderCommit > commitIndex).
        CommitGoesBack = "commit_goes_back",
        /// A server that knows a higher term does not answer a leader of an old one, which
        /// therefore never hears of it (figure 2: reply false, with currentTerm).
        SilentToOldLeader = "silent_to_old_leader",
        /// A leader counts an entry as stored by a follower once it is sent, not once the follower
        /// has said so (§5.3).
        CountWhenSent = "count_when_sent",
        /// A follower sets its election timer only for messages that bring entries, so that
        /// heartbeats do not keep it from campaigning (§5.2).
        HeartbeatsIgnored = "heartbeats_ignored",
        /// Only the leader that has begun a joint configuration leaves it; one that was elected
        /// meanwhile never does (§4.3).
        JointNotLeft = "joint_not_left",
        /// A follower learns what is committed only from messages that bring entries, so that the
        /// last ones are not applied before there are more (figure 2).
        CommitNeedsEntries = "commit_needs_entries",
        /// A leader remembers one read that waits: the one before it is never answered
        /// (dissertation §6.4).
        OneReadWaits = "one_read_waits",
        /// A server takes over the term of a pre-vote, which nobody has yet (dissertation §9.6).
        PreVoteRaisesTerm = "pre_vote_raises_term",
        /// With check quorum, a leader stays as long as it hears from anybody, not from a majority
        /// (dissertation §6.2).
        OneFollowerEnough = "one_follower_enough",
        /// A leader never gives up handing over, and takes no request meanwhile (dissertation
        /// §3.10).
        TransferNeverEnds = "transfer_never_ends",
        /// A newcomer is made a voter though it has not caught up (dissertation §4.2.1).
        NewcomerVotesAtOnce = "newcomer_votes_at_once",
        /// A leader commits only what every voter stores, not a majority (§5.3).
        WaitsForAll = "waits_for_all",
        /// With tuned timeouts, a leader sends one heartbeat per timeout, so any jitter makes it
        /// late.
        OneHeartbeatPerTimeout = "one_heartbeat_per_timeout",
        /// With tuned timeouts, a leader that is elected again uses the round trips of its earlier
        /// term.
        SamplesKept = "samples_kept",
        /// With tuned timeouts, a leader times a reply against its latest heartbeat, not against
        /// the one that is answered.
        LateReplyMistimed = "late_reply_mistimed",
    }
}

/// The bugs that are planted in a server.
pub type Bugs = Planted<Bug>;
