//! Views of the lock manager's clients: each client's activity, the locks that it believes it
//! holds, and whether the table agrees.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::{Names, NodeName};
use lockstep_kernel::process::NodeId;
use lockstep_raft::server::Server;
use serde::{Serialize, Serializer};

use super::view::LabNode;
use crate::protocol::client::transaction::{Mishap, Phase, Transaction, Why};
use crate::protocol::client::{Client, ClientStatus};
use crate::protocol::table::LockTable;
use crate::protocol::{Owner, Token};

/// A client of the lock manager.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LockerView {
    /// The node ID.
    #[serde(skip)]
    pub node: NodeId,
    /// The node name.
    pub name: NodeName,
    /// Whether the client is up.
    pub up: bool,
    /// Whether the client is paused.
    pub paused: bool,
    /// The client's current activity.
    pub doing: ClientStatus,
    /// The steps of its script, as text. Empty if the client is idle.
    pub script: Vec<String>,
    /// The index of the current step.
    pub step: u64,
    /// The number of the current transaction, from 1, or 0 if there is none.
    pub transaction: u64,
    /// The number of the current attempt at that transaction.
    pub attempt: u64,
    /// Whether that transaction is open: the user extends it step by step.
    #[serde(skip)]
    pub is_open: bool,
    /// The locks that the client believes it holds.
    pub holds: Vec<BeliefView>,
    /// The lock that the client waits for, if any.
    pub waits: Option<WaitView>,
    /// The resource and the value of its pending write to the store.
    #[serde(skip)]
    pub writes: Option<(String, u64)>,
    /// The number of scripts queued behind the current one.
    pub queued: u64,
    /// The client's latest mishap.
    pub mishap: Option<MishapView>,
    /// The number of completed transactions.
    pub ended: u64,
    /// The number of abandoned transactions.
    pub given_up: u64,
    /// The number of aborted attempts.
    pub aborted: u64,
    /// The number of attempts that lost their locks without an abort.
    pub lost: u64,
    /// For each cluster, the client's session number and whether the session is open.
    pub sessions: Vec<(u64, bool)>,
    /// For each cluster, the server that the client believes is the leader.
    pub targets: Vec<NodeName>,
}

/// A lock that a client believes it holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BeliefView {
    /// The locked resource.
    pub resource: String,
    /// The mode: `s` (shared) or `x` (exclusive).
    pub mode: &'static str,
    /// The fencing token.
    pub token: Token,
    /// Whether the displayed table has this grant too.
    pub valid: bool,
}

/// A client's wait for a lock, or for the reply to its lock request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WaitView {
    /// The requested resource.
    pub resource: String,
    /// The mode: `s` (shared) or `x` (exclusive).
    pub mode: &'static str,
    /// The start of the wait, in microseconds.
    pub since_us: u64,
    /// The number of waiters ahead of the client, as last reported to it. `None` if the client has
    /// not been told to wait.
    pub ahead: Option<u32>,
}

/// A mishap of a client, such as an abort.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MishapView {
    /// The reason.
    #[serde(serialize_with = "by_name")]
    pub why: Why,
    /// The transaction number.
    pub transaction: u64,
    /// The attempt number.
    pub attempt: u64,
    /// The index of the step in the client's script.
    pub step: u64,
    /// The time, in microseconds.
    pub at_us: u64,
    /// Whether the client has since begun another attempt or transaction.
    #[serde(skip)]
    pub superseded: bool,
}

/// Builds the view of a client, and compares the locks that it believes it holds with `tables`.
pub(super) fn locker_view(
    (node, name, seat): (NodeId, NodeName, &LabNode),
    client: &Client,
    tables: &[(&Server<AnyStateMachine>, &LockTable)],
    names: Names,
) -> LockerView {
    let current = client.current();
    let steps = |one: &Transaction| one.script().steps().iter().map(ToString::to_string).collect();
    let valid = |resource: &str, token: Token| {
        tables.iter().any(|(_, table)| {
            let lock = table.place(resource).and_then(|place| table.lock(place));
            let grant = lock.and_then(|lock| lock.grant_of(Owner::from(node)));
            grant.is_some_and(|grant| grant.token == token)
        })
    };
    let holds = client.holds().map(|(resource, held)| BeliefView {
        resource: resource.to_string(),
        mode: held.mode.letter(),
        token: held.token,
        valid: valid(resource, held.token),
    });
    let writes = current.and_then(|current| {
        let Phase::Accessing(pending) = current.phase() else { return None };
        Some((pending.access.resource.to_string(), pending.access.writes?))
    });
    let latest = current
        .map(|current| (current.number(), current.attempt()))
        .or_else(|| client.record().last().map(|last| (last.transaction, last.attempt)));
    LockerView {
        writes,
        node,
        name,
        up: seat.up,
        paused: seat.paused,
        doing: client.doing(),
        script: current.map_or_else(Vec::new, steps),
        step: current.map_or(0, |current| current.place().into()),
        transaction: current.map_or(0, Transaction::number),
        attempt: current.map_or(0, Transaction::attempt),
        is_open: current.is_some_and(Transaction::is_open),
        holds: holds.collect(),
        waits: client.awaits().map(|awaited| WaitView {
            resource: awaited.resource.to_string(),
            mode: awaited.mode.letter(),
            since_us: awaited.since_us,
            ahead: awaited.ahead,
        }),
        queued: client.waiting().count() as u64,
        mishap: client.last_mishap().map(|mishap| failure_view(mishap, latest)),
        ended: client.tally().ended,
        given_up: client.tally().given_up,
        aborted: client.tally().aborted,
        lost: client.tally().lost,
        sessions: client.links().iter().map(|link| (link.session(), link.is_open())).collect(),
        targets: client.links().iter().map(|link| names.name(link.target())).collect(),
    }
}

fn by_name<S: Serializer>(why: &Why, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(why.name())
}

/// Makes the view of a mishap. `latest` is the client's latest transaction and attempt.
fn failure_view(mishap: Mishap, latest: Option<(u64, u64)>) -> MishapView {
    let Mishap { transaction, attempt, place, why, at_us } = mishap;
    let superseded = latest > Some((transaction, attempt));
    MishapView { why, transaction, attempt, step: place.into(), at_us, superseded }
}
