//! Trace events (notes), which explain a run to the user. No protocol rule and no correctness check
//! depends on them.

use std::convert::Infallible;

use lockstep_kernel::enums::variant_name;
use lockstep_kernel::process::NodeId;

use super::log::{Index, Term};
use super::state_machine::NamedEvent;

/// A trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TraceEvent<N = Infallible> {
    /// A server starts an election (Raft §5.2).
    BecameCandidate {
        /// The new term.
        term: Term,
    },
    /// A candidate has won a majority of the votes (Raft §5.2).
    BecameLeader {
        /// Its term.
        term: Term,
        /// The number of votes that it received.
        votes: u8,
    },
    /// A server becomes a follower, or learns of a change of leader (Raft §5.1, §5.2).
    BecameFollower {
        /// Its term.
        term: Term,
        /// Its leader, if known.
        leader: Option<NodeId>,
    },
    /// A server granted its vote (Raft §5.2).
    Voted {
        /// The term of the election.
        term: Term,
        /// The candidate.
        candidate: NodeId,
        /// Whether the rules allowed the vote: see [`TraceEvent::keeps_rule`].
        by_rule: bool,
    },
    /// A server refused to vote.
    RefusedVote {
        /// The candidate.
        candidate: NodeId,
        /// The reason.
        reason: VoteRefusal,
    },
    /// A leader appended a new entry to its log (Raft §5.3).
    Proposed {
        /// The entry's index.
        index: Index,
    },
    /// A follower appended one entry to its log (Raft §5.3).
    Stored {
        /// The entry's index.
        index: Index,
    },
    /// A follower removed entries that conflict with the leader's (Raft §5.3), or a planted bug
    /// made a server remove entries.
    Truncated {
        /// The first removed index.
        from: Index,
        /// Whether the entries really conflicted: see [`TraceEvent::keeps_rule`].
        by_rule: bool,
    },
    /// A follower refused entries because the consistency check failed (Raft §5.3).
    RefusedEntries {
        /// The index the leader asked about.
        previous_index: Index,
    },
    /// A leader committed an entry of its term that a majority stores (Raft §5.3, §5.4.2).
    Committed {
        /// The new commit index.
        index: Index,
        /// Whether the entry really is of the leader's term and stored on a majority: see
        /// [`TraceEvent::keeps_rule`].
        by_rule: bool,
    },
    /// A majority stores an entry of an earlier term, but the leader does not commit it
    /// (Raft §5.4.2).
    DidNotCount {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
    },
    /// A server applied entries to its state machine (Raft §5.3).
    Applied {
        /// The last applied index.
        index: Index,
    },
    /// A client began an operation.
    Invoked {
        /// Its number.
        request: u64,
    },
    /// A client received its answer.
    Completed {
        /// The operation's number.
        request: u64,
    },
    /// A client received a definite refusal, and tries another server.
    Redirected {
        /// The operation's number.
        request: u64,
        /// The server that it tries next.
        to: NodeId,
    },
    /// A client gave up waiting. The operation's outcome stays unknown.
    GaveUp {
        /// The operation's number.
        request: u64,
    },
    /// A server's election timer expired, and it starts a pre-vote (dissertation §9.6).
    BecamePreCandidate {
        /// The term of the proposed election.
        term: Term,
    },
    /// A server granted a pre-vote (dissertation §9.6).
    PreVoted {
        /// The term of the proposed election.
        term: Term,
        /// The pre-candidate.
        candidate: NodeId,
    },
    /// A server refused a pre-vote (dissertation §9.6).
    RefusedPreVote {
        /// The pre-candidate.
        candidate: NodeId,
        /// The reason.
        reason: VoteRefusal,
    },
    /// A leader has not heard from a majority for an election timeout, and steps down
    /// (dissertation §6.2).
    LostTouch,
    /// A leader is no longer a voter, and steps down (dissertation §4.2.2).
    LeftCluster,
    /// A leader begins a leadership transfer (dissertation §3.10).
    TransferBegan {
        /// The target server.
        to: NodeId,
    },
    /// The target has caught up, and the leader sends it `TimeoutNow` (dissertation §3.10).
    TransferSent {
        /// The target server.
        to: NodeId,
    },
    /// A leader aborts a transfer that took longer than an election timeout (dissertation §3.10).
    TransferGivenUp {
        /// The target server.
        to: NodeId,
    },
    /// A leader stepped down before its transfer succeeded, so the transfer is dropped.
    TransferDropped {
        /// The target server.
        to: NodeId,
    },
    /// A server refuses an administrator's instruction.
    Unwilling {
        /// The reason.
        reason: Unwillingness,
    },
    /// A leader appended a new configuration (dissertation §4.1, §4.3).
    ChangeBegan {
        /// The entry's index.
        index: Index,
    },
    /// A configuration is committed (dissertation §4.1, §4.3).
    ChangeCommitted {
        /// The entry's index.
        index: Index,
    },
    /// A future voter has caught up (dissertation §4.2.1).
    CaughtUp {
        /// The future voter.
        server: NodeId,
    },
    /// A future voter has not caught up in time, so the change is aborted (dissertation §4.2.1).
    FellBehind {
        /// The future voter.
        server: NodeId,
    },
    /// A leader stepped down while a future voter was catching up. Only that leader knew of the
    /// change, so it is dropped.
    ChangeDropped {
        /// The future voter.
        server: NodeId,
    },
    /// A server took a snapshot and compacted its log (Raft §7).
    SnapshotTaken {
        /// The last included index.
        index: Index,
    },
    /// A leader sends its snapshot, because the entries that a follower needs are compacted
    /// (Raft §7).
    SnapshotSent {
        /// The follower.
        to: NodeId,
        /// The last included index.
        index: Index,
    },
    /// A follower installed the leader's snapshot (Raft §7).
    SnapshotInstalled {
        /// The last included index.
        index: Index,
        /// Whether the follower kept its entries after that index.
        kept: bool,
        /// Whether the snapshot was needed, and the log was handled by the rules: see
        /// [`TraceEvent::keeps_rule`].
        by_rule: bool,
    },
    /// A follower ignored a late snapshot of entries that it has already committed (Raft §7).
    SnapshotIgnored {
        /// The last included index.
        index: Index,
    },
    /// A leader holds a read until it has confirmed its leadership (dissertation §6.4).
    ReadHeld {
        /// The client.
        client: NodeId,
        /// The client's number for the read.
        request: u64,
        /// The commit index that the read must see.
        index: Index,
    },
    /// A leader serves a read outside the log (dissertation §6.4).
    ReadServed {
        /// The client.
        client: NodeId,
        /// The client's number for the read.
        request: u64,
        /// The index up to which the state was applied.
        index: Index,
        /// Whether a lease replaced the round of heartbeats (dissertation §6.4.1).
        lease: bool,
        /// Whether the leader had confirmed its leadership and knew all committed entries: see
        /// [`TraceEvent::keeps_rule`].
        by_rule: bool,
    },
    /// A member answers a read from its own state, without asking any other server.
    ReadLocally {
        /// The client.
        client: NodeId,
        /// The client's number for the read.
        request: u64,
        /// The index up to which the state was applied.
        index: Index,
    },
    /// A server skips a command that the client's session shows to be a duplicate
    /// (dissertation §6.3).
    Skipped {
        /// The client.
        client: NodeId,
        /// The client's number for the request.
        request: u64,
    },
    /// A client timed out, and resends its request.
    Retried {
        /// The operation's number.
        request: u64,
        /// The server that it asks.
        to: NodeId,
    },
    /// A follower refused a pipelined batch, so the leader returns to probing
    /// (dissertation §10.2.2).
    StreamBroken {
        /// The follower.
        follower: NodeId,
    },
    /// A trace event of the state machine, its leader task or a non-server node.
    Own(N),
}

/// The reason why a server refused its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteRefusal {
    /// The candidate's term is out of date (Raft §5.1).
    OldTerm,
    /// The server has voted for this other candidate in this term (Raft §5.2).
    Voted(NodeId),
    /// The candidate's log is not up-to-date (Raft §5.4.1).
    StaleLog,
    /// The server hears from this leader, or has just restarted and must assume that it hears from
    /// one (dissertation §4.2.3, §9.6).
    HearsLeader(Option<NodeId>),
}

impl VoteRefusal {
    /// Returns the reason's name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::OldTerm => "old_term",
            Self::Voted(_) => "voted",
            Self::StaleLog => "stale_log",
            Self::HearsLeader(_) => "hears_leader",
        }
    }
}

/// The reason why a server refused an administrator's instruction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum Unwillingness {
    /// The server is not the leader.
    NotLeader,
    /// Another transfer or membership change is in progress.
    UnderWay,
    /// The leader has not committed an entry of its term (the 2015 fix to the dissertation).
    NothingCommitted,
    /// More than one voter would change without joint consensus (dissertation §4.1).
    TooMany,
    /// The instruction leaves no voters, names an unknown server, or transfers to a non-voter.
    Impossible,
    /// The instruction would change nothing.
    NoChange,
}

impl Unwillingness {
    /// Returns the reason's name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// The topic of a trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Topic {
    /// Terms, votes and roles (Raft §5.1, §5.2).
    Elections,
    /// Logs (Raft §5.3, §5.4).
    Entries,
    /// Clients' operations.
    Clients,
    /// Cluster membership.
    Membership,
    /// The state machine's own events.
    Own,
}

impl<N> TraceEvent<N> {
    /// Tells whether a rule of Raft justifies the event. For example, a planted bug can make a
    /// server vote twice in one term. The second `Voted` event then returns `false`, so that its
    /// explanation does not cite the voting rule. A dropped transfer or membership change also
    /// returns `false`, because no rule prescribes it.
    #[must_use]
    pub const fn keeps_rule(&self) -> bool {
        match self {
            Self::Voted { by_rule, .. }
            | Self::Truncated { by_rule, .. }
            | Self::Committed { by_rule, .. }
            | Self::SnapshotInstalled { by_rule, .. }
            | Self::ReadServed { by_rule, .. } => *by_rule,
            Self::TransferDropped { .. } | Self::ChangeDropped { .. } => false,
            _ => true,
        }
    }
}

impl<N: NamedEvent> TraceEvent<N> {
    /// Returns the event's name in results.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::BecameCandidate { .. } => "became_candidate",
            Self::BecameLeader { .. } => "became_leader",
            Self::BecameFollower { .. } => "became_follower",
            Self::Voted { .. } => "voted",
            Self::RefusedVote { .. } => "refused_vote",
            Self::Proposed { .. } => "proposed",
            Self::Stored { .. } => "stored",
            Self::Truncated { .. } => "truncated",
            Self::RefusedEntries { .. } => "refused_entries",
            Self::Committed { .. } => "committed",
            Self::DidNotCount { .. } => "did_not_count",
            Self::Applied { .. } => "applied",
            Self::Invoked { .. } => "invoked",
            Self::Completed { .. } => "completed",
            Self::Redirected { .. } => "redirected",
            Self::GaveUp { .. } => "gave_up",
            Self::BecamePreCandidate { .. } => "became_pre_candidate",
            Self::PreVoted { .. } => "pre_voted",
            Self::RefusedPreVote { .. } => "refused_pre_vote",
            Self::LostTouch => "lost_touch",
            Self::LeftCluster => "left_cluster",
            Self::TransferBegan { .. } => "transfer_began",
            Self::TransferSent { .. } => "transfer_sent",
            Self::TransferGivenUp { .. } => "transfer_given_up",
            Self::TransferDropped { .. } => "transfer_dropped",
            Self::Unwilling { .. } => "unwilling",
            Self::ChangeBegan { .. } => "change_began",
            Self::ChangeCommitted { .. } => "change_committed",
            Self::CaughtUp { .. } => "caught_up",
            Self::FellBehind { .. } => "fell_behind",
            Self::ChangeDropped { .. } => "change_dropped",
            Self::SnapshotTaken { .. } => "snapshot_taken",
            Self::SnapshotSent { .. } => "snapshot_sent",
            Self::SnapshotInstalled { .. } => "snapshot_installed",
            Self::SnapshotIgnored { .. } => "snapshot_ignored",
            Self::ReadHeld { .. } => "read_held",
            Self::ReadServed { .. } => "read_served",
            Self::ReadLocally { .. } => "read_locally",
            Self::Skipped { .. } => "skipped",
            Self::Retried { .. } => "retried",
            Self::StreamBroken { .. } => "stream_broken",
            Self::Own(note) => note.name(),
        }
    }

    /// Returns the event's topic.
    #[must_use]
    pub const fn topic(&self) -> Topic {
        match self {
            Self::BecameCandidate { .. }
            | Self::BecameLeader { .. }
            | Self::BecameFollower { .. }
            | Self::Voted { .. }
            | Self::RefusedVote { .. }
            | Self::BecamePreCandidate { .. }
            | Self::PreVoted { .. }
            | Self::RefusedPreVote { .. }
            | Self::LostTouch
            | Self::TransferBegan { .. }
            | Self::TransferSent { .. }
            | Self::TransferGivenUp { .. }
            | Self::TransferDropped { .. } => Topic::Elections,
            Self::LeftCluster
            | Self::Unwilling { .. }
            | Self::ChangeBegan { .. }
            | Self::ChangeCommitted { .. }
            | Self::CaughtUp { .. }
            | Self::FellBehind { .. }
            | Self::ChangeDropped { .. } => Topic::Membership,
            Self::Proposed { .. }
            | Self::Stored { .. }
            | Self::Truncated { .. }
            | Self::RefusedEntries { .. }
            | Self::Committed { .. }
            | Self::DidNotCount { .. }
            | Self::Applied { .. }
            | Self::SnapshotTaken { .. }
            | Self::SnapshotSent { .. }
            | Self::SnapshotInstalled { .. }
            | Self::SnapshotIgnored { .. }
            | Self::StreamBroken { .. } => Topic::Entries,
            Self::Invoked { .. }
            | Self::Completed { .. }
            | Self::Redirected { .. }
            | Self::GaveUp { .. }
            | Self::ReadHeld { .. }
            | Self::ReadServed { .. }
            | Self::ReadLocally { .. }
            | Self::Skipped { .. }
            | Self::Retried { .. } => Topic::Clients,
            Self::Own(_) => Topic::Own,
        }
    }
}
