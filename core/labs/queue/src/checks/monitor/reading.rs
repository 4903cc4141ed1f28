//! Checks of the entries that reach the brokers' disks: accepted, copied, finished and deleted
//! messages.

use std::rc::Rc;

use lockstep_framework::check::{Assumption, Now};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};
use lockstep_kernel::time::SECOND_US;

use super::QueueMonitor;
use super::clients::Early;
use crate::checks::QueueCheck;
use crate::checks::message::Message;
use crate::protocol::record::{Id, Record, State, Turn};
use crate::protocol::ring::{Key, MAX_BROKERS, Placement, Table};
use crate::protocol::store::Entry;

/// The number of recently finished messages to list.
const MAX_FINISHED: usize = 24;

/// A message that its owner has recorded as done.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Finish {
    pub id: Id,
    /// The time of that record, in microseconds of true time.
    pub time_us: u64,
}

/// Recent message counts for the load bound. The bound uses them because brokers know each other's
/// loads only with a delay.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Lately {
    pub(super) until_us: u64,
    pub(super) now: u64,
    pub(super) before: u64,
}

/// Indexes of the messages that have reached a disk.
#[derive(Clone, Debug, Default)]
pub(super) struct Stored {
    /// The unfinished messages of each group, in order.
    pub(super) groups: SharedMap<String, SharedSet<(Turn, Id)>>,
    /// The same messages by group and producer, in the order of their puts.
    pub(super) put_order: SharedSet<(Key, Id)>,
    /// The number of unfinished messages that each broker has accepted.
    pub(super) loads: [u64; MAX_BROKERS],
    pub(super) lately: Lately,
    /// The unfinished messages, by the time at which they were first observed.
    pub(super) undone: SharedSet<(u64, Id)>,
    /// The messages that most recently became done or dead letters.
    pub(super) finished: Vec<Id>,
    /// The messages that each broker was the first to record as done.
    pub(super) finishes: [SharedList<Finish>; MAX_BROKERS],
    /// The messages that have become dead letters.
    pub(super) dead_letters: SharedSet<Id>,
}

impl QueueMonitor {
    /// Records the loss of every message on a destroyed disk.
    pub(super) fn lose_disk(&mut self, node: NodeId, now: Now) {
        let had = self.messages.iter().filter(|(_, message)| message.disks.contains(node));
        let had: Vec<Id> = had.map(|(id, _)| *id).collect();
        had.into_iter().for_each(|id| self.leave_disk(node, id, now));
    }

    pub(super) fn leave_disk(&mut self, node: NodeId, id: Id, now: Now) {
        self.deliveries.counts[node.index()].remove(&id);
        let Some(message) = self.messages.get_mut(&id) else { return };
        message.disks = message.disks.without(node);
        message.done_on = message.done_on.without(node);
        message.dead_on = message.dead_on.without(node);
        message.leaving = message.leaving.without(node);
        let is_lost = message.disks.is_empty() && message.is_promised && message.is_waiting();
        if is_lost && !self.conditions.is_late {
            let missing = self.loss_excuse();
            self.fail(missing, QueueCheck::Kept, vec![node], id, now);
        }
        self.reopen(id);
    }

    /// Reopens a message if only a lost copy recorded it as done or dead. The other brokers still
    /// have it as waiting, so it is delivered again and its group waits for it.
    fn reopen(&mut self, id: Id) {
        let known = self.ahead.get(&id).copied().unwrap_or_default();
        let Some(message) = self.messages.get(&id) else { return };
        if !message.disks.is_empty() {
            self.go_back(id, message.state_on_disks().max(known));
        }
    }

    /// Reverts a message to `state`.
    pub(super) fn go_back(&mut self, id: Id, state: State) {
        let Some(message) = self.messages.get_mut(&id) else { return };
        if message.state == state {
            return;
        }
        self.totals.done -= u64::from(message.state == State::Done);
        message.state = state;
        if state == State::Waiting {
            self.stored.finished.retain(|one| *one != id);
            self.add_waiting(id);
        }
    }

    /// Handles an entry that has reached a broker's disk.
    pub(super) fn read(&mut self, node: NodeId, entry: &Entry, now: Now) {
        match entry {
            Entry::Stored(id, record) => self.read_stored(node, *id, record, now),
            Entry::StateChanged(id, state) => self.read_state(node, *id, *state, now),
            Entry::Forgotten(id) => {
                // If the message returns, the broker relies on the timeout that the others
                // measured.
                self.deliveries.promises[node.index()].remove(id);
                self.leave_disk(node, *id, now);
            }
            Entry::Settled(epoch) => self.disks[node.index()].settled = *epoch,
            Entry::Delivered(..)
            | Entry::Replicated(_)
            | Entry::Unreplicated(_)
            | Entry::PassedOn(..)
            | Entry::Ring(_) => {}
        }
    }

    pub(super) fn read_stored(&mut self, node: NodeId, id: Id, record: &Record, now: Now) {
        let belongs = |table: &Rc<Table>| {
            let places = table.places(record.content.key, record.shift);
            places.all.contains(node)
        };
        let own = self.disks[node.index()].table.iter();
        if !self.rings.tables.is_empty() && !self.rings.tables.iter().chain(own).any(belongs) {
            let missing = self.conditions.is_late.then_some(Assumption::SyncLate);
            self.fail(missing, QueueCheck::FewMoves, vec![node], id, now);
        }
        let is_taken = record.by == node && record.deliveries == 0;
        let mut earlier_deliveries = 0;
        if is_taken {
            self.check_put(node, id, record, now);
            let is_gone = |one: &&Message| one.was_stored && one.disks.is_empty();
            if let Some(gone) = self.messages.get(&id).filter(is_gone)
                && gone.turn != record.turn
            {
                earlier_deliveries = gone.earlier_deliveries + gone.deliveries;
                self.forget(id);
            }
        }
        if !self.messages.contains_key(&id) {
            self.learn(id, record, now);
        }
        let is_astray = is_taken && self.is_astray(record);
        if let Some(message) = self.messages.get_mut(&id) {
            // A second broker has accepted the retried put, and its earlier turn will count.
            message.went_astray |= is_astray && record.turn < message.turn;
            message.disks = message.disks.with(node);
            message.was_stored = true;
            message.earlier_deliveries += earlier_deliveries;
        }
        if record.state > State::Waiting {
            self.read_state(node, id, record.state, now);
        }
        self.reopen(id);
    }

    /// Tells whether a broker has just accepted `record` under a ring that was replaced while the
    /// broker was up.
    fn is_astray(&self, record: &Record) -> bool {
        let up_since = self.disks[record.by.index()].up_since;
        (up_since..self.newest_epoch()).contains(&record.turn.epoch)
    }

    /// Starts tracking a message.
    pub(super) fn learn(&mut self, id: Id, record: &Record, now: Now) {
        let now_us = now.moment.time_us;
        let Early { works, is_acked } = self.clients.early.remove(&id).unwrap_or_default();
        let mut new = Message::new(record, now_us);
        new.went_astray = self.is_astray(record);
        self.messages.insert(id, Message { works, is_acked, ..new });
        self.add_waiting(id);
        self.check_load(record.by, record, id, now);
    }

    /// Forgets the messages that a crashed broker had accepted, but neither synced nor
    /// acknowledged.
    pub(super) fn forget_unstored(&mut self, node: NodeId) {
        let is_gone = |(_, id): &&(u64, Id)| {
            self.messages.get(id).is_some_and(|one| one.by == node && one.was_never_there())
        };
        self.review.count += self.waiting();
        let gone: Vec<(u64, Id)> = self.stored.undone.iter().filter(is_gone).copied().collect();
        gone.into_iter().for_each(|(_, id)| self.forget(id));
    }

    /// Stops tracking a message that exists nowhere. If it is put again, it gets a new turn in its
    /// group, but its processing so far still counts.
    pub(super) fn forget(&mut self, id: Id) {
        if self.messages.get(&id).is_some_and(Message::is_waiting) {
            self.remove_waiting(id);
        }
        let Some(message) = self.messages.remove(&id) else { return };
        self.totals.done -= u64::from(message.state == State::Done);
        self.stored.finished.retain(|one| *one != id);
        self.ahead.remove(&id);
        let Message { works, is_acked, .. } = message;
        self.clients.early.insert(id, Early { works, is_acked });
    }

    /// Checks that a put which a broker accepted as new is not a duplicate within the window.
    pub(super) fn check_put(&mut self, node: NodeId, id: Id, record: &Record, now: Now) {
        let first = id.with_copy(0);
        let known = self.messages.range(first..=id).rev().find(|(_, one)| one.was_stored);
        let Some((before, message)) = known else { return };
        // Not a duplicate: a copy of the same message has come back.
        if *before == id && message.turn == record.turn && message.by == record.by {
            return;
        }
        // A write takes time to reach the disk, and longer if the broker is paused.
        let seen_us = now.moment.time_us - message.since_us + SECOND_US / 4;
        let elapsed_us = seen_us.max(record.taken_us.saturating_sub(message.taken_us));
        let has_settled = self.disks[node.index()].settled
            == self.rings.tables.last().map_or(0, |table| table.ring().epoch);
        if elapsed_us < self.conditions.window_us && has_settled {
            let strayed = self.conditions.has_strayed.then_some(Assumption::ClocksStray);
            // Under bounded loads, only unordered puts are passed on. If `ordered` has changed, a
            // retry may reach another broker than the first attempt did.
            let is_switched = self.conditions.was_bounded
                && self.conditions.was_ordered
                && self.conditions.was_unordered;
            let missing =
                (self.loss_excuse().or(self.ignorance_excuse(node, message.known_disks())))
                    .or(strayed)
                    .or(is_switched.then_some(Assumption::LoadsBounded));
            self.fail(missing, QueueCheck::PutOnce, vec![node], id, now);
        }
    }

    /// Adds a message to the indexes of unfinished messages.
    fn add_waiting(&mut self, id: Id) {
        self.mark_stale(id);
        let Some(message) = self.messages.get(&id) else { return };
        self.stored.undone.insert((message.since_us, id));
        self.stored.lately.now += 1;
        self.stored.loads[message.by.index()] += 1;
        self.disks[message.by.index()].is_swept = false;
        if let Some(group) = &message.content.draft.group {
            self.stored.put_order.insert((message.content.key, id));
            match self.stored.groups.get_mut(group) {
                Some(members) => members.insert((message.turn, id)),
                None => {
                    let mut members = SharedSet::default();
                    members.insert((message.turn, id));
                    self.stored.groups.insert(group.clone(), members);
                }
            }
        }
    }

    /// Removes a message from the indexes of unfinished messages.
    fn remove_waiting(&mut self, id: Id) {
        self.mark_stale(id);
        let Some(message) = self.messages.get(&id) else { return };
        self.stored.undone.remove(&(message.since_us, id));
        let load = &mut self.stored.loads[message.by.index()];
        *load = load.saturating_sub(1);
        if let Some(group) = &message.content.draft.group
            && let Some(members) = self.stored.groups.get_mut(group)
        {
            members.remove(&(message.turn, id));
            self.stored.put_order.remove(&(message.content.key, id));
        }
    }

    pub(super) fn check_load(&mut self, node: NodeId, record: &Record, id: Id, now: Now) {
        let Some(table) = self.disks[node.index()].table.clone() else { return };
        let keeps_order = self.conditions.features.ordered && record.content.draft.group.is_some();
        let now_us = now.moment.time_us;
        if now_us > self.stored.lately.until_us {
            self.stored.lately = Lately {
                until_us: now_us + SECOND_US / 2,
                now: self.waiting(),
                before: self.stored.lately.now.max(self.waiting()),
            };
        }
        let lately = self.stored.lately.now.max(self.stored.lately.before);
        // A put that has circled the ring twice, because all brokers were full, may exceed the
        // bound.
        let went_round = u32::from(record.shift) >= 2 * table.ring().members.len();
        let is_bounded =
            table.ring().placement == Placement::Bounded && !keeps_order && !went_round;
        let load =
            self.stored.loads[node.index()].saturating_sub(self.disks[node.index()].finishing);
        if is_bounded && load > table.bound(lately) + 1 {
            // A restarted broker does not know the others' loads yet.
            let is_new =
                self.conditions.has_crashed && now_us < self.progress.unrest_us + SECOND_US;
            let failed = is_new.then_some(Assumption::NodesFailed).or(self.fault_free.disturbance);
            // The monitor counts a message for the broker that accepted it, which a new ring makes
            // wrong.
            let changed = (self.rings.tables.len() > 1).then_some(Assumption::LoadsBounded);
            let missing =
                self.conditions.is_late.then_some(Assumption::SyncLate).or(changed).or(failed);
            self.fail(missing, QueueCheck::LoadBounded, vec![node], id, now);
        }
    }

    /// Records and checks a state change that has reached a broker's disk.
    pub(super) fn read_state(&mut self, node: NodeId, id: Id, state: State, now: Now) {
        let Some(message) = self.messages.get_mut(&id) else { return };
        match state {
            State::Waiting => {}
            State::Dead => message.dead_on = message.dead_on.with(node),
            State::Done => message.done_on = message.done_on.with(node),
        }
        let is_unbooked = self.clients.booked.as_ref().is_some_and(|booked| !booked.contains(&id));
        let is_unprocessed = state == State::Done && (message.works == 0 || is_unbooked);
        // The message's own count restarts if the broker that first accepted it crashed before it
        // was on any disk. The brokers' own deliveries still count, since a copy carries them.
        let brokers_deliveries = || {
            let leaving = self.disks.iter().flat_map(|disk| &disk.leaving);
            let left: u32 =
                self.deliveries.counts.iter().filter_map(|counts| counts.get(&id)).sum();
            leaving.filter(|(_, one)| *one == id).fold(left, |count, _| count + 1)
        };
        let is_dead_early = state == State::Dead
            && message.is_waiting()
            && (message.earlier_deliveries + message.deliveries).max(brokers_deliveries())
                < self.conditions.fewest_deliveries;
        self.advance(node, id, state, now.moment.time_us);
        if self.ahead.get(&id).is_some_and(|known| *known <= state) {
            self.ahead.remove(&id);
        }
        if is_dead_early {
            // A destroyed disk may have taken the record of earlier deliveries with it.
            let missing = (self.conditions.destroyed > 0).then_some(Assumption::DisksDestroyed);
            self.fail(
                missing.or(self.loss_excuse()),
                QueueCheck::DeliveriesLimited,
                vec![node],
                id,
                now,
            );
        }
        if is_unprocessed {
            self.fail(None, QueueCheck::DoneByWork, vec![node], id, now);
        }
    }

    /// Raises a message's state to the `state` that `node` has recorded, if that is higher.
    pub(super) fn advance(&mut self, node: NodeId, id: Id, state: State, time_us: u64) {
        let Some(message) = self.messages.get_mut(&id).filter(|one| one.state < state) else {
            return;
        };
        let was_waiting = message.is_waiting();
        message.state = state;
        self.totals.dead += u64::from(state == State::Dead);
        self.totals.done += u64::from(state == State::Done);
        match state {
            State::Waiting => {}
            State::Dead => self.stored.dead_letters.insert(id),
            State::Done => self.stored.finishes[node.index()].push(Finish { id, time_us }),
        }
        if was_waiting {
            self.remove_waiting(id);
            if self.stored.finished.len() == MAX_FINISHED {
                self.stored.finished.remove(0);
            }
            self.stored.finished.push(id);
        }
    }
}
