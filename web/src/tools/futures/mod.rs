//! Three questions about a run's futures: when was its outcome decided, what can happen from here,
//! and what could go wrong?
//!
//! A dedicated web worker samples the futures ([`crate::shared::worker::futures`]). Every answer
//! leads to an example future, which opens as a branch.
//!
//! `form` and `panel` draw the questions and answers in the side panel, and `told` does so in a
//! story. `curve` and `shares` draw the results under the lanes and in the nodes, and `sentences`
//! describes them. `rival` finds the message that the deciding one raced against.

pub(crate) mod curve;
pub(crate) mod form;
pub(crate) mod panel;
pub mod rival;
pub(crate) mod sentences;
pub(crate) mod shares;
#[cfg(test)]
mod tests;
pub(crate) mod told;
pub(crate) mod update;
pub(crate) mod words;

use lockstep_core::analysis::condition::Condition;
use lockstep_core::analysis::futures::{Decision, Future, Kind, Outcome, Tally};
use lockstep_core::lab::faults::{Families, Family};
use lockstep_core::lab::{Event, Session, TimedChoice};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::time::Moment;

use crate::shared::run::{Origin, Run};
use crate::shared::worker::futures::{Course, Finding, Question, Shape};
use crate::tools::search::compose::Edit;

#[derive(Clone, Debug, Default)]
pub struct Futures {
    /// The question that is being edited, once the form has been opened.
    pub form: Option<Form>,
    /// The last question, with its results so far.
    pub asked: Option<Asked>,
    /// The original run, while a future with another seed replaces it.
    pub left: Option<(Scenario, Origin)>,
}

/// A question: when was the outcome decided, what can happen from here, or what could go wrong?
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    FromWhen,
    CanHappen,
    GoWrong,
}

/// A question that is being edited.
#[derive(Clone, Debug)]
pub struct Form {
    pub mode: Mode,
    /// The condition that defines the outcome.
    pub draft: Condition,
    /// Whether a plain fact counts at any time, instead of only at the end.
    pub any_time: bool,
    /// The queries on offer.
    pub queries: Vec<String>,
    /// The step at which `queries` was computed.
    pub queries_at: u64,
    pub query: String,
    /// The time after the cursor at which the query is evaluated.
    pub later_us: u64,
    /// The allowed faults, or `None` for the outcome's defaults.
    pub families: Option<Families>,
}

/// A question sent to the web worker.
#[derive(Clone, Debug)]
pub struct Asked {
    pub question: Question,
    /// The outcome that is counted, or `None` if the question is a query.
    pub outcome: Option<Outcome>,
    /// The branch that the question is about, with its cursor where the futures end.
    pub run: Scenario,
    /// The cursor's position when the question was asked.
    pub at: Moment,
    pub progress: Progress,
    /// The web worker's latest result.
    pub finding: Option<Finding>,
    /// The events of the deciding step.
    pub events: Vec<Event>,
    /// The message that the deciding one raced against.
    pub rival: Option<rival::Rival>,
    /// The future that was opened last.
    pub shown: Option<Future>,
    /// The reader's guess at the deciding time, in a story.
    pub tapped_us: Option<u64>,
    /// The answers that the reader has marked as possible, in a story.
    pub marked: Vec<String>,
}

/// The web worker's progress on a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// Sampling is in progress, at this percentage.
    Counting(u64),
    /// Sampling has finished, or was stopped.
    Over,
    /// The web worker has failed.
    Failed,
}

/// An input from the user or from the web worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Shows the futures in the side panel.
    Open,
    /// Closes the panel, and discards the question.
    Close,
    /// Shows the form of another question.
    Mode(Mode),
    /// Edits the form's condition.
    Edit(Edit),
    /// Selects one of the suggested failures.
    Fear(Outcome),
    /// Sets whether a fact counts at any time, or only at the end.
    AnyTime(bool),
    /// Selects the query.
    Query(String),
    /// Sets the delay after which the query is evaluated, in microseconds.
    Later(u64),
    /// Toggles a family of faults.
    Allow(Family),
    /// Submits the form.
    Ask,
    /// Asks when this outcome was decided, for the run up to the cursor.
    FromWhen(Outcome),
    /// Repeats that question, with other seeds only or with random faults.
    Kind(Kind),
    /// Continues a search with further futures.
    GoOn,
    /// Stops sampling, and keeps the results so far.
    Stop,
    /// Moves the cursor to the deciding step.
    Go,
    /// Opens the example future of the answer at this index, or the only future.
    Show(usize),
    /// Opens the only future, and shares its link.
    Share,
    /// Returns from a future to where the question was asked.
    Return,
    /// Moves the reader's guess to this time, in microseconds.
    Point(u64),
    /// Submits this time as the reader's guess.
    Tap(u64),
    /// Toggles whether the reader considers an answer possible.
    Mark(String),
    /// A partial result from the web worker, and its progress in percent.
    Part(String, u64),
    /// The web worker has finished (`true`) or failed.
    Done(bool),
}

/// A request to the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Send the web worker a question about the run at this link.
    Count(String, Question),
    Stop,
    /// Show or hide the futures in the side panel.
    Panel(bool),
    /// Go to this step of the original run.
    Go(u64),
    /// Open a future as a branch with this name.
    Show(Future, &'static str),
    Share,
    /// Return to where the question was asked.
    Return,
    /// Reveal the answer in a story, now that the reader has guessed.
    Reveal,
}

impl Form {
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        Outcome::of(self.draft.clone(), self.any_time)
    }

    /// Returns the allowed faults: the user's choice, or else the outcome's defaults.
    #[must_use]
    pub fn allowed(&self) -> Families {
        self.families.unwrap_or_else(|| self.outcome().default_faults())
    }
}

impl Asked {
    /// Returns the branch that the question is about, or `None` if it has been changed or deleted.
    #[must_use]
    pub fn branch(&self, session: &Session) -> Option<usize> {
        branch_with(session, self.run.seed, self.run.choices.iter())
    }

    /// Returns the branch of `future`, if it has been created.
    #[must_use]
    pub fn branch_of(&self, future: &Future, session: &Session) -> Option<usize> {
        let shared = self.run.choices.iter().take_while(|(at, _)| *at < future.at);
        branch_with(session, future.seed, shared.chain(&future.choices))
    }

    /// Tells whether the cursor is where the question was asked.
    #[must_use]
    pub fn is_here(&self, run: &Run) -> bool {
        run.scene.moment == self.at && self.branch(&run.session) == Some(run.scene.branch)
    }

    /// Returns the last opened future, if the cursor is on its branch.
    #[must_use]
    pub fn visited(&self, session: &Session) -> Option<&Future> {
        let here = Some(session.current_branch());
        self.shown.as_ref().filter(|future| self.branch_of(future, session) == here)
    }

    /// Returns the curve so far, if the result is a curve.
    #[must_use]
    pub const fn course(&self) -> Option<&Course> {
        if let Some(Finding::Curve(course)) = &self.finding { Some(course) } else { None }
    }

    /// Returns the deciding moment, if the curve has a jump.
    #[must_use]
    pub fn decision(&self) -> Option<&Decision> {
        if let Shape::Jump(decision) = &self.course()?.shape { Some(decision) } else { None }
    }

    /// Returns the query, if the question is what can happen.
    #[must_use]
    pub fn query(&self) -> Option<&str> {
        if let Question::CanHappen { query, .. } = &self.question { Some(query) } else { None }
    }

    /// Returns the counts of the query's answers.
    #[must_use]
    pub const fn tally(&self) -> Option<&Tally> {
        if let Some(Finding::Tally(tally, _)) = &self.finding { Some(tally) } else { None }
    }
}

/// Finds a branch by its seed and choices, because indexes shift when a branch is deleted. Prefers
/// the current branch if several match.
fn branch_with<'a>(
    session: &'a Session,
    seed: u64,
    choices: impl Iterator<Item = &'a TimedChoice> + Clone,
) -> Option<usize> {
    let mut all = [session.current_branch()].into_iter().chain(0..session.branch_names().len());
    all.find(|branch| session.seed() == seed && choices.clone().eq(session.choices_of(*branch)))
}
