//! Runs the tests of `tests/go`, which build Go programs and test them on the command line.

use super::Extent;
use crate::command_line::Build;
use crate::shell::{command, root, run};
use crate::tools::go;
use anyhow::Result;
use std::path::Path;
use std::process::Command;

/// Runs them with the present Go, and under `--all` with each older version too.
pub(super) fn test(extent: Extent) -> Result<()> {
    let mut node = node(&Build::Tests.program()?)?;
    extent.tell(&mut node);
    run(&mut node)?;
    for version in go::OLDER_VERSIONS.iter().filter(|_| extent != Extent::Sample) {
        run(node.env("LOCKSTEP_GO_FOLDER", go::fetch(version)?))?;
    }
    Ok(())
}

/// Returns the test runner for a build of the command line.
pub(super) fn node(lockstep: &Path) -> Result<Command> {
    let mut node = command("node")?;
    node.current_dir(root().join("tests/go")).env("LOCKSTEP_CLI", lockstep);
    node.args(["--test", "--test-concurrency=2", "--test-reporter=spec"]);
    Ok(node)
}
