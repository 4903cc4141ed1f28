//! An exercise in the making, with its author's solution.

use std::ops::Range;

use lockstep_core::exercise::proposal::{NO_FAILURE, propose_rules};
use lockstep_core::exercise::{Assignment, Attempt, taps};
use lockstep_core::lab::{Choice, Session, TimedChoice};
use lockstep_core::scenario::exercise::{
    Exercise, MAX_EXERCISE_US, MAX_MOVES, MAX_TAPS, MoveKind, Permission, Requirement,
    limited_nodes,
};
use lockstep_core::scenario::goal::GoalLine;
use lockstep_core::scenario::{Cursor, InputError, Scenario, Wording};
use lockstep_core::sim::history::keep_ascending;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::{MILLISECOND_US, Moment, SECOND_US};

use super::{Number, Step};
use crate::shared::run::draft::UNWRITTEN;

/// The permission that stands for none in a saved draft. Unless it is by hand, a link needs one.
const NO_PERMISSION: Permission = Permission { kind: MoveKind::Resume, nodes: Vec::new() };
/// The unit to which a proposed end is rounded up, in microseconds.
const END_UNIT_US: u64 = 100 * MILLISECOND_US;

/// An exercise whose rules always allow its author's solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// The run on one branch, and its title. The choices made by hand are the solution.
    pub(super) solved: Scenario,
    /// The task, rules and goal. The trial supplies the variation and the fewest moves.
    pub(super) exercise: Exercise,
    /// The choices of each tap, or else each choice alone, as ranges of the run's choices.
    pub(super) rows: Vec<Range<usize>>,
    edited: Edited,
}

/// The rules that the author has changed. The others follow her solution.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Edited {
    kinds: bool,
    max_moves: bool,
    from: bool,
}

impl Draft {
    /// Takes over the title and the task of the draft that this one replaces.
    pub(crate) fn keep_texts_of(&mut self, before: &Self) {
        self.solved.title.clone_from(&before.solved.title);
        self.exercise.task.clone_from(&before.exercise.task);
    }

    /// Starts a draft from the current branch of a run. The solution consists of the choices made
    /// by hand, and those that are not in `set_up`.
    #[must_use]
    pub fn new(session: &Session, until_us: u64, set_up: &[TimedChoice]) -> Self {
        let Scenario { config, seed, .. } = Scenario::capture(session, until_us);
        let until_us = until_us.max(session.moment().time_us.next_multiple_of(END_UNIT_US));
        let solved = Scenario { config, seed, until_us, ..Scenario::default() };
        let (exercise, edited) = Default::default();
        let mut draft = Self { solved, exercise, rows: Vec::new(), edited };
        let is_move = |(at, choice): &TimedChoice| {
            session.has_acted(*at, Moment { taken: at.taken.saturating_add(1), ..*at })
                || !set_up.iter().any(|it| (it.0.time_us, &it.1) == (at.time_us, choice))
        };
        draft.set_choices(session.choices().iter().map(|it| (it.clone(), is_move(it))).collect());
        if draft.is_by_hand() {
            draft.set_going_on(draft.goes_on());
        } else {
            // Students cannot act in a part that was led by hand.
            let earliest = draft.earliest_move();
            draft.solved.by_hand.retain(|index| *index >= earliest);
            draft.leave_time();
        }
        draft
    }

    /// Reads a draft that was [saved](Self::saved), or a lecturer's file with her solution.
    pub(super) fn restored(scenario: &Scenario, exercise: &Exercise) -> Self {
        let Scenario { config, seed, until_us, choices, by_hand, title, .. } = scenario.clone();
        let solved =
            Scenario { config, seed, until_us, choices, by_hand, title, ..Scenario::default() };
        let Exercise { mut task, allow, mut goal, .. } = exercise.clone();
        if task.english == UNWRITTEN {
            task = Wording::default();
        }
        goal.retain(|line| line.words.english != UNWRITTEN);
        let proposed = propose_rules(&solved);
        let edited = Edited {
            kinds: allow.moves != proposed.moves,
            max_moves: allow.max_moves != proposed.max_moves,
            from: allow.from_us != proposed.from_us,
        };
        let exercise = Exercise { task, allow, goal, ..Exercise::default() };
        let mut draft = Self { solved, exercise, rows: Vec::new(), edited };
        if proposed.moves.is_empty() && !draft.is_by_hand() {
            draft.edited.kinds &= draft.exercise.allow.moves != [NO_PERMISSION];
        }
        draft.set_choices(draft.choices());
        draft
    }

    /// Returns the run with the solution and without the exercise, at a moment.
    #[must_use]
    pub fn run(&self, at: Moment) -> Scenario {
        let cursor = |at| Cursor { branch: 0, at };
        let later = self.rows.iter().flat_map(|row| row.clone().skip(1));
        let later = later.filter(|index| self.is_move(*index));
        let joined = later.map(|index| cursor(self.solved.choices[index].0)).collect();
        Scenario { cursor: Some(cursor(at)), joined, ..self.solved.clone() }
    }

    /// Returns the draft as a scenario that opens the editor again. Without a move or a text it is
    /// a plain run.
    #[must_use]
    pub fn saved(&self, at: Moment) -> Scenario {
        let mut exercise = self.exercise.clone();
        if exercise.task.is_empty() {
            exercise.task = Wording::one(UNWRITTEN);
        }
        if exercise.goal.is_empty() {
            let words = Wording::one(UNWRITTEN);
            exercise.goal.push(Requirement { condition: NO_FAILURE.to_owned(), words });
        }
        let mut run = self.run(at);
        if run.by_hand.is_empty() {
            if run.title.is_empty()
                && self.exercise.task.is_empty()
                && self.exercise.goal.is_empty()
            {
                return run;
            }
            UNWRITTEN.clone_into(&mut run.first);
        }
        if exercise.allow.moves.is_empty() && !self.is_by_hand() {
            exercise.allow.moves.push(NO_PERMISSION);
        }
        Scenario { exercise: Some(Box::new(exercise)), ..run }
    }

    /// Lists the choices, each with whether it is a move of the solution.
    pub(super) fn choices(&self) -> Vec<(TimedChoice, bool)> {
        let marked = self.solved.choices.iter().enumerate();
        marked.map(|(index, it)| (it.clone(), self.is_move(index))).collect()
    }

    /// Tells whether the choice with this index belongs to the solution.
    pub(super) fn is_move(&self, index: usize) -> bool {
        self.solved.by_hand.contains(&index)
    }

    /// Lists the rows of the solution. Each counts as one move.
    pub(crate) fn solution(&self) -> impl Iterator<Item = &Range<usize>> {
        self.rows.iter().filter(|row| self.is_move(row.start))
    }

    /// Makes the row that begins with the choice `index` a move, or a part of the set-up. By hand,
    /// the earlier taps become set-up with it, and the later ones moves.
    pub(super) fn classify(&mut self, index: usize, is_move: bool) {
        let Some(row) = self.row(index).filter(|_| self.is_move(index) != is_move) else { return };
        if self.is_by_hand() {
            return self.split_at(if is_move { row.start } else { row.end });
        }
        let mut choices = self.choices();
        choices[index].1 = is_move;
        self.set_choices(choices);
    }

    /// Returns the row that begins with the choice `index`.
    pub(super) fn row(&self, index: usize) -> Option<Range<usize>> {
        self.rows.iter().find(|row| row.start == index).cloned()
    }

    /// Replaces the choices. One that no exercise can allow becomes a part of the set-up.
    pub(super) fn set_choices(&mut self, marked: Vec<(TimedChoice, bool)>) {
        let marks: Vec<bool>;
        (self.solved.choices, marks) = marked.into_iter().unzip();
        keep_ascending(&mut self.solved.choices);
        let is_move = |index: &usize| marks[*index] && self.can_be_move(*index);
        self.solved.by_hand = (0..marks.len()).filter(is_move).collect();
        self.rows = self.group();
        self.fit_rules();
    }

    /// Adds the choices of one gesture to the solution, and returns the moment after them. Later
    /// choices stay, unless this is a tap. Before the manual mode, the choices are set-up.
    pub(super) fn add_move(&mut self, mut at: Moment, choices: Vec<Choice>) -> Moment {
        if self.takes_tap(at) {
            return self.tap(at, &choices);
        }
        let (mut marked, is_move) = (self.choices(), !self.is_by_hand());
        for choice in choices {
            let index = marked.partition_point(|((other, _), _)| *other < at);
            marked.insert(index, ((at, choice), is_move));
            at.taken = at.taken.saturating_add(1);
        }
        self.set_choices(marked);
        self.leave_time();
        at
    }

    /// Lets the earliest move follow the set-up again, whatever the author has typed.
    pub(super) const fn follow_set_up(&mut self) {
        self.edited.from = false;
    }

    /// Extends the run, if need be, so that the last move has time to take effect.
    fn leave_time(&mut self) {
        let until_us = self.solved.until_us;
        let last_us = self.moves().last().map_or(0, |(at, _)| at.time_us);
        let needed_us = last_us + SECOND_US.min(until_us / 3);
        let until_us =
            if needed_us > until_us { needed_us.next_multiple_of(END_UNIT_US) } else { until_us };
        self.solved.until_us = until_us.clamp(MILLISECOND_US, MAX_EXERCISE_US);
        self.fit_rules();
    }

    pub(super) fn moves(&self) -> Vec<TimedChoice> {
        Attempt::claimed(&self.solved).moves
    }

    pub(super) fn kind(&self, choice: &Choice) -> Option<MoveKind> {
        MoveKind::of(choice, &self.solved.config)
    }

    /// Lists the nodes that the solution's moves of this kind name; `None` if it has no such move.
    pub(super) fn needs(&self, kind: &MoveKind) -> Option<Vec<NodeId>> {
        let mut moves = self.moves();
        moves.retain(|(_, choice)| self.kind(choice).as_ref() == Some(kind));
        moves.retain(|(_, choice)| !(self.is_by_hand() && taps::is_always_allowed(choice)));
        (!moves.is_empty())
            .then(|| moves.iter().flat_map(|(_, choice)| limited_nodes(choice)).collect())
    }

    /// Proposes the rules that the author has not changed, and widens the others to her solution.
    fn fit_rules(&mut self) {
        let proposed = propose_rules(&self.solved);
        let mut allow = self.exercise.allow.clone();
        if !self.edited.kinds {
            allow.moves.clear();
        }
        for permission in proposed.moves {
            let needed = self.needs(&permission.kind);
            match allow.moves.iter_mut().find(|it| it.kind == permission.kind) {
                Some(own) if needed.iter().flatten().all(|node| own.covers(*node)) => {}
                Some(own) => *own = permission,
                None if needed.is_some() || !self.edited.kinds => allow.moves.push(permission),
                None => {}
            }
        }
        let max_moves = if self.edited.max_moves { allow.max_moves } else { proposed.max_moves };
        allow.max_moves = max_moves.clamp(self.fewest_allowed(), self.most_allowed());
        let from_us = if self.edited.from { allow.from_us } else { proposed.from_us };
        allow.from_us = from_us.min(self.latest_start_us());
        self.exercise.allow = allow;
    }

    fn fewest_allowed(&self) -> u8 {
        u8::try_from(self.solution().count()).unwrap_or(u8::MAX).clamp(1, self.most_allowed())
    }

    /// Returns the greatest limit on moves that the exercise can have.
    pub(super) fn most_allowed(&self) -> u8 {
        if self.is_by_hand() { MAX_TAPS } else { MAX_MOVES }
    }

    fn latest_start_us(&self) -> u64 {
        self.moves().first().map_or(u64::MAX, |(at, _)| at.time_us).min(self.solved.until_us)
    }

    /// Allows a kind of move on all nodes, or forbids it unless the solution needs it.
    pub(super) fn toggle_kind(&mut self, kind: MoveKind) {
        let is_needed = self.needs(&kind).is_some();
        let permissions = &mut self.exercise.allow.moves;
        match permissions.iter().position(|it| it.kind == kind) {
            Some(_) if is_needed => return,
            Some(index) => drop(permissions.remove(index)),
            None => permissions.push(Permission { kind, nodes: Vec::new() }),
        }
        self.edited.kinds = true;
    }

    /// Allows a kind of move to name a node, or forbids it unless it is needed or the last one.
    pub(super) fn toggle_node(&mut self, kind: &MoveKind, node: NodeId) {
        let (names, needed) = (self.solved.config.names(), self.needs(kind).unwrap_or_default());
        let Some(own) = self.exercise.allow.moves.iter_mut().find(|it| it.kind == *kind) else {
            return;
        };
        let all = names.nodes().map(|(other, _)| other);
        let nodes: Vec<NodeId> = all.filter(|it| own.covers(*it) != (*it == node)).collect();
        if !nodes.is_empty() && !needed.contains(&node) {
            own.nodes = if nodes.len() == usize::from(names.count()) { Vec::new() } else { nodes };
            self.edited.kinds = true;
        }
    }

    pub(super) fn number(&self, number: Number) -> u64 {
        match number {
            Number::MaxMoves => self.exercise.allow.max_moves.into(),
            Number::From => self.exercise.allow.from_us / MILLISECOND_US,
            Number::End => self.solved.until_us / MILLISECOND_US,
        }
    }

    /// Returns the least and the greatest value of a number that leave the solution allowed.
    pub(super) fn bounds(&self, number: Number) -> (u64, u64) {
        match number {
            Number::MaxMoves => (self.fewest_allowed().into(), self.most_allowed().into()),
            Number::From => (0, self.latest_start_us() / MILLISECOND_US),
            Number::End => {
                let last_ms = self.moves().last().map_or(0, |(at, _)| at.time_us / MILLISECOND_US);
                let max_ms = MAX_EXERCISE_US / MILLISECOND_US;
                (max_ms.min(last_ms + 1), max_ms)
            }
        }
    }

    /// Parses a typed number. Returns `None` unless it is within its [bounds](Self::bounds).
    pub(super) fn parse_number(&self, number: Number, text: &str) -> Option<u64> {
        let (low, high) = self.bounds(number);
        text.trim().parse().ok().filter(|value| (low..=high).contains(value))
    }

    pub(super) fn set_number(&mut self, number: Number, value: u64) {
        let allow = &mut self.exercise.allow;
        match number {
            Number::MaxMoves => {
                (allow.max_moves, self.edited.max_moves) =
                    (value.try_into().unwrap_or(MAX_MOVES), true);
            }
            Number::From => (allow.from_us, self.edited.from) = (value * MILLISECOND_US, true),
            Number::End => self.solved.until_us = value * MILLISECOND_US,
        }
        self.fit_rules();
    }

    /// Parses a goal line as the student's page will, which does not have the solution.
    pub(super) fn read_line(&self, text: &str) -> Result<GoalLine, InputError> {
        GoalLine::read(text, &self.solved.config, &self.set_up())
    }

    fn set_up(&self) -> Vec<TimedChoice> {
        self.choices().into_iter().filter(|(_, is_move)| !is_move).map(|(it, _)| it).collect()
    }

    /// Tells whether a step has all that an exercise needs from it. The trial is not a draft's.
    pub(super) fn has_finished(&self, step: Step) -> bool {
        match step {
            Step::Solution => (1..=self.most_allowed().into()).contains(&self.solution().count()),
            Step::Goal => !self.exercise.goal.is_empty(),
            Step::Task => !self.exercise.task.english.trim().is_empty(),
            Step::Trial => true,
        }
    }

    /// Returns the first step that lacks something.
    pub(super) fn unfinished(&self) -> Option<Step> {
        Step::ALL.into_iter().find(|step| !self.has_finished(*step))
    }

    /// Checks the exercise as it will be handed out.
    pub(super) fn assignment(&self) -> Result<Assignment, InputError> {
        let (choices, exercise) = (self.set_up(), Some(Box::new(self.exercise.clone())));
        Assignment::new(&Scenario { choices, by_hand: Vec::new(), exercise, ..self.solved.clone() })
    }
}
