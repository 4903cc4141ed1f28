//! Checks the instructions of a step of each lab, and of a Raft commit, against budgets.
//!
//! Times depend on the machine and its load, but instruction counts do not: the command line does
//! the same work each time, and Valgrind counts it. A change that makes a lab a few per cent slower
//! is therefore noticed wherever the tests run.
//!
//! Each workload is run at two lengths. The difference is the cost of the further steps, without
//! the start of the program and of the run.
//!
//! The tests' build takes some generic functions from unoptimised dependencies, which adds 15 to
//! 30 % to its counts. If a change of dependencies moves them, the step `cli-speed` shows whether
//! the product has changed.
//!
//! To profile a lab by time instead, run `lockstep bench --lab LAB --steps 1000000`.

use crate::command_line::Build;
use crate::shell::{command, find, target_folder};
use anyhow::{Context, Result, bail};
use std::fmt::Write as _;
use std::{fs, thread};

/// The instructions of a step of each lab, and of a commit: in the tests' build, and in the release
/// build. `cargo xtask bench --budgets` measures them and prints this table.
///
/// The two generals have no budget: their runs are over after a few steps.
const BUDGETS: [(&str, u64, u64); 12] = [
    ("raft", 4_334, 2_347),
    ("locks", 6_997, 3_741),
    ("cache", 4_948, 2_999),
    ("queue", 5_740, 3_363),
    ("detectors", 6_925, 2_765),
    ("system", 8_207, 4_685),
    ("paxos", 6_678, 3_502),
    ("commit", 7_102, 3_414),
    ("pbft", 8_029, 3_750),
    ("quorums", 5_602, 3_240),
    ("broadcast", 9_965, 4_233),
    (COMMITS, 71_609, 37_742),
];

/// The table's name for the workload in which five servers commit commands. All others are labs.
const COMMITS: &str = "commits";

/// The margin by which a count may exceed its budget.
///
/// A program takes the same number of instructions on every machine with the same C library and the
/// same kind of processor. For other processors the library copies memory by other functions, which
/// makes half a per cent. The rest is for other versions of the compiler and of the allocator.
const MARGIN_PERCENT: f64 = 4.0;

/// The lengths of the shorter and the longer run: in steps, and below in commits.
const STEPS: [u64; 2] = [10_000, 60_000];
const COMMANDS: [u64; 2] = [500, 3_000];

/// Returns the reason why the budgets do not apply on this machine, if there is one.
pub(crate) fn obstacle() -> Option<&'static str> {
    if !cfg!(target_arch = "x86_64") {
        return Some("the budgets are for x86-64, and this is another processor");
    }
    find("valgrind").is_none().then_some("there is no Valgrind to count instructions")
}

/// Compiles a build of the command line, and checks it against its budgets.
pub(crate) fn check(build: Build) -> Result<()> {
    build.compile_for_counting()?;
    let mut over = Vec::new();
    println!("instructions a step, and a commit:");
    // Counts do not depend on the machine's load, so all are taken at once.
    let counts = thread::scope(|scope| {
        let threads = BUDGETS.map(|(work, ..)| scope.spawn(move || instructions(build, work)));
        threads.map(|thread| thread.join().expect("counting does not panic"))
    });
    for ((work, tests, release), measured) in BUDGETS.into_iter().zip(counts) {
        let budget = if build == Build::Tests { tests } else { release };
        let measured = measured?;
        let excess = excess_percent(measured, budget);
        println!("{work:<10} {measured:>7}, budget {budget:>7}: {excess:+.1} %");
        if excess > MARGIN_PERCENT {
            over.push((work, excess));
        } else if excess < -MARGIN_PERCENT {
            println!("  it has become cheaper: `cargo xtask bench --budgets` prints a new budget");
        }
    }
    if over.is_empty() { Ok(()) } else { bail!("{}", complaint(&over)) }
}

/// Measures all workloads, and prints the source of [`BUDGETS`].
pub(crate) fn print_budgets() -> Result<()> {
    let mut table = String::new();
    for (work, ..) in BUDGETS {
        let name = if work == COMMITS { "COMMITS".to_owned() } else { format!("{work:?}") };
        let tests = grouped(instructions(Build::Tests, work)?);
        let release = grouped(instructions(Build::Release, work)?);
        let _ = writeln!(table, "    ({name}, {tests}, {release}),");
    }
    println!("\nfor `BUDGETS` in xtask/src/speed.rs:\n{table}");
    Ok(())
}

fn excess_percent(measured: u64, budget: u64) -> f64 {
    (measured as f64 / budget as f64 - 1.0) * 100.0
}

/// Returns the message that lists the exceeded budgets and says what to do.
fn complaint(over: &[(&str, f64)]) -> String {
    let by = |(work, excess): &(&str, f64)| format!("{work} by {excess:.1} %");
    let all: Vec<String> = over.iter().map(by).collect();
    let (first, _) = over[0];
    format!(
        "over budget, where {MARGIN_PERCENT} % are allowed: {}\n\
         where the instructions go: cg_annotate target/speed/{first}\n\
         where the time goes: perf record target/release/lockstep {} 1000000\n\
         if it is worth that: `cargo xtask bench --budgets` prints new budgets",
        all.join(", "),
        arguments(first).join(" "),
    )
}

/// Returns the command line's arguments for a workload. The caller appends the count.
fn arguments(work: &str) -> Vec<&str> {
    if work == COMMITS {
        vec!["bench", "--commits"]
    } else {
        vec!["bench", "--lab", work, "--steps"]
    }
}

/// Returns the instructions of one more step or commit of a workload.
fn instructions(build: Build, work: &str) -> Result<u64> {
    let [few, many] = if work == COMMITS { COMMANDS } else { STEPS };
    Ok((count(build, work, many)? - count(build, work, few)?) / (many - few))
}

/// Counts all instructions of a run of the command line with `times` steps or commits. Leaves a
/// profile in `target/speed`.
fn count(build: Build, work: &str, times: u64) -> Result<u64> {
    let target = target_folder()?;
    let profile = target.join("speed").join(work);
    fs::create_dir_all(target.join("speed")).context("the folder of the profiles")?;
    let mut valgrind = command("valgrind")?;
    valgrind
        .args(["--tool=cachegrind", "--cache-sim=no", "--quiet"])
        .arg(format!("--cachegrind-out-file={}", profile.display()))
        .arg(build.program()?)
        .args(arguments(work))
        .arg(times.to_string());
    let output = valgrind.output().context("cannot start valgrind")?;
    if !output.status.success() {
        bail!("valgrind failed at {work}: {}", String::from_utf8_lossy(&output.stderr));
    }
    let written = fs::read_to_string(&profile).context("the profile")?;
    total(&written).with_context(|| format!("there is no total in {}", profile.display()))
}

/// Reads the total number of instructions from a Cachegrind profile.
fn total(profile: &str) -> Option<u64> {
    profile.lines().find_map(|line| line.strip_prefix("summary: ")?.trim().parse().ok())
}

/// Formats a number as a Rust literal: `12_345`.
fn grouped(number: u64) -> String {
    let (thousands, rest) = (number / 1_000, number % 1_000);
    if thousands == 0 { rest.to_string() } else { format!("{}_{rest:03}", grouped(thousands)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_total_is_found_among_what_cachegrind_writes() {
        assert_eq!(
            total("version: 1\nevents: Ir\nsummary: 51117794\n\nfn=(1) main\n"),
            Some(51_117_794)
        );
        assert_eq!(total("version: 1\n"), None);
    }

    #[test]
    fn numbers_are_written_as_in_rust() {
        assert_eq!([7, 2_531, 1_002_003].map(grouped), ["7", "2_531", "1_002_003"]);
    }

    #[test]
    fn whoever_is_over_budget_is_named_with_a_way_to_look() {
        assert!(excess_percent(1_050, 1_000) > MARGIN_PERCENT);
        assert!(excess_percent(1_030, 1_000) < MARGIN_PERCENT);
        let words = complaint(&[("locks", 5.04), (COMMITS, 12.0)]);
        assert!(words.contains("locks by 5.0 %, commits by 12.0 %"), "{words}");
        assert!(words.contains("lockstep bench --lab locks --steps 1000000"), "{words}");
    }
}
