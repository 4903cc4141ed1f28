//! Lints and type-checks the manual's examples in Python and Go.

use crate::shell::{command, output, root, run, target_folder};
use crate::tools;
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::PathBuf;

const FOLDER: &str = "docs/examples";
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
    for file in files("go")? {
        run(command("go")?.arg("vet").arg(&file))?;
        let changes = output(command("gofmt")?.arg("-d").arg(&file));
        ensure!(changes.is_some_and(|it| it.is_empty()), "gofmt would change {}", file.display());
    }
    Ok(())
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
