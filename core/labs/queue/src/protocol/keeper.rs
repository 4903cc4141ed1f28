//! The keeper: the membership controller, which decides which brokers are on the ring.
//!
//! It corresponds to Kafka's controller. If each broker decided membership itself, two could own
//! the same message. Real systems use ZooKeeper, etcd or an election; here one node keeps the ring
//! on its disk, and gives each new ring the next *epoch* number. While that node is down, the ring
//! does not change. If it loses its disk, it goes on above the epochs in the brokers' heartbeats.
//!
//! Brokers send heartbeats. A broker that is silent for longer than the *grace period* is left out
//! of the next ring, and added again when it returns. Its messages then move twice: away from it
//! and back. To avoid this, the grace period should be longer than a typical restart. A broker that
//! the user has removed stays out.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::kernel::{RawContext, Timer, set_timer, steady_us};
use super::message::Packet;
use super::note::TraceEvent;
use super::old::OldRule;
use super::ring::{MAX_BROKERS, Placement, Ring};
use super::setup::{HEARTBEAT_US, NodeConfig};
use super::store::{Entry, File, Store};

/// The keeper's record of one broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct BrokerStatus {
    /// The time of the last heartbeat, in microseconds on the keeper's steady clock.
    heard_us: u64,
    /// The incarnation number in the last heartbeat. It rises at each restart or long pause.
    life: u32,
    /// The incarnation in which the broker last reported that it may have lost messages. A broker
    /// reports this by sending epoch 0 in its heartbeats. Only the first such heartbeat of an
    /// incarnation should cause a new ring.
    loss_handled_for: Option<u32>,
    /// The number of messages in the broker's queue.
    load: u32,
}

/// The keeper.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Keeper {
    setup: NodeConfig,
    file: File,
    ring: Ring,
    known: [BrokerStatus; MAX_BROKERS],
    /// The brokers that have been silent for longer than the grace period.
    missing: NodeSet,
    /// The brokers that the user has removed or never added.
    excluded: NodeSet,
    /// The brokers that may have lost messages, and have not adopted a ring since.
    recovering: NodeSet,
    /// The brokers that have not reported an epoch since the keeper restarted with an empty disk.
    unheard: NodeSet,
}

impl Keeper {
    /// Creates a keeper with the initial ring.
    #[must_use]
    pub fn new(setup: NodeConfig) -> Self {
        let ring = setup.first_ring();
        let (known, file) = ([BrokerStatus::default(); MAX_BROKERS], File::default());
        let [missing, recovering, unheard] = [NodeSet::EMPTY; 3];
        Self { setup, file, ring, known, missing, excluded: ring.outside, recovering, unheard }
    }

    /// Returns the keeper after a crash, with the ring from its disk if there is one.
    pub(super) fn recovered(&self, file: File) -> Self {
        let ring = Store::read(&file).ring;
        let mut new = Self::new(self.setup);
        if ring.is_none() {
            new.unheard = NodeSet::first(self.setup.layout.brokers);
        }
        // The set `excluded` is not in the file. It counts as the user's configuration, which a
        // crash does not erase, so copy it from the old keeper.
        Self { ring: ring.unwrap_or(new.ring), excluded: self.excluded, file, ..new }
    }

    /// Returns the node's identity and current settings.
    #[must_use]
    pub const fn setup(&self) -> &NodeConfig {
        &self.setup
    }

    pub(super) const fn setup_mut(&mut self) -> &mut NodeConfig {
        &mut self.setup
    }

    /// Returns the current ring.
    #[must_use]
    pub const fn ring(&self) -> &Ring {
        &self.ring
    }

    /// Returns the brokers that the user has removed or never added.
    #[must_use]
    pub const fn excluded(&self) -> NodeSet {
        self.excluded
    }

    /// Returns the brokers that have been silent for longer than the grace period.
    #[must_use]
    pub const fn missing(&self) -> NodeSet {
        self.missing
    }

    pub(super) fn start(&mut self, kernel: &mut RawContext<'_>) {
        let now_us = steady_us(kernel);
        self.known.iter_mut().for_each(|known| known.heard_us = now_us);
        set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
    }

    pub(super) fn receive(&mut self, from: NodeId, packet: &Packet, kernel: &mut RawContext<'_>) {
        let Packet::Heartbeat { epoch, life, load, asks } = *packet else { return };
        let Some(known) = self.known.get_mut(from.index()) else { return };
        // Earlier incarnation: drop the heartbeat.
        if life < known.life {
            return;
        }
        (known.heard_us, known.load, known.life) = (steady_us(kernel), load, life);
        let was_missing = self.missing.contains(from);
        self.missing = self.missing.without(from);
        // A broker sends epoch 0 in its heartbeat to signal that it may have lost messages. Publish
        // a ring that lists this broker as `fresh`, so that the others resend the messages that it
        // should store. Heartbeats repeat the signal, so do this only once per incarnation.
        let has_lost = epoch == 0 && known.loss_handled_for != Some(life);
        if has_lost {
            known.loss_handled_for = Some(life);
            self.recovering = self.recovering.with(from);
        } else if epoch > 0 {
            self.recovering = self.recovering.without(from);
        }
        if self.may_have_forgotten(from, epoch) && !kernel.rules().has(OldRule::EpochsStartAgain) {
            // The broker's ring was lost with the keeper's disk: replace it by a higher epoch.
            self.ring.epoch = epoch;
            self.publish_ring(kernel);
        } else if has_lost || was_missing && self.is_outdated() {
            // A broker has lost messages, or its return changes the ring: start a new epoch.
            self.publish_ring(kernel);
        } else if epoch < self.ring.epoch || asks || self.ring.placement == Placement::Bounded {
            // The broker has an old ring, asks for the newest, or needs the other brokers' queue
            // lengths for bounded loads.
            self.send_ring(from, kernel);
        }
    }

    /// Records that `broker` has reported `epoch`, and tells whether that may be a ring from a lost
    /// disk which the current ring does not replace.
    fn may_have_forgotten(&mut self, broker: NodeId, epoch: u32) -> bool {
        let is_first_report = epoch > 0 && self.unheard.contains(broker);
        if is_first_report {
            self.unheard = self.unheard.without(broker);
        }
        // A ring that was published before this report may have reused the broker's epoch.
        epoch > self.ring.epoch
            || is_first_report && epoch == self.ring.epoch && !self.file.is_empty()
    }

    pub(super) fn timeout(&mut self, kernel: &mut RawContext<'_>) {
        set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
        let now_us = steady_us(kernel);
        // Add three heartbeat intervals to the grace period, because even a healthy broker is
        // silent between heartbeats, and each takes time to arrive.
        let grace_us =
            if self.setup.has(Bug::GraceIgnored) { 0 } else { self.setup.features.grace_us };
        let grace_us = grace_us + 3 * HEARTBEAT_US;
        let is_silent =
            |node: &NodeId| now_us.saturating_sub(self.known[node.index()].heard_us) > grace_us;
        let missing: NodeSet = self.setup.layout.brokers().filter(is_silent).collect();
        let wanted = self.setup.ring(self.ring.epoch, self.ring.members);
        let has_changed =
            Ring { fresh: self.ring.fresh, outside: self.ring.outside, ..wanted } != self.ring;
        for node in missing.minus(self.missing).intersection(self.replaceable()).iter() {
            kernel.trace(|| TraceEvent::Missed(node));
        }
        self.missing = missing;
        // The ring's settings or its membership have changed: start a new epoch.
        if has_changed || self.is_outdated() {
            self.publish_ring(kernel);
        }
    }

    /// Adds or removes a broker at the user's request. Returns `false` if nothing changes.
    pub(super) fn set_member(
        &mut self,
        node: NodeId,
        is_in: bool,
        kernel: &mut RawContext<'_>,
    ) -> bool {
        if node.0 >= self.setup.layout.brokers || self.excluded.contains(node) != is_in {
            return false;
        }
        self.excluded = if is_in { self.excluded.without(node) } else { self.excluded.with(node) };
        kernel.trace(|| if is_in { TraceEvent::Joined(node) } else { TraceEvent::Removed(node) });
        self.publish_ring(kernel);
        true
    }

    /// Returns the brokers that are left out of the next ring if they are silent.
    fn replaceable(&self) -> NodeSet {
        let all = NodeSet::first(self.setup.layout.brokers);
        // With `watched` off, a silent member stays on the ring. But a silent excluded broker must
        // still be dropped from `Ring::outside`, or the members would keep waiting for it to hand
        // over its messages.
        if self.setup.features.watched { all } else { self.excluded }
    }

    /// Returns the members of the next ring, and the non-members that may have messages to hand
    /// over.
    fn next_membership(&self) -> (NodeSet, NodeSet) {
        let all = NodeSet::first(self.setup.layout.brokers);
        let missing = self.missing.intersection(self.replaceable());
        let members = all.minus(self.excluded).minus(missing);
        // A ring needs a member: if all brokers are gone, the last members stay.
        let members = if members.is_empty() { self.ring.members } else { members };
        (members, all.minus(members).minus(missing))
    }

    /// Tells whether the next ring would differ from this one in [`Ring::members`] or
    /// [`Ring::outside`].
    fn is_outdated(&self) -> bool {
        self.next_membership() != (self.ring.members, self.ring.outside)
    }

    /// Makes the ring of the next epoch, persists it, and sends it to the brokers and producers.
    fn publish_ring(&mut self, kernel: &mut RawContext<'_>) {
        let (members, outside) = self.next_membership();
        let ring = self.setup.ring(self.ring.epoch + 1, members);
        self.ring = Ring { fresh: self.recovering, outside, ..ring };
        self.file.push(Entry::Ring(self.ring));
        kernel.persist(self.file.clone());
        self.setup.layout.brokers().for_each(|broker| self.send_ring(broker, kernel));
        // Tell the producers too. A producer otherwise learns of a ring only from a broker's reply,
        // and a crashed owner never replies.
        if !kernel.rules().has(OldRule::ProducersNotTold) {
            for producer in self.setup.layout.producers() {
                kernel
                    .send(producer, Packet::Ring { ring: self.ring, life: 0, loads: Rc::new([]) });
            }
        }
    }

    fn send_ring(&self, to: NodeId, kernel: &mut RawContext<'_>) {
        let brokers = usize::from(self.setup.layout.brokers);
        let loads: Rc<[u32]> = self.known[..brokers].iter().map(|known| known.load).collect();
        let life = self.known[to.index()].life;
        kernel.send(to, Packet::Ring { ring: self.ring, life, loads });
    }
}
