//! What is on the brokers' disks: read entry by entry, as entries get there.

use std::rc::Rc;

use crate::labs::brokers::protocol::member::Broker;
use crate::labs::brokers::protocol::record::Id;
use crate::labs::brokers::protocol::ring::{Ring, Table};
use crate::labs::brokers::protocol::store::{Entry, File};

/// How far the file of a broker has been read.
#[derive(Clone, Debug, Default)]
pub(super) struct Disk {
    /// How many entries were read.
    read: usize,
    /// How many entries of the broker's file were read, on its disk or not.
    pub heard: usize,
    /// How often the disk had been destroyed.
    pub destroyed: u32,
    /// How many of the broker's promises were looked at.
    pub promises: usize,
    /// Whether the broker was up when it was looked at last.
    pub was_up: bool,
    /// The newest epoch when it came up.
    pub up_since: u32,
    /// The ring that it went by when it was looked at last.
    pub ring: Option<Ring>,
    /// What that ring should come to.
    pub table: Option<Rc<Table>>,
    /// Whether all that belongs to it had come, in the newest epoch on its disk.
    pub settled: u32,
    /// Where loads are bounded: how many messages the broker has finished, and its disk does not
    /// say so yet.
    pub finishing: u64,
    /// Deliveries that wait until so many entries are on the disk.
    pub leaving: Vec<(usize, Id)>,
    /// Where writes reach the disk later: the first change that is not there yet. Its place in the
    /// file, its message, and since when it is due, on the broker's steady clock, in microseconds.
    pub unsynced: Option<(usize, Id, u64)>,
}

impl Disk {
    /// Whether the disk is another one now: what was on it is gone.
    pub(super) fn is_new(&mut self, destroyed: u32) -> bool {
        let is_new = destroyed > self.destroyed;
        if is_new {
            (self.read, self.heard, self.destroyed, self.settled) = (0, 0, destroyed, 0);
            self.leaving = Vec::new();
        }
        is_new
    }

    /// Returns the number of entries that are on the disk.
    pub(super) const fn synced_entries(&self) -> usize {
        self.read
    }

    /// Whether the entry at this place of the file is on the disk.
    pub(super) const fn has(&self, place: usize) -> bool {
        place < self.read
    }

    /// Counts what the broker has finished since the last entry that is on its disk.
    pub(super) fn count_finishing(&mut self, broker: &Broker) {
        let unread = broker.entries(self.read);
        self.finishing =
            unread.filter(|entry| matches!(entry, Entry::StateChanged(..))).count() as u64;
    }

    /// The next delivery that has left. `is_late`: none waits for the disk.
    pub(super) fn left(&mut self, is_late: bool) -> Option<Id> {
        let (needed, id) = *self.leaving.first()?;
        if needed > self.read && !is_late {
            return None;
        }
        self.leaving.remove(0);
        Some(id)
    }

    /// The entries that got there since.
    pub(super) fn news<'a>(&mut self, file: &'a File) -> impl Iterator<Item = &'a Entry> + use<'a> {
        let from = std::mem::replace(&mut self.read, file.len());
        (from..file.len()).filter_map(|place| file.get(place))
    }
}
