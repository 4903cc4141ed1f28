//! What can happen from here? The futures of one moment, counted by what they answer to a query.

use std::cmp::Reverse;
use std::ops::Range;

use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use serde::{Deserialize, Serialize};

use super::fork::Fork;
use super::lookout::step;
use super::{Future, Share};
use crate::lab::Session;
use crate::lab::query::Witness;
use crate::lab::session::excess;

/// What futures answer to a query.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// The answers, the most frequent one first.
    pub answers: Vec<Answered>,
}

/// One answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answered {
    /// The answer.
    pub answer: String,
    /// How many futures give it.
    pub futures: u64,
    /// The first seed whose future does.
    pub seed: u64,
}

/// At the very start, the first timers are drawn anew, too.
fn fork(session: &Session, from: Moment) -> Fork<'_> {
    let step = (from > Moment::START).then(|| session.steps_before(session.current_branch(), from));
    Fork::new(session, step, true).waiting_until(from)
}

impl Tally {
    /// Plays the futures of some seeds from a moment up to the cursor, and asks each a
    /// [query](crate::lab::query) there.
    #[must_use]
    pub fn count(session: &Session, from: Moment, query: &str, seeds: Range<u64>) -> Self {
        let (fork, mut tally) = (fork(session, from), Self::default());
        let goal = Goal::Moment(fork.end());
        for seed in seeds {
            let (mut run, choices) = (fork.begin(seed), fork.with_luck(seed));
            while step(&mut run, &choices, goal) {}
            if excess(&run).is_none() {
                run.settle(goal);
            }
            let answer = Witness::new(session.config(), &run).answer(query);
            tally.add(Self { answers: vec![Answered { answer, futures: 1, seed }] });
        }
        tally
    }

    /// One future for each answer, of a tally that was counted in this run from this moment.
    #[must_use]
    pub fn examples(&self, session: &Session, from: Moment) -> Vec<Future> {
        let fork = fork(session, from);
        let example = |one: &Answered| fork.future(one.seed, &fork.with_luck(one.seed), fork.end());
        self.answers.iter().map(example).collect()
    }

    /// Adds the futures of the next seeds.
    pub fn add(&mut self, more: Self) {
        for new in more.answers {
            match self.answers.iter_mut().find(|known| known.answer == new.answer) {
                Some(known) => known.futures += new.futures,
                None => self.answers.push(new),
            }
        }
        self.answers.sort_by_key(|one| (Reverse(one.futures), one.seed));
    }

    /// How many futures were counted.
    #[must_use]
    pub fn futures(&self) -> u64 {
        self.answers.iter().map(|one| one.futures).sum()
    }

    /// The futures whose answer names this, alone or among others.
    #[must_use]
    pub fn share(&self, name: &str) -> Share {
        let naming = self.answers.iter().filter(|one| one.names(name));
        Share { hits: naming.map(|one| one.futures).sum(), of: self.futures() }
    }
}

impl Answered {
    /// Whether it names this, alone or among others: two may hold a lock.
    #[must_use]
    pub fn names(&self, name: &str) -> bool {
        self.answer == name || self.answer.split(' ').any(|word| word == name)
    }
}
