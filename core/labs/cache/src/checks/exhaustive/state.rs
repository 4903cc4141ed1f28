//! A public state, for stepping through a model without [`explore`](super::explore).

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, Mutex, MutexGuard};

use super::global::{Flights, Global, Violation};
use super::known::Known;
use super::local::{Flight, Local};
use super::step::Action;
use super::{Cells, Model};

/// A global state. It shares the catalogues of node states and messages with its predecessors.
#[derive(Clone)]
pub struct State {
    global: Global,
    known: Arc<Mutex<Known>>,
}

impl State {
    /// Returns the initial state of `model`.
    #[must_use]
    pub fn initial(model: &Model) -> Self {
        let (global, known) = Global::initial(model);
        Self { global, known: Arc::new(Mutex::new(known)) }
    }

    fn known(&self) -> MutexGuard<'_, Known> {
        self.known.lock().expect("no step of the protocol panics")
    }

    /// Tells whether all operations have completed and no transaction is in progress.
    #[must_use]
    pub fn is_quiescent(&self) -> bool {
        self.global.is_quiescent(&self.known())
    }

    /// Returns a violation in this state, or on the path to it.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        self.global.violation(&self.known())
    }

    /// Expands the state into values that do not depend on one catalogue's numbering.
    fn expanded(&self) -> (Vec<Local>, Vec<Flight>, Global) {
        let (global, known) = (self.global, self.known());
        let locals = global.nodes().map(|node| known.locals.get(global.local(node)).clone());
        let flights = global.flights.iter().map(|number| *known.flights.get(number));
        let rest = Global { locals: Default::default(), flights: Flights::default(), ..global };
        (locals.collect(), flights.collect(), rest)
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.expanded() == other.expanded()
    }
}

impl Eq for State {}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.expanded().hash(hasher);
    }
}

impl fmt::Debug for State {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.expanded().fmt(formatter)
    }
}

impl Model {
    /// Appends the actions enabled in `state` to `actions`.
    pub fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        self.possible(&state.global, &state.known(), actions);
    }

    /// Returns the state after `action`, and records the cells reached in `cells`.
    #[must_use]
    pub fn next(&self, state: &State, action: Action, cells: &mut Cells) -> State {
        let mut next = state.clone();
        self.take(&mut next.global, action, &mut state.known(), cells);
        next
    }

    /// Returns the fingerprint of a state. States with equal fingerprints are treated as equal.
    #[must_use]
    pub fn fingerprint(&self, state: &State) -> u128 {
        self.fingerprint_of(&state.global, &state.known())
    }
}
