//! What a fresh machine lacks, and how it gets it.
//!
//! Each function makes sure of one thing: it looks, says in a line what it found, and installs only
//! where nothing fits. Versions are pinned, because the page is built from all of them: a
//! wasm-bindgen of another version than the crate's is refused by Trunk, and another Binaryen makes
//! other bytes. [`programs`] are compiled here, and so is [`mod@trunk`] where it cannot be had
//! ready-made; [`node`]'s packages come from npm's registry, and [`system`] packages from Debian's,
//! all by their own clients.
//!
//! The C compiler is not looked for: without one, cargo could not have linked this program.

mod browsers;
mod conda;
pub(crate) mod library;
mod node;
pub(crate) mod programs;
mod python;
mod system;
pub(crate) mod trunk;

pub(crate) use browsers::{drivers, other_browsers};
pub(crate) use conda::present_actionlint;
pub(crate) use python::python_linters;
pub(crate) use system::{go, present_chromium, protoc, python, valgrind};

use crate::shell::{cargo, cargo_home, command, find, lock, output, run};
use crate::version::Version;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// What Rust calls a browser.
pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Installs Chromium, its driver and the fonts that the tests give it.
pub(crate) fn for_browser() -> Result<()> {
    system::chromium()?;
    node::packages()?;
    node::fonts()
}

/// What checking JavaScript and workflows needs.
pub(crate) fn for_lint() -> Result<()> {
    node::packages()?;
    conda::actionlint()
}

/// Installs the JavaScript engine, which the tests of users' code load.
pub(crate) fn engine() -> Result<()> {
    node::packages()
}

/// What running the core in WebAssembly needs.
pub(crate) fn for_wasm() -> Result<()> {
    wasm_target()?;
    node::packages()?;
    programs::BINDGEN.provide()
}

/// Installs what the development page needs, but for what comes [meanwhile](for_trunk).
pub(crate) fn for_development() -> Result<()> {
    wasm_target()?;
    node::packages()
}

/// Installs what the published page needs, but for what comes [meanwhile](for_trunk).
pub(crate) fn for_page() -> Result<()> {
    for_development()?;
    library::provide()
}

/// What the page goes through when it is compiled.
pub(crate) fn for_trunk() -> Result<()> {
    trunk::provide()?;
    programs::BINDGEN.provide()
}

/// Installs what plain `trunk serve` needs, and prints the line that puts it on the search path.
pub(crate) fn for_plain_trunk() -> Result<()> {
    for_development()?;
    for_trunk()?;
    let [trunk, programs] = [trunk::folder(&cargo_home()?), programs::folder(&cargo_home()?)];
    println!("\nPlain `trunk serve` works after this command:\n");
    println!("export PATH=\"{}:{}:$PATH\"", trunk.display(), programs.display());
    Ok(())
}

/// What the formatting and clippy steps need, beside the target.
pub(crate) fn for_checks() -> Result<()> {
    wasm_target()?;
    for (component, subcommand) in [("rustfmt", "fmt"), ("clippy", "clippy")] {
        if output(&mut cargo(&[subcommand, "--version"])?).is_some() {
            println!("{component}: present");
            continue;
        }
        println!("{component}: missing, adding it to the toolchain");
        rustup(&["component", "add", component])?;
    }
    Ok(())
}

/// The standard library for WebAssembly, which `rust-toolchain.toml` asks for. A machine whose
/// rustup does not act on that file by itself has it added here.
fn wasm_target() -> Result<()> {
    let _lock = lock("rustup")?;
    let mut rustc = command("rustc")?;
    rustc.args(["--print", "target-libdir", "--target", WASM_TARGET]);
    let library = output(&mut rustc).context("rustc does not answer; install Rust with rustup")?;
    if Path::new(library.trim()).is_dir() {
        println!("{WASM_TARGET}: present");
        return Ok(());
    }
    println!("{WASM_TARGET}: missing, adding it to the toolchain");
    rustup(&["target", "add", WASM_TARGET])
}

fn rustup(arguments: &[&str]) -> Result<()> {
    run(command("rustup")?.args(arguments)).with_context(|| {
        format!("this needs rustup; else install by hand: {}", arguments.join(" "))
    })
}

/// The version of the program that is first on the search path, where there is one that tells it.
fn installed(program: &str) -> Result<Option<Version>> {
    let Some(file) = find(program) else { return Ok(None) };
    Ok(output(command(file)?.arg("--version")).and_then(|text| Version::find(&text)))
}

/// Where cargo keeps the sources of packages: one folder for each registry.
pub(crate) fn package_sources() -> Result<Vec<PathBuf>> {
    let folder = cargo_home()?.join("registry/src");
    let entries = fs::read_dir(&folder).with_context(|| format!("{}", folder.display()))?;
    let folders: Result<Vec<_>, _> = entries.map(|entry| entry.map(|entry| entry.path())).collect();
    Ok(folders?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::root;

    fn file(name: &str) -> String {
        fs::read_to_string(root().join(name)).unwrap()
    }

    #[test]
    fn the_programs_fit_the_crates_that_the_page_is_made_of() {
        let version = |lock: &str, package: &str| {
            let lock = file(lock);
            let named = format!("name = \"{package}\"\nversion = \"");
            let rest = lock.split(&named).nth(1).expect("the lock file names it");
            Version::find(rest.split('"').next().expect("a version")).expect("three numbers")
        };
        let programs = "xtask/page-tools/Cargo.lock";
        let bindgen = version("Cargo.lock", "wasm-bindgen");
        assert_eq!(version(programs, "wasm-bindgen-cli-support"), bindgen);
        assert!(file("Trunk.toml").contains(&format!("wasm_bindgen = \"{bindgen}\"")));
        // Both come from one repository, and from its minor version on they may differ.
        let Version(major, minor, _) = version("Cargo.lock", "wasm_split_helpers");
        let Version(by_major, by_minor, _) = version(programs, "wasm_split_cli_support");
        assert_eq!((by_major, by_minor), (major, minor));
    }

    #[test]
    fn the_lock_file_of_npm_names_no_registry() {
        let lock = file("package-lock.json") + &file("tests/browser/fonts/package-lock.json");
        assert!(lock.contains("integrity"), "digests pin the content");
        for line in lock.lines().map(str::trim) {
            // Where a package's authors take donations is not an address to fetch it from.
            let donations = line.starts_with("\"url\": ");
            assert!(donations || !line.contains("://"), "an address got in: {line}");
            assert!(!line.starts_with("\"resolved\""), "an address got in: {line}");
        }
    }
}
