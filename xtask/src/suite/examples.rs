//! Lints and type-checks the manual's examples in Python, and all Go.

use crate::shell::{command, output, root, run, target_folder};
use crate::tools;
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

const FOLDER: &str = "docs/examples";
const GO_MODULES: [&str; 2] = ["docs/examples/go/broadcast", "tests/go/probe"];
/// The files that `lockstep go` adds. They need a Raft, so tests/go/course.test.mjs vets them.
const KIT: &str = "core/src/bin/lockstep/go/kit";
/// The oldest Python that the README names.
const PYTHON: &str = "3.10";

/// Runs Ruff and mypy on the Python files, and gofmt and `go vet` on the Go files.
pub(super) fn check() -> Result<()> {
    let (tools, python) = (tools::python_linters()?, files("py")?);
    let oldest = format!("--target-version=py{}", PYTHON.replace('.', ""));
    let mut ruff = command(tools.join("ruff"))?;
    run(ruff.args(["check", "--no-cache", &oldest]).args(&python))?;
    let mut mypy = command(tools.join("mypy"))?;
    mypy.env("MYPY_CACHE_DIR", target_folder()?.join("mypy"));
    run(mypy.args(["--strict", "--python-version", PYTHON]).args(&python))?;

    // Each Go file is a program of its own.
    files("go")?.iter().try_for_each(|file| run(vet()?.arg(file)))?;
    GO_MODULES
        .iter()
        .try_for_each(|module| run(vet()?.current_dir(root().join(module)).arg("./...")))?;
    let changed =
        output(command("gofmt")?.args(["-l", FOLDER, "tests/go", KIT])).context("gofmt fails")?;
    ensure!(changed.is_empty(), "gofmt would change {changed}");
    Ok(())
}

/// Returns `go vet` with the settings of `lockstep go`, so that Go's library is compiled only once.
fn vet() -> Result<Command> {
    let mut go = command("go")?;
    go.envs([("GOOS", "wasip1"), ("GOARCH", "wasm"), ("CGO_ENABLED", "0")])
        .args(["vet", "-trimpath"]);
    Ok(go)
}

/// Lists the examples with this extension.
fn files(extension: &str) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(root().join(FOLDER)).context(FOLDER)? {
        let file = PathBuf::from(FOLDER).join(entry?.file_name());
        if file.extension().is_some_and(|other| other == extension) {
            files.push(file);
        }
    }
    ensure!(!files.is_empty(), "{FOLDER} has no .{extension} file");
    files.sort();
    Ok(files)
}
