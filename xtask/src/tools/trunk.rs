//! Installs Trunk, which assembles the page: see Trunk.toml.
//!
//! A Trunk of the right version on the search path is used as it is. Otherwise it is downloaded
//! from its makers or from conda-forge, or compiled while the page compiles. It is kept beside the
//! [other programs](super::programs).

use super::download::{self, Release};
use super::{conda, installed};
use crate::estimate::Estimate;
use crate::shell::{cargo, cargo_home, run};
use crate::version::Version;
use anyhow::{Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const VERSION: Version = Version(0, 21, 14);
/// The time of its compilation on the slow machine.
pub(super) const SLOW_S: u32 = 240;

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

/// Downloads Trunk unless the right version is present. Tells whether it is there afterwards.
pub(super) fn fetch() -> Result<bool> {
    let sources = [("its makers", from_makers as fn(&Path) -> _), ("conda-forge", from_conda)];
    for (source, download) in sources {
        if is_there()? {
            break;
        }
        println!("trunk {VERSION}: missing, downloading it from {source}");
        // There may be no network, or nothing built for this machine.
        if let Err(error) = download(&cargo_home()?) {
            println!("trunk: {error:#}");
        }
    }
    is_there()
}

fn from_makers(cargo_home: &Path) -> Result<()> {
    let target = download::target()?;
    let release = Release {
        archive: format!("trunk-rs/trunk/releases/download/v{VERSION}/trunk-{target}.tar.gz"),
        hash_suffix: ".sha256",
        program: "trunk".to_owned(),
    };
    release.install(&folder(cargo_home).join("trunk"))
}

fn from_conda(cargo_home: &Path) -> Result<()> {
    let root = install_root(cargo_home);
    // micromamba refuses a folder that it has not made, such as that of a failed download.
    let _ = fs::remove_dir_all(&root);
    conda::fetch(&root, &format!("trunk={VERSION}"))
}

/// Compiles Trunk, unless the right version is present.
pub(super) fn provide() -> Result<()> {
    if is_there()? {
        println!("trunk {VERSION}: present");
        return Ok(());
    }
    println!("trunk {VERSION}: missing, compiling it, only once ({})", Estimate::here(SLOW_S));
    let user_cflags = std::env::var("CFLAGS").unwrap_or_default();
    run(&mut compile_command(&install_root(&cargo_home()?), &user_cflags)?)?;
    ensure!(is_there()?, "trunk {VERSION} was installed, but it is not there");
    Ok(())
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
