//! What about locks is worth going to, or to stop at.

use crate::labs::locks::protocol::note::Note;

/// Something about locks that is worth going to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockLandmark {
    /// A cycle of waiting is found.
    Deadlock,
    /// A transaction is aborted.
    Abort,
    /// A session ends: its lease is over.
    Expiry,
    /// The vault refuses a stale token.
    Stale,
}

impl LockLandmark {
    /// Every one, in the order of its number.
    pub const ALL: [Self; 4] = [Self::Deadlock, Self::Abort, Self::Expiry, Self::Stale];

    /// Its number: its place in [`LockLandmark::ALL`]. Numbers are never used again.
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    /// Its name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Deadlock => "deadlock",
            Self::Abort => "abort",
            Self::Expiry => "expiry",
            Self::Stale => "stale",
        }
    }

    /// Whether a note tells of it.
    pub(crate) const fn is_told_by(self, note: &Note) -> bool {
        match self {
            Self::Deadlock => {
                matches!(note, Note::DeadlockFound { .. } | Note::CycleGathered { .. })
            }
            Self::Abort => matches!(note, Note::Aborted { .. }),
            Self::Expiry => matches!(note, Note::Expired { .. }),
            Self::Stale => matches!(note, Note::Stale { .. }),
        }
    }
}
