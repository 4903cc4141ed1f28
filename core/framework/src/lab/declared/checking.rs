//! The two arguments of a [checker](super::Checker): the run that it sees, and its report.

use std::marker::PhantomData;

use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::random::Probability;
use lockstep_kernel::timers::Slot;
use lockstep_kernel::world::{self, World};

use super::timing::{Timing, expiries_us, is_at_rest};
use super::{Manifest, Protocol};
use crate::check::findings::Findings;
use crate::check::{Assumption, Check, Kind, Now, outage};
use crate::lab::Node;
use crate::lab::machine::{AnyStateMachine, Payload};
use crate::raft::client::Client;
use crate::raft::message::Message;

/// A run after a step.
#[derive(Debug)]
pub struct Observed<'a, P> {
    pub(super) world: &'a World<Node>,
    pub(super) timing: &'a Timing,
    /// The only node that the step can have changed, if there is one.
    pub(super) stepped: Option<NodeId>,
    pub(super) protocol: PhantomData<P>,
}

/// A node after a step.
#[derive(Debug)]
pub struct ObservedNode<'a, P> {
    /// The node's number.
    pub id: NodeId,
    /// Whether the node is up. A paused node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    node: &'a world::Node<Node>,
    protocol: PhantomData<P>,
}

impl<'a, P: Protocol> ObservedNode<'a, P> {
    pub(super) const fn new(id: NodeId, node: &'a world::Node<Node>) -> Self {
        Self { id, up: node.up, paused: node.paused, node, protocol: PhantomData }
    }

    /// Returns the process. For a node that is down, this is the process that it would recover.
    #[must_use]
    pub fn process(&self) -> &'a P {
        self.node.process.own().expect("all nodes of a declared lab have one type")
    }

    /// Returns the process of the node's second copy, if it is [split](lockstep_kernel::liar).
    #[must_use]
    pub fn twin(&self) -> Option<&'a P> {
        self.node.twin()?.process.own()
    }

    /// Tells whether the node's clock runs at the true rate.
    #[must_use]
    pub const fn keeps_time(&self) -> bool {
        self.node.clock.rate_ppm() == TRUE_RATE_PPM
    }

    /// Returns the time that the node's clock shows at the true time `now_us`.
    #[must_use]
    pub const fn clock_us(&self, now_us: u64) -> u64 {
        self.node.clock.shows_us(now_us)
    }

    /// Returns a number that changes whenever [`Self::disk`] does.
    #[must_use]
    pub const fn last_sync(&self) -> u64 {
        self.node.disk.synced_number()
    }

    /// Returns the state that has reached the node's disk, if any has.
    #[must_use]
    pub fn disk(&self) -> Option<&'a P::Durable> {
        self.node.disk.synced().actor()?.get()
    }

    /// Tells whether the node's disk hangs, so that its next write will not finish.
    #[must_use]
    pub fn has_hung_disk(&self) -> bool {
        self.node.disk.speed() == DiskSpeed::Hung
    }

    /// Counts how often the node's disk has been destroyed.
    #[must_use]
    pub fn disks_destroyed(&self) -> u64 {
        self.node.disk.destroyed().into()
    }
}

impl<'a, P: Protocol> Observed<'a, P> {
    /// Returns one node, which must run the protocol.
    #[must_use]
    pub fn node(&self, id: NodeId) -> ObservedNode<'a, P> {
        ObservedNode::new(id, self.world.node(id))
    }

    /// Lists the nodes that run the protocol, in order. The store's clients are not among them.
    pub fn nodes(&self) -> impl Iterator<Item = ObservedNode<'a, P>> + use<'a, P> {
        self.nodes_from(0, usize::MAX)
    }

    /// Lists the nodes whose process or disk the last step can have changed: usually one.
    pub fn changed(&self) -> impl Iterator<Item = ObservedNode<'a, P>> + use<'a, P> {
        let (first, count) = self.stepped.map_or((0, usize::MAX), |id| (id.0, 1));
        self.nodes_from(first, count)
    }

    /// Lists those of `count` nodes, from number `first` on, that run the protocol.
    fn nodes_from(
        &self,
        first: u8,
        count: usize,
    ) -> impl Iterator<Item = ObservedNode<'a, P>> + use<'a, P> {
        let nodes = self.world.nodes()[first.into()..].iter().take(count).zip(first..);
        let own = nodes.filter(|(node, _)| node.process.client().is_none());
        own.map(|(node, id)| ObservedNode::new(NodeId(id), node))
    }

    /// Lists the store's clients that are up.
    pub fn store_clients(
        &self,
    ) -> impl Iterator<Item = (NodeId, &'a Client<AnyStateMachine>)> + use<'a, P> {
        let nodes = self.world.nodes().iter().zip(0..).filter(|(node, _)| node.up);
        nodes.filter_map(|(node, id)| Some((NodeId(id), node.process.client()?)))
    }

    /// Lists those of [`Self::store_clients`] that the last step can have changed.
    pub fn changed_clients(
        &self,
    ) -> impl Iterator<Item = (NodeId, &'a Client<AnyStateMachine>)> + use<'a, P> {
        let (first, count) = self.stepped.map_or((0, usize::MAX), |id| (id.0, 1));
        let nodes = self.world.nodes()[first.into()..].iter().take(count).zip(first..);
        let up = nodes.filter(|(node, _)| node.up);
        up.filter_map(|(node, id)| Some((NodeId(id), node.process.client()?)))
    }

    /// Returns one of a node's timers, if it is running.
    #[must_use]
    pub fn timer(&self, id: NodeId, timer: P::Timer) -> Option<&'a Slot> {
        self.world.timer(id, P::MANIFEST.timers[usize::from(timer.number())].timer())
    }

    /// Lists the protocol's messages in flight, each with its sender and receiver.
    pub fn in_flight(&self) -> impl Iterator<Item = (NodeId, NodeId, &'a P::Message)> + use<'a, P> {
        self.world.flights().filter_map(|flight| {
            let Message::Payload(Payload::Declared(packet)) = &flight.message else { return None };
            Some((flight.id.from, flight.id.to, packet.get::<P>()?))
        })
    }

    /// Returns the start of the current fault-free period: see [`Report::is_due`].
    #[must_use]
    pub const fn fault_free_since_us(&self) -> Option<u64> {
        self.timing.fault_free_since_us
    }

    /// Tells whether a timer may have expired late, because the run was led by hand.
    #[must_use]
    pub fn has_late_timers(&self) -> bool {
        self.world.has_late_timers()
    }

    /// Returns the time of the last intervention other than a request.
    #[must_use]
    pub const fn last_fault_us(&self) -> u64 {
        self.timing.changed_us
    }

    /// Returns a time until which the run stays as it is, unless somebody intervenes: the next
    /// expiry of a timer if nothing else is pending, and otherwise now.
    #[must_use]
    pub fn unchanged_until_us(&self) -> u64 {
        let next_us = || expiries_us(self.world).min().unwrap_or(u64::MAX);
        if self.world.is_idle() { next_us().max(self.now_us()) } else { self.now_us() }
    }

    /// Tells whether a node is up and not *stopped*. In a [replicated](Manifest::is_replicated)
    /// lab, a server is stopped while it is paused, stalled on a hung disk or partitioned off from
    /// the largest group. Progress is then due without it, as if it had crashed.
    #[must_use]
    pub fn takes_part(&self, id: NodeId) -> bool {
        self.world.node(id).up && !self.timing.stopped.contains(id)
    }

    /// Tells whether the links between two nodes are up, and deliver most messages, both ways.
    #[must_use]
    pub fn can_talk(&self, one: NodeId, other: NodeId) -> bool {
        [self.world.link(one, other), self.world.link(other, one)]
            .iter()
            .all(|link| link.up && link.settings.loss.parts() < Probability::ALWAYS.parts() / 2)
    }

    /// Returns the servers that have lied at any time. [`Self::node`] shows a split server's first
    /// copy.
    #[must_use]
    pub const fn liars(&self) -> NodeSet {
        self.world.liars()
    }

    /// Returns the true time, in microseconds.
    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.world.now_us()
    }

    /// Returns the longest message delay that the network's settings have allowed so far.
    #[must_use]
    pub const fn max_delay_us(&self) -> u64 {
        self.timing.max_delay_us
    }

    /// Returns [`Self::max_delay_us`] without the settings that are long over. Progress checks use
    /// it, because a network that was slow long ago delays no work now.
    #[must_use]
    pub const fn recent_delay_us(&self) -> u64 {
        self.timing.recent_delay_us
    }

    /// Returns the longest that a message can wait for its sender's disk. A write can queue behind
    /// one other.
    #[must_use]
    pub const fn max_write_us(&self) -> u64 {
        2 * self.world.max_sync_us()
    }

    /// Returns [`Self::max_write_us`] without the hung disks of a replicated lab's servers. A
    /// server that waits for such a disk does not [take part](Self::takes_part).
    #[must_use]
    pub fn max_working_write_us(&self) -> u64 {
        2 * outage::max_sync_us(self.world, self.timing.replicas)
    }

    /// Returns the first broken assumption of the synchronous model, if any: a message was lost,
    /// duplicated or delayed by hand, a link was cut, a node was paused, a disk slowed down, or a
    /// clock or timer was tampered with. Crashes and restarts count only with streams, where they
    /// lose messages.
    #[must_use]
    pub const fn asynchrony(&self) -> Option<Assumption> {
        self.timing.asynchrony
    }

    /// Tells whether the synchronous model applies to new work: it was never
    /// [broken](Self::asynchrony), or all faults are long over.
    #[must_use]
    pub fn is_synchronous_now(&self) -> bool {
        self.timing.is_synchronous(self.now_us())
    }

    /// Tells whether only pauses keep the synchronous model from applying to new work.
    #[must_use]
    pub const fn is_only_paused(&self) -> bool {
        self.timing.is_only_paused
    }

    /// Returns [`Assumption::DisksDestroyed`] if any disk has been destroyed.
    #[must_use]
    pub fn disk_loss(&self) -> Option<Assumption> {
        let is_lost = self.world.nodes().iter().any(|node| node.disk.destroyed() > 0);
        is_lost.then_some(Assumption::DisksDestroyed)
    }
}

/// The record of a run's verdicts, apart from the failures.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Progress {
    /// The checks that have been reached, one bit each.
    pub(super) reached: u64,
    /// Whether a liveness check is waiting for its bound to pass.
    pub(super) is_settling: bool,
}

/// The place where a checker reports. A check is a variant of the lab's enum of checks; methods
/// panic for an index that the manifest does not have.
#[derive(Debug)]
pub struct Report<'a> {
    pub(super) manifest: &'static Manifest,
    pub(super) world: &'a World<Node>,
    pub(super) timing: &'a Timing,
    pub(super) findings: &'a mut Findings<Check>,
    pub(super) progress: &'a mut Progress,
}

impl Report<'_> {
    /// Reports that `nodes` violate a check.
    pub fn fail(&mut self, check: impl Into<usize>, nodes: Vec<NodeId>) {
        self.fail_unless(None, check, nodes);
    }

    /// Reports that `nodes` violate a check. If an assumption is `broken`, the check does not fail:
    /// its verdict names the assumption instead.
    pub fn fail_unless(
        &mut self,
        broken: Option<Assumption>,
        check: impl Into<usize>,
        nodes: Vec<NodeId>,
    ) {
        let (check, now) = (self.check(check), Now::from(self.world));
        // Nothing is promised while too many servers are stopped, and they may yet come back. If
        // they do not, the work becomes overdue.
        if broken.is_some() && check.kind() == Kind::Within && !self.timing.stopped.is_empty() {
            return;
        }
        self.findings.fail_unless(broken, check, nodes, (None, None), now);
    }

    /// Reports that more servers have lied than the protocol tolerates. All checks are then void,
    /// that of the clients' history too. Each keeps its first failure that names no liar.
    pub fn too_many_liars(&mut self) {
        self.findings.distrust(self.world.liars());
    }

    /// Reports that a liveness or coverage check has been met.
    pub fn reach(&mut self, check: impl Into<usize>) {
        self.progress.reached |= 1 << check.into();
    }

    /// Tells whether a liveness check is due: the run has been fault-free for `bound_us`, or it is
    /// fault-free and nothing is left to happen. A random run goes on until then.
    ///
    /// A run is fault-free while no link is cut or lossy, no message is held, no node is paused and
    /// no clock drifts. Nodes may be down or [stopped](Observed::takes_part). Every intervention
    /// and request restarts the period.
    pub fn is_due(&mut self, bound_us: u64) -> bool {
        let Some(since_us) = self.timing.fault_free_since_us else { return false };
        let is_due = self.world.now_us() >= since_us + bound_us || is_at_rest(self.world);
        self.progress.is_settling |= !is_due;
        is_due
    }

    fn check(&self, check: impl Into<usize>) -> Check {
        self.manifest.all_checks().nth(check.into()).expect("the manifest lists the check")
    }
}
