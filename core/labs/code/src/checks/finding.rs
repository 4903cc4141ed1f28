//! The findings of the checks. Their values are shortened JSON, and they are untrusted.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;
use lockstep_sandbox::Cause;

use super::Flaw;
use crate::{Check, Halt, Part, Reason, State, Wait};

/// A client's request with its answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Exchange {
    /// The client.
    pub client: NodeId,
    /// The request, such as `put x "a1;"`.
    pub request: Text,
    /// The answer, if the request has one and has got it.
    pub answer: Option<Text>,
    /// The time at which the client first sent it, in microseconds.
    pub asked_us: u64,
    /// The time of the reply, in microseconds, if there was one.
    pub answered_us: Option<u64>,
}

/// The removal of an entry from a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Loss {
    /// The server.
    pub node: NodeId,
    /// The time, in microseconds.
    pub time_us: u64,
    /// Whether the entry was gone after a restart.
    pub is_restart: bool,
}

/// The facts of a check's failure. Indexes of a log count from 1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "each variant's comment names its fields")]
pub enum Finding {
    /// The code of `node` has stopped.
    Halted { node: NodeId, halt: Halt },
    /// n1 has `sent` more messages to the echo server than the `allowed` number, while `open` of
    /// its `requests` have no reply.
    TooManyEchoes { sent: u64, allowed: u64, requests: u64, open: u64 },
    /// n1 has answered request `id` with `token` instead of `expected`.
    WrongToken { id: u64, token: Text, expected: Text },
    /// n1 has not answered request `id`, which it got at `arrived_us`.
    NoReply { id: u64, arrived_us: u64 },
    /// No order explains the `wrong` answer together with the `others`.
    NotLinearizable { wrong: Exchange, others: Vec<Exchange> },
    /// A `read` has returned a value that holds one `write` twice.
    AppliedTwice { read: Exchange, write: Text },
    /// The `wrong` answer is above the `sum` of all amounts that the clients have asked for.
    TotalTooHigh { wrong: Exchange, sum: u64 },
    /// The `client` has been told a `value` that no server had been asked for.
    NotProposed { client: NodeId, value: Text },
    /// Two servers, or one twice, have answered with these different values.
    TwoDecisions([(NodeId, Text); 2]),
    /// The `client` gets no answer for `limit_us`, while the servers in `down` are down. The others
    /// show these `roles` and terms, if any.
    Unserved { client: NodeId, down: NodeSet, roles: Vec<(NodeId, State, u64)>, limit_us: u64 },
    /// The `node` has delivered a `value` that nobody has posted.
    NeverPosted { node: NodeId, value: Text },
    /// The `node` has delivered `value` again.
    DeliveredTwice { node: NodeId, value: Text },
    /// The `node` has delivered `value` without `earlier`, which `origin` had when it got `value`.
    OutOfOrder { node: NodeId, value: Text, origin: NodeId, earlier: Text },
    /// The `node` has not delivered its own post `value` in time.
    OwnPostLate { node: NodeId, value: Text },
    /// The `node` has not delivered `value`, which was posted at `origin`. It has been delivered
    /// `by` these living nodes, which include the origin unless that `has_crashed`.
    NotDelivered { node: NodeId, value: Text, origin: NodeId, has_crashed: bool, by: NodeSet },
    /// The `node` does not show `field` as the challenge asks.
    FieldMissing { node: NodeId, field: &'static str },
    /// The `nodes` have both been leader in `term`.
    TwoLeaders { term: u64, nodes: [NodeId; 2] },
    /// The `node` leads `term`, in which it has `heard` only from these other servers.
    MinorityLeader { node: NodeId, term: u64, heard: NodeSet },
    /// No leader lasts. These are the running servers at the end, with their roles and terms.
    NoStableLeader(Vec<(NodeId, State, u64)>),
    /// The `node` shows a `term` below the `entry_term` of the last entry in its log.
    TermBehindLog { node: NodeId, term: u64, entry_term: u64 },
    /// The `node` shows a `commit` above the `length` of its log.
    CommitBeyondLog { node: NodeId, commit: usize, length: usize },
    /// Two servers, or one twice, have committed these different `entries` at `index`.
    CommitsDiffer { index: usize, entries: [(NodeId, Text); 2] },
    /// The `node` is the first to commit `index`, and is not the leader.
    CommitWithoutLeader { node: NodeId, index: usize },
    /// The `node` lacks the entry of `term` at `index`, committed `by` a server `in_term`, and its
    /// log is as up to date as those of the `voters`. A server may have had it until a `loss`.
    CommitCanBeLost {
        index: usize,
        term: u64,
        by: NodeId,
        in_term: u64,
        node: NodeId,
        voters: NodeSet,
        loss: Option<Loss>,
    },
    /// The `server` has answered a write `request` of `client` that no committed entry holds.
    WriteNotCommitted { client: NodeId, server: NodeId, request: Text },
    /// The server `by` has just committed, `in_term`, the entry of `term` at `index`, which only
    /// the `holders` have. The `node` lacks it, and its log is as up to date as the `voters`' logs.
    CommitTooEarly {
        index: usize,
        term: u64,
        by: NodeId,
        in_term: u64,
        holders: NodeSet,
        node: NodeId,
        voters: NodeSet,
    },
    /// The `node` leads `term` without the entry at `index`, committed `by` a server `in_term`.
    LeaderLacksCommit { node: NodeId, term: u64, index: usize, by: NodeId, in_term: u64 },
    /// The `client` gets no answer. In `step`, the `server` sent it a message with this `flaw`.
    ReplyIgnored { client: NodeId, server: NodeId, step: u64, flaw: Flaw },
    /// Two servers, or one twice, have applied these different `entries` at `index`.
    AppliedDiffer { index: usize, entries: [(NodeId, Text); 2] },
    /// The `node` has applied `index`, when the `expected` one was next.
    AppliedOutOfOrder { node: NodeId, index: i64, expected: usize },
    /// For `limit_us`, no leader lasts for `span_us`, while the `absent` servers are down or cut
    /// off. The others show these `roles` and terms at the end.
    NoLastingLeader {
        span_us: u64,
        limit_us: u64,
        roles: Vec<(NodeId, State, u64)>,
        absent: NodeSet,
    },
    /// The `leader` has reached `index`, or has given it to a `command`. After `limit_us` without
    /// other faults than the `absent` servers, those `behind` have only reached their own indexes.
    Behind {
        leader: NodeId,
        index: usize,
        command: Option<Text>,
        behind: Vec<(NodeId, usize)>,
        absent: NodeSet,
        limit_us: u64,
    },
    /// These `calls` into the Raft of `node` have not returned, each since its time, and the first
    /// since `step`. The check fails at `now_us`. Goroutines wait at the places in `waits`.
    Hangs { node: NodeId, calls: Vec<(Text, u64)>, step: u64, now_us: u64, waits: Vec<Wait> },
    /// The Raft of `node` shows that it does nothing of a `part`.
    NotBegun { part: Part, node: NodeId },
    /// The `node` leads `term`, but its `Start` has refused all commands for 5 s.
    Refuses { node: NodeId, term: u64 },
    /// The `Start` of `node` has accepted a command in `term`, while it has `shown` another role or
    /// term.
    StartDisagrees { node: NodeId, term: i64, shown: (State, u64) },
    /// The `leader` has `given` an index to a `command`, which `node` has `applied` at another.
    WrongIndex { leader: NodeId, command: Text, given: i64, node: NodeId, applied: i64 },
    /// The `node` has given its service a snapshot for a `claimed` index, or has started from one.
    /// It `holds` the entries up to another index, or is no snapshot of the service.
    WrongSnapshot { node: NodeId, claimed: Option<i64>, holds: Option<i64> },
    /// The `node` has applied the snapshot for `index`, after the entries up to `applied`.
    StaleSnapshot { node: NodeId, index: usize, applied: usize },
    /// The `node` has been given snapshots up to `index`, and has saved `bytes` of state. No
    /// server's state has ever shrunk.
    LogNotCut { node: NodeId, index: i64, bytes: u64 },
    /// The `node` sends a `command` `to` a server that has applied it `age_us` before.
    SentAgain { node: NodeId, to: NodeId, command: Text, age_us: u64 },
    /// The `node` has made more than the `allowed` calls in an idle second.
    TooManyCalls { node: NodeId, allowed: usize },
}

impl Finding {
    /// Returns the check that it fails.
    #[must_use]
    pub const fn check(&self) -> Check {
        match self {
            Self::Halted { halt, .. } => match halt.reason {
                Reason::Sandbox(
                    Cause::Thrown(_) | Cause::Trap | Cause::NoEngine | Cause::NoFile,
                ) => Check::NoError,
                _ => Check::BoundedWork,
            },
            Self::TooManyEchoes { .. }
            | Self::LogNotCut { .. }
            | Self::SentAgain { .. }
            | Self::TooManyCalls { .. } => Check::BoundedWork,
            Self::WrongToken { .. }
            | Self::NotLinearizable { .. }
            | Self::AppliedTwice { .. }
            | Self::TotalTooHigh { .. }
            | Self::NotProposed { .. }
            | Self::TwoDecisions(_) => Check::RightAnswers,
            Self::NeverPosted { .. }
            | Self::DeliveredTwice { .. }
            | Self::OutOfOrder { .. }
            | Self::OwnPostLate { .. } => Check::RightDeliveries,
            Self::FieldMissing { .. } => Check::FieldsShown,
            Self::TwoLeaders { .. } | Self::MinorityLeader { .. } | Self::StartDisagrees { .. } => {
                Check::OneLeader
            }
            Self::TermBehindLog { .. }
            | Self::CommitBeyondLog { .. }
            | Self::CommitsDiffer { .. }
            | Self::CommitWithoutLeader { .. }
            | Self::CommitCanBeLost { .. }
            | Self::CommitTooEarly { .. }
            | Self::LeaderLacksCommit { .. }
            | Self::WriteNotCommitted { .. } => Check::LogSafe,
            Self::NoReply { .. }
            | Self::ReplyIgnored { .. }
            | Self::Unserved { .. }
            | Self::NotDelivered { .. }
            | Self::NoStableLeader(_)
            | Self::NoLastingLeader { .. }
            | Self::Behind { .. }
            | Self::Hangs { .. }
            | Self::NotBegun { .. }
            | Self::Refuses { .. } => Check::Progress,
            Self::AppliedDiffer { .. }
            | Self::AppliedOutOfOrder { .. }
            | Self::WrongIndex { .. }
            | Self::StaleSnapshot { .. }
            | Self::WrongSnapshot { .. } => Check::SameApplied,
        }
    }

    /// Tells whether both are of one kind, and for a halt, the [same error](Halt::is_like).
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Halted { halt, .. }, Self::Halted { halt: other, .. }) => halt.is_like(other),
            _ => std::mem::discriminant(self) == std::mem::discriminant(other),
        }
    }

    /// Lists the nodes that it is about.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        let mut nodes = match self {
            Self::TooManyEchoes { .. } | Self::WrongToken { .. } | Self::NoReply { .. } => {
                vec![NodeId(0)]
            }
            Self::NotLinearizable { wrong: it, .. }
            | Self::TotalTooHigh { wrong: it, .. }
            | Self::AppliedTwice { read: it, .. } => {
                vec![it.client]
            }
            Self::TwoDecisions(pair)
            | Self::AppliedDiffer { entries: pair, .. }
            | Self::CommitsDiffer { entries: pair, .. } => {
                vec![pair[0].0, pair[1].0]
            }
            Self::TwoLeaders { nodes, .. } => nodes.to_vec(),
            Self::CommitCanBeLost { by, node, .. }
            | Self::CommitTooEarly { by, node, .. }
            | Self::LeaderLacksCommit { by, node, .. } => vec![*by, *node],
            Self::NoStableLeader(_) | Self::NoLastingLeader { .. } => Vec::new(),
            Self::Behind { behind, .. } => behind.iter().map(|(node, _)| *node).collect(),
            Self::WrongIndex { leader: one, node: other, .. }
            | Self::SentAgain { node: one, to: other, .. } => vec![*one, *other],
            Self::NotProposed { client: node, .. }
            | Self::Unserved { client: node, .. }
            | Self::WriteNotCommitted { server: node, .. }
            | Self::ReplyIgnored { server: node, .. }
            | Self::AppliedOutOfOrder { node, .. }
            | Self::Hangs { node, .. }
            | Self::NotBegun { node, .. }
            | Self::Refuses { node, .. }
            | Self::StartDisagrees { node, .. }
            | Self::WrongSnapshot { node, .. }
            | Self::StaleSnapshot { node, .. }
            | Self::LogNotCut { node, .. }
            | Self::TooManyCalls { node, .. }
            | Self::Halted { node, .. }
            | Self::NeverPosted { node, .. }
            | Self::DeliveredTwice { node, .. }
            | Self::OutOfOrder { node, .. }
            | Self::OwnPostLate { node, .. }
            | Self::NotDelivered { node, .. }
            | Self::FieldMissing { node, .. }
            | Self::MinorityLeader { node, .. }
            | Self::TermBehindLog { node, .. }
            | Self::CommitBeyondLog { node, .. }
            | Self::CommitWithoutLeader { node, .. } => vec![*node],
        };
        nodes.dedup();
        nodes
    }
}
