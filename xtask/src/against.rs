//! Compares the speed of the working tree with that of another revision.
//!
//! The benchmark program in `tests/wasm` runs a named workload and prints its CPU time. Each side
//! builds its own copy, with its own settings and lock file, and both with the same compiler.
//!
//! The two sides then run each workload in turn, so that a noisy machine disturbs them alike. The
//! figures are medians, and a ratio is the median of the ratios of all pairs. *Other steps* in the
//! output means that the two sides did not do the same work.
//!
//! WebAssembly is optimised for size, as in the page, and runs in Node.
//!
//! Row `cargo xtask bench --against` of `measurements`: Steps per CPU second, natively and in
//! WebAssembly: `raft` 3.3 M and 1.7 M, `locks` 1.3 M and 0.49 M, `cache` 2.6 M and 1.1 M.
//! Row `cargo xtask bench --against` of `measurements`: Raft makes 206,000 commits per CPU second
//! natively, and 129,000 in WebAssembly. Natively, it makes 800 random runs of about 4,000 steps
//! per CPU second (target: 500).

use crate::shell::{cargo, command, find, output, root, run, target_folder, timed};
use crate::tools;
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::Path;
use std::process::Command;

/// The package of the benchmark program.
const PACKAGE: &str = "lockstep-wasm-bench";
const SOURCE: &str = "tests/wasm";
const TARGET: &str = "wasm32-unknown-unknown";
/// The last file that a build writes. If it exists, the build is complete.
const MODULE: &str = "lockstep_wasm_bench_bg.wasm";

/// The number of times that each side runs each workload.
const PAIRS: usize = 5;
/// The number of builds that are kept, including that of the working tree.
const KEPT: usize = 4;

/// The measured labs. For a lab that its revision lacks, the program prints nothing.
const LABS: &[&str] = &["raft", "locks", "cache", "queue", "detectors", "system"];

/// A workload of the benchmark program.
struct Work {
    name: &'static str,
    /// The labs in which it is measured separately. Empty if it belongs to no lab.
    labs: &'static [&'static str],
    /// The repetitions in one measurement, which should take about half a second.
    times: u32,
    in_wasm: bool,
    figures: &'static [Figure],
}

/// A printed rate of a workload, with its label.
enum Figure {
    /// Repetitions per second.
    Times(&'static str),
    /// Steps per second.
    Steps(&'static str),
}

/// The workloads. Random runs get two figures, because a revision may draw longer runs.
#[rustfmt::skip] // A table: two lines a piece of work.
const WORKS: [Work; 4] = [
    Work { name: "steps", labs: LABS, times: 1_000_000, in_wasm: true,
           figures: &[Figure::Steps("steps a second")] },
    Work { name: "commits", labs: &[], times: 20_000, in_wasm: true,
           figures: &[Figure::Times("commits a second")] },
    Work { name: "random", labs: LABS, times: 300, in_wasm: false,
           figures: &[Figure::Times("random runs a second"), Figure::Steps("their steps")] },
    Work { name: "states", labs: &[], times: 1, in_wasm: false,
           figures: &[Figure::Steps("states a second")] },
];

/// Builds both sides and prints how fast they are.
pub(crate) fn compare(revision: &str) -> Result<()> {
    let commit = commit(revision)?;
    timed("tools", tools::for_wasm)?;
    let folder = target_folder()?.join("against");
    let there = folder.join(&commit);
    if there.join(MODULE).exists() {
        println!("\n{revision} is built already");
    } else {
        timed(revision, || build_other(&commit, &folder, &there))?;
    }
    clear(&folder)?;
    let here = folder.join("working-tree");
    timed("the working tree", || build(&root(), &target_folder()?, &here))?;
    timed("measures", || measure(revision, [&there, &here]))
}

/// Resolves a revision to its full commit hash.
fn commit(revision: &str) -> Result<String> {
    let mut parse = command("git")?;
    parse.args(["rev-parse", "--verify", "--quiet", "--end-of-options"]);
    let commit = output(parse.arg(format!("{revision}^{{commit}}")));
    let commit = commit.with_context(|| format!("git knows no revision `{revision}` here"))?;
    Ok(commit.trim().to_owned())
}

/// Builds the programs with the core of a commit, in a temporary worktree.
fn build_other(commit: &str, folder: &Path, into: &Path) -> Result<()> {
    let tree = folder.join("tree");
    let remove = || run(command("git")?.args(["worktree", "remove", "--force"]).arg(&tree));
    // An interrupted run may have left one.
    if tree.exists() {
        remove()?;
    }
    // `--force`: git may remember a worktree whose folder has been deleted.
    run(command("git")?.args(["worktree", "add", "--force", "--detach"]).arg(&tree).arg(commit))?;
    let built = build(&tree, &folder.join("build"), into);
    remove()?;
    built
}

/// Builds the program with the core of a tree, natively and for WebAssembly, into a folder.
fn build(tree: &Path, target: &Path, into: &Path) -> Result<()> {
    run(build_command(tree, target, "release", "3")?.arg("--bin=measure"))?;
    fs::create_dir_all(into).with_context(|| format!("{}", into.display()))?;
    fs::copy(target.join("release/measure"), into.join("measure")).context("the program")?;
    build_wasm(tree, target, into)
}

/// Builds the module for WebAssembly with the core of a tree, as the page is built.
pub(crate) fn build_wasm(tree: &Path, target: &Path, into: &Path) -> Result<()> {
    run(build_command(tree, target, "page", "'s'")?.args(["--lib", "--target", TARGET]))?;
    let module = target.join(TARGET).join("page/lockstep_wasm_bench.wasm");
    let wasm_bindgen = find("wasm-bindgen").context("wasm-bindgen is not on PATH")?;
    run(command(wasm_bindgen)?.args(["--target", "web", "--out-dir"]).arg(into).arg(module))
}

/// Returns the command that builds the program. The core's generic code is compiled with the
/// program, which therefore needs the core's optimisation level in this profile.
fn build_command(tree: &Path, target: &Path, profile: &str, level: &str) -> Result<Command> {
    let mut build = cargo(&["build", "-p", PACKAGE, "--profile", profile, "--config"])?;
    build.arg(format!("profile.{profile}.package.{PACKAGE}.opt-level={level}"));
    build.current_dir(tree).arg("--target-dir").arg(target);
    Ok(build)
}

/// Removes the programs of the revisions that were built longest ago.
fn clear(folder: &Path) -> Result<()> {
    let mut built = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| format!("{}", folder.display()))? {
        let path = entry?.path();
        if let Ok(module) = fs::metadata(path.join(MODULE)) {
            built.push((module.modified()?, path));
        }
    }
    built.sort();
    for (_, path) in built.iter().rev().skip(KEPT) {
        fs::remove_dir_all(path).with_context(|| format!("{}", path.display()))?;
    }
    Ok(())
}

/// One measurement, as the program prints it.
struct Done {
    steps: f64,
    digest: String,
    seconds: f64,
}

/// Runs each workload on both sides in turn, and prints a line for each figure.
fn measure(revision: &str, sides: [&Path; 2]) -> Result<()> {
    println!("{:<40} {revision:>12.12} {:>12} {:>6}", "", "working tree", "ratio");
    for work in WORKS {
        let labs = if work.labs.is_empty() { &[""] } else { work.labs };
        for in_wasm in [false, true].into_iter().take(if work.in_wasm { 2 } else { 1 }) {
            for lab in labs {
                measure_one(&work, lab, in_wasm, sides)?;
            }
        }
    }
    println!("\nmedians of {PAIRS} pairs, by processor time");
    Ok(())
}

fn measure_one(work: &Work, lab: &str, in_wasm: bool, sides: [&Path; 2]) -> Result<()> {
    let name = format!("{} {lab}", work.name);
    let place = if in_wasm { ", WebAssembly" } else { "" };
    let mut pairs = Vec::new();
    for _ in 0..PAIRS {
        let [there, here] = sides.map(|side| run_once(side, &name, work.times, in_wasm));
        let Some(there) = there? else {
            println!("{name}{place}: the other revision has no such lab");
            return Ok(());
        };
        let here = here?.with_context(|| format!("`{name}` is not known in the working tree"))?;
        pairs.push([there, here]);
    }
    for figure in work.figures {
        let (what, rate): (_, &dyn Fn(&Done) -> f64) = match figure {
            Figure::Times(what) => (what, &|done| f64::from(work.times) / done.seconds),
            Figure::Steps(what) => (what, &|done| done.steps / done.seconds),
        };
        let [there, here] = [0, 1].map(|side| median(pairs.iter().map(|pair| rate(&pair[side]))));
        let ratio = median(pairs.iter().map(|[there, here]| rate(here) / rate(there)));
        let same = pairs.iter().all(|[there, here]| there.digest == here.digest);
        let note = if same { "" } else { "  (other steps)" };
        let label = format!("{what}{}{lab}{place}", if lab.is_empty() { "" } else { ": " });
        println!("{label:<40} {there:>12.0} {here:>12.0} {ratio:>6.2}{note}");
    }
    Ok(())
}

/// Runs a workload on one side. Returns `None` if that revision lacks it.
fn run_once(side: &Path, work: &str, times: u32, in_wasm: bool) -> Result<Option<Done>> {
    let mut program = if in_wasm {
        let mut node = command(find("node").context("node is not on PATH")?)?;
        node.arg(format!("{SOURCE}/measure.mjs")).arg(side);
        node
    } else {
        command(side.join("measure"))?
    };
    let said = output(program.args(work.split_whitespace()).arg(times.to_string()));
    let said = said.with_context(|| format!("`{work}` failed in {}", side.display()))?;
    done(&said)
}

/// Parses the program's output: steps, digest and seconds. Returns `None` if it is empty.
fn done(said: &str) -> Result<Option<Done>> {
    let words: Vec<&str> = said.split_whitespace().collect();
    match words[..] {
        [] => Ok(None),
        [steps, digest, seconds] => Ok(Some(Done {
            steps: steps.parse()?,
            digest: digest.to_owned(),
            seconds: seconds.parse()?,
        })),
        _ => bail!("the program said {said:?}"),
    }
}

fn median(figures: impl Iterator<Item = f64>) -> f64 {
    let mut figures: Vec<f64> = figures.collect();
    figures.sort_by(f64::total_cmp);
    figures[figures.len() / 2]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_program_says_is_read() {
        let done = |said| done(said).unwrap();
        assert!(done("").is_none(), "this revision cannot do it");
        let work = done("1000000 c304f42c4e00b568 0.25\n").unwrap();
        assert_eq!((work.steps / work.seconds, &*work.digest), (4e6, "c304f42c4e00b568"));
    }

    #[test]
    fn a_revision_that_git_does_not_know_is_named() {
        let error = commit("no-such-revision").unwrap_err().to_string();
        assert_eq!(error, "git knows no revision `no-such-revision` here");
        assert!(commit("--help").is_err());
    }
}
