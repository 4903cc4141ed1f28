//! The service of a cluster: whether it has a leader that a majority follows and can answer.
//!
//! This is observed under any faults, unlike [liveness](super::liveness). It fails no check, but
//! keeps the progress checks from holding through a long time without a leader.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;

use super::liveness::follows;
use crate::check::outage::{Outage, stalled};
use crate::check::{Assumption, OVERDUE_TIMEOUTS};
use crate::raft::ClusterNode;
use crate::raft::log::Term;
use crate::raft::server::{PerServer, Server};
use crate::raft::state_machine::StateMachine;

/// The record of a cluster's time without a working leader.
#[derive(Clone, Debug, Default)]
pub(super) struct Service {
    /// Each server's term and leader after its last step.
    followed: PerServer<(Term, Option<NodeId>)>,
    pub(super) outage: Outage,
}

impl Service {
    /// Tells whether a server's step has changed its term or its leader.
    pub(super) fn has_turned<S: StateMachine>(&mut self, server: &Server<S>) -> bool {
        let now = (server.current_term(), server.leader());
        std::mem::replace(&mut self.followed[server.id().index()], now) != now
    }

    /// Looks for a working leader among `servers`. `cause` explains why there may be none.
    #[cold]
    pub(super) fn survey<S: StateMachine>(
        &mut self,
        world: &World<ClusterNode<S>>,
        servers: NodeSet,
        cause: Option<Assumption>,
    ) {
        let server = |id| world.nodes().get(NodeId::index(id))?.process.server();
        let has_leader = servers.iter().filter_map(server).any(|it| is_working_leader(it, world));
        self.outage.record(!has_leader, cause, world.now_us());
    }
}

/// Tells whether a server leads, and exchanges messages with a majority that follows it.
fn is_working_leader<S: StateMachine>(leader: &Server<S>, world: &World<ClusterNode<S>>) -> bool {
    let works = |id| world.node(id).runs() && stalled(world, NodeSet::of(id)).is_empty();
    let (id, configuration) = (leader.id(), leader.configuration());
    if !leader.is_leader() || !works(id) {
        return false;
    }
    // A link counts if most of its messages arrive before work is overdue.
    let carries = |from, to| {
        let link = world.link(from, to);
        link.up
            && link.settings.loss.parts() < 1 << 31
            && link.settings.delay_min_us < OVERDUE_TIMEOUTS * leader.settings().election_max_us
    };
    let supports = |other: &NodeId| {
        let other = *other;
        other == id
            || works(other)
                && follows(world, other, leader)
                && carries(id, other)
                && carries(other, id)
    };
    configuration.reached(configuration.members().iter().filter(supports).collect())
}
