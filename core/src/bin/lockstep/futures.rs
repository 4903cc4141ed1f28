//! What the commands about futures share: their options, their threads, and their two outputs.
//!
//! - `odds`: from when on was it lost?
//! - `tally`: what can happen from here?
//! - `fear`: what could go wrong from here?
//! - `text`: all of that for people.

pub(super) mod fear;
pub(super) mod odds;
mod tally;
mod text;

use std::io::{self, Write};
use std::ops::Range;
use std::panic::resume_unwind;
use std::thread;

use lexopt::{Parser, ValueExt};
use lockstep_core::analysis::futures::{Future, Outcome};
use lockstep_core::lab::Session;
use lockstep_core::lab::faults::{Families, Family};
use lockstep_core::scenario::Scenario;
use serde_json::Value;

use super::{Failure, refused, say, terminal};

/// For how many steps there can be random faults.
const MAX_TROUBLE: u64 = 100_000;

/// How results are printed.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Output {
    /// A JSON object a line.
    #[default]
    Json,
    /// Sentences.
    Text,
}

impl Output {
    fn say(self, line: &Value) -> io::Result<()> {
        match self {
            Self::Json => say(line),
            Self::Text => writeln!(terminal::output(), "{}", text::of(line)),
        }
    }
}

/// The threads that play the futures of a run.
struct Threads {
    /// The run as a link. A run cannot leave its thread, so each thread plays its own.
    link: String,
    jobs: u64,
}

impl Threads {
    fn new(session: &Session, jobs: usize) -> Result<Self, Failure> {
        let link = Scenario::of_branch(session).encode();
        Scenario::decode(&link).map_err(|problem| Failure::Input(problem.to_string()))?;
        Ok(Self { link, jobs: jobs as u64 })
    }

    /// Gives each thread a stretch of the seeds. What they find comes in the order of the seeds.
    fn share<T: Send>(
        &self,
        seeds: Range<u64>,
        work: impl Fn(&Session, Range<u64>) -> T + Sync,
    ) -> Vec<T> {
        let edge = |nth: u64| seeds.start + (seeds.end - seeds.start) * nth / self.jobs;
        let stretches = (0..self.jobs).map(|nth| edge(nth)..edge(nth + 1));
        let play = &|stretch| {
            let mut session = Scenario::decode(&self.link).expect("it was read before").open();
            while !session.work(u64::MAX) {}
            work(&session, stretch)
        };
        thread::scope(|scope| {
            let stretches = stretches.filter(|stretch| !stretch.is_empty());
            let all: Vec<_> = stretches.map(|stretch| scope.spawn(move || play(stretch))).collect();
            all.into_iter().map(|one| one.join().unwrap_or_else(|it| resume_unwind(it))).collect()
        })
    }
}

/// The link to a future, beside its run. `None`: together they are more than a link can hold.
fn link(scenario: &Scenario, future: Future, name: &str) -> Option<String> {
    let whole = scenario.with_future(future, name);
    whole.check().is_ok().then(|| format!("#{}", whole.encode()))
}

/// For how many steps there are random faults.
pub(super) fn trouble(option: &str, parser: &mut Parser) -> Result<u64, Failure> {
    let steps = parser.value()?.parse()?;
    let wrong = format!("{option}: random faults last for at most {MAX_TROUBLE} steps");
    if steps <= MAX_TROUBLE { Ok(steps) } else { Err(Failure::Input(wrong)) }
}

/// The faults that `--faults` allows.
pub(super) fn families(parser: &mut Parser) -> Result<Families, Failure> {
    let family = |name: &str| {
        Family::ALL.into_iter().find(|family| family.name() == name).ok_or_else(|| {
            let known = Family::ALL.map(Family::name).join(", ");
            Failure::Input(format!("--faults: unknown fault {name:?}; possible: {known}, or none"))
        })
    };
    let names = parser.value()?.string()?;
    names.split(',').map(str::trim).filter(|name| *name != "none").map(family).collect()
}

/// What is counted: what somebody says after `--of`.
fn outcome(scenario: &Scenario, text: Option<&str>) -> Result<Outcome, Failure> {
    let text = text.ok_or_else(|| {
        Failure::Input("--of is missing; give a goal, such as --of failure".to_owned())
    })?;
    scenario.scope().closed().outcome(text).map_err(refused("--of"))
}
