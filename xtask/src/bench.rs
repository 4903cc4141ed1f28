//! Measures the core's speed, natively and in WebAssembly, and the page's size.
//!
//! The benchmarks print the figures of `docs/figures.md`. A missed speed target is no failure,
//! because the machine may be busy. [`versus`] is separate because it needs more tools and another
//! build.
//!
//! Steps per second include the digest. A lab's speed relative to Raft is from
//! `lockstep bench --lab LAB --steps 1000000`, in turn with `--lab raft`. Single rounds vary by a
//! third, so compare versions by their instructions. The detectors have a heartbeat every 100 ms,
//! and delays of 5 to 15 ms.
//!
//! Row `lockstep bench` of `measurements`: Without checks, five Raft servers under load make 3.5 to
//! 5.3 M steps per second, and eight caches under a Zipf workload 3.0 to 4.3 M. The latest sample
//! is the lowest.
//! Row `lockstep bench` of `measurements`: With all checks, the best earlier samples have 4.5 M
//! steps per second for Raft, 3.8 M for Raft with every setting, and 3.2 M for eight caches
//! (target: 3 M).
//! Row `lockstep bench --lab` of `measurements`: Steps per CPU second relative to Raft (target:
//! 0.5): `locks` 0.48 to 0.51, `queue` with five brokers and eight clients 0.48 to 0.57, `paxos`
//! with five servers and a log 0.46 to 0.52, `commit` 0.56 to 0.70. With five replicas, `quorums`
//! has 0.67 to 0.88, and `pbft` 0.58 to 0.69 (target: 0.4).
//! Row `cargo xtask bench` of `measurements`: A seek within a million steps takes 1.0 ms natively
//! (p99; target: 5 ms). In WebAssembly, that run takes 32 MB (target: 32 MB).
//! Row `lockstep bench` of `measurements`: With one and two of five Raft servers down, the 99.9th
//! percentile of an election is 1.43 and 2.68 s. Ongaro's dissertation has 1.5 and 3 s.
//! Row `lockstep bench` of `measurements`: On a hash ring of 1,000 nodes with 1 and 1,000 points
//! each, the standard deviation of a share is 1.016 and 0.0297. Lamping and Veach have 0.998 and
//! 0.0316.
//! Row `lockstep bench` of `measurements`: A fifth broker moves 19.7 % of the queue's messages with
//! a ring, 19.8 % with jump hash, and 79.8 % with modulo. In theory, it moves 20, 20 and 80 %.
//! Row `lockstep bench` of `measurements`: At 0.5, 1, 2, 3, 4 and 5 % loss, the φ detector with
//! threshold 8 has 195, 373, 657, 345, 93 and 91 false suspicions an hour. The formula gives 180,
//! 355, 645, 350, 85 and 90.
//! Row `lockstep bench` of `measurements`: One wait for a lock with deadlock detection takes 1.9,
//! 3.1 and 4.8 µs of real time among 100, 1,000 and 10,000 clients (target: nearly constant).
//! Row `lockstep bench` of `measurements`: One message of the queue takes 155, 19, 23 and 79 µs of
//! real time with 100, 1,000, 10,000 and 100,000 waiting. The last misses the target of a nearly
//! constant time.
//! Row `lockstep bench` of `measurements`: The exhaustive search of three caches, one home, one
//! line and two values visits 264,114 states for MSI, 416,948 for MESI, and 91,738 for MESI on the
//! bus. Two lines that compete for one slot have 188,195. Two caches with a crash or a lost lease
//! at any moment have the most.

use crate::command_line::Build;
use crate::page::Variant;
use crate::shell::{cargo, command, find, root, run, target_folder, timed};
use crate::{against, page, size, speed, tools};
use anyhow::{Context, Result, bail};

/// Runs all benchmarks.
pub(crate) fn run_all() -> Result<()> {
    timed("tools", tools::for_page)?;
    timed("native", || {
        Build::Release.compile()?;
        run(command(Build::Release.program()?)?.arg("bench"))
    })?;
    timed("WebAssembly", in_wasm)?;
    timed("the page", || {
        page::compile(Variant::default())?;
        size::report(&page::folder()?, size::Brotli::Everywhere)
    })
}

/// Compares Lockstep's Raft with the `raft` crate. The benchmark is outside the workspace, and has
/// its own lock file.
pub(crate) fn versus() -> Result<()> {
    timed("tools", tools::protoc)?;
    let target = target_folder()?.join("versus");
    timed("versus", || {
        let mut measure = cargo(&["run", "--release", "--locked", "--manifest-path"])?;
        run(measure.arg("tests/versus/Cargo.toml").arg("--target-dir").arg(target))
    })
}

/// Counts the instructions of each lab, and prints a new table of budgets.
pub(crate) fn budgets() -> Result<()> {
    timed("tools", tools::valgrind)?;
    if let Some(obstacle) = speed::obstacle() {
        bail!("{obstacle}");
    }
    timed("native", || {
        [Build::Tests, Build::Release].into_iter().try_for_each(Build::compile_for_counting)
    })?;
    timed("budgets", speed::print_budgets)
}

/// Measures the core in WebAssembly, compiled as for the page.
fn in_wasm() -> Result<()> {
    let module = target_folder()?.join("wasm-bench");
    against::build_wasm(&root(), &target_folder()?, &module)?;
    let node = find("node").context("node is not on PATH")?;
    run(command(node)?.arg("tests/wasm/bench.mjs").arg(module))
}
