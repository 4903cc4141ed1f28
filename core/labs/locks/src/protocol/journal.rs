//! The journal: a record of every change to a lock table.
//!
//! The current holders and waiters are not enough to check a table's decisions. So the table keeps
//! a journal as part of the replicated state: one line for each change, with the log position at
//! which it happened. The checks and the leader task read it to find new changes. The table's own
//! decisions never depend on it.

use super::command::Cause;
use super::mode::Mode;
use super::{Owner, Place, Token};

/// One line of the journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Happening {
    /// The index of the log entry that caused the change.
    pub index: u64,
    /// The client concerned.
    pub owner: Owner,
    /// The change.
    pub what: Change,
}

/// A change to a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// The table saw the first call of an attempt.
    Began {
        /// The transaction.
        transaction: u64,
        /// The attempt.
        attempt: u64,
        /// The transaction's age. A lower number means an older transaction.
        age: u64,
    },
    /// A lock was granted.
    Granted {
        /// The resource's index.
        place: Place,
        /// The granted mode.
        mode: Mode,
        /// The grant's fencing token.
        token: Token,
        /// The client's request number.
        request: u64,
        /// Whether the client waited in the queue first.
        waited: bool,
    },
    /// A client began to wait.
    Queued {
        /// The resource's index.
        place: Place,
        /// The requested mode.
        mode: Mode,
        /// The client's request number.
        request: u64,
        /// Whether the request is an upgrade: the client keeps its shared lock while it waits.
        upgrade: bool,
    },
    /// A client left the queue without getting the lock.
    Withdrew {
        /// The resource's index.
        place: Place,
        /// The number of the waiting request.
        request: u64,
    },
    /// A lock was released or revoked.
    Released {
        /// The resource's index.
        place: Place,
        /// The mode in which it was held.
        mode: Mode,
        /// The grant's fencing token.
        token: Token,
        /// The reason why the grant ended.
        ending: Ending,
    },
    /// An exclusive lock became shared.
    Downgraded {
        /// The resource's index.
        place: Place,
        /// The grant's token, which does not change.
        token: Token,
    },
    /// A wait reached the client's limit.
    TimedOut {
        /// The resource's index.
        place: Place,
        /// The number of the waiting request.
        request: u64,
    },
    /// An attempt of a transaction was aborted.
    Aborted {
        /// The transaction.
        transaction: u64,
        /// The attempt.
        attempt: u64,
        /// The reason for the abort.
        cause: Cause,
        /// Whether the client was on a cycle of this table's graph at that moment.
        on_cycle: bool,
        /// Whether the collector (the deadlock detector across tables) requested the abort.
        claimed: bool,
    },
    /// A session ended because its lease expired.
    Expired {
        /// The session.
        session: u64,
        /// The session's renewal count when the expiry was applied.
        renewals: u64,
        /// The session's renewal count when the expiry was proposed.
        found: u64,
    },
    /// A waiting reader moved ahead of a waiting writer.
    Overtook {
        /// The resource's index.
        place: Place,
        /// The writer that is overtaken.
        before: Owner,
    },
}

/// The reason why a grant ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Ending {
    /// The client released this lock.
    Released,
    /// The client released all its locks at the end of its transaction.
    Ended,
    /// The client's attempt was aborted.
    Aborted,
    /// The client's lease expired.
    Expired,
    /// The client began a new session, transaction or attempt, which starts without locks.
    Superseded,
}
