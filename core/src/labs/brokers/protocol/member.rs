//! A broker: it stores messages, and delivers those that it owns.
//!
//! Its rules are in four files: `taking` has puts and copies, `delivering` deliveries and their
//! acknowledgements, `moving` new rings, and this one what is common to all.
//!
//! At each event the broker first changes its state, and appends the changes to its file; then it
//! sends the file to the disk, if the setting `sync` says so; and then it sends its packets. The
//! kernel holds packets back until what was persisted before them is on disk, so nobody hears of
//! anything that a crash could undo. With another `sync`, that can happen.

use std::rc::Rc;

use super::bug::Bug;
use super::kernel::{Kernel, Timer, follows_jumps, set_timer, steady_us};
use super::message::Packet;
use super::note::Note;
use super::old::OldRule;
use super::queue::Queue;
use super::record::{Id, Record, State};
use super::replication::Replication;
use super::ring::{Key, MAX_BROKERS, Placement, Places, Ring, Table};
use super::setting::Sync;
use super::setup::{HEARTBEAT_US, RETRY_US, Setup};
use super::store::{Entry, File, Store};
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::shared::SharedList;
use crate::sim::shared_map::{SharedMap, SharedSet};

/// A consumer that is subscribed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Subscription {
    /// The consumer.
    pub consumer: NodeId,
    /// How often it had restarted when it subscribed.
    pub life: u32,
    /// How many messages it takes at once: RabbitMQ calls it the prefetch count.
    pub credit: u32,
    /// What it has of this broker, as far as that knows: by name and delivery. A delivery that was
    /// not acknowledged in time stays here until the consumer says what became of it.
    pub has: Vec<(Id, u32)>,
    /// How many deliveries this broker had made when it gave this consumer the last.
    pub served: u64,
    /// How many messages it was given so far: that counts by [`OldRule::SilentConsumersHaveRoom`].
    pub delivered: u64,
}

/// A broker's promise to a consumer that nobody else is given a message for some time. It is kept
/// for the checks; no rule of the protocol reads it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Promise {
    /// The message.
    pub id: Id,
    /// The consumer.
    pub consumer: NodeId,
    /// Which delivery it is.
    pub delivery: u32,
    /// Whether the message was delivered now; else the consumer got more time for it.
    pub is_new: bool,
    /// When that was, on the broker's steady clock, in microseconds.
    pub now_us: u64,
    /// Until when the promise holds, on the same clock, in microseconds.
    pub until_us: u64,
}

/// A broker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Broker {
    pub(super) setup: Setup,
    pub(super) file: File,
    pub(super) store: Store,
    /// Whether something was appended to the file that was not sent to the disk.
    unsaved: bool,
    /// Whether a timer runs for that.
    pub(super) has_flush_timer: bool,
    /// How often it has restarted.
    life: u32,
    /// When it started last, on its clock, in microseconds.
    pub(super) began_us: u64,
    /// The same on its steady clock.
    began_steady_us: u64,
    /// When it told the keeper last that it runs, on its clock, in microseconds.
    beat_us: u64,
    /// Whether it may have lost messages that others rely on.
    pub(super) has_lost: bool,
    /// Whether it takes part: it knows the newest ring, and has lost nothing.
    pub(super) is_active: bool,
    pub(super) table: Rc<Table>,
    /// Whether a broker has come, or come back, since this one was settled.
    pub(super) has_newcomers: bool,
    /// The rings since it was settled; `None` if it has missed one.
    pub(super) earlier: Option<Vec<Rc<Table>>>,
    /// Whether it has all messages that belong to it.
    pub(super) is_settled: bool,
    /// The brokers that have handed over all that belongs here.
    pub(super) received_from: NodeSet,
    /// The brokers to which this one has handed over all that belongs to them.
    pub(super) handed_over_to: NodeSet,
    /// The messages that are on their way to a new owner.
    pub(super) moving: SharedSet<(NodeId, Id)>,
    /// Messages that were delivered by another broker, before a crash, or under an earlier ring,
    /// and until when they may be in flight, on its clock, in microseconds.
    pub(super) in_flight_until: SharedMap<Id, u64>,
    pub(super) queue: Queue,
    pub(super) replication: Replication,
    /// The brokers that were sent copies, and have not answered.
    pub(super) busy: NodeSet,
    /// How many batches of copies each broker was sent.
    pub(super) batches_sent: [u32; MAX_BROKERS],
    /// When each was sent the last one, on its clock, in microseconds.
    sent_us: [u64; MAX_BROKERS],
    /// Whether a timer runs for brokers that do not answer.
    has_retry_timer: bool,
    /// Messages whose producers wait to hear that they are stored.
    pub(super) puts: SharedSet<Id>,
    /// Consumers that wait to hear that a message is done.
    pub(super) acks: SharedMap<Id, NodeId>,
    pub(super) subscriptions: Vec<Subscription>,
    /// How many deliveries it has made.
    pub(super) served: u64,
    /// How many messages are in the queue of each broker, as far as is known.
    pub(super) loads: [u32; MAX_BROKERS],
    /// The packets that it sends at the end of the event; empty between two events.
    outbox: Vec<(NodeId, Packet)>,
    promises: SharedList<Promise>,
    /// When the timer for hidden messages runs out, on its clock, in microseconds.
    pub(super) visibility_timer_us: Option<u64>,
}

impl Broker {
    /// A broker with nothing on its disk.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        Self::with(setup, File::default(), 0, SharedList::default())
    }

    fn with(setup: Setup, file: File, life: u32, promises: SharedList<Promise>) -> Self {
        let store = Store::read(&file);
        // A broker that restarts with an empty disk does not know the present ring.
        let epoch = u32::from(life == 0);
        let ring = store.ring.unwrap_or(Ring { epoch, ..setup.first_ring() });
        let mut new = Self {
            setup,
            unsaved: false,
            has_flush_timer: false,
            life,
            began_us: 0,
            began_steady_us: 0,
            beat_us: 0,
            has_lost: false,
            is_active: false,
            table: Rc::new(Table::new(ring, 0)),
            earlier: None,
            has_newcomers: false,
            is_settled: store.settled == ring.epoch,
            received_from: NodeSet::EMPTY,
            handed_over_to: NodeSet::EMPTY,
            moving: SharedSet::default(),
            in_flight_until: SharedMap::default(),
            queue: Queue::default(),
            replication: Replication::default(),
            busy: NodeSet::EMPTY,
            batches_sent: [0; MAX_BROKERS],
            sent_us: [0; MAX_BROKERS],
            has_retry_timer: false,
            puts: SharedSet::default(),
            acks: SharedMap::default(),
            subscriptions: Vec::new(),
            served: 0,
            loads: [0; MAX_BROKERS],
            outbox: Vec::new(),
            promises,
            visibility_timer_us: None,
            file,
            store,
        };
        new.compute_ring();
        new
    }

    /// As it comes back after a crash. Its promises are kept for the checks.
    pub(super) fn recovered(&self, file: File) -> Self {
        Self::with(self.setup, file, self.life + 1, self.promises.clone())
    }

    /// Computes the ring again: a planted bug may have changed it.
    pub(super) fn compute_ring(&mut self) {
        self.table = Rc::new(Table::new(*self.table.ring(), self.seed()));
    }

    /// The seed by which it computes the ring: the same everywhere, unless a bug is planted.
    pub(super) fn seed(&self) -> u64 {
        if self.setup.has(Bug::OwnHashSeed) { (1 + u64::from(self.setup.node.0)) << 56 } else { 0 }
    }

    /// What it knows from the beginning.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    /// How many entries its file has; the last of them may not be on its disk yet.
    #[must_use]
    pub fn written(&self) -> usize {
        self.file.len()
    }

    /// The entries of its file from this place on, whether or not they are on its disk.
    pub fn entries(&self, from: usize) -> impl Iterator<Item = &Entry> {
        (from..self.file.len()).filter_map(|place| self.file.get(place))
    }

    /// How many messages other brokers are to store, and have not confirmed.
    #[must_use]
    pub const fn uncopied(&self) -> usize {
        self.replication.count()
    }

    /// Whom it waits for before it delivers all that belongs to it: the keeper, if it may have lost
    /// messages; else the brokers that have not handed over what they have.
    #[must_use]
    pub fn awaited(&self) -> NodeSet {
        if !self.is_active {
            NodeSet::of(self.setup.layout.keeper())
        } else if self.is_settled {
            NodeSet::EMPTY
        } else {
            self.holders().minus(self.received_from).without(self.setup.node)
        }
    }

    /// What it stores.
    #[must_use]
    pub const fn store(&self) -> &Store {
        &self.store
    }

    /// The ring that it uses.
    #[must_use]
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// Whether it takes part, and has all messages that belong to it.
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        self.is_active && self.is_settled
    }

    /// The messages that it may deliver.
    #[must_use]
    pub const fn queue(&self) -> &Queue {
        &self.queue
    }

    /// The consumers that are subscribed.
    #[must_use]
    pub fn subscriptions(&self) -> &[Subscription] {
        &self.subscriptions
    }

    /// What it has promised to consumers.
    #[must_use]
    pub const fn promises(&self) -> &SharedList<Promise> {
        &self.promises
    }

    /// The time on its clock, in microseconds. While the broker runs, its steady clock counts on
    /// from when it started, so that a jump makes no length of time longer or shorter.
    pub(super) fn now_us(&self, kernel: &Kernel<'_>) -> u64 {
        if follows_jumps(kernel) {
            return kernel.now_us();
        }
        self.began_us + (kernel.steady_now_us() - self.began_steady_us)
    }

    /// Where a message belongs.
    pub(super) fn places(&self, key: Key, shift: u8) -> Places {
        if self.setup.has(Bug::ModuloPlacement) {
            return self.table.places_by(Placement::Modulo, key, shift);
        }
        self.table.places(key, shift)
    }

    pub(super) fn places_of(&self, record: &Record) -> Places {
        self.places(record.content.key, record.shift)
    }

    pub(super) fn owns(&self, record: &Record) -> bool {
        self.places_of(record).owner == self.setup.node
    }

    /// Appends an entry to the file, which is sent to the disk at the end of the event, or later if
    /// the setting `sync` says so.
    pub(super) fn append(&mut self, entry: Entry) {
        self.append_lazily(entry);
        self.unsaved = true;
    }

    /// Appends an entry on which nobody relies: it goes to the disk with the next one.
    pub(super) fn append_lazily(&mut self, entry: Entry) {
        self.store.apply(&entry);
        self.file.push(entry);
    }

    /// Sends a packet at the end of the event.
    pub(super) fn send(&mut self, to: NodeId, packet: Packet) {
        self.outbox.push((to, packet));
    }

    /// Writes down for the checks that nobody else is given a message until the visibility timeout
    /// is over.
    pub(super) fn promise(
        &mut self,
        (id, delivery): (Id, u32),
        consumer: NodeId,
        is_new: bool,
        kernel: &Kernel<'_>,
    ) {
        let now_us = steady_us(kernel);
        let until_us = now_us + self.setup.features.visibility_us;
        self.promises.push(Promise { id, consumer, delivery, is_new, now_us, until_us });
    }

    pub(super) fn start(&mut self, kernel: &mut Kernel<'_>) {
        (self.began_us, self.began_steady_us) = (kernel.now_us(), kernel.steady_now_us());
        if !follows_jumps(kernel) {
            // Its clock may have been put back while it was down: go on from what is on the disk.
            let own = self.store.iter().filter(|(_, record)| record.by == self.setup.node);
            let latest_us = own.map(|(_, record)| record.taken_us).max();
            self.began_us = self.began_us.max(latest_us.unwrap_or(0));
        }
        self.beat_us = self.began_us;
        if self.life == 0 {
            let ring = *self.table.ring();
            self.append(Entry::Ring(ring));
            self.append(Entry::Settled(ring.epoch));
            (self.is_active, self.is_settled) = (true, true);
        } else {
            // With another `sync`, it may have lost messages that it had confirmed. And the others
            // may have gone on without it: it takes part when the keeper has answered it.
            self.has_lost = self.store.ring.is_none() || self.synced_before(kernel) != Sync::Always;
            self.is_active = !self.has_lost && self.trusts_old_ring(kernel);
            self.restore(kernel);
        }
        self.send_heartbeat();
        set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
        self.conclude(kernel);
    }

    /// When its writes reached the disk before it crashed: that may have been set anew since.
    fn synced_before(&self, kernel: &Kernel<'_>) -> Sync {
        let is_old = kernel.rules().has(OldRule::PresentSyncCounts);
        if is_old { self.setup.features.sync } else { self.setup.followed.sync }
    }

    /// Whether it takes part at once when it comes back, by the ring that it knew.
    fn trusts_old_ring(&self, kernel: &Kernel<'_>) -> bool {
        self.setup.has(Bug::OldRingTrusted) || kernel.rules().has(OldRule::OldRingTrusted)
    }

    /// If it was frozen for so long that the others may have gone on without it, it has to ask the
    /// keeper, as after a crash.
    fn notice_sleep(&mut self, kernel: &Kernel<'_>) {
        let silent_us = self.now_us(kernel).saturating_sub(self.beat_us);
        let patience_us = self.setup.features.grace_us + 2 * HEARTBEAT_US;
        if silent_us > patience_us && self.is_active && !self.trusts_old_ring(kernel) {
            self.is_active = false;
            self.life += 1;
            self.beat_us = self.now_us(kernel);
            self.send_heartbeat();
        }
    }

    /// After a crash: goes on with what the disk says was not finished.
    fn restore(&mut self, kernel: &mut Kernel<'_>) {
        let until_us = self.now_us(kernel) + self.setup.features.visibility_us;
        let until_us = if self.setup.has(Bug::TimersLost) { u64::MAX } else { until_us };
        let mut unreplicated = Vec::new();
        for (id, record) in self.store.iter() {
            if !record.is_replicated {
                let places = self.places_of(record);
                unreplicated.push((id, self.copy_targets(places), places.owner));
            }
            // A consumer may have it. Since when is not on the disk: wait for a whole timeout.
            if record.state == State::Waiting && record.deliveries > 0 {
                self.in_flight_until.insert(id, until_us);
            }
        }
        self.restore_in_flight(self.now_us(kernel));
        for (id, targets, owner) in unreplicated {
            self.copy_to(id, targets, owner);
        }
        self.rebuild_queue();
    }

    pub(super) fn receive(&mut self, from: NodeId, packet: Packet, kernel: &mut Kernel<'_>) {
        self.notice_sleep(kernel);
        match packet {
            Packet::Put { content, attempt, passing } => {
                if passing.shift > 0 {
                    self.loads[from.index()] = passing.load;
                }
                self.put(&content, attempt, passing, kernel);
            }
            Packet::Copy { ring, number, replicas } => {
                // Any packet with a newer ring will do to learn of it.
                self.adopt(ring, false, kernel);
                if ring.epoch == self.table.ring().epoch {
                    self.store_copies(from, number, &replicas, kernel);
                } else if self.is_active {
                    // The sender's ring was older. It may have said since, under the new one, that
                    // it has handed over everything: drop the copies, and send it the ring.
                    let (ring, loads) = (*self.table.ring(), self.loads.into());
                    self.send(from, Packet::Ring { ring, life: 0, loads });
                }
            }
            Packet::Copied { epoch, number, held } => {
                // Only the answer to the last batch makes room for the next. If an answer that
                // comes twice made a broker send the same batch twice, duplicates would multiply
                // without end: the Sorcerer's Apprentice Syndrome of TFTP (RFC 1123 §4.2.3.1).
                if number + 1 == self.batches_sent[from.index()] {
                    self.busy = self.busy.without(from);
                }
                self.receive_copied(from, (epoch, &held), kernel);
            }
            Packet::Subscribe { credit, life, has } => {
                self.subscribe(from, (credit, life, &has), kernel);
            }
            Packet::Unsubscribe { life } => {
                // If the consumer has subscribed anew since it sent this, drop the packet.
                let is_current = |one: &Subscription| one.consumer == from && one.life == life;
                if self.subscriptions.iter().any(is_current) {
                    self.unsubscribe(from, kernel);
                }
            }
            Packet::Ack { id, delivery, key, by } => {
                self.ack(from, (id, delivery, key), by, kernel);
            }
            Packet::Nack { id, delivery } => self.nack(from, (id, delivery), kernel),
            Packet::Extend { id, delivery } => self.extend(from, (id, delivery), kernel),
            Packet::Given { ring } => {
                self.adopt(ring, false, kernel);
                self.receive_given(from, ring.epoch, kernel);
            }
            Packet::Missing { epoch } => self.resend_given(from, epoch),
            Packet::Ring { ring, life, loads } => {
                self.loads.iter_mut().zip(loads.iter()).for_each(|(known, load)| *known = *load);
                self.adopt(ring, life == self.life, kernel);
            }
            // These are for other kinds of nodes.
            Packet::Stored { .. }
            | Packet::Moved { .. }
            | Packet::Deliver { .. }
            | Packet::Acked { .. }
            | Packet::TooLate { .. }
            | Packet::Extended { .. }
            | Packet::Heartbeat { .. }
            | Packet::Book { .. }
            | Packet::Booked { .. } => {}
        }
        self.conclude(kernel);
    }

    /// A connection has opened. What was sent before is lost: if the broker has yet to hear of the
    /// newest ring, it asks again.
    pub(super) fn connected(&mut self, peer: NodeId, kernel: &mut Kernel<'_>) {
        let asks = !self.is_active && !kernel.rules().has(OldRule::OldRingTrusted);
        if asks && peer == self.setup.layout.keeper() {
            self.send_heartbeat();
            self.conclude(kernel);
        }
    }

    /// The connection with a consumer is broken: it is given nothing until it subscribes again. It
    /// may still be working on the messages that it has.
    pub(super) fn disconnected(&mut self, peer: NodeId) {
        let lost = self.subscriptions.iter_mut().filter(|one| one.consumer == peer);
        lost.for_each(|one| one.credit = 0);
    }

    pub(super) fn timeout(&mut self, timer: Timer, kernel: &mut Kernel<'_>) {
        self.notice_sleep(kernel);
        match timer {
            Timer::Heartbeat => {
                self.beat_us = self.now_us(kernel);
                self.send_heartbeat();
                self.send_missing(kernel);
                set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
            }
            Timer::Retry => {
                // The last batch, or its answer, may be lost: send again.
                let now_us = self.now_us(kernel);
                let waits = |node: &NodeId| now_us < self.sent_us[node.index()] + RETRY_US;
                self.busy = self.busy.iter().filter(waits).collect();
                self.has_retry_timer = false;
            }
            Timer::Visibility => {
                self.visibility_timer_us = None;
                self.expire(kernel);
            }
            Timer::Flush => {
                self.has_flush_timer = self.setup.has(Bug::FlushedOnce);
                self.save(kernel);
            }
            _ => {}
        }
        self.conclude(kernel);
    }

    /// Tells the keeper that it runs.
    fn send_heartbeat(&mut self) {
        let epoch = if self.has_lost { 0 } else { self.table.ring().epoch };
        let (load, asks) = (self.queue.len(), !self.is_active && !self.has_lost);
        let beat = Packet::Heartbeat { epoch, life: self.life, load, asks };
        self.send(self.setup.layout.keeper(), beat);
    }

    fn save(&mut self, kernel: &mut Kernel<'_>) {
        if std::mem::take(&mut self.unsaved) {
            kernel.persist(self.file.clone());
        }
    }

    /// Ends the handling of an event: delivers, copies, saves, and sends the packets.
    fn conclude(&mut self, kernel: &mut Kernel<'_>) {
        self.deliver(kernel);
        self.send_copies(kernel);
        self.send_given();
        match self.setup.features.sync {
            Sync::Always => self.save(kernel),
            later if self.unsaved && !self.has_flush_timer => {
                self.has_flush_timer = true;
                set_timer(kernel, Timer::Flush, later.every_us());
            }
            _ => {}
        }
        let ignores_disk = self.setup.has(Bug::AckBeforeSync);
        for (to, packet) in self.outbox.drain(..) {
            if ignores_disk && matches!(packet, Packet::Stored { .. }) {
                kernel.send_without_sync(to, packet);
            } else {
                kernel.send(to, packet);
            }
        }
        if self.visibility_timer_us != self.queue.next_expiry_us() {
            self.visibility_timer_us = self.queue.next_expiry_us();
            match self.visibility_timer_us.filter(|at_us| *at_us < u64::MAX) {
                Some(at_us) => {
                    set_timer(kernel, Timer::Visibility, at_us.saturating_sub(self.now_us(kernel)));
                }
                None => kernel.cancel_timer(Timer::Visibility),
            }
        }
    }

    /// Sends copies to the brokers that are to store them: one batch at a time to each, so that
    /// messages that come meanwhile go together.
    fn send_copies(&mut self, kernel: &mut Kernel<'_>) {
        if self.replication.is_complete() {
            return;
        }
        let others = NodeSet::first(self.setup.layout.brokers).without(self.setup.node);
        for node in others.minus(self.busy).iter() {
            if !self.replication.is_complete_on(node) && self.send_batch(node, self.now_us(kernel))
            {
                self.busy = self.busy.with(node);
                self.sent_us[node.index()] = self.now_us(kernel);
            }
        }
        if !self.has_retry_timer && !self.busy.is_empty() {
            self.has_retry_timer = true;
            set_timer(kernel, Timer::Retry, RETRY_US);
        }
    }

    pub(super) fn note(&self, kernel: &mut Kernel<'_>, note: Note) {
        kernel.note(|| note);
    }
}
