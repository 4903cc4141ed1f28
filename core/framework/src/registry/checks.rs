//! The checks of all labs, and the block of numbers that each protocol has in links.

use std::any::Any;
use std::sync::Arc;

use lockstep_kernel::numbers::place;

use super::Lab;
use super::erased::{Printable, Same, erased};
use super::numbering::{Entry, of_all_protocols};
use crate::check::Kind;
use crate::check::raft::RaftCheck;
use crate::lab::declared::Property;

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
    Check: RaftCheck, Property in checks
}

impl Check {
    /// Returns the kind of property.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::Raft(check) => check.kind(),
            Self::Listed(check) => check.row.kind,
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

impl<T: Entry<Property>> PartialEq<T> for Check {
    fn eq(&self, other: &T) -> bool {
        *self == Self::from(*other)
    }
}

/// A typed lab's evidence for a failed check or a refused input.
pub trait LabEvidence: Same + Printable + Send + Sync {}

erased!(LabEvidence: Eq);

/// Lab-specific evidence for a failed check or a refused input.
#[derive(Clone, Debug, Eq)]
pub struct Evidence(Arc<dyn LabEvidence>);

impl PartialEq for Evidence {
    fn eq(&self, other: &Self) -> bool {
        *self.0 == *other.0
    }
}

impl<T: LabEvidence> From<T> for Evidence {
    fn from(evidence: T) -> Self {
        Self(Arc::new(evidence))
    }
}

impl Evidence {
    /// Returns the lab's evidence, if it has type `T`.
    #[must_use]
    pub fn get<T: LabEvidence>(&self) -> Option<&T> {
        (&*self.0 as &dyn Any).downcast_ref()
    }
}
