//! Futures: from when on was it to end so, what can happen from here, and what could go wrong?
//!
//! A dedicated web worker plays the futures ([`worker::futures`]). Every answer leads to one of
//! them, which opens as a branch.
//!
//! - `update`: what an action does;
//! - `form`: how the three questions are asked, in the side panel;
//! - `panel`: their answers there;
//! - `curve`: the curve, under the lanes;
//! - `rival`: the message that the deciding one raced against;
//! - `shares`: what can happen, in the nodes;
//! - `told`: guess and answer in a story;
//! - `sentences`: what an answer says, in words.
//!
//! [`worker::futures`]: crate::shared::worker::futures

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
use lockstep_core::lab::{Event, Session, Timed};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::time::Moment;

use crate::shared::run::{Origin, Run};
use crate::shared::worker::futures::{Course, Finding, Question, Shape};
use crate::tools::search::compose::Edit;

/// What is asked about futures.
#[derive(Clone, Debug, Default)]
pub struct Futures {
    /// The question that is being put together, once the form has been opened.
    pub form: Option<Form>,
    /// The last question, with what is known of its answer.
    pub asked: Option<Asked>,
    /// The run that was asked about, while a future of another seed stands in its place.
    pub left: Option<(Scenario, Origin)>,
}

/// One of the three questions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// From when on?
    FromWhen,
    /// What can happen from here?
    CanHappen,
    /// What could go wrong from here?
    GoWrong,
}

/// A question that is being put together.
#[derive(Clone, Debug)]
pub struct Form {
    /// Which.
    pub mode: Mode,
    /// What may come about.
    pub draft: Condition,
    /// Whether a plain fact counts at any time, and not only at the end.
    pub any_time: bool,
    /// What futures can be asked.
    pub queries: Vec<String>,
    /// After how many steps of the run these were found.
    pub queries_at: u64,
    /// What they are asked.
    pub query: String,
    /// How much later they answer, in microseconds.
    pub later_us: u64,
    /// The faults that are allowed, once the person has changed them.
    pub families: Option<Families>,
}

/// A question sent to the web worker.
#[derive(Clone, Debug)]
pub struct Asked {
    /// The question.
    pub question: Question,
    /// Its goal, if it has one.
    pub outcome: Option<Outcome>,
    /// The branch that it is about, up to where its futures end.
    pub run: Scenario,
    /// Where the cursor was.
    pub at: Moment,
    /// The web worker's progress.
    pub progress: Progress,
    /// What it has found.
    pub finding: Option<Finding>,
    /// What happened in the step that decided it.
    pub events: Vec<Event>,
    /// The message that the deciding one raced against.
    pub rival: Option<rival::Rival>,
    /// The future that was opened last.
    pub shown: Option<Future>,
    /// In a story: when the reader thinks that it was decided, in microseconds.
    pub tapped_us: Option<u64>,
    /// In a story: the answers that the reader thinks possible.
    pub marked: Vec<String>,
}

/// The web worker's progress on a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// So far, in percent.
    Counting(u64),
    /// It is done, or was stopped.
    Over,
    /// It could not do it.
    Failed,
}

/// Something about futures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The side panel shows futures.
    Open,
    /// It does so no longer, and the question is put away.
    Close,
    /// The form of a question is shown.
    Mode(Mode),
    /// Its condition changes.
    Edit(Edit),
    /// One of the usual fears is chosen.
    Fear(Outcome),
    /// A fact counts at any time, or only at the end.
    AnyTime(bool),
    /// Futures are to be asked this.
    Query(String),
    /// They are to answer so much later, in microseconds.
    Later(u64),
    /// Some faults are allowed, or no longer.
    Allow(Family),
    /// What the form says is asked.
    Ask,
    /// From when on was the run to be as it is at the cursor, as far as this goes?
    FromWhen(Outcome),
    /// The same question, with other luck only or with random faults.
    Kind(Kind),
    /// A search goes on with the next futures.
    GoOn,
    /// What is known is enough.
    Stop,
    /// The run goes to the step that decided it.
    Go,
    /// A future opens: that of the answer in this place, or the only one.
    Show(usize),
    /// The only one opens, and its link is shared.
    Share,
    /// Back from there, to where the question was asked.
    Return,
    /// A story's reader moves the guess to a time, in microseconds.
    Point(u64),
    /// That time is the guess.
    Tap(u64),
    /// The reader thinks an answer possible, or no longer.
    Mark(String),
    /// A partial result from the web worker, and its progress in percent.
    Part(String, u64),
    /// The end of the web worker's count; `false` if counting failed.
    Done(bool),
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// A question for the web worker about the run of a link.
    Count(String, Question),
    /// Stop that.
    Stop,
    /// Show futures in the side panel, or no longer.
    Panel(bool),
    /// Go to this step of the run that was asked about.
    Go(u64),
    /// Open a future, under this name.
    Show(Future, &'static str),
    /// Share the link of what is shown.
    Share,
    /// Go back to where the question was asked.
    Return,
    /// A story's reader has guessed: show the answer.
    Reveal,
}

impl Form {
    /// What may come about.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        Outcome::of(self.draft.clone(), self.any_time)
    }

    /// The faults that are allowed.
    #[must_use]
    pub fn allowed(&self) -> Families {
        self.families.unwrap_or_else(|| self.outcome().usual_faults())
    }
}

impl Asked {
    /// The branch that it is about. `None`: somebody has changed it since, or taken it away.
    #[must_use]
    pub fn branch(&self, session: &Session) -> Option<usize> {
        branch_with(session, self.run.seed, self.run.choices.iter())
    }

    /// The branch of one of its futures, if that has grown.
    #[must_use]
    pub fn branch_of(&self, future: &Future, session: &Session) -> Option<usize> {
        let shared = self.run.choices.iter().take_while(|(at, _)| *at < future.at);
        branch_with(session, future.seed, shared.chain(&future.choices))
    }

    /// Whether the cursor is where it was asked.
    #[must_use]
    pub fn is_here(&self, run: &Run) -> bool {
        run.scene.moment == self.at && self.branch(&run.session) == Some(run.scene.branch)
    }

    /// The future that the cursor is in, if it is the one that was opened.
    #[must_use]
    pub fn visited(&self, session: &Session) -> Option<&Future> {
        let here = Some(session.current_branch());
        self.shown.as_ref().filter(|future| self.branch_of(future, session) == here)
    }

    /// The curve, as far as it is known.
    #[must_use]
    pub const fn course(&self) -> Option<&Course> {
        if let Some(Finding::Curve(course)) = &self.finding { Some(course) } else { None }
    }

    /// Where it jumps.
    #[must_use]
    pub fn decision(&self) -> Option<&Decision> {
        if let Shape::Jump(decision) = &self.course()?.shape { Some(decision) } else { None }
    }

    /// What the futures are asked, if that is the question.
    #[must_use]
    pub fn query(&self) -> Option<&str> {
        if let Question::CanHappen { query, .. } = &self.question { Some(query) } else { None }
    }

    /// What they answer.
    #[must_use]
    pub const fn tally(&self) -> Option<&Tally> {
        if let Some(Finding::Tally(tally, _)) = &self.finding { Some(tally) } else { None }
    }
}

/// Branches are known by their choices, since their numbers change when one is taken away. Of
/// several alike, the cursor's counts.
fn branch_with<'a>(
    session: &'a Session,
    seed: u64,
    choices: impl Iterator<Item = &'a Timed> + Clone,
) -> Option<usize> {
    let mut all = [session.current_branch()].into_iter().chain(0..session.branch_names().len());
    all.find(|branch| session.seed() == seed && choices.clone().eq(session.choices_of(*branch)))
}
