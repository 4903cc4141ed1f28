//! Find the planted bug: a rule of the protocol is broken, and a person is to find out which.
//!
//! The bug is planted in the run like any other, and so in its link; the page only keeps silent
//! about it until the person has named the missing rule, or has given up. To name it they must
//! first break the cluster: a check has to fail.
//!
//! - `update`: what an action does, and what the page is asked for;
//! - `view`: what is drawn;
//! - `words`: what is said, in every language.

#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::check::Check;
use lockstep_core::lab::Lab;
use lockstep_core::lab::LabConfig;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::labs::raft::planted::GUESSED;
use lockstep_core::scenario::Scenario;

use crate::shared::table::Table;

/// How long such a run is worth watching, in microseconds.
const UNTIL_US: u64 = 20_000_000;

/// What is to be found in a lab.
pub trait LabQuiz: Sync {
    /// The bugs that can be named where one is to be found: Raft's, in whatever stands on it.
    fn guessed(&self) -> Vec<AnyBug> {
        GUESSED.into_iter().map(AnyBug::Raft).collect()
    }

    /// A run in which a bug is to be found: what it needs to show is there.
    fn to_find(&self, bug: AnyBug, seed: u64) -> LabConfig;
}

/// Each lab's quiz, loaded with the lazy UI chunk.
pub static LABS: Table<dyn LabQuiz> = Table::new();

/// A search for a planted bug.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quiz {
    planted: Vec<AnyBug>,
    /// The check that failed first, or none where it was the clients' history; and when, in
    /// microseconds.
    pub broken: Option<(Option<Check>, u64)>,
    /// The rule that is chosen.
    pub picked: Option<AnyBug>,
    /// The last wrong answer.
    pub wrong: Option<AnyBug>,
    /// How many answers were given.
    pub tries: u32,
    /// Whether it is told what the rule is about.
    pub hinted: bool,
    /// How it ended, if it did.
    pub end: Option<End>,
}

/// How a search ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The rule was named.
    Found,
    /// The person gave up.
    GivenUp,
}

/// Something that happens to the search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A new one is wanted.
    Begin,
    /// This was drawn for it.
    Drawn(u64),
    /// Where the answer is given is to be seen.
    Show,
    /// A rule is chosen, or none.
    Pick(Option<AnyBug>),
    /// It is the answer.
    Answer,
    /// A hint is wanted.
    Hint,
    /// The person gives up.
    GiveUp,
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Draw a number, which comes back as [`Action::Drawn`].
    Draw,
    /// Show this run.
    Open(Box<Scenario>),
    /// Show where the answer is given.
    Show,
    /// Say that something is broken.
    SayBroken,
    /// Say so no longer.
    Hush,
}

impl Quiz {
    /// The search that a scenario asks for, if it does, and its bugs are among those that can be
    /// named in answer.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Option<Self> {
        let planted: Vec<AnyBug> = scenario.config.all_bugs().collect();
        // Only a quiz may ask for the candidates, which load with the lazy UI chunk.
        let can_be_named = || planted.iter().all(|bug| Self::guessed(bug.lab()).contains(bug));
        (scenario.quiz && can_be_named() && !planted.is_empty()).then_some(Self {
            planted,
            broken: None,
            picked: None,
            wrong: None,
            tries: 0,
            hinted: false,
            end: None,
        })
    }

    /// The bugs that can be named in answer, in a lab.
    #[must_use]
    pub fn guessed(lab: Lab) -> Vec<AnyBug> {
        LABS.of(lab).guessed()
    }

    /// A run to search in: one bug at random.
    #[must_use]
    pub fn scenario(lab: Lab, drawn: u64) -> Scenario {
        let guessed = Self::guessed(lab);
        let all = guessed.len() as u64;
        let bug = guessed[usize::try_from(drawn % all).unwrap_or(0)];
        let seed = drawn / all;
        let config = LABS.of(bug.lab()).to_find(bug, seed);
        Scenario { config, seed, until_us: UNTIL_US, quiz: true, ..Scenario::default() }
    }

    /// The lab whose bugs can be named.
    #[must_use]
    pub fn lab(&self) -> Lab {
        self.planted.first().map_or(Lab::Raft, |bug| bug.lab())
    }

    /// The bug, once it may be told.
    #[must_use]
    pub fn told(&self) -> Option<AnyBug> {
        self.end.and(self.planted.first().copied())
    }

    /// The bug of which a hint tells what it is about.
    #[must_use]
    pub fn hint(&self) -> Option<AnyBug> {
        self.planted.first().copied().filter(|_| self.hinted)
    }

    /// The chosen rule is the answer.
    pub fn answer(&mut self) {
        let Some(picked) = self.picked.filter(|_| self.end.is_none() && self.broken.is_some())
        else {
            return;
        };
        self.tries += 1;
        if self.planted.contains(&picked) {
            self.end = Some(End::Found);
        } else {
            self.wrong = Some(picked);
        }
    }

    /// When it was broken, in microseconds.
    #[must_use]
    pub fn broken_at_us(&self) -> Option<u64> {
        self.broken.map(|(_, time_us)| time_us)
    }
}
