//! The lock lab's landmarks: events that a user can jump to or stop at.

use lockstep_framework::lab::Lab;
use lockstep_framework::registry::AnyLandmark;

use crate::protocol::note::TraceEvent;

/// An event of the lock manager that a user can jump to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockLandmark {
    /// A cycle is found in the wait-for graph.
    Deadlock,
    /// A transaction is aborted.
    Abort,
    /// A session ends because its lease has expired.
    Expiry,
    /// The vault refuses a stale token.
    Stale,
}

impl LockLandmark {
    /// All landmarks, in the order of their numbers.
    pub const ALL: [Self; 4] = [Self::Deadlock, Self::Abort, Self::Expiry, Self::Stale];

    /// The same, as the lab's table lists them.
    pub(crate) const ROWS: [AnyLandmark; 4] =
        [Self::Deadlock.any(), Self::Abort.any(), Self::Expiry.any(), Self::Stale.any()];

    /// Converts it to the type that all labs share.
    #[must_use]
    pub const fn any(self) -> AnyLandmark {
        AnyLandmark { lab: Lab::Locks, name: self.name(), list: Some(7), number: self as u16 }
    }

    /// Returns the landmark, if it is of this lab.
    #[must_use]
    pub fn of(landmark: AnyLandmark) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.any() == landmark)
    }

    /// Returns the landmark's name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Deadlock => "deadlock",
            Self::Abort => "abort",
            Self::Expiry => "expiry",
            Self::Stale => "stale",
        }
    }

    /// Tells whether the trace event `note` reports this landmark.
    pub(crate) const fn is_told_by(self, note: &TraceEvent) -> bool {
        match self {
            Self::Deadlock => {
                matches!(note, TraceEvent::DeadlockFound { .. } | TraceEvent::CycleGathered { .. })
            }
            Self::Abort => matches!(note, TraceEvent::Aborted { .. }),
            Self::Expiry => matches!(note, TraceEvent::Expired { .. }),
            Self::Stale => matches!(note, TraceEvent::Stale { .. }),
        }
    }
}
