//! The search's catalogues of node states and messages, and its cache of transitions.
//!
//! There are millions of global states, but only hundreds or thousands of node states and messages.
//! Each of these is stored once and referred to by number. Transitions are memoized too, so the
//! protocol's code runs once per node state and event.

use std::hash::Hash;

use lockstep_kernel::process::NodeId;

use super::Cells;
use super::encoding::{Code, Coded};
use super::fingerprint::Fingerprint;
use super::local::{Event, Flight, Local};
use super::table::Table;
use crate::protocol::address::Line;
use crate::protocol::note::TraceEvent;
use crate::protocol::operation::{Operation, Outcome};
use crate::protocol::outlet::{Effect, Effects};

/// A set of interned values, numbered in order of insertion.
#[derive(Debug)]
pub(super) struct Catalogue<T> {
    numbers: Table,
    things: Vec<T>,
    codes: Vec<Code>,
}

impl<T: Hash + Coded> Catalogue<T> {
    fn new() -> Self {
        Self { numbers: Table::new(), things: Vec::new(), codes: Vec::new() }
    }

    /// Returns the number of `thing`, and adds it if it is new.
    pub(super) fn number(&mut self, thing: T) -> u32 {
        let (number, is_new) = self.numbers.enter(Fingerprint::of(&thing));
        if is_new {
            self.codes.push(Code::of(&thing));
            self.things.push(thing);
        }
        number
    }

    pub(super) fn get(&self, number: u32) -> &T {
        &self.things[number as usize]
    }

    /// Returns a value's contribution to the fingerprint of a state.
    pub(super) fn code(&self, number: u32) -> &Code {
        &self.codes[number as usize]
    }
}

/// An effect of a node's transition on other nodes or on the checks.
#[derive(Clone, Copy, Debug)]
pub(super) enum Consequence {
    /// The message with this number was sent to this node.
    Sent(u32, NodeId),
    /// The processor's operation completed with this outcome.
    Answered(Operation, Outcome),
    /// The latest write to this line may be lost.
    PossiblyLost(Line),
    /// The node received a message for which its table has no entry.
    Unexpected,
}

/// The result of an event at one node.
#[derive(Debug)]
pub(super) struct Step {
    /// The number of the node's next state.
    pub(super) to: u32,
    /// The line that was invalidated while its data was in flight, if any. That data may be read
    /// once.
    pub(super) once: Option<Line>,
    /// The other effects, in order.
    pub(super) consequences: Vec<Consequence>,
    /// The table cells reached.
    pub(super) cells: Cells,
}

/// The node states, messages and transitions seen so far.
#[derive(Debug)]
pub(super) struct Known {
    /// The states of nodes.
    pub(super) locals: Catalogue<Local>,
    /// The messages.
    pub(super) flights: Catalogue<Flight>,
    steps: Vec<Step>,
    /// The events tried in each node state, each with the number of its step. Indexed by state.
    followed: Vec<Vec<(Event, u32)>>,
}

impl Known {
    pub(super) fn new() -> Self {
        Self {
            locals: Catalogue::new(),
            flights: Catalogue::new(),
            steps: Vec::new(),
            followed: Vec::new(),
        }
    }

    /// Returns the number of the step for `event` in the node state `local`, computing it if
    /// needed.
    pub(super) fn happen(&mut self, local: u32, event: Event) -> u32 {
        let place = local as usize;
        let all = self.followed.get(place).into_iter().flatten();
        if let Some((_, step)) = all.into_iter().find(|(known, _)| *known == event) {
            return *step;
        }
        let step = self.step(self.locals.get(local).clone(), event);
        let number = u32::try_from(self.steps.len()).expect("there are few");
        self.steps.push(step);
        self.followed.resize(self.followed.len().max(place + 1), Vec::new());
        self.followed[place].push((event, number));
        number
    }

    /// Runs the protocol's code for one event.
    fn step(&mut self, mut local: Local, event: Event) -> Step {
        let (mut effects, mut cells) = (Effects::default(), Cells::default());
        let asked = match (&local, event) {
            (_, Event::Begin(operation)) => Some(operation),
            (Local::Cache(cache), _) => cache.asked().map(|asked| asked.operation),
            (Local::Home(_) | Local::Bus(_), _) => None,
        };
        if let Event::Receive(flight) = event {
            let Flight { from, message, .. } = *self.flights.get(flight);
            local.receive(from, message, &mut effects, &mut cells);
        } else {
            local.take(event, &mut effects);
        }
        local.note_cells(&effects, &mut cells);
        let from = local.node();
        let mut consequences = Vec::new();
        for effect in &effects.list {
            consequences.extend(match effect {
                Effect::Send(to, message) => {
                    let flight = Flight { from, to: *to, message: *message };
                    Some(Consequence::Sent(self.flights.number(flight), *to))
                }
                Effect::Answer(outcome) => {
                    asked.map(|asked| Consequence::Answered(asked, *outcome))
                }
                Effect::TraceEvent(TraceEvent::PossiblyLost { line, .. }) => {
                    Some(Consequence::PossiblyLost(*line))
                }
                Effect::TraceEvent(TraceEvent::Unexpected { .. }) => Some(Consequence::Unexpected),
                Effect::TraceEvent(_) => None,
            });
        }
        Step { once: local.invalidated(), to: self.locals.number(local), consequences, cells }
    }

    pub(super) fn get(&self, step: u32) -> &Step {
        &self.steps[step as usize]
    }
}
