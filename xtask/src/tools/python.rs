//! Ruff and mypy, from PyPI, in a virtual environment in the target folder.

use super::system;
use crate::shell::{command, hash, run, target_folder};
use anyhow::{Context, Result};
use std::path::PathBuf;

const PACKAGES: [&str; 2] = ["ruff==0.17.8", "mypy==2.5.0"];

/// Installs both unless they are present, and returns the folder of their programs.
pub(crate) fn python_linters() -> Result<PathBuf> {
    let name = format!("python-{}", hash(PACKAGES.concat().as_bytes()));
    let environment = target_folder()?.join(name);
    let programs = environment.join("bin");
    if ["ruff", "mypy"].iter().all(|program| programs.join(program).is_file()) {
        return Ok(programs);
    }
    system::python_venv()?;
    run(command("python3")?.args(["-m", "venv"]).arg(&environment))?;
    let mut pip = command(programs.join("pip"))?;
    pip.args(["install", "--quiet", "--disable-pip-version-check", "--no-compile"]);
    run(pip.args(PACKAGES)).context("cannot install the linters of the Python examples")?;
    Ok(programs)
}
