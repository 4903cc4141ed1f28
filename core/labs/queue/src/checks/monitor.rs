//! The queue's monitor: it reads new entries on disks and in the nodes' histories, and checks them.
//!
//! - `reading`: writes that reach the brokers' disks;
//! - `hearing`: changes that brokers have not synced yet;
//! - `delivering`: deliveries, and the ring that each broker uses;
//! - `lending`: credit, and the effects of consumers' replies;
//! - `keeping`: membership of the ring;
//! - `clients`: consumers, producers and the ledger;
//! - `reviewing`: which waiting messages are free or misplaced;
//! - `waiting`: the progress required in a fault-free period.

mod clients;
mod delivering;
mod hearing;
mod keeping;
mod lending;
mod reading;
mod reviewing;
mod waiting;

use std::collections::VecDeque;
use std::rc::Rc;

use lockstep_framework::check::findings::Findings;
use lockstep_framework::check::outage::{Outage, all_nodes, hung};
use lockstep_framework::check::{Assumption, Failure, MAX_DRIFT_PPM, Now, Verdict};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};
use lockstep_kernel::world::{Stepped, World};

use crate::checks::QueueCheck;
use crate::checks::backlog::{Backlog, Tracked};
use crate::checks::disks::Disk;
use crate::checks::fault_free::{AllUp, FaultFree, disturbance};
use crate::checks::message::Message;
use crate::checks::rebalance::Rebalance;
use crate::protocol::consumer::Outcome;
use crate::protocol::member::Promise;
use crate::protocol::message::Packet;
use crate::protocol::node::Node;
use crate::protocol::old::OldRule;
use crate::protocol::record::{Id, State, Turn};
use crate::protocol::ring::{Key, MAX_BROKERS, Placement, Ring, Table};
use crate::protocol::setting::{SettingValues, Sync};
use crate::protocol::store::{Entry, File};
use keeping::Keeping;
use lending::{Acknowledged, Lender};

/// The number of recent rings to keep: a broker that was paused or cut off uses an old one.
const RINGS: usize = 64;

/// The number of recently finished messages to list.
const MAX_FINISHED: usize = 24;

/// The monitor's progress through one consumer's or producer's history.
#[derive(Clone, Debug, Default)]
struct Watched {
    /// The number of processing attempts or puts seen.
    seen: usize,
    /// The attempts that may still change, each with its last observed outcome.
    open: Vec<(usize, Option<Outcome>)>,
    /// The indexes of a producer's puts that were in flight at the last observation.
    in_flight: Vec<usize>,
    /// The index up to which successful attempts have been counted.
    counted: usize,
    /// The deliveries that a consumer holds. `given` is its count of accepted deliveries then.
    prefetched: VecDeque<Delivery>,
    given: u64,
    /// The deliveries that it has finished, lost or refused.
    past: SharedSet<Delivery>,
    /// Whether the consumer has unsubscribed. A broker may not know this yet.
    has_left: bool,
}

/// A delivery to a consumer: the message, the delivery's number and the broker.
type Delivery = (Id, u32, NodeId);

/// The messages moved by the last ring change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moved {
    /// The new ring's epoch.
    pub epoch: u32,
    /// The number of unfinished messages that changed owner.
    pub moved: u64,
    /// The number of unfinished messages at that change.
    pub all: u64,
}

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

/// A message that its owner has recorded as done.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Finish {
    pub id: Id,
    /// The time of that record, in microseconds of true time.
    pub time_us: u64,
}

/// The processing of a message that is on no disk.
#[derive(Clone, Copy, Debug, Default)]
struct Early {
    works: u32,
    is_acked: bool,
}

/// Recent message counts for the load bound. The bound uses them because brokers know each other's
/// loads only with a delay.
#[derive(Clone, Copy, Debug, Default)]
struct Lately {
    until_us: u64,
    now: u64,
    before: u64,
}

/// The monitor that runs the queue's checks.
#[derive(Clone, Debug)]
pub struct QueueMonitor {
    features: SettingValues,
    disks: Vec<Disk>,
    watched: Vec<Watched>,
    messages: SharedMap<Id, Message>,
    /// The unfinished messages of each group, in order.
    groups: SharedMap<String, SharedSet<(Turn, Id)>>,
    /// The same messages by group and producer, in the order of their puts.
    put_order: SharedSet<(Key, Id)>,
    /// The puts in flight that have a group, in the same order.
    grouped_puts: SharedSet<(Key, Id)>,
    /// The number of unfinished messages that each broker has accepted.
    loads: [u64; MAX_BROKERS],
    /// The unfinished messages, by the time at which they were first observed.
    undone: SharedSet<(u64, Id)>,
    /// The messages that most recently became done or dead letters.
    finished: Vec<Id>,
    /// The messages that each broker was the first to record as done.
    finishes: [SharedList<Finish>; MAX_BROKERS],
    /// The messages that have become dead letters.
    dead_letters: SharedSet<Id>,
    /// With a delayed `sync`, the states that brokers know and no disk has yet.
    ahead: SharedMap<Id, State>,
    lately: Lately,
    /// The processing of messages that are on no disk yet.
    early: SharedMap<Id, Early>,
    /// Each broker's number of deliveries of each message.
    deliveries: [SharedMap<Id, u32>; MAX_BROKERS],
    /// Each broker's latest promise about each message.
    promises: [SharedMap<Id, Promise>; MAX_BROKERS],
    lenders: [Lender; MAX_BROKERS],
    /// The acknowledgement that is handled in this step.
    acknowledged: Option<Acknowledged>,
    keeping: Keeping,
    /// The messages whose effect has reached the ledger, if there is one.
    booked: Option<SharedSet<Id>>,
    /// The message whose effect arrives in this step, and its expected number of effects
    /// afterwards.
    booking: Option<(Id, u32)>,
    /// The correct tables of the newest rings.
    rings: Vec<Rc<Table>>,
    /// The first table fingerprint observed in each epoch.
    fingerprints: SharedMap<u32, u64>,
    /// The shortest deduplication window so far, in microseconds.
    window_us: u64,
    /// The last observed time at which the run was not fault-free, in microseconds.
    unrest_us: u64,
    /// The shortest visibility timeout so far, in microseconds.
    visibility_us: u64,
    /// The shortest requeue delay so far, in microseconds.
    rest_us: u64,
    /// The highest and the lowest delivery limit so far.
    max_deliveries: u32,
    fewest_deliveries: u32,
    /// The fewest disks that a producer could rely on.
    confirm: u32,
    destroyed: u32,
    /// Whether the keeper has lost its disk, and then given a used epoch to another ring.
    has_reused_epoch: bool,
    /// The nodes that are up.
    running: NodeSet,
    /// Whether `sync` was ever delayed, and whether a broker was ever down.
    is_late: bool,
    has_crashed: bool,
    was_ordered: bool,
    was_unordered: bool,
    was_bounded: bool,
    has_strayed: bool,
    /// Whether the run follows the old rule that returning brokers trust their old ring.
    trusts_old_rings: bool,
    /// Whether the run follows the old rule that timed-out deliveries use no credit.
    lends_to_silent: bool,
    fault_free: FaultFree,
    /// The time under faults that the progress checks do not judge, without a put being answered.
    outage: Outage,
    /// The backlog at the last inspection. An intervention or a ring change discards it.
    tracked: Option<Tracked>,
    /// Whether the brokers were overloaded at one of the last two inspections that were compared.
    pub was_overloaded: bool,
    reviews: u64,
    /// The newest epoch that `observe` has reacted to.
    surveyed: Option<u32>,
    /// The last turn that each broker has delivered since the last inspection in a fault-free
    /// period.
    delivered: [Option<Turn>; MAX_BROKERS],
    moved: Moved,
    /// The last change of the members, unless the points or the placement have changed since.
    rebalance: Option<Rc<Rebalance>>,
    totals: Totals,
    /// The last time at which a message was processed again, in microseconds.
    duplicated_us: Option<u64>,
    findings: Findings<QueueCheck>,
}

impl Default for QueueMonitor {
    fn default() -> Self {
        Self {
            features: SettingValues::default(),
            disks: vec![Disk::default(); MAX_BROKERS],
            watched: Vec::new(),
            messages: SharedMap::default(),
            groups: SharedMap::default(),
            put_order: SharedSet::default(),
            grouped_puts: SharedSet::default(),
            loads: [0; MAX_BROKERS],
            undone: SharedSet::default(),
            finished: Vec::new(),
            finishes: Default::default(),
            dead_letters: SharedSet::default(),
            ahead: SharedMap::default(),
            lately: Lately::default(),
            early: SharedMap::default(),
            deliveries: Default::default(),
            promises: Default::default(),
            lenders: Default::default(),
            acknowledged: None,
            keeping: Keeping::default(),
            booked: None,
            booking: None,
            rings: Vec::new(),
            fingerprints: SharedMap::default(),
            window_us: u64::MAX,
            unrest_us: 0,
            visibility_us: u64::MAX,
            max_deliveries: 0,
            fewest_deliveries: u32::MAX,
            rest_us: u64::MAX,
            confirm: u32::MAX,
            destroyed: 0,
            has_reused_epoch: false,
            running: NodeSet::EMPTY,
            is_late: false,
            has_crashed: false,
            was_ordered: false,
            was_unordered: false,
            was_bounded: false,
            has_strayed: false,
            trusts_old_rings: false,
            lends_to_silent: false,
            fault_free: FaultFree::default(),
            outage: Outage::default(),
            tracked: None,
            was_overloaded: false,
            reviews: 0,
            surveyed: None,
            delivered: [None; MAX_BROKERS],
            moved: Moved::default(),
            rebalance: None,
            totals: Totals::default(),
            duplicated_us: None,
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
        self.moved
    }

    /// Returns the effect of the last change of the members.
    pub(crate) fn rebalance(&self) -> Option<&Rebalance> {
        self.rebalance.as_deref()
    }

    /// Returns the counters of the run so far.
    #[must_use]
    pub const fn totals(&self) -> Totals {
        self.totals
    }

    /// Returns the last time at which a message was processed again, in microseconds.
    pub const fn duplicated_us(&self) -> Option<u64> {
        self.duplicated_us
    }

    /// Returns the messages that are to be delivered, oldest first.
    pub fn undone(&self) -> impl Iterator<Item = (Id, &Message)> {
        self.undone.iter().filter_map(|(_, id)| Some((*id, self.messages.get(id)?)))
    }

    /// Returns the number of unfinished messages.
    #[must_use]
    pub const fn waiting(&self) -> u64 {
        self.undone.len() as u64
    }

    /// Returns the last messages that were done, or became dead letters, newest first.
    pub fn finished(&self) -> impl Iterator<Item = (Id, &Message)> {
        self.finished.iter().rev().filter_map(|id| Some((*id, self.messages.get(id)?)))
    }

    /// Returns the messages that a broker has finished as their owner, oldest first.
    pub(crate) const fn finishes(&self, broker: NodeId) -> &SharedList<Finish> {
        &self.finishes[broker.index()]
    }

    /// Returns the messages that have become dead letters.
    pub fn dead_letters(&self) -> impl Iterator<Item = Id> {
        self.dead_letters.iter().copied()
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
        self.early.get(&id).map(|early| early.works).filter(|works| *works > 0)
    }

    /// Returns the correct table of the newest ring.
    #[must_use]
    pub fn ring(&self) -> Option<&Table> {
        self.rings.last().map(AsRef::as_ref)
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
        let epoch = self.rings.last().map(|table| table.ring().epoch);
        if epoch > self.surveyed {
            self.surveyed = epoch;
            // A new owner starts again from the first waiting message.
            self.delivered = [None; MAX_BROKERS];
            // Messages need time to move to their new brokers.
            self.tracked = None;
            if let Some(before) = &mut self.fault_free.before {
                before.backlog = Backlog::default();
                before.has_new_ring = true;
            }
            let members = self.rings.last().map(|table| table.ring().members);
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
        self.tracked = None;
        self.watched.resize(nodes.len(), Watched::default());
        let is_broker = |process: &P| of(process).is_some_and(|node| node.broker().is_some());
        let brokers = || nodes.iter().filter(|node| is_broker(&node.process));
        self.destroyed = brokers().map(|node| node.disk.destroyed()).sum();
        self.has_crashed |= brokers().any(|node| !node.up);
        self.running =
            (0..).map(NodeId).zip(nodes).filter(|(_, node)| node.up).map(|(id, _)| id).collect();
        self.has_strayed |= nodes.iter().any(|node| node.clock.strays(MAX_DRIFT_PPM));
        self.lends_to_silent = world.surroundings().rules.has(OldRule::SilentConsumersHaveRoom);
        self.trusts_old_rings = world.surroundings().rules.has(OldRule::OldRingTrusted);
        let setup = nodes.iter().find_map(|node| Some(of(&node.process)?.setup()));
        if let Some(features) = setup.map(|setup| setup.features) {
            let before = std::mem::replace(&mut self.features, features);
            if before.visibility_us != features.visibility_us {
                self.shift_promises(world);
            }
            if before != features {
                self.disks.iter_mut().for_each(|disk| disk.unsynced = None);
            }
            self.rest_us = self.rest_us.min(features.rest_us);
            self.visibility_us = self.visibility_us.min(features.visibility_us);
            self.is_late |= features.sync != Sync::Always;
            self.was_ordered |= features.ordered;
            self.was_unordered |= !features.ordered;
            self.window_us = self.window_us.min(features.dedup_us);
            let limit = features.max_deliveries;
            let limit = if limit == 0 { u32::MAX } else { limit };
            self.max_deliveries = self.max_deliveries.max(limit);
            self.fewest_deliveries = self.fewest_deliveries.min(limit);
            self.confirm = self.confirm.min(features.confirm.min(features.copies).into());
        }
        let members = self.rings.last().map(|table| table.ring().members);
        self.fault_free.disturbance = disturbance(world, members, of);
        let is_fault_free = self.fault_free.disturbance.is_none();
        if !is_fault_free || !self.fault_free.is_fault_free() {
            self.unrest_us = world.now_us();
        }
        // A hung disk, or a ring without brokers, ends no fault-free period.
        let is_stuck = !hung(world, all_nodes(world)).is_empty() || !brokers().any(|it| it.up);
        self.outage.record(!is_fault_free || is_stuck, self.fault_free.disturbance, world.now_us());
        let sync_us = world.max_sync_us();
        // A change that has waited for a slow disk cannot be held to the time of a faster one.
        if sync_us < self.fault_free.sync_us {
            self.disks.iter_mut().for_each(|disk| disk.unsynced = None);
        }
        self.fault_free.begin(setup, sync_us, is_fault_free, world.now_us());
        self.fault_free.all_up =
            (is_fault_free && brokers().all(|node| node.up)).then(|| AllUp::of(world));
        if self.is_late && self.has_crashed {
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
                let newest = self.rings.last().map_or(0, |table| table.ring().epoch);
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

    /// Returns the epoch of the newest ring.
    fn newest_epoch(&self) -> u32 {
        self.rings.last().map_or(0, |table| table.ring().epoch)
    }

    /// Records a ring if it is the newest, and checks which messages it moves.
    fn learn_ring(&mut self, ring: Ring, now: Now) {
        let newest = self.newest_epoch();
        if ring.epoch <= newest {
            return;
        }
        if self.rings.len() == RINGS {
            self.rings.remove(0);
        }
        self.confirm = self.confirm.min(ring.members.len());
        self.was_bounded |= ring.placement == Placement::Bounded;
        let table = Table::new(ring, 0);
        if let Some(before) = self.rings.last() {
            let messages = self.undone().map(|(_, message)| message);
            let rebalance = Rebalance::of((before, &table), messages, now.moment.time_us);
            self.moved = Moved { epoch: ring.epoch, moved: rebalance.moved(), all: rebalance.all };
            let old = before.ring();
            if (old.placement, old.points) != (ring.placement, ring.points) {
                self.rebalance = None;
            } else if old.members != ring.members {
                self.rebalance = Some(Rc::new(rebalance));
            }
            if self.moves_others(before, &table) {
                if ring.placement == Placement::Ring {
                    let place = (Some(ring.epoch.into()), None);
                    self.findings.fail(QueueCheck::FewMoves, Vec::new(), place, now);
                } else {
                    self.findings.void(QueueCheck::FewMoves, Assumption::PlacedByCount);
                }
            }
        }
        self.rings.push(Rc::new(table));
    }

    /// Tells whether messages move between brokers that are on both rings. They do if placement
    /// depends on the number of brokers, and must not under consistent hashing with unchanged
    /// points.
    fn moves_others(&self, before: &Table, after: &Table) -> bool {
        let by_count = [Placement::Jump, Placement::Modulo];
        let stay = before.ring().members.intersection(after.ring().members);
        let moves = |message: &Message| {
            let owner = |table: &Table| table.places(message.content.key, message.shift).owner;
            let (from, to) = (owner(before), owner(after));
            from != to && stay.contains(from) && stay.contains(to)
        };
        let by_points = |table: &Table| {
            (table.ring().placement == Placement::Ring).then_some(table.ring().points)
        };
        if by_points(after).is_some() && by_points(after) == by_points(before) {
            return self.undone().any(|(_, message)| message.shift == 0 && moves(message));
        }
        by_count.contains(&after.ring().placement) && self.messages.values().any(moves)
    }

    /// Returns the violated assumption that would excuse lost information, if any.
    fn loss_excuse(&self) -> Option<Assumption> {
        if self.destroyed >= self.confirm {
            Some(Assumption::DisksDestroyed)
        // Without deduplication, two brokers may also give the same id to two messages.
        } else if self.was_bounded && (self.rings.len() > 1 || self.window_us == 0) {
            Some(Assumption::LoadsBounded)
        } else {
            (self.is_late && self.has_crashed).then_some(Assumption::SyncLate)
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
        let newest = self.rings.last()?.ring();
        let own = self.disks[broker.index()].ring;
        if own.is_none_or(|ring| ring.epoch < newest.epoch) {
            return Some(Assumption::RingOutdated);
        }
        let there = newest.members.union(newest.outside);
        // A removed broker that has returned must still hand over; meanwhile the others continue.
        let is_back = !disks.minus(there).intersection(self.running).is_empty();
        let can_tell = !disks.intersection(there).is_empty();
        let cause = if self.has_crashed { Assumption::NodesFailed } else { Assumption::OffRing };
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
