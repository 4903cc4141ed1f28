//! The actions of the search, and their effects on a state.

use lockstep_kernel::process::NodeId;

use super::global::{Global, Violation};
use super::known::{Consequence, Known};
use super::local::{Event, Flight};
use super::{Cells, Channels, Model};
use crate::protocol::address::{Line, Word};
use crate::protocol::event::CacheEvent;
use crate::protocol::message::{Body, Message};
use crate::protocol::operation::{Operation, Outcome};
use crate::protocol::table::{Cell, cache_cell};

/// An action that leads from one state to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// The message in flight with this index arrives. It must be first in its channel.
    Deliver(u8),
    /// A cache's idle processor begins this operation.
    Begin(u8, Operation),
    /// A cache evicts this line.
    Replace(u8, Line),
    /// A cache crashes permanently.
    Crash(u8),
    /// A cache's lease expires.
    EndLease(u8),
    /// The home gives up on a cache.
    GiveUp(u8),
}

impl Action {
    /// Tells whether the action is spontaneous: it is neither a new request nor a failure.
    pub(super) const fn is_of_itself(self) -> bool {
        matches!(self, Self::Deliver(_) | Self::GiveUp(_))
    }
}

/// Returns which of the channels between two nodes carries `message`.
const fn network(channels: Channels, message: &Message) -> u8 {
    match (channels, message) {
        (Channels::Pairs, _) => 0,
        (Channels::Networks, Message::Coherence { what, .. }) => match what {
            Body::Request(_) => 0,
            Body::ForwardGetS | Body::ForwardGetM | Body::Invalidate | Body::PutAck => 1,
            _ => 2,
        },
        (Channels::Networks, _) => 3,
    }
}

impl Model {
    /// Lists the numbers of the messages in flight, each with its position in its channel.
    pub(super) fn in_channels(
        &self,
        state: &Global,
        known: &Known,
    ) -> impl Iterator<Item = (u32, u8)> + Clone {
        let mut counts = [0; 4 * 4 * 4];
        state.flights.iter().map(move |number| {
            let Flight { from, to, message } = known.flights.get(number);
            let network = usize::from(network(self.channels, message));
            let count: &mut u8 = &mut counts[from.index() | to.index() << 2 | network << 4];
            *count += 1;
            (number, *count - 1)
        })
    }

    /// Appends the actions enabled in `state` to `actions`.
    pub(super) fn possible(&self, state: &Global, known: &Known, actions: &mut Vec<Action>) {
        for (place, (_, before)) in (0..).zip(self.in_channels(state, known)) {
            if before == 0 {
                actions.push(Action::Deliver(place));
            }
        }
        for node in 0..state.caches {
            if state.down.contains(NodeId(node)) {
                continue;
            }
            let cache = state.cache(NodeId(node), known);
            if cache.asked().is_none() {
                actions.extend(self.operations.iter().map(|it| Action::Begin(node, *it)));
            }
            for line in state.lines().filter(|_| self.replacements) {
                let copy = cache.line(line).state;
                let cell = cache_cell(cache.setup().variant(), copy, CacheEvent::Replacement);
                if matches!(cell, Cell::Do { .. }) {
                    actions.push(Action::Replace(node, line));
                }
            }
        }
        self.failures(state, known, actions);
    }

    /// Applies `action` to `state`, and records the cells reached in `cells`.
    pub(super) fn take(
        &self,
        state: &mut Global,
        action: Action,
        known: &mut Known,
        cells: &mut Cells,
    ) {
        match action {
            Action::Deliver(place) => {
                let number = state.flights.remove(place);
                let to = known.flights.get(number).to;
                state.happen(to, Event::Receive(number), known, cells);
            }
            Action::Begin(node, operation) => {
                state.happen(NodeId(node), Event::Begin(operation), known, cells);
            }
            Action::Replace(node, line) => {
                state.happen(NodeId(node), Event::Replace(line), known, cells);
            }
            Action::Crash(node) => state.crash(NodeId(node), known, cells),
            Action::EndLease(node) => self.end_lease(state, NodeId(node), known, cells),
            Action::GiveUp(node) => {
                state.happen(state.home(), Event::GiveUp(NodeId(node)), known, cells);
            }
        }
        state.settle_losses(known);
    }
}

impl Global {
    /// Applies `event` to `node`, and its effects to the rest of the state.
    pub(super) fn happen(
        &mut self,
        node: NodeId,
        event: Event,
        known: &mut Known,
        cells: &mut Cells,
    ) {
        let step = known.happen(self.local(node), event);
        let step = known.get(step);
        cells.add(&step.cells);
        self.locals[node.index()] = step.to;
        for consequence in &step.consequences {
            match *consequence {
                Consequence::Sent(flight, to) => {
                    if !self.down.contains(to) {
                        self.flights.push(flight);
                    }
                }
                Consequence::Answered(operation, outcome) => {
                    self.check_outcome(node, operation, outcome, known);
                }
                Consequence::PossiblyLost(line) => self.truth[line.index()] = None,
                Consequence::Unexpected => {
                    self.wrong = self.wrong.or(Some(Violation::Unexpected));
                }
            }
        }
        if let Some(once) = self.once.get_mut(node.index()) {
            *once = step.once.and_then(|line| once.or(self.truth[line.index()]));
        }
    }

    /// Checks a completed operation against the invariants, and records its write (Primer §2.3).
    fn check_outcome(
        &mut self,
        node: NodeId,
        operation: Operation,
        outcome: Outcome,
        known: &Known,
    ) {
        let line = operation.line();
        let others = |this: &Self| {
            let mut others = this.copies(line, known).filter(|(other, _)| *other != node);
            others.any(|(_, copy)| copy.state.may_read())
        };
        let truth = self.truth[line.index()];
        let differs = |value: Word| truth.is_some_and(|truth| truth != value);
        let mut wrong = None;
        match (operation, outcome) {
            (_, Outcome::Read(value) | Outcome::Differed(value)) => {
                let once = self.once[node.index()] == Some(value);
                wrong = (differs(value) && !once).then_some(Violation::StaleRead);
            }
            (Operation::Write(_, value), Outcome::Done) => {
                wrong = others(self).then_some(Violation::TwoWriters);
                self.truth[line.index()] = Some(value);
            }
            (Operation::CompareAndSwap(_, old, new), Outcome::Swapped) => {
                wrong = differs(old).then_some(Violation::StaleRead);
                self.truth[line.index()] = Some(new);
            }
            _ => {}
        }
        self.wrong = self.wrong.or(wrong);
    }
}
