//! Construction of the view of a run.

use lockstep_kernel::connection::Phase;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;

use super::liar::liar_view;
use super::messages::message_view;
use super::{ClientView, operation_view};
use crate::lab::cluster::server::{Named, ServerView, server_view};
use crate::lab::cluster::situation::situation;
use crate::lab::machine::AnyStateMachine;
use crate::lab::{LabMonitor, LabView, Names, NodeName};
use crate::raft::ClusterNode;
use crate::raft::client::Client;
use crate::raft::log::Index;

/// Builds a view. It shows at most the last `max_entries` log indexes, the same for every server.
/// The monitor supplies facts that only servers that have since crashed knew.
#[must_use]
pub(crate) fn view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    max_entries: u64,
    monitor: &LabMonitor,
) -> LabView {
    let servers = world.nodes().iter().filter_map(|node| node.process.server());
    let last_index = servers.map(|server| server.log().last_index()).max().unwrap_or(0);
    let first_index = last_index.saturating_sub(max_entries) + 1;
    view_of_servers(world, names, (server_views(world, names, first_index), first_index), monitor)
}

/// Builds the views of all servers, with their logs from `first_index` on.
pub(super) fn server_views(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    first_index: Index,
) -> Vec<ServerView> {
    let view = |(id, name)| {
        let node = world.node(id);
        Some(server_view(world, names, (id, name, node), node.process.server()?, first_index))
    };
    names.nodes().filter_map(view).collect()
}

/// Completes a view from the views of its servers, whose logs are shown from `first_index` on.
pub(super) fn view_of_servers(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    (servers, first_index): (Vec<ServerView>, Index),
    monitor: &LabMonitor,
) -> LabView {
    let last_index = servers.iter().map(|server| server.last_index).max().unwrap_or(0);
    let nodes = || names.nodes().map(|(id, name)| (id, name, world.node(id)));
    let clients = nodes()
        .filter_map(|(id, name, node)| {
            Some(client_view(names, (id, name, node), node.process.client()?))
        })
        .collect();
    let cuts = links(names, |from, to| !world.link(from, to).up);
    let default = |from, to| world.over_distance(from, to, world.network());
    let clogged = links(names, |from, to| world.link(from, to).settings != default(from, to));
    let is_in = |phase: Phase| {
        let up = |node: NodeId| world.node(node).up;
        links(names, |from, to| {
            let connection = world.connection(from, to);
            connection.is_some_and(|it| it.phase() == phase) && up(from) && up(to)
        })
    };
    let (broken, opening) = (is_in(Phase::Broken), is_in(Phase::Opening));
    let messages: Vec<_> = world.flights().map(|flight| message_view(flight, names)).collect();
    let (mut slow_disks, mut hung_disks) = (NodeSet::EMPTY, NodeSet::EMPTY);
    for (id, node) in (0..).map(NodeId).zip(world.nodes()) {
        match node.disk.speed() {
            DiskSpeed::Normal => {}
            DiskSpeed::Slow(_) => slow_disks = slow_disks.with(id),
            DiskSpeed::Hung => hung_disks = hung_disks.with(id),
        }
    }
    let mut view = LabView {
        time_us: world.now_us(),
        steps: world.steps(),
        situation: situation(&servers, &cuts, monitor.committed()),
        first_index,
        last_index,
        servers,
        clients,
        messages,
        cuts,
        clogged,
        broken,
        opening,
        liars: nodes().filter_map(|named| liar_view(names, named)).collect(),
        manual: world.is_manual(),
        slow_disks,
        hung_disks,
        own: None,
    };
    view.own = monitor.own().and_then(|own| own.view(world, names, &view));
    view
}

/// Lists the directed links that satisfy a predicate.
fn links(names: Names, is_so: impl Fn(NodeId, NodeId) -> bool) -> Vec<(NodeName, NodeName)> {
    let pairs = names.nodes().flat_map(|from| names.nodes().map(move |to| (from, to)));
    pairs
        .filter(|((from, _), (to, _))| from != to && is_so(*from, *to))
        .map(|((_, from), (_, to))| (from, to))
        .collect()
}

fn client_view(
    names: Names,
    (id, name, node): Named<'_>,
    client: &Client<AnyStateMachine>,
) -> ClientView {
    ClientView {
        node: id,
        name,
        up: node.up,
        paused: node.paused,
        target: names.name(client.target()),
        waiting: client.waiting() as u64,
        last: client.record().last().map(|operated| operation_view(name, operated)),
    }
}
