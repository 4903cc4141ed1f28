//! The progress that a Raft owes from version 3 on, whatever its clients see: a leader lasts, every
//! running server reaches what the leader has, and every call into a solution in Go returns.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;
use lockstep_raft::store::Text;

use super::stability::{Reign, Stability, roles, running};
use super::{Finding, World};
use crate::node::Shown;

/// The least time that a leader gets for an entry, even if earlier leaders have used up the limit.
const ENTRY_US: u64 = 2 * SECOND_US;

/// An index that all running servers must reach, and the command for which `Start` has given it.
pub(super) type Goal = (usize, Option<Text>);

#[derive(Clone, Debug)]
struct Target {
    reign: Reign,
    goal: Goal,
    set_us: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Liveness {
    /// The time within which work must get done once faults have stopped.
    limit_us: u64,
    stability: Stability,
    /// The oldest goal of the present leader that a running server has not reached.
    target: Option<Target>,
    /// The time since which some target has been open, under any leader.
    lagging_us: Option<u64>,
    /// Whether the present leader has a goal, and all running servers have reached it.
    has_agreed: bool,
    /// The latest time at which they have reached one.
    agreed_us: u64,
}

impl Liveness {
    pub(super) const fn new(limit_us: u64, span_us: u64) -> Self {
        let stability = Stability::new(span_us);
        Self {
            limit_us,
            stability,
            target: None,
            lagging_us: None,
            has_agreed: false,
            agreed_us: 0,
        }
    }

    pub(super) fn reign(&self) -> Option<Reign> {
        self.stability.reign()
    }

    pub(super) const fn has_agreed(&self) -> bool {
        self.has_agreed
    }

    pub(super) const fn agreed_us(&self) -> u64 {
        self.agreed_us
    }

    /// Tells whether a leader has lasted since the last fault, and no server lags behind it.
    pub(super) fn is_at_ease(&self, world: &World<'_>) -> bool {
        let is_recent = |since_us: u64| since_us + SECOND_US > world.now_us();
        self.stability.unstable_us.is_none() && self.lagging_us.is_none_or(is_recent)
    }

    /// Follows a step. `goal` gives that of a leader, and `reached` the index of a server.
    pub(super) fn observe(
        &mut self,
        world: &World<'_>,
        goal: impl Fn(Reign) -> Option<Goal>,
        reached: impl Fn(NodeId, &Shown) -> usize,
    ) {
        self.stability.restart_at(world.last_fault_us());
        self.stability.observe(world);
        let (reign, now_us) = (self.reign(), world.now_us());
        let is_reached = |goal: &Goal| running(world).all(|(node, it)| reached(node, it) >= goal.0);
        // Only a leader's own entry must commit, and with it all before (Raft §5.4.2).
        self.target.take_if(|target| Some(target.reign) != reign);
        if self.target.take_if(|target| is_reached(&target.goal)).is_some() {
            (self.lagging_us, self.agreed_us) = (None, now_us);
        }
        self.has_agreed = false;
        match reign.filter(|_| self.target.is_none()).and_then(|it| Some((it, goal(it)?))) {
            Some((_, goal)) if is_reached(&goal) => {
                (self.has_agreed, self.lagging_us) = (true, None)
            }
            Some((reign, goal)) => {
                self.target = Some(Target { reign, goal, set_us: now_us });
                self.lagging_us.get_or_insert(now_us);
            }
            None => {}
        }
    }

    /// Returns the finding of work that is overdue in a fault-free period, if there is any.
    pub(super) fn overdue(
        &self,
        world: &World<'_>,
        reached: impl Fn(NodeId, &Shown) -> usize,
    ) -> Option<Finding> {
        // In a run that has come to rest, unfinished work stays so, and no later step would say it.
        let now_us = if world.unchanged_until_us() == u64::MAX { u64::MAX } else { world.now_us() };
        let is_late = |since_us: u64, more_us| {
            now_us >= since_us.max(world.last_fault_us()) + self.limit_us + more_us
        };
        let (limit_us, span_us) = (self.limit_us, self.stability.span_us);
        let absent = || {
            let servers = world.nodes().filter(|node| node.process().server().is_some());
            servers.map(|node| node.id).filter(|id| !world.takes_part(*id)).collect::<NodeSet>()
        };
        if let Some((since_us, _)) = oldest_call(world)
            && is_late(since_us, 0)
        {
            return hang(world);
        }
        if let Some((target, since_us)) = self.target.as_ref().zip(self.lagging_us)
            && is_late(since_us, 0)
            && now_us >= target.set_us + ENTRY_US
        {
            let (leader, (index, command)) = (target.reign.leader, target.goal.clone());
            let all = running(world).map(|(node, shown)| (node, reached(node, shown)));
            let behind = all.filter(|(_, own)| *own < index).collect();
            let absent = absent();
            return Some(Finding::Behind { leader, index, command, behind, absent, limit_us });
        }
        self.stability.unstable_us.filter(|since_us| is_late(*since_us, span_us)).map(|_| {
            let (roles, absent) = (roles(world), absent());
            Finding::NoLastingLeader { span_us, limit_us: limit_us + span_us, roles, absent }
        })
    }
}

/// Returns the start of the oldest open call on any server that is up, and that server.
pub(super) fn oldest_call(world: &World<'_>) -> Option<(u64, NodeId)> {
    let up = world.nodes().filter(|node| node.up);
    up.filter_map(|it| Some((it.process().server()?.stated.calls.first()?.since_us, it.id))).min()
}

/// Describes the server whose call has been open for longest, if that is over a second.
pub(super) fn hang(world: &World<'_>) -> Option<Finding> {
    let is_at_rest = world.unchanged_until_us() == u64::MAX;
    let is_old = |(since_us, _): &(u64, _)| is_at_rest || world.now_us() > since_us + SECOND_US;
    let (_, node) = oldest_call(world).filter(is_old)?;
    let stated = &world.node(node).process().server()?.stated;
    let calls = stated.calls.iter().map(|call| (call.name.clone(), call.since_us)).collect();
    let (step, now_us) = (stated.calls.first()?.step, world.now_us());
    Some(Finding::Hangs { node, calls, step, now_us, waits: stated.waits.clone() })
}
