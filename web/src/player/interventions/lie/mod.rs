//! The choices that make a server lie: its sides, and the writes that set its copies apart.
//!
//! Two copies of a server say the same until they hear different requests. So a lie in an idle run
//! comes with a write for each copy, and the user can send more.

#[cfg(test)]
mod tests;
pub(crate) mod view;

use lockstep_core::lab::view::{ClientView, LiarView, OutcomeView};
use lockstep_core::lab::{Choice, Names, NodeName};
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::process::NodeId;

use crate::player::interventions::{condition, selected_node};
use crate::shared::run::{Reason, Run};

/// The peers of a liar's first and second copy.
pub(crate) type Sides = [Vec<NodeId>; 2];

/// The key that is written through the copies, and the value for each copy.
const KEY: &str = "x";
const VALUES: [&str; 2] = ["A", "B"];

/// Divides the other servers in halves, and deals the clients out in turn. With an odd number of
/// servers, each copy and its half are a majority.
pub(crate) fn default_sides(names: Names, liar: NodeId) -> Sides {
    let mut first: Vec<NodeId> = (0..names.servers).map(NodeId).filter(|it| *it != liar).collect();
    let second = first.split_off(first.len().div_ceil(2));
    let mut sides = [first, second];
    for (index, client) in (names.servers..names.count()).enumerate() {
        sides[index % 2].push(NodeId(client));
    }
    sides
}

/// Returns the numbers of named nodes.
pub(crate) fn numbered(names: Names, nodes: &[NodeName]) -> Vec<NodeId> {
    nodes.iter().filter_map(|name| names.id(*name)).collect()
}

/// Returns a liar's sides, if it is split.
pub(crate) fn sides(names: Names, liar: &LiarView) -> Option<Sides> {
    Some(liar.sides.as_ref()?.each_ref().map(|side| numbered(names, side)))
}

fn find(run: &Run, node: NodeId) -> Option<&LiarView> {
    run.scene.view.liars.iter().find(|liar| liar.node == node)
}

/// Returns the selected node, if it lies.
pub(crate) fn selected(run: &Run) -> Option<&LiarView> {
    find(run, selected_node(run).ok()?)
}

/// Returns the choice that splits an honest server, or that stops a liar.
pub(crate) fn toggle(run: &Run, node: NodeId) -> Result<Choice, Reason> {
    let choice = match find(run, node) {
        Some(_) => Choice::StopLying(node),
        None => Choice::Twin { node, sides: default_sides(run.session.names(), node) },
    };
    checked(run, choice)
}

/// Returns a liar's choice, or the reason why the run would ignore it.
pub(crate) fn checked(run: &Run, choice: Choice) -> Result<Choice, Reason> {
    if !run.session.config().allows(&choice) {
        return Err(Reason::CannotLie);
    }
    let Choice::Twin { node, .. } = choice else { return Ok(choice) };
    match condition(&run.scene.view, node) {
        (false, _) => Err(Reason::IsDown),
        (_, true) => Err(Reason::IsPaused),
        _ => Ok(choice),
    }
}

/// Returns the writes that go with a new twin: one for each copy that has a free client. A run with
/// a workload needs none.
pub(crate) fn first_writes(run: &Run, choice: &Choice) -> Vec<Choice> {
    let Choice::Twin { sides, .. } = choice else { return Vec::new() };
    if run.session.config().load_us.is_some() {
        return Vec::new();
    }
    let write = |copy| Some(put(free_clients(run).find(|it| hears_only(sides, copy, *it))?, copy));
    (0..2).filter_map(write).collect()
}

/// Returns the choices that send a write to one copy alone. If that copy has no free client of its
/// own, another client changes sides first.
pub(crate) fn write_to(run: &Run, liar: NodeId, copy: usize) -> Result<Vec<Choice>, Reason> {
    let sides = find(run, liar).and_then(|liar| sides(run.session.names(), liar));
    let mut sides = sides.ok_or(Reason::CannotLie)?;
    if let Some(client) = free_clients(run).find(|client| hears_only(&sides, copy, *client)) {
        return Ok(vec![put(client, copy)]);
    }
    let client = free_clients(run).next().ok_or(Reason::ClientsBusy)?;
    for side in &mut sides {
        side.retain(|peer| *peer != client);
    }
    sides[copy].push(client);
    Ok(vec![checked(run, Choice::Twin { node: liar, sides })?, put(client, copy)])
}

/// Returns a copy of a split server that no client hears alone, if the run has clients.
pub(crate) fn copy_without_client(run: &Run, liar: &LiarView) -> Option<usize> {
    let (sides, clients) = (sides(run.session.names(), liar)?, &run.scene.view.clients);
    let has_client = |copy| clients.iter().any(|client| hears_only(&sides, copy, client.node));
    (0..2).find(|copy| !clients.is_empty() && !has_client(*copy))
}

fn hears_only(sides: &Sides, copy: usize, peer: NodeId) -> bool {
    sides[copy].contains(&peer) && !sides[1 - copy].contains(&peer)
}

/// Lists the store's clients that run and wait for no answer.
pub(super) fn free_clients(run: &Run) -> impl Iterator<Item = NodeId> {
    let is_free = |client: &&ClientView| {
        let waits = client.last.as_ref().is_some_and(|last| last.outcome == OutcomeView::Pending);
        client.up && !client.paused && !waits
    };
    run.scene.view.clients.iter().filter(is_free).map(|client| client.node)
}

fn put(client: NodeId, copy: usize) -> Choice {
    let operation = Operation::Put(KEY.into(), VALUES[copy].into());
    Choice::Operate { node: client, operation: operation.into() }
}
