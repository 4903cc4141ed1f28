//! The processor of a cache node: its queue of operations and its record of them.
//!
//! The processor executes one operation at a time, in program order. Operations from a user or a
//! script take priority over those of the workload.
//!
//! The record stands for an outside observer's history, so it survives a crash.

use std::collections::VecDeque;

use lockstep_kernel::shared::SharedList;

use super::operation::{HistoryEntry, Operation, Outcome};

/// The maximum number of queued operations.
pub const MAX_WAITING: usize = 1_000;

/// A processor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Processor {
    /// The queued operations, each with the true time at which it was asked for.
    waiting: VecDeque<(Operation, u64)>,
    record: SharedList<HistoryEntry>,
    /// The number of writes that the workload has generated. It makes each value unique.
    written: u32,
    busy: bool,
}

impl Processor {
    /// Returns the processor after a crash. The pending operation's outcome becomes unknown, and
    /// the queue is lost.
    pub(super) fn recovered(&self) -> Self {
        let mut record = self.record.clone();
        if self.busy {
            let last = record.pop().expect("the pending operation is recorded");
            record.push(HistoryEntry { outcome: Outcome::Unknown, ..last });
        }
        Self { waiting: VecDeque::new(), record, written: self.written, busy: false }
    }

    /// Lists the queued operations, in order.
    pub fn waiting(&self) -> impl Iterator<Item = &Operation> {
        self.waiting.iter().map(|(operation, _)| operation)
    }

    /// Returns the record of all operations begun, in order.
    #[must_use]
    pub const fn record(&self) -> &SharedList<HistoryEntry> {
        &self.record
    }

    /// Tells whether an operation is pending.
    #[must_use]
    pub const fn is_busy(&self) -> bool {
        self.busy
    }

    /// Returns the number of writes that the workload has generated.
    #[must_use]
    pub const fn written(&self) -> u32 {
        self.written
    }

    /// Counts one more generated write, and returns the new count.
    pub(super) const fn count_written(&mut self) -> u32 {
        self.written += 1;
        self.written
    }

    /// Queues an operation. Returns `false` if the queue is full.
    pub(super) fn enqueue(&mut self, operation: Operation, now_us: u64) -> bool {
        let has_room = self.waiting.len() < MAX_WAITING;
        if has_room {
            self.waiting.push_back((operation, now_us));
        }
        has_room
    }

    /// Dequeues the next operation with the time at which it was asked for, unless one is pending.
    pub(super) fn take_next(&mut self) -> Option<(Operation, u64)> {
        if self.busy { None } else { self.waiting.pop_front() }
    }

    /// Records the start of an operation that was asked for at `wanted_us`.
    pub(super) fn begin(
        &mut self,
        operation: Operation,
        hit: bool,
        wanted_us: u64,
        invoked_us: u64,
    ) {
        assert!(!self.busy, "a processor has at most one pending operation");
        self.busy = true;
        let (held_back_us, completed_us, outcome) =
            (invoked_us - wanted_us, None, Outcome::Pending);
        self.record.push(HistoryEntry {
            operation,
            invoked_us,
            held_back_us,
            completed_us,
            outcome,
            hit,
        });
    }

    /// Records the outcome of the pending operation, and returns that operation.
    pub(super) fn finish(&mut self, outcome: Outcome, completed_us: u64) -> Operation {
        assert!(self.busy, "only a pending operation can finish");
        self.busy = false;
        let last = self.record.pop().expect("the pending operation is recorded");
        self.record.push(HistoryEntry { outcome, completed_us: Some(completed_us), ..last });
        last.operation
    }
}
