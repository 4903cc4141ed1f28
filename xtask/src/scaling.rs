//! `cargo xtask bench --scaling`: how the command line's cost grows with the length of a run.
//!
//! Runs each command on each scenario of `tests/scaling`, at two lengths, and `run` also with a
//! crash in the middle. It reports CPU time and peak resident memory as GNU `time` measures them,
//! since a busy machine changes those far less than the wall clock.
//! Output is discarded. A missed target is marked, but is not an error.
//!
//! Other load on the machine changes a ratio by up to a third.
//!
//! Row `cargo xtask bench --scaling` of `measurements`: In the tests' build, a `run` of 3,000 s
//! takes 348 MB for `paxos` and 221 MB for `pbft` (target: 400 MB). `quorums` has not been
//! measured.
//! Row `cargo xtask bench --scaling` of `measurements`: A crash of 10 s makes a `run` of 300 s take
//! 0.5 to 1.07 times as long (target: 2).
//! Row `lockstep run` of `measurements`: The queue with three producers takes about 10 times as
//! long for 3,000 s as for 300 s (target: 13).

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use crate::command_line::Build;
use crate::shell::{command, find, root, timed};

/// The lengths of the short and the long run, in simulated seconds.
const SHORT_S: u32 = 300;
const LONG_S: u32 = 3_000;
/// The target for the long run's CPU time, as a multiple of the short run's.
const MAX_RATIO: f64 = 13.0;
/// The target for the CPU time of a run with a crash, as a multiple of that without.
const MAX_CRASH_RATIO: f64 = 2.0;
/// The peak memory that the long run must stay below.
const MAX_MEMORY_MB: f64 = 400.0;
/// The number of times that the short run is made. The median counts.
const SHORT_ROUNDS: usize = 3;
/// The least CPU time that gives a ratio: `time` counts in hundredths of a second.
const MIN_CPU_S: f64 = 0.03;

/// The commands that are measured besides `run`.
const OTHER_COMMANDS: [&str; 5] = [
    "log",
    "metrics",
    "export --format ndjson",
    "export --format mermaid",
    "export --format golden",
];

/// The cost of one command.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Cost {
    cpu_s: f64,
    memory_mb: f64,
}

/// Measures `lab`, or every lab. `program` is the command line to measure; by default, a release
/// build of this revision.
pub(crate) fn measure(lab: Option<&str>, program: Option<&str>) -> Result<()> {
    let time = find("gtime").or_else(|| find("time"));
    let time = time.context("GNU time is not on PATH: install `time` (Homebrew: `gnu-time`)")?;
    let scenarios = scenarios(lab)?;
    let program = match program {
        Some(path) => fs::canonicalize(path).with_context(|| format!("--program {path}"))?,
        None => {
            timed("native", || Build::Release.compile())?;
            Build::Release.program()?
        }
    };
    println!("{:35}{SHORT_S:>15} s{LONG_S:>15} s  ratio", "");
    for (lab, file) in &scenarios {
        let costs = |arguments| both(|until_s| cost(&time, &program, arguments, file, until_s));
        let (short, long) = costs("run")?;
        println!("{lab:11}{:24}{}", "run", row(short, long));
        let (scenario, crashed) = (fs::read_to_string(file)?, root().join("target/crashed.json"));
        let (short_crash, long_crash) = both(|until_s| {
            fs::write(&crashed, with_crash(&scenario, until_s / 2)?)?;
            cost(&time, &program, "run", &crashed, until_s)
        })?;
        let (row_of_crash, extra) = (row(short_crash, long_crash), crash_ratio(long, long_crash));
        println!("{lab:11}{:24}{row_of_crash}{extra}", "run, with a crash");
        for arguments in OTHER_COMMANDS {
            let (short, long) = costs(arguments)?;
            println!("{lab:11}{arguments:24}{}", row(short, long));
        }
    }
    Ok(())
}

/// Returns the costs of the short and the long run. `run` makes one of so many seconds.
fn both(run: impl Fn(u32) -> Result<Cost>) -> Result<(Cost, Cost)> {
    let mut short = (0..SHORT_ROUNDS).map(|_| run(SHORT_S)).collect::<Result<Vec<_>>>()?;
    short.sort_by(|one, other| one.cpu_s.total_cmp(&other.cpu_s));
    Ok((short[SHORT_ROUNDS / 2], run(LONG_S)?))
}

/// Adds to a scenario the crash of its second node at `at_s`, and its restart 10 s later.
fn with_crash(scenario: &str, at_s: u32) -> Result<String> {
    let mut scenario: Value = serde_json::from_str(scenario)?;
    scenario["choices"] = json!([
        { "at": format!("{at_s}s"), "crash": "n2" },
        { "at": format!("{}s", at_s + 10), "restart": "n2" },
    ]);
    Ok(scenario.to_string())
}

/// Compares a run that has a crash with a `plain` one, and marks a missed target.
fn crash_ratio(plain: Cost, crashed: Cost) -> String {
    let ratio = crashed.cpu_s / plain.cpu_s.max(MIN_CPU_S);
    let mark = if ratio > MAX_CRASH_RATIO { ", over the target" } else { "" };
    format!("  ({ratio:.1} times without it{mark})")
}

/// Lists the scenario of `lab`, or of every lab, by the lab's name.
fn scenarios(lab: Option<&str>) -> Result<Vec<(String, PathBuf)>> {
    let mut all = Vec::new();
    for entry in fs::read_dir(root().join("tests/scaling"))? {
        let file = entry?.path();
        all.push((file.file_stem().unwrap_or_default().to_string_lossy().into_owned(), file));
    }
    all.sort();
    let Some(lab) = lab else { return Ok(all) };
    let names: Vec<&str> = all.iter().map(|(name, _)| name.as_str()).collect();
    ensure!(names.contains(&lab), "--lab {lab}: must be one of {}", names.join(", "));
    all.retain(|(name, _)| name == lab);
    Ok(all)
}

/// Runs one command under `time`.
fn cost(time: &Path, program: &Path, arguments: &str, file: &Path, until_s: u32) -> Result<Cost> {
    let mut measured = command(time)?;
    measured.args(["--format", "%U %S %M"]).arg(program).args(arguments.split(' ')).arg(file);
    let output = measured.arg(format!("--until={until_s}s")).stdout(Stdio::null()).output()?;
    let report = String::from_utf8_lossy(&output.stderr);
    // Exit code 1 is a verdict, such as that of a log without lines; the run was still made.
    let is_run = matches!(output.status.code(), Some(0 | 1));
    match parse_cost(&report) {
        Some(cost) if is_run => Ok(cost),
        _ => bail!("`{arguments}` failed on {} ({}):\n{report}", file.display(), output.status),
    }
}

/// Parses the last line that `time` prints: user seconds, system seconds, and KiB.
fn parse_cost(report: &str) -> Option<Cost> {
    let mut numbers = report.lines().last()?.split(' ').map(|word| word.parse::<f64>().ok());
    let (user_s, system_s, memory_kib) = (numbers.next()??, numbers.next()??, numbers.next()??);
    Some(Cost { cpu_s: user_s + system_s, memory_mb: memory_kib * 1_024.0 / 1e6 })
}

/// Formats the costs of the short and the long run, and marks a missed target.
fn row(short: Cost, long: Cost) -> String {
    let cells = |cost: Cost| format!("{:8.2} s{:4.0} MB", cost.cpu_s, cost.memory_mb);
    let ratio = long.cpu_s / short.cpu_s.max(MIN_CPU_S);
    let shown = if short.cpu_s < MIN_CPU_S { "–".to_owned() } else { format!("{ratio:.1}") };
    let is_missed = ratio > MAX_RATIO || long.memory_mb >= MAX_MEMORY_MB;
    let mark = if is_missed { "  over the target" } else { "" };
    format!("{}{}{shown:>7}{mark}", cells(short), cells(long))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cost_is_read_from_the_last_line() {
        let cost = parse_cost("Command exited with non-zero status 1\n1.25 0.50 125000\n");
        assert_eq!(cost, Some(Cost { cpu_s: 1.75, memory_mb: 128.0 }));
        assert_eq!(parse_cost("time: illegal option -- -\n"), None);
    }

    #[test]
    fn a_row_is_marked_if_it_misses_either_target() {
        let is_marked = |short_s, long_s, memory_mb| {
            let row = row(Cost { cpu_s: short_s, memory_mb }, Cost { cpu_s: long_s, memory_mb });
            row.ends_with("over the target")
        };
        assert!(!is_marked(1.0, 13.0, 399.0));
        assert!(is_marked(1.0, 13.1, 399.0));
        assert!(is_marked(1.0, 10.0, 400.0));
        assert!(!is_marked(0.0, 0.01, 5.0), "too short to measure");
    }

    #[test]
    fn every_scenario_gets_a_crash_which_may_double_its_time() {
        for (lab, file) in scenarios(None).unwrap() {
            let crashed = with_crash(&fs::read_to_string(file).unwrap(), 150).unwrap();
            assert!(crashed.contains(r#"{"at":"150s","crash":"n2"}"#), "{lab}");
        }
        let cost = |cpu_s| Cost { cpu_s, memory_mb: 1.0 };
        let is_marked = |cpu_s| crash_ratio(cost(1.0), cost(cpu_s)).contains("over");
        assert!(!is_marked(2.0) && is_marked(2.1));
    }

    #[test]
    fn an_unknown_lab_is_refused_with_those_that_exist() {
        assert_eq!(scenarios(Some("raft")).unwrap().len(), 1);
        assert!(scenarios(Some("rafts")).unwrap_err().to_string().contains("quorums, raft"));
    }
}
