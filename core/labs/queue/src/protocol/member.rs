//! A broker: it stores messages, and delivers those that it owns.
//!
//! Its rules are in five files: `storing` has puts and replication, `delivering` has deliveries and
//! acknowledgements, `handover` has ring changes, `service` has the time that storing takes, and
//! this file has the shared parts.
//!
//! The *keeper* is the node that publishes the *ring*, which assigns messages to brokers. After a
//! restart or a long pause, a broker is *inactive* until the keeper has told it the newest ring.
//! After a ring change, a broker is *settled* once the other brokers have handed over all messages
//! that now belong to it.
//!
//! A node's *steady clock* is monotonic: it never jumps. *The broker's clock* is the time that
//! `Broker::now_us` returns. The *checks* are the simulator's tests of the queue's guarantees.
//!
//! At each event, the broker changes its state and appends the changes to its file. It then
//! persists the file, unless the setting `sync` delays that, and sends its packets last. The
//! simulator's kernel holds packets back until earlier writes are on disk, so no node learns of a
//! change that a crash could undo. A delayed `sync` gives up this guarantee.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::bug::Bug;
use super::kernel::{RawContext, Timer, set_timer, steady_us, uses_wall_clock};
use super::message::Packet;
use super::note::TraceEvent;
use super::old::OldRule;
use super::queue::Queue;
use super::record::{Id, Record, State};
use super::replication::Replication;
use super::ring::{Key, MAX_BROKERS, Placement, Places, Ring, Table};
use super::service::{BusyPeriods, Inbox};
use super::setting::Sync;
use super::setup::{HEARTBEAT_US, NodeConfig, RETRY_US};
use super::store::{Entry, File, Store};

/// A consumer's subscription at a broker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Subscription {
    /// The consumer.
    pub consumer: NodeId,
    /// The incarnation number with which the consumer subscribed.
    pub life: u32,
    /// The maximum number of messages that the consumer holds from this broker: RabbitMQ's prefetch
    /// count.
    pub credit: u32,
    /// The deliveries that the broker believes the consumer to hold, as message and delivery
    /// number. A timed-out delivery stays here until the consumer reports on it.
    pub has: Vec<(Id, u32)>,
    /// The broker's total number of deliveries when it last delivered to this consumer. The
    /// consumer with the lowest value has waited longest, so it wins a tie (round-robin).
    pub served: u64,
    /// The number of deliveries to this consumer, for [`OldRule::SilentConsumersHaveRoom`].
    pub delivered: u64,
}

/// A broker's promise that no other consumer receives a message for some time. It is kept for the
/// checks; no rule of the protocol reads it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Promise {
    /// The message.
    pub id: Id,
    /// The consumer.
    pub consumer: NodeId,
    /// The delivery's number, from 1.
    pub delivery: u32,
    /// True for a delivery, false for an extension.
    pub is_new: bool,
    /// The time of the promise, in microseconds on the broker's steady clock.
    pub now_us: u64,
    /// The end of the promise, on the same clock.
    pub until_us: u64,
}

/// A broker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Broker {
    pub(super) setup: NodeConfig,
    pub(super) file: File,
    pub(super) store: Store,
    /// Whether the file has entries that must still be persisted.
    unsaved: bool,
    /// Whether the flush timer is set.
    pub(super) has_flush_timer: bool,
    /// The incarnation number. It rises at each restart and after a long pause.
    life: u32,
    /// The time of the last start, in microseconds on the broker's clock.
    pub(super) began_us: u64,
    /// The time of the last start, in microseconds on the broker's steady clock.
    began_steady_us: u64,
    /// The time of the last heartbeat, in microseconds on the broker's clock.
    heartbeat_us: u64,
    /// Whether the broker may have lost messages that others rely on.
    pub(super) has_lost: bool,
    /// Whether the broker serves requests: it knows the newest ring and has lost nothing.
    pub(super) is_active: bool,
    pub(super) table: Rc<Table>,
    /// Whether another broker may have joined or returned since this broker was last settled.
    pub(super) has_newcomers: bool,
    /// The placement tables of the earlier rings, starting with the ring under which the broker was
    /// last settled. `may_deliver` uses them to find the messages that the broker has owned all
    /// along. `None` if the broker is settled, or has restarted or missed a ring since it last was.
    pub(super) earlier_tables: Option<Vec<Rc<Table>>>,
    /// Whether the broker has all messages that belong to it.
    pub(super) is_settled: bool,
    /// The brokers that have finished their handover to this broker under the current ring.
    pub(super) received_from: NodeSet,
    /// The brokers to which this broker has finished its handover under the current ring.
    pub(super) handed_over_to: NodeSet,
    /// The messages that are being handed over, each with the owner that has yet to confirm it.
    pub(super) moving: SharedSet<(NodeId, Id)>,
    /// The messages that a consumer may still hold. Another broker delivered them, or this broker
    /// did before a restart or a ring change. Each maps to the end of its visibility timeout, in
    /// microseconds on the broker's clock.
    pub(super) in_flight_until: SharedMap<Id, u64>,
    pub(super) queue: Queue,
    pub(super) replication: Replication,
    /// The brokers that were sent copies, and have not answered.
    pub(super) busy: NodeSet,
    /// The number of batches of copies sent to each broker.
    pub(super) batches_sent: [u32; MAX_BROKERS],
    /// The time of the last batch to each broker, in microseconds on this broker's clock.
    sent_us: [u64; MAX_BROKERS],
    /// Whether the timer for resending batches is set.
    has_retry_timer: bool,
    /// Messages whose producers wait to hear that they are stored.
    pub(super) puts: SharedSet<Id>,
    /// Consumers that wait to hear that a message is done.
    pub(super) acks: SharedMap<Id, NodeId>,
    pub(super) subscriptions: Vec<Subscription>,
    /// The number of deliveries so far.
    pub(super) served: u64,
    /// The last known queue length of each broker.
    pub(super) loads: [u32; MAX_BROKERS],
    /// The packets to send at the end of the event; empty between two events.
    outbox: Vec<(NodeId, Packet)>,
    promises: SharedList<Promise>,
    /// The expiry of the timer for hidden messages, in microseconds on the broker's clock.
    pub(super) visibility_timer_us: Option<u64>,
    pub(super) inbox: Inbox,
    pub(super) busy_periods: BusyPeriods,
}

impl Broker {
    /// Creates a broker with an empty disk.
    #[must_use]
    pub fn new(setup: NodeConfig) -> Self {
        Self::with(setup, File::default(), 0, SharedList::default())
    }

    fn with(setup: NodeConfig, file: File, life: u32, promises: SharedList<Promise>) -> Self {
        let store = Store::read(&file);
        // A broker that restarts with an empty disk does not know the current ring, so it uses
        // epoch (ring version) 0. At its first start, a broker has the initial ring, of epoch 1.
        let epoch = u32::from(life == 0);
        let ring = store.ring.unwrap_or(Ring { epoch, ..setup.first_ring() });
        let mut new = Self {
            setup,
            unsaved: false,
            has_flush_timer: false,
            life,
            began_us: 0,
            began_steady_us: 0,
            heartbeat_us: 0,
            has_lost: false,
            is_active: false,
            table: Rc::new(Table::new(ring, 0)),
            earlier_tables: None,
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
            inbox: Inbox::default(),
            busy_periods: BusyPeriods::default(),
            file,
            store,
        };
        new.compute_ring();
        new
    }

    /// Returns the broker after a crash. Its promises are kept for the checks, and its busy periods
    /// for the metrics.
    pub(super) fn recovered(&self, file: File) -> Self {
        let new = Self::with(self.setup, file, self.life + 1, self.promises.clone());
        Self { busy_periods: self.busy_periods.clone(), ..new }
    }

    /// Recomputes the placement table, which a planted bug may change.
    pub(super) fn compute_ring(&mut self) {
        self.table = Rc::new(Table::new(*self.table.ring(), self.seed()));
    }

    /// Returns the seed for the ring's points. All brokers use 0 unless a bug is planted.
    pub(super) fn seed(&self) -> u64 {
        if self.setup.has(Bug::OwnHashSeed) { (1 + u64::from(self.setup.node.0)) << 56 } else { 0 }
    }

    /// Returns the node's identity and current settings.
    #[must_use]
    pub const fn setup(&self) -> &NodeConfig {
        &self.setup
    }

    /// Returns the number of entries in the file. The last ones may not be on disk yet.
    #[must_use]
    pub fn written(&self) -> usize {
        self.file.len()
    }

    /// Returns the file's entries from index `from`, whether or not they are on disk.
    pub fn entries(&self, from: usize) -> impl Iterator<Item = &Entry> {
        (from..self.file.len()).filter_map(|index| self.file.get(index))
    }

    /// Returns the number of messages with unconfirmed copies.
    #[must_use]
    pub const fn uncopied(&self) -> usize {
        self.replication.count()
    }

    /// Tells whether another broker has yet to confirm a copy of a message.
    #[must_use]
    pub fn is_copying(&self, id: Id) -> bool {
        !self.replication.missing_on(id).is_empty()
    }

    /// Returns the nodes that this broker waits for before it can deliver all its messages. An
    /// inactive broker waits for the keeper. An active one waits for the brokers that have not
    /// finished their handover to it.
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

    /// Returns the broker's store.
    #[must_use]
    pub const fn store(&self) -> &Store {
        &self.store
    }

    /// Returns the placement table of the broker's ring.
    #[must_use]
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// Tells whether the broker is active and has all messages that belong to it.
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        self.is_active && self.is_settled
    }

    /// Returns the queue of messages that the broker may deliver.
    #[must_use]
    pub const fn queue(&self) -> &Queue {
        &self.queue
    }

    /// Returns the consumers that are subscribed.
    #[must_use]
    pub fn subscriptions(&self) -> &[Subscription] {
        &self.subscriptions
    }

    /// Returns the broker's promises to consumers.
    #[must_use]
    pub const fn promises(&self) -> &SharedList<Promise> {
        &self.promises
    }

    /// Returns the time on the broker's clock, in microseconds. This is the wall-clock time at the
    /// last start, plus the time that has passed on the steady clock since. A jump of the wall
    /// clock therefore changes no duration.
    pub(super) fn now_us(&self, kernel: &RawContext<'_>) -> u64 {
        if uses_wall_clock(kernel) {
            return kernel.now_us();
        }
        self.clock_us(kernel.steady_now_us())
    }

    /// Converts a reading of the node's steady clock to the broker's clock, in microseconds.
    #[must_use]
    pub const fn clock_us(&self, steady_us: u64) -> u64 {
        self.began_us + steady_us.saturating_sub(self.began_steady_us)
    }

    /// Returns the brokers that a message belongs to.
    pub(super) fn places(&self, key: Key, shift: u8) -> Places {
        if self.setup.has(Bug::ModuloPlacement) {
            return self.table.places_by(Placement::Modulo, key, shift);
        }
        self.table.places(key, shift)
    }

    pub(super) fn places_of(&self, record: &Record) -> Places {
        self.places(record.content.key, record.shift)
    }

    /// Tells whether this broker is to deliver a message, by the ring that it knows.
    #[must_use]
    pub fn owns(&self, record: &Record) -> bool {
        self.places_of(record).owner == self.setup.node
    }

    /// Appends an entry to the file, which is sent to the disk at the end of the event, or later if
    /// the setting `sync` says so.
    pub(super) fn append(&mut self, entry: Entry) {
        self.append_lazily(entry);
        self.unsaved = true;
    }

    /// Appends an entry that no other node relies on. It reaches the disk with the next write.
    pub(super) fn append_lazily(&mut self, entry: Entry) {
        self.store.apply(&entry);
        self.file.push(entry);
    }

    /// Sends a packet at the end of the event.
    pub(super) fn send(&mut self, to: NodeId, packet: Packet) {
        self.outbox.push((to, packet));
    }

    /// Records, for the checks, that no other consumer gets a message before its visibility timeout
    /// expires.
    pub(super) fn record_promise(
        &mut self,
        (id, delivery): (Id, u32),
        consumer: NodeId,
        is_new: bool,
        kernel: &RawContext<'_>,
    ) {
        let now_us = steady_us(kernel);
        let until_us = now_us + self.setup.features.visibility_us;
        self.promises.push(Promise { id, consumer, delivery, is_new, now_us, until_us });
    }

    pub(super) fn start(&mut self, kernel: &mut RawContext<'_>) {
        (self.began_us, self.began_steady_us) = (kernel.now_us(), kernel.steady_now_us());
        if !uses_wall_clock(kernel) {
            // The wall clock may have been set back while the broker was down. So start no earlier
            // than the time at which this broker accepted its latest stored message.
            let own = self.store.iter().filter(|(_, record)| record.by == self.setup.node);
            let latest_us = own.map(|(_, record)| record.taken_us).max();
            self.began_us = self.began_us.max(latest_us.unwrap_or(0));
        }
        self.heartbeat_us = self.began_us;
        if self.life == 0 {
            // First start: all brokers know the initial ring, and there is nothing to hand over.
            let ring = *self.table.ring();
            self.append(Entry::Ring(ring));
            self.append(Entry::Settled(ring.epoch));
            (self.is_active, self.is_settled) = (true, true);
        } else {
            // Restart. The ring may have changed, so the broker stays inactive until the keeper
            // answers. The broker may also have lost messages that it had confirmed, if its disk is
            // empty or the setting `sync` delayed its writes.
            self.has_lost = self.store.ring.is_none() || self.synced_before(kernel) != Sync::Always;
            self.is_active = !self.has_lost && self.trusts_old_ring(kernel);
            // Rule: restart
            self.restore(kernel);
        }
        self.send_heartbeat();
        set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
        self.after_event(kernel);
    }

    /// Returns the value that the setting `sync` had before the crash. The user may have changed
    /// the setting while the broker was down.
    fn synced_before(&self, kernel: &RawContext<'_>) -> Sync {
        let is_old = kernel.rules().has(OldRule::PresentSyncCounts);
        if is_old { self.setup.features.sync } else { self.setup.followed.sync }
    }

    /// Tells whether a returning broker becomes active at once, with its old ring.
    fn trusts_old_ring(&self, kernel: &RawContext<'_>) -> bool {
        self.setup.has(Bug::OldRingTrusted) || kernel.rules().has(OldRule::OldRingTrusted)
    }

    /// Detects a pause so long that the keeper may have removed this broker from the ring. The
    /// broker then becomes inactive and asks the keeper for the ring, as it does after a crash.
    fn detect_long_pause(&mut self, kernel: &RawContext<'_>) {
        let silent_us = self.now_us(kernel).saturating_sub(self.heartbeat_us);
        let patience_us = self.setup.features.grace_us + 2 * HEARTBEAT_US;
        if silent_us > patience_us && self.is_active && !self.trusts_old_ring(kernel) {
            self.is_active = false;
            self.life += 1;
            self.heartbeat_us = self.now_us(kernel);
            self.send_heartbeat();
        }
    }

    /// Resumes the replication and the deliveries that were unfinished at the crash.
    fn restore(&mut self, kernel: &mut RawContext<'_>) {
        let until_us = self.now_us(kernel) + self.setup.features.visibility_us;
        let until_us = if self.setup.has(Bug::TimersLost) { u64::MAX } else { until_us };
        let mut unreplicated = Vec::new();
        for (id, record) in self.store.iter() {
            if !record.is_replicated {
                let places = self.places_of(record);
                unreplicated.push((id, self.copy_targets(places), places.owner));
            }
            // A consumer may hold the message. The delivery time is not on disk, so wait for a full
            // visibility timeout.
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

    pub(super) fn receive(&mut self, from: NodeId, packet: Packet, kernel: &mut RawContext<'_>) {
        self.detect_long_pause(kernel);
        if self.work_us(&packet) > 0 {
            self.await_service(from, packet, kernel);
        } else {
            self.handle(from, packet, kernel);
        }
        self.after_event(kernel);
    }

    /// Handles a packet that needs no service, or has had it.
    pub(super) fn handle(&mut self, from: NodeId, packet: Packet, kernel: &mut RawContext<'_>) {
        match packet {
            Packet::Put { content, attempt, passing } => {
                // A put that a full broker has passed on also reports that broker's load.
                if passing.shift > 0 {
                    self.loads[from.index()] = passing.load;
                }
                self.put(&content, attempt, passing, kernel);
            }
            Packet::Copy { ring, number, replicas } => {
                // A newer ring is adopted from any packet that carries one.
                self.adopt(ring, false, kernel);
                if ring.epoch == self.table.ring().epoch {
                    self.store_copies(from, number, &replicas, kernel);
                } else if self.is_active {
                    // The copies were sent under an older ring, so drop them: the sender may since
                    // have declared its handover complete under the new ring. Reply with our ring,
                    // so that the sender can catch up.
                    let (ring, loads) = (*self.table.ring(), self.loads.into());
                    self.send(from, Packet::Ring { ring, life: 0, loads });
                }
            }
            Packet::Copied { epoch, number, held } => {
                // Only the reply to the latest batch releases the next one. If a duplicate reply
                // triggered another send, duplicates would multiply without end: the Sorcerer's
                // Apprentice Syndrome of TFTP (RFC 1123 §4.2.3.1).
                if number + 1 == self.batches_sent[from.index()] {
                    self.busy = self.busy.without(from);
                }
                self.receive_copied(from, (epoch, &held), kernel);
            }
            Packet::Subscribe { credit, life, has } => {
                self.subscribe(from, (credit, life, &has), kernel);
            }
            Packet::Unsubscribe { life } => {
                // Ignore the packet unless its incarnation number is that of the subscription.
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
    }

    /// Repeats an inactive broker's request for the ring when the connection to the keeper opens,
    /// because any request sent while the connection was down is lost.
    pub(super) fn connected(&mut self, peer: NodeId, kernel: &mut RawContext<'_>) {
        let asks = !self.is_active && !kernel.rules().has(OldRule::OldRingTrusted);
        if asks && peer == self.setup.layout.keeper() {
            self.send_heartbeat();
            self.after_event(kernel);
        }
    }

    /// Stops delivering to a disconnected consumer until it subscribes again. The messages that the
    /// consumer holds are not requeued, because it may still be processing them.
    pub(super) fn disconnected(&mut self, peer: NodeId) {
        let lost = self.subscriptions.iter_mut().filter(|one| one.consumer == peer);
        lost.for_each(|one| one.credit = 0);
    }

    pub(super) fn timeout(&mut self, timer: Timer, kernel: &mut RawContext<'_>) {
        self.detect_long_pause(kernel);
        match timer {
            Timer::Heartbeat => {
                self.heartbeat_us = self.now_us(kernel);
                self.send_heartbeat();
                self.send_missing(kernel);
                set_timer(kernel, Timer::Heartbeat, HEARTBEAT_US);
            }
            Timer::Retry => {
                // A batch or its reply may be lost. Clear `busy` for each broker that has not
                // answered within `RETRY_US`, so that `after_event` sends to it again.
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
            Timer::Work => self.end_service(kernel),
            _ => {}
        }
        self.after_event(kernel);
    }

    /// Sends a heartbeat to the keeper.
    fn send_heartbeat(&mut self) {
        // Epoch 0 tells the keeper that this broker may have lost messages.
        let epoch = if self.has_lost { 0 } else { self.table.ring().epoch };
        let (load, asks) = (self.queue.len(), !self.is_active && !self.has_lost);
        let beat = Packet::Heartbeat { epoch, life: self.life, load, asks };
        self.send(self.setup.layout.keeper(), beat);
    }

    fn save(&mut self, kernel: &mut RawContext<'_>) {
        if std::mem::take(&mut self.unsaved) {
            // Put the messages and their states on disk. Later packets wait until they are there.
            // Rule: persist
            kernel.persist(self.file.clone());
        }
    }

    /// Ends the handling of an event: delivers, copies, saves, and sends the packets.
    fn after_event(&mut self, kernel: &mut RawContext<'_>) {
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

    /// Sends unconfirmed copies. At most one batch to each broker is unanswered at a time, so
    /// messages that arrive meanwhile share the next batch.
    fn send_copies(&mut self, kernel: &mut RawContext<'_>) {
        if self.replication.is_complete() {
            return;
        }
        let others = NodeSet::first(self.setup.layout.brokers).without(self.setup.node);
        for node in others.minus(self.busy).iter() {
            if !self.replication.is_complete_on(node) && self.send_batch(node, kernel) {
                self.busy = self.busy.with(node);
                self.sent_us[node.index()] = self.now_us(kernel);
            }
        }
        if !self.has_retry_timer && !self.busy.is_empty() {
            self.has_retry_timer = true;
            set_timer(kernel, Timer::Retry, RETRY_US);
        }
    }

    pub(super) fn trace(&self, kernel: &mut RawContext<'_>, note: TraceEvent) {
        kernel.trace(|| note);
    }
}
