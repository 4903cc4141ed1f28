//! The keeper of the ring: it decides which brokers are its members.
//!
//! Kafka calls it the controller. Brokers must not decide this each for itself, or two of them
//! would own the same message. Real systems leave it to ZooKeeper or etcd, or to a vote; here it is
//! one node, which has its ring on disk. While it is down the ring stays as it is.
//!
//! Brokers send heartbeats. One that is silent for longer than the *grace* is not a member of the
//! next ring; when it is back, it is again. Its messages move twice then, so the grace should be
//! longer than a usual restart. A broker that a person has removed stays out.

use std::rc::Rc;

use super::bug::Bug;
use super::kernel::{Kernel, Timer, set_timer, steady_us};
use super::message::Packet;
use super::note::Note;
use super::old::OldRule;
use super::ring::{MAX_BROKERS, Placement, Ring};
use super::setup::{HEARTBEAT_US, Setup};
use super::store::{Entry, File, Store};
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// What the keeper knows of a broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Known {
    /// When it was heard last, on the keeper's steady clock, in microseconds.
    heard_us: u64,
    /// How often it had restarted when it was heard last.
    life: u32,
    /// The last restart with lost messages after which a new ring was made.
    ring_for: Option<u32>,
    /// How many messages are in its queue.
    load: u32,
}

/// The keeper.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Keeper {
    setup: Setup,
    file: File,
    ring: Ring,
    known: [Known; MAX_BROKERS],
    /// The brokers that it has not heard for longer than the grace.
    missing: NodeSet,
    /// The brokers that a person has removed, or never added.
    excluded: NodeSet,
    /// The brokers that may have lost messages, and have not adopted a ring since.
    recovering: NodeSet,
}

impl Keeper {
    /// A keeper of the ring that a run begins with.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        let ring = setup.first_ring();
        let (known, file) = ([Known::default(); MAX_BROKERS], File::default());
        let (missing, recovering) = (NodeSet::EMPTY, NodeSet::EMPTY);
        Self { setup, file, ring, known, missing, excluded: ring.outside, recovering }
    }

    /// As it comes back after a crash: with the ring on its disk, if there is one.
    pub(super) fn recovered(&self, file: File) -> Self {
        let ring = Store::read(&file).ring;
        let new = Self::new(self.setup);
        // Which brokers a person has removed is not in the file: it counts as configuration.
        Self { ring: ring.unwrap_or(new.ring), excluded: self.excluded, file, ..new }
    }

    /// What it knows from the beginning.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    pub(super) const fn setup_mut(&mut self) -> &mut Setup {
        &mut self.setup
    }

    /// The ring.
    #[must_use]
    pub const fn ring(&self) -> &Ring {
        &self.ring
    }

    /// The brokers that a person has removed, or never added.
    #[must_use]
    pub const fn excluded(&self) -> NodeSet {
        self.excluded
    }

    /// The brokers that it has not heard for longer than the grace.
    #[must_use]
    pub const fn missing(&self) -> NodeSet {
        self.missing
    }

    pub(super) fn start(&mut self, kernel: &mut Kernel<'_>) {
        let now_us = steady_us(kernel);
        self.known.iter_mut().for_each(|known| known.heard_us = now_us);
        set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
    }

    pub(super) fn receive(&mut self, from: NodeId, packet: &Packet, kernel: &mut Kernel<'_>) {
        let Packet::Heartbeat { epoch, life, load, asks } = *packet else { return };
        let Some(known) = self.known.get_mut(from.index()) else { return };
        // The broker has restarted since it sent this: drop the heartbeat.
        if life < known.life {
            return;
        }
        (known.heard_us, known.load, known.life) = (steady_us(kernel), load, life);
        let was_missing = self.missing.contains(from);
        self.missing = self.missing.without(from);
        let has_lost = epoch == 0 && known.ring_for != Some(life);
        if has_lost {
            known.ring_for = Some(life);
            self.recovering = self.recovering.with(from);
        } else if epoch > 0 {
            self.recovering = self.recovering.without(from);
        }
        if has_lost || was_missing && self.is_outdated() {
            self.publish_ring(kernel);
        } else if epoch < self.ring.epoch || asks || self.ring.placement == Placement::Bounded {
            self.send_ring(from, kernel);
        }
    }

    pub(super) fn timeout(&mut self, kernel: &mut Kernel<'_>) {
        set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
        let now_us = steady_us(kernel);
        // Heartbeats come at intervals, and are under way for a while.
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
            kernel.note(|| Note::Missed(node));
        }
        self.missing = missing;
        if has_changed || self.is_outdated() {
            self.publish_ring(kernel);
        }
    }

    /// A person adds a broker to the ring, or removes it. `false`: it was so already.
    pub(super) fn set_member(
        &mut self,
        node: NodeId,
        is_in: bool,
        kernel: &mut Kernel<'_>,
    ) -> bool {
        if node.0 >= self.setup.layout.brokers || self.excluded.contains(node) != is_in {
            return false;
        }
        self.excluded = if is_in { self.excluded.without(node) } else { self.excluded.with(node) };
        kernel.note(|| if is_in { Note::Joined(node) } else { Note::Removed(node) });
        self.publish_ring(kernel);
        true
    }

    /// The brokers without which the ring goes on when they are silent.
    fn replaceable(&self) -> NodeSet {
        let all = NodeSet::first(self.setup.layout.brokers);
        // With `watched` off, the ring waits for all but those that a person has removed.
        if self.setup.features.watched { all } else { self.excluded }
    }

    /// The members of the next ring, and the brokers outside it that may have messages to hand
    /// over.
    fn division(&self) -> (NodeSet, NodeSet) {
        let all = NodeSet::first(self.setup.layout.brokers);
        let missing = self.missing.intersection(self.replaceable());
        let members = all.minus(self.excluded).minus(missing);
        // A ring needs a member: if all brokers are gone, the last members stay.
        let members = if members.is_empty() { self.ring.members } else { members };
        (members, all.minus(members).minus(missing))
    }

    /// Whether the next ring would have other members than this one.
    fn is_outdated(&self) -> bool {
        self.division() != (self.ring.members, self.ring.outside)
    }

    /// Makes a new ring of the brokers that are there, and sends it to all.
    fn publish_ring(&mut self, kernel: &mut Kernel<'_>) {
        let (members, outside) = self.division();
        let ring = self.setup.ring(self.ring.epoch + 1, members);
        self.ring = Ring { fresh: self.recovering, outside, ..ring };
        self.file.push(Entry::Ring(self.ring));
        kernel.persist(self.file.clone());
        self.setup.layout.brokers().for_each(|broker| self.send_ring(broker, kernel));
        // A producer that waits for a dead owner would not hear of the ring from it.
        if !kernel.rules().has(OldRule::ProducersNotTold) {
            for producer in self.setup.layout.producers() {
                kernel
                    .send(producer, Packet::Ring { ring: self.ring, life: 0, loads: Rc::new([]) });
            }
        }
    }

    fn send_ring(&self, to: NodeId, kernel: &mut Kernel<'_>) {
        let brokers = usize::from(self.setup.layout.brokers);
        let loads: Rc<[u32]> = self.known[..brokers].iter().map(|known| known.load).collect();
        let life = self.known[to.index()].life;
        kernel.send(to, Packet::Ring { ring: self.ring, life, loads });
    }
}
