//! The student's side of an exercise: make a few moves, check the goal, hand in a link.
//!
//! The run has no branches here. It is always the variant's script with the student's moves, and is
//! opened again whenever they change.
//!
//! - `action`: inputs and requests;
//! - `changes`: the steps that change the picture;
//! - `form`: a move that is being put together;
//! - `kept`: keeping the attempt on the screen and the stored ones in step;
//! - `keys`: the keys of the allowed moves;
//! - `list`: the built-in exercises;
//! - `menu`: the allowed moves at a node;
//! - `stored`: the attempts in the store;
//! - `update`: action handling;
//! - `verdict`: the goal's live ticks, and the result of a check;
//! - `view`: the parts of the student's page;
//! - `words`: the wording of moves and goals, which the editor and marking share.

mod action;
mod changes;
mod form;
mod kept;
#[cfg(test)]
mod kept_tests;
pub(crate) mod keys;
pub(crate) mod list;
pub(crate) mod menu;
#[cfg(test)]
mod phone_tests;
pub(crate) mod stored;
#[cfg(test)]
mod tests;
pub(crate) mod update;
mod verdict;
#[cfg(test)]
mod verdict_tests;
pub(crate) mod view;
pub(crate) mod words;

use std::ops::Range;

use lockstep_core::exercise::{Assignment, Attempt, BuiltIn};
use lockstep_core::lab::{Choice, TimedChoice};
use lockstep_core::scenario::exercise::{HandIn, MoveKind};
use lockstep_core::scenario::{InputError, Scenario, Wording};
use lockstep_core::sim::time::Moment;

pub use crate::screens::exercise::action::{Action, Request};
pub use crate::screens::exercise::form::MoveForm;
use crate::screens::exercise::kept::Kept;
use crate::screens::exercise::verdict::{Checked, Forecast};
use crate::shared::run::Run;
use crate::shared::words::Language;
use crate::tools::moves::History;

/// An exercise that a student works on.
#[derive(Debug)]
pub struct Solving {
    /// The student's variant; before the start, the exercise as handed out.
    assignment: Assignment,
    /// The exercise as handed out, unless only a variant of it was opened.
    handout: Option<Assignment>,
    /// The built-in exercise that this is, if any.
    built_in: Option<BuiltIn>,
    stage: Stage,
    /// Whether a phone shows the task in place of the goal, as it does until the work begins.
    shows_task: bool,
    /// The moment at which the cursor last rested.
    cursor: Option<Moment>,
    /// The text of the field for the student number.
    number: String,
    /// The moves, in the order in which the student made them.
    moves: Vec<TimedChoice>,
    /// The moves as they were before each undo.
    history: History<Vec<TimedChoice>>,
    /// The moves as they are counted: in taps if the exercise is played by hand.
    taps: Vec<Range<usize>>,
    /// The moment at which the next tap is made, if the exercise is played by hand.
    tap_moment: Option<Moment>,
    own: HandIn,
    form: Option<MoveForm>,
    /// The result of the last check, until the attempt changes.
    checked: Option<Checked>,
    /// The sentence on what a failed attempt's last move has done, in a language.
    pub(crate) instead: Option<(Language, String)>,
    /// The moment that shows that result.
    result_moment: Moment,
    forecast: Option<Forecast>,
    kept: Kept,
    /// News about the stored attempts, until the moves change.
    note: Option<Note>,
    /// The hand-in's whole link, and whether it is in the clipboard, until the hand-in changes.
    link: Option<(String, bool)>,
    /// Whether the exercise is an item of a list, with which it is then handed in.
    pub(crate) is_listed: bool,
    /// Whether it is that list's last item.
    pub(crate) is_last_item: bool,
}

/// The part of the work that the page asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The student number.
    Number,
    /// The moves.
    Moves,
    /// Nothing new: it lists the findings, the moves and the other attempts.
    Record,
    /// The reason, and then the link.
    Reason,
    /// Nothing: a finished hand-in is read. It cannot change, and is never stored.
    Reading,
}

/// News about the stored attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Note {
    /// The last attempt is continued.
    Continued,
    /// This tab has taken another tab's change.
    Followed,
    /// This tab's change has displaced a stored attempt, which is set aside.
    SetAside,
}

impl Solving {
    /// Opens an exercise or a hand-in. `student` is the number in use.
    /// A hand-in is opened for reading if it `is_marked` or is finished.
    ///
    /// # Errors
    /// If a part of the exercise cannot be meant.
    pub(crate) fn open(
        scenario: &Scenario,
        student: &str,
        is_marked: bool,
    ) -> Result<Self, InputError> {
        let assignment = Assignment::new(scenario)?;
        let handed_in = scenario.hand_in.as_deref().cloned();
        let variant_of = handed_in.as_ref().map_or("", |own| &own.student);
        let is_this = |other: &BuiltIn| {
            other.lab == scenario.config.lab()
                && other
                    .assignment_in_english()
                    .for_student(variant_of)
                    .is_same_in_english(&assignment)
        };
        let built_in = BuiltIn::all().find(is_this);
        let handout = variant_of.is_empty().then(|| assignment.clone());
        let stage = match handed_in {
            None => Stage::Number,
            // Only work in progress, which the browser has kept, has a cursor.
            Some(_) if is_marked || scenario.cursor.is_none() => Stage::Reading,
            Some(_) => Stage::Moves,
        };
        let mut solving = Self {
            handout: handout.or_else(|| built_in.map(BuiltIn::assignment_in_english)),
            number: if handed_in.is_some() { variant_of } else { student }.to_owned(),
            built_in,
            assignment,
            stage,
            shows_task: false,
            cursor: None,
            moves: handed_in.as_ref().map_or_else(Vec::new, |_| Attempt::claimed(scenario).moves),
            history: History::default(),
            taps: Vec::new(),
            tap_moment: None,
            own: handed_in.unwrap_or_default(),
            form: None,
            checked: None,
            instead: None,
            result_moment: Moment::START,
            forecast: None,
            kept: Kept::default(),
            note: None,
            link: None,
            is_listed: false,
            is_last_item: false,
        };
        solving.shows_task = solving.moves.is_empty();
        solving.detach();
        solving.count_taps();
        Ok(solving)
    }

    /// Prefers the stored attempt to this one, which is from the history and may be older. An
    /// explanation that was begun is open again.
    pub(crate) fn come_back(&mut self) {
        if self.stage == Stage::Moves {
            self.continue_last();
            self.kept.is_back = true;
        }
    }

    /// Tells whether a finished hand-in is being read.
    pub(crate) fn is_reading(&self) -> bool {
        self.stage == Stage::Reading
    }

    /// Puts the task away once the cursor moves, or there is something else to say.
    pub(crate) fn follow_cursor(&mut self, run: &Run) {
        if !run.session.is_travelling() {
            let now = run.session.moment();
            let rests = self.cursor.replace(now).is_none_or(|before| before == now);
            self.shows_task &= rests && self.note.is_none();
        }
    }

    /// Returns the exercise's title, which may be empty.
    pub(crate) fn title(&self, language: Language) -> String {
        self.text(language, |it| &it.start().title)
    }

    /// Returns the text that `part` picks, as it reads in the student's variant. It is translated
    /// before the nodes are renamed, since a catalogue knows only the handout's texts.
    fn text(&self, language: Language, part: impl Fn(&Assignment) -> &Wording) -> String {
        let own = part(&self.assignment);
        let shown = language.text(own);
        // A hand-in may have a lecturer's own Indonesian, which the built-in handout lacks.
        let is_authors = shown != own.english && shown == own.indonesian;
        match self.handout.as_ref().filter(|_| !is_authors) {
            Some(handout) => handout.text_for(&self.own.student, language.text(part(handout))),
            None => shown.to_owned(),
        }
    }

    /// Words line `index` of the goal.
    fn goal_line(&self, language: Language, index: usize) -> String {
        let written = self.text(language, |it| &it.exercise().goal[index].words);
        words::written_or_condition(language, written, &self.assignment, index)
    }

    /// Tells whether the page asks for the student number.
    pub(crate) fn asks_number(&self) -> bool {
        self.stage == Stage::Number
    }

    /// Tells whether the page asks for the student number for the first time.
    pub(crate) fn awaits_number(&self) -> bool {
        self.stage == Stage::Number && self.own.student.is_empty()
    }

    /// Tells whether this is the exercise of `handout`, or a student's variant of it.
    pub(crate) fn is_variant_of(&self, handout: &Scenario) -> bool {
        // The goal of another lab's exercise cannot be parsed until that lab has loaded.
        handout.config.lab() == self.assignment.config().lab()
            && Assignment::new(handout).is_ok_and(|it| {
                it.for_student(&self.own.student).is_same_in_english(&self.assignment)
            })
    }

    /// Tells whether the work is handed in with a list, which reads it from the store.
    fn goes_with_list(&self) -> bool {
        self.is_listed && self.kept.is_stored()
    }

    /// Returns the work so far, as the browser keeps it and as it is handed in.
    pub(crate) fn scenario(&self) -> Scenario {
        if self.awaits_number() && self.moves.is_empty() {
            return self.assignment.handout();
        }
        self.assignment.hand_in(&self.moves, self.own.clone())
    }

    /// Tells whether a move is being put together.
    pub(crate) const fn has_form(&self) -> bool {
        self.form.is_some()
    }

    /// Tells whether that move needs a message in flight, and so a moment on the timeline.
    pub(crate) fn picks_message(&self) -> bool {
        use MoveKind::{Delay, Duplicate, Lose};
        self.form.as_ref().is_some_and(|it| matches!(it.permission.kind, Lose | Duplicate | Delay))
    }

    /// Closes the form of a move, or else the open sheet. Returns whether either was open.
    pub(crate) fn close_form(&mut self) -> bool {
        if self.form.is_none() && matches!(self.stage, Stage::Record | Stage::Reason) {
            self.stage = Stage::Moves;
            return true;
        }
        self.form.take().is_some()
    }

    fn attempt(&self) -> Attempt {
        Attempt { moves: self.moves.clone(), setting: self.own.setting }
    }

    /// Tells whether the exercise is played by hand.
    pub(crate) const fn is_by_hand(&self) -> bool {
        self.tap_moment.is_some()
    }

    /// Tells whether the student has made this choice at this time. The script makes all others.
    pub(crate) fn has_move(&self, time_us: u64, choice: &Choice) -> bool {
        self.moves.iter().any(|(at, own)| at.time_us == time_us && own == choice)
    }

    /// Returns the index of the move that is the `nth` in the order of the run.
    pub(crate) fn index_of_nth(&self, nth: usize) -> Option<usize> {
        let key = |index: usize| (self.moves[index].0, index);
        let all = || 0..self.moves.len();
        all().find(|index| all().filter(|other| key(*other) < key(*index)).count() == nth)
    }

    /// Returns the moment that shows the result of the move or tap with this index.
    pub(crate) fn moment_of_move(&self, index: usize) -> Option<Moment> {
        let tap = self.taps.get(index)?;
        Some(match self.tap_moment {
            Some(_) => self.assignment.cursor_after(&self.moves[..tap.end]),
            None => Moment::after(self.moves[tap.start].0.time_us),
        })
    }

    /// Counts the moves or taps that lie before `cursor`.
    fn moves_before(&self, cursor: Moment) -> usize {
        self.taps.iter().filter(|tap| self.moves[tap.start].0 < cursor).count()
    }

    fn moves_left(&self) -> usize {
        usize::from(self.assignment.exercise().allow.max_moves).saturating_sub(self.taps.len())
    }

    /// Works out the taps again after the moves may have changed.
    fn count_taps(&mut self) {
        let Self { assignment, moves, .. } = self;
        let each = |_| (0..moves.len()).map(|index| index..index + 1).collect();
        self.taps = assignment.taps(moves).unwrap_or_else(each);
        self.tap_moment = assignment.is_manual().then(|| assignment.cursor_after(moves));
    }

    /// Tells whether a move is left, and by hand whether `moment` is the one for it.
    fn can_move(&self, moment: Moment) -> bool {
        self.tap_moment.is_none_or(|it| it == moment) && self.moves_left() > 0 && !self.is_reading()
    }

    /// Tells whether the exercise is played by hand, and a tap can be made at `moment`.
    pub(crate) fn takes_taps(&self, moment: Moment) -> bool {
        self.is_by_hand() && self.can_move(moment)
    }

    /// Returns the moment of the tap whose result `cursor` shows, if any.
    pub(crate) fn shown_tap(&self, cursor: Moment) -> Option<Moment> {
        let index = self.moves_before(cursor).checked_sub(1)?;
        let tap = self.taps.get(index).filter(|_| Some(cursor) <= self.tap_moment)?;
        Some(self.moves[tap.start].0)
    }

    /// Tells whether the exercise allows this kind of move at its nodes.
    pub(crate) fn allows(&self, choice: &Choice) -> bool {
        let kind = MoveKind::of(choice, self.assignment.config());
        let mut permissions = self.assignment.exercise().allow.moves.iter();
        let nodes = lockstep_core::scenario::exercise::limited_nodes(choice);
        permissions
            .any(|it| Some(&it.kind) == kind.as_ref() && nodes.iter().all(|node| it.covers(*node)))
    }

    /// Tells whether the exercise allows the loss of a message.
    pub(crate) fn may_drop(&self) -> bool {
        self.assignment.exercise().allow.moves.iter().any(|it| it.kind == MoveKind::Lose)
    }
}
