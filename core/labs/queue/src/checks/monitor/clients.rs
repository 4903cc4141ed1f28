//! Checks of what consumers, producers and the ledger do and receive.

use std::collections::VecDeque;

use lockstep_framework::check::Now;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::QueueMonitor;
use crate::checks::QueueCheck;
use crate::protocol::consumer::{Consumer, Outcome};
use crate::protocol::ledger::Ledger;
use crate::protocol::producer::Producer;
use crate::protocol::record::{Id, Record, State};
use crate::protocol::ring::Key;

/// The monitor's progress through one consumer's or producer's history.
#[derive(Clone, Debug, Default)]
pub(super) struct Watched {
    /// The number of processing attempts or puts seen.
    pub(super) seen: usize,
    /// The attempts that may still change, each with its last observed outcome.
    pub(super) open: Vec<(usize, Option<Outcome>)>,
    /// The indexes of a producer's puts that were in flight at the last observation.
    pub(super) in_flight: Vec<usize>,
    /// The index up to which successful attempts have been counted.
    pub(super) counted: usize,
    /// The deliveries that a consumer holds. `given` is its count of accepted deliveries then.
    pub(super) prefetched: VecDeque<Delivery>,
    pub(super) given: u64,
    /// The deliveries that it has finished, lost or refused.
    pub(super) past: SharedSet<Delivery>,
    /// Whether the consumer has unsubscribed. A broker may not know this yet.
    pub(super) has_left: bool,
}

/// A delivery to a consumer: the message, the delivery's number and the broker.
pub(super) type Delivery = (Id, u32, NodeId);

/// The processing of a message that is on no disk.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Early {
    pub(super) works: u32,
    pub(super) is_acked: bool,
}

/// The record of the consumers, the producers and the ledger.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    pub(super) watched: Vec<Watched>,
    /// The puts in flight that have a group, in the same order.
    pub(super) grouped_puts: SharedSet<(Key, Id)>,
    /// The processing of messages that are on no disk yet.
    pub(super) early: SharedMap<Id, Early>,
    /// The messages whose effect has reached the ledger, if there is one.
    pub(super) booked: Option<SharedSet<Id>>,
    /// The message whose effect arrives in this step, and its expected number of effects
    /// afterwards.
    pub(super) booking: Option<(Id, u32)>,
    /// The last time at which a message was processed again, in microseconds.
    pub(super) duplicated_us: Option<u64>,
}

impl QueueMonitor {
    pub(super) fn observe_consumer(&mut self, node: NodeId, consumer: &Consumer, now: Now) {
        let Some(watched) = self.clients.watched.get_mut(node.index()) else { return };
        watched.has_left = !consumer.is_subscribed();
        // A finished, lost or refused delivery is over for good, even if a duplicate of its packet
        // arrives later.
        if let Some(refused) = consumer.refused().filter(|one| !watched.past.contains(one)) {
            watched.past.insert(refused);
        }
        let (has, given) = (consumer.prefetched().len(), consumer.given());
        let count = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
        let new = has.min(count(given - std::mem::replace(&mut watched.given, given)));
        while watched.prefetched.len() > has - new {
            watched.prefetched.pop_front().into_iter().for_each(|one| watched.past.insert(one));
        }
        let held = consumer.prefetched().skip(has - new);
        watched.prefetched.extend(held.map(|held| (held.id, held.delivery, held.from)));
        // A delivery that was under way at the last inspection has left its message looking free.
        if let Some(before) = &mut self.fault_free.before {
            watched.prefetched.iter().rev().take(new).for_each(|one| before.backlog.take(one.0));
        }
        let runs = consumer.runs();
        let mut open = std::mem::take(&mut watched.open);
        open.extend((watched.seen..runs.len()).map(|place| (place, None)));
        watched.seen = runs.len();
        // Attempts end in the order in which they begin.
        let mut counted = watched.counted;
        let confirms = consumer.setup().features.confirmed_acks;
        open.retain_mut(|(place, looked)| {
            let Some(run) = runs.get(*place) else { return false };
            // No change: the attempt is still running, or its acknowledgement is unanswered.
            if *looked == Some(run.outcome) && run.acked_us.is_none() && !run.too_late {
                return true;
            }
            let is_new = run.outcome == Outcome::Done && counted < *place + 1;
            let Some(message) = self.messages.get_mut(&run.id) else {
                let mut early = self.clients.early.get(&run.id).copied().unwrap_or_default();
                if is_new {
                    counted = *place + 1;
                    self.totals.works += 1;
                    self.totals.duplicates += u64::from(early.works > 0);
                    early.works += 1;
                }
                early.is_acked |= run.acked_us.is_some();
                self.clients.early.insert(run.id, early);
                return run.outcome == Outcome::Working || run.acked_us.is_none() && confirms;
            };
            *looked = Some(run.outcome);
            if is_new {
                counted = *place + 1;
                self.totals.works += 1;
                self.totals.duplicates += u64::from(message.works > 0);
                if message.works > 0 {
                    self.clients.duplicated_us = Some(now.moment.time_us);
                }
                message.works += 1;
            }
            let is_news = run.acked_us.is_some() && !message.is_acked;
            message.is_acked |= is_news;
            let (done_on, is_dead) = (message.done_on, message.state == State::Dead);
            let is_other = message.content != run.content;
            if is_other {
                self.fail(None, QueueCheck::Sourced, vec![node], run.id, now);
            }
            // A confirmed acknowledgement must be on as many disks as an acknowledged put.
            let enough = self.conditions.confirm.min(self.fewest_members());
            if is_news
                && !is_dead
                && done_on.len() + self.conditions.destroyed < enough
                && !self.conditions.is_late
            {
                self.fail(self.loss_excuse(), QueueCheck::StaysDone, vec![node], run.id, now);
            }
            let waits = confirms && run.acked_us.is_none() && !run.too_late;
            run.outcome == Outcome::Working || run.outcome == Outcome::Done && waits
        });
        if let Some(watched) = self.clients.watched.get_mut(node.index()) {
            (watched.open, watched.counted) = (open, counted);
        }
    }

    /// Checks the producer's newly acknowledged puts. `held` finds a message in the brokers'
    /// memory.
    pub(super) fn observe_producer(
        &mut self,
        node: NodeId,
        producer: &Producer,
        held: impl Fn(Id) -> Option<Record>,
        now: Now,
    ) {
        let puts = producer.puts();
        let Some(watched) = self.clients.watched.get_mut(node.index()) else { return };
        let seen = std::mem::replace(&mut watched.seen, puts.len());
        if seen == puts.len() && watched.in_flight.len() == producer.in_flight().len() {
            return;
        }
        let mut in_flight = std::mem::take(&mut watched.in_flight);
        in_flight.extend(seen..puts.len());
        in_flight.retain(|place| {
            let Some(put) = puts.get(*place) else { return false };
            let id = Id::new(node, put.content.number, 0);
            match put.content.draft.group {
                Some(_) if put.has_ended() => {
                    self.clients.grouped_puts.remove(&(put.content.key, id))
                }
                Some(_) if *place >= seen => {
                    self.clients.grouped_puts.insert((put.content.key, id))
                }
                _ => {}
            }
            if put.stored_us.is_some() {
                // With a delayed `sync`, a put is acknowledged before it reaches a disk.
                if !self.messages.contains_key(&id)
                    && let Some(record) = held(id)
                {
                    self.learn(id, &record, now);
                }
                self.hear_stored(node, id, now);
            }
            !put.has_ended()
        });
        self.clients.watched[node.index()].in_flight = in_flight;
    }

    /// Records the expected number of effects just before the ledger handles a request.
    pub(super) fn before_booking(&mut self, ledger: &Ledger, id: Id) {
        let booked = self.clients.booked.get_or_insert_default();
        let is_known = booked.contains(&id) && self.conditions.features.effects_once;
        booked.insert(id);
        self.clients.booking = Some((id, ledger.effects(id) + u32::from(!is_known)));
    }

    pub(super) fn observe_ledger(&mut self, ledger: &Ledger, now: Now) {
        self.clients.booked.get_or_insert_default();
        if let Some((id, effects)) = self.clients.booking.take()
            && ledger.effects(id) != effects
        {
            self.fail(None, QueueCheck::EffectOnce, vec![ledger.setup().node], id, now);
        }
    }

    /// Returns the size of the smallest recent ring.
    pub(super) fn fewest_members(&self) -> u32 {
        self.rings.tables.iter().map(|table| table.ring().members.len()).min().unwrap_or(0)
    }

    /// Checks that a message is on enough disks when its producer learns that it is stored.
    pub(super) fn hear_stored(&mut self, node: NodeId, id: Id, now: Now) {
        self.progress.outage.end();
        // If a retry was mistaken for a new put, either message may be the acknowledged one.
        let last = id.with_copy(u8::MAX);
        let known = self.messages.range(id..=last).max_by_key(|(_, one)| one.disks.len());
        let (id, disks) = known.map_or((id, NodeSet::EMPTY), |(id, one)| (*id, one.disks));
        if let Some(message) = self.messages.get_mut(&id) {
            message.is_promised = true;
            if !message.is_waiting() {
                return;
            }
        }
        let enough = self.conditions.confirm.min(self.fewest_members());
        if disks.len() + self.conditions.destroyed < enough && !self.conditions.is_late {
            self.fail(self.loss_excuse(), QueueCheck::Kept, vec![node], id, now);
        }
    }
}
