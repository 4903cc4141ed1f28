//! Handling of the processor's operations.

use super::super::address::{Address, Line, Word};
use super::super::bug::Bug;
use super::super::event::{CacheEvent, CellLandmark};
use super::super::message::Transaction;
use super::super::note::TraceEvent;
use super::super::operation::{Operation, Outcome};
use super::super::outlet::Outlet;
use super::super::state::CacheState;
use super::super::table::Cell;
use super::{Asked, CacheController};

/// The result of looking up a processor's load, store or eviction in the transition table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presented {
    /// The copy may be read or written.
    Served,
    /// A request or an eviction has begun.
    Begun,
    /// The event has to wait.
    Waits,
}

/// The result of one step of an operation.
enum Step {
    Done(Outcome),
    /// The operation has advanced: take another step.
    Again,
    Wait,
}

impl CacheController {
    /// Tells whether `operation` completes without messages, because the local copy serves it or
    /// there is nothing to evict or write back.
    #[must_use]
    pub fn serves(&self, operation: Operation) -> bool {
        let state = self.line(operation.line()).state;
        match operation {
            Operation::Read(_) => state.may_read(),
            Operation::Write(..) | Operation::CompareAndSwap(..) | Operation::Own(_) => {
                state.may_write()
            }
            Operation::Evict(_) => state == CacheState::I,
            Operation::Flush(_) => {
                state == CacheState::I || state != CacheState::M && !state.is_given_up()
            }
            // Other caches may have copies.
            Operation::Invalidate(_) => false,
        }
    }

    /// Starts the processor's operation. The result goes to `outlet`, now or at a later event.
    ///
    /// # Panics
    /// If another operation is pending: a processor issues one at a time.
    pub fn begin(&mut self, operation: Operation, outlet: &mut dyn Outlet) {
        assert!(self.asked.is_none(), "a processor has at most one pending operation");
        let since_us = if self.setup.variant().leases { outlet.now_us() } else { 0 };
        self.asked = Some(Asked { operation, given_up: false, since_us, again: 0, compared: None });
        self.trace_stall(operation, outlet);
        self.advance_operation(operation.line(), outlet);
    }

    /// Emits a trace event if `operation` stalls on a line that is still being evicted. The table
    /// also stalls accesses to a line that is being fetched. That case does not arise, because the
    /// processor waits for the fetch before it issues another operation.
    fn trace_stall(&self, operation: Operation, outlet: &mut dyn Outlet) {
        let line = operation.line();
        let state = self.line(line).state;
        let event = match operation {
            Operation::Read(_) => CacheEvent::Load,
            Operation::Evict(_) | Operation::Flush(_) => CacheEvent::Replacement,
            _ => CacheEvent::Store,
        };
        if state.is_given_up() && self.cell(state, event) == Cell::Stall {
            let cell = Some(CellLandmark::Cache(state, event));
            outlet.trace(TraceEvent::Stalled { line, cell });
        }
    }

    /// Advances the pending operation as far as possible, if it concerns `line`.
    pub(super) fn advance_operation(&mut self, line: Line, outlet: &mut dyn Outlet) {
        // No valid lease: wait for one, as the home may reclaim the line (Gray and Cheriton).
        if !self.may_use(line, outlet.now_us()) {
            return;
        }
        while let Some(asked) = self.asked.filter(|asked| asked.operation.line() == line) {
            match self.step(asked, outlet) {
                Step::Done(outcome) => {
                    self.asked = None;
                    outlet.answer(outcome);
                    return;
                }
                Step::Again => {}
                Step::Wait => return,
            }
        }
    }

    fn step(&mut self, asked: Asked, outlet: &mut dyn Outlet) -> Step {
        let line = asked.operation.line();
        let state = self.line(line).state;
        match asked.operation {
            Operation::Read(address) => match self.present(line, CacheEvent::Load, outlet) {
                Presented::Served => Step::Done(Outcome::Read(self.read(address))),
                Presented::Begun | Presented::Waits => Step::Wait,
            },
            Operation::Write(address, value) => {
                match self.present(line, CacheEvent::Store, outlet) {
                    Presented::Served => {
                        self.write(address, value, outlet.now_us());
                        Step::Done(Outcome::Done)
                    }
                    Presented::Begun | Presented::Waits => Step::Wait,
                }
            }
            Operation::CompareAndSwap(address, old, new) => {
                self.swap(asked, (address, old, new), outlet)
            }
            Operation::Own(_) if state.may_write() => Step::Done(Outcome::Done),
            Operation::Own(_) => self.wait_after(CacheEvent::Store, line, outlet),
            Operation::Flush(_) if asked.given_up && self.setup.bugs.has(Bug::FlushNotAwaited) => {
                Step::Done(Outcome::Done)
            }
            // The copy is not modified: there is nothing to write back.
            Operation::Flush(_) if state != CacheState::M && !state.is_given_up() => {
                Step::Done(Outcome::Done)
            }
            Operation::Evict(_) | Operation::Flush(_) => self.evict(asked, outlet),
            // Invalidate: first get the only copy, which removes all others, then evict it.
            Operation::Invalidate(_) if asked.given_up || state.may_write() => {
                self.evict(asked, outlet)
            }
            Operation::Invalidate(_) => self.wait_after(CacheEvent::Store, line, outlet),
        }
    }

    fn wait_after(&mut self, event: CacheEvent, line: Line, outlet: &mut dyn Outlet) -> Step {
        match self.present(line, event, outlet) {
            Presented::Served => Step::Again,
            Presented::Begun | Presented::Waits => Step::Wait,
        }
    }

    /// Performs a compare-and-swap, which reads and writes the only copy in one atomic step.
    fn swap(
        &mut self,
        asked: Asked,
        (address, old, new): (Address, Word, Word),
        outlet: &mut dyn Outlet,
    ) -> Step {
        // Planted bug: compare on a shared copy, which may change before the write.
        if self.setup.bugs.has(Bug::SwapOnShared) && asked.compared.is_none() {
            if self.present(address.line, CacheEvent::Load, outlet) != Presented::Served {
                return Step::Wait;
            }
            let found = self.read(address);
            if found != old {
                return Step::Done(Outcome::Differed(found));
            }
            self.asked = Some(Asked { compared: Some(true), ..asked });
            return Step::Again;
        }
        if self.present(address.line, CacheEvent::Store, outlet) != Presented::Served {
            return Step::Wait;
        }
        let found = self.read(address);
        if found != old && asked.compared.is_none() {
            return Step::Done(Outcome::Differed(found));
        }
        self.write(address, new, outlet.now_us());
        Step::Done(Outcome::Swapped)
    }

    /// Evicts the copy. The operation completes when the home has acknowledged the eviction.
    fn evict(&mut self, asked: Asked, outlet: &mut dyn Outlet) -> Step {
        let line = asked.operation.line();
        if self.line(line).state == CacheState::I {
            return Step::Done(Outcome::Done);
        }
        if self.present(line, CacheEvent::Replacement, outlet) == Presented::Waits {
            return Step::Wait;
        }
        self.asked = Some(Asked { given_up: true, ..asked });
        Step::Again
    }

    /// Looks up a processor's event in the table, and executes the cell.
    ///
    /// Public for the exhaustive search, which visits every state of a small system. In a run, the
    /// controller calls it for the operation passed to [`CacheController::begin`].
    pub fn present(&mut self, line: Line, event: CacheEvent, outlet: &mut dyn Outlet) -> Presented {
        let state = self.line(line).state;
        let Cell::Do { actions, next } = self.cell(state, event) else { return Presented::Waits };
        let is_use = matches!(event, CacheEvent::Load | CacheEvent::Store);
        // Miss: evict a line first if the cache is full.
        if is_use && state == CacheState::I && !self.setup.bugs.has(Bug::CapacityIgnored) {
            self.make_room(self.setup.features.capacity, outlet);
        }
        let number = self.line(line).transaction;
        let transaction = Transaction { requester: self.setup.node, number };
        let hit = self.execute_cell(line, event, (actions, next), transaction, outlet);
        if is_use && !self.line(line).state.is_given_up() {
            self.recency.touch(line);
        }
        if hit { Presented::Served } else { Presented::Begun }
    }

    /// Evicts least recently used lines until fewer than `limit` remain. Skips lines with a pending
    /// request, and stops early if only those are left.
    pub(super) fn make_room(&mut self, limit: u8, outlet: &mut dyn Outlet) {
        while !self.recency.has_room(limit) {
            let is_stable = |line: &&Line| self.line(**line).state.is_stable();
            let Some(line) = self.recency.lines().iter().find(is_stable).copied() else { return };
            outlet.trace(TraceEvent::Replaced { line });
            self.present(line, CacheEvent::Replacement, outlet);
        }
    }

    pub(super) fn read(&self, address: Address) -> Word {
        self.line(address.line).words.get(address.word)
    }

    fn write(&mut self, address: Address, value: Word, now_us: u64) {
        let postpones = self.setup.bugs.has(Bug::WriteBackPostponed);
        self.touched |= address.line.bit();
        let own = self.line_mut(address.line);
        own.words.set(address.word, value);
        own.due_us = own.due_us.filter(|_| !postpones);
        self.set_write_back_deadline(address.line, now_us);
    }

    /// Sets the write-back deadline of a line that may now be newer than memory. Keeps an earlier
    /// deadline.
    pub(super) fn set_write_back_deadline(&mut self, line: Line, now_us: u64) {
        let within_us = self.setup.features.write_back_within_us;
        if within_us > 0 {
            let own = self.line_mut(line);
            // Take the minimum: if the clock was set back, the old deadline may be too late for the
            // data written now.
            let due_us = own.due_us.unwrap_or(u64::MAX).min(now_us + within_us);
            own.due_us = Some(due_us);
        }
    }

    /// Serves the pending load from data that an invalidation has overtaken (state `IS_D_I`).
    pub(super) fn load_once(&mut self, line: Line, outlet: &mut dyn Outlet) {
        let asked = self.asked.filter(|asked| asked.operation.line() == line);
        if let Some(Operation::Read(address)) = asked.map(|asked| asked.operation) {
            self.asked = None;
            outlet.answer(Outcome::Read(self.read(address)));
        }
    }
}
