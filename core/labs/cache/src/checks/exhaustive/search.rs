//! The breadth-first search, which finds a shortest path to a violation.

use super::global::{Global, Violation};
use super::known::Known;
use super::step::Action;
use super::table::Table;
use super::{Cells, Model};

/// The result of a search.
#[derive(Clone, Debug)]
pub struct Report {
    /// The number of distinct states found.
    pub states: u32,
    /// The number of transitions explored.
    pub transitions: u64,
    /// The length of the longest shortest path to a state.
    pub depth: u32,
    /// The table cells reached.
    pub cells: Cells,
    /// The first violation, and the actions that lead to it.
    pub violation: Option<(Violation, Vec<Action>)>,
    /// Whether the search stopped at the limit on states.
    pub is_cut: bool,
}

/// The predecessor and the action through which a state was first reached.
type Origin = (u32, Option<Action>);

/// Explores the states of `model` until it finds a violation, runs out of states, or has found
/// `max_states` of them.
#[must_use]
pub fn explore(model: &Model, max_states: u32) -> Report {
    let (initial, known) = Global::initial(model);
    Search::new(model, known).run(initial, max_states)
}

struct Search<'a> {
    model: &'a Model,
    table: Table,
    origins: Vec<Origin>,
    /// The spontaneous transitions, such as deliveries, as `(to, from)` pairs of states.
    deliveries: Vec<(u32, u32)>,
    quiescent: Vec<u32>,
    transitions: u64,
    cells: Cells,
    known: Known,
}

impl<'a> Search<'a> {
    fn new(model: &'a Model, known: Known) -> Self {
        Self {
            model,
            table: Table::new(),
            origins: Vec::new(),
            deliveries: Vec::new(),
            quiescent: Vec::new(),
            transitions: 0,
            cells: Cells::default(),
            known,
        }
    }

    fn run(mut self, initial: Global, max_states: u32) -> Report {
        self.table.enter(self.model.fingerprint_of(&initial, &self.known));
        self.origins.push((0, None));
        self.quiescent.push(0);
        let mut level = vec![(0, initial)];
        let (mut depth, mut actions, mut violation) = (0, Vec::new(), None);
        while !level.is_empty() && violation.is_none() && self.table.len() < max_states {
            let mut next_level = Vec::new();
            'level: for (number, state) in &level {
                actions.clear();
                self.model.possible(state, &self.known, &mut actions);
                for action in &actions {
                    if let Some((found, wrong)) =
                        self.follow(*number, state, *action, &mut next_level)
                    {
                        violation = Some((wrong, self.path(found)));
                        break 'level;
                    }
                }
            }
            depth += u32::from(!next_level.is_empty());
            level = next_level;
        }
        let is_cut = violation.is_none() && !level.is_empty();
        if violation.is_none() && !is_cut {
            violation = self.livelocked().map(|state| (Violation::NoQuiescence, self.path(state)));
        }
        Report {
            states: self.table.len(),
            transitions: self.transitions,
            depth,
            cells: self.cells,
            violation,
            is_cut,
        }
    }

    /// Takes one action. Returns the resulting state and its violation, if it is new and has one.
    fn follow(
        &mut self,
        number: u32,
        state: &Global,
        action: Action,
        level: &mut Vec<(u32, Global)>,
    ) -> Option<(u32, Violation)> {
        let mut next = *state;
        self.model.take(&mut next, action, &mut self.known, &mut self.cells);
        self.transitions += 1;
        let (to, is_new) = self.table.enter(self.model.fingerprint_of(&next, &self.known));
        if action.is_of_itself() && to != number {
            self.deliveries.push((to, number));
        }
        if !is_new {
            return None;
        }
        self.origins.push((number, Some(action)));
        if next.is_quiescent(&self.known) {
            self.quiescent.push(to);
        }
        level.push((to, next));
        next.violation(&self.known).map(|wrong| (to, wrong))
    }

    /// Returns the actions that lead from the initial state to `state`.
    fn path(&self, mut state: u32) -> Vec<Action> {
        let mut path = Vec::new();
        while let (before, Some(action)) = self.origins[state as usize] {
            path.push(action);
            state = before;
        }
        path.reverse();
        path
    }

    /// Returns the first state from which deliveries alone cannot lead to quiescence.
    fn livelocked(&mut self) -> Option<u32> {
        let states = self.table.len() as usize;
        // Group the deliveries by target state with a counting sort. Afterwards, a state's
        // predecessors in `from` run from the previous state's entry in `ends` to its own.
        let mut ends = vec![0_u32; states + 1];
        self.deliveries.iter().for_each(|(to, _)| ends[*to as usize + 1] += 1);
        for state in 0..states {
            ends[state + 1] += ends[state];
        }
        let mut from = vec![0; self.deliveries.len()];
        for (to, before) in &self.deliveries {
            let place = &mut ends[*to as usize];
            from[*place as usize] = *before;
            *place += 1;
        }
        let mut reaches = vec![false; states];
        let mut open = std::mem::take(&mut self.quiescent);
        open.iter().for_each(|state| reaches[*state as usize] = true);
        while let Some(state) = open.pop() {
            let state = state as usize;
            let begin = if state == 0 { 0 } else { ends[state - 1] };
            for before in &from[begin as usize..ends[state] as usize] {
                if !std::mem::replace(&mut reaches[*before as usize], true) {
                    open.push(*before);
                }
            }
        }
        let livelocked = reaches.iter().position(|reaches| !reaches)?;
        Some(u32::try_from(livelocked).expect("states have numbers of 32 bits"))
    }
}
