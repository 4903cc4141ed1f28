//! What the search knows already.
//!
//! There are few states of a single node, and few messages: hundreds or thousands, where there are
//! millions of states of the whole. So each is held once, here, and called by its number. What
//! follows when something happens to a node is remembered as well: the protocol's code runs once
//! for each state of a node and each thing that happens to it.

use super::Cells;
use super::encoding::{Code, Coded};
use super::fingerprint::Fingerprint;
use super::local::{Event, Flight, Local};
use super::table::Table;
use crate::labs::cache::protocol::address::Line;
use crate::labs::cache::protocol::note::Note;
use crate::labs::cache::protocol::operation::{Operation, Outcome};
use crate::labs::cache::protocol::outlet::{Effect, Effects};
use crate::sim::process::NodeId;
use std::hash::Hash;

/// Things that are each held once, in the order of their numbers.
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

    /// The number of a thing, which may be new.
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

    /// What it contributes to the fingerprint of a state.
    pub(super) fn code(&self, number: u32) -> &Code {
        &self.codes[number as usize]
    }
}

/// What follows, when something happens to a node, for the others and for whoever judges.
#[derive(Clone, Copy, Debug)]
pub(super) enum Consequence {
    /// The message of this number is on its way to there.
    Sent(u32, NodeId),
    /// The processor was told what became of its operation.
    Answered(Operation, Outcome),
    /// What was written last to this line may be lost.
    PossiblyLost(Line),
    /// Something came that the tables have no entry for.
    Unexpected,
}

/// What follows when something happens to a node.
#[derive(Debug)]
pub(super) struct Step {
    /// The number of the state that the node is in then.
    pub(super) to: u32,
    /// The line whose copy was invalidated while its data were on their way, if there is one: they
    /// may be read once.
    pub(super) once: Option<Line>,
    /// What else follows, in order.
    pub(super) consequences: Vec<Consequence>,
    /// Which cells are reached.
    pub(super) cells: Cells,
}

/// What is known.
#[derive(Debug)]
pub(super) struct Known {
    /// The states of nodes.
    pub(super) locals: Catalogue<Local>,
    /// The messages.
    pub(super) flights: Catalogue<Flight>,
    steps: Vec<Step>,
    /// For each state of a node, by its number: what has happened there, and the number of the step
    /// that followed.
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

    /// The number of what follows when something happens to a node in this state.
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

    /// Lets the protocol's code run.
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
                Effect::Note(Note::PossiblyLost { line, .. }) => {
                    Some(Consequence::PossiblyLost(*line))
                }
                Effect::Note(Note::Unexpected { .. }) => Some(Consequence::Unexpected),
                Effect::Note(_) => None,
            });
        }
        Step { once: local.invalidated(), to: self.locals.number(local), consequences, cells }
    }

    pub(super) fn get(&self, step: u32) -> &Step {
        &self.steps[step as usize]
    }
}
