//! Futures: in how many of a hundred continuations an outcome occurs, from any moment of a run.
//!
//! A run is one of many possible runs. The analysis reseeds it from a given moment on
//! ([`Choice::Reseed`]) and counts the futures in which an [`Outcome`] occurs. This answers three
//! questions:
//!
//! - *From when on?* Where the [`Curve`] of these shares jumps from one step to the next, it was
//!   decided. The [`Decision`] names what chance drew in that step.
//! - *What can happen from here?* A [`Tally`] counts what the futures answer to a query.
//! - *What could go wrong from here?* A [`Fear`] is looked for among futures with random faults.
//!
//! Where a run fails by a broken rule and not by bad luck, little depends on luck until the very
//! end. There the futures of a curve have random faults, too: the share says how easily it comes
//! about from here, and jumps where the run became fragile.
//!
//! Every moment is given the same seeds. Luck is addressed, so moments that lie close together have
//! nearly the same futures, and their shares differ by what lies between them, not by noise.
//!
//! [`Choice::Reseed`]: crate::lab::Choice::Reseed

mod curve;
mod decider;
mod decision;
mod fear;
mod fork;
mod lookout;
mod outcome;
mod share;
mod tally;

pub use curve::{Curve, Point};
pub use decider::{Chance, Decider};
pub use decision::Decision;
pub use fear::{Fear, Found};
pub use fork::Future;
pub use outcome::Outcome;
pub use share::Share;
pub use tally::{Answered, Tally};

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::lab::Session;
use crate::lab::faults::Trouble;
use fork::Fork;
use lookout::Lookout;

/// For how many steps random faults befall the futures that say when a run became fragile.
const FRAGILE_STEPS: u64 = 200;

/// What a curve asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    /// Was it bad luck? Futures have other luck, and the script goes on.
    Luck,
    /// When did it become fragile? Random faults take the place of the script.
    Faults,
}

impl Kind {
    /// Both, in the order in which one asks.
    pub const ALL: [Self; 2] = [Self::Luck, Self::Faults];

    /// What is asked first. Where a check has failed, a rule was broken: that is no bad luck.
    #[must_use]
    pub const fn first(outcome: &Outcome) -> Self {
        if matches!(outcome, Outcome::Fails(_)) { Self::Faults } else { Self::Luck }
    }
}

/// What is counted for a curve.
#[derive(Clone, Copy, Debug)]
pub struct Odds<'a> {
    /// The run: its current branch. It ends at the cursor, as do futures without random faults.
    pub session: &'a Session,
    /// What may come about.
    pub outcome: &'a Outcome,
    /// Whether the choices that lie ahead are made.
    pub goes_on: bool,
    /// The random faults of each future, which is then over when all has settled.
    pub trouble: Option<Trouble>,
}

impl<'a> Odds<'a> {
    /// What is counted for a curve of this kind.
    #[must_use]
    pub fn new(session: &'a Session, outcome: &'a Outcome, kind: Kind) -> Self {
        let trouble = Trouble { steps: FRAGILE_STEPS, families: outcome.default_faults() };
        let goes_on = kind == Kind::Luck;
        Self { session, outcome, goes_on, trouble: (!goes_on).then_some(trouble) }
    }

    /// Whether it comes about in the run itself.
    #[must_use]
    pub fn in_the_run(&self) -> bool {
        let session = self.session;
        let fork = self.fork(Some(session.steps()));
        let lookout = Lookout::at(&fork, self.outcome);
        lookout.follow(&mut fork.begin(session.seed()), fork.made(), session.moment()).is_some()
    }

    /// Counts the futures of some seeds from the moment after a step on; see [`Point::step`].
    #[must_use]
    pub fn count(&self, step: Option<u64>, seeds: Range<u64>) -> Point {
        let fork = self.fork(step);
        let lookout = Lookout::at(&fork, self.outcome);
        let mut point = Point { step, moment: fork.moment(), futures: Vec::new(), steps: 0 };
        for seed in seeds {
            let mut run = fork.begin(seed);
            let seen = match self.trouble {
                Some(trouble) => lookout.follow_trouble(&fork, &mut run, trouble, seed).seen,
                None => lookout.follow(&mut run, &fork.with_luck(seed), fork.end()),
            };
            point.futures.push((seed, seen.is_some()));
            point.steps += run.world.steps() - step.unwrap_or(0);
        }
        point
    }

    fn fork(&self, step: Option<u64>) -> Fork<'a> {
        Fork::new(self.session, step, self.goes_on)
    }
}
