//! Measures the core's speed, natively and in WebAssembly, and the page's size.
//!
//! The benchmarks print the figures of `docs/figures.md`. A missed speed target is no failure,
//! because the machine may be busy. [`versus`] is separate because it needs more tools and another
//! build.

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
