//! A client's history: each operation, with its times and its outcome.
//!
//! The metrics and the history checker read it. The history holds all calls to the tables except
//! keep-alives, and all accesses to the vault (the fenced store). A client does one thing at a
//! time, so only the last operation can be pending.

use lockstep_kernel::shared::SharedList;

use crate::protocol::command::{Answer, TableRequest};
use crate::protocol::payload::{Access, Verdict};

/// A request to a table or to the vault.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// A call to a table.
    Call {
        /// The index of the table's group.
        group: u8,
        /// The session number.
        session: u64,
        /// The request number.
        request: u64,
        /// The request.
        ask: TableRequest,
    },
    /// An access to the vault.
    Access {
        /// The client's number for the access.
        number: u64,
        /// The access.
        access: Access,
    },
}

/// The outcome of an operation, as far as the client knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// No final answer has arrived.
    Pending,
    /// A table's answer.
    Answered(Answer),
    /// The vault's verdict.
    Judged(Verdict),
    /// The client stopped waiting or crashed. The operation may have taken effect, or may still.
    Unknown,
}

/// One operation on record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HistoryEntry {
    /// The request.
    pub operation: Operation,
    /// The transaction number.
    pub transaction: u64,
    /// The attempt of the transaction.
    pub attempt: u64,
    /// The time of invocation, in microseconds of true time.
    pub invoked_us: u64,
    /// The time for which its script waited behind earlier ones before that, in microseconds. It
    /// is 0 but for a transaction's first operation.
    pub held_back_us: u64,
    /// The time at which the client was first told to wait, in microseconds of true time.
    pub queued_us: Option<u64>,
    /// The time at which the operation was answered or dropped, in microseconds of true time.
    /// `None` while it is pending, or if the client crashed first.
    pub completed_us: Option<u64>,
    /// The outcome.
    pub outcome: Outcome,
}

impl HistoryEntry {
    /// Returns the time from when the operation was wanted until it completed, if it has.
    #[must_use]
    pub fn took_us(&self) -> Option<u64> {
        Some(self.completed_us? - self.invoked_us + self.held_back_us)
    }
}

/// Records when the client was first told to wait for its last operation.
pub(super) fn queued(record: &mut SharedList<HistoryEntry>, at_us: u64) {
    if record.last().is_some_and(|last| last.queued_us.is_none()) {
        let last = record.pop().expect("there is a last one");
        assert!(last.outcome == Outcome::Pending, "only what is under way waits");
        record.push(HistoryEntry { queued_us: Some(at_us), ..last });
    }
}

/// Records the outcome of the last operation.
pub(super) fn complete(record: &mut SharedList<HistoryEntry>, at_us: u64, outcome: Outcome) {
    let last = record.pop().expect("what is under way is on record");
    assert!(last.outcome == Outcome::Pending, "an operation has one outcome");
    assert!(outcome != Outcome::Pending, "which is one");
    record.push(HistoryEntry { completed_us: Some(at_us), outcome, ..last });
}

/// Marks the outcome of the last operation as unknown, if it is pending.
pub(super) fn forget(record: &mut SharedList<HistoryEntry>) {
    if record.last().is_some_and(|last| last.outcome == Outcome::Pending) {
        let last = record.pop().expect("there is a last one");
        record.push(HistoryEntry { outcome: Outcome::Unknown, ..last });
    }
}
