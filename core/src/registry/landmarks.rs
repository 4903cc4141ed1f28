//! What of one lab alone is worth going to, or to stop at.

use super::Lab;
use super::messages::Own;
use crate::labs::cache::protocol::event::CellLandmark;
use crate::labs::locks::landmarks::LockLandmark;

/// Something that only one lab has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnLandmark {
    /// Something about locks.
    Lock(LockLandmark),
    /// A cell of a table of the cache is carried out, or lets something wait. Only to go there: no
    /// scenario stops at it.
    Cell(CellLandmark),
}

impl OwnLandmark {
    /// Everything that a scenario can stop at.
    pub fn all() -> impl Iterator<Item = Self> {
        LockLandmark::ALL.into_iter().map(Self::Lock)
    }

    /// The lab that has it.
    #[must_use]
    pub const fn lab(self) -> Lab {
        match self {
            Self::Lock(_) => Lab::Locks,
            Self::Cell(_) => Lab::Cache,
        }
    }

    /// Its numbers in links: that of its list, from 7 on, and its place there. `None` if no
    /// scenario stops at it. Numbers are never used again.
    #[must_use]
    pub const fn numbers(self) -> Option<(u8, u16)> {
        match self {
            Self::Lock(mark) => Some((7, mark.number() as u16)),
            Self::Cell(_) => None,
        }
    }

    /// Its name in scenario files, after that of its lab.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lock(mark) => mark.name(),
            Self::Cell(_) => "cell",
        }
    }

    /// Whether a note tells of it.
    #[must_use]
    pub fn is_told_by(self, note: &Own) -> bool {
        match (self, note) {
            (Self::Lock(mark), Own::Lock(note)) => mark.is_told_by(note),
            (Self::Cell(mark), Own::Cache(note)) => note.cell() == Some(mark),
            _ => false,
        }
    }
}
