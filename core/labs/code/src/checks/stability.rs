//! Tracks whether a leader lasts, on the fields `role` and `term`.

use lockstep_kernel::process::NodeId;

use super::World;
use crate::State;
use crate::node::Shown;

/// A leader whose term all running servers have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reign {
    pub(crate) leader: NodeId,
    pub(crate) term: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Stability {
    /// The time for which a leader must last to count as stable.
    pub(super) span_us: u64,
    /// The present reign, and the time since when it lasts.
    reign: Option<(Reign, u64)>,
    /// The time since which there has been no stable leader.
    pub(super) unstable_us: Option<u64>,
}

impl Stability {
    pub(super) const fn new(span_us: u64) -> Self {
        Self { span_us, reign: None, unstable_us: Some(0) }
    }

    pub(super) fn reign(&self) -> Option<Reign> {
        self.reign.map(|(reign, _)| reign)
    }

    pub(super) fn observe(&mut self, world: &World<'_>) {
        let leader = running(world).find(|(_, shown)| shown.role == Some(State::Leader));
        let reign = leader.and_then(|(leader, shown)| Some(Reign { leader, term: shown.term? }));
        let reign = reign.filter(|reign| running(world).all(|(_, it)| it.term == Some(reign.term)));
        self.reign = reign.map(|reign| {
            self.reign.filter(|(known, _)| *known == reign).unwrap_or((reign, world.now_us()))
        });
        let until_us = world.unchanged_until_us();
        let is_stable = self.reign.is_some_and(|(_, since_us)| until_us - since_us >= self.span_us);
        self.unstable_us = (!is_stable).then(|| self.unstable_us.unwrap_or(world.now_us()));
    }

    /// Counts the present reign only from `time_us` on.
    pub(super) fn restart_at(&mut self, time_us: u64) {
        self.reign.iter_mut().for_each(|(_, since_us)| *since_us = time_us.max(*since_us));
    }
}

/// Lists the fields of the servers that are up. In a part of a course's lab, a server
/// is left out while it is cut off.
pub(super) fn running<'a>(world: &World<'a>) -> impl Iterator<Item = (NodeId, &'a Shown)> {
    let up = world.nodes().filter(|node| world.takes_part(node.id));
    up.filter_map(|node| Some((node.id, &node.process().server()?.shown)))
}

/// Lists the running servers that show a role and a term, with both.
pub(super) fn roles(world: &World<'_>) -> Vec<(NodeId, State, u64)> {
    running(world).filter_map(|(node, it)| Some((node, it.role?, it.term?))).collect()
}
