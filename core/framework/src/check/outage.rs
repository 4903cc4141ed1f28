//! Lasting faults, for the progress checks: which servers can still work together, and which fault
//! blocks the work.

use lockstep_kernel::clock::Clock;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::old::OldRule;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::{LONGEST_RUN_US, SECOND_US};
use lockstep_kernel::world::World;

use super::{Assumption, MAX_DRIFT_PPM};

/// Unfinished work is overdue after this many times the protocol's longest timeout.
pub const OVERDUE_TIMEOUTS: u64 = 10;
/// Work is overdue after this time at the latest, however long the timeouts are. A fault that ended
/// longer ago explains no wait.
pub const MAX_WAIT_US: u64 = 15 * SECOND_US;

/// Work that a progress check requires, and that has waited for too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overdue {
    /// A time at which the work was already waiting, in microseconds.
    pub since_us: u64,
    /// A violated assumption of the protocol, such as timeouts that do not fit the network.
    pub cause: Option<Assumption>,
    /// The work that waits.
    pub work: Work,
}

/// A kind of work that can be overdue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// This client's request has no answer.
    Request(NodeId),
    /// This shop's order is not shipped.
    Order(NodeId),
    /// This client gets answers, but not its turn. Others may be ahead of it by right.
    Turn(NodeId),
    /// A stored message is not delivered. Its consumers may be busy or away.
    Backlog,
    /// A message is delivered again and again, and never done. That breaks no promise.
    Repeated,
    /// The protocol is out of service, or has done nothing under a fault that is not judged.
    Outage,
    /// Other work that the check promises.
    Other,
}

impl Work {
    /// Tells whether the wait shows that the protocol is stuck, and so concerns all its checks.
    pub(crate) const fn is_stuck(self) -> bool {
        !matches!(self, Self::Turn(_) | Self::Backlog | Self::Repeated)
    }
}

impl Overdue {
    /// Returns the work that has waited since `since_us`, if that is longer ago than `bound_us`.
    #[must_use]
    pub fn after(since_us: u64, bound_us: u64, now_us: u64) -> Option<Self> {
        (now_us.saturating_sub(since_us) > bound_us).then_some(Self {
            since_us,
            cause: None,
            work: Work::Other,
        })
    }

    /// Returns the longest of `waits`, each with its start, if it has lasted for over `bound_us`.
    pub fn longest(
        waits: impl Iterator<Item = (Work, u64)>,
        bound_us: u64,
        now_us: u64,
    ) -> Option<Self> {
        let (work, since_us) = waits.min_by_key(|(_, since_us)| *since_us)?;
        Some(Self { work, ..Self::after(since_us, bound_us, now_us)? })
    }
}

/// The time for which a protocol has been without its service, or has not shown that it works
/// under a fault that its checks do not judge.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outage(Option<Overdue>);

impl Outage {
    /// Begins or continues the outage if `is_out`, and ends it otherwise. Keeps the last `cause`.
    pub fn record(&mut self, is_out: bool, cause: Option<Assumption>, now_us: u64) {
        let before = self.0.unwrap_or(Overdue { since_us: now_us, cause, work: Work::Outage });
        self.0 = is_out.then_some(Overdue { cause: cause.or(before.cause), ..before });
    }

    /// Ends the outage, because the protocol has done some work under the present faults.
    pub const fn end(&mut self) {
        self.0 = None;
    }

    /// Returns the outage if it has lasted for longer than `bound_us`.
    pub fn overdue(&self, bound_us: u64, now_us: u64) -> Option<Overdue> {
        self.0.filter(|outage| now_us.saturating_sub(outage.since_us) > bound_us)
    }
}

/// Lists all nodes of a world.
pub fn all_nodes<P: Process>(world: &World<P>) -> NodeSet {
    (0..).map(NodeId).take(world.nodes().len()).collect()
}

/// Lists those of `nodes` that are up and have a hung disk.
pub fn hung<P: Process>(world: &World<P>, nodes: NodeSet) -> NodeSet {
    let is_hung =
        |id: &NodeId| world.node(*id).up && world.node(*id).disk.speed() == DiskSpeed::Hung;
    nodes.iter().filter(is_hung).collect()
}

/// Lists those of `nodes` that are *stalled*: they wait for a write to a hung disk, and so send
/// nothing more. A node that has not written since its disk hung still works.
pub(crate) fn stalled<P: Process>(world: &World<P>, nodes: NodeSet) -> NodeSet {
    hung(world, nodes).iter().filter(|id| world.node(*id).disk.is_behind()).collect()
}

/// Tells whether two nodes are partitioned: their links are cut in both directions, and no other
/// route connects them.
pub(crate) fn are_apart<P: Process>(world: &World<P>, one: NodeId, other: NodeId) -> bool {
    !world.link(one, other).up && !world.link(other, one).up && !world.has_route(one, other)
}

/// Returns the largest group of `servers` that can work together. Its members run, are not stalled,
/// and all reach each other. To the group, every other server looks crashed.
///
/// Returns `None` if the servers do not split into separate groups, as when A reaches B and B
/// reaches C, but A does not reach C.
pub fn working<P: Process>(world: &World<P>, servers: NodeSet) -> Option<NodeSet> {
    let running: NodeSet = servers.iter().filter(|id| world.node(*id).runs()).collect();
    let running = running.minus(stalled(world, servers));
    let mut largest = NodeSet::EMPTY;
    for server in running.iter() {
        let is_linked = |other: &NodeId| *other == server || !are_apart(world, server, *other);
        let group: NodeSet = running.iter().filter(is_linked).collect();
        if !are_connected(world, group) {
            return None;
        }
        if group.len() > largest.len() {
            largest = group;
        }
    }
    Some(largest)
}

/// Tells whether all links between `nodes` are up.
pub(crate) fn are_connected<P: Process>(world: &World<P>, nodes: NodeSet) -> bool {
    nodes.iter().all(|from| nodes.without(from).iter().all(|to| world.link(from, to).up))
}

/// Returns the longest that a disk sync can take, like [`World::max_sync_us`]. Ignores the hung
/// disks of `servers`, because a server that waits for one counts as [`stalled`], not as slow.
pub(crate) fn max_sync_us<P: Process>(world: &World<P>, servers: NodeSet) -> u64 {
    if world.max_sync_us() < LONGEST_RUN_US {
        return world.max_sync_us();
    }
    let sync_us = |id: NodeId| match world.node(id).disk.speed() {
        DiskSpeed::Slow(sync_us) => sync_us,
        DiskSpeed::Hung if !servers.contains(id) => LONGEST_RUN_US,
        DiskSpeed::Hung | DiskSpeed::Normal => 0,
    };
    let up = all_nodes(world).iter().filter(|id| world.node(*id).up);
    up.map(sync_us).fold(world.surroundings().sync_max_us, u64::max)
}

/// Returns the time from which the clocks' past faults delay no work. Returns `None` while a clock
/// drifts, or is so far set back that work can become overdue before it has recovered.
pub fn clocks_recover_us<P: Process>(world: &World<P>) -> Option<u64> {
    let (now_us, clocks) = (world.now_us(), || world.nodes().iter().map(|node| &node.clock));
    let is_old = world.surroundings().rules.has(OldRule::ClocksStretchTimers);
    let strays = if is_old { Clock::strays } else { Clock::drifts };
    let recover_us = clocks().map(|clock| clock.recovers_us(now_us)).fold(now_us, u64::max);
    let is_right = !clocks().any(|clock| strays(clock, MAX_DRIFT_PPM));
    (is_right && recover_us <= now_us + MAX_WAIT_US).then_some(recover_us)
}

/// Returns an active fault that blocks messages among `nodes`. It is the preferred explanation of
/// overdue work.
pub(crate) fn blocking_fault<P: Process>(world: &World<P>, nodes: NodeSet) -> Option<Assumption> {
    let is_paused = nodes.iter().any(|id| world.node(id).paused);
    let loses =
        |from| nodes.iter().any(|to| world.link(from, to).settings.loss != Probability::NEVER);
    let mut held = world.flights().filter(|flight| flight.held_us.is_some());
    if world.is_manual() {
        Some(Assumption::Manual)
    } else if !stalled(world, nodes).is_empty() {
        Some(Assumption::DisksSlow)
    } else if is_paused || !are_connected(world, nodes) {
        Some(Assumption::NodesFailed)
    } else if held.any(|flight| nodes.contains(flight.id.from) && nodes.contains(flight.id.to)) {
        Some(Assumption::NetworkSlow)
    } else {
        nodes.iter().any(loses).then_some(Assumption::NetworkLossy)
    }
}

/// Returns the most severe active fault of `nodes` and of the links among them, if any.
pub fn any_fault<P: Process>(world: &World<P>, nodes: NodeSet) -> Option<Assumption> {
    let each = || nodes.iter().map(|id| world.node(id));
    let others = [
        (each().any(|node| !node.up), Assumption::NodesFailed),
        (each().any(|node| node.disk.speed() != DiskSpeed::Normal), Assumption::DisksSlow),
        (each().any(|node| node.clock.drifts(MAX_DRIFT_PPM)), Assumption::ClocksStray),
    ];
    blocking_fault(world, nodes).or_else(|| first_broken(&others))
}

/// Returns the first assumption that is marked as broken.
pub fn first_broken(assumptions: &[(bool, Assumption)]) -> Option<Assumption> {
    assumptions.iter().find_map(|(is_broken, assumption)| is_broken.then_some(*assumption))
}
