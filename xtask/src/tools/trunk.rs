//! Installs Trunk, which assembles the page: see Trunk.toml.
//!
//! A Trunk of the right version on the search path is used as it is. Otherwise it is downloaded
//! with `micromamba` or `cargo binstall`, or compiled while the page compiles. It is kept beside
//! the [other programs](super::programs).

use super::{conda, installed};
use crate::estimate::about_here;
use crate::shell::{cargo, cargo_home, find, run};
use crate::version::Version;
use anyhow::{Result, ensure};
use std::path::{Path, PathBuf};
use std::process::Command;

const VERSION: Version = Version(0, 21, 14);
/// The time of its compilation on the slow machine.
const SLOW_S: u32 = 480;

/// C flags that leave out the AVX-512 code of libdeflate 1.23, which Trunk's lock file pins. That
/// code asks for the target `evex512`, which GCC 16 rejects:
/// <https://github.com/trunk-rs/trunk/issues/1080>.
const WITHOUT_AVX512: &str = "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI \
                              -DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ";

fn install_root(cargo_home: &Path) -> PathBuf {
    cargo_home.join("lockstep").join(format!("trunk-{VERSION}"))
}

/// Returns Trunk's folder, which may not exist yet.
pub(crate) fn folder(cargo_home: &Path) -> PathBuf {
    install_root(cargo_home).join("bin")
}

fn is_there() -> Result<bool> {
    Ok(installed("trunk")? == Some(VERSION))
}

/// Installs Trunk, unless the right version is present.
pub(crate) fn provide() -> Result<()> {
    if is_there()? {
        println!("trunk {VERSION}: present");
        return Ok(());
    }
    let root = install_root(&cargo_home()?);
    for (fetcher, fetch) in [("micromamba", from_conda as fn(&Path) -> Result<()>), BINSTALL] {
        if find(fetcher).is_none() {
            continue;
        }
        println!("trunk {VERSION}: missing, {fetcher} fetches it");
        // There may be no network, or nothing built for this machine.
        if let Err(error) = fetch(&root) {
            println!("trunk: {error:#}");
        }
        if is_there()? {
            return Ok(());
        }
    }
    println!("trunk {VERSION}: missing, compiling it, only once ({})", about_here(SLOW_S));
    run(&mut compile_command(&root, &std::env::var("CFLAGS").unwrap_or_default())?)?;
    ensure!(is_there()?, "trunk {VERSION} was installed, but it is not there");
    Ok(())
}

fn from_conda(root: &Path) -> Result<()> {
    conda::fetch(root, &format!("trunk={VERSION}"))
}

const BINSTALL: (&str, fn(&Path) -> Result<()>) = ("cargo-binstall", from_authors);

fn from_authors(root: &Path) -> Result<()> {
    let mut install = cargo(&["binstall", "--no-confirm", "--strategies", "crate-meta-data"])?;
    run(install.arg("--root").arg(root).arg(format!("trunk@{VERSION}")))
}

/// Returns the command that compiles Trunk, without HTTPS for its web server. It is a debug build:
/// Trunk does little here, so a short compilation is worth more than a fast program.
fn compile_command(root: &Path, user_cflags: &str) -> Result<Command> {
    let mut install = cargo(&["install", "--quiet", "--locked", "--force", "--debug"])?;
    install.args(["--no-default-features", "--root"]).arg(root).arg(format!("trunk@{VERSION}"));
    install.env_remove("CARGO_TARGET_DIR").env("CARGO_PROFILE_DEV_DEBUG", "0");
    install.env("CFLAGS", format!("{WITHOUT_AVX512} {user_cflags}"));
    Ok(install)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trunk_is_compiled_without_avx512_and_with_the_users_flags() {
        let install = compile_command(Path::new("root"), "-O1").unwrap();
        let (_, flags) = install.get_envs().find(|(name, _)| *name == "CFLAGS").unwrap();
        let flags: Vec<&str> = flags.unwrap().to_str().unwrap().split(' ').collect();
        assert_eq!(
            flags,
            [
                "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI",
                "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ",
                "-O1",
            ]
        );
    }
}
