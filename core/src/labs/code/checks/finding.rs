//! What a check has found, and its sentence in English.
//!
//! A sentence says what happened, and never how to fix it. Values are shortened JSON, and they are
//! untrusted.

use lockstep_sandbox::Cause;

use crate::lab::Names;
use crate::labs::code::{Check, Halt, Reason, State};
use crate::raft::store::Text;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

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
    /// The `client` gets no answer, while the servers in `down` are down. The others show these
    /// `roles` and terms, if any.
    Unserved { client: NodeId, down: NodeSet, roles: Vec<(NodeId, State, u64)> },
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
}

impl Finding {
    /// Returns the check that it fails.
    #[must_use]
    pub const fn check(&self) -> Check {
        match self {
            Self::Halted { halt, .. } => match halt.reason {
                Reason::Sandbox(Cause::Thrown(_) | Cause::Trap | Cause::NoEngine) => Check::NoError,
                _ => Check::BoundedWork,
            },
            Self::TooManyEchoes { .. } => Check::BoundedWork,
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
            Self::TwoLeaders { .. } | Self::MinorityLeader { .. } => Check::OneLeader,
            Self::TermBehindLog { .. }
            | Self::CommitBeyondLog { .. }
            | Self::CommitsDiffer { .. }
            | Self::CommitWithoutLeader { .. }
            | Self::CommitCanBeLost { .. }
            | Self::WriteNotCommitted { .. } => Check::LogSafe,
            Self::NoReply { .. }
            | Self::Unserved { .. }
            | Self::NotDelivered { .. }
            | Self::NoStableLeader(_) => Check::Progress,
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
            Self::TwoDecisions(pair) | Self::CommitsDiffer { entries: pair, .. } => {
                vec![pair[0].0, pair[1].0]
            }
            Self::TwoLeaders { nodes, .. } => nodes.to_vec(),
            Self::CommitCanBeLost { by, node, .. } => vec![*by, *node],
            Self::NoStableLeader(_) => Vec::new(),
            Self::NotProposed { client: node, .. }
            | Self::Unserved { client: node, .. }
            | Self::WriteNotCommitted { server: node, .. }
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

    /// Says in English what happened.
    #[must_use]
    pub fn sentence(&self, names: Names) -> String {
        let name = |node: &NodeId| names.name(*node);
        let list = |nodes: &NodeSet| joined(nodes.iter().map(|it| name(&it).to_string()).collect());
        match self {
            Self::Halted { node, halt } => {
                let line = halt.line.map(|line| format!(" (line {line})")).unwrap_or_default();
                format!("{} {}{line}.", name(node), halt.reason.predicate())
            }
            Self::TooManyEchoes { sent, allowed, requests, open } => format!(
                "n1 sent {sent} messages to n2, where the budget allowed {allowed}. Requests so \
                 far: {requests}; still without a reply: {open}."
            ),
            Self::WrongToken { id, token, expected } => format!(
                "n1 answered request {id} with the token {token}, but n2's token for its text is \
                 \"{expected}\"."
            ),
            Self::NoReply { id, arrived_us } => format!(
                "n1 got request {id} at {} ms, and had sent no reply 5 s after the last fault.",
                arrived_us / 1_000
            ),
            Self::NotLinearizable { wrong, others } if others.is_empty() => {
                format!("{}, which no order of the requests explains.", wrong.clause(names))
            }
            Self::NotLinearizable { wrong, others } => format!(
                "{}. No order of the requests explains that, given that {}.",
                wrong.clause(names),
                joined(others.iter().map(|other| other.clause(names)).collect())
            ),
            Self::AppliedTwice { read, write } => {
                format!("{}, but \"{write}\" was written only once.", read.clause(names))
            }
            Self::TotalTooHigh { wrong, sum } => {
                format!("{}, but all requests so far add up to only {sum}.", wrong.clause(names))
            }
            Self::NotProposed { client, value } => {
                format!(
                    "{} was told the decision {value}, which nobody had proposed.",
                    name(client)
                )
            }
            Self::TwoDecisions([(first, one), (second, other)]) => format!(
                "{} answered that {one} was decided, and later {} answered {other}.",
                name(first),
                name(second)
            ),
            Self::Unserved { client, down, roles } => format!(
                "{} got no reply for 5 s, with no faults and {}.{}",
                name(client),
                if down.is_empty() {
                    "all servers up".into()
                } else {
                    format!("only {} down", list(down))
                },
                roles_sentence(roles, names)
            ),
            Self::NeverPosted { node, value } => {
                format!("{} delivered {value}, which nobody had posted.", name(node))
            }
            Self::DeliveredTwice { node, value } => {
                format!("{} delivered {value} a second time.", name(node))
            }
            Self::OutOfOrder { node, value, origin, earlier } => format!(
                "{} delivered {value} before {earlier}, but {} already had {earlier} when {value} \
                 was posted there.",
                name(node),
                name(origin)
            ),
            Self::OwnPostLate { node, value } => {
                format!("{} had not delivered its own post {value} after 100 ms.", name(node))
            }
            Self::NotDelivered { node, value, origin, has_crashed, by } => format!(
                "{value} was posted at {}{}. {} had not delivered it 5 s after the last fault{}{}.",
                name(origin),
                if *has_crashed { ", which then crashed" } else { "" },
                name(node),
                if by.is_empty() { "" } else { ", unlike " },
                list(by)
            ),
            Self::FieldMissing { node, field } => {
                let kind = match *field {
                    "role" => "\"follower\", \"candidate\" or \"leader\"",
                    "log" => "an array whose entries each have a term of 1 or more",
                    _ => "a whole number from 0",
                };
                format!("{} does not show the field {field} as {kind}.", name(node))
            }
            Self::TwoLeaders { term, nodes: [first, second] } => format!(
                "{} became leader in term {term}, in which {} had already been leader.",
                name(second),
                name(first)
            ),
            Self::MinorityLeader { node, term, heard } => format!(
                "{} became leader in term {term}, in which it had heard from {}: no majority.",
                name(node),
                if heard.is_empty() {
                    "nobody".to_owned()
                } else {
                    format!("only {}", list(heard))
                }
            ),
            Self::NoStableLeader(roles) => format!(
                "For 5 s without faults, no leader lasted a second with all running servers in \
                 its term.{}",
                roles_sentence(roles, names)
            ),
            Self::TermBehindLog { node, term, entry_term } => format!(
                "{} is in term {term}, but its log already holds an entry of term {entry_term}.",
                name(node)
            ),
            Self::CommitBeyondLog { node, commit, length } => format!(
                "{} shows entry {commit} as committed, but its log has length {length}.",
                name(node)
            ),
            Self::CommitsDiffer { index, entries: [(first, one), (second, other)] } => format!(
                "{} committed {one} at index {index}, and later {} committed {other} there.",
                name(first),
                name(second)
            ),
            Self::CommitWithoutLeader { node, index } => format!(
                "{} is not the leader, but committed entry {index} before any leader had.",
                name(node)
            ),
            Self::CommitCanBeLost { index, term, by, in_term, node, voters, loss } => {
                let loss = loss.map(|Loss { node, time_us, is_restart }| {
                    let verb = if is_restart { "restarted without" } else { "removed" };
                    format!(" {} {verb} it at {} ms.", name(&node), time_us / 1_000)
                });
                format!(
                    "In term {in_term}, {} committed entry {index} of term {term}.{} Now {} lacks \
                     it, and could be elected by {}.",
                    name(by),
                    loss.unwrap_or_default(),
                    name(node),
                    list(voters)
                )
            }
            Self::WriteNotCommitted { client, server, request } => format!(
                "{} answered {}'s {request}, but no committed entry of any server's log holds \
                 that value.",
                name(server),
                name(client)
            ),
        }
    }
}

impl Exchange {
    fn clause(&self, names: Names) -> String {
        let (client, request) = (names.name(self.client), &self.request);
        let asked = self.asked_us / 1_000;
        match (&self.answer, self.answered_us.map(|time_us| time_us / 1_000)) {
            (Some(answer), Some(ms)) => {
                format!("{client}'s {request} ({asked}–{ms} ms) returned {answer}")
            }
            (None, Some(ms)) => format!("{client}'s {request} ({asked}–{ms} ms) was done"),
            (_, None) => format!("{client}'s {request} (from {asked} ms) had no reply"),
        }
    }
}

/// Says which roles and terms the servers show, after a space. It is empty if they show none.
fn roles_sentence(roles: &[(NodeId, State, u64)], names: Names) -> String {
    let clause = |(node, role, term): &(NodeId, State, u64)| {
        format!("{} is {} in term {term}", names.name(*node), role.name())
    };
    let clauses = joined(roles.iter().map(clause).collect());
    if roles.is_empty() { clauses } else { format!(" Now {clauses}.") }
}

/// Joins items as "a, b and c".
fn joined(mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} and {last}", items.join(", ")) }
}
