//! Checks of each broker's ring and deliveries.

use std::rc::Rc;

use lockstep_framework::check::{Assumption, Now};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::old::OldRule::SettingsUnheard;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::shared_map::SharedMap;
use lockstep_kernel::world::World;

use super::QueueMonitor;
use super::clients::Delivery;
use super::lending::Lender;
use crate::checks::QueueCheck;
use crate::checks::message::Message;
use crate::protocol::member::{Broker, Promise};
use crate::protocol::record::{Id, State, Turn};
use crate::protocol::ring::{Key, MAX_BROKERS, Table};
use crate::protocol::setting::Sync;

/// The record of deliveries, and of the ring that each broker uses.
#[derive(Clone, Debug, Default)]
pub(super) struct Deliveries {
    /// Each broker's number of deliveries of each message.
    pub(super) counts: [SharedMap<Id, u32>; MAX_BROKERS],
    /// Each broker's latest promise about each message.
    pub(super) promises: [SharedMap<Id, Promise>; MAX_BROKERS],
    /// The first table fingerprint observed in each epoch.
    pub(super) fingerprints: SharedMap<u32, u64>,
}

impl QueueMonitor {
    pub(super) fn observe_broker<P: Process>(
        &mut self,
        id: NodeId,
        broker: &Broker,
        world: &World<P>,
        now: Now,
    ) {
        let ring = *broker.table().ring();
        let (is_up, newest) = (world.node(id).up, self.newest_epoch());
        let disk = &mut self.disks[id.index()];
        if is_up && !std::mem::replace(&mut disk.was_up, is_up) {
            disk.up_since = newest;
        }
        disk.was_up = is_up;
        if disk.ring != Some(ring) && ring.epoch > 0 {
            disk.ring = Some(ring);
            disk.table = Some(Rc::new(Table::new(ring, 0)));
            self.learn_ring(ring, now);
            self.compare_rings(id, broker, now);
        }
        let now_us = world.node(id).clock.steady_us(world.now_us());
        self.check_answer(broker, now);
        if self.conditions.was_bounded && !self.conditions.is_late {
            self.disks[id.index()].count_finishing(broker);
        }
        let from = self.disks[id.index()].promises;
        self.disks[id.index()].promises = broker.promises().len();
        for place in from..broker.promises().len() {
            if let Some(promise) = broker.promises().get(place) {
                self.observe_promise(id, broker, *promise, now);
                self.lend((broker, now_us), *promise, now);
            }
        }
        self.conditions.has_crashed |= !world.node(id).up;
        if self.conditions.is_late {
            self.hear(id, broker, now_us, now);
            self.check_sync(id, now_us, world);
        }
        self.count_deliveries(id, world.node(id).up, now);
    }

    /// Counts the deliveries that have left a broker. One that was not on disk at a crash never
    /// left.
    pub(super) fn count_deliveries(&mut self, node: NodeId, is_up: bool, now: Now) {
        let is_late = self.conditions.features.sync != Sync::Always;
        while let Some(id) = self.disks[node.index()].left(is_late) {
            let deliveries = &mut self.deliveries.counts[node.index()];
            let count = deliveries.get(&id).copied().unwrap_or(0) + 1;
            deliveries.insert(id, count);
            if count > self.conditions.max_deliveries {
                self.fail(
                    self.own_loss_excuse(node),
                    QueueCheck::DeliveriesLimited,
                    vec![node],
                    id,
                    now,
                );
            }
        }
        // A broker that is down is observed for each packet that it misses, and a sweep reads the
        // whole backlog.
        if !std::mem::replace(&mut self.disks[node.index()].is_swept, !is_up) && !is_up {
            self.forget_unstored(node);
            self.forget_promises(node);
        }
        if !is_up {
            self.disks[node.index()].leaving.clear();
            self.lending.lenders[node.index()] = Lender::down(now.moment.time_us);
        }
    }

    /// Drops a crashed broker's promises about messages that are not on its disk.
    pub(super) fn forget_promises(&mut self, node: NodeId) {
        let has = |id: &Id| self.messages.get(id).is_some_and(|one| one.disks.contains(node));
        let promises = &mut self.deliveries.promises[node.index()];
        let gone: Vec<Id> = promises.keys().copied().filter(|id| !has(id)).collect();
        gone.into_iter().for_each(|id| {
            promises.remove(&id);
        });
    }

    /// Applies a changed visibility timeout to the outstanding promises. Under the old rule, only a
    /// shorter timeout applies.
    pub(super) fn shift_promises<P: Process>(&mut self, world: &World<P>) {
        let follows = !world.surroundings().rules.has(SettingsUnheard);
        for (promises, node) in self.deliveries.promises.iter_mut().zip(world.nodes()) {
            let now_us = node.clock.steady_us(world.now_us());
            for (id, promise) in promises.clone().iter() {
                let until_us = promise.now_us + self.conditions.features.visibility_us;
                if until_us < promise.until_us || follows && now_us < promise.until_us {
                    promises.insert(*id, Promise { until_us, ..*promise });
                }
            }
        }
    }

    pub(super) fn compare_rings(&mut self, id: NodeId, broker: &Broker, now: Now) {
        let (epoch, own) = (broker.table().ring().epoch, broker.table().fingerprint());
        match self.deliveries.fingerprints.get(&epoch) {
            None => {
                self.deliveries.fingerprints.insert(epoch, own);
            }
            Some(first) if *first != own => {
                let place = (Some(u64::from(epoch)), None);
                let missing = self.rings.has_reused_epoch.then_some(Assumption::DisksDestroyed);
                self.findings.fail_unless(missing, QueueCheck::OneRing, vec![id], place, now);
            }
            Some(_) => {}
        }
    }

    /// Checks a delivery or an extension against earlier promises and the order of its group.
    pub(super) fn observe_promise(
        &mut self,
        node: NodeId,
        broker: &Broker,
        promise: Promise,
        now: Now,
    ) {
        let id = promise.id;
        let before = self.deliveries.promises[node.index()].insert(id, promise);
        if !promise.is_new {
            return;
        }
        self.disks[node.index()].leaving.push((broker.written(), id));
        // The broker may deliver a message before it is on disk; the packet leaves only afterwards.
        if !self.messages.contains_key(&id)
            && let Some(record) = broker.store().get(id)
        {
            self.learn(id, record, now);
        }
        self.mark_stale(id);
        let Some(message) = self.messages.get_mut(&id) else { return };
        message.deliveries += 1;
        self.totals.deliveries += 1;
        self.totals.redeliveries += u64::from(message.deliveries > 1);
        // With a delayed `sync`, the broker's disk may still have a record that it has replaced.
        let replaced =
            if self.conditions.is_late { message.leaving.with(node) } else { message.leaving };
        let done_on = message.done_on.minus(replaced);
        let (turn, is_acked) = (message.turn, message.is_acked);
        let (group, key) = (message.content.draft.group.clone(), message.content.key);
        // A consumer that is down, or has left unnoticed, receives later messages but none that it
        // still seems to hold. This does not count as passing a message over.
        let has_left =
            self.clients.watched.get(promise.consumer.index()).is_some_and(|one| one.has_left);
        let is_taken = self.conditions.running.contains(promise.consumer) && !has_left;
        if is_taken && broker.is_settled() && self.fault_free.has_rested(now.moment.time_us) {
            // A put that two owners have accepted has two turns, and the earlier one counts.
            let turn = broker.store().get(id).map_or(turn, |record| record.turn.min(turn));
            let last = &mut self.progress.delivered[node.index()];
            *last = (*last).max(Some(turn));
        }
        if let Some(before) = before
            && promise.now_us < before.until_us
            && self.holds(before.consumer, (id, before.delivery, node))
        {
            let nodes = vec![node, before.consumer, promise.consumer];
            self.fail(self.own_loss_excuse(node), QueueCheck::OneHolder, nodes, id, now);
        }
        if is_acked {
            let missing = self.loss_excuse().or(self.ignorance_excuse(node, done_on));
            self.fail(missing, QueueCheck::StaysDone, vec![node], id, now);
        }
        if group.is_some() {
            self.check_put_order(node, broker, (key, id), now);
        }
        let Some(members) = group.as_ref().and_then(|group| self.stored.groups.get(group)) else {
            return;
        };
        // If two brokers have accepted the same put, the earlier turn counts.
        let turn = broker.store().get(id).map_or(turn, |record| record.turn.min(turn));
        // Ask the broker's memory: a message that has just finished is not on disk as such yet.
        let is_waiting = |(_, id): &&(Turn, Id)| {
            let record = broker.store().get(*id);
            record.is_none_or(|record| record.state == State::Waiting && record.turn < turn)
        };
        let Some((_, first)) = members.range(..(turn, id)).find(is_waiting).copied() else {
            return;
        };
        let disks = self.messages.get(&first).map_or(NodeSet::EMPTY, Message::known_disks);
        let unordered = self.conditions.was_unordered.then_some(Assumption::OrderOff);
        let missing = unordered.or(self.loss_excuse()).or(self.ignorance_excuse(node, disks));
        self.fail(missing, QueueCheck::GroupInOrder, vec![node], id, now);
    }

    /// Checks that no earlier message of the same producer and group waits when `id` is delivered.
    fn check_put_order(&mut self, node: NodeId, broker: &Broker, (key, id): (Key, Id), now: Now) {
        let begin = (key, Id::new(id.producer(), 0, 0));
        // An earlier put is still in flight, and its message is unfinished or yet to arrive.
        let is_open = |first: Id| {
            let known = broker.store().get(first).map(|record| record.state);
            known.max(self.messages.get(&first).map(|it| it.state)) <= Some(State::Waiting)
        };
        if self
            .clients
            .grouped_puts
            .range(begin..(key, id.with_copy(0)))
            .any(|(_, put)| is_open(*put))
        {
            let missing = self.conditions.was_unordered.then_some(Assumption::OrderOff);
            return self.fail(missing, QueueCheck::PutInOrder, vec![node], id, now);
        }
        let waits = |message: &Message, first: Id| {
            let known = broker.store().get(first);
            // A put that its producer has forgotten in a crash has no place in the order.
            message.is_promised && known.is_none_or(|record| record.state == State::Waiting)
        };
        let first = {
            // The copies of one retried put have no order among them.
            let before =
                self.stored.put_order.range(begin..(key, id.with_copy(0))).map(|(_, one)| *one);
            let before = before.filter(|one| one.copy() == 0);
            let mut before = before.filter_map(|one| Some((one, self.messages.get(&one)?)));
            before.find(|(one, message)| waits(message, *one)).map(|(_, message)| message)
        };
        let Some(first) = first else { return };
        let is_astray = first.went_astray
            || self.conditions.trusts_old_rings
            || self.messages.get(&id).is_some_and(|message| message.went_astray);
        let missing = (self.conditions.was_unordered.then_some(Assumption::OrderOff))
            .or(is_astray.then_some(Assumption::RingOutdated))
            .or(self.loss_excuse())
            .or(self.ignorance_excuse(node, first.known_disks()));
        self.fail(missing, QueueCheck::PutInOrder, vec![node], id, now);
    }

    /// Tells whether a consumer holds this delivery: it is processing the message, or will.
    pub(super) fn holds(&self, consumer: NodeId, delivery: Delivery) -> bool {
        let watched = self.clients.watched.get(consumer.index());
        watched.is_some_and(|watched| {
            watched.prefetched.contains(&delivery) && !watched.past.contains(&delivery)
        })
    }
}
