//! `lockstep challenge`: tests a user's node in random runs, and prints the first that fails.

use std::fmt::Display;
use std::num::{NonZeroU8, NonZeroU64};
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use clap::Args;
use lockstep_core::encoding;
use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::search::{self, Answers, DEFAULT_RUNS};
use lockstep_core::labs::code::{Challenge, go};
use lockstep_core::marking::{CodeTest, challenge_named};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::json::LONGEST_FILE;
use serde_json::{Value, json};

use crate::failure::Failure;
use crate::go::Binary;
use crate::help;
use crate::source::{load_engine, read_file};
use crate::terminal::{self, print, say};
use crate::values::cores;

/// The arguments of `lockstep challenge`.
#[derive(Args)]
#[command(override_usage = help::CHALLENGE_USAGE)]
pub(crate) struct Arguments {
    /// The challenge.
    #[arg(value_name = "NAME")]
    name: Option<String>,
    /// The node: its code in JavaScript, or a Go program as WebAssembly.
    #[arg(value_name = "FILE.js|FILE.wasm")]
    file: Option<String>,
    #[command(flatten)]
    options: Options,
    /// The version of the test and of its sandbox.
    #[arg(long, value_name = "N", value_parser = version)]
    #[arg(default_value_t = Program::NEWEST_SANDBOX)]
    test_version: u8,
    /// Print the code to start from.
    #[arg(long)]
    starter: bool,
}

// The options of a test, which `lockstep go` has too.
#[derive(Args)]
pub(crate) struct Options {
    /// The number of runs (default: 300, and 30 for Go).
    #[arg(long, value_name = "N", value_parser = run_count)]
    seeds: Option<u64>,
    /// The first seed.
    #[arg(long, value_name = "SEED", value_parser = seed, default_value_t = 0)]
    from: u64,
    /// The number of threads (default: one per core).
    #[arg(long, value_name = "N")]
    jobs: Option<NonZeroU8>,
    /// After a failure, also print the moments that lead to it.
    #[arg(long)]
    moments: bool,
    /// Report a failing run as it was found, without shrinking it.
    #[arg(long)]
    no_shrink: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let Arguments { name, file, options, test_version: sandbox, starter } = arguments;
    let Some(name) = name else {
        let names = Challenge::NAMES.join(", ");
        return Err(Failure::Input(format!("challenge: missing NAME, which is one of {names}")));
    };
    let challenge = named(&name)?;
    let file = match (file, starter) {
        (None, true) => return print(challenge.starter()),
        (Some(file), false) => file,
        (Some(_), true) => return Err(Failure::Input("--starter takes no FILE.js".to_owned())),
        (None, false) => {
            let message = "missing FILE.js; see `lockstep help challenge`";
            return Err(Failure::Input(message.to_owned()));
        }
    };
    let binary = Binary::is_named(&file).then(|| Binary::load(&file)).transpose()?;
    let program = match &binary {
        Some(binary) => Program { sandbox, ..binary.program() },
        None => Program { sandbox, ..read_program(&file)? },
    };
    if !program.has_known_sandbox() {
        return Err(Failure::Input(format!("--test-version: {sandbox} runs only JavaScript")));
    }
    if binary.is_none() {
        load_engine()?;
    }
    test(challenge, &program, binary.as_ref(), &options)
}

/// Tests a program, and prints the result. The failure of a `binary` is also saved beside it.
pub(crate) fn test(
    challenge: Challenge,
    program: &Program,
    binary: Option<&Binary>,
    options: &Options,
) -> Result<ExitCode, Failure> {
    let runs = options.seeds.unwrap_or(binary.map_or(DEFAULT_RUNS, |_| go::DEFAULT_RUNS));
    let test = CodeTest { challenge, first_seed: options.from, runs, version: program.sandbox };
    let jobs = options.jobs.map_or_else(cores, |jobs| jobs.get().into());
    let (answers, failure) = run_all(&test, program, jobs, "testing");
    let report = |failure: search::Failure| {
        let link = Scenario::of_trial(&failure.trial).encode();
        Report { file: binary.and_then(|it| it.save_with(&link)), link, failure }
    };
    let report = failure.map(|failure| {
        if options.no_shrink {
            return report(failure);
        }
        // Shrinking a Go program's run can take minutes, so the user need not wait for it.
        if let Some(file) = binary.and_then(|_| report(failure.clone()).file) {
            terminal::note(format_args!(
                "seed {} fails; {file} has its whole run, until that is shrunk",
                failure.seed
            ));
        }
        terminal::progress(format_args!("seed {} fails; shrinking its run", failure.seed));
        report(failure.shrunk())
    });
    let result = report.as_ref().map_or(Ok(answers), Err);
    if options.json {
        say(&result_json(&test, result))?;
    } else {
        let explained = result.err().filter(|_| options.moments);
        let moments = explained.map(|it| moments_text(&it.failure)).unwrap_or_default();
        print(&(result_text(&test, result.err()) + &moments))?;
    }
    Ok(if result.is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// A failure, with the ways to open it.
struct Report {
    failure: search::Failure,
    link: String,
    /// The file that holds the run and its Go program.
    file: Option<String>,
}

/// Parses the value of `--test-version`.
pub(super) fn version(text: &str) -> Result<u8, Failure> {
    let newest = Program::NEWEST_SANDBOX;
    let wrong = || Failure::Input(format!("--test-version: must be a number from 1 to {newest}"));
    text.parse().ok().filter(|version| (1..=newest).contains(version)).ok_or_else(wrong)
}

/// Returns the challenge that an argument names.
pub(super) fn named(name: &str) -> Result<Challenge, Failure> {
    challenge_named(name).map_err(|problem| Failure::Input(problem.to_string()))
}

/// Parses the value of `--from`.
pub(super) fn seed(text: &str) -> Result<u64, Failure> {
    let wrong = |_| Failure::Input(format!("--from: must be a number from 0 to {}", u64::MAX));
    text.parse().map_err(wrong)
}

/// Parses the value of `--seeds`. A test without runs would pass any code.
pub(super) fn run_count(text: &str) -> Result<u64, Failure> {
    let wrong = |_| Failure::Input("--seeds: must be a whole number of 1 or more".to_owned());
    text.parse().map(NonZeroU64::get).map_err(wrong)
}

fn read_program(file: &str) -> Result<Program, Failure> {
    let in_file = |problem: &dyn Display| Failure::Input(format!("{file}: {problem}"));
    let too_long = || in_file(&format_args!("the code has more than {} bytes", Program::MAX_BYTES));
    let bytes = read_file(file).map_err(|error| in_file(&error))?;
    if bytes.len() > LONGEST_FILE {
        return Err(too_long());
    }
    let program = Program::from_file(&bytes).ok_or_else(|| match encoding::decode(bytes) {
        Ok(_) => in_file(&"this is not text; save the file as UTF-8"),
        Err(problem) => in_file(&problem),
    })?;
    program.check().map_err(|_| too_long())?;
    Ok(program)
}

/// Makes the test's runs on up to `jobs` threads, and returns their work under faults and the
/// first in seed order that fails. A terminal shows the progress after `label`.
pub(super) fn run_all(
    test: &CodeTest,
    program: &Program,
    jobs: usize,
    label: &str,
) -> (Answers, Option<search::Failure>) {
    // Runs start in order and are never abandoned, so all before the lowest failing one are made.
    let (next, end) = (AtomicU64::new(0), AtomicU64::new(test.runs));
    let answers = Mutex::new(Answers::default());
    let work = || {
        let runs = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        for run in runs.take_while(|run| *run < end.load(Ordering::Relaxed)) {
            terminal::progress(format_args!("{label}: run {} of {}", run + 1, test.runs));
            match test.run(program, run..run + 1) {
                Ok(own) => *answers.lock().expect("no thread panics") += own,
                Err(_) => _ = end.fetch_min(run, Ordering::Relaxed),
            }
        }
    };
    thread::scope(|scope| (0..test.runs).take(jobs).for_each(|_| _ = scope.spawn(work)));
    // A failure cannot leave its thread, so its run is made again.
    let failure = test.first_failure(program, end.into_inner()..test.runs);
    (answers.into_inner().expect("no thread panics"), failure)
}

/// Describes the runs of a test, such as `300 runs of echo from seed 0`.
pub(super) fn description(test: &CodeTest) -> String {
    let CodeTest { challenge, first_seed, runs, .. } = *test;
    let plural = if runs == 1 { "" } else { "s" };
    format!("{runs} run{plural} of {} from seed {first_seed}", challenge.name())
}

fn result_text(test: &CodeTest, report: Option<&Report>) -> String {
    let Some(Report { failure, link, file }) = report else {
        return format!(
            "passed: no check failed in {}, with random faults.\n\
             This is no proof: another seed may find a bug.\n",
            description(test)
        );
    };
    let saved = file.as_ref().map(|file| format!("To see the run, drop {file} on the page.\n"));
    format!(
        "failed: {} in {} with seed {}.\n{}\n#{link}\n{}",
        failure.violation.check.name(),
        test.challenge.name(),
        failure.seed,
        // The code writes parts of the sentence, and must not add lines to the result.
        failure.sentence().replace(char::is_control, " "),
        saved.unwrap_or_default()
    )
}

/// Lists the lines of each of a failure's moments.
fn moments(failure: &search::Failure) -> Vec<Vec<String>> {
    failure.moments().iter().map(|moment| moment.lines(failure.trial.config.names())).collect()
}

fn moments_text(failure: &search::Failure) -> String {
    let text = |(number, lines): (usize, Vec<String>)| {
        let lines = Vec::from_iter(lines.iter().map(|it| it.replace(char::is_control, " ")));
        format!("{number}. {}\n", lines.join("\n   "))
    };
    (1..).zip(moments(failure)).map(text).collect()
}

fn result_json(test: &CodeTest, result: Result<Answers, &Report>) -> Value {
    let failure = result.err();
    json!({
        "type": "result",
        "challenge": test.challenge.name(),
        "from": test.first_seed,
        "seeds": test.runs,
        "test_version": test.version,
        "under_faults": result.ok(),
        "passed": failure.is_none(),
        "failure": failure.map(|Report { failure, link, file }| json!({
            "seed": failure.seed,
            "check": failure.violation.check.name(),
            "finding": failure.sentence(),
            "time_us": failure.trial.end.time_us,
            "choices": failure.trial.choices.len(),
            "link": format!("#{link}"),
            "file": file,
            "moments": moments(failure),
        })),
    })
}
