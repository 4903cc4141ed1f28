//! Runs the [test](lockstep_core::labs::code::search) of a user's code in the web worker.

use std::ops::AddAssign;

use lockstep_core::lab::declared::Program;
use lockstep_core::lab::faults::Trial;
use lockstep_core::labs::code::Challenge;
use lockstep_core::labs::code::go::refusal;
use lockstep_core::labs::code::search::{Attempt, Failure, attempt, attempt_again, attempt_part};
use lockstep_core::scenario::Scenario;
use lockstep_sandbox::go;
use serde::{Deserialize, Serialize};

use super::Answer;
use super::futures::{pack, unpack};
use crate::shared::words::Language;

/// A part of a test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    /// The number of the test in the page.
    pub test: u64,
    /// The name of the challenge.
    pub challenge: String,
    pub source: String,
    /// The hash of a Go program, which the web worker has been given.
    pub wasm: Option<String>,
    pub work: Work,
}

/// The task of a job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// Make these runs in order, until one fails.
    Try(Vec<Subject>),
    /// Look for a shorter run that fails like this one.
    Shorten(Subject),
    /// Remove the faults that this run does not need.
    Reduce(Found),
}

/// One run of a test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    /// The faults of a run that earlier code has failed, as a link.
    Earlier(String),
    /// The faults that a seed draws.
    Seed(u64),
    /// The run of a seed in its part of a course's lab.
    InPart(u64),
}

impl Subject {
    /// Returns the seed, unless it is an earlier failure.
    #[must_use]
    pub const fn seed(&self) -> Option<u64> {
        if let Self::Seed(seed) | Self::InPart(seed) = self { Some(*seed) } else { None }
    }
}

/// The sums over runs that have passed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// The number of earlier failures.
    pub earlier: u64,
    /// The number of seeds.
    pub seeds: u64,
    /// The number of faults and repairs.
    pub faults: u64,
    /// The number of steps.
    pub steps: u64,
}

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Self) {
        self.earlier += other.earlier;
        self.seeds += other.seeds;
        self.faults += other.faults;
        self.steps += other.steps;
    }
}

/// A run that fails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Found {
    pub subject: Subject,
    /// The number of its moves, before any shrinking.
    pub moves: usize,
    /// The number of those that are left.
    pub moves_left: usize,
    /// Its link, which opens at the failure.
    pub link: String,
    /// Its link without the code, for [`Subject::Earlier`].
    pub bare_link: String,
}

/// The result of a job.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// The runs that have passed.
    pub tally: Tally,
    /// The run that has failed, if any.
    pub found: Option<Found>,
}

/// Returns the packed contents of a Go program's file.
pub(super) fn meter(language: Language, file: &[u8]) -> Answer {
    go::meter::read(file).map(|contents| pack(&contents)).map_err(|it| refusal(language, &it))
}

/// Does a packed job, and returns the packed reply. Returns `None` if the job is not valid.
pub(super) fn answer(job: &str) -> Option<String> {
    let Job { challenge, source, wasm, work, .. } = unpack(job)?;
    let challenge = Challenge::named(&challenge)?;
    let program = match wasm {
        Some(hash) => go::find(&hash).map(|_| Program::go(&hash))?,
        None => Program::new(&source),
    };
    program.check().ok()?;
    let mut reply = Reply::default();
    match work {
        Work::Try(subjects) => {
            for subject in subjects {
                // A stored link that cannot be read any more is left out.
                let Some(run) = run(challenge, &program, &subject) else { continue };
                if let Some(failure) = run.failure {
                    reply.found = Some(found(subject, run.faults, &failure));
                    break;
                }
                let (seeds, faults) = (u64::from(subject.seed().is_some()), run.faults as u64);
                reply.tally += Tally { earlier: 1 - seeds, seeds, faults, steps: run.steps };
            }
        }
        Work::Shorten(subject) => {
            let run = run(challenge, &program, &subject)?;
            reply.found = Some(found(subject, run.faults, &run.failure?.shortest()));
        }
        Work::Reduce(Found { subject, moves, link, .. }) => {
            reply.found = Some(found(subject, moves, &Failure::of(trial(&link)?)?.reduced()));
        }
    }
    Some(pack(&reply))
}

fn run(challenge: Challenge, program: &Program, subject: &Subject) -> Option<Attempt> {
    match subject {
        Subject::Seed(seed) => Some(attempt(challenge, program, *seed)),
        Subject::InPart(seed) => program.wasm.is_some().then(|| attempt_part(program, *seed)),
        Subject::Earlier(link) => {
            let trial = trial(link)?;
            (Challenge::of(&trial.config)? == challenge).then(|| attempt_again(&trial, program))?
        }
    }
}

fn trial(link: &str) -> Option<Trial> {
    let Scenario { config, seed, choices, cursor, .. } = Scenario::decode(link).ok()?;
    Some(Trial { config, seed, choices, end: cursor?.at })
}

fn found(subject: Subject, moves: usize, failure: &Failure) -> Found {
    let mut scenario = Scenario::of_trial(&failure.trial);
    let link = scenario.encode();
    scenario.digest = None;
    // A Go program stands in a link only by its hash, and a part needs one.
    let config = scenario.config.declared_mut();
    if let Some(config) = config.filter(|_| failure.trial.config.go_hash().is_none()) {
        config.program = Some(Program::new(""));
    }
    let moves_left = failure.trial.choices.len();
    Found { subject, moves, moves_left, link, bare_link: scenario.encode() }
}
