//! Installs wasm-bindgen and wasm-split, which process the page's compiled program.
//!
//! `xtask/page-tools` has versions of both that compile within two minutes; wasm-bindgen is
//! compiled only if it cannot be [downloaded](super::bindgen). They go into a folder in cargo's
//! home, so that other clones and worktrees share them and `cargo clean` keeps them. The folder is
//! named by a hash of their source, so that two versions of Lockstep do not overwrite each other's.
//! It can be deleted at any time.

use crate::estimate::Estimate;
use crate::shell::{cargo, cargo_home, hash, run, target_folder};
use anyhow::{Result, ensure};
use std::path::{Path, PathBuf};

const SOURCE: [&str; 5] = [
    include_str!("../../page-tools/Cargo.toml"),
    include_str!("../../page-tools/Cargo.lock"),
    include_str!("../../page-tools/src/lib.rs"),
    include_str!("../../page-tools/src/bin/wasm-bindgen.rs"),
    include_str!("../../page-tools/src/bin/wasm-split-cli.rs"),
];

/// A program of `xtask/page-tools`.
pub(crate) struct Program {
    /// The name of its file, and of the feature that builds it.
    name: &'static str,
    profile: &'static str,
    /// The time of its compilation on the slow machine.
    pub(super) slow_s: u32,
}

/// wasm-bindgen, which every build of the page needs.
pub(crate) const BINDGEN: Program =
    Program { name: "wasm-bindgen", profile: "release", slow_s: 90 };
/// wasm-split, which only the published page needs.
pub(crate) const SPLIT: Program =
    Program { name: "wasm-split-cli", profile: "unoptimised", slow_s: 30 };

/// Returns the root that `cargo install` is given.
fn install_root(cargo_home: &Path) -> PathBuf {
    let name = format!("page-tools-{}", hash(SOURCE.concat().as_bytes()));
    cargo_home.join("lockstep").join(name)
}

/// Returns the programs' folder, which may not exist yet.
pub(crate) fn folder(cargo_home: &Path) -> PathBuf {
    install_root(cargo_home).join("bin")
}

impl Program {
    /// Returns the program's path, which may not exist yet.
    pub(super) fn file(&self) -> Result<PathBuf> {
        Ok(folder(&cargo_home()?).join(self.name))
    }

    /// Compiles and installs the program, unless it is present.
    pub(crate) fn provide(&self) -> Result<()> {
        let (name, home, file) = (self.name, cargo_home()?, self.file()?);
        if file.is_file() {
            println!("{name}: present");
            return Ok(());
        }
        println!("{name}: missing, compiling it, only once ({})", Estimate::here(self.slow_s));
        let mut install = cargo(&["install", "--quiet", "--locked", "--force", "--bin", name])?;
        install.args(["--features", name, "--profile", self.profile]);
        install.args(["--path", "xtask/page-tools", "--root"]).arg(install_root(&home));
        run(install.arg("--target-dir").arg(target_folder()?.join("page-tools")))?;
        ensure!(file.is_file(), "{name} was installed, but it is not there");
        Ok(())
    }
}
