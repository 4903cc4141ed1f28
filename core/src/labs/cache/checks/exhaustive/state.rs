//! A state for whoever steps from one to the next without [`explore`](super::explore).

use super::global::{Flights, Global, Violation};
use super::known::Known;
use super::local::{Flight, Local};
use super::step::Action;
use super::{Cells, Model};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex, MutexGuard};

/// A state. It shares what is known of nodes and messages with the states that it comes from.
#[derive(Clone)]
pub struct State {
    global: Global,
    known: Arc<Mutex<Known>>,
}

impl State {
    /// The state in which everything begins.
    #[must_use]
    pub fn initial(model: &Model) -> Self {
        let (global, known) = Global::initial(model);
        Self { global, known: Arc::new(Mutex::new(known)) }
    }

    fn known(&self) -> MutexGuard<'_, Known> {
        self.known.lock().expect("no step of the protocol panics")
    }

    /// Whether everybody is answered and nothing is under way.
    #[must_use]
    pub fn is_quiescent(&self) -> bool {
        self.global.is_quiescent(&self.known())
    }

    /// What is wrong with it, or went wrong on the way to it.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        self.global.violation(&self.known())
    }

    /// All that it is, without numbers that mean something else elsewhere.
    fn spelt(&self) -> (Vec<Local>, Vec<Flight>, Global) {
        let (global, known) = (self.global, self.known());
        let locals = global.nodes().map(|node| known.locals.get(global.local(node)).clone());
        let flights = global.flights.iter().map(|number| *known.flights.get(number));
        let rest = Global { locals: Default::default(), flights: Flights::default(), ..global };
        (locals.collect(), flights.collect(), rest)
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.spelt() == other.spelt()
    }
}

impl Eq for State {}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.spelt().hash(hasher);
    }
}

impl fmt::Debug for State {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.spelt().fmt(formatter)
    }
}

impl Model {
    /// What can happen.
    pub fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        self.possible(&state.global, &state.known(), actions);
    }

    /// The state that follows; which cells are reached on the way is noted in `cells`.
    #[must_use]
    pub fn next(&self, state: &State, action: Action, cells: &mut Cells) -> State {
        let mut next = state.clone();
        self.take(&mut next.global, action, &mut state.known(), cells);
        next
    }

    /// The fingerprint of a state. States that have the same are taken to be the same.
    #[must_use]
    pub fn fingerprint(&self, state: &State) -> u128 {
        self.fingerprint_of(&state.global, &state.known())
    }
}
