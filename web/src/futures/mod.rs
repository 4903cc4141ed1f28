//! From when on? A person asks since when the run was to end as it did.
//!
//! The clerk plays a hundred futures from each of some moments ([`clerk::futures`]), in a worker of
//! its own, and a curve under the lanes says in how many of them it ends so. Where the curve jumps
//! it was decided, and one press opens a run that ends otherwise.
//!
//! - `update`: what an action does;
//! - `curve`: the curve as paths;
//! - `view`: what is drawn.
//!
//! [`clerk::futures`]: crate::clerk::futures

pub(crate) mod curve;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::lab::condition::Condition;
use lockstep_core::lab::{Session, Timed};
use lockstep_core::scenario::Wording;
use lockstep_core::sim::time::Moment;

use crate::clerk::futures::{Kind, Spot};

/// What is asked about futures.
#[derive(Clone, Debug, Default)]
pub struct Futures {
    /// The question, with what is known of its answer.
    pub asked: Option<Asked>,
}

/// A question.
#[derive(Clone, Debug)]
pub struct Asked {
    /// What is so at the end, or has happened.
    pub goal: Condition,
    /// What the person wants to befall the futures; `None`: whatever tells most.
    pub kind: Option<Kind>,
    /// The branch that is asked about.
    pub branch: usize,
    /// Its end, in microseconds.
    pub end_us: u64,
    /// What was done on it.
    pub choices: Vec<Timed>,
    /// How much has been counted, in percent, while it goes on.
    pub percent: Option<u64>,
    /// Whether it could not be counted.
    pub has_failed: bool,
    /// The curve, as far as it is known.
    pub curve: Option<(Kind, Vec<Spot>)>,
    /// What it shows.
    pub verdict: Option<Verdict>,
    /// Whether the other end has been shown.
    pub is_shown: bool,
}

/// What a curve shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// When it was decided, in microseconds; `None`: at no single moment.
    pub time_us: Option<u64>,
    /// By what.
    pub text: Wording,
    /// How often it comes about on either side of that, this run's side first.
    pub sides: Vec<(Wording, Spot)>,
    /// A link to a run that ends otherwise.
    pub other: Option<String>,
}

/// Something about futures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// From when on was the run to end so?
    Ask(Condition),
    /// The futures are to have other luck only, or random faults, too.
    Kind(Kind),
    /// What is known is enough.
    Stop,
    /// The question is put away.
    Close,
    /// The run goes to where it was decided.
    Go,
    /// A run that ends otherwise is shown.
    Other,
    /// The clerk has found something, and how much is counted by now, in percent.
    Part(String, u64),
    /// The clerk is done; `false`: it could not be counted.
    Done(bool),
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Have the futures of this run counted.
    Count {
        /// What is so at the end, in the language of conditions.
        goal: String,
        /// What befalls the futures.
        kind: Option<Kind>,
    },
    /// Stop that.
    Stop,
    /// Go to this time, in microseconds.
    Seek(u64),
    /// Show a branch that ends otherwise.
    Show {
        /// Which.
        branch: usize,
        /// Where it parts from the run.
        at: Moment,
        /// Its end, in microseconds.
        end_us: u64,
    },
    /// Open this link.
    Open(String),
}

impl Asked {
    /// Whether the run has become another one since.
    #[must_use]
    pub fn is_outdated(&self, session: &Session) -> bool {
        let is_there = self.branch < session.branches().len();
        !is_there || !session.own_choices(self.branch).eq(&self.choices)
    }
}
