//! Delivery: how a broker sends messages to consumers and handles their replies.
//!
//! A delivered message is hidden from other consumers until its *visibility timeout* expires, as in
//! Amazon SQS. If it is acknowledged by then, it is done; otherwise it is redelivered. Delivery is
//! thus at least once: a broker cannot tell a slow consumer or a lost acknowledgement from a crash.
//!
//! A consumer's *credit* is the number of messages that it may hold from one broker (RabbitMQ's
//! prefetch count). Each delivery takes one unit of credit. A timeout does not free that unit,
//! because a slow consumer may still hold the message. The broker frees the unit when:
//!
//! - the consumer acknowledges or rejects the delivery;
//! - the delivery has timed out or otherwise ended, and the consumer's periodic report of the
//!   messages that it holds does not list it; or
//! - the broker learns that the consumer has left or restarted.

use std::rc::Rc;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;

use super::bug::Bug;
use super::kernel::RawContext;
use super::member::{Broker, Subscription};
use super::message::Packet;
use super::note::TraceEvent;
use super::old::OldRule;
use super::queue::InFlight;
use super::record::{Content, Id, Record, State};
use super::ring::Key;
use super::store::Entry;

impl Broker {
    /// Creates or renews a subscription. `life` is the consumer's incarnation number, which rises
    /// when it restarts or rejoins. `has` lists the deliveries that it holds from this broker.
    pub(super) fn subscribe(
        &mut self,
        consumer: NodeId,
        (credit, life, has): (u32, u32, &[(Id, u32)]),
        kernel: &mut RawContext<'_>,
    ) {
        let known = self.subscriptions.iter().find(|one| one.consumer == consumer);
        // Earlier incarnation: drop the request.
        if known.is_some_and(|one| one.life > life) {
            return;
        }
        // New subscription or new incarnation: the consumer has lost any messages that it held, so
        // requeue them.
        if known.is_none_or(|one| one.life < life) {
            self.unsubscribe(consumer, kernel);
        }
        let index = self.subscriptions.iter().position(|one| one.consumer == consumer);
        let index = index.unwrap_or_else(|| {
            let new =
                Subscription { consumer, life, credit, has: Vec::new(), served: 0, delivered: 0 };
            self.subscriptions.push(new);
            self.subscriptions.len() - 1
        });
        let one = &mut self.subscriptions[index];
        one.credit = credit;
        // Replace our list of held deliveries with the consumer's. Also keep any delivery that the
        // consumer does not list and that has not timed out, because it may still be in transit.
        let queue = &self.queue;
        let is_out = |id, delivery| {
            queue.in_flight(id) == Some(InFlight { consumer: Some(consumer), delivery })
        };
        one.has.retain(|(id, delivery)| is_out(*id, *delivery) && !has.contains(&(*id, *delivery)));
        one.has.extend(has);
    }

    /// Frees the credit that a delivery occupied.
    fn release_credit(&mut self, consumer: NodeId, id: Id, delivery: u32) {
        if let Some(one) = self.subscriptions.iter_mut().find(|one| one.consumer == consumer) {
            one.has.retain(|held| *held != (id, delivery));
        }
    }

    /// Removes the subscription of a consumer that has left or restarted, and requeues its messages
    /// at once.
    pub(super) fn unsubscribe(&mut self, consumer: NodeId, kernel: &mut RawContext<'_>) {
        self.subscriptions.retain(|one| one.consumer != consumer);
        let held: Vec<Id> = self.queue.held_by(consumer).collect();
        for id in held {
            self.queue.clear_in_flight(id);
            if self.setup.has(Bug::LeaverTakesAll) {
                self.forget(id);
            } else {
                self.trace(kernel, TraceEvent::Requeued(id));
                self.requeue(id, kernel);
            }
        }
    }

    /// Delivers messages as long as one is ready and a consumer has credit.
    pub(super) fn deliver(&mut self, kernel: &mut RawContext<'_>) {
        while self.is_active
            && let Some((id, index)) = self.next_delivery(kernel.rules())
        {
            let Some(record) = self.store.get(id).cloned() else { return };
            // The limit of deliveries may have been lowered since the message was requeued.
            if self.is_exhausted(&record) {
                self.requeue(id, kernel);
                continue;
            }
            self.served += 1;
            let one = &mut self.subscriptions[index];
            one.delivered += 1;
            one.served = self.served;
            one.has.push((id, record.deliveries + 1));
            let (consumer, life) = (one.consumer, one.life);
            self.deliver_to((consumer, life), id, &record, kernel);
        }
    }

    /// Returns the next message to deliver and the index of the subscription that gets it. Among
    /// consumers with credit left, the one that holds the fewest messages wins, and ties go
    /// round-robin. No consumer gets a message that it still holds.
    fn next_delivery(&self, rules: EngineVersion) -> Option<(Id, usize)> {
        if rules.has(OldRule::SilentConsumersHaveRoom) {
            return Some((self.queue.next()?, self.least_served()?));
        }
        let has_credit = |one: &Subscription| one.has.len() < one.credit as usize;
        if !self.subscriptions.iter().any(has_credit) {
            return None;
        }
        self.queue.ready().find_map(|id| {
            let lacks = |one: &Subscription| one.has.iter().all(|(held, _)| *held != id);
            let all = self.subscriptions.iter().enumerate();
            let able = all.filter(|(_, one)| has_credit(one) && lacks(one));
            let (index, _) = able.min_by_key(|(_, one)| (one.has.len(), one.served))?;
            Some((id, index))
        })
    }

    /// Picks a subscription under [`OldRule::SilentConsumersHaveRoom`]: the one with the fewest
    /// deliveries so far. Timed-out deliveries do not count against its credit.
    fn least_served(&self) -> Option<usize> {
        let has_credit = |one: &Subscription| {
            let held = self.queue.held_by(one.consumer).take(one.credit as usize).count();
            held < one.credit as usize
        };
        let able = self.subscriptions.iter().enumerate().filter(|(_, one)| has_credit(one));
        able.min_by_key(|(_, one)| one.delivered).map(|(index, _)| index)
    }

    fn deliver_to(
        &mut self,
        (consumer, life): (NodeId, u32),
        id: Id,
        record: &Record,
        kernel: &mut RawContext<'_>,
    ) {
        let delivery = record.deliveries + 1;
        let entry = Entry::Delivered(id, delivery);
        if self.setup.has(Bug::CountInMemory) {
            self.store.apply(&entry);
        } else {
            self.append(entry);
        }

        let visible_us = self.setup.features.visibility_us;
        // The owner delivers the message to a consumer but keeps it, hidden from other consumers
        // for the visibility timeout (Amazon SQS).
        // Rule: deliver
        self.queue.hide(id, record, self.now_us(kernel) + visible_us);
        self.queue.mark_in_flight(id, InFlight { consumer: Some(consumer), delivery });
        self.record_promise((id, delivery), consumer, true, kernel);
        self.trace(kernel, TraceEvent::Delivered(id, consumer, delivery));
        let mut content = Rc::clone(&record.content);
        if self.setup.has(Bug::SlotReused)
            && let Some(other) = self.content_of_done(id)
        {
            content = other;
        }
        self.send(consumer, Packet::Deliver { id, content, delivery, visible_us, life });
        if self.setup.has(Bug::AckOnDelivery) {
            self.set_state(id, State::Done);
        }
    }

    /// Implements the planted bug `SlotReused`: returns the content of a finished message, which
    /// the broker then delivers in place of the content of `id`.
    fn content_of_done(&self, id: Id) -> Option<Rc<Content>> {
        let is_done = |(_, record): &(Id, &Record)| record.state == State::Done;
        let (other, record) = self.store.iter().find(is_done)?;
        (other != id).then(|| Rc::clone(&record.content))
    }

    /// Requeues the messages whose visibility timeout or requeue delay has expired.
    pub(super) fn expire(&mut self, kernel: &mut RawContext<'_>) {
        while let Some(id) = self.queue.expired(self.now_us(kernel)) {
            // Another broker owns the message now: leave the redelivery to it.
            let own = self.store.get(id).filter(|record| self.owns(record));
            let Some(record) = own.cloned() else {
                self.queue.drop_hidden(id);
                continue;
            };
            let in_flight = self.queue.clear_in_flight(id);
            if let Some(InFlight { consumer: Some(consumer), delivery }) = in_flight
                && self.setup.has(Bug::SilenceFreesCredit)
            {
                self.release_credit(consumer, id, delivery);
            }
            let was_in_flight = in_flight.is_some();
            if was_in_flight {
                self.trace(kernel, TraceEvent::TimedOut(id));
            }
            if was_in_flight && self.setup.has(Bug::NeverReclaimed) {
                self.queue.hide(id, &record, u64::MAX);
                continue;
            }
            // No acknowledgement has come within the visibility timeout: put the message back into
            // the queue, to be delivered again (Amazon SQS).
            // Rule: redeliver
            self.requeue(id, kernel);
            if was_in_flight
                && self.setup.has(Bug::NextAfterTimeout)
                && record.content.draft.group.is_some()
            {
                self.queue.leave_group(id, &record);
            }
        }
    }

    /// Puts a message back into the queue, or makes it a dead letter.
    fn requeue(&mut self, id: Id, kernel: &mut RawContext<'_>) {
        let Some(record) = self.store.get(id).cloned() else { return };
        // Delivery limit reached: the message becomes a dead letter (as in RabbitMQ).
        if self.is_exhausted(&record) {
            self.trace(kernel, TraceEvent::DeadLettered(id));
            // Rule: dead_letter
            return self.set_state(id, State::Dead);
        }
        // Do not requeue the message if another broker owns it now, or if `may_deliver` is false.
        // The latter happens only during a *handover*, when brokers move messages after a change of
        // the ring. Another broker may then know that the message is done. If it is not done, its
        // owner queues it again when the handover ends.
        if !self.owns(&record) || !self.may_deliver(&record) {
            return self.queue.drop_hidden(id);
        }
        let ordered = self.setup.features.ordered;
        self.queue.make_visible(id, &record, ordered);
        if self.setup.has(Bug::BackOfLine) && record.content.draft.group.is_some() {
            let turn = self.store.next_turn(self.table.ring().epoch);
            self.queue.move_to_back(id, &record, turn, ordered);
        }
    }

    /// Tells whether a message has reached the delivery limit.
    const fn is_exhausted(&self, record: &Record) -> bool {
        let limit = self.setup.features.max_deliveries;
        limit > 0 && record.deliveries >= limit
    }

    /// Tells whether this delivery is the message's latest and still in flight. It compares the
    /// consumer as well as the delivery number, if the broker knows the consumer. The number alone
    /// is not enough, because a broker that has lost its delivery count reuses numbers.
    fn is_in_flight(
        &self,
        (id, delivery): (Id, u32),
        consumer: NodeId,
        rules: EngineVersion,
    ) -> bool {
        let is_theirs = |one: InFlight| {
            one.consumer.is_none_or(|known| known == consumer)
                || rules.has(OldRule::DeliveriesByNumber)
        };
        self.queue.in_flight(id).is_some_and(|one| one.delivery == delivery && is_theirs(one))
    }

    /// Handles an acknowledgement by the consumer `by`. The sender `from` is that consumer, or a
    /// broker that forwards the acknowledgement.
    pub(super) fn ack(
        &mut self,
        from: NodeId,
        (id, delivery, key): (Id, u32, Key),
        by: NodeId,
        kernel: &mut RawContext<'_>,
    ) {
        self.release_credit(by, id, delivery);
        if !self.is_active {
            return;
        }
        let known = self.store.get(id).map(|record| (record.state, record.shift));
        let passed = || self.store.passed(id.producer(), id.number()).unwrap_or(0);
        let shift = known.map_or_else(passed, |(_, shift)| shift);
        let owner = self.places(key, shift).owner;
        if owner != self.setup.node {
            // Not the owner: forward the acknowledgement, but only if it came straight from the
            // consumer. Two brokers with different rings could otherwise forward it for ever.
            if from == by {
                self.send(owner, Packet::Ack { id, delivery, key, by });
            }
            return;
        }
        // This broker does not have the message, perhaps because it has not been handed over yet.
        // Do not answer. With `confirmed_acks`, the consumer retries.
        let Some((state, _)) = known else { return };
        if state == State::Done && self.setup.has(Bug::DoneSaidOnce) {
            return;
        }
        // An acknowledgement is valid if it is in time, if the message is done already, or if
        // `late_acks` is on.
        let in_time = self.is_in_flight((id, delivery), by, kernel.rules());
        let is_late_valid = (self.setup.features.late_acks || self.setup.has(Bug::LateAckCounts))
            && (state == State::Waiting || !kernel.rules().has(OldRule::LastAckRefused));
        let is_valid = state == State::Done || in_time || is_late_valid;

        // Late, and late acknowledgements do not count: tell the consumer, and change nothing.
        if !is_valid {
            self.trace(kernel, TraceEvent::TooLate(id));
            return self.send(by, Packet::TooLate { id });
        }
        // The consumer has acknowledged the message: only now is it done, and never delivered
        // again.
        if state != State::Done {
            // Rule: acknowledge
            self.finish(id, kernel);
            if self.setup.has(Bug::AckAllBefore) {
                let consumers = self.subscriptions.iter().map(|one| one.consumer);
                let others: Vec<Id> = consumers.flat_map(|one| self.queue.held_by(one)).collect();
                others.into_iter().for_each(|id| self.finish(id, kernel));
            }
        }
        // Confirm the acknowledgement once enough brokers store the new state.
        if self.setup.features.confirmed_acks {
            self.acks.insert(id, by);
            self.answer_clients(id);
        }
    }

    fn finish(&mut self, id: Id, kernel: &mut RawContext<'_>) {
        self.trace(kernel, TraceEvent::Done(id));
        self.set_state(id, State::Done);
    }

    /// Handles a consumer's rejection: requeues the message, after the requeue delay (the setting
    /// `rest`) if there is one.
    pub(super) fn nack(
        &mut self,
        from: NodeId,
        (id, delivery): (Id, u32),
        kernel: &mut RawContext<'_>,
    ) {
        self.release_credit(from, id, delivery);
        // Stale rejection: the message may be with another consumer by now, so leave it alone.
        if !self.is_in_flight((id, delivery), from, kernel.rules()) {
            return;
        }
        let Some(record) = self.store.get(id).cloned() else { return };
        self.queue.clear_in_flight(id);
        self.trace(kernel, TraceEvent::Requeued(id));
        if self.is_exhausted(&record) || self.setup.features.rest_us == 0 {
            return self.requeue(id, kernel);
        }
        self.queue.hide(id, &record, self.now_us(kernel) + self.setup.features.rest_us);
    }

    /// Restarts the visibility timeout of a delivery at its consumer's request.
    pub(super) fn extend(
        &mut self,
        consumer: NodeId,
        (id, delivery): (Id, u32),
        kernel: &mut RawContext<'_>,
    ) {
        // The delivery has ended: it cannot be extended.
        if !self.is_in_flight((id, delivery), consumer, kernel.rules()) {
            return;
        }
        // Only the current owner may extend the timeout. If a former owner did, the new owner would
        // not know of the extension, and would redeliver the message too soon.
        let own = self.store.get(id).filter(|record| self.owns(record));
        let Some(record) = own.cloned() else { return };
        if !self.setup.has(Bug::ExtensionIgnored) {
            let until_us = self.now_us(kernel) + self.setup.features.visibility_us;
            self.queue.hide(id, &record, until_us);
        }
        self.record_promise((id, delivery), consumer, false, kernel);
        self.send(consumer, Packet::Extended { id });
    }
}
