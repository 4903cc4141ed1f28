//! What a broker stores: a small store in the manner of Redis, with an append-only file.
//!
//! Every change is an [`Entry`] at the end of the [`File`]. The [`Store`] is what the broker has in
//! memory: the result of all entries, applied in order. After a crash it is computed again, from as
//! much of the file as was on disk.
//!
//! Messages that are done stay in the store, and are not delivered: so a repeated put is
//! recognised, and an old copy from a broker that was away does not bring a message back. A real
//! store would rewrite its file now and then, without what is old enough. This one does not: a run
//! is short.

use super::record::{Id, Record, State, Turn};
use super::ring::Ring;
use crate::sim::process::NodeId;
use crate::sim::shared::SharedList;
use crate::sim::shared_map::SharedMap;

/// An entry of the file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Entry {
    /// A message was stored.
    Stored(Id, Record),
    /// It was delivered again: how often by now.
    Delivered(Id, u32),
    /// It has another state.
    StateChanged(Id, State),
    /// All brokers that are to store it have confirmed that they do.
    Replicated(Id),
    /// By a new ring, other brokers are to store it too.
    Unreplicated(Id),
    /// It was deleted.
    Forgotten(Id),
    /// A put was passed on: the producer, its number, and by how many brokers.
    PassedOn(NodeId, u32, u8),
    /// The broker has adopted a ring.
    Ring(Ring),
    /// It has all messages that belong to it in this epoch.
    Settled(u32),
}

/// What a broker has on its disk.
pub type File = SharedList<Entry>;

/// What a broker stores, as its file says.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    records: SharedMap<Id, Record>,
    /// Puts that were passed on: the producer, its number, and by how many brokers.
    passed: SharedMap<(NodeId, u32), u8>,
    /// The newest ring.
    pub ring: Option<Ring>,
    /// The last epoch in which the broker had all messages that belong to it.
    pub settled: u32,
    /// The last turn that this broker knows of.
    last: Turn,
    /// How many messages are neither done nor dead.
    waiting: u32,
}

impl Store {
    /// Reads a file.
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

    /// A message, if it is here.
    #[must_use]
    pub fn get(&self, id: Id) -> Option<&Record> {
        self.records.get(&id)
    }

    /// Every message, in the order of their names.
    pub fn iter(&self) -> impl Iterator<Item = (Id, &Record)> {
        self.records.iter().map(|(id, record)| (*id, record))
    }

    /// The newest message of a put, if that has come before.
    #[must_use]
    pub fn of_put(&self, producer: NodeId, number: u32) -> Option<(Id, &Record)> {
        let named = |copy| Id::new(producer, number, copy);
        let (id, record) = self.records.range(named(0)..=named(u8::MAX)).next_back()?;
        Some((*id, record))
    }

    /// By how many brokers a put was passed on, if it was.
    #[must_use]
    pub fn passed(&self, producer: NodeId, number: u32) -> Option<u8> {
        self.passed.get(&(producer, number)).copied()
    }

    /// The turn of the next message that is accepted in this epoch.
    #[must_use]
    pub const fn next_turn(&self, epoch: u32) -> Turn {
        let count = if self.last.epoch == epoch { self.last.count + 1 } else { 0 };
        Turn { epoch, count }
    }

    /// How many messages are here.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.records.len()
    }

    /// Whether none is.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// How many are neither done nor dead.
    #[must_use]
    pub const fn waiting(&self) -> u32 {
        self.waiting
    }
}
