//! How messages move when the ring changes.
//!
//! Kafka calls this rebalancing. A broker that hears of a new ring copies each message whose
//! brokers have changed to those that are to store it now. Until that is done, a message could be
//! delivered twice, or out of the order of its group. So a new owner delivers the messages that
//! others owned before only when all other brokers have said that they have handed over what
//! belongs to it: then it is *settled*. If a broker has come back meanwhile, the owner waits with
//! its old messages too: the other one may know that they are done.

use std::rc::Rc;

use super::bug::Bug;
use super::kernel::Kernel;
use super::member::Broker;
use super::message::Packet;
use super::note::Note;
use super::old::OldRule;
use super::queue::InFlight;
use super::record::{Id, Record, State};
use super::ring::{Ring, Table};
use super::store::Entry;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::shared_map::{SharedMap, SharedSet};

impl Broker {
    /// Whether this broker can deliver a message that it owns: no other one may know that it is
    /// done, or that an earlier one of its group is not.
    pub(super) fn is_open(&self, record: &Record) -> bool {
        let was_own = |table: &Rc<Table>| {
            let places = table.places(record.content.key, record.shift);
            places.owner == self.setup.node
        };
        self.is_settled
            || !self.has_newcomers
                && self.earlier.as_ref().is_some_and(|earlier| earlier.iter().all(was_own))
            || self.setup.has(Bug::NewOwnerHurries)
    }

    /// Adopts a ring, if it is newer. `is_answer`: it comes from the keeper, which knows that this
    /// broker has restarted.
    pub(super) fn adopt(&mut self, ring: Ring, is_answer: bool, kernel: &mut Kernel<'_>) {
        let own = self.setup.node;
        let before = Rc::clone(&self.table);
        let is_old = ring.epoch <= before.ring().epoch && self.store.ring.is_some();
        // A broker that may have lost messages waits for a ring from the keeper that lists it as
        // `fresh`: under that ring the others hand over all that belongs to it.
        let is_answered = is_answer && (!self.has_lost || ring.fresh.contains(own));
        if is_old || !self.is_active && !is_answered {
            // It has come back, and its ring is still the newest.
            self.is_active |= is_old && is_answered;
            return;
        }
        self.table = Rc::new(Table::new(ring, self.seed()));
        self.append(Entry::Ring(ring));
        self.note(kernel, Note::RingChanged(ring));
        // If it has missed a ring, it does not know who owned what under that one.
        let is_next = !self.has_lost && ring.epoch == before.ring().epoch + 1;
        if std::mem::take(&mut self.is_settled) {
            self.earlier = Some(Vec::new());
        }
        self.earlier = self.earlier.take().filter(|_| is_next);
        self.earlier.iter_mut().for_each(|earlier| earlier.push(Rc::clone(&before)));
        // A broker that comes back may know that a message is done, or have an earlier one.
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

    /// Begins to copy messages to the brokers that are to store them by the new ring. If a ring was
    /// missed since `before` (`!is_next`), the others may have deleted their copies: all are sent.
    fn hand_over(&mut self, before: &Table, is_next: bool) {
        self.moving = SharedSet::default();
        let fresh = self.table.ring().fresh;
        let mut changes = Vec::new();
        for (id, record) in self.store.iter() {
            let was = before.places(record.content.key, record.shift);
            let now = self.places_of(record);
            let is_same = is_next && was == now && now.all.intersection(fresh).is_empty();
            if is_same && self.replication.missing_on(id).is_empty() {
                continue;
            }
            let is_left = self.setup.has(Bug::DedupLeftBehind) && record.state == State::Done;
            let targets = if is_left { NodeSet::EMPTY } else { self.copy_targets(now) };
            changes.push((id, targets, now.owner));
        }
        for (id, targets, owner) in changes {
            self.copy_to(id, targets, owner);
            if !targets.is_empty() {
                self.append(Entry::Unreplicated(id));
            }
        }
    }

    /// Begins to copy a message to these brokers. If its owner is among them, the message moves.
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
            if self.owns(record) && self.is_open(record) && !is_stranded {
                own.push((id, record.clone()));
            }
        }
        own.iter().for_each(|(id, record)| self.queue.add(*id, record, ordered));
    }

    /// Whether a consumer may have a message, whichever broker delivered it.
    pub(super) fn may_be_in_flight(&self, id: Id, now_us: u64) -> bool {
        self.queue.in_flight(id).is_some()
            || self.in_flight_until.get(&id).is_some_and(|until_us| *until_us > now_us)
    }

    /// After a new ring or a crash: hides the messages that consumers may still have, if this
    /// broker owns them.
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

    /// For how much longer nobody but the consumer that may have a message is to be given it, as
    /// far as this broker knows, in microseconds: a visibility timeout at most.
    pub(super) fn hidden_for_us(&self, id: Id, now_us: u64) -> u64 {
        let own = self.queue.in_flight(id).and(self.queue.hidden_until_us(id));
        let until_us = own.max(self.in_flight_until.get(&id).copied()).unwrap_or(0);
        until_us.saturating_sub(now_us).min(self.setup.features.visibility_us)
    }

    /// Another broker says that a consumer may have a message, and for how much longer nobody else
    /// is to be given it.
    pub(super) fn hide_delivered_elsewhere(
        &mut self,
        id: Id,
        hidden_for_us: u64,
        kernel: &Kernel<'_>,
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

    /// Whether a message is hidden for another broker's delivery, and for less long than is said
    /// now.
    fn is_outdated(&self, id: Id, until_us: u64) -> bool {
        self.queue.in_flight(id).is_some_and(|one| one.consumer.is_none())
            && self.queue.hidden_until_us(id) < Some(until_us)
    }

    /// Hides a message that this broker owns, and that another one has delivered.
    fn hide_until(&mut self, id: Id, until_us: u64) {
        let own = self.store.get(id).filter(|record| self.owns(record));
        let Some(record) = own.filter(|_| self.queue.hidden_until_us(id).is_none()).cloned() else {
            return;
        };
        let delivery = InFlight { consumer: None, delivery: record.deliveries };
        self.queue.hide(id, &record, until_us);
        self.queue.mark_in_flight(id, delivery);
    }

    /// The brokers that may have messages which belong here, this one included.
    pub(super) fn holders(&self) -> NodeSet {
        let ring = self.table.ring();
        ring.members.union(ring.outside)
    }

    /// Tells each broker to which everything was handed over that belongs to it.
    pub(super) fn send_given(&mut self) {
        if !self.is_active || self.handed_over_to == self.holders() {
            return;
        }
        let ring = *self.table.ring();
        for node in self.holders().minus(self.handed_over_to).iter() {
            if !self.is_moving_to(node) {
                self.handed_over_to = self.handed_over_to.with(node);
                if node != self.setup.node && ring.epoch > 1 {
                    self.send(node, Packet::Given { ring });
                }
            }
        }
    }

    /// Whether messages are still on their way to their new owner.
    fn is_moving_to(&self, node: NodeId) -> bool {
        let first = Id::FIRST;
        self.moving.range((node, first)..).next().is_some_and(|(whose, _)| *whose == node)
    }

    /// Another broker says that it has handed over all that belongs here.
    pub(super) fn receive_given(&mut self, from: NodeId, epoch: u32, kernel: &mut Kernel<'_>) {
        if epoch == self.table.ring().epoch && self.is_active {
            self.received_from = self.received_from.with(from);
            self.settle(kernel);
        }
    }

    /// Another broker asks whether this one has handed over everything: the first answer was lost.
    pub(super) fn resend_given(&mut self, to: NodeId, epoch: u32) {
        if self.is_active && epoch == self.table.ring().epoch && self.handed_over_to.contains(to) {
            let ring = *self.table.ring();
            self.send(to, Packet::Given { ring });
        }
    }

    /// Asks the brokers that have not said yet that they have handed over everything.
    pub(super) fn send_missing(&mut self, kernel: &mut Kernel<'_>) {
        self.settle(kernel);
        if self.is_active && !self.is_settled {
            let epoch = self.table.ring().epoch;
            for node in self.holders().minus(self.received_from).without(self.setup.node).iter() {
                self.send(node, Packet::Missing { epoch });
            }
        }
    }

    /// Settles, once all others have handed over what belongs here.
    fn settle(&mut self, kernel: &mut Kernel<'_>) {
        let is_over = self.is_settled || !self.is_active;
        if is_over || !self.holders().minus(self.received_from).without(self.setup.node).is_empty()
        {
            return;
        }
        (self.is_settled, self.has_newcomers) = (true, false);
        self.earlier = None;
        self.append(Entry::Settled(self.table.ring().epoch));
        self.note(kernel, Note::Settled);
        self.rebuild_queue();
    }
}
