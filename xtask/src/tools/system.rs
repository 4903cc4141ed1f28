//! Installs system packages: Chromium, Python, Valgrind, strace and protoc.
//!
//! xtask installs them only as root on Debian and its relatives. Elsewhere it prints the command
//! that the user has to run.

use crate::shell::{command, find, lock, output, run};
use anyhow::{Context, Result, bail};
use std::path::PathBuf;

/// Picks the words that fit this machine: macOS with Homebrew, a system with `apt-get`, or another.
pub(super) fn advice(macos: &'static str, apt: &'static str, other: &'static str) -> &'static str {
    if cfg!(target_os = "macos") {
        macos
    } else if find("apt-get").is_some() {
        apt
    } else {
        other
    }
}

/// Chromium without its windows. The browser tests take a fifth less CPU time in it.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// Provides a Chromium for the browser tests: the one that is named, else the headless shell if it
/// is present or apt can install it, else a whole Chromium.
pub(super) fn chromium() -> Result<PathBuf> {
    if named_chromium().is_none() && find(HEADLESS_SHELL).is_none() && may_install()? {
        let help = "the tests use the whole Chromium instead";
        if let Err(error) = install(&[HEADLESS_SHELL], help) {
            println!("{HEADLESS_SHELL}: {error:#}");
        }
    }
    if let Some(browser) = present_chromium() {
        println!("browser: {}", browser.display());
        return Ok(browser);
    }
    let help = advice(
        "run `brew install --cask google-chrome`",
        "run `sudo apt-get install chromium` (on Ubuntu `sudo snap install chromium`)",
        "install Chromium or Chrome",
    );
    let help = format!("the browser tests need Chromium: {help}, or set CHROME to its path");
    install(&["chromium"], &help)?;
    present_chromium().context("apt-get installed chromium, but it is not on PATH")
}

/// Installs protoc, which the `raft` crate needs to build, unless it is present.
pub(crate) fn protoc() -> Result<()> {
    if is_there("protoc") {
        return Ok(());
    }
    let help = advice(
        "run `brew install protobuf`",
        "run `sudo apt-get install protobuf-compiler`",
        "install the compiler of protocol buffers",
    );
    install(&["protobuf-compiler"], &format!("the `raft` crate needs protoc to build: {help}"))
}

/// Installs Python, which runs the example that prints a trace, unless it is present.
pub(super) fn python() -> Result<()> {
    if is_there("python3") {
        return Ok(());
    }
    let help = advice(
        "run `brew install python`",
        "run `sudo apt-get install python3`",
        "install Python 3",
    );
    install(&["python3"], &format!("the tests run an example in Python: {help}"))
}

/// Installs Python's `venv` module, which Debian packages apart, unless it is present.
pub(super) fn python_venv() -> Result<()> {
    python()?;
    if output(command("python3")?.args(["-c", "import ensurepip"])).is_some() {
        return Ok(());
    }
    let help = "the linters of the Python examples need `sudo apt-get install python3-venv`";
    install(&["python3-venv"], help)
}

/// Installs Valgrind, which counts instructions. Not every system has it, so its callers do without
/// if it cannot be installed.
pub(crate) fn valgrind() -> Result<()> {
    if is_there("valgrind") {
        return Ok(());
    }
    let help = advice(
        "there is none for macOS",
        "`sudo apt-get install valgrind` brings it",
        "install it as your system has it",
    );
    if !may_install()? {
        println!("valgrind: missing; {help}");
        return Ok(());
    }
    install(&["valgrind"], help)
}

/// Installs strace, which lists the files that a step opens, if this machine can have it.
pub(crate) fn strace() -> Result<()> {
    if is_there("strace") || !may_install()? {
        return Ok(());
    }
    install(&["strace"], "`--all` verifies the inputs of the steps with strace")
}

/// Tells whether a program is installed, and prints its path.
pub(super) fn is_there(program: &str) -> bool {
    let found = find(program);
    if let Some(path) = &found {
        println!("{program}: {}", path.display());
    }
    found.is_some()
}

/// Tells whether the user is root on Debian or one of its relatives.
pub(super) fn may_install() -> Result<bool> {
    let is_root = output(command("id")?.arg("-u")).is_some_and(|user| user.trim() == "0");
    Ok(is_root && find("apt-get").is_some())
}

/// Returns the first of these names that apt knows as a package.
pub(super) fn known_package(names: &[&'static str]) -> Result<Option<&'static str>> {
    let _lock = lock("apt")?;
    run(command("apt-get")?.args(["update", "-q"]))?;
    let describe = |name| output(command("apt-cache").ok()?.args(["show", name]));
    Ok(names.iter().copied().find(|name| describe(name).is_some_and(|it| !it.is_empty())))
}

/// Installs Debian packages if possible, or says what the user must do.
pub(super) fn install(packages: &[&str], help: &str) -> Result<()> {
    if !may_install()? {
        bail!("{help}");
    }
    let _lock = lock("apt")?;
    println!("missing, installing Debian's {}", packages.join(", "));
    run(command("apt-get")?.args(["update", "-q"]))?;
    let mut install = command("apt-get")?;
    install.env("DEBIAN_FRONTEND", "noninteractive");
    install.args(["install", "-y", "-q", "--no-install-recommends"]).args(packages);
    run(&mut install).context(help.to_string())
}

/// Finds the Chromium that a variable names, else the first of the usual names on the search path,
/// else the one among the applications of macOS.
pub(crate) fn present_chromium() -> Option<PathBuf> {
    let names =
        [HEADLESS_SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    let applications = ["Google Chrome", "Chromium"]
        .map(|name| PathBuf::from(format!("/Applications/{name}.app/Contents/MacOS/{name}")));
    named_chromium()
        .or_else(|| names.into_iter().find_map(find))
        .or_else(|| applications.into_iter().find(|program| program.is_file()))
}

fn named_chromium() -> Option<PathBuf> {
    ["LOCKSTEP_CHROMIUM", "CHROME"].into_iter().find_map(std::env::var_os).map(PathBuf::from)
}
