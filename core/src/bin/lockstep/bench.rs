//! `lockstep bench`: measures the benchmarks of `docs/figures.md`, as medians of five runs.

use std::io::{self, Write};
use std::process::ExitCode;
use std::time::Instant;

use clap::Args;
use lockstep_core::bench;
use lockstep_core::bench::elections::{ELECTIONS, PUBLISHED, Published, times_us};
use lockstep_core::bench::locks::{PHASES, SIZES, Work};
use lockstep_core::lab::Lab;
use lockstep_core::labs::cache::checks::exhaustive::Report;
use lockstep_core::labs::queue::protocol::ring::Placement;
use lockstep_core::raft::setting::SettingValues;
use lockstep_core::sim::time::MILLISECOND_US;

use crate::failure::Failure;
use crate::random::lab_of;
use crate::terminal;

const RUNS: usize = 5;
const STEPS: u64 = 1_000_000;
const SEEKS: u64 = 1_000;
/// The kernel's performance target, in steps per second.
const TARGET: f64 = 3_000_000.0;

/// The arguments of `lockstep bench`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// The lab to run with --steps (default: raft).
    #[arg(long, value_parser = lab_of)]
    lab: Option<Lab>,
    /// Only run this many steps.
    #[arg(long, value_name = "N")]
    steps: Option<u64>,
    /// Only commit this many commands on five Raft servers.
    #[arg(long, value_name = "N")]
    commits: Option<u64>,
    /// Run the workload without checks.
    #[arg(long)]
    no_checks: bool,
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let Arguments { lab, steps, commits, no_checks } = arguments;
    let (checks, mut output) = (!no_checks, terminal::output());
    // Printing the digest keeps the compiler from optimising the work away.
    match (steps, commits) {
        (Some(steps), None) => {
            let world = bench::steps(lab.unwrap_or(Lab::Raft), steps, checks);
            writeln!(output, "{} steps, digest {:016x}", world.steps(), world.digest().value())?;
        }
        (None, Some(commits)) if lab.is_none_or(|lab| lab == Lab::Raft) => {
            let world = bench::commits(commits, SettingValues::default(), checks);
            writeln!(output, "{commits} commits, digest {:016x}", world.digest().value())?;
        }
        (None, None) if lab.is_none() && checks => measure()?,
        (None, None) => {
            let reason = "--lab and --no-checks require --steps or --commits";
            return Err(Failure::Input(reason.to_owned()));
        }
        (Some(_), Some(_)) => {
            return Err(Failure::Input("--steps and --commits cannot be used together".to_owned()));
        }
        (None, Some(_)) => {
            return Err(Failure::Input("--commits requires the raft lab".to_owned()));
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Runs all benchmarks.
fn measure() -> io::Result<()> {
    let mut output = terminal::output();
    writeln!(output, "native, medians of {RUNS}: five servers, two clients under load")?;
    // Alternate the workloads, so that noise on the machine affects them equally.
    let mut with_checks = Vec::new();
    let mut without_checks = Vec::new();
    let mut full = Vec::new();
    for _ in 0..RUNS {
        with_checks.push(steps_a_second(bench::steps_with_checks));
        without_checks.push(steps_a_second(bench::steps_without_checks));
        full.push(steps_a_second(bench::full_steps_with_checks));
    }
    let (with_checks, without_checks) = (median(with_checks), median(without_checks));
    let full = median(full);
    writeln!(output, "steps a second, checks on   {:>12.0}", with_checks)?;
    writeln!(output, "steps a second, checks off  {:>12.0}", without_checks)?;
    writeln!(output, "checks on / off             {:>12.2}", with_checks / without_checks)?;
    writeln!(output, "checks on / target of 3 M   {:>12.2}", with_checks / TARGET)?;
    writeln!(output, "the same with all settings  {:>12.0}", full)?;
    writeln!(output, "all settings / target of 3 M{:>12.2}", full / TARGET)?;
    let mut session = bench::long_run();
    let mut seeks_ms: Vec<f64> = (0..SEEKS)
        .map(|number| {
            let start = Instant::now();
            bench::seek(&mut session, number);
            start.elapsed().as_secs_f64() * 1_000.0
        })
        .collect();
    seeks_ms.sort_by(f64::total_cmp);
    let at = |share: f64| {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "an index")]
        let place = ((seeks_ms.len() - 1) as f64 * share) as usize;
        seeks_ms[place]
    };
    writeln!(output, "seek in a million steps, median {:>8.2} ms", at(0.5))?;
    writeln!(output, "seek in a million steps, p99    {:>8.2} ms", at(0.99))?;
    drop(session);
    elections(&mut output)?;
    detectors(&mut output)?;
    locks(&mut output)?;
    caches(&mut output)?;
    queues(&mut output, with_checks)?;
    declared_labs(&mut output, with_checks)
}

/// Measures each declared lab's steps per second, and compares them with Raft's.
fn declared_labs(output: &mut impl Write, of_raft: f64) -> io::Result<()> {
    for lab in Lab::with_protocol().filter(|lab| lab.manifest().is_some()) {
        let work = |steps| bench::steps(lab, steps, true).digest().value();
        let with_checks = median((0..RUNS).map(|_| steps_a_second(work)).collect());
        let servers = bench::workload(lab).servers;
        writeln!(output, "{}: {servers} servers under load", lab.name())?;
        writeln!(output, "steps a second, checks on   {with_checks:>12.0}")?;
        writeln!(output, "checks on / Raft's          {:>12.2}", with_checks / of_raft)?;
    }
    Ok(())
}

/// Measures how long Raft has no leader, in simulated time, and prints the published values too.
fn elections(output: &mut impl Write) -> io::Result<()> {
    writeln!(
        output,
        "elections of Raft, five servers, 30 to 40 ms apart (dissertation, section 9.4)"
    )?;
    for Published { down, mean_us, most_us } in PUBLISHED {
        let times_us = times_us(down, ELECTIONS);
        let measured_us = times_us.iter().sum::<u64>() / ELECTIONS;
        let longest_us = times_us[times_us.len() * 999 / 1_000];
        writeln!(
            output,
            "{down} down: new leader after {} ms, published {}; 99.9 % within {} ms, published {}",
            measured_us / MILLISECOND_US,
            mean_us / MILLISECOND_US,
            longest_us / MILLISECOND_US,
            most_us / MILLISECOND_US,
        )?;
    }
    Ok(())
}

/// Measures the queue's steps per second, its cost per message and the balance of its ring.
fn queues(output: &mut impl Write, of_raft: f64) -> io::Result<()> {
    writeln!(output, "the queue: five brokers, four producers, four consumers")?;
    let (mut with_checks, mut without_checks) = (Vec::new(), Vec::new());
    for _ in 0..RUNS {
        with_checks.push(steps_a_second(bench::queues::steps_with_checks));
        without_checks.push(steps_a_second(bench::queues::steps_without_checks));
    }
    let (with_checks, without_checks) = (median(with_checks), median(without_checks));
    writeln!(output, "steps a second, checks on   {with_checks:>12.0}")?;
    writeln!(output, "steps a second, checks off  {without_checks:>12.0}")?;
    writeln!(output, "checks on / Raft's          {:>12.2}", with_checks / of_raft)?;
    for messages in bench::queues::SIZES {
        let start = Instant::now();
        let steps = bench::queues::work_off(messages);
        let cost_us = start.elapsed().as_secs_f64() * 1e6 / f64::from(messages);
        let steps = steps as f64 / f64::from(messages);
        writeln!(output, "{messages:>7} messages wait: {cost_us:>7.1} us, {steps:.0} steps each")?;
    }
    for points in bench::queues::POINTS {
        let uneven = deviation(&bench::queues::shares(points));
        writeln!(output, "{points:>5} points a node: standard deviation {uneven:.4} of the mean")?;
    }
    for placement in Placement::ALL {
        let (name, moved) = (placement.name(), f64::from(bench::queues::moved(placement)) / 10.0);
        writeln!(output, "from 4 to 5 brokers, {name:<8} {moved:>5.1} % of the messages move")?;
    }
    Ok(())
}

/// Returns the relative standard deviation of shares whose mean is one million.
fn deviation(shares: &[u64]) -> f64 {
    let squares = shares.iter().map(|share| (*share as f64 / 1e6 - 1.0).powi(2));
    (squares.sum::<f64>() / shares.len() as f64).sqrt()
}

/// Measures the cache lab's steps per second, and the speed of its exhaustive search.
fn caches(output: &mut impl Write) -> io::Result<()> {
    writeln!(output, "the cache: eight caches, two homes, a Zipf workload")?;
    let (mut with_checks, mut without_checks) = (Vec::new(), Vec::new());
    for _ in 0..RUNS {
        with_checks.push(steps_a_second(bench::caches::steps_with_checks));
        without_checks.push(steps_a_second(bench::caches::steps_without_checks));
    }
    let (with_checks, without_checks) = (median(with_checks), median(without_checks));
    writeln!(output, "steps a second, checks on   {with_checks:>12.0}")?;
    writeln!(output, "steps a second, checks off  {without_checks:>12.0}")?;
    writeln!(output, "checks on / off             {:>12.2}", with_checks / without_checks)?;
    writeln!(output, "checks on / target of 3 M   {:>12.2}", with_checks / TARGET)?;
    writeln!(output, "every interleaving of small caches, two values a line")?;
    for (name, model) in bench::caches::small_caches() {
        let start = Instant::now();
        let report = bench::caches::every_interleaving(&model);
        let seconds = start.elapsed().as_secs_f64();
        let verdict = if report.violation.is_none() { "nothing wrong" } else { "wrong" };
        let rate = f64::from(report.states) / seconds;
        let Report { states, transitions, depth, .. } = report;
        writeln!(
            output,
            "{name:<30} {states:>8} states, {transitions:>9} transitions, depth {depth:>3}, \
             {verdict}: {rate:.0} states/s"
        )?;
    }
    Ok(())
}

/// Measures the failure detectors, and prints the published or computed values too.
fn detectors(output: &mut impl Write) -> io::Result<()> {
    use bench::detectors::{between_mistakes_ms, first_detection, mistakes_by_loss};
    writeln!(output, "failure detectors: as published or computed from formulas, and as measured")?;
    for (nodes, published) in [(5, 1.46), (8, 1.51)] {
        let periods = first_detection(nodes, 2_000) as f64 / 1_000.0;
        writeln!(
            output,
            "SWIM, {nodes} nodes, periods until a crash is noticed  {published:>8.2} {periods:>8.2}"
        )?;
    }
    for (bound_ms, published) in [(150, 1.1), (250, 11.0), (350, 111.0)] {
        let seconds = between_mistakes_ms(bound_ms, 10) as f64 / 1_000.0;
        writeln!(
            output,
            "found within {bound_ms} ms, seconds between mistakes  {published:>8.1} {seconds:>8.1}"
        )?;
    }
    for (per_mille, published) in [(5, 180), (10, 355), (20, 645), (30, 350), (40, 85), (50, 90)] {
        let mistakes = mistakes_by_loss(per_mille);
        let percent = per_mille as f64 / 10.0;
        writeln!(
            output,
            "φ 8, {percent:>3} % of heartbeats lost, mistakes an hour  {published:>8} {mistakes:>8}"
        )?;
    }
    Ok(())
}

/// Measures the lock table's cost per client, and how it grows with the number of clients.
fn locks(output: &mut impl Write) -> io::Result<()> {
    writeln!(output, "lock table alone, microseconds per client, by number of clients")?;
    let sizes = SIZES.map(|size| format!("{size:>8}")).join("");
    writeln!(output, "{:<32}{sizes}  last / first", "")?;
    let costs: Vec<[f64; PHASES.len()]> = SIZES.into_iter().map(lock_costs).collect();
    for (phase, (name, _)) in PHASES.iter().enumerate() {
        write!(output, "{name:<32}")?;
        for cost in &costs {
            write!(output, "{:>8.2}", cost[phase])?;
        }
        let (least, most) = (costs[0][phase], costs[costs.len() - 1][phase]);
        writeln!(output, "{:>14.2}", most / least)?;
    }
    Ok(())
}

/// Returns each phase's median cost per client, in microseconds.
fn lock_costs(clients: u32) -> [f64; PHASES.len()] {
    // Use more tables for fewer clients, so that every size does the same total work.
    let tables = SIZES.into_iter().max().unwrap_or(clients) / clients;
    let mut costs = [const { Vec::new() }; PHASES.len()];
    for _ in 0..RUNS {
        let mut works: Vec<Work> = (0..tables).map(|_| Work::new(clients)).collect();
        for ((_, phase), costs) in PHASES.into_iter().zip(&mut costs) {
            let start = Instant::now();
            works.iter_mut().for_each(phase);
            costs.push(start.elapsed().as_secs_f64() * 1e6 / f64::from(tables * clients));
        }
    }
    costs.map(median)
}

fn steps_a_second(work: impl Fn(u64) -> u64) -> f64 {
    let start = Instant::now();
    std::hint::black_box(work(STEPS));
    STEPS as f64 / start.elapsed().as_secs_f64()
}

fn median(mut figures: Vec<f64>) -> f64 {
    figures.sort_by(f64::total_cmp);
    figures[figures.len() / 2]
}
