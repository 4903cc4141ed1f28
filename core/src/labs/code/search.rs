//! The test of a program: random runs of a challenge, and the shrinking of one that fails.
//!
//! A seed gives the same run on every host, so callers may deal seeds to threads or web workers.

use super::faults::{Faults, checks, draw_config};
use super::{Challenge, Finding};
use crate::lab::declared::Program;
use crate::lab::faults::{Drawn, Rng, Trial, Violation, directed, shrink};
use crate::sim::run::Goal;

/// The number of runs in a test, unless the user asks for another.
pub const DEFAULT_RUNS: u64 = 300;

/// A run in which a check fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The run. It ends at the failure.
    pub trial: Trial,
    /// The check that fails, and the moment.
    pub violation: Violation,
    /// The facts of the failure.
    pub finding: Finding,
}

/// The result of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The failure, if a check has failed.
    pub failure: Option<Failure>,
    /// The number of faults and repairs.
    pub faults: usize,
    /// The number of steps.
    pub steps: u64,
    /// The digest at the end.
    pub digest: u64,
}

/// Runs `program` under the faults that `seed` draws.
///
/// # Panics
/// If the program has not passed [`Program::check`].
#[must_use]
pub fn attempt(challenge: Challenge, program: &Program, seed: u64) -> Attempt {
    let mut rng = Rng::new(seed);
    let config = draw_config(challenge, program.clone(), &mut rng);
    concluded(directed(&config, seed, rng, |nemesis, run| {
        let mut faults = Faults::new(nemesis, challenge);
        faults.inject(run);
        faults.finish(run);
    }))
}

/// Runs `program` under the faults of a run that an earlier version of it has failed, and then
/// without faults. Returns `None` if `earlier` is not a run of this lab.
///
/// # Panics
/// If the program or the configuration of `earlier` has not been checked.
#[must_use]
pub fn attempt_again(earlier: &Trial, program: &Program) -> Option<Attempt> {
    let (challenge, mut config) = (Challenge::of(&earlier.config)?, earlier.config.clone());
    config.declared_mut()?.program = Some(program.clone());
    Some(concluded(directed(&config, earlier.seed, Rng::new(earlier.seed), |nemesis, run| {
        nemesis.repeat(run, &earlier.choices);
        while nemesis.step_before(run, earlier.end.time_us + 1).is_some() {}
        Faults::new(nemesis, challenge).finish(run);
    })))
}

fn concluded(drawn: Drawn) -> Attempt {
    let (faults, world) = (drawn.trial.choices.len(), &drawn.run.world);
    let (steps, digest) = (world.steps(), world.digest().value());
    let failure = drawn.violation().map(|violation| {
        let finding = finding_of(checks(&drawn.run).findings(), violation);
        Failure { trial: drawn.trial, violation, finding }
    });
    Attempt { failure, faults, steps, digest }
}

fn finding_of(findings: &[Finding], violation: Violation) -> Finding {
    let is_violated = |finding: &&Finding| finding.check().name() == violation.check.name();
    findings.iter().find(is_violated).expect("a failed check has a finding").clone()
}

impl Failure {
    /// Removes the faults that the failure does not need. The result fails the same check.
    #[must_use]
    pub fn shrunk(self) -> Self {
        let trial = shrink::shrink(self.trial, self.violation);
        let mut run = trial.config.begin(trial.seed, false);
        while run.step(&trial.choices, Goal::Moment(trial.end)).is_some() {}
        let violation = Violation { moment: trial.end, ..self.violation };
        Self { finding: finding_of(checks(&run).findings(), violation), trial, violation }
    }

    /// Says in English what happened.
    #[must_use]
    pub fn sentence(&self) -> String {
        self.finding.sentence(self.trial.config.names())
    }
}
