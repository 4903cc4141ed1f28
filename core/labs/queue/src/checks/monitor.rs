//! The queue's monitor: it reads new entries on disks and in the nodes' histories, and checks them.
//!
//! Each file has the type that holds its part of the record:
//!
//! - `conditions`: the settings and the faults so far;
//! - `rings`: the published rings, and the messages that they move;
//! - `reading`: writes that reach the brokers' disks;
//! - `hearing`: changes that brokers have not synced yet;
//! - `delivering`: deliveries, and the ring that each broker uses;
//! - `lending`: credit, and the effects of consumers' replies;
//! - `keeping`: membership of the ring;
//! - `clients`: consumers, producers and the ledger;
//! - `reviewing`: which waiting messages are free or misplaced;
//! - `waiting`: the progress required in a fault-free period.

mod clients;
mod conditions;
mod delivering;
mod hearing;
mod keeping;
mod lending;
mod reading;
mod reviewing;
mod rings;
mod waiting;

use lockstep_framework::check::findings::Findings;
use lockstep_framework::check::outage::{all_nodes, hung};
use lockstep_framework::check::{Assumption, Failure, Now, Verdict};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_kernel::world::{Stepped, World};

use crate::checks::QueueCheck;
use crate::checks::backlog::Backlog;
use crate::checks::disks::Disk;
use crate::checks::fault_free::{AllUp, FaultFree, disturbance};
use crate::checks::message::Message;
use crate::checks::rebalance::Rebalance;
use crate::protocol::message::Packet;
use crate::protocol::node::Node;
use crate::protocol::record::{Id, State};
use crate::protocol::ring::{MAX_BROKERS, Ring, Table};
use crate::protocol::store::{Entry, File};
use clients::{Clients, Watched};
use conditions::Conditions;
use delivering::Deliveries;
use keeping::Keeping;
use lending::Lending;
pub(crate) use reading::Finish;
use reading::Stored;
use reviewing::Review;
pub use rings::Moved;
use rings::Rings;
use waiting::Progress;

/// The counters of a run so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// The number of deliveries.
    pub deliveries: u64,
    /// The number of deliveries after a message's first.
    pub redeliveries: u64,
    /// The number of times that a message was processed.
    pub works: u64,
    /// The number of times that an already processed message was processed again.
    pub duplicates: u64,
    /// The number of times that a message became a dead letter.
    pub dead: u64,
    /// The number of messages that are done.
    pub done: u64,
}

/// The monitor that runs the queue's checks.
#[derive(Clone, Debug)]
pub struct QueueMonitor {
    conditions: Conditions,
    rings: Rings,
    stored: Stored,
    clients: Clients,
    deliveries: Deliveries,
    lending: Lending,
    review: Review,
    progress: Progress,
    disks: Vec<Disk>,
    messages: SharedMap<Id, Message>,
    /// With a delayed `sync`, the states that brokers know and no disk has yet.
    ahead: SharedMap<Id, State>,
    keeping: Keeping,
    fault_free: FaultFree,
    totals: Totals,
    findings: Findings<QueueCheck>,
}

impl Default for QueueMonitor {
    fn default() -> Self {
        Self {
            conditions: Conditions::default(),
            rings: Rings::default(),
            stored: Stored::default(),
            clients: Clients::default(),
            deliveries: Deliveries::default(),
            lending: Lending::default(),
            review: Review::default(),
            progress: Progress::default(),
            disks: vec![Disk::default(); MAX_BROKERS],
            messages: SharedMap::default(),
            ahead: SharedMap::default(),
            keeping: Keeping::default(),
            fault_free: FaultFree::default(),
            totals: Totals::default(),
            findings: Findings::default(),
        }
    }
}

impl QueueMonitor {
    /// Returns a check's verdict on the run so far.
    #[must_use]
    pub fn verdict(&self, check: QueueCheck) -> Verdict {
        let is_reached = match check {
            QueueCheck::DeliveredAgain | QueueCheck::InPlace | QueueCheck::ClientsAnswered => {
                self.fault_free.was_checked
            }
            _ => true,
        };
        self.findings.verdict(check, is_reached)
    }

    /// Returns the checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (QueueCheck, &Failure)> {
        self.findings.failures()
    }

    /// Returns how many messages the last ring change moved.
    #[must_use]
    pub const fn moved(&self) -> Moved {
        self.rings.moved
    }

    /// Returns the effect of the last change of the members.
    pub(crate) fn rebalance(&self) -> Option<&Rebalance> {
        self.rings.rebalance.as_deref()
    }

    /// Returns the counters of the run so far.
    #[must_use]
    pub const fn totals(&self) -> Totals {
        self.totals
    }

    /// Returns the last time at which a message was processed again, in microseconds.
    pub const fn duplicated_us(&self) -> Option<u64> {
        self.clients.duplicated_us
    }

    /// Tells whether the brokers were overloaded at one of the last two inspections.
    #[must_use]
    pub const fn was_overloaded(&self) -> bool {
        self.progress.was_overloaded
    }

    /// Returns the messages that are to be delivered, oldest first.
    pub fn undone(&self) -> impl Iterator<Item = (Id, &Message)> {
        self.stored.undone.iter().filter_map(|(_, id)| Some((*id, self.messages.get(id)?)))
    }

    /// Returns the number of unfinished messages.
    #[must_use]
    pub const fn waiting(&self) -> u64 {
        self.stored.undone.len() as u64
    }

    /// Returns the last messages that were done, or became dead letters, newest first.
    pub fn finished(&self) -> impl Iterator<Item = (Id, &Message)> {
        self.stored.finished.iter().rev().filter_map(|id| Some((*id, self.messages.get(id)?)))
    }

    /// Returns the messages that a broker has finished as their owner, oldest first.
    pub(crate) const fn finishes(&self, broker: NodeId) -> &SharedList<Finish> {
        &self.stored.finishes[broker.index()]
    }

    /// Returns the messages that have become dead letters.
    pub fn dead_letters(&self) -> impl Iterator<Item = Id> {
        self.stored.dead_letters.iter().copied()
    }

    /// Returns a message, however long ago it was finished.
    #[must_use]
    pub fn message(&self, id: Id) -> Option<&Message> {
        self.messages.get(&id)
    }

    /// Returns how many entries of a broker's file are on its disk.
    pub(crate) fn synced_entries(&self, broker: NodeId) -> usize {
        self.disks[broker.index()].synced_entries()
    }

    /// Returns how often a message that no broker has was processed, if it ever was.
    #[must_use]
    pub fn unstored_works(&self, id: Id) -> Option<u32> {
        self.clients.early.get(&id).map(|early| early.works).filter(|works| *works > 0)
    }

    /// Returns the correct table of the newest ring.
    #[must_use]
    pub fn ring(&self) -> Option<&Table> {
        self.rings.tables.last().map(AsRef::as_ref)
    }

    /// Returns the time at which the fault-free period, if any, completes its next span, in
    /// microseconds.
    #[must_use]
    pub const fn fault_free_due_us(&self) -> Option<u64> {
        self.fault_free.next_us
    }

    /// Tells whether the run is in a fault-free period that is still too short to be checked.
    #[must_use]
    pub fn is_settling(&self) -> bool {
        self.fault_free.is_open()
    }

    /// Observes a packet just before `node` handles it. `now_us` is the time on the node's steady
    /// clock.
    pub fn before_step(&mut self, (node, now_us): (&Node, u64), from: NodeId, packet: &Packet) {
        match (node, packet) {
            (Node::Broker(broker), _) => self.before_answer((broker, now_us), from, packet),
            (Node::Keeper(_), Packet::Heartbeat { life, .. }) => {
                self.keeping.before_heartbeat(from, *life, now_us)
            }
            (Node::Ledger(ledger), Packet::Book { id, .. }) => self.before_booking(ledger, *id),
            _ => {}
        }
    }

    /// Checks the world after a step. `of` extracts the queue's node from a process, and `file`
    /// extracts its file from a disk.
    pub fn observe<P: Process>(
        &mut self,
        stepped: Stepped,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node> + Copy,
        file: impl Fn(&P::Durable) -> Option<&File> + Copy,
    ) {
        if stepped.meddled {
            self.survey(world, of);
        }
        match stepped.node {
            Some(node) => self.observe_node(node, world, of, file),
            None => {
                let count = u8::try_from(world.nodes().len()).expect("at most 64 nodes");
                (0..count).for_each(|node| self.observe_node(NodeId(node), world, of, file));
            }
        }
        // A new ring may end a disturbance: a broker that is off the ring need not run.
        let epoch = self.rings.tables.last().map(|table| table.ring().epoch);
        if epoch > self.rings.surveyed {
            self.rings.surveyed = epoch;
            // A new owner starts again from the first waiting message.
            self.progress.delivered = [None; MAX_BROKERS];
            // Messages need time to move to their new brokers.
            self.review.tracked = None;
            if let Some(before) = &mut self.fault_free.before {
                before.backlog = Backlog::default();
                before.has_new_ring = true;
            }
            let members = self.rings.tables.last().map(|table| table.ring().members);
            if disturbance(world, members, of).is_none() != self.fault_free.is_fault_free() {
                self.survey(world, of);
            }
        }
        if self.fault_free.is_due(world.now_us()) {
            self.check_fault_free(world, of);
        }
    }

    /// Rereads the settings and the faults, and restarts the fault-free period.
    fn survey<P: Process>(&mut self, world: &World<P>, of: impl Fn(&P) -> Option<&Node> + Copy) {
        let nodes = world.nodes();
        self.review.tracked = None;
        self.clients.watched.resize(nodes.len(), Watched::default());
        let is_broker = |process: &P| of(process).is_some_and(|node| node.broker().is_some());
        let brokers = || nodes.iter().filter(|node| is_broker(&node.process));
        self.conditions.record_faults(world, is_broker);
        let setup = nodes.iter().find_map(|node| Some(of(&node.process)?.setup()));
        if let Some(features) = setup.map(|setup| setup.features) {
            let before = self.conditions.record_settings(features);
            if before.visibility_us != features.visibility_us {
                self.shift_promises(world);
            }
            if before != features {
                self.disks.iter_mut().for_each(|disk| disk.unsynced = None);
            }
        }
        let members = self.rings.tables.last().map(|table| table.ring().members);
        self.fault_free.disturbance = disturbance(world, members, of);
        let is_fault_free = self.fault_free.disturbance.is_none();
        if !is_fault_free || !self.fault_free.is_fault_free() {
            self.progress.unrest_us = world.now_us();
        }
        // A hung disk, or a ring without brokers, ends no fault-free period.
        let is_stuck = !hung(world, all_nodes(world)).is_empty() || !brokers().any(|it| it.up);
        self.progress.outage.record(
            !is_fault_free || is_stuck,
            self.fault_free.disturbance,
            world.now_us(),
        );
        let sync_us = world.max_sync_us();
        // A change that has waited for a slow disk cannot be held to the time of a faster one.
        if sync_us < self.fault_free.sync_us {
            self.disks.iter_mut().for_each(|disk| disk.unsynced = None);
        }
        self.fault_free.begin(setup, sync_us, is_fault_free, world.now_us());
        self.fault_free.all_up =
            (is_fault_free && brokers().all(|node| node.up)).then(|| AllUp::of(world));
        if self.conditions.is_late && self.conditions.has_crashed {
            self.look_back(world, of);
            self.look_for_lost(world, of);
        }
    }

    fn observe_node<P: Process>(
        &mut self,
        id: NodeId,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
        file: impl Fn(&P::Durable) -> Option<&File>,
    ) {
        let node = world.node(id);
        let now = Now::from(world);
        match of(&node.process) {
            Some(Node::Broker(broker)) => {
                if self.disks[id.index()].is_new(node.disk.destroyed()) {
                    self.lose_disk(id, now);
                }
                if let Some(file) = file(node.disk.synced()) {
                    let news = self.disks[id.index()].news(file);
                    news.for_each(|entry| self.read(id, entry, now));
                }
                self.observe_broker(id, broker, world, now);
            }
            Some(Node::Consumer(consumer)) => self.observe_consumer(id, consumer, now),
            Some(Node::Producer(producer)) => {
                let brokers =
                    || world.nodes().iter().filter_map(|node| of(&node.process)?.broker());
                let held = |id| brokers().find_map(|broker| broker.store().get(id)).cloned();
                self.observe_producer(id, producer, held, now);
            }
            // No node learns of a ring before it is on the keeper's disk.
            Some(Node::Keeper(keeper)) => {
                if world.has_late_timers() {
                    self.keeping.rest(false);
                }
                if node.runs() {
                    self.observe_keeper((keeper, node.clock.steady_us(world.now_us())), now);
                } else {
                    self.keeping.rest(!node.up);
                }
                self.learn_ring(keeper.setup().first_ring(), now);
                if node.disk.destroyed() > 0 {
                    self.observe_epoch(keeper, world.surroundings().rules);
                }
                let Some(file) = file(node.disk.synced()) else { return };
                let newest = self.rings.tables.last().map_or(0, |table| table.ring().epoch);
                let entries = (0..file.len()).rev().map_while(|place| file.get(place));
                let rings = entries.filter_map(|entry| match entry {
                    Entry::Ring(ring) => Some(*ring),
                    _ => None,
                });
                let new: Vec<Ring> = rings.take_while(|ring| ring.epoch > newest).collect();
                new.into_iter().rev().for_each(|ring| self.learn_ring(ring, now));
            }
            Some(Node::Ledger(ledger)) => self.observe_ledger(ledger, now),
            None => {}
        }
    }

    /// Returns the violated assumption that would excuse lost information, if any.
    fn loss_excuse(&self) -> Option<Assumption> {
        if self.conditions.destroyed >= self.conditions.confirm {
            Some(Assumption::DisksDestroyed)
        // Without deduplication, two brokers may also give the same id to two messages.
        } else if self.conditions.was_bounded
            && (self.rings.tables.len() > 1 || self.conditions.window_us == 0)
        {
            Some(Assumption::LoadsBounded)
        } else {
            (self.conditions.is_late && self.conditions.has_crashed).then_some(Assumption::SyncLate)
        }
    }

    /// Returns the violated assumption that would excuse a broker for forgetting its own actions,
    /// if any.
    fn own_loss_excuse(&self, broker: NodeId) -> Option<Assumption> {
        let destroyed = self.disks[broker.index()].destroyed > 0;
        destroyed.then_some(Assumption::DisksDestroyed).or_else(|| self.loss_excuse())
    }

    /// Returns the violated assumption that would excuse `broker` for not knowing something that
    /// only `disks` have, if any.
    fn ignorance_excuse(&self, broker: NodeId, disks: NodeSet) -> Option<Assumption> {
        let newest = self.rings.tables.last()?.ring();
        let own = self.disks[broker.index()].ring;
        if own.is_none_or(|ring| ring.epoch < newest.epoch) {
            return Some(Assumption::RingOutdated);
        }
        let there = newest.members.union(newest.outside);
        // A removed broker that has returned must still hand over; meanwhile the others continue.
        let is_back = !disks.minus(there).intersection(self.conditions.running).is_empty();
        let can_tell = !disks.intersection(there).is_empty();
        let cause =
            if self.conditions.has_crashed { Assumption::NodesFailed } else { Assumption::OffRing };
        (is_back || !can_tell).then_some(cause)
    }

    fn fail(
        &mut self,
        missing: Option<Assumption>,
        check: QueueCheck,
        nodes: Vec<NodeId>,
        id: Id,
        now: Now,
    ) {
        let place = (None, Some(u64::from(id.number())));
        self.findings.fail_unless(missing, check, nodes, place, now);
    }
}
