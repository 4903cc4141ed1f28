//! Provides Go. Debian 12 has too old a version, so it comes from conda-forge.

use super::conda;
use crate::shell::{cargo_home, command, lock, output};
use anyhow::{Context, Result};
use lockstep_sandbox::go::{OLDEST_MINOR, minor_version};
use std::path::{Path, PathBuf};

/// The version that is fetched if the machine has none that is new enough.
const VERSION: &str = "1.26.3";

/// The other versions that docs/go.md names as tested. Only `--all` tries them, and it needs
/// `micromamba` to fetch them.
pub(crate) const OLDER_VERSIONS: [&str; 2] = ["1.24.13", "1.25.10"];

/// Returns the folder that has the fetched `go`.
pub(crate) fn folder(cargo_home: &Path) -> PathBuf {
    install_root(cargo_home, VERSION).join("bin")
}

fn install_root(cargo_home: &Path, version: &str) -> PathBuf {
    cargo_home.join("lockstep").join(format!("go-{version}"))
}

/// Installs Go, unless one that builds programs for the sandbox is present.
pub(crate) fn provide() -> Result<()> {
    let _lock = lock("go")?;
    let version = output(command("go")?.arg("version")).unwrap_or_default();
    if minor_version(&version) >= Some(OLDEST_MINOR) {
        println!("go: present");
        return Ok(());
    }
    let advice = || format!("the tests need Go 1.{OLDEST_MINOR} or later, from https://go.dev/dl");
    fetch(VERSION).map(drop).with_context(advice)
}

/// Fetches a version unless it is there, and returns the folder that has its `go`.
pub(crate) fn fetch(version: &str) -> Result<PathBuf> {
    let root = install_root(&cargo_home()?, version);
    if !root.join("bin/go").is_file() {
        conda::fetch(&root, &format!("go={version}"))?;
    }
    Ok(root.join("bin"))
}
