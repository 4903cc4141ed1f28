//! The view of the lock manager: plain values computed from the state of the run.
//!
//! Every server has a copy of its cluster's table. For each cluster, the view shows the copy of the
//! server that has applied the most entries, and prefers the leader in a tie.

use lockstep_framework::lab::cluster::server::ServerView;
use lockstep_framework::lab::cluster::situation::{Situation, situation as raft_situation};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::{Names, NodeName};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Node, World};
use lockstep_raft::log::{Index, Payload};
use lockstep_raft::server::Server;
use serde::Serialize;

use super::clients::locker_view;
pub use super::clients::{BeliefView, LockerView, MishapView, WaitView};
use super::leases::LeasesView;
use super::metrics::{Metrics, metrics};
use super::situation::{LockSituation, situation};
use super::standing::standing;
pub use super::standing::{LeaseView, StandingView};
use super::victim::next_victim;
use crate::checks::LockMonitor;
use crate::ext::*;
use crate::protocol::client::Client;
use crate::protocol::collector::cycle_in;
use crate::protocol::command::{Action, Cause, Command as LockCommand, Edge};
use crate::protocol::journal::Change;
use crate::protocol::payload::Verdict;
use crate::protocol::table::LockTable;
use crate::protocol::vault::{Accessed, Vault};
use crate::protocol::{Owner, Token};

/// The number of recent journal lines that are searched for the latest abort.
const LATEST_LINES: usize = 64;
/// How many of the store's latest accesses are listed, and searched for a refusal.
const LATEST_ACCESSES: usize = 16;

/// The view of the lock manager.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LocksView {
    /// A summary of the state.
    pub situation: LockSituation,
    /// The displayed table of each cluster.
    pub tables: Vec<TableView>,
    /// The resources, in the order of the configuration.
    pub resources: Vec<ResourceView>,
    /// The edges of the wait-for graph.
    pub edges: Vec<EdgeView>,
    /// The clients on a wait-for cycle, each waiting for the next. Empty if there is no cycle.
    pub cycle: Vec<NodeName>,
    /// The client on that cycle that the leader's next search will choose as its victim.
    #[serde(skip)]
    pub next_victim: Option<NodeName>,
    /// The clients, in order.
    pub clients: Vec<LockerView>,
    /// The servers' record of each client, in the same order.
    #[serde(skip)]
    pub standings: Vec<StandingView>,
    /// The history of each lock. Empty unless the run belongs to a session.
    #[serde(skip)]
    pub leases: LeasesView,
    /// The vault: the fenced store that the locks protect.
    pub vault: VaultView,
    /// The collector, which joins the wait-for graphs of several tables.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub collector: Option<CollectorView>,
    /// The performance metrics.
    pub metrics: Metrics,
}

/// One cluster's table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct TableView {
    /// The server whose copy is displayed.
    pub server: NodeName,
    /// The last index that the server has applied.
    pub applied: Index,
    /// The token of the last grant; 0 before the first.
    pub last_token: Token,
    /// The number of servers in the cluster that have applied exactly as many entries.
    pub agree: u8,
    /// The latest client that was aborted to break or prevent a deadlock, and the reason.
    pub victim: Option<VictimView>,
    /// The client that an unapplied entry of the server's log will abort.
    pub condemned: Option<NodeName>,
    /// Whether the collector requested that abort.
    #[serde(skip)]
    pub condemned_by_claim: bool,
    /// A summary of the cluster's Raft state.
    pub raft: Situation,
    /// The servers of the cluster.
    pub servers: Vec<NodeName>,
    /// A server whose table has diverged, and a resource that is held here but free there.
    #[serde(skip)]
    pub diverged: Option<(NodeName, String)>,
}

/// An aborted attempt of a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct VictimView {
    /// The client.
    pub client: NodeName,
    /// The reason.
    pub cause: Cause,
    /// The transaction number.
    pub transaction: u64,
    /// The attempt number.
    pub attempt: u64,
    /// Whether the abort was for a real deadlock, within one table or across several.
    pub on_cycle: bool,
    /// Whether the collector requested the abort.
    pub claimed: bool,
    /// The index of the log entry that aborted the attempt.
    pub index: Index,
}

/// A resource that can be locked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ResourceView {
    /// The resource's name.
    pub name: String,
    /// The index of its cluster.
    pub group: u8,
    /// The holders of its lock.
    pub holders: Vec<HolderView>,
    /// The waiters, from the front of the queue.
    pub queue: Vec<WaiterView>,
}

/// A holder of a lock, according to the table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct HolderView {
    /// The client.
    pub client: NodeName,
    /// The mode: `s` (shared) or `x` (exclusive).
    pub mode: &'static str,
    /// The fencing token.
    pub token: Token,
    /// Whether the client knows of the grant. It may not have heard yet, or may have forgotten it
    /// in a crash.
    pub believed: bool,
}

/// A waiter for a lock, according to the table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WaiterView {
    /// The client.
    pub client: NodeName,
    /// The mode: `s` (shared) or `x` (exclusive).
    pub mode: &'static str,
    /// Whether the request is an upgrade: the client holds a shared lock while it waits.
    pub upgrade: bool,
}

/// An edge of the wait-for graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct EdgeView {
    /// The waiting client.
    pub from: NodeName,
    /// The client that it waits for.
    pub to: NodeName,
    /// Whether `to` is only ahead of `from` in a queue.
    pub soft: bool,
    /// Whether the edge is on the displayed cycle.
    pub on_cycle: bool,
}

/// The collector, which joins the wait-for graphs of several tables.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CollectorView {
    /// The node ID.
    #[serde(skip)]
    pub node: NodeId,
    /// Whether the collector is up.
    pub up: bool,
    /// Whether the collector is paused.
    pub paused: bool,
    /// For each table, the arrival time of its last reply, in microseconds, and the wait-for edges
    /// in that reply.
    pub gathered: Vec<(Option<u64>, Vec<EdgeView>)>,
    /// The number of victims that the collector has chosen.
    pub found: u64,
}

/// The vault: the fenced store that the locks protect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct VaultView {
    /// The node ID.
    #[serde(skip)]
    pub node: NodeId,
    /// Whether the vault is up.
    pub up: bool,
    /// Whether the vault is paused.
    pub paused: bool,
    /// Whether the vault checks fencing tokens.
    pub fencing: bool,
    /// The state of each resource, in the order of the configuration.
    pub shelves: Vec<ShelfView>,
    /// The number of accepted accesses.
    pub accepted: u64,
    /// The number of refused accesses.
    pub refused: u64,
    /// The latest refusal, until that resource is written again.
    #[serde(skip)]
    pub refusal: Option<RefusalView>,
    /// The latest accesses, oldest first.
    #[serde(skip)]
    pub latest: Vec<Accessed>,
    /// Whether the last request has repeated a write, which the vault has only confirmed.
    #[serde(skip)]
    pub has_seen_repeat: bool,
}

/// An access that the store refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RefusalView {
    /// The client that sent it.
    pub client: NodeName,
    /// The token that it carried.
    pub token: Token,
    /// The store's reason.
    pub verdict: Verdict,
}

/// The state of one resource in the vault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ShelfView {
    /// The resource's name.
    pub resource: String,
    /// The value. Each writer adds one to the value that it has read.
    pub value: u64,
    /// The number of accepted writes.
    pub writes: u64,
    /// The number of lost writes: those overwritten by a client that had not seen them.
    pub lost: u64,
    /// The highest token of an accepted access.
    pub seen: Token,
    /// The highest token of an accepted access under an exclusive lock.
    pub seen_exclusive: Token,
    /// The highest token that the lock manager has announced to the vault.
    pub told: Token,
}

impl LocksView {
    /// Returns the leader of the cluster that `server` belongs to. The outer `None` means that it
    /// belongs to no cluster, the inner one that the cluster has no leader.
    pub fn leader_of(&self, server: NodeName) -> Option<Option<NodeName>> {
        let cluster = self.tables.iter().find(|table| table.servers.contains(&server));
        cluster.map(|table| table.raft.leader)
    }

    /// Lists each non-server node, with whether it is up and whether it is paused.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, bool, bool)> {
        let clients = self.clients.iter().map(|one| (one.node, one.up, one.paused));
        let vault = (self.vault.node, self.vault.up, self.vault.paused);
        let collector = self.collector.iter().map(|one| (one.node, one.up, one.paused));
        clients.chain([vault]).chain(collector)
    }
}

pub(super) type LabNode = Node<ClusterNode<AnyStateMachine>>;

/// Lists the lock manager's clients with their IDs, names and nodes.
pub(super) fn lockers(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
) -> impl Iterator<Item = (NodeId, NodeName, &LabNode, &Client)> {
    names.nodes().filter_map(|(id, name)| {
        let node = world.node(id);
        Some((id, name, node, node.process.lock_party()?.client()?))
    })
}

/// Builds the view of the lock manager, if the lab has one. `raft` holds the servers' views and the
/// cut links. `monitor` must have observed the run.
#[must_use]
pub fn locks_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    raft: (&[ServerView], &[(NodeName, NodeName)]),
    monitor: &LockMonitor,
) -> Option<LocksView> {
    let (vault_id, vault) = names
        .nodes()
        .find_map(|(id, _)| Some((id, world.node(id).process.lock_party()?.vault()?)))?;
    let tables = tables(world);
    let owner = |owner: Owner| owner.node().map_or(NodeName::Vault, |node| names.name(node));
    let groups = (0..).zip(&tables);
    let edges: Vec<(u8, Edge)> = groups
        .flat_map(|(group, (_, table))| table.edges().into_iter().map(move |edge| (group, edge)))
        .collect();
    let cycle = cycle_in(&edges, |_| true).unwrap_or_default();
    let edge_view = |edge: &(u8, Edge)| EdgeView {
        from: owner(edge.1.from),
        to: owner(edge.1.to),
        soft: edge.1.soft,
        on_cycle: cycle.contains(edge),
    };
    let clients: Vec<LockerView> = lockers(world, names)
        .map(|(id, name, node, client)| locker_view((id, name, node), client, &tables, names))
        .collect();
    let features = lockers(world, names).next().map(|(.., client)| client.settings().features);
    let mut view = LocksView {
        situation: LockSituation::default(),
        resources: resources(&tables, vault, &clients, names),
        edges: edges.iter().map(edge_view).collect(),
        cycle: cycle.iter().map(|(_, edge)| owner(edge.from)).collect(),
        next_victim: next_victim(&tables, &cycle).map(owner),
        standings: clients.iter().map(|client| standing(world, &tables, client)).collect(),
        clients,
        leases: monitor.leases.as_ref().map(|leases| leases.view(world)).unwrap_or_default(),
        collector: collector_view(world, names),
        vault: vault_view((vault_id, world.node(vault_id)), vault, names),
        metrics: metrics(world, names, monitor),
        tables: tables
            .iter()
            .enumerate()
            .map(|(group, table)| {
                let was_needless = |index| monitor.was_needless(group, index);
                table_view(world, names, *table, raft, was_needless)
            })
            .collect(),
    };
    let now_us = world.now_us();
    view.situation = situation(&view, features.unwrap_or_default(), monitor, now_us);
    Some(view)
}

/// Returns, for each cluster, the server that has applied the most entries, and its table. The
/// leader wins a tie.
pub(super) fn tables(
    world: &World<ClusterNode<AnyStateMachine>>,
) -> Vec<(&Server<AnyStateMachine>, &LockTable)> {
    let mut best: Vec<(&Server<AnyStateMachine>, &LockTable)> = Vec::new();
    for node in world.nodes() {
        let Some(server) = node.process.server() else { continue };
        let Some(table) = server.machine().locks() else { continue };
        let first = server.settings().first;
        let rank = |server: &Server<AnyStateMachine>| (server.last_applied(), server.is_leader());
        match best.iter_mut().find(|(other, _)| other.settings().first == first) {
            Some(other) if rank(server) > rank(other.0) => *other = (server, table),
            Some(_) => {}
            None => best.push((server, table)),
        }
    }
    best
}

fn table_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    (server, table): (&Server<AnyStateMachine>, &LockTable),
    (servers, cuts): (&[ServerView], &[(NodeName, NodeName)]),
    was_needless: impl Fn(u64) -> bool,
) -> TableView {
    let (applied, first) = (server.last_applied(), server.settings().first);
    let belongs = |other: &&ServerView| {
        let other = world.node(other.node).process.server();
        other.is_some_and(|other| other.settings().first == first)
    };
    let cluster: Vec<ServerView> = servers.iter().filter(belongs).cloned().collect();
    let agree = cluster.iter().filter(|other| other.last_applied == applied).count();
    let journal = table.journal();
    let lines = (0..journal.len()).rev().take(LATEST_LINES).filter_map(|line| journal.get(line));
    let victim = lines.into_iter().find_map(|line| match line.what {
        Change::Aborted { transaction, attempt, cause, claimed, .. } => Some(VictimView {
            client: line.owner.node().map_or(NodeName::Vault, |node| names.name(node)),
            cause,
            transaction,
            attempt,
            on_cycle: cause == Cause::Deadlock && !was_needless(line.index),
            claimed,
            index: line.index,
        }),
        _ => None,
    });
    let condemned = condemned(server, names);
    TableView {
        server: names.name(server.id()),
        applied,
        last_token: table.last_token(),
        agree: u8::try_from(agree).unwrap_or(u8::MAX),
        victim,
        condemned: condemned.map(|(name, _)| name),
        condemned_by_claim: condemned.is_some_and(|(_, claimed)| claimed),
        raft: raft_situation(&cluster, cuts, 0),
        servers: cluster.iter().map(|server| server.name).collect(),
        diverged: cluster.iter().filter(|other| other.up).find_map(|other| {
            let resource = freed_alone(world.node(other.node).process.server()?, applied, table)?;
            Some((other.name, resource))
        }),
    }
}

/// Finds a resource that is held in `table`, at index `applied`, but that `other` has freed.
fn freed_alone(
    other: &Server<AnyStateMachine>,
    applied: Index,
    table: &LockTable,
) -> Option<String> {
    let own = other.machine().locks()?;
    let is_freed = |owner: Owner| {
        // A server that only lags behind has not ended a session that is still open here.
        let session = table.session(owner).map(|session| session.number);
        other.last_applied() == applied || session == Some(own.last_ended_session(owner))
    };
    table.resources().iter().find_map(|name| {
        let place = table.place(name)?;
        let (holder, _) = table.lock(place)?.holders().next()?;
        (own.lock(place)?.holders().next().is_none() && is_freed(holder)).then(|| name.to_string())
    })
}

/// Lists the actions in the server's log that it has not applied yet.
pub(super) fn pending(server: &Server<AnyStateMachine>) -> impl Iterator<Item = &Action> {
    let log = server.log();
    (server.last_applied() + 1..=log.last_index()).filter_map(|index| {
        let Payload::Command(command) = &log.entry(index)?.proposal.payload else { return None };
        let command = command.as_ref().get::<LockCommand>()?;
        Some(&command.action)
    })
}

/// Returns the client that an unapplied entry of the server's log will abort, and whether the
/// collector requested the abort.
fn condemned(server: &Server<AnyStateMachine>, names: Names) -> Option<(NodeName, bool)> {
    pending(server).find_map(|action| {
        let Action::Abort { owner, claimed, .. } = *action else { return None };
        owner.node().map(|node| (names.name(node), claimed))
    })
}

fn resources(
    tables: &[(&Server<AnyStateMachine>, &LockTable)],
    vault: &Vault,
    clients: &[LockerView],
    names: Names,
) -> Vec<ResourceView> {
    let name_of = |owner: Owner| owner.node().map_or(NodeName::Vault, |node| names.name(node));
    let all = vault.shelves().map(|(name, _)| name);
    let believed = |client: NodeName, resource: &str, token: Token| {
        let mut beliefs =
            clients.iter().filter(|one| one.name == client).flat_map(|one| &one.holds);
        beliefs.any(|held| held.resource == resource && held.token == token)
    };
    let view = |name: &std::rc::Rc<str>| {
        let found = (0..)
            .zip(tables)
            .find_map(|(group, (_, table))| Some((group, table.lock(table.place(name)?)?)));
        let (group, lock) = found?;
        let holders = lock.holders().map(|(owner, grant)| HolderView {
            client: name_of(owner),
            mode: grant.mode.letter(),
            token: grant.token,
            believed: believed(name_of(owner), name, grant.token),
        });
        let queue = lock.queue().map(|waiter| WaiterView {
            client: name_of(waiter.owner),
            mode: waiter.mode.letter(),
            upgrade: waiter.upgrade,
        });
        Some(ResourceView {
            name: name.to_string(),
            group,
            holders: holders.collect(),
            queue: queue.collect(),
        })
    };
    all.filter_map(view).collect()
}

fn collector_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
) -> Option<CollectorView> {
    let node = names.id(NodeName::Collector)?;
    let seat = world.node(node);
    let collector = seat.process.lock_party()?.collector()?;
    let name = |owner: Owner| owner.node().map_or(NodeName::Vault, |node| names.name(node));
    let edge = |edge: &Edge| EdgeView {
        from: name(edge.from),
        to: name(edge.to),
        soft: edge.soft,
        on_cycle: false,
    };
    let gathered = collector.gathered().iter();
    let gathered = gathered.map(|one| (one.at_us(), one.edges().iter().map(edge).collect()));
    Some(CollectorView {
        node,
        up: seat.up,
        paused: seat.paused,
        gathered: gathered.collect(),
        found: collector.record().len() as u64,
    })
}

fn vault_view((node, seat): (NodeId, &LabNode), vault: &Vault, names: Names) -> VaultView {
    let shelves = vault.shelves().map(|(resource, shelf)| ShelfView {
        resource: resource.to_string(),
        value: shelf.value,
        writes: shelf.writes,
        lost: shelf.lost(),
        seen: shelf.seen,
        seen_exclusive: shelf.seen_exclusive,
        told: shelf.told,
    });
    VaultView {
        node,
        up: seat.up,
        paused: seat.paused,
        fencing: vault.fencing(),
        shelves: shelves.collect(),
        accepted: vault.record().len() as u64 - vault.refused(),
        refused: vault.refused(),
        refusal: refusal(vault, names),
        latest: latest(vault).cloned().collect(),
        has_seen_repeat: vault.has_seen_repeat(),
    }
}

fn latest(vault: &Vault) -> impl Iterator<Item = &Accessed> {
    vault.record().iter_from(vault.record().len().saturating_sub(LATEST_ACCESSES))
}

fn refusal(vault: &Vault, names: Names) -> Option<RefusalView> {
    let mut last = None;
    for one in latest(vault) {
        if !one.verdict.is_accepted() {
            last = Some(one);
        } else if one.verdict == Verdict::Wrote {
            last = last.filter(|refused| refused.access.resource != one.access.resource);
        }
    }
    let one = last?;
    let client = names.name(one.owner.node()?);
    Some(RefusalView { client, token: one.access.token, verdict: one.verdict })
}
