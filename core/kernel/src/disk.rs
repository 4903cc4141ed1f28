//! A node's disk: the state that survives a crash.
//!
//! A process *persists* a copy of its durable state. The write is durable only once it is *synced*,
//! which takes time. One sync runs at a time; writes made in the meantime share the next sync, and
//! the newest wins (group commit). A crash loses all unsynced writes, so the node restarts with the
//! last synced state.
//!
//! Each write holds the whole durable state, not a list of changes. This is cheap because logs and
//! tables are persistent data structures: a copy shares all but its newest part with the original.
//!
//! A pause stops the whole machine, including its disk. A write in progress becomes durable after
//! the node resumes, and is lost if the node crashes first.
//!
//! A choice can change one disk's [speed](DiskSpeed). A sync in progress then starts again at the
//! new speed. The speed belongs to the hardware: it outlasts a crash, and ends when the disk is
//! destroyed. Reading always works, so a node with a hung disk can restart.
//!
//! Writes are numbered, so that a message can wait for the write it depends on. The messages that
//! wait for a hung disk leave in order once it recovers.

use serde::{Deserialize, Serialize};

use super::event::EventId;

/// The speed of one disk. Links store a variant's index: **new variants come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum DiskSpeed {
    /// Syncs take as long as the run's configuration says.
    Normal,
    /// Every sync takes this many microseconds.
    Slow(u64),
    /// No sync completes.
    Hung,
}

/// A write that is not yet synced.
#[derive(Clone, Debug)]
struct Write<D> {
    durable: D,
    /// The number of the newest write request that it includes.
    number: u64,
    cause: EventId,
}

/// The disk of one node.
#[derive(Clone, Debug)]
pub struct Disk<D> {
    synced: D,
    synced_number: u64,
    running: Option<Write<D>>,
    waiting: Option<Write<D>>,
    requested: u64,
    /// The number of times this node's disk was destroyed.
    destroyed: u32,
    pub(super) speed: DiskSpeed,
}

impl<D> Disk<D> {
    /// Creates a disk that holds `durable`.
    #[must_use]
    pub const fn new(durable: D) -> Self {
        Self {
            synced: durable,
            synced_number: 0,
            running: None,
            waiting: None,
            requested: 0,
            destroyed: 0,
            speed: DiskSpeed::Normal,
        }
    }

    /// Returns the last synced state, which would survive a crash.
    #[must_use]
    pub const fn synced(&self) -> &D {
        &self.synced
    }

    /// Returns the number of times the disk was destroyed and replaced.
    #[must_use]
    pub const fn destroyed(&self) -> u32 {
        self.destroyed
    }

    /// Returns the disk's speed.
    #[must_use]
    pub const fn speed(&self) -> DiskSpeed {
        self.speed
    }

    /// Returns the number of the newest write request. A message sent now must wait for it.
    #[must_use]
    pub const fn requested(&self) -> u64 {
        self.requested
    }

    /// Returns the number of the newest durable write request.
    #[must_use]
    pub const fn synced_number(&self) -> u64 {
        self.synced_number
    }

    /// Tells whether any write is not yet durable.
    #[must_use]
    pub const fn is_behind(&self) -> bool {
        self.synced_number < self.requested
    }

    /// Accepts a write. Returns `true` if its sync starts now, in which case the caller schedules
    /// the completion. Otherwise the write waits for the running sync.
    #[must_use]
    pub fn persist(&mut self, durable: D, cause: EventId) -> bool {
        self.requested += 1;
        let write = Write { durable, number: self.requested, cause };
        if self.running.is_some() {
            self.waiting = Some(write);
            return false;
        }
        assert!(self.waiting.is_none(), "a write waits while no sync is running");
        self.running = Some(write);
        true
    }

    /// Returns the newest write, if it is not yet durable.
    pub(super) fn unsynced(&self) -> Option<&D> {
        self.waiting.as_ref().or(self.running.as_ref()).map(|write| &write.durable)
    }

    /// Returns the number of the write being synced.
    #[must_use]
    pub fn running(&self) -> Option<u64> {
        self.running.as_ref().map(|write| write.number)
    }

    /// Returns the event that requested the write being synced.
    #[must_use]
    pub fn cause(&self) -> Option<EventId> {
        self.running.as_ref().map(|write| write.cause)
    }

    /// Completes the running sync, making its write durable, and starts the waiting write, if any.
    /// Returns the event that requested the completed write.
    ///
    /// # Panics
    /// If no sync is running, which is a bug in the kernel.
    pub fn complete(&mut self) -> EventId {
        let write = self.running.take().expect("a sync that completes was running");
        assert!(self.synced_number < write.number && write.number <= self.requested);
        self.synced = write.durable;
        self.synced_number = write.number;
        self.running = self.waiting.take();
        write.cause
    }

    /// Discards unsynced writes, as in a crash. Numbering continues, so that a sync from before the
    /// crash is not mistaken for a later one.
    pub fn lose_unsynced(&mut self) {
        self.running = None;
        self.waiting = None;
        self.requested += 1;
        self.synced_number = self.requested;
    }

    /// Destroys the disk and replaces it with one that holds `new`.
    pub fn replace(&mut self, new: D) {
        self.lose_unsynced();
        self.synced = new;
        self.destroyed += 1;
        self.speed = DiskSpeed::Normal;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOTHING: EventId = EventId::new(0, 0);

    #[test]
    fn a_write_is_durable_only_once_synced() {
        let mut disk = Disk::new("old");
        assert!(disk.persist("new", NOTHING));
        assert_eq!(*disk.synced(), "old");
        disk.complete();
        assert_eq!(*disk.synced(), "new");
        assert!(!disk.is_behind());
    }

    #[test]
    fn a_crash_loses_what_was_not_synced() {
        let mut disk = Disk::new("old");
        assert!(disk.persist("new", NOTHING));
        disk.lose_unsynced();
        assert_eq!((*disk.synced(), disk.running()), ("old", None));
    }

    #[test]
    fn writes_during_a_sync_share_the_next_one() {
        let mut disk = Disk::new(0);
        assert!(disk.persist(1, NOTHING));
        assert!(!disk.persist(2, NOTHING));
        assert!(!disk.persist(3, NOTHING));
        disk.complete();
        assert_eq!((*disk.synced(), disk.running()), (1, Some(3)));
        disk.complete();
        assert_eq!((*disk.synced(), disk.running()), (3, None));
    }
}
