//! The exercise editor: a lecturer plays her own solution, and gets an exercise to hand out.
//!
//! The editor is a panel beside the laboratory's picture and timeline. Its [`Draft`] owns the run's
//! choices, and the page shows the run that they give. The web worker proposes goal lines and runs
//! the [trial](lockstep_core::exercise::trial).
//!
//! - `draft`: the exercise with its solution.
//! - `by_hand`: a draft whose solution is taps.
//! - `update`: the effect of each action.
//! - `view`: the four steps.
//! - `words`: the texts.

mod by_hand;
mod draft;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::exercise::Assignment;
use lockstep_core::exercise::trial::{Flaw, Report};
use lockstep_core::scenario::exercise::MoveKind;
use lockstep_core::scenario::{InputError, Scenario, Wording};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

pub use draft::Draft;

use crate::screens::story_editor::notes::as_typed;
use crate::shared::run::draft::is_authors_exercise;
use crate::shared::words::Language;
use crate::shared::worker::Answer;
use crate::shared::worker::exercise::Job;
use crate::tools::moves::History;

/// The state of the editor.
#[derive(Clone, Debug)]
pub struct Editor {
    /// The exercise and its solution.
    pub draft: Draft,
    pub(crate) history: History<Draft>,
    /// The field that made the last change. All typing in one field is one step of undo.
    typing: Option<Field>,
    step: Step,
    /// The goal line that is being typed, and the reason why it was refused.
    line: (String, Option<InputError>),
    /// The number that is being typed, as typed.
    number: Option<(Number, String)>,
    /// The title, task or wording of a goal line that was typed last.
    typed: String,
    /// The proposed goal lines; `None` if the run is too large.
    proposals: Work<Option<Vec<String>>>,
    trial: Work<Result<Passed, Flaw>>,
}

/// A step of the editor. One is open at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// The set-up and the solution.
    Solution,
    /// The goal.
    Goal,
    /// The task and the allowed moves.
    Task,
    /// The trial and the link.
    Trial,
}

/// A result that the web worker computes.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Work<T> {
    /// The draft has changed since the last request.
    Stale,
    /// The web worker has done this percentage.
    Running(u64),
    Done(T),
    /// The web worker could not be reached.
    Failed,
}

/// An exercise that has passed its trial.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Passed {
    assignment: Assignment,
    /// The fragment of the link to hand out.
    link: String,
    report: Report,
}

/// A number of the exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Number {
    /// The greatest number of moves.
    MaxMoves,
    /// The earliest time of a move, in milliseconds.
    From,
    /// The end of the run, in milliseconds.
    End,
}

/// A text of the exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Text {
    /// The title.
    Title,
    /// The task.
    Task,
    /// The lecturer's words for the goal line with this index.
    Words(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Field {
    Text(Text),
    Number(Number),
}

/// An input of the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Opens the editor on the run that is shown.
    Begin,
    /// Opens the editor on the run that is shown if the user has made a move in it, and else on a
    /// fresh run of its lab.
    MakeOwn,
    /// Closes the editor, and keeps the run in the laboratory.
    Close,
    /// Takes back the last change of the draft.
    Undo,
    Redo,
    /// Opens a step.
    Show(Step),
    /// Makes the row that begins with this choice a move of the solution, or a part of the set-up.
    Classify(usize, bool),
    /// Removes the row that begins with this choice.
    Remove(usize),
    /// Switches the manual mode at this moment.
    SwitchByHand(Moment),
    /// Lets the run go on by itself after the last tap, or stand still.
    GoOn(bool),
    /// Adds a line to the goal, or removes it.
    ToggleLine(String),
    /// Replaces the goal line that is being typed.
    TypeLine(String),
    /// Adds that line to the goal.
    AddLine,
    /// Replaces a text.
    Write(Text, String),
    /// Replaces the text of a number's field.
    TypeNumber(Number, String),
    /// Ends the typing of a number.
    LeaveNumber,
    /// Allows a kind of move, or forbids it.
    ToggleKind(MoveKind),
    /// Allows a kind of move to name a node, or forbids it.
    ToggleNode(MoveKind, NodeId),
    /// Asks the web worker again after a failure.
    Retry,
    /// Reports the web worker's progress, in percent.
    Progress(u64),
    /// Delivers the web worker's answer.
    Answered(Answer),
    /// Copies the link to hand out.
    CopyLink,
    /// Saves the exercise as a file, without the solution.
    SaveHandout,
    /// Saves the draft as a file, with the solution.
    SaveDraft,
    /// Opens the link to hand out.
    TryAsStudent,
    /// Opens marking with this exercise.
    Mark,
}

/// Work that the editor needs from the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Show the draft's run again, since it has changed: at this moment, or else at the cursor.
    Replay(Option<Moment>),
    /// Move the focus to the element with this id.
    Focus(&'static str),
    /// Give the web worker a job for the link with this fragment.
    Ask(Job, String),
    /// Copy the link with this fragment.
    Copy(String),
    /// Save the link with this fragment as a file with this name.
    Save(&'static str, String),
    /// Open the link with this fragment.
    Open(String),
    /// Open marking with the exercise of this link.
    Mark(String),
}

impl Step {
    const ALL: [Self; 4] = [Self::Solution, Self::Goal, Self::Task, Self::Trial];

    /// Returns the id of the button that opens the step.
    const fn id(self) -> &'static str {
        match self {
            Self::Solution => "editor-solution",
            Self::Goal => "editor-goal",
            Self::Task => "editor-task",
            Self::Trial => "editor-trial",
        }
    }
}

impl Editor {
    /// Opens a finished draft at its trial, and any other at the first step.
    #[must_use]
    pub fn new(draft: Draft) -> Self {
        Self {
            step: if draft.unfinished().is_none() { Step::Trial } else { Step::Solution },
            draft,
            history: History::default(),
            typing: None,
            line: Default::default(),
            number: None,
            typed: String::new(),
            proposals: Work::Stale,
            trial: Work::Stale,
        }
    }

    /// Opens a scenario if it is a lecturer's draft.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Option<Box<Self>> {
        let exercise = scenario.exercise.as_deref().filter(|_| is_authors_exercise(scenario))?;
        Some(Box::new(Self::new(Draft::restored(scenario, exercise))))
    }

    /// Returns the content of a text field. A built-in text is translated unless it was just typed.
    fn shown<'a>(&self, text: &'a Wording, language: Language) -> &'a str {
        let typed = as_typed(text, language);
        if typed == self.typed { typed } else { language.text(text) }
    }
}
