//! A broker's storage: a small store with an append-only file, like that of Redis.
//!
//! Every change is an [`Entry`] at the end of the [`File`]. The [`Store`] is the state in memory:
//! the result of applying all entries in order. After a crash, it is rebuilt from the part of the
//! file that reached the disk.
//!
//! Finished messages stay in the store, for two reasons. The broker can still deduplicate a
//! repeated put. It can also ignore a stale copy from a returning broker, which would otherwise
//! cause another delivery. A real store would compact its file; this one does not, because runs are
//! short.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedMap;

use super::record::{Id, Record, State, Turn};
use super::ring::Ring;

/// An entry of the file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Entry {
    /// A message was stored.
    Stored(Id, Record),
    /// A message was delivered, with its new delivery count.
    Delivered(Id, u32),
    /// A message's state changed.
    StateChanged(Id, State),
    /// Every broker that needs a copy of a message from this broker has confirmed it.
    Replicated(Id),
    /// A new ring requires more copies of a message.
    Unreplicated(Id),
    /// A message was deleted.
    Forgotten(Id),
    /// This broker was full and passed a put on (bounded loads). The fields are the producer, the
    /// producer's number for the message, and the number of brokers that the put skips on the ring.
    PassedOn(NodeId, u32, u8),
    /// The broker has adopted a ring.
    Ring(Ring),
    /// The broker has all messages that belong to it in this epoch.
    Settled(u32),
}

/// A broker's append-only file.
pub type File = SharedList<Entry>;

/// The state that results from a broker's file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    records: SharedMap<Id, Record>,
    /// The number of brokers that a passed-on put skips, by the put's producer and number.
    passed: SharedMap<(NodeId, u32), u8>,
    /// The newest ring.
    pub ring: Option<Ring>,
    /// The last epoch in which the broker had all messages that belong to it.
    pub settled: u32,
    /// The highest turn (position in the order of delivery) that this broker has stored.
    last: Turn,
    /// The number of messages that are neither done nor dead letters.
    waiting: u32,
}

impl Store {
    /// Rebuilds a store by replaying `file`.
    #[must_use]
    pub fn read(file: &File) -> Self {
        let mut store = Self::default();
        file.iter().for_each(|entry| store.apply(entry));
        store
    }

    /// Applies an entry.
    pub fn apply(&mut self, entry: &Entry) {
        match entry {
            Entry::Stored(id, record) => {
                self.last = self.last.max(record.turn);
                self.waiting += u32::from(record.state == State::Waiting);
                let before = self.records.insert(*id, record.clone());
                self.waiting -= u32::from(before.is_some_and(|it| it.state == State::Waiting));
            }
            Entry::Delivered(id, deliveries) => {
                if let Some(record) = self.records.get_mut(id) {
                    record.deliveries = *deliveries;
                }
            }
            Entry::StateChanged(id, state) => {
                if let Some(record) = self.records.get_mut(id) {
                    self.waiting -= u32::from(record.state == State::Waiting);
                    self.waiting += u32::from(*state == State::Waiting);
                    record.state = *state;
                    record.is_replicated = false;
                }
            }
            Entry::Replicated(id) | Entry::Unreplicated(id) => {
                if let Some(record) = self.records.get_mut(id) {
                    record.is_replicated = matches!(entry, Entry::Replicated(_));
                }
            }
            Entry::Forgotten(id) => {
                let before = self.records.remove(id);
                self.waiting -= u32::from(before.is_some_and(|it| it.state == State::Waiting));
            }
            Entry::PassedOn(producer, number, shift) => {
                self.passed.insert((*producer, *number), *shift);
            }
            Entry::Ring(ring) => self.ring = Some(*ring),
            Entry::Settled(epoch) => self.settled = *epoch,
        }
    }

    /// Returns the record of a message, if it is stored here.
    #[must_use]
    pub fn get(&self, id: Id) -> Option<&Record> {
        self.records.get(&id)
    }

    /// Returns every message, in order of id.
    pub fn iter(&self) -> impl Iterator<Item = (Id, &Record)> {
        self.records.iter().map(|(id, record)| (*id, record))
    }

    /// Returns the message stored for the put `number` of `producer`. If retries have created
    /// duplicates, returns the newest one.
    #[must_use]
    pub fn of_put(&self, producer: NodeId, number: u32) -> Option<(Id, &Record)> {
        let named = |copy| Id::new(producer, number, copy);
        let (id, record) = self.records.range(named(0)..=named(u8::MAX)).next_back()?;
        Some((*id, record))
    }

    /// Returns the number of brokers that a put skips on the ring, if this broker has passed it on.
    #[must_use]
    pub fn passed(&self, producer: NodeId, number: u32) -> Option<u8> {
        self.passed.get(&(producer, number)).copied()
    }

    /// Returns the turn of the next message that is accepted in this epoch.
    #[must_use]
    pub const fn next_turn(&self, epoch: u32) -> Turn {
        let count = if self.last.epoch == epoch { self.last.count + 1 } else { 0 };
        Turn { epoch, count }
    }

    /// Returns the number of stored messages.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.records.len()
    }

    /// Tells whether the store has no messages.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// Returns the number of messages that are neither done nor dead letters.
    #[must_use]
    pub const fn waiting(&self) -> u32 {
        self.waiting
    }
}
