//! The data for the lab's picture: the servers' copies of one key as columns, and the latest
//! operations on that key as rows.

use lockstep_framework::lab::declared::Observed;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::checks::{Anomaly, Checks, Operation, Outcome};
use super::protocol::{Cluster, Message, Object, Phase, RequestId, Server, Settings};

/// The most operations that the picture shows.
pub const MAX_ROWS: usize = 3;

/// The picture of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Board {
    /// The key of the latest operation, or `x`.
    pub key: Text,
    /// The configuration.
    pub cluster: Cluster,
    /// The settings.
    pub settings: Settings,
    /// The last write among the rows.
    pub last_write: Option<RequestId>,
    /// One column for each server.
    pub columns: Vec<Column>,
    /// The latest operations, oldest first. The last write stays among them.
    pub rows: Vec<Row>,
}

/// A server's state of the key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Column {
    /// A replica's copy, or a fallback's hints.
    pub copy: Object,
    /// The replicas for which a fallback keeps hints.
    pub hints_for: NodeSet,
    /// Whether `copy` has the last write among the rows.
    pub has_last_write: bool,
}

/// An operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Row {
    /// The request.
    pub request: RequestId,
    /// The server that the client has asked.
    pub coordinator: NodeId,
    /// The value of a write. A read has none.
    pub value: Option<Text>,
    /// The version of a write, once it has one.
    pub version: Option<String>,
    /// The coordinator's phase, once the request has reached it.
    pub phase: Option<Phase>,
    /// Whether the cells show a query: that of a read, or of a write that has no version yet.
    pub is_query: bool,
    /// The servers whose replies count, in the phase that the cells show.
    pub quorum: NodeSet,
    /// The number of replies that the current phase has, and the number that it needs.
    pub tally: (u32, u32),
    /// Whether a read has written its result back before the answer.
    pub has_write_back: bool,
    /// One cell for each server.
    pub cells: Vec<Cell>,
    /// The outcome for the client.
    pub outcome: Outcome,
    /// The anomaly of the outcome, if any.
    pub anomaly: Option<Anomaly>,
}

/// A server's part in an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Cell {
    /// The server has none so far.
    Idle,
    /// A message to or from the server is in flight.
    OnItsWay,
    /// The server was asked, but nothing is in flight and no reply has come.
    Silent,
    /// The server holds the write.
    Stored,
    /// The server has acknowledged the write, and now holds one that began later.
    Replaced,
    /// The server has acknowledged the write, but holds neither it nor a later one.
    Discarded,
    /// The fallback has acknowledged the write, and holds it no longer.
    HandedOff,
    /// The server's reply to a query counts.
    Replied {
        /// The reply.
        copy: Object,
        /// Whether it has the last write among the earlier rows.
        has_last_write: bool,
        /// Whether the server has since acknowledged the read's write-back.
        is_repaired: bool,
    },
    /// The server's reply did not count: it came after the quorum.
    Late,
}

impl Checks {
    /// Returns the key of the latest operation, or `x`.
    pub(super) fn shown_key(&self) -> Text {
        self.operations.last().map_or_else(|| "x".into(), |operation| operation.key.clone())
    }
}

impl Board {
    pub(super) fn of(checks: &Checks, world: &Observed<'_, Server>) -> Self {
        let key = checks.shown_key();
        let mut shown: Vec<&Operation> =
            checks.operations.iter().filter(|it| it.key == key).collect();
        while shown.len() > MAX_ROWS {
            let is_last_write = shown[0].value.is_some() && last_write(&shown[1..]).is_none();
            shown.remove(is_last_write.into());
        }
        let column = |server: &Server| {
            let copy = server.held(&key);
            Column {
                hints_for: server.disk.hints_of(&key).map(|(replica, _)| replica).collect(),
                has_last_write: last_write(&shown).is_some_and(|it| it.write_in(&copy).is_some()),
                copy,
            }
        };
        let columns: Vec<_> = world.nodes().map(|node| column(node.process())).collect();
        let row = |(index, operation): (usize, &&Operation)| {
            Row::of(operation, last_write(&shown[..index]), &columns, (checks, world))
        };
        let rows = shown.iter().enumerate().map(row).collect();
        let last_write = last_write(&shown).map(|write| write.request);
        Self { key, cluster: checks.cluster, settings: checks.settings, last_write, columns, rows }
    }
}

fn last_write<'a>(operations: &[&'a Operation]) -> Option<&'a Operation> {
    operations.iter().rev().find(|operation| operation.value.is_some()).copied()
}

/// Lists the servers whose part in an operation is in flight: in its query, or in storing it.
fn in_flight(operation: &Operation, is_query: bool, world: &Observed<'_, Server>) -> NodeSet {
    let server = |(from, to, message): (NodeId, NodeId, &Message)| match *message {
        Message::Query { round, .. } if is_query => Some((round, to)),
        Message::Reply { round, .. } if is_query => Some((round, from)),
        Message::Store { round, .. } if !is_query => Some((round, to)),
        _ => None,
    };
    let flights = world.in_flight().filter_map(server);
    flights.filter(|(round, _)| round.request == operation.request).map(|(_, it)| it).collect()
}

impl Row {
    fn of(
        operation: &Operation,
        last_write: Option<&Operation>,
        columns: &[Column],
        (checks, world): (&Checks, &Observed<'_, Server>),
    ) -> Self {
        let (account, is_read) = (operation.account.as_ref(), operation.value.is_none());
        let phase = account.map(|account| account.phase);
        let (replied, holders) = account.map(|it| (it.replied, it.holders)).unwrap_or_default();
        let result = account.map(|account| account.object.clone()).unwrap_or_default();
        let is_abandoned_query =
            account.is_some_and(|it| it.phase == Phase::Abandoned && !it.has_stored);
        let is_query = is_read || phase == Some(Phase::Query) || is_abandoned_query;
        let (quorum, flying) =
            (if is_query { replied } else { holders }, in_flight(operation, is_query, world));
        let has_write_back = is_read && account.is_some_and(|it| it.has_stored);
        let later = || checks.operations.iter().filter(|it| it.begun_us > operation.begun_us);
        // A server that a read has found without a finished write got it from that read's repair.
        let is_finished =
            matches!(operation.outcome, Outcome::Answered(_)) && !operation.demands.is_sloppy;
        let has_missed = |server: NodeId| {
            let mut replies = later().flat_map(|it| &it.replies);
            is_finished
                && !operation.acks.union(holders).contains(server)
                && replies.any(|(from, copy)| *from == server && operation.write_in(copy).is_none())
        };
        let cell = |(server, column): (NodeId, &Column)| {
            let is_stored = operation.write_in(&column.copy).is_some() && !has_missed(server);
            let reply = operation.replies.iter().find(|(from, _)| *from == server);
            match reply.filter(|_| is_query) {
                Some((_, copy)) if replied.contains(server) => Cell::Replied {
                    has_last_write: last_write.is_some_and(|it| it.write_in(copy).is_some()),
                    is_repaired: has_write_back && holders.contains(server) && *copy != result,
                    copy: copy.clone(),
                },
                Some(_) => Cell::Late,
                None if !is_query && is_stored => Cell::Stored,
                None if flying.contains(server) => Cell::OnItsWay,
                None if !is_query && operation.acks.union(holders).contains(server) => match column
                    .copy
                    .siblings()
                {
                    [] if !checks.cluster.replicas.contains(server) => Cell::HandedOff,
                    _ if later().any(|it| it.write_in(&column.copy).is_some()) => Cell::Replaced,
                    _ => Cell::Discarded,
                },
                None if phase.is_some() && checks.cluster.replicas.contains(server) => Cell::Silent,
                None => Cell::Idle,
            }
        };
        let demands = operation.demands;
        Self {
            request: operation.request,
            coordinator: operation.coordinator,
            value: operation.value.clone(),
            version: operation.write_in(&result).map(|write| result.version_text(write.version)),
            phase,
            is_query,
            quorum,
            tally: if is_query && !operation.is_writing_back() {
                (replied.len(), demands.read_replies)
            } else if is_read {
                (holders.len(), demands.write_back_acks)
            } else {
                (holders.len(), demands.write_acks)
            },
            has_write_back,
            cells: (0..).map(NodeId).zip(columns).map(cell).collect(),
            outcome: operation.outcome.clone(),
            anomaly: operation.anomaly,
        }
    }
}
