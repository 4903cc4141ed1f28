//! The checks of all labs, and the block of numbers that each protocol has in links.

use lockstep_kernel::numbers::place;

use super::Lab;
use super::numbering::of_all_protocols;
use crate::check::Kind;
use crate::check::raft::RaftCheck;
use crate::lab::declared::Property;
use crate::labs::cache::checks::{self as cache, CacheCheck};
use crate::labs::detectors::checks::DetectorCheck;
use crate::labs::generals::checks::GeneralsCheck;
use crate::labs::locks::checks::LockCheck;
use crate::labs::queue::checks::QueueCheck;
use crate::labs::system::checks::ShopCheck;

/// The number of each typed lab's first check, bug and setting in links.
#[derive(Clone, Copy, Debug)]
pub struct First;

impl First {
    /// Raft.
    pub const RAFT: u16 = Lab::Raft.first();
    /// The lock manager.
    pub const LOCK: u16 = Lab::Locks.first();
    /// The cache.
    pub const CACHE: u16 = Lab::Cache.first();
    /// The two generals.
    pub const GENERALS: u16 = Lab::Generals.first();
    /// The queue.
    pub const QUEUE: u16 = Lab::Queue.first();
    /// Failure detectors.
    pub const DETECTOR: u16 = Lab::Detectors.first();
    /// The shop.
    pub const SHOP: u16 = Lab::System.first();
}

of_all_protocols! {
    /// A property of a run.
    Check, declared as Property by all_checks {
        /// A check of Raft.
        Raft(RaftCheck) in First::RAFT,
        /// A check of the lock manager.
        Lock(LockCheck) in First::LOCK,
        /// A check of the cache.
        Cache(CacheCheck) in First::CACHE,
        /// A check of the two generals.
        Generals(GeneralsCheck) in First::GENERALS,
        /// A check of the queue.
        Queue(QueueCheck) in First::QUEUE,
        /// A check of the failure detectors.
        Detector(DetectorCheck) in First::DETECTOR,
        /// A check of the shop, across all layers.
        Shop(ShopCheck) in First::SHOP,
    }
}

impl Check {
    /// Returns the kind of property.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::Raft(check) => check.kind(),
            Self::Lock(check) => check.kind(),
            Self::Cache(check) => check.kind(),
            Self::Generals(check) => check.kind(),
            Self::Queue(check) => check.kind(),
            Self::Detector(check) => check.kind(),
            Self::Shop(check) => check.kind(),
            Self::Declared(check) => check.row.kind,
        }
    }
}

/// The number of checks that each protocol had when scenario files first supported expectations.
const FIRST_CHECKS: [(u16, usize); 5] = [
    (First::RAFT, 14),
    (First::LOCK, 13),
    (First::CACHE, 9),
    (First::QUEUE, 13),
    (First::DETECTOR, 13),
];

impl Check {
    /// Tells whether a scenario that expects other checks to fail must name this one if it fails
    /// too. A check that was added later is reported, but may fail with them.
    #[must_use]
    pub fn is_expected_of_all(self) -> bool {
        let own = FIRST_CHECKS.into_iter().find_map(|(first, count)| {
            let place = place(self.number().checked_sub(first)?)?;
            Some((place, count))
        });
        own.is_none_or(|(place, count)| place < count)
    }
}

impl PartialEq<RaftCheck> for Check {
    fn eq(&self, other: &RaftCheck) -> bool {
        *self == Self::Raft(*other)
    }
}

impl PartialEq<LockCheck> for Check {
    fn eq(&self, other: &LockCheck) -> bool {
        *self == Self::Lock(*other)
    }
}

impl PartialEq<CacheCheck> for Check {
    fn eq(&self, other: &CacheCheck) -> bool {
        *self == Self::Cache(*other)
    }
}

/// Lab-specific evidence for a failed check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// Values or states of a cache.
    Cache(cache::Evidence),
}
