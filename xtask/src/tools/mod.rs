//! Installs the tools that a fresh machine lacks.
//!
//! Each function looks for a tool, prints what it found, and installs only if nothing fits.
//! Versions are pinned: Trunk refuses a wasm-bindgen of another version than the crate's, and
//! another Binaryen writes other bytes. [`mod@trunk`] and wasm-[`bindgen`] are compiled only if
//! their [`download`] fails. [`node`]'s packages come from npm, and [`system`] packages from apt.
//!
//! The C compiler is not looked for: without one, cargo could not have linked this program.

mod bindgen;
mod browsers;
mod conda;
mod download;
pub(crate) mod go;
pub(crate) mod library;
mod node;
pub(crate) mod programs;
mod python;
mod system;
pub(crate) mod trunk;

pub(crate) use browsers::{drivers, other_browsers};
pub(crate) use conda::present_actionlint;
pub(crate) use python::python_linters;
pub(crate) use system::{present_chromium, protoc, strace, valgrind};

use crate::shell::{cargo, cargo_home, command, find, lock, output, run};
use crate::version::Version;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Installs Chromium, its driver, the fonts that the tests give it, and Go for their programs.
pub(crate) fn for_browser() -> Result<()> {
    system::chromium()?;
    go::provide()?;
    node::packages()?;
    node::fonts()
}

/// Installs the tools that check JavaScript and workflows.
pub(crate) fn for_lint() -> Result<()> {
    node::packages()?;
    conda::actionlint()
}

/// Installs the JavaScript engine, which the tests of users' code load.
pub(crate) fn engine() -> Result<()> {
    node::packages()
}

/// Installs the engine, and Python for the example that prints a trace.
pub(crate) fn for_rust_tests() -> Result<()> {
    system::python()?;
    engine()
}

/// Installs the tools that run the core in WebAssembly.
pub(crate) fn for_wasm() -> Result<()> {
    wasm_target()?;
    node::packages()?;
    bindgen::fetch()?;
    programs::BINDGEN.provide()
}

/// Installs what the development page needs, but for what is compiled [meanwhile](for_trunk).
/// Returns the seconds that this will add on the slow machine.
pub(crate) fn for_development() -> Result<u32> {
    wasm_target()?;
    node::packages()?;
    let trunk_s = if trunk::fetch()? { 0 } else { trunk::SLOW_S };
    let bindgen_s = if bindgen::fetch()? { 0 } else { programs::BINDGEN.slow_s };
    Ok(trunk_s + bindgen_s)
}

/// Does the same for the published page.
pub(crate) fn for_page() -> Result<u32> {
    let tools_s = for_development()?;
    library::provide()?;
    Ok(tools_s)
}

/// Compiles Trunk and wasm-bindgen, which process the compiled page, unless they are present.
pub(crate) fn for_trunk() -> Result<()> {
    trunk::provide()?;
    programs::BINDGEN.provide()
}

/// Installs what plain `trunk` needs, and prints the line that puts it on the search path.
pub(crate) fn for_plain_trunk() -> Result<()> {
    for_development()?;
    for_trunk()?;
    programs::SPLIT.provide()?;
    let [trunk, programs] = [trunk::folder(&cargo_home()?), programs::folder(&cargo_home()?)];
    println!("\nPlain `trunk serve` and `trunk build --release` work after this command:\n");
    println!("export PATH=\"{}:{}:$PATH\"", trunk.display(), programs.display());
    Ok(())
}

/// Installs rustfmt and Clippy, and the WebAssembly target.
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

/// Adds the standard library for WebAssembly. `rust-toolchain.toml` asks for it, but not every
/// rustup acts on that file.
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

/// Returns the version of a program on the search path, or `None` if it is missing or prints none.
fn installed(program: &str) -> Result<Option<Version>> {
    let Some(file) = find(program) else { return Ok(None) };
    Ok(output(command(file)?.arg("--version")).and_then(|text| Version::find(&text)))
}

/// Lists cargo's folders of package sources, one for each registry.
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
        assert_eq!(bindgen::VERSION, bindgen);
        assert!(file("Trunk.toml").contains(&format!("wasm_bindgen = \"{bindgen}\"")));
        // Both come from one repository, but their patch versions may differ.
        let Version(major, minor, _) = version("Cargo.lock", "wasm_split_helpers");
        let Version(by_major, by_minor, _) = version(programs, "wasm_split_cli_support");
        assert_eq!((by_major, by_minor), (major, minor));
    }

    #[test]
    fn the_lock_file_of_npm_names_no_registry() {
        let lock = file("package-lock.json") + &file("tests/browser/fonts/package-lock.json");
        assert!(lock.contains("integrity"), "digests pin the content");
        for line in lock.lines().map(str::trim) {
            // A funding URL is not an address from which the package is fetched.
            let donations = line.starts_with("\"url\": ") || line.ends_with("?sponsor=1\",");
            assert!(donations || !line.contains("://"), "an address got in: {line}");
            assert!(!line.starts_with("\"resolved\""), "an address got in: {line}");
        }
    }
}
