//! Measures: the core natively and in WebAssembly, and the weight of the page.
//!
//! The three print the figures of `docs/figures.md`. They are benchmarks, not tests: a missed
//! target fails nothing, because a busy machine is not a broken program. [`versus`] compares our
//! Raft with another implementation, which needs more to be installed and built.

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

/// Our Raft side by side with the `raft` crate. It is built apart from the rest, with the versions
/// of a lock file of its own.
pub(crate) fn versus() -> Result<()> {
    timed("tools", tools::protoc)?;
    let target = target_folder()?.join("versus");
    timed("versus", || {
        let mut measure = cargo(&["run", "--release", "--locked", "--manifest-path"])?;
        run(measure.arg("tests/versus/Cargo.toml").arg("--target-dir").arg(target))
    })
}

/// Counts the instructions of each lab, for the table that the tests hold it to.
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

/// As the page is built.
fn in_wasm() -> Result<()> {
    let module = target_folder()?.join("wasm-bench");
    against::build_wasm(&root(), &target_folder()?, &module)?;
    let node = find("node").context("node is not on PATH")?;
    run(command(node)?.arg("tests/wasm/bench.mjs").arg(module))
}
