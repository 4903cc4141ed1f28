//! The steps that lint and document the code with cargo, ESLint and TypeScript.

use crate::shell::{self, cargo, command, find, run_cargo};
use crate::tools;
use anyhow::{Context, Result};

/// The packages outside the workspace. Each has a lock file that no other step reads.
const OTHER_PACKAGES: [&str; 2] = ["tests/versus", "xtask/page-tools"];

/// The features that turn on all others, except the compiling runtime, which has a step of its own.
const FEATURES: &str =
    "lockstep-core/embedded-engine,lockstep-core/example-lab,lockstep-core/test-support";

pub(super) fn format() -> Result<()> {
    run_cargo("fmt --all --check")
}

/// Lints and type-checks the JavaScript, lints the workflows, and refuses a stale lock file.
pub(super) fn lint() -> Result<()> {
    let eslint = find("eslint").context("ESLint is not among the npm packages")?;
    let sources = ["eslint.config.js", "web", "tests", "xtask"];
    shell::run(command(eslint)?.arg("--max-warnings=0").args(sources))?;
    let tsc = find("tsc").context("TypeScript is not among the npm packages")?;
    shell::run(command(tsc)?.args(["--build", "--force"]))?;
    for package in OTHER_PACKAGES {
        let update = format!("update --quiet --workspace --manifest-path {package}/Cargo.toml");
        run_cargo(&format!("{update} --locked"))
            .with_context(|| format!("if the lock file is stale, `cargo {update}` renews it"))?;
    }
    match tools::present_actionlint()? {
        Some(actionlint) => shell::run(&mut command(actionlint)?),
        None => {
            println!("actionlint: not to be had here, so nobody looks at the workflows");
            Ok(())
        }
    }
}

/// Lints the native code. The page is linted only with its tests; [`clippy_wasm`] does the rest.
pub(super) fn clippy() -> Result<()> {
    run_cargo(&format!(
        "clippy --workspace --tests --examples --features {FEATURES} -- -D warnings"
    ))
}

/// Lints the page as the development build has it, with `cfg(development)`.
pub(super) fn clippy_wasm() -> Result<()> {
    let crates = "-p lockstep-web --no-deps";
    run_cargo(&format!("clippy {crates} --target wasm32-unknown-unknown -- -D warnings"))
}

pub(super) fn doc() -> Result<()> {
    let mut doc = cargo(&["doc", "--workspace", "--no-deps", "--features", FEATURES])?;
    shell::run(doc.env("RUSTDOCFLAGS", "-D warnings"))
}
