//! Finds the fault that explains overdue work.
//!
//! A fault counts only if it can delay that very work: it lies in a node or a link that the work
//! needs, and it is in force or has ended lately. Clients talk to the other nodes and never to each
//! other, so each client has a record of its own. A link between two clients explains nothing.
//! In the whole system, all nodes count, because its clients' caches serve each other.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::world::World;

use super::{Names, Node, NodeName};
use crate::check::outage::{MAX_WAIT_US, any_fault, blocking_fault};
use crate::check::{Assumption, Overdue};

/// The faults of some nodes, and of the links among them.
#[derive(Clone, Copy, Debug)]
struct Scope {
    nodes: NodeSet,
    /// The gravest fault in force.
    present: Option<Assumption>,
    /// The last fault that has ended, and the time of its end.
    past: Option<(Assumption, u64)>,
}

/// The faults of a run, as far as they can explain overdue work.
#[derive(Clone, Debug)]
pub(super) struct Faults {
    clients: NodeSet,
    /// The scope of all nodes but the clients, and then that of those nodes with each client.
    scopes: Vec<Scope>,
}

impl Faults {
    /// Creates the record for a world's nodes.
    pub(super) fn new(names: Names) -> Self {
        // Co-located clients hold caches, which serve each other.
        let is_client = |name| {
            !names.is_shared() && matches!(name, NodeName::Client(_) | NodeName::Producer(_))
        };
        let clients: NodeSet =
            names.nodes().filter(|(_, name)| is_client(*name)).map(|(id, _)| id).collect();
        let service = NodeSet::first(names.count()).minus(clients);
        let scopes = [service].into_iter().chain(clients.iter().map(|client| service.with(client)));
        let scopes = scopes.map(|nodes| Scope { nodes, present: None, past: None }).collect();
        Self { clients, scopes }
    }

    /// Lists all clients.
    pub(super) const fn clients(&self) -> NodeSet {
        self.clients
    }

    /// Surveys the world after an intervention.
    #[cold]
    pub(super) fn survey(&mut self, world: &World<Node>) {
        for scope in &mut self.scopes {
            let before = std::mem::replace(&mut scope.present, any_fault(world, scope.nodes));
            if let Some(fault) = before.filter(|_| scope.present != before) {
                scope.past = Some((fault, world.now_us()));
            }
        }
    }

    /// Returns the fault that best explains `overdue` work which needs only the clients `needed`.
    /// A fault that is over counts only if it lasted into the wait, and has ended lately.
    pub(super) fn cause(
        &self,
        overdue: Overdue,
        needed: NodeSet,
        world: &World<Node>,
    ) -> Option<Assumption> {
        let bystanders = self.clients.minus(needed);
        let scopes =
            || self.scopes.iter().filter(|it| it.nodes.intersection(bystanders).is_empty());
        let from_us = overdue.since_us.max(world.now_us().saturating_sub(MAX_WAIT_US));
        let past = scopes().filter_map(|scope| scope.past).max_by_key(|(_, ended_us)| *ended_us);
        let past = past.filter(|(_, ended_us)| *ended_us > from_us).map(|(fault, _)| fault);
        let blocking = scopes().find_map(|scope| blocking_fault(world, scope.nodes));
        blocking.or(overdue.cause).or(past).or_else(|| scopes().find_map(|scope| scope.present))
    }

    /// Tells whether any node has had a fault since `since_us`, whatever it delayed.
    pub(super) fn has_any_since(&self, since_us: u64) -> bool {
        let has_ended_since = |scope: &Scope| scope.past.is_some_and(|(_, us)| us > since_us);
        self.scopes.iter().any(|scope| scope.present.is_some() || has_ended_since(scope))
    }
}
