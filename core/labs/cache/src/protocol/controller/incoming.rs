//! Handling of the messages that a cache receives.

use lockstep_kernel::process::NodeId;

use super::super::address::Line;
use super::super::assignment::Seat;
use super::super::bug::Bug;
use super::super::event::{CacheEvent, CellLandmark};
use super::super::message::{Body, Message, Request};
use super::super::note::TraceEvent;
use super::super::outlet::Outlet;
use super::super::state::CacheState;
use super::super::table::Cell;
use super::CacheController;

impl CacheController {
    /// Handles a message from a home, the bus or another cache.
    pub fn receive(&mut self, from: NodeId, message: Message, outlet: &mut dyn Outlet) {
        let Message::Coherence { line, transaction, session, what } = message else {
            return match message {
                Message::Assigned { shard, epoch } => {
                    self.handle_shard_move(shard, Seat { home: from, epoch }, outlet);
                }
                _ => self.handle_renewed(from, message, outlet),
            };
        };
        if line.index() >= self.lines.len() {
            return;
        }
        // With leases, drop a message of an old session or transaction, because the cache has
        // dropped the copy or the request that it refers to.
        if self.setup.variant().leases
            && !self.is_current_message((from, session), line, transaction, &what)
        {
            return;
        }
        let event = self.event_of(from, line, &what);
        let state = self.line(line).state;
        let cell = event.map_or(Cell::Impossible, |event| self.cell(state, event));
        match (event, cell) {
            // The table has no rule for this message: count it for the checks, and drop it.
            (None, _) | (_, Cell::Impossible) => {
                self.unexpected += 1;
                outlet.trace(TraceEvent::Unexpected { line });
            }
            // Stall: hold the message until the line changes state (Primer §8.2).
            (_, Cell::Stall) => {
                self.touched |= line.bit();
                self.stalled.push((from, message));
                let cell = event.map(|event| CellLandmark::Cache(state, event));
                outlet.trace(TraceEvent::Stalled { line, cell });
            }
            (Some(event), Cell::Do { actions, next }) => {
                self.copy_payload(line, event, &what);
                self.execute_cell(line, event, (actions, next), transaction, outlet);
                if event == CacheEvent::DataFromOwner && next == CacheState::M {
                    // The previous owner's data may be newer than memory. So any time limit for
                    // writing it back applies from now, even if this cache never writes the line.
                    self.set_write_back_deadline(line, outlet.now_us());
                }
                // With leases, the home blocks the line until it receives `Done`.
                if self.setup.variant().leases && state.awaits_copy() && next.is_stable() {
                    self.send_done(line, outlet);
                }
                if next != state {
                    self.resume_stalled(line, outlet);
                }
            }
        }
    }

    /// Returns the event, or table column, for a message.
    fn event_of(&self, from: NodeId, line: Line, what: &Body) -> Option<CacheEvent> {
        let acks_to_come = self.line(line).acks;
        Some(match what {
            Body::ForwardGetS => CacheEvent::ForwardGetS,
            Body::ForwardGetM => CacheEvent::ForwardGetM,
            Body::Invalidate => CacheEvent::Invalidate,
            Body::PutAck => CacheEvent::PutAck,
            Body::Data { .. } if from != self.assignment.home_of(line) => CacheEvent::DataFromOwner,
            // The data says how many acknowledgements to expect. Some may have arrived first: if 3
            // are expected and `acks_to_come` is -1, then 2 remain (Primer §8.2).
            Body::Data { acks, .. } if i16::from(*acks) + i16::from(acks_to_come) > 0 => {
                CacheEvent::DataWithAcks
            }
            Body::Data { .. } => CacheEvent::Data,
            Body::ExclusiveData { .. } => CacheEvent::ExclusiveData,
            Body::InvalidateAck if acks_to_come == 1 => CacheEvent::LastInvalidateAck,
            Body::InvalidateAck => CacheEvent::InvalidateAck,
            Body::Snoop(Request::GetS) => CacheEvent::SnoopGetS,
            Body::Snoop(Request::GetM) => CacheEvent::SnoopGetM,
            Body::RecoveredData { .. } => CacheEvent::DataFromOwner,
            Body::RecoveredAck { .. } if acks_to_come == 1 => CacheEvent::LastInvalidateAck,
            Body::RecoveredAck { .. } => CacheEvent::InvalidateAck,
            Body::Request(_)
            | Body::Snoop(Request::PutS | Request::PutE | Request::PutM(_))
            | Body::Snooped { .. }
            | Body::Done { .. } => return None,
        })
    }

    /// Copies the data of a message into the line, and adds its count of expected acknowledgements.
    fn copy_payload(&mut self, line: Line, event: CacheEvent, what: &Body) {
        let own = self.line_mut(line);
        match (event, what) {
            (CacheEvent::Data | CacheEvent::DataWithAcks, Body::Data { words, acks }) => {
                own.words = *words;
                own.acks = own.acks.saturating_add_unsigned(*acks);
            }
            (
                CacheEvent::ExclusiveData | CacheEvent::DataFromOwner,
                Body::ExclusiveData { words }
                | Body::Data { words, .. }
                | Body::RecoveredData { words },
            ) => own.words = *words,
            _ => {}
        }
    }

    /// Resumes work after `line` has changed state. Serves the processor before the stalled
    /// messages, to avoid livelock (Primer §9.3.2).
    pub(super) fn resume_stalled(&mut self, line: Line, outlet: &mut dyn Outlet) {
        self.advance_operation(line, outlet);
        while let Some(index) = self.next_stalled(line) {
            // This may change the state again, and so call `resume_stalled` recursively.
            let (from, message) = self.stalled.remove(index);
            self.receive(from, message, outlet);
        }
    }

    /// Returns the index of the oldest stalled message for `line`, unless it must still wait.
    fn next_stalled(&self, line: Line) -> Option<usize> {
        if self.stalled.is_empty() || self.setup.bugs.has(Bug::StalledForgotten) {
            return None;
        }
        let about = |held: &Message| match held {
            Message::Coherence { line: other, what, .. } if *other == line => Some(*what),
            _ => None,
        };
        let first = self.stalled.iter().position(|(_, held)| about(held).is_some())?;
        let (from, held) = &self.stalled[first];
        let event = self.event_of(*from, line, &about(held)?)?;
        (self.cell(self.line(line).state, event) != Cell::Stall).then_some(first)
    }
}
