//! Handover: moving messages between brokers when the ring changes.
//!
//! Kafka calls this rebalancing. When a broker learns of a new ring, some messages belong to
//! different brokers than before. The broker copies each of these messages to its new brokers.
//!
//! During this *handover*, a message could be delivered twice or out of its group's order. A new
//! owner therefore waits until all other brokers have finished their handover to it. It is then
//! *settled*, and delivers the messages that it has taken over.
//!
//! Meanwhile, the owner normally keeps delivering the messages that it owned before. It holds these
//! back too if a broker has joined or returned, because that broker may know that they are done.
//!
//! The *keeper* is the node that publishes the rings. It numbers them by *epoch*.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::bug::Bug;
use super::kernel::RawContext;
use super::member::Broker;
use super::message::Packet;
use super::note::TraceEvent;
use super::old::OldRule;
use super::queue::InFlight;
use super::record::{Id, Record, State};
use super::ring::{Ring, Table};
use super::store::Entry;

impl Broker {
    /// Tells whether this broker may deliver a message that it owns. It must wait while another
    /// broker might know that the message is done, or might hold an earlier, unfinished message of
    /// the same group.
    pub(super) fn may_deliver(&self, record: &Record) -> bool {
        // A settled broker may deliver. Any other broker may deliver only if two conditions hold
        // since it was last settled: no broker has joined or returned, and it has owned this
        // message under every ring.
        let was_own = |table: &Rc<Table>| {
            let places = table.places(record.content.key, record.shift);
            places.owner == self.setup.node
        };
        self.is_settled
            || !self.has_newcomers
                && self
                    .earlier_tables
                    .as_ref()
                    .is_some_and(|earlier_tables| earlier_tables.iter().all(was_own))
            || self.setup.has(Bug::NewOwnerHurries)
    }

    /// Adopts `ring` if it is newer.
    ///
    /// `is_answer` is true if the keeper sent the ring after hearing from this broker's current
    /// incarnation. Such a ring cannot date from before the broker's last restart or long pause. An
    /// inactive broker accepts no other ring.
    pub(super) fn adopt(&mut self, ring: Ring, is_answer: bool, kernel: &mut RawContext<'_>) {
        let own = self.setup.node;
        let before = Rc::clone(&self.table);
        let is_old = ring.epoch <= before.ring().epoch && self.store.ring.is_some();
        // A broker that may have lost messages waits for a ring from the keeper that lists it as
        // `fresh`. Under such a ring, the other brokers resend every message that it should store.
        let is_answered = is_answer && (!self.has_lost || ring.fresh.contains(own));
        if is_old || !self.is_active && !is_answered {
            // Keep the current ring. If the keeper's answer shows that it is still the newest, a
            // returning broker becomes active.
            self.is_active |= is_old && is_answered;
            return;
        }
        self.table = Rc::new(Table::new(ring, self.seed()));
        self.append(Entry::Ring(ring));
        self.trace(kernel, TraceEvent::RingChanged(ring));
        // A broker that has missed a ring does not know who owned which messages under it.
        let is_next = !self.has_lost && ring.epoch == before.ring().epoch + 1;
        if std::mem::take(&mut self.is_settled) {
            self.earlier_tables = Some(Vec::new());
        }
        self.earlier_tables = self.earlier_tables.take().filter(|_| is_next);
        self.earlier_tables
            .iter_mut()
            .for_each(|earlier_tables| earlier_tables.push(Rc::clone(&before)));
        // Record whether a broker may have joined or returned. Such a broker may know that a
        // message is done, or may hold an earlier message of the same group.
        let known = before.ring().members.union(before.ring().outside);
        self.has_newcomers |= !is_next || !self.holders().minus(known).is_empty();
        (self.is_active, self.has_lost) = (true, false);
        self.is_settled = false;
        self.received_from = NodeSet::of(own);
        (self.handed_over_to, self.busy) = (NodeSet::EMPTY, NodeSet::EMPTY);
        self.restore_in_flight(self.now_us(kernel));
        self.hand_over(&before, is_next);
        self.rebuild_queue();
        self.settle(kernel);
    }

    /// Starts copying messages to their brokers under the new ring. `is_next` is false if this
    /// broker may have missed a ring since `before`. It then sends all its messages, because the
    /// other brokers may have deleted their copies under the missed ring.
    fn hand_over(&mut self, before: &Table, is_next: bool) {
        self.moving = SharedSet::default();
        let fresh = self.table.ring().fresh;
        let mut changes = Vec::new();
        for (id, record) in self.store.iter() {
            let was = before.places(record.content.key, record.shift);
            let now = self.places_of(record);
            let is_same = is_next && was == now && now.all.intersection(fresh).is_empty();
            // Same brokers as before, and all of them have the message: there is nothing to copy.
            if is_same && self.replication.missing_on(id).is_empty() {
                continue;
            }
            if self.setup.has(Bug::DedupLeftBehind) && record.state == State::Done {
                changes.push((id, NodeSet::EMPTY, now.owner));
                continue;
            }
            // The new ring gives the message other brokers: copy it to them (Karger et al., 1997).
            // Rule: rebalance, with walk
            changes.push((id, self.copy_targets(now), now.owner));
        }
        for (id, targets, owner) in changes {
            self.copy_to(id, targets, owner);
            if !targets.is_empty() {
                self.append(Entry::Unreplicated(id));
            }
        }
    }

    /// Starts copying a message to `targets`. If they include its owner, the copy is part of the
    /// handover.
    pub(super) fn copy_to(&mut self, id: Id, targets: NodeSet, owner: NodeId) {
        self.replication.set(id, targets);
        if targets.contains(owner) {
            self.moving.insert((owner, id));
        }
    }

    /// Fills the queue with the messages that this broker can deliver.
    pub(super) fn rebuild_queue(&mut self) {
        self.queue.clear();
        let ordered = self.setup.features.ordered;
        let members = self.table.ring().members;
        let mut own = Vec::new();
        for (id, record) in self.store.iter().filter(|(_, record)| record.state == State::Waiting) {
            let is_stranded = self.setup.has(Bug::Stranded) && !members.contains(record.by);
            if self.owns(record) && self.may_deliver(record) && !is_stranded {
                own.push((id, record.clone()));
            }
        }
        own.iter().for_each(|(id, record)| self.queue.add(*id, record, ordered));
    }

    /// Tells whether a consumer may hold a message, whichever broker delivered it.
    pub(super) fn may_be_in_flight(&self, id: Id, now_us: u64) -> bool {
        self.queue.in_flight(id).is_some()
            || self.in_flight_until.get(&id).is_some_and(|until_us| *until_us > now_us)
    }

    /// Hides the owned messages that consumers may still hold after a ring change or a crash.
    pub(super) fn restore_in_flight(&mut self, now_us: u64) {
        let until_us = |id: Id| {
            let own = self.queue.in_flight(id).and(self.queue.hidden_until_us(id));
            own.max(self.in_flight_until.get(&id).copied()).filter(|until_us| *until_us > now_us)
        };
        let waiting = self.store.iter().filter(|(_, record)| record.state == State::Waiting);
        let in_flight: Vec<(Id, u64)> =
            waiting.filter_map(|(id, _)| Some((id, until_us(id)?))).collect();
        self.in_flight_until = SharedMap::default();
        for (id, until_us) in in_flight {
            self.in_flight_until.insert(id, until_us);
            self.hide_until(id, until_us);
        }
    }

    /// Returns the time left until a message's visibility timeout expires, in microseconds, as far
    /// as this broker knows. It is at most one full timeout.
    pub(super) fn hidden_for_us(&self, id: Id, now_us: u64) -> u64 {
        let own = self.queue.in_flight(id).and(self.queue.hidden_until_us(id));
        let until_us = own.max(self.in_flight_until.get(&id).copied()).unwrap_or(0);
        until_us.saturating_sub(now_us).min(self.setup.features.visibility_us)
    }

    /// Hides a message because another broker reports that a consumer may hold it. `hidden_for_us`
    /// is the time left of its visibility timeout, according to that broker.
    pub(super) fn hide_delivered_elsewhere(
        &mut self,
        id: Id,
        hidden_for_us: u64,
        kernel: &RawContext<'_>,
    ) {
        let now_us = self.now_us(kernel);
        let until_us = if kernel.rules().has(OldRule::NewsBeginsAnew) {
            now_us + self.setup.features.visibility_us
        } else {
            let known_us = self.in_flight_until.get(&id).copied().unwrap_or(0);
            known_us.max(now_us + hidden_for_us)
        };
        self.in_flight_until.insert(id, until_us);
        if self.is_outdated(id, until_us) && !kernel.rules().has(OldRule::FirstNewsCounts) {
            self.queue.drop_hidden(id);
        }
        self.hide_until(id, until_us);
    }

    /// Tells whether a message is hidden for a delivery to an unknown consumer, and would become
    /// visible before `until_us`.
    fn is_outdated(&self, id: Id, until_us: u64) -> bool {
        self.queue.in_flight(id).is_some_and(|one| one.consumer.is_none())
            && self.queue.hidden_until_us(id) < Some(until_us)
    }

    /// Hides a message that an unknown consumer may hold. Does nothing if this broker does not own
    /// the message, or has hidden it already.
    fn hide_until(&mut self, id: Id, until_us: u64) {
        let own = self.store.get(id).filter(|record| self.owns(record));
        let Some(record) = own.filter(|_| self.queue.hidden_until_us(id).is_none()).cloned() else {
            return;
        };
        let delivery = InFlight { consumer: None, delivery: record.deliveries };
        self.queue.hide(id, &record, until_us);
        self.queue.mark_in_flight(id, delivery);
    }

    /// Returns the brokers that may have messages to hand over, including this one.
    pub(super) fn holders(&self) -> NodeSet {
        let ring = self.table.ring();
        ring.members.union(ring.outside)
    }

    /// Sends `Given` ("my handover to you is complete") to each broker that has confirmed all
    /// messages handed over to it. Each broker is told once per ring, unless it asks again.
    pub(super) fn send_given(&mut self) {
        if !self.is_active || self.handed_over_to == self.holders() {
            return;
        }
        let ring = *self.table.ring();
        for node in self.holders().minus(self.handed_over_to).iter() {
            if !self.is_moving_to(node) {
                self.handed_over_to = self.handed_over_to.with(node);
                // The initial ring, of epoch 1, has no handover.
                if node != self.setup.node && ring.epoch > 1 {
                    self.send(node, Packet::Given { ring });
                }
            }
        }
    }

    /// Tells whether messages are still being handed over to `node`.
    fn is_moving_to(&self, node: NodeId) -> bool {
        let first = Id::FIRST;
        self.moving.range((node, first)..).next().is_some_and(|(whose, _)| *whose == node)
    }

    /// Records that `from` has finished its handover to this broker.
    pub(super) fn receive_given(&mut self, from: NodeId, epoch: u32, kernel: &mut RawContext<'_>) {
        if epoch == self.table.ring().epoch && self.is_active {
            self.received_from = self.received_from.with(from);
            self.settle(kernel);
        }
    }

    /// Repeats `Given` for a broker that has not received it.
    pub(super) fn resend_given(&mut self, to: NodeId, epoch: u32) {
        if self.is_active && epoch == self.table.ring().epoch && self.handed_over_to.contains(to) {
            let ring = *self.table.ring();
            self.send(to, Packet::Given { ring });
        }
    }

    /// Asks for `Given` from the brokers that have not sent it yet.
    pub(super) fn send_missing(&mut self, kernel: &mut RawContext<'_>) {
        self.settle(kernel);
        if self.is_active && !self.is_settled {
            let epoch = self.table.ring().epoch;
            for node in self.holders().minus(self.received_from).without(self.setup.node).iter() {
                self.send(node, Packet::Missing { epoch });
            }
        }
    }

    /// Becomes settled once all other brokers have finished their handover to this one.
    fn settle(&mut self, kernel: &mut RawContext<'_>) {
        let is_over = self.is_settled || !self.is_active;
        if is_over || !self.holders().minus(self.received_from).without(self.setup.node).is_empty()
        {
            return;
        }
        (self.is_settled, self.has_newcomers) = (true, false);
        self.earlier_tables = None;
        self.append(Entry::Settled(self.table.ring().epoch));
        self.trace(kernel, TraceEvent::Settled);
        self.rebuild_queue();
    }
}
