//! Trace events, for narration. No rule and no check depends on them.

use lockstep_kernel::process::NodeId;

use super::address::Line;
use super::event::{CacheEvent, CellLandmark, DirectoryEvent};
use super::message::Transaction;
use super::operation::{Operation, Outcome};
use super::state::{CacheState, DirectoryState};

/// A trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TraceEvent {
    /// A cache has executed a cell of its table.
    Moved {
        /// The line.
        line: Line,
        /// The state before.
        from: CacheState,
        /// The event.
        event: CacheEvent,
        /// The state after; it may be the same.
        to: CacheState,
    },
    /// A directory has executed a cell of its table.
    DirectoryMoved {
        /// The line.
        line: Line,
        /// The state before.
        from: DirectoryState,
        /// The event.
        event: DirectoryEvent,
        /// The state after; it may be the same.
        to: DirectoryState,
        /// The transaction that caused the event.
        transaction: Option<Transaction>,
    },
    /// A message or an operation must wait until the line changes state.
    Stalled {
        /// The line.
        line: Line,
        /// The cell that stalls it; `None` if an unfinished transaction blocks the line instead
        /// (with leases).
        cell: Option<CellLandmark>,
    },
    /// A message was dropped because the table has no entry for it.
    Unexpected {
        /// The line.
        line: Line,
    },
    /// A processor begins an operation.
    Began {
        /// The operation.
        operation: Operation,
        /// Whether the local copy serves the operation, or there is nothing to evict.
        hit: bool,
    },
    /// A processor's operation is done.
    Finished {
        /// The operation.
        operation: Operation,
        /// The result.
        outcome: Outcome,
    },
    /// A line is evicted to make room for another.
    Replaced {
        /// The evicted line.
        line: Line,
    },
    /// A modified line is written back because it is due.
    WriteBackDue {
        /// The line.
        line: Line,
    },
    /// A cache's lease has expired or its session has broken, and it drops that home's lines.
    LeaseOver {
        /// The home.
        home: NodeId,
        /// The number of lines dropped.
        lines: u8,
    },
    /// A home gives up on a silent cache.
    GivenUp {
        /// The cache.
        node: NodeId,
    },
    /// A failed cache's writes to a line may be lost.
    PossiblyLost {
        /// The line.
        line: Line,
        /// The cache.
        node: NodeId,
    },
    /// A cache and a home have begun a session.
    SessionBegan {
        /// The other end.
        with: NodeId,
        /// The session number.
        session: u32,
    },
    /// The store has moved a line from a silent home to a living one.
    HomeMoved {
        /// The line.
        line: Line,
        /// The previous home.
        from: NodeId,
        /// The new home.
        to: NodeId,
    },
}

impl TraceEvent {
    /// Returns the table cell that was executed or caused a stall.
    #[must_use]
    pub const fn cell(&self) -> Option<CellLandmark> {
        match *self {
            Self::Moved { from, event, .. } => Some(CellLandmark::Cache(from, event)),
            Self::DirectoryMoved { from, event, .. } => Some(CellLandmark::Directory(from, event)),
            Self::Stalled { cell, .. } => cell,
            _ => None,
        }
    }

    /// Returns the event's name in results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Moved { .. } => "line_moved",
            Self::DirectoryMoved { .. } => "directory_moved",
            Self::Stalled { .. } => "stalled",
            Self::Unexpected { .. } => "unexpected",
            Self::Began { .. } => "operation_began",
            Self::Finished { .. } => "operation_finished",
            Self::Replaced { .. } => "replaced",
            Self::WriteBackDue { .. } => "write_back_due",
            Self::LeaseOver { .. } => "lease_over",
            Self::GivenUp { .. } => "given_up",
            Self::PossiblyLost { .. } => "possibly_lost",
            Self::SessionBegan { .. } => "session_began",
            Self::HomeMoved { .. } => "home_moved",
        }
    }
}
