//! `lockstep challenge`: tests a JavaScript node in random runs, and prints the first that fails.

use std::fmt::Display;
use std::num::{NonZeroU8, NonZeroU64};
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use lexopt::{Arg, Parser, ValueExt};
use lockstep_core::encoding;
use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use lockstep_core::labs::code::search::{self, DEFAULT_RUNS};
use lockstep_core::marking::{CodeTest, challenge_named};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::json::LONGEST_FILE;
use serde_json::{Value, json};

use super::{Failure, HINT, cores, load_engine, print, read_file, say, terminal};

pub(super) fn run(mut parser: Parser) -> Result<ExitCode, Failure> {
    let (mut first_seed, mut runs, mut jobs) = (0, DEFAULT_RUNS, cores());
    let (mut arguments, mut is_json, mut wants_starter) = (Vec::new(), false, false);
    while let Some(option) = parser.next()? {
        match option {
            Arg::Long("from") => first_seed = seed(&mut parser)?,
            Arg::Long("seeds") => runs = run_count(&mut parser)?,
            Arg::Long("jobs") => jobs = parser.value()?.parse::<NonZeroU8>()?.get().into(),
            Arg::Long("json") => is_json = true,
            Arg::Long("starter") => wants_starter = true,
            Arg::Value(value) if arguments.len() < 2 => arguments.push(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let Some((name, file)) = arguments.split_first() else {
        let names = Challenge::NAMES.join(", ");
        return Err(Failure::Input(format!("challenge: missing NAME, which is one of {names}")));
    };
    let test = CodeTest { challenge: named(name)?, first_seed, runs };
    let program = match (file, wants_starter) {
        ([], true) => return print(test.challenge.starter()),
        ([file], false) => read_program(file)?,
        (_, true) => return Err(Failure::Input("--starter takes no FILE.js".to_owned())),
        (_, false) => return Err(Failure::Input(format!("challenge: missing FILE.js; {HINT}"))),
    };
    load_engine()?;
    let failure = first_failure(&test, &program, jobs, "testing").map(|failure| {
        terminal::progress(format_args!("seed {} fails; shrinking its run", failure.seed));
        failure.shrunk()
    });
    terminal::progress("");
    if is_json {
        say(&result_json(&test, failure.as_ref()))?;
    } else {
        print(&result_text(&test, failure.as_ref()))?;
    }
    Ok(if failure.is_none() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the challenge that an argument names.
pub(super) fn named(name: &str) -> Result<Challenge, Failure> {
    challenge_named(name).map_err(|problem| Failure::Input(problem.to_string()))
}

/// Parses the value of `--from`.
pub(super) fn seed(parser: &mut Parser) -> Result<u64, Failure> {
    let wrong = |_| Failure::Input(format!("--from: must be a number from 0 to {}", u64::MAX));
    parser.value()?.parse().map_err(wrong)
}

/// Parses the value of `--seeds`. A test without runs would pass any code.
pub(super) fn run_count(parser: &mut Parser) -> Result<u64, Failure> {
    let wrong = |_| Failure::Input("--seeds: must be a whole number of 1 or more".to_owned());
    parser.value()?.parse().map(NonZeroU64::get).map_err(wrong)
}

fn read_program(file: &str) -> Result<Program, Failure> {
    let in_file = |problem: &dyn Display| Failure::Input(format!("{file}: {problem}"));
    let too_long = || in_file(&format_args!("the code has more than {} bytes", Program::MAX_BYTES));
    let bytes = read_file(file).map_err(|error| in_file(&error))?;
    if bytes.len() > LONGEST_FILE {
        return Err(too_long());
    }
    let source = encoding::decode(bytes).map_err(|problem| in_file(&problem))?;
    if source.contains('\0') {
        return Err(in_file(&"this is not text; save the file as UTF-8"));
    }
    let program = Program::new(&source);
    program.check().map_err(|_| too_long())?;
    Ok(program)
}

/// Makes the test's runs on up to `jobs` threads, and returns the first in seed order that fails.
/// A terminal shows the progress after `label`.
pub(super) fn first_failure(
    test: &CodeTest,
    program: &Program,
    jobs: usize,
    label: &str,
) -> Option<search::Failure> {
    // Runs start in order and are never abandoned, so all before the lowest failing one are made.
    let (next, end) = (AtomicU64::new(0), AtomicU64::new(test.runs));
    let work = || {
        let runs = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        for run in runs.take_while(|run| *run < end.load(Ordering::Relaxed)) {
            terminal::progress(format_args!("{label}: run {} of {}", run + 1, test.runs));
            if test.first_failure(program, run..run + 1).is_some() {
                end.fetch_min(run, Ordering::Relaxed);
            }
        }
    };
    thread::scope(|scope| (0..test.runs).take(jobs).for_each(|_| _ = scope.spawn(work)));
    // A failure cannot leave its thread, so its run is made again.
    test.first_failure(program, end.into_inner()..test.runs)
}

/// Describes the runs of a test, such as `300 runs of echo from seed 0`.
pub(super) fn description(test: &CodeTest) -> String {
    let CodeTest { challenge, first_seed, runs } = *test;
    let plural = if runs == 1 { "" } else { "s" };
    format!("{runs} run{plural} of {} from seed {first_seed}", challenge.name())
}

fn link(failure: &search::Failure) -> String {
    format!("#{}", Scenario::of_trial(&failure.trial).encode())
}

fn result_text(test: &CodeTest, failure: Option<&search::Failure>) -> String {
    let Some(failure) = failure else {
        return format!(
            "passed: no check failed in {}, with random faults.\n\
             This is no proof: another seed may find a bug.\n",
            description(test)
        );
    };
    format!(
        "failed: {} in {} with seed {}.\n{}\n{}\n",
        failure.violation.check.name(),
        test.challenge.name(),
        failure.seed,
        // The code writes parts of the sentence, and must not add lines to the result.
        failure.sentence().replace(char::is_control, " "),
        link(failure)
    )
}

fn result_json(test: &CodeTest, failure: Option<&search::Failure>) -> Value {
    json!({
        "type": "result",
        "challenge": test.challenge.name(),
        "from": test.first_seed,
        "seeds": test.runs,
        "passed": failure.is_none(),
        "failure": failure.map(|failure| json!({
            "seed": failure.seed,
            "check": failure.violation.check.name(),
            "finding": failure.sentence(),
            "time_us": failure.trial.end.time_us,
            "choices": failure.trial.choices.len(),
            "link": link(failure),
        })),
    })
}
