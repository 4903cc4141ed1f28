//! Homework in code: a student's hand-in, the lecturer's test, and its result.
//!
//! Only the code is taken from a link. The challenge, the configuration and the seeds are the
//! lecturer's, so a student cannot choose easy runs.

use std::ops::Range;

use lockstep_code::Challenge;
use lockstep_code::search::{Answers, Failure, attempt};
use lockstep_course::exercise::{Difference, Objection};
use lockstep_framework::format::word::{instead, meant, shortened};
use lockstep_framework::lab::declared::Program;
use lockstep_kernel::digest::Digest;
use lockstep_scenario::exercise::HandIn;
use lockstep_scenario::{ErrorKind, InputError, Scenario};
use serde::{Deserialize, Serialize};

use super::Judgement;

/// The runs that a program has to pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodeTest {
    /// The challenge.
    pub challenge: Challenge,
    /// The seed of the first run. Each further run has the next one.
    pub first_seed: u64,
    /// The number of runs.
    pub runs: u64,
    /// The version of the test and of its sandbox, from 1 to [`Program::NEWEST_SANDBOX`].
    pub version: u8,
}

/// The result of testing one link's code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeJudgement {
    /// The first run that fails, if one does.
    pub failure: Option<FailedRun>,
    /// The link of that run, or else of the code on a good network. It has no `#`.
    pub run: String,
    /// The challenge that the hand-in names, if it is neither the test's nor the blank one.
    pub other_challenge: Option<String>,
    /// The work under faults in all runs, if they have passed.
    pub answers: Option<Answers>,
    /// Whether the code passes an old version of the test and fails a newer, with equal seeds.
    pub passes_only_old_test: bool,
    /// A hash of the code without its white space; `None` for the unchanged starter.
    pub(super) fingerprint: Option<u64>,
}

/// The facts of a run that fails. Its sentences hold text from the student's code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailedRun {
    /// The seed.
    pub seed: u64,
    /// The name of the check that fails.
    pub check: String,
    /// The finding, in English.
    pub sentence: String,
    /// The finding in another language, if the caller has added it.
    pub translation: Option<String>,
}

/// Returns the challenge that a user means.
///
/// # Errors
/// If there is none. The problem offers the nearest names.
pub fn challenge_named(name: &str) -> Result<Challenge, InputError> {
    meant(name, &Challenge::NAMES).map(|index| Challenge::ALL[index]).ok_or_else(|| {
        let unknown = InputError::new("challenge", ErrorKind::NoSuchName(shortened(name)));
        unknown.instead(instead(name, &Challenge::NAMES))
    })
}

/// Returns the scenario with which a student hands in a program.
#[must_use]
pub fn code_hand_in(challenge: Challenge, program: Program, hand_in: HandIn) -> Scenario {
    let hand_in = Some(Box::new(hand_in));
    Scenario { config: challenge.config(program), hand_in, ..Scenario::default() }
}

/// Returns the code in a link, for today's sandbox.
#[must_use]
pub fn linked_program(link: &str) -> Option<Program> {
    let config = Scenario::decode(link).ok()?.config;
    // A link has only the hash of a Go program.
    Some(Program::new(&config.program().filter(|it| it.wasm.is_none())?.source))
}

impl CodeTest {
    /// Creates a test of the newest version.
    #[must_use]
    pub const fn new(challenge: Challenge, first_seed: u64, runs: u64) -> Self {
        Self { challenge, first_seed, runs, version: Program::NEWEST_SANDBOX }
    }

    /// Returns another version of the test, if its result can show that code which has `passed`
    /// or failed this one passes only an old one.
    #[must_use]
    pub fn counterpart(&self, passed: bool) -> Option<Self> {
        let version = if passed { Program::NEWEST_SANDBOX } else { 1 };
        (version != self.version).then_some(Self { version, ..*self })
    }

    /// Makes the runs with these numbers, until one fails. Returns their work under faults.
    ///
    /// # Errors
    /// The first run that fails.
    ///
    /// # Panics
    /// If the program has not passed [`Program::check`], or the version is unknown.
    pub fn run(&self, program: &Program, runs: Range<u64>) -> Result<Answers, Box<Failure>> {
        let program = Program { sandbox: self.version, ..program.clone() };
        let mut answers = Answers::default();
        for run in runs {
            let attempt = attempt(self.challenge, &program, self.seed(run));
            attempt.failure.map_or(Ok(()), |failure| Err(Box::new(failure)))?;
            answers += attempt.answers;
        }
        Ok(answers)
    }

    /// Returns the seed of the run with this number, counted from 0.
    #[must_use]
    pub const fn seed(&self, run: u64) -> u64 {
        self.first_seed.wrapping_add(run)
    }

    /// Makes the runs with these numbers, until one fails.
    ///
    /// # Panics
    /// If the program has not passed [`Program::check`].
    #[must_use]
    pub fn first_failure(&self, program: &Program, runs: Range<u64>) -> Option<Failure> {
        self.run(program, runs).err().map(|failure| *failure)
    }

    /// Judges a link, given the first failure of [its program](linked_program) in all runs. The
    /// failure is not shrunk, since that can take longer than the test.
    #[must_use]
    pub fn judgement(&self, link: &str, failure: Option<&Failure>) -> Judgement {
        let named = Scenario::decode(link).ok().and_then(|it| Challenge::of(&it.config));
        let other = named.filter(|named| ![self.challenge, Challenge::Blank].contains(named));
        let program = linked_program(link).map(|it| Program { sandbox: self.version, ..it });
        let code = program.map(|program| CodeJudgement {
            answers: None,
            passes_only_old_test: false,
            fingerprint: Some(fingerprint(&program.source))
                .filter(|own| *own != fingerprint(self.challenge.starter())),
            other_challenge: other.map(|other| other.name().to_owned()),
            failure: failure.map(FailedRun::new),
            run: match failure {
                Some(failure) => Scenario::of_trial(&failure.trial),
                None => Scenario { config: self.challenge.config(program), ..Scenario::default() },
            }
            .encode(),
        });
        let objection = code.is_none().then_some(Objection::Differs(Difference::Lab));
        Judgement { objection, code, ..Judgement::default() }
    }
}

impl FailedRun {
    fn new(failure: &Failure) -> Self {
        Self {
            seed: failure.seed,
            check: failure.violation.check.name().to_owned(),
            sentence: failure.sentence(),
            translation: None,
        }
    }
}

fn fingerprint(source: &str) -> u64 {
    let mut digest = Digest::new();
    digest.text(&source.replace(char::is_whitespace, ""));
    digest.value()
}
