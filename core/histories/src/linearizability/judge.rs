//! The checker: decides whether a history is linearizable, and minimizes a violation.
//!
//! It works in four stages, each a series of searches. An *order* is a valid linearization, and a
//! *part* is the operations on one object.
//!
//! 1. *Deciding* searches for an order of each object's operations. The searches take turns of
//!    growing length, so that one hard object does not use up the budget. After a round in which
//!    some objects had no order, the one whose search failed earliest is minimized.
//! 2. *Beginning* finds the shortest prefix that has no order. Every prefix of a linearizable
//!    history is linearizable, so bisection finds it.
//! 3. *Window* finds the shortest suffix of that prefix that has no order, even if the object may
//!    start in any state that the search of stage 2 reached. Start times are tried from the
//!    latest to the earliest, so no shorter window shows the violation.
//! 4. *Core* finds the operations of the window that have no order even if all others are
//!    *excused*: an excused operation may or may not take effect, with any answer. Each operation
//!    is excused in turn, and stays excused if there is still no order. The remaining set is
//!    minimal: excusing any one of its operations allows an order.

use std::collections::VecDeque;

use lockstep_kernel::order::ascending;

use super::history::{Operation, assert_times, partition};
use super::model::Model;
use super::search::{Outcome, Search};
use crate::store::Text;

/// The result of checking a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// A valid order exists.
    Linearizable,
    /// No valid order exists.
    NotLinearizable(Violation),
    /// The budget ran out before a decision.
    Undecided,
}

impl Verdict {
    /// Returns the verdict's name on the command line and in results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::NotLinearizable(_) => "not linearizable",
            Self::Undecided => "undecided",
        }
    }
}

/// The evidence that a history is not linearizable. Operations are identified by their indices in
/// the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The key of the object, if there are several objects.
    pub key: Option<Text>,
    /// The start of the window, in the history's time.
    pub from: u64,
    /// The end of the window.
    pub to: u64,
    /// Every operation on the object that overlaps the window.
    pub operations: Vec<usize>,
    /// The operations among them that cannot be ordered, whatever the others did.
    pub unorderable: Vec<usize>,
    /// Whether the window and the unorderable set are minimal. `false` if the budget ran out first.
    pub is_least: bool,
}

impl Violation {
    /// Creates a violation from one object's operations and their indices. If `start` is `None`,
    /// the window begins with the first call.
    pub(super) fn new<'a, M: Model + 'a>(
        key: Option<Text>,
        operations: impl Iterator<Item = (usize, &'a Operation<M>)>,
        (start, end): (Option<u64>, u64),
        unorderable: Vec<usize>,
        is_least: bool,
    ) -> Self {
        let is_seen = |(_, operation): &(usize, &Operation<M>)| {
            operation.seen(start.unwrap_or(0), end).is_some()
        };
        let (mut first, mut seen) = (u64::MAX, Vec::new());
        for (index, operation) in operations.filter(is_seen) {
            first = first.min(operation.called);
            seen.push(index);
        }
        Self { key, from: start.unwrap_or(first), to: end, operations: seen, unorderable, is_least }
    }
}

/// The operations on one object, and their indices in the history.
#[derive(Clone, Debug)]
struct Part<M: Model> {
    key: Option<Text>,
    indices: Vec<usize>,
    operations: Vec<Operation<M>>,
}

/// A violation that is being minimized.
#[derive(Clone, Debug)]
struct Case<M: Model> {
    part: usize,
    /// No order gets past the return at this time.
    furthest: u64,
    /// The states that the object could have held at any time.
    states: Vec<M::State>,
    /// The start of the window, or `None` for the start of the history.
    start: Option<u64>,
    /// The end of the window.
    end: u64,
    /// The operations that are not excused, as indices into the part.
    required: Vec<usize>,
}

/// The length of each search's first turn, in steps.
const FIRST_TURN: u64 = 10_000;

/// The round-robin schedule of the first stage. Every part has a turn in the first round, and only
/// paused searches have one in later rounds.
#[derive(Clone, Debug)]
struct Turns<M: Model> {
    /// The part whose turn it is.
    part: usize,
    /// The steps left in this turn.
    left: u64,
    /// The length of a turn in this round.
    length: u64,
    /// The number of paused searches still to run in this round.
    remaining: usize,
    /// The unfinished searches, with their parts.
    paused: VecDeque<(usize, Search<M>)>,
}

/// The goal of the current search.
#[derive(Clone, Debug)]
enum Stage {
    /// An order of each part.
    Deciding,
    /// The shortest prefix. It ends at one of `ends`, with an index from `low` to `high`.
    Beginning { ends: Vec<u64>, low: usize, probe: usize, high: usize },
    /// The shortest window. It begins at one of these times, and the last is being tried.
    Window(Vec<u64>),
    /// The core. The search tests whether the operation at this index of `required` can be excused.
    Core(usize),
}

/// A linearizability checker that can run a few steps at a time.
#[derive(Clone, Debug)]
pub struct Judge<M: Model> {
    parts: Vec<Part<M>>,
    /// The initial state of every object.
    initial: M::State,
    stage: Stage,
    turns: Turns<M>,
    case: Option<Case<M>>,
    search: Search<M>,
    /// The maximum number of steps for the verdict, and again for minimizing a violation.
    budget: u64,
    left: u64,
    verdict: Option<Verdict>,
}

impl<M: Model> Judge<M> {
    /// Creates a checker for `history`, with a budget in steps.
    ///
    /// # Panics
    /// If an operation returns before it is called.
    #[must_use]
    pub fn new(history: &[Operation<M>], budget: u64) -> Self {
        Self::beginning_with(&M::State::default(), history, budget)
    }

    /// Creates a checker for `history`, with every object starting in the state `initial`.
    ///
    /// # Panics
    /// If an operation returns before it is called.
    #[must_use]
    pub fn beginning_with(initial: &M::State, history: &[Operation<M>], budget: u64) -> Self {
        assert_times(history);
        let part = |(key, indices): (Option<Text>, Vec<usize>)| {
            let operations = indices.iter().map(|index| history[*index].clone()).collect();
            Part { key, indices, operations }
        };
        let paused = VecDeque::new();
        let mut judge = Self {
            parts: partition(history).into_iter().map(part).collect(),
            initial: initial.clone(),
            stage: Stage::Deciding,
            turns: Turns { part: 0, left: FIRST_TURN, length: FIRST_TURN, remaining: 0, paused },
            case: None,
            search: Search::new(Vec::new(), vec![M::State::default()]),
            budget,
            left: budget,
            verdict: None,
        };
        judge.decide(0);
        judge
    }

    /// Returns the verdict, once it is known.
    #[must_use]
    pub const fn verdict(&self) -> Option<&Verdict> {
        self.verdict.as_ref()
    }

    /// Runs about `steps` steps. Returns `true` once the verdict is known.
    pub fn work(&mut self, mut steps: u64) -> bool {
        while self.verdict.is_none() && steps > 0 {
            let is_deciding = matches!(self.stage, Stage::Deciding);
            let turn = if is_deciding { self.turns.left } else { u64::MAX };
            let slice = steps.min(self.left).min(turn);
            let (unused, outcome) = self.search.work(slice);
            let used = slice - unused;
            self.left -= used;
            steps -= used;
            if is_deciding {
                self.turns.left -= used;
            }
            let is_new = match outcome {
                Some(outcome) => self.handle_outcome(outcome),
                None if self.left == 0 => {
                    self.give_up();
                    false
                }
                None if is_deciding && self.turns.left == 0 => self.pause(),
                None => false,
            };
            if is_new {
                // Charge the setup of a new search to the budget.
                let cost = self.search.size();
                self.left = self.left.saturating_sub(cost);
                steps = steps.saturating_sub(cost);
            }
        }
        self.verdict.is_some()
    }

    /// Handles the outcome of a search. Returns `true` if the next search is a new one.
    fn handle_outcome(&mut self, outcome: Outcome) -> bool {
        match (&mut self.stage, outcome) {
            (Stage::Deciding, outcome) => {
                if let Outcome::Unordered(furthest) = outcome {
                    self.record_failed_part(self.turns.part, furthest);
                }
                return self.next_turn();
            }
            (Stage::Beginning { low, probe, .. }, Outcome::Ordered) => {
                *low = *probe + 1;
                self.bisect_prefix();
            }
            (Stage::Beginning { probe, high, .. }, Outcome::Unordered(_)) => {
                *high = *probe;
                let states = self.take_search().states();
                self.case_mut().states = states;
                self.bisect_prefix();
            }
            (Stage::Window(starts), Outcome::Ordered) => {
                starts.pop();
                self.try_window_start();
            }
            (Stage::Window(starts), Outcome::Unordered(_)) => {
                let start = starts.pop();
                self.case_mut().start = start;
                self.excuse(0);
            }
            (Stage::Core(tried), Outcome::Ordered) => {
                let next = *tried + 1;
                self.excuse(next);
            }
            (Stage::Core(tried), Outcome::Unordered(_)) => {
                let tried = *tried;
                self.case_mut().required.remove(tried);
                self.excuse(tried);
            }
        }
        true
    }

    /// Ends the current stage when the budget has run out.
    fn give_up(&mut self) {
        match &self.stage {
            Stage::Deciding if self.case.is_none() => self.verdict = Some(Verdict::Undecided),
            Stage::Deciding => self.start_minimizing(),
            Stage::Beginning { ends, high, .. } => {
                let end = ends[*high];
                self.case_mut().end = end;
                self.set_violation(false);
            }
            Stage::Window(_) | Stage::Core(_) => self.set_violation(false),
        }
    }

    fn take_search(&mut self) -> Search<M> {
        let none = Search::new(Vec::new(), vec![M::State::default()]);
        std::mem::replace(&mut self.search, none)
    }

    /// Returns the violation that is being minimized.
    fn case_mut(&mut self) -> &mut Case<M> {
        self.case.as_mut().expect("there is a case after the first stage")
    }

    /// Starts the search for an order of `part`, and its first turn.
    fn decide(&mut self, part: usize) {
        self.turns.part = part;
        self.turns.left = self.turns.length;
        match self.parts.get(part) {
            Some(Part { operations, .. }) => {
                self.search = Search::new(operations.clone(), vec![self.initial.clone()]);
            }
            None => self.verdict = Some(Verdict::Linearizable),
        }
    }

    /// Queues the current search at the end of its turn, and starts the next turn.
    fn pause(&mut self) -> bool {
        let search = self.take_search();
        self.turns.paused.push_back((self.turns.part, search));
        self.next_turn()
    }

    /// Starts the next turn. At the end of a round, starts to minimize if a violation was found.
    /// Returns `true` if the next search is a new one.
    fn next_turn(&mut self) -> bool {
        let is_first_round = self.turns.length == FIRST_TURN;
        if is_first_round && self.turns.part + 1 < self.parts.len() {
            self.decide(self.turns.part + 1);
            return true;
        }
        if is_first_round || self.turns.remaining == 0 {
            if self.case.is_some() {
                self.start_minimizing();
                return true;
            }
            self.turns.length *= 2;
            self.turns.remaining = self.turns.paused.len();
        }
        match self.turns.paused.pop_front() {
            Some((part, search)) => {
                self.turns.remaining -= 1;
                (self.turns.part, self.turns.left) = (part, self.turns.length);
                self.search = search;
            }
            None => self.verdict = Some(Verdict::Linearizable),
        }
        false
    }

    /// Records a part that has no order, unless another part failed at least as early.
    fn record_failed_part(&mut self, part: usize, furthest: u64) {
        if self.case.as_ref().is_some_and(|case| case.furthest <= furthest) {
            return;
        }
        let states = self.take_search().states();
        let end = self.parts[part].operations.iter().filter_map(|operation| operation.returned);
        let end = end.max().expect("only a completed operation can be out of order");
        let required = Vec::new();
        self.case = Some(Case { part, furthest, states, start: None, end, required });
    }

    /// Begins the second stage, the search for the shortest prefix, with a fresh budget.
    fn start_minimizing(&mut self) {
        self.left = self.budget;
        self.turns.paused.clear();
        let Case { part, furthest, .. } = *self.case_mut();
        let operations = &self.parts[part].operations;
        let ends: Vec<u64> = operations.iter().filter_map(|operation| operation.returned).collect();
        let ends = ascending(&ends);
        // The full search reached `furthest`, so every shorter prefix has an order.
        let low = ends.partition_point(|end| *end < furthest);
        let high = ends.len() - 1;
        self.stage = Stage::Beginning { ends, low, probe: low, high };
        self.search_prefix(low);
    }

    /// Continues the bisection for the shortest prefix. Once it is found, begins the third stage.
    fn bisect_prefix(&mut self) {
        let Stage::Beginning { ends, low, probe, high } = &mut self.stage else { return };
        let end = ends[*high];
        if low < high {
            *probe = usize::midpoint(*low, *high);
            let probe = *probe;
            self.search_prefix(probe);
        } else {
            let Case { part, .. } = *self.case_mut();
            let operations = &self.parts[part].operations;
            let returned = operations
                .iter()
                .filter(|operation| operation.returned.is_some_and(|returned| returned <= end));
            let mut starts: Vec<u64> = returned.map(|operation| operation.called).collect();
            // A window from the first call is the whole prefix, whose initial state is known.
            let first = operations.iter().map(|operation| operation.called).min();
            starts.retain(|start| Some(*start) > first);
            let starts = ascending(&starts);
            self.case_mut().end = end;
            self.stage = Stage::Window(starts);
            self.try_window_start();
        }
    }

    fn search_prefix(&mut self, probe: usize) {
        if let Stage::Beginning { ends, .. } = &self.stage {
            let end = ends[probe];
            self.search_window(None, end, None);
        }
    }

    /// Continues the third stage: tries the latest remaining start time for the window.
    fn try_window_start(&mut self) {
        let Stage::Window(starts) = &self.stage else { return };
        if let Some(start) = starts.last().copied() {
            let end = self.case_mut().end;
            self.search_window(Some(start), end, None);
        } else {
            // No shorter window fails: the violation needs the whole prefix and the initial state.
            self.excuse(0);
        }
    }

    /// Continues the fourth stage: tries to excuse the operation at index `tried` of `required`. If
    /// none is left, reports the violation.
    fn excuse(&mut self, tried: usize) {
        if !matches!(self.stage, Stage::Core(_)) {
            let required = self.returned();
            self.case_mut().required = required;
        }
        self.stage = Stage::Core(tried);
        let Case { start, end, .. } = *self.case_mut();
        if let Some(excused) = self.case_mut().required.get(tried).copied() {
            self.search_window(start, end, Some(excused));
        } else {
            self.set_violation(true);
        }
    }

    /// Returns the operations that were called and returned in the window, as indices into the
    /// part.
    fn returned(&mut self) -> Vec<usize> {
        let Case { part, start, end, .. } = *self.case_mut();
        let seen = |operation: &Operation<M>| operation.seen(start.unwrap_or(0), end);
        let operations = (0..).zip(&self.parts[part].operations);
        let returned = operations.filter(|(_, operation)| {
            seen(operation).is_some_and(|operation| operation.returned.is_some())
        });
        returned.map(|(index, _)| index).collect()
    }

    /// Starts a search of the window from `start` to `end`. In the fourth stage, operation `tried`
    /// and all operations outside `required` are excused.
    fn search_window(&mut self, start: Option<u64>, end: u64, tried: Option<usize>) {
        let Some(case) = &self.case else { return };
        let is_excused = |index| {
            tried
                .is_some_and(|tried| index == tried || case.required.binary_search(&index).is_err())
        };
        let seen = (0..).zip(&self.parts[case.part].operations).filter_map(|(index, operation)| {
            let seen = operation.seen(start.unwrap_or(0), end)?;
            let excused = seen.returned.is_some() && is_excused(index);
            Some(if excused { seen.excused() } else { seen })
        });
        let starts = if start.is_some() { case.states.clone() } else { vec![self.initial.clone()] };
        self.search = Search::new(seen.collect(), starts);
    }

    /// Sets the verdict to the violation found so far. `is_least` tells whether it is minimal.
    fn set_violation(&mut self, is_least: bool) {
        if !is_least && !matches!(self.stage, Stage::Core(_)) {
            let required = self.returned();
            self.case_mut().required = required;
        }
        let Case { part, start, end, .. } = *self.case_mut();
        let Part { key, indices, operations } = &self.parts[part];
        let required = self.case.as_ref().map_or(&[][..], |case| &case.required);
        let unorderable = required.iter().map(|index| indices[*index]).collect();
        let placed = indices.iter().copied().zip(operations);
        let found = Violation::new(key.clone(), placed, (start, end), unorderable, is_least);
        self.verdict = Some(Verdict::NotLinearizable(found));
    }
}
