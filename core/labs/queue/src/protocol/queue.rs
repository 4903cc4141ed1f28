//! The messages that a broker may deliver, and which of them is next.
//!
//! A *ready* message can be delivered now. A *hidden* message must wait until a set time, either
//! because a consumer holds it (it is *in flight*) or because it was rejected.
//!
//! In an ordered group, only the first message is ready or hidden. The others wait until that one
//! is done or a dead letter.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::record::{Id, Record, Turn};

/// A delivery that was not acknowledged yet, as far as the broker knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct InFlight {
    /// The consumer, or `None` if it is unknown. It is unknown if another broker delivered the
    /// message, or if this broker delivered it before a crash.
    pub consumer: Option<NodeId>,
    /// The delivery's number, from 1.
    pub delivery: u32,
}

/// A message's position in the order of delivery (its turn), and its id.
type Waiting = (Turn, Id);

/// The messages that a broker may deliver.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Queue {
    ready: SharedSet<Waiting>,
    /// The hidden messages, by when they become visible, in microseconds of the broker's clock.
    hidden: SharedSet<(u64, Id)>,
    /// The same times, by message.
    hidden_until: SharedMap<Id, u64>,
    in_flight: SharedMap<Id, InFlight>,
    /// The messages of each ordered group.
    groups: SharedMap<String, SharedSet<Waiting>>,
    /// Turns that replace the turn in a message's record. Only a planted bug sets them.
    moved: SharedMap<Id, Turn>,
    /// Every message in the queue: ready, hidden, or behind the first of its group.
    all: SharedSet<Id>,
}

impl Queue {
    /// Returns the message's group, if groups are ordered.
    fn group(record: &Record, ordered: bool) -> Option<&String> {
        record.content.draft.group.as_ref().filter(|_| ordered)
    }

    /// Returns a message's position in the order of delivery.
    #[must_use]
    pub fn turn(&self, id: Id, record: &Record) -> Turn {
        self.moved.get(&id).copied().unwrap_or(record.turn)
    }

    /// Adds a message that is not in the queue.
    pub fn add(&mut self, id: Id, record: &Record, ordered: bool) {
        self.all.insert(id);
        let waiting = (self.turn(id, record), id);
        if let Some(group) = Self::group(record, ordered) {
            let first = match self.groups.get_mut(group) {
                Some(members) => {
                    let first = members.first().copied();
                    members.insert(waiting);
                    first
                }
                None => {
                    let mut members = SharedSet::default();
                    members.insert(waiting);
                    self.groups.insert(group.clone(), members);
                    None
                }
            };
            match first {
                // An earlier message of the group is unfinished: the new one waits.
                Some(first) if first < waiting => return,
                // The new message has an earlier turn, so the group's former first message must
                // wait. If a consumer already holds that message, its delivery continues.
                Some(first) => self.ready.remove(&first),
                None => {}
            }
        }
        if !self.hidden_until.contains_key(&id) {
            self.ready.insert(waiting);
        }
    }

    /// Removes a message: it is done, is a dead letter, or belongs to another broker. The next of
    /// its group becomes ready.
    pub fn remove(&mut self, id: Id, record: &Record) {
        let waiting = (self.turn(id, record), id);
        self.unhide(id);
        self.in_flight.remove(&id);
        if !self.all.contains(&id) {
            return;
        }
        self.all.remove(&id);
        self.ready.remove(&waiting);
        self.moved.remove(&id);
        let Some(group) = &record.content.draft.group else { return };
        let Some(members) = self.groups.get_mut(group) else { return };
        members.remove(&waiting);
        match members.first().copied() {
            None => {
                self.groups.remove(group);
            }
            Some(next) if !self.hidden_until.contains_key(&next.1) => self.ready.insert(next),
            Some(_) => {}
        }
    }

    /// Returns the message to deliver next, if one is ready.
    #[must_use]
    pub fn next(&self) -> Option<Id> {
        self.ready.first().map(|(_, id)| *id)
    }

    /// Returns the messages that are ready, in the order in which they are to be delivered.
    pub fn ready(&self) -> impl Iterator<Item = Id> {
        self.ready.iter().map(|(_, id)| *id)
    }

    /// Returns the hidden messages, in the order in which they become visible.
    pub fn hidden(&self) -> impl Iterator<Item = Id> {
        self.hidden.iter().map(|(_, id)| *id)
    }

    /// Returns the first message of an ordered group. The others wait for it.
    #[must_use]
    pub fn first_of_group(&self, record: &Record) -> Option<Id> {
        let members = self.groups.get(record.content.draft.group.as_ref()?)?;
        members.first().map(|(_, id)| *id)
    }

    /// Hides a message until `until_us`.
    pub fn hide(&mut self, id: Id, record: &Record, until_us: u64) {
        self.ready.remove(&(self.turn(id, record), id));
        self.unhide(id);
        self.hidden.insert((until_us, id));
        self.hidden_until.insert(id, until_us);
    }

    fn unhide(&mut self, id: Id) {
        if let Some(until_us) = self.hidden_until.remove(&id) {
            self.hidden.remove(&(until_us, id));
        }
    }

    /// Forgets that a message is hidden and in flight, without making it ready.
    pub fn drop_hidden(&mut self, id: Id) {
        self.unhide(id);
        self.in_flight.remove(&id);
    }

    /// Makes a hidden message visible. It becomes ready unless it waits behind another of its
    /// group.
    pub fn make_visible(&mut self, id: Id, record: &Record, ordered: bool) {
        self.unhide(id);
        let waiting = (self.turn(id, record), id);
        let group = Self::group(record, ordered).and_then(|group| self.groups.get(group));
        if group.and_then(SharedSet::first).is_none_or(|first| *first == waiting) {
            self.ready.insert(waiting);
        }
    }

    /// Takes a message out of its group, so that the next of the group is ready too: only a planted
    /// bug does that.
    pub fn leave_group(&mut self, id: Id, record: &Record) {
        self.remove(id, record);
        self.all.insert(id);
        self.ready.insert((record.turn, id));
    }

    /// Moves a message to the end of its group: only a planted bug does that.
    pub fn move_to_back(&mut self, id: Id, record: &Record, turn: Turn, ordered: bool) {
        self.remove(id, record);
        self.moved.insert(id, turn);
        self.add(id, record, ordered);
    }

    /// Returns the hidden message that is due to become visible first, if it is due by `now_us`.
    #[must_use]
    pub fn expired(&self, now_us: u64) -> Option<Id> {
        self.hidden.first().filter(|(until_us, _)| *until_us <= now_us).map(|(_, id)| *id)
    }

    /// Returns the time at which the next hidden message becomes visible, in microseconds.
    #[must_use]
    pub fn next_expiry_us(&self) -> Option<u64> {
        self.hidden.first().map(|(until_us, _)| *until_us)
    }

    /// Returns the time until which a message is hidden, in microseconds.
    #[must_use]
    pub fn hidden_until_us(&self, id: Id) -> Option<u64> {
        self.hidden_until.get(&id).copied()
    }

    /// Shifts the times at which hidden messages become visible: by `in_flight_by_us` for messages
    /// in flight, and by `rejected_by_us` for rejected ones.
    pub fn shift_hidden(&mut self, in_flight_by_us: i64, rejected_by_us: i64) {
        for (id, until_us) in self.hidden_until.clone().iter() {
            let has = self.in_flight.contains_key(id);
            let by_us = if has { in_flight_by_us } else { rejected_by_us };
            if by_us != 0 && *until_us < u64::MAX {
                self.unhide(*id);
                let until_us = until_us.saturating_add_signed(by_us);
                self.hidden.insert((until_us, *id));
                self.hidden_until.insert(*id, until_us);
            }
        }
    }

    /// Remembers that a consumer has a message.
    pub fn mark_in_flight(&mut self, id: Id, delivery: InFlight) {
        self.in_flight.insert(id, delivery);
    }

    /// Forgets and returns a message's current delivery, after a rejection, a timeout or the
    /// consumer's departure.
    pub fn clear_in_flight(&mut self, id: Id) -> Option<InFlight> {
        self.in_flight.remove(&id)
    }

    /// Returns the message's current delivery, if it is in flight.
    #[must_use]
    pub fn in_flight(&self, id: Id) -> Option<InFlight> {
        self.in_flight.get(&id).copied()
    }

    /// Returns the messages that are in flight to `consumer`.
    pub fn held_by(&self, consumer: NodeId) -> impl Iterator<Item = Id> {
        let own = self.in_flight.iter().filter(move |(_, one)| one.consumer == Some(consumer));
        own.map(|(id, _)| *id)
    }

    /// Returns the number of messages, including those in flight.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32::try_from(self.all.len()).unwrap_or(u32::MAX)
    }

    /// Tells whether the queue is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// Returns the number of ready messages.
    #[must_use]
    pub const fn ready_count(&self) -> usize {
        self.ready.len()
    }

    /// Returns the number of messages in flight.
    #[must_use]
    pub const fn in_flight_count(&self) -> usize {
        self.in_flight.len()
    }

    /// Removes all messages, so that the queue can be rebuilt. Keeps the deliveries in flight and
    /// the times at which hidden messages become visible.
    pub fn clear(&mut self) {
        self.ready = SharedSet::default();
        self.groups = SharedMap::default();
        self.all = SharedSet::default();
    }
}
