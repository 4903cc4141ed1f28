//! Installs the source of Rust's standard library, which the page's build recompiles for size.
//!
//! The source is rustup's component `rust-src`. rust-toolchain.toml does not name it, because every
//! call of cargo would then fail on a machine whose rustup cannot download it. Such a machine gets
//! the same files from conda-forge if it has `micromamba`, and otherwise does without.

use super::{conda, installed, rustup};
use crate::shell::{command, output, run, target_folder};
use anyhow::{Context, Result};
use std::fs;
use std::path::PathBuf;

/// Installs the source, if this machine can have it.
pub(super) fn provide() -> Result<()> {
    if source()?.is_some() {
        println!("rust-src: present");
        return Ok(());
    }
    println!("rust-src: missing, adding it to the toolchain");
    let ways: [fn() -> Result<()>; 2] = [|| rustup(&["component", "add", "rust-src"]), from_conda];
    for way in ways {
        if let Err(error) = way() {
            println!("rust-src: {error:#}");
        }
        if source()?.is_some() {
            return Ok(());
        }
    }
    println!("rust-src: not to be had here, so the page will be built without it, and be heavier");
    Ok(())
}

/// Returns the folder of the library's source, if it is installed.
pub(crate) fn source() -> Result<Option<PathBuf>> {
    let source = toolchain()?.join("src/rust/library");
    Ok(source.join("Cargo.lock").is_file().then_some(source))
}

/// Returns the toolchain's folder of libraries.
fn toolchain() -> Result<PathBuf> {
    let folder = output(command("rustc")?.args(["--print", "sysroot"]));
    let folder = folder.context("rustc does not answer; install Rust with rustup")?;
    Ok(PathBuf::from(folder.trim()).join("lib/rustlib"))
}

/// Copies conda-forge's source for this compiler version into the toolchain.
fn from_conda() -> Result<()> {
    let version = installed("rustc")?.context("rustc tells no version")?;
    let fetched = target_folder()?.join("rust-src");
    conda::fetch(&fetched, &format!("rust-src={version}"))?;
    // The copy gets its final name only when it is complete.
    let copied = toolchain()?.join("src.new");
    if copied.exists() {
        fs::remove_dir_all(&copied).context("cannot remove what an earlier copy has left")?;
    }
    run(command("cp")?.arg("-R").arg(fetched.join("lib/rustlib/src")).arg(&copied))?;
    fs::rename(&copied, toolchain()?.join("src")).context("cannot put it into the toolchain")
}
