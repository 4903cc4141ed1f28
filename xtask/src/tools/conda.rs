//! Fetches optional tools from conda-forge, if `micromamba` is present.

use crate::shell::{command, find, run, target_folder};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};

/// Puts a package into a folder, without its dependencies.
pub(super) fn fetch(folder: &Path, package: &str) -> Result<()> {
    let micromamba = find("micromamba").context("there is no micromamba to fetch it")?;
    let mut create = command(micromamba)?;
    create.args(["create", "--yes", "--quiet", "--no-deps", "--channel", "conda-forge"]);
    run(create.arg("--prefix").arg(folder).arg(package))
}

/// Finds actionlint, which checks GitHub's workflows.
pub(crate) fn present_actionlint() -> Result<Option<PathBuf>> {
    let fetched = actionlint_folder()?.join("bin/actionlint");
    Ok(find("actionlint").or_else(|| fetched.is_file().then_some(fetched)))
}

/// Installs actionlint, if this machine can have it.
pub(super) fn actionlint() -> Result<()> {
    if present_actionlint()?.is_some() {
        println!("actionlint: present");
    } else if let Err(error) = fetch(&actionlint_folder()?, "actionlint=1.7.12") {
        println!("actionlint: {error:#}");
    }
    Ok(())
}

fn actionlint_folder() -> Result<PathBuf> {
    Ok(target_folder()?.join("actionlint"))
}
