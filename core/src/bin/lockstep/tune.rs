//! `lockstep tune`: searches for better election timeouts, heartbeats and switches, and prints
//! the result.

mod json;
mod table;

use std::io::{self, IsTerminal};
use std::panic::resume_unwind;
use std::process::ExitCode;
use std::thread;

use lexopt::{Arg, Parser, ValueExt};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};
use lockstep_core::tuning::{
    Experiment, Job, Measurement, Options, Plan, Point, Search, example_run_with,
};

use super::{Failure, HINT, cores, print, read, say, time_of};

/// The largest budget, in steps.
const MAX_STEPS: u64 = 10_000_000_000;

pub(super) fn run(mut parser: Parser) -> Result<ExitCode, Failure> {
    let (mut argument, mut options, mut threads, mut is_json) =
        (None, Options::default(), cores(), false);
    while let Some(option) = parser.next()? {
        match option {
            Arg::Long("min-heartbeat") => {
                let time_us = time_of("--min-heartbeat", &parser.value()?.string()?)?;
                if !(MILLISECOND_US..=60 * SECOND_US).contains(&time_us) {
                    let wrong = "--min-heartbeat: must lie between 1ms and 60s";
                    return Err(Failure::Input(wrong.to_owned()));
                }
                options.min_heartbeat_us = Some(time_us);
            }
            Arg::Long("steps") => options.steps = parser.value()?.parse()?,
            Arg::Long("from") => options.first_seed = parser.value()?.parse()?,
            Arg::Long("jobs") => threads = parser.value()?.parse::<u8>()?.max(1).into(),
            Arg::Long("json") => is_json = true,
            Arg::Value(value) if argument.is_none() => argument = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    if !(1..=MAX_STEPS).contains(&options.steps) {
        return Err(Failure::Input(format!("--steps: must lie between 1 and {MAX_STEPS}")));
    }
    let argument =
        argument.ok_or_else(|| Failure::Input(format!("tune: missing FILE or LINK; {HINT}")))?;
    // A scenario cannot leave its thread, so each thread decodes this link.
    let link = read(&argument)?.encode();
    let scenario =
        Scenario::decode(&link).map_err(|problem| Failure::Input(problem.to_string()))?;
    let plan =
        Plan::new(&scenario, options).map_err(|why| Failure::Input(format!("tune: {why}")))?;

    let mut search = Search::new(plan.clone());
    let shows_progress = io::stderr().is_terminal();
    while !search.jobs().is_empty() {
        if shows_progress {
            eprint!("\rsearching: {} %", search.report().percent);
        }
        let batch = &search.jobs()[..search.jobs().len().min(4 * threads)];
        measure(&link, &plan, batch, threads).into_iter().for_each(|result| search.record(result));
    }
    if shows_progress {
        eprint!("\r{:20}\r", "");
    }
    if is_json {
        say(&json::result(&scenario, search.report()))?;
        return Ok(ExitCode::SUCCESS);
    }
    print(&table::table(&scenario, search.report()))
}

/// Runs jobs on threads, and returns their results in the order of the jobs.
fn measure(link: &str, plan: &Plan, jobs: &[Job], threads: usize) -> Vec<Measurement> {
    let work = |share: &[Job]| {
        let experiment = Experiment::new(&Scenario::decode(link).expect("it was read"), plan);
        share.iter().map(|job| experiment.measure(job)).collect::<Vec<_>>()
    };
    thread::scope(|scope| {
        let shares = jobs.chunks(jobs.len().div_ceil(threads));
        let all: Vec<_> = shares.map(|share| scope.spawn(|| work(share))).collect();
        all.into_iter().flat_map(|one| one.join().unwrap_or_else(|it| resume_unwind(it))).collect()
    })
}

/// Returns the link to a point's example run.
fn link(scenario: &Scenario, plan: &Plan, point: &Point) -> String {
    let run = example_run_with(scenario, plan, point.setting(), point.metrics().example);
    format!("#{}", run.encode())
}
