//! Problems: a real run is frozen, and the reader decides for a node.
//!
//! A [`Kind`] and a seed give a [`Deal`]. Its situation is reached by a script of ordinary choices,
//! and the protocol's own code, or a checker, gives the answer. A dealer first draws the shape of
//! the answer, so that no fixed answer does well. It then writes scripts until one has that shape,
//! and a usual misconception gives another answer.
//!
//! The story of a wrong answer plays it up to its harm: in the problem's run, or else in one that
//! the node cannot tell from it. If neither shows harm, the story is that of a planted bug which
//! gives this answer, or else the problem's own run. A planted bug plays the wrong votes, values
//! and timeouts, and the choice `overrule` a wrong log, commit index, grant or cache state.
//!
//! **A released kind never changes**, because marking deals it again. A better dealer gets a new
//! name. Only the wording may change.
//!
//! - `address`: the address of a problem.
//! - `board`: the picture, as plain values.
//! - `dealer`: what all kinds share.
//! - `kinds`: the register of kinds, and a dealer for each.
//! - `own`: a problem that is posed on a lecturer's own run.
//! - `rng`: a dealer's random draws.
//! - `script`: a run that is written step by step.
//! - `set`: a lecturer's set of problems, and a student's answers to it.

mod address;
mod board;
mod dealer;
mod kinds;
mod own;
mod rng;
mod script;
mod set;

pub use address::{Address, Request};
pub use board::{Board, Cell, Part, Row};
pub use kinds::{Kind, Operation, history};
pub use own::Posed;
pub use set::{Answered, Set, Work};

use lockstep_scenario::Scenario;
use lockstep_words::Translator;

/// A problem, in one language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deal {
    /// The texts and the picture.
    pub statement: Statement,
    /// The answer that the run gives.
    pub right: Answer,
    /// The run as a story, with one caption that asks and one that answers.
    pub scenario: Scenario,
    /// The lesson of a wrong answer, if one was given.
    pub lesson: Option<Lesson>,
}

/// All that a reader sees of a problem.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    /// The facts that the deciding node knows.
    pub board: Board,
    /// The sentences before the question.
    pub setting: String,
    /// The move that is asked about, as a short sentence. It is empty if there is none.
    pub step: String,
    /// The question.
    pub question: String,
    /// The name of each pick. An [`Answer`] holds their indexes.
    pub picks: Vec<String>,
    /// The picks that are buttons. Each is a whole answer.
    pub buttons: Vec<u8>,
    /// The name of the empty answer, if an answer is a set of picks and not a single one.
    pub nothing: Option<String>,
    /// The right answer, as a short sentence.
    pub verdict: String,
    /// The reason for it.
    pub reason: String,
    /// The marker of the rule that decides. A line of the protocol's card has it.
    pub rule: &'static str,
}

/// A set of picks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Answer(pub u32);

/// The consequence of a wrong answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// A few sentences on it.
    pub remark: String,
    /// The run that shows it, if one does.
    pub sequel: Option<Sequel>,
}

/// A run that follows a wrong answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sequel {
    /// A run in which the node acts on the wrong answer, and harm follows.
    Harm(Box<Scenario>),
    /// A run that does what the answer rules out.
    Proof(Box<Scenario>),
    /// The story of the planted bug with this name, which makes that very mistake.
    Bug(&'static str),
}

impl Address {
    /// Deals the problem. If a wrong answer is `given`, its lesson is worked out too. The kind's
    /// lab must be loaded.
    #[must_use]
    pub fn deal(self, given: Option<Answer>, language: impl Translator) -> Deal {
        let (deal, mut lessons) = kinds::dealer(self.kind)(self, given.as_slice(), language);
        Deal { lesson: lessons.pop(), ..deal }
    }

    /// Deals the problem once, and works out the lesson of each of some wrong answers.
    #[must_use]
    pub fn lessons(self, given: &[Answer], language: impl Translator) -> Vec<Lesson> {
        kinds::dealer(self.kind)(self, given, language).1
    }

    /// Returns the first problem from `seed` on whose answer has the same shape, so that the same
    /// rule is likely to decide it. The kind's lab need not be loaded.
    #[must_use]
    pub fn sibling(self, seed: u64) -> Self {
        let mut all = (0..).map(|nth| Self { seed: seed.wrapping_add(nth), ..self });
        all.find(|it| *it != self && kinds::have_one_shape(self, *it)).expect("seeds never end")
    }
}

impl Statement {
    /// Returns the picks after a tap on one. A button, or the one pick of an answer that is no set,
    /// replaces all others.
    #[must_use]
    pub fn after_tap(&self, picked: Answer, pick: u8) -> Answer {
        let buttons = Answer::from_iter(self.buttons.iter().copied());
        if self.nothing.is_none() || buttons.has(pick) && !picked.has(pick) {
            return Answer::of(pick);
        }
        let rivals = self.choices().find(|row| row.has(pick)).unwrap_or_default();
        match picked.has(pick) {
            true => picked.minus(Answer::of(pick)),
            false => picked.minus(rivals).minus(buttons).picks().chain([pick]).collect(),
        }
    }

    /// Tells whether some picks can be an answer.
    #[must_use]
    pub fn is_complete(&self, picked: Answer) -> bool {
        let has_one = self.nothing.is_some() || picked != Answer::NONE;
        has_one && self.choices().all(|row| row.minus(picked) != row)
    }

    /// Lists the picks of each row of which an answer has exactly one.
    pub fn choices(&self) -> impl Iterator<Item = Answer> {
        self.board.rows.iter().filter(|row| row.part == Part::Choice).map(Row::picks)
    }

    /// Returns the picks that the picture offers.
    #[must_use]
    pub fn tappable(&self) -> Answer {
        self.board.rows.iter().flat_map(|row| row.picks().picks()).collect()
    }

    /// Names an answer's picks.
    #[must_use]
    pub fn name(&self, answer: Answer, language: impl Translator) -> String {
        let picks = answer.picks().filter_map(|pick| self.picks.get(usize::from(pick)).cloned());
        match &self.nothing {
            Some(nothing) if answer == Answer::NONE => nothing.clone(),
            _ => language.enumerated(&Vec::from_iter(picks)),
        }
    }
}

impl Answer {
    /// The empty set.
    pub const NONE: Self = Self(0);

    /// Returns the set of one pick.
    #[must_use]
    pub const fn of(pick: u8) -> Self {
        Self(1 << pick)
    }

    /// Tells whether the set has a pick.
    #[must_use]
    pub const fn has(self, pick: u8) -> bool {
        self.0 >> pick & 1 == 1
    }

    /// Lists the picks in ascending order.
    pub fn picks(self) -> impl Iterator<Item = u8> + Clone {
        (0..32).filter(move |pick| self.has(*pick))
    }

    /// Returns the picks that another set lacks.
    #[must_use]
    pub const fn minus(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

impl FromIterator<u8> for Answer {
    fn from_iter<I: IntoIterator<Item = u8>>(picks: I) -> Self {
        Self(picks.into_iter().fold(0, |bits, pick| bits | Self::of(pick).0))
    }
}
