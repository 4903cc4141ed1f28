//! The test of a program: random runs of a challenge, and the shrinking of one that fails.
//!
//! A seed gives the same run on every host, so callers may deal seeds to threads or web workers.
//! The program's sandbox selects the version of the test.

use std::ops::AddAssign;

use lockstep_framework::lab::declared::Program;
use lockstep_framework::lab::faults::{LabRun, RandomRun, Rng, Trial, Violation, directed, shrink};
use lockstep_framework::lab::{LabConfig, Session, TimedChoice};
use lockstep_kernel::run::Goal;
use lockstep_raft::store::Text;
use lockstep_words::{English, Translator};
use serde::{Deserialize, Serialize};

use super::faults::scripts::Script;
use super::faults::{Faults, checks, draw_config};
use super::moments::{KeyMoment, key_moments};
use super::{Challenge, Finding, Part, go};

/// The number of runs in a test, unless the user asks for another.
pub const DEFAULT_RUNS: u64 = 300;

/// One random run in so many goes on until a Raft's leader has lasted.
const RESTING_RUNS: u64 = 4;

/// The number of choices from which a failure is worth replacing with a shorter one.
const MANY_CHOICES: usize = 10;

/// The number of choices up to which the run of a script is left as it is.
const FEW_CHOICES: usize = 5;

/// The work that the search for a shorter failure may take, in ordinary steps.
const SHORTER_STEPS: u64 = 2_000_000;

/// The least work that one run counts as. Starting its nodes takes about that long.
const MIN_RUN_STEPS: u64 = 5_000;

/// A run in which a check fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The seed with which the test has found it. After shrinking, the run may have another.
    pub seed: u64,
    /// The run. It ends at the failure.
    pub trial: Trial,
    /// The check that fails, and the moment.
    pub violation: Violation,
    /// The facts of the failure.
    pub finding: Finding,
    /// The fields whose values the RPCs of a Raft in Go have dropped in this run.
    pub dropped: Vec<Text>,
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
    /// The work that was done under faults.
    pub answers: Answers,
}

/// The clients' requests in periods of faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answers {
    /// The requests that were open in such a period, once for each period.
    pub requests: u64,
    /// Those that were answered in it. A post counts once a majority has delivered it.
    pub answered: u64,
}

impl AddAssign for Answers {
    fn add_assign(&mut self, other: Self) {
        self.requests += other.requests;
        self.answered += other.answered;
    }
}

/// Runs `program` under the faults that `seed` draws.
///
/// # Panics
/// If the program has not passed [`Program::check`].
#[must_use]
pub fn attempt(challenge: Challenge, program: &Program, seed: u64) -> Attempt {
    let (drawn, answers) = draw(challenge.config(program.clone()), seed, |_| false);
    Attempt { answers, ..concluded(drawn) }
}

/// Makes the run of `seed` in its [part](Part::of_seed), for a Raft in Go whose file has parts.
///
/// # Panics
/// If the program has not passed [`Program::check`], or is not of version 3 or later.
#[must_use]
pub fn attempt_part(program: &Program, seed: u64) -> Attempt {
    let config = Part::of_seed(seed).0.config(program.clone());
    assert!(Part::of(&config).is_some(), "the program can have parts");
    concluded(match Script::of_seed(seed) {
        Some(script) => {
            let config = LabConfig { servers: script.servers, ..config };
            directed(&config, seed, Rng::new(seed), |nemesis, run| {
                script.play(&mut Faults::new(nemesis, Challenge::RaftStore), run);
            })
        }
        None => draw(config, seed, |_| false).0,
    })
}

/// Generates the random run of a seed, for the challenge, part and program of `config`. It is cut
/// off if `is_enough` holds while faults are injected.
fn draw(config: LabConfig, seed: u64, is_enough: impl Fn(&LabRun) -> bool) -> (RandomRun, Answers) {
    let (mut rng, mut answers) = (Rng::new(seed), Answers::default());
    let challenge = Challenge::of(&config).expect("the run is one of this lab");
    let config = draw_config(config, &mut rng);
    let drawn = directed(&config, seed, rng, |nemesis, run| {
        let mut faults = Faults::new(nemesis, challenge);
        if faults.inject(run, &is_enough) {
            faults.finish(run);
            if seed.is_multiple_of(RESTING_RUNS) {
                faults.rest(run);
            }
        }
        answers = faults.answers;
    });
    (drawn, answers)
}

/// Runs `program` under the faults of a run that an earlier version of it has failed, and then
/// without faults. Returns `None` if `earlier` is not a run of this lab, or one for `program`.
///
/// # Panics
/// If the program or the configuration of `earlier` has not been checked.
#[must_use]
pub fn attempt_again(earlier: &Trial, program: &Program) -> Option<Attempt> {
    let (challenge, mut config) = (Challenge::of(&earlier.config)?, earlier.config.clone());
    config.declared_mut()?.program = Some(program.clone());
    config.check().ok()?;
    Some(concluded(directed(&config, earlier.seed, Rng::new(earlier.seed), |nemesis, run| {
        nemesis.repeat(run, &earlier.choices);
        while nemesis.step_before(run, earlier.end.time_us + 1).is_some() {}
        let mut faults = Faults::new(nemesis, challenge);
        faults.finish(run);
        faults.rest(run);
    })))
}

fn concluded(drawn: RandomRun) -> Attempt {
    let (faults, world) = (drawn.trial.choices.len(), &drawn.run.world);
    let (steps, digest) = (world.steps(), world.digest().value());
    let failure = drawn.violation().map(|it| Failure::new(drawn.trial, it, &drawn.run));
    Attempt { failure, faults, steps, digest, answers: Answers::default() }
}

fn played(trial: &Trial) -> LabRun {
    let mut run = trial.config.begin(trial.seed, false);
    while run.step(&trial.choices, Goal::Moment(trial.end)).is_some() {}
    run
}

impl Failure {
    fn new(trial: Trial, violation: Violation, run: &LabRun) -> Self {
        let is_violated = |finding: &&Finding| finding.check().name() == violation.check.name();
        let finding = checks(run).findings().iter().find(is_violated);
        let finding = finding.expect("a failed check has a finding").clone();
        Self {
            seed: trial.seed,
            trial,
            violation,
            finding,
            dropped: checks(run).dropped().to_vec(),
        }
    }

    /// Replays a run, which must be valid. Returns its first failure, if it is one of this lab and
    /// has one.
    #[must_use]
    pub fn of(mut trial: Trial) -> Option<Self> {
        let violation = Challenge::of(&trial.config).and_then(|_| trial.violation())?;
        trial.end = violation.moment;
        trial.choices.retain(|(at, _)| *at < violation.moment);
        let run = played(&trial);
        Some(Self::new(trial, violation, &run))
    }

    /// Finds a short run that fails [in the same way](Finding::is_like), and removes its
    /// unnecessary faults.
    #[must_use]
    pub fn shrunk(self) -> Self {
        self.shortest().reduced()
    }

    /// Tries the following seeds for an earlier failure of the same kind, with fewer choices. A
    /// late failure shrinks badly: removing any early fault changes all that follows.
    #[must_use]
    pub fn shortest(mut self) -> Self {
        let config = self.trial.config.clone();
        let Some((challenge, program)) = Challenge::of(&config).zip(config.program()) else {
            return self;
        };
        let plain = match Part::of(&config) {
            // A script's run is short, and has few faults.
            Some(_) if Part::is_scripted(self.seed) => return self,
            Some(part) => part.config(program.clone()),
            None => challenge.config(program.clone()),
        };
        let (mut seed, mut spent) = (self.seed, 0);
        while self.trial.choices.len() >= MANY_CHOICES && spent < SHORTER_STEPS {
            seed = seed.wrapping_add(1);
            let (choices, end) = (self.trial.choices.len(), self.trial.end);
            let is_enough = |run: &LabRun| run.applied() >= choices || run.world.moment() > end;
            let (drawn, _) = draw(plain.clone(), seed, is_enough);
            spent += MIN_RUN_STEPS.max(drawn.run.load().work);
            let is_shorter = |other: &Self| {
                other.finding.is_like(&self.finding) && other.trial.choices.len() < choices
            };
            if let Some(shorter) = concluded(drawn).failure.filter(is_shorter) {
                self = Self { seed: self.seed, ..shorter };
            }
        }
        self
    }

    /// Removes the faults without which the run still fails in the same way.
    #[must_use]
    pub fn reduced(self) -> Self {
        // A replay of a Raft in Go takes seconds, and a few choices are quickly read.
        let is_scripted = Part::of(&self.trial.config).is_some() && Part::is_scripted(self.seed);
        if is_scripted && self.trial.choices.len() <= FEW_CHOICES {
            return self;
        }
        let sought = self.finding.clone();
        let is_alike =
            move |run: &LabRun| checks(run).findings().iter().any(|it| it.is_like(&sought));
        let trial = shrink::shrink_alike(self.trial.clone(), self.violation, is_alike);
        let run = played(&trial);
        // A large run may use up the shrinker's budget. Its choices without effect go even then.
        let is_ignored = |(at, choice): &TimedChoice| {
            run.world.ignored().iter().any(|it| (it.time_us, &it.choice) == (at.time_us, choice))
        };
        let mut lean = trial.clone();
        lean.choices.retain(|timed| !is_ignored(timed));
        let mut failures = [lean, trial].into_iter().filter_map(Self::of);
        let (seed, smaller) = (self.seed, failures.find(|it| it.finding.is_like(&self.finding)));
        Self { seed, ..smaller.unwrap_or(self) }
    }

    /// Finds the moments that lead to the failure.
    #[must_use]
    pub fn moments(&self) -> Vec<KeyMoment> {
        let Trial { config, seed, choices, end } = &self.trial;
        let mut session = Session::open(config, *seed, choices.clone());
        session.go(Goal::Moment(*end));
        key_moments(&session, &self.finding, session.steps())
    }

    /// Says in English what happened.
    #[must_use]
    pub fn sentence(&self) -> String {
        let finding = self.finding.sentence(self.trial.config.names());
        English.sentences(&[finding, go::dropped(English, &self.dropped)])
    }
}
