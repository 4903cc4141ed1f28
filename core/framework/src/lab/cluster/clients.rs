//! Merges the operations that the key-value store's clients have recorded.

use lockstep_kernel::world::World;

use crate::lab::machine::AnyStateMachine;
use crate::lab::view::{OperationView, operation_view};
use crate::lab::{Names, NodeName};
use crate::raft::ClusterNode;

/// Returns the last `most` operations across all clients, in invocation order.
pub fn operations(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    most: usize,
) -> Vec<OperationView> {
    let mut all: Vec<_> = merged_records(world, names, most).collect();
    all.drain(..all.len().saturating_sub(most));
    all
}

/// Merges the last `most` operations of each client, in invocation order.
pub fn merged_records(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    most: usize,
) -> impl Iterator<Item = OperationView> {
    let of_client = |(node, name): (_, NodeName)| {
        let record = world.node(node).process.client()?.record();
        let mut rest = record.iter_from(record.len().saturating_sub(most));
        Some((name, rest.next(), rest))
    };
    let mut clients: Vec<_> = names.nodes().filter_map(of_client).collect();
    // Each client's own operations are in order.
    std::iter::from_fn(move || {
        let unfinished = clients.iter_mut().filter(|(_, next, _)| next.is_some());
        let (name, next, rest) = unfinished
            .min_by_key(|(name, next, _)| (next.map(|operated| operated.invoked_us), *name))?;
        Some(operation_view(*name, std::mem::replace(next, rest.next())?))
    })
}
