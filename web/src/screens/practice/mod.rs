//! Practice before an exam: rounds of ten questions from the stories, with a score.
//!
//! A question is a step of a built-in story, with a setting that makes it stand alone. Its picture
//! is a run of its own, which the story's code moves on and judges, so the run that the page shows
//! stays untouched. Results go into the reader's [progress](crate::screens::catalogue::progress),
//! as the answers given in a story do.
//!
//! - `pool`: the questions by topic, and the drawing of a round;
//! - `question`: the texts of one question;
//! - `stored`: a round as the text that outlasts a reload;
//! - `update`: action handling;
//! - `view`: the list of topics, a question, and the score;
//! - `words`: the texts.

mod pool;
mod question;
mod stored;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use lockstep_core::scenario::gallery::{ShortLink, Story};

use crate::screens::catalogue::practised::Practised;
use crate::screens::practice::pool::Pool;
use crate::screens::practice::question::Question;
use crate::screens::story::{self, Telling, Verdict};
use crate::shared::run::Run;

const ROUND_LENGTH: usize = 10;
/// The id of the heading that gets the focus when a view appears.
const HEADING: &str = "practice-heading";
/// The id of the button that leads to the next question.
const NEXT: &str = "practice-next";

#[derive(Debug)]
pub struct Practice {
    pool: Pool,
    /// The round in progress or just finished; `None` while a topic is chosen.
    round: Option<Round>,
    /// The run of the current question, once its lab has loaded.
    pub(crate) stage: Option<Stage>,
    /// The story that the student has left the round to watch.
    pub(crate) watched: Option<Story>,
}

/// A round of questions.
#[derive(Debug)]
struct Round {
    /// The index of its topic.
    topic: usize,
    questions: Vec<Question>,
    /// The verdicts on the questions answered so far.
    verdicts: Vec<Verdict>,
    /// The index of the question that is shown. After the last one, the score is shown.
    position: usize,
}

/// A story's run, at a question or at its answer.
#[derive(Debug)]
pub(crate) struct Stage {
    pub(crate) run: Run,
    pub(crate) telling: Telling,
}

/// The questions from which a round is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// All questions of the topic with this index.
    Topic(usize),
    /// The questions of that topic whose latest answer was wrong.
    Mistakes(usize),
    /// The questions that were answered wrongly in the round just finished.
    RoundMistakes,
}

/// An input to practice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Asks for a new round.
    Start(Selection),
    /// Begins that round, with the seed that the browser has drawn.
    Drawn(Selection, u64),
    /// Answers the current question, as in its story.
    Answer(story::Action),
    /// Goes on to the next question, or to the score.
    Next,
    /// Opens the run behind the answer to the question with this index.
    Watch(usize),
    /// Ends the round and shows the topics.
    Quit,
    /// Resumes the round that this tab has stored as this text, if any.
    Recalled(String),
}

/// Work for the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Draw a seed for a round.
    Draw(Selection),
    /// Store this record of the reader's progress.
    Remember(String),
    /// Store the round as this text, which is empty without a round.
    Store(String),
    /// Put the focus on the element with this id.
    Focus(&'static str),
    /// Tell a story at this step, and play the way that leads to it.
    Watch(ShortLink),
}

impl Practice {
    pub(crate) fn new(practised: &[Practised]) -> Self {
        Self { pool: Pool::new(practised), round: None, stage: None, watched: None }
    }

    /// Returns the step of the current question or of its answer, if its run is still to be opened.
    pub(crate) fn awaited(&self) -> Option<ShortLink> {
        let round = self.round.as_ref().filter(|_| self.stage.is_none())?;
        let question = round.questions.get(round.position)?;
        Some(if self.is_answered() { question.answered_at() } else { question.link })
    }

    /// Tells whether the current question has been answered.
    pub(crate) fn is_answered(&self) -> bool {
        self.round.as_ref().is_some_and(|round| round.position < round.verdicts.len())
    }
}

impl Round {
    /// Lists the questions that were answered wrongly.
    fn mistakes(&self) -> Vec<ShortLink> {
        let answered = self.questions.iter().zip(&self.verdicts);
        answered.filter(|(_, verdict)| !is_right(verdict)).map(|(asked, _)| asked.link).collect()
    }
}

fn is_right(verdict: &Verdict) -> bool {
    verdict.said == verdict.found
}
