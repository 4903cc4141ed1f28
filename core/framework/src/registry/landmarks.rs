//! Lab-specific landmarks: events to jump to or to stop at.

use super::Lab;
use super::messages::AnyTraceEvent;
use crate::labs::cache::protocol::event::CellLandmark;
use crate::labs::locks::landmarks::LockLandmark;

/// A lab-specific landmark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnyLandmark {
    /// An event of the lock manager.
    Lock(LockLandmark),
    /// A cell of a cache's transition table executes or stalls. The user can jump to it, but a
    /// scenario cannot stop at it.
    Cell(CellLandmark),
}

impl AnyLandmark {
    /// Lists the landmarks that a scenario can stop at.
    pub fn all() -> impl Iterator<Item = Self> {
        LockLandmark::ALL.into_iter().map(Self::Lock)
    }

    /// Returns the lab that the landmark belongs to.
    #[must_use]
    pub const fn lab(self) -> Lab {
        match self {
            Self::Lock(_) => Lab::Locks,
            Self::Cell(_) => Lab::Cache,
        }
    }

    /// Returns the landmark's numbers in links: that of its list, from 7 on, and its index in the
    /// list. Returns `None` if a scenario cannot stop at it. Numbers are never reused.
    #[must_use]
    pub const fn numbers(self) -> Option<(u8, u16)> {
        match self {
            Self::Lock(mark) => Some((7, mark.number() as u16)),
            Self::Cell(_) => None,
        }
    }

    /// Returns the landmark's name in scenario files, where it follows the lab's name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lock(mark) => mark.name(),
            Self::Cell(_) => "cell",
        }
    }

    /// Tells whether a trace event matches the landmark.
    #[must_use]
    pub fn is_told_by(self, note: &AnyTraceEvent) -> bool {
        match (self, note) {
            (Self::Lock(mark), AnyTraceEvent::Lock(note)) => mark.is_told_by(note),
            (Self::Cell(mark), AnyTraceEvent::Cache(note)) => note.cell() == Some(mark),
            _ => false,
        }
    }
}
