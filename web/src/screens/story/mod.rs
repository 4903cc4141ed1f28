//! A run as a story that waits.
//!
//! What an author says at some moments of a run ([`Caption`]) are the steps of a story. At a step
//! the run stands still, for as long as its reader likes; then it is played on to the next one, at
//! a [`Pace`] at which what happens can be seen. Which step is shown follows from where the run is,
//! so it cannot be another one than what is drawn.
//!
//! The whole page is a sentence and a picture that fills the rest; `app/view/story.rs` puts it
//! together. The strip above the picture and the foot below it keep their heights, so nothing moves
//! when the sentence changes.
//!
//! - `update`: what an action does;
//! - `pace`: how fast it goes from step to step;
//! - `strip`: the sentence, where one is, and the way on;
//! - `controls`: stop, slower, once more;
//! - `answers`: the answers to choose from;
//! - `marks`: what in the picture is an answer;
//! - `what_if`: what can be done to what is selected;
//! - `course`: the timeline, thin, with what it comes to in words;
//! - `source`: the report of what has happened.

pub(crate) mod answers;
pub(crate) mod controls;
pub(crate) mod course;
pub(crate) mod marks;
pub mod pace;
pub(crate) mod source;
pub(crate) mod strip;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;
#[cfg(test)]
mod walk_tests;
pub(crate) mod what_if;
pub(crate) mod words;

use lockstep_core::lab::query::{Answers, topic};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Answer, Caption, Question, Scenario, Wording, Words};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

use crate::screens::story::pace::Pace;
use crate::shared::run::speed::Tempo;
use crate::shared::run::{Origin, Run};
use crate::shared::words::Language;

/// Two presses that follow each other sooner than this were meant as one, in milliseconds.
const DOUBLE_PRESS_MS: f64 = 500.0;

/// How a run is told.
#[derive(Clone, Debug, Default)]
pub struct Telling {
    /// Which story of the gallery it is, if it is one.
    pub story: Option<Story>,
    /// The branch that the story is told on. Whoever acts leaves it.
    pub branch: usize,
    /// The branch and the step from which one has come to a branch that is told, too.
    pub came_from: Option<(usize, usize)>,
    /// Whether this is the first page, which has the ways into the labs below the story.
    pub is_home: bool,
    /// Whether the story is an item of a list, which then decides what follows it.
    pub is_listed: bool,
    /// Whether it is that list's last item.
    pub is_last_item: bool,
    /// Whether the timeline is pulled up.
    pub is_tall: bool,
    /// The way on, while it is played.
    pub way: Option<Way>,
    /// What was guessed. It is answered at the next step.
    pub guess: Option<Guess>,
    /// What became of that.
    pub verdict: Option<Verdict>,
    /// The step whose question was answered where it was asked, since no other follows.
    pub answered: Option<usize>,
    /// Where the reader is on the way through one of the run's futures.
    pub detour: Detour,
    /// The step at which the person left the story.
    pub left_at: Option<usize>,
    /// Where a finger was put down on the sentence, in pixels from the left.
    pub pressed: Option<i32>,
}

/// The way from a question about futures through one of them, and back to the story.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detour {
    /// There is none.
    #[default]
    None,
    /// The reader has marked answers, and has not been told yet.
    Guessed,
    /// The other end comes next.
    Ahead,
    /// A future is shown.
    Taken,
}

/// What somebody thinks that will be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guess {
    /// The guess; empty where somebody only wants to see the answer.
    pub said: Wording,
    /// Who knows better.
    pub truth: Truth,
}

/// Where the truth comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Truth {
    /// The run answers this query.
    Run(String),
    /// The author has written it.
    Written(Wording),
}

/// What was guessed, and what is so.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether the run says so, and not its author.
    pub is_of_run: bool,
    /// The guess.
    pub said: Wording,
    /// The answer.
    pub found: Wording,
}

/// A way that is played.
#[derive(Clone, Debug)]
pub struct Way {
    /// How fast.
    pub pace: Pace,
    /// How much of it has been watched, in milliseconds at the usual tempo.
    pub watched_ms: f64,
    /// Whether somebody has stopped it.
    pub is_stopped: bool,
    /// Whether it is played in fast motion: how many times as fast as usual.
    pub hurry: Option<f64>,
    /// The step at its end; `None`: it leads to no step.
    pub to: Option<usize>,
}

/// Something about how a run is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// On to the next step; where that is under way, to its end in fast motion. After the last
    /// one: the next story.
    Next,
    /// The way on stops, or goes on.
    Halt,
    /// The way to this step, once more.
    Again,
    /// Another tempo.
    Tempo(Tempo),
    /// Back to the step before; from a branch of one's own, back to the story.
    Back,
    /// To a step.
    To(usize),
    /// To another branch, where it parts from this one.
    Branch(usize),
    /// An answer to what the run is asked.
    Guess(String),
    /// One of the answers that the author has written.
    Choose(usize),
    /// The run is to be told from now on, or no longer: then it is in the laboratory.
    Tell(bool),
    /// The selection is to be shown among the laboratory's details.
    LookInside,
    /// The timeline is pulled up, or down.
    Taller(bool),
    /// Timers run, slowly, until one of them would run out.
    RunTimers,
    /// A finger is put down on the sentence, so far from the left.
    Press(i32),
    /// It is lifted: where it has gone far, it has turned the page.
    Lift(i32),
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Open the story that one learns after this one.
    OpenNext(Story),
    /// Go on in the list that the story is an item of.
    OpenNextItem,
    /// Show the selection among the laboratory's details.
    LookInside,
    /// Show a future that ends otherwise.
    ShowOther,
    /// Come back from a future.
    Return {
        /// Whether the next step follows at once.
        goes_on: bool,
    },
    /// Remember whether the person prefers the laboratory: they have gone there, or have left it.
    PreferLaboratory(bool),
}

/// Whether a scenario is a story: somebody says or asks something in it.
#[must_use]
pub fn is_story(scenario: &Scenario) -> bool {
    let speaks = |said: &Caption| said.says_something() || said.ask.is_some();
    scenario.notes().iter().any(speaks)
}

/// Whether it is opened at one of its steps, and nobody has acted in it. Within another page only
/// such a run is told: at any other moment, stage and timeline are what was asked for.
#[must_use]
pub fn begins_at_a_step(scenario: &Scenario) -> bool {
    let others = scenario.branches.iter().map(|branch| &branch.by_hand);
    let mut all = others.chain([&scenario.by_hand]);
    let is_step = |at| scenario.captions.iter().any(|caption| caption.at == at);
    !scenario.captions.is_empty()
        && all.all(Vec::is_empty)
        && scenario.cursor.is_none_or(|cursor| is_step(cursor.at))
}

impl Telling {
    /// Whether the person has left the story, by acting.
    #[must_use]
    pub fn is_left(&self, run: &Run) -> bool {
        self.branch != run.session.current_branch()
    }

    /// Whether the run is on its way to a step, or through a branch of one's own.
    #[must_use]
    pub fn is_on_its_way(&self) -> bool {
        self.way.is_some() && !self.runs_timers()
    }

    /// Whether only timers run, on the page that welcomes.
    #[must_use]
    pub fn runs_timers(&self) -> bool {
        self.is_home && self.way.as_ref().is_some_and(|way| way.to.is_none())
    }

    /// Whether it has set out so lately that another press belongs to the one before.
    #[must_use]
    pub fn has_just_set_out(&self, run: &Run) -> bool {
        let least_ms = DOUBLE_PRESS_MS * run.player.tempo.share();
        let is_new = |way: &Way| !way.is_stopped && way.watched_ms < least_ms;
        self.is_on_its_way() && self.way.as_ref().is_some_and(is_new)
    }

    /// Whether time passes on the way.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.way.as_ref().is_some_and(|way| !way.is_stopped)
    }

    /// The way that can be watched once more: from where, to when, and to which step. On a branch
    /// of one's own it begins with what was done.
    #[must_use]
    pub fn way_behind(&self, run: &Run) -> Option<(Moment, u64, Option<usize>)> {
        if self.is_left(run) {
            let (_, grown) = run.scene.branches[run.scene.branch].parent?;
            return Some((grown, run.scene.edge.time_us, None));
        }
        let to = match &self.way {
            Some(way) => way.to?,
            None => self.step(run)?,
        };
        let from = self.moment_of(run, to.checked_sub(1)?)?;
        Some((from, self.moment_of(run, to)?.time_us, Some(to)))
    }

    /// The steps of the story.
    #[must_use]
    pub fn steps<'a>(&self, run: &'a Run) -> Vec<&'a Caption> {
        run.told_on(self.branch)
    }

    /// The step that is shown; `None` if there are none.
    #[must_use]
    pub fn step(&self, run: &Run) -> Option<usize> {
        let steps = self.steps(run);
        let begun = steps.partition_point(|caption| caption.at <= run.scene.moment);
        if steps.is_empty() { None } else { Some(begun.saturating_sub(1)) }
    }

    /// Whether the last step is shown.
    #[must_use]
    pub fn is_at_end(&self, run: &Run) -> bool {
        self.step(run).is_some_and(|step| step + 1 == self.steps(run).len())
    }

    /// Whether one step before the one that is shown, the story is on the branch from which one has
    /// come.
    #[must_use]
    pub fn is_at_parting(&self, run: &Run) -> bool {
        let step = self.step(run).unwrap_or(0);
        let own = |caption: &&Caption| caption.branch == self.branch;
        self.came_from.is_some() && self.steps(run).iter().take(step).copied().all(|one| !own(&one))
    }

    /// When a step is.
    #[must_use]
    pub fn moment_of(&self, run: &Run, step: usize) -> Option<Moment> {
        self.steps(run).get(step).map(|caption| caption.at)
    }

    /// What its author says at this step, as long as it is so. Nobody tells a branch of one's own.
    #[must_use]
    pub fn sentence<'a>(&self, run: &'a Run, language: Language) -> Option<&'a str> {
        let step = self.step(run).filter(|_| !self.is_left(run))?;
        let caption = self.steps(run)[step];
        // Before the first step, its sentence is shown only while the run is about to jump there.
        let is_ahead = caption.at > run.scene.moment;
        let is_so = if is_ahead { run.session.is_travelling() } else { run.is_so(caption) };
        if !is_so {
            return None;
        }
        let text = language.caption(&caption.english, &caption.indonesian);
        // A step may only mark a place. Where it asks, that is enough.
        let asks = self.asked(run).is_some_and(|question| question.words != Words::Sentence);
        Some(text).filter(|text| asks || !text.is_empty())
    }

    /// What is asked at this step, until it is answered.
    #[must_use]
    pub fn asked<'a>(&self, run: &'a Run) -> Option<&'a Question> {
        let step = self.step(run)?;
        if self.is_left(run) || self.is_on_its_way() || self.answered == Some(step) {
            return None;
        }
        self.steps(run)[step].ask.as_ref()
    }

    /// Tells whether a question in a line of its own waits for another press, because the answer to
    /// the previous one is still shown.
    #[must_use]
    pub fn defers_question(&self, run: &Run) -> bool {
        self.verdict.is_some()
            && self.asked(run).is_some_and(|question| question.words != Words::Sentence)
            && !self.asks_futures(run)
    }

    /// Whether its futures answer what is asked.
    #[must_use]
    pub fn asks_futures(&self, run: &Run) -> bool {
        let answer = self.asked(run).map(|question| &question.answer);
        matches!(answer, Some(Answer::Decided(_) | Answer::Possible(_)))
    }

    /// When the run answers it, in microseconds.
    #[must_use]
    pub fn answered_at_us(&self, run: &Run) -> Option<u64> {
        self.asked(run)?.query()?;
        self.moment_of(run, self.step(run)? + 1).map(|at| at.time_us)
    }

    /// What can be answered, where the run is asked.
    #[must_use]
    pub fn answers(&self, run: &Run) -> Option<Answers> {
        let query = self.asked(run)?.query()?;
        let (lab, names) = (run.session.config().lab(), run.session.names());
        topic(lab, names, query, true).ok().map(|topic| topic.answers)
    }

    /// The answer that a node stands for, where it is asked for one.
    #[must_use]
    pub fn answered_by(&self, run: &Run, node: NodeId) -> Option<String> {
        let names = run.session.names();
        let is_server = node.0 < names.servers;
        let answers = match self.answers(run)? {
            Answers::Server => is_server,
            Answers::Client => !is_server && node.0 < names.servers + names.clients,
            Answers::OneOf(_) | Answers::Open => false,
        };
        (answers && !self.defers_question(run)).then(|| names.name(node).to_string())
    }

    /// The story of the gallery that is told, if it is one: another follows it.
    #[must_use]
    pub fn of_gallery(&self, run: &Run) -> Option<Story> {
        // The page begins with the first one.
        let first = Some(Story::ALL[0]).filter(|first| run.origin == Origin::Gallery(*first));
        self.story.or(first)
    }
}
