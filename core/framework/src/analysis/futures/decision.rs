//! What the jump of a curve says: when it was decided, by what, and how it could have ended.

use lockstep_kernel::run::Goal;
use serde::{Deserialize, Serialize};

use super::lookout::Lookout;
use super::{Curve, Decider, Future, Odds, Point, Share};
use crate::lab::TimedChoice;

/// Where a run was decided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    /// By the end of which step; 0 is the start of all nodes.
    pub step: u64,
    /// Its time, in microseconds.
    pub time_us: u64,
    /// The futures before that step.
    pub before: Share,
    /// The futures after it.
    pub after: Share,
    /// The draw in it on which most depended, if one stands out.
    pub decider: Option<Decider>,
    /// A future that is the same up to there, and ends otherwise.
    pub other: Option<Future>,
    /// Whether it is the curve's [certainty](Curve::certainty), and not its jump.
    pub is_certain: bool,
}

impl Odds<'_> {
    /// Reads the jump of a curve, if it has one.
    #[must_use]
    pub fn decision(&self, curve: &Curve) -> Option<Decision> {
        Some(self.between(curve, curve.jump()?))
    }

    /// Reads the step from which every future ends as the run does, if the curve has found one.
    #[must_use]
    pub fn certainty(&self, curve: &Curve) -> Option<Decision> {
        Some(Decision { is_certain: true, ..self.between(curve, curve.certainty()?) })
    }

    /// Describes the change between two neighbouring points of a curve.
    fn between(&self, curve: &Curve, (before, after): (&Point, &Point)) -> Decision {
        let is_of_luck = self.trouble.is_none() && curve.is_sharp();
        let decided = is_of_luck.then(|| self.decider(before, curve.in_the_run())).flatten();
        // The other end should differ in the very draw that is named.
        let mut others = before.futures.iter().filter(|(_, hit)| *hit != curve.in_the_run());
        let seed = decided.map(|(_, seed)| seed).or_else(|| Some(others.next()?.0));
        Decision {
            step: after.step.unwrap_or(0),
            time_us: after.moment.time_us,
            before: before.share(),
            after: after.share(),
            decider: decided.map(|(decider, _)| decider),
            other: seed.map(|seed| self.other_end(before, seed, curve.in_the_run())),
            is_certain: false,
        }
    }

    /// A future that parts from the run after a point and ends otherwise, as this seed's does.
    fn other_end(&self, before: &Point, seed: u64, in_the_run: bool) -> Future {
        let fork = self.fork(before.step);
        let Some(trouble) = self.trouble else {
            return fork.future(seed, &fork.with_luck(seed), fork.end());
        };
        // A future without random faults is easier to read. So try first without what somebody did
        // next, then without all that anybody did.
        let (own, made) = (self.session.choices(), fork.made());
        let mut next = fork.begin(seed);
        next.step(own, Goal::Steps(fork.steps() + 1));
        let without = [made, &own[next.applied()..]].concat();
        let lookout = Lookout::at(&fork, self.outcome);
        let differs = |choices: &&[TimedChoice]| {
            lookout.follow(&mut fork.begin(seed), choices, fork.end()).is_some() != in_the_run
        };
        if let Some(choices) = [&without, made].into_iter().find(differs) {
            return fork.future(seed, choices, fork.end());
        }
        let troubled = lookout.follow_trouble(&fork, &mut fork.begin(seed), trouble, seed);
        fork.future(seed, &troubled.all_choices(&fork), troubled.end)
    }
}
