//! The monitor's view of each broker's disk, read entry by entry as writes arrive.

use std::rc::Rc;

use crate::protocol::member::Broker;
use crate::protocol::record::Id;
use crate::protocol::ring::{Ring, Table};
use crate::protocol::store::{Entry, File};

/// The monitor's progress through one broker's file.
#[derive(Clone, Debug, Default)]
pub(super) struct Disk {
    /// The number of entries read from the disk.
    read: usize,
    /// The number of entries read from the broker's file, on disk or not.
    pub heard: usize,
    /// The number of times that the disk has been destroyed.
    pub destroyed: u32,
    /// The number of the broker's promises that have been checked.
    pub promises: usize,
    /// Whether the broker was up at the last observation.
    pub was_up: bool,
    /// Whether the monitor has dropped all that the broker has lost in its crash.
    pub is_swept: bool,
    /// The newest epoch at the time when the broker came up.
    pub up_since: u32,
    /// The broker's ring at the last observation.
    pub ring: Option<Ring>,
    /// The correct table for that ring.
    pub table: Option<Rc<Table>>,
    /// The last epoch in which the broker was settled, according to its disk.
    pub settled: u32,
    /// Under bounded loads, the number of finished messages whose new state is not on disk yet.
    pub finishing: u64,
    /// The deliveries held back for the disk, each with the number of entries that it waits for.
    pub leaving: Vec<(usize, Id)>,
    /// With a delayed `sync`, the first change that is not on disk: its index in the file, its
    /// message, and the time since which it has waited, in microseconds on the broker's steady
    /// clock.
    pub unsynced: Option<(usize, Id, u64)>,
}

impl Disk {
    /// Tells whether the disk was destroyed since the last call, and if so resets the progress.
    pub(super) fn is_new(&mut self, destroyed: u32) -> bool {
        let is_new = destroyed > self.destroyed;
        if is_new {
            (self.read, self.heard, self.destroyed, self.settled) = (0, 0, destroyed, 0);
            (self.leaving, self.is_swept) = (Vec::new(), false);
        }
        is_new
    }

    /// Returns the number of entries that are on the disk.
    pub(super) const fn synced_entries(&self) -> usize {
        self.read
    }

    /// Tells whether the entry at index `place` is on disk.
    pub(super) const fn has(&self, place: usize) -> bool {
        place < self.read
    }

    /// Counts the state changes that are not on disk yet.
    pub(super) fn count_finishing(&mut self, broker: &Broker) {
        let unread = broker.entries(self.read);
        self.finishing =
            unread.filter(|entry| matches!(entry, Entry::StateChanged(..))).count() as u64;
    }

    /// Pops the next delivery that has left the broker. If `is_late`, deliveries do not wait for
    /// the disk.
    pub(super) fn left(&mut self, is_late: bool) -> Option<Id> {
        let (needed, id) = *self.leaving.first()?;
        if needed > self.read && !is_late {
            return None;
        }
        self.leaving.remove(0);
        Some(id)
    }

    /// Returns the entries that have reached the disk since the last call.
    pub(super) fn news<'a>(&mut self, file: &'a File) -> impl Iterator<Item = &'a Entry> + use<'a> {
        let from = std::mem::replace(&mut self.read, file.len());
        (from..file.len()).filter_map(|place| file.get(place))
    }
}
