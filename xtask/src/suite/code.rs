//! The steps that lint, document and test the code with cargo, ESLint, TypeScript and Node.

use super::Extent;
use super::report::{self, Notes};
use crate::shell::{self, cargo, command, find, root, run_cargo};
use crate::tools;
use anyhow::{Context, Result};

/// The packages outside the workspace. Each has a lock file that no other step reads.
const OTHER_PACKAGES: [&str; 2] = ["tests/versus", "xtask/page-tools"];

/// The features that turn on all others, except the compiling runtime, which has a step of its own.
const FEATURES: &str =
    "lockstep-core/embedded-engine,lockstep-core/example-lab,lockstep-core/test-support";

/// The setting of cargo that makes each test program print the time of each test.
///
/// The option is unstable. Only the test programs get the variable that allows it, because cargo
/// would compile everything again with it.
const REPORT_TIMES: &str = concat!(
    "target.'cfg(unix)'.runner = ['sh', '-c', ",
    r#"'RUSTC_BOOTSTRAP=1 exec "$0" "$@" -Zunstable-options --report-time']"#,
);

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

/// Runs all Rust tests and those of the build's scripts, and lists the slowest Rust tests.
pub(super) fn test(extent: Extent) -> Result<Notes> {
    // No packages and no features are selected, so `cargo test -- NAME` reuses this build.
    let mut test = cargo(&["test", "--tests", "--no-fail-fast", "--config", REPORT_TIMES])?;
    extent.tell(&mut test);
    // The only ignored tests are those of other projects' data: see core/tests/vectors.rs.
    if std::env::var_os("LOCKSTEP_VECTORS").is_some() || root().join("../shared/vectors").is_dir() {
        test.args(["--", "--include-ignored"]);
    }
    let mut times = Vec::new();
    let tested = shell::run_watched(&mut test, |line| {
        times.extend(time_of_test(line));
        line.starts_with("test ") && line.contains(" ... FAILED")
    });
    // Doctests run separately, because rustdoc warns if its tests have a runner. Only their names
    // have `.rs`. Cargo compiles the page again for `--doc`, and the core for a name before `--`.
    tested.and(run_cargo("test --no-fail-fast -- --quiet .rs")).and(test_scripts())?;
    Ok(report::slowest(times))
}

/// Runs the tests that need only Node. It finds them in its working folder, because versions 20
/// and 22 disagree on a folder as an argument.
fn test_scripts() -> Result<()> {
    shell::run(command("node")?.current_dir(root().join("tests/scripts")).arg("--test"))
}

/// Reads the seconds and the name from a line such as `test a::b ... ok <1.5s>`.
fn time_of_test(line: &str) -> Option<(f64, String)> {
    let (name, rest) = line.strip_prefix("test ")?.split_once(" ... ok <")?;
    Some((rest.strip_suffix("s>")?.parse().ok()?, name.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_of_a_test_is_read_from_its_line() {
        assert_eq!(time_of_test("test a::b ... ok <1.500s>"), Some((1.5, "a::b".to_owned())));
        assert_eq!(time_of_test("test result: ok. 3 passed; finished in 0.01s"), None);
    }
}
