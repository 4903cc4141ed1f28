//! Runs the Rust tests in three steps, from one build.
//!
//! A test that reads the manual stands in a module named `docs`. Any other is long if it stands in
//! a module named `long`. The steps select by the same two filters, so each test is in exactly one.

use super::Extent;
use super::report::Notes;
use crate::shell::{self, cargo, command, root, run_cargo};
use anyhow::{Context, Result, ensure};
use std::fs;

/// The part of a test's path that makes it long.
const LONG: &str = "long::";
/// The part of a test's path that lets it read the manual.
const DOCS: &str = "docs::";

/// The folder with the tests of the build's scripts.
const SCRIPTS: &str = "tests/scripts";
/// The one among them that reads the manual.
const MANUAL_SCRIPT: &str = "manual.test.mjs";

/// The setting of cargo that makes each test program print the time of each test.
///
/// The option is unstable. Only the test programs get the variable that allows it, because cargo
/// would compile everything again with it.
const REPORT_TIMES: &str = concat!(
    "target.'cfg(unix)'.runner = ['sh', '-c', ",
    r#"'RUSTC_BOOTSTRAP=1 exec "$0" "$@" -Zunstable-options --report-time']"#,
);

/// Runs the first tier, the examples in the documentation, and the tests of the build's scripts.
pub(super) fn test_short(extent: Extent) -> Result<Notes> {
    let tested = run(extent, &["--skip", LONG, "--skip", DOCS]);
    // Doctests run separately, because rustdoc warns if its tests have a runner. Only their names
    // have `.rs`. Cargo compiles the page again for `--doc`, and the core for a name before `--`.
    let others = run_cargo("test --no-fail-fast -- --quiet .rs")
        .and(test_scripts(|name| name != MANUAL_SCRIPT));
    let Tally { times, filtered_out } = tested?;
    others?;
    let remark = format!(
        "{} Rust tests passed. {filtered_out} are not among them: the step `manual` runs those of \
         the manual, and `cargo xtask test --long` the long ones.",
        times.len()
    );
    Ok(Notes { remark: Some(remark), ..Notes::slowest(times) })
}

/// Runs the second tier.
pub(super) fn test_long(extent: Extent) -> Result<Notes> {
    Ok(Notes::slowest(run(extent, &[LONG, "--skip", DOCS])?.times))
}

/// Runs the tests that read the manual: its samples, its tables and its links.
pub(super) fn test_manual(extent: Extent) -> Result<()> {
    run(extent, &[DOCS]).map(drop).and(test_scripts(|name| name == MANUAL_SCRIPT))
}

/// Runs the tests that these arguments of the test programs select.
fn run(extent: Extent, filter: &[&str]) -> Result<Tally> {
    // No packages and no features are selected, so `cargo test -- NAME` reuses this build.
    let mut test = cargo(&["test", "--tests", "--no-fail-fast", "--config", REPORT_TIMES, "--"])?;
    extent.tell(test.args(filter));
    // The only ignored tests are those of other projects' data: see core/tests/vectors.rs.
    if std::env::var_os("LOCKSTEP_VECTORS").is_some() || root().join("../shared/vectors").is_dir() {
        test.arg("--include-ignored");
    }
    let mut tally = Tally::default();
    shell::run_watched(&mut test, |line| {
        tally.read(line);
        line.starts_with("test ") && line.contains(" ... FAILED")
    })?;
    ensure!(!tally.times.is_empty(), "`{}` has selected no test", filter.join(" "));
    Ok(tally)
}

/// Runs the files of tests that need only Node, and whose names are wanted.
fn test_scripts(is_wanted: fn(&str) -> bool) -> Result<()> {
    let folder = root().join(SCRIPTS);
    let mut node = command("node")?;
    node.current_dir(&folder).arg("--test");
    for entry in fs::read_dir(&folder).context(SCRIPTS)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if name.ends_with(".test.mjs") && is_wanted(&name) {
            node.arg(name);
        }
    }
    shell::run(&mut node)
}

/// The counts in the output of the test programs.
#[derive(Debug, Default, PartialEq)]
struct Tally {
    /// The seconds and the name of each test that has passed.
    times: Vec<(f64, String)>,
    filtered_out: usize,
}

impl Tally {
    fn read(&mut self, line: &str) {
        self.times.extend(time_of_test(line));
        self.filtered_out += filtered_out(line).unwrap_or(0);
    }
}

/// Reads the seconds and the name from a line such as `test a::b ... ok <1.5s>`.
fn time_of_test(line: &str) -> Option<(f64, String)> {
    let (name, rest) = line.strip_prefix("test ")?.split_once(" ... ok <")?;
    Some((rest.strip_suffix("s>")?.parse().ok()?, name.to_owned()))
}

/// Reads the number of tests that were not selected from a test program's last line.
fn filtered_out(line: &str) -> Option<usize> {
    let mut counts = line.strip_prefix("test result: ")?.split("; ");
    counts.find_map(|count| count.strip_suffix(" filtered out")?.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_and_the_tests_left_out_are_counted_over_all_programs() {
        let mut tally = Tally::default();
        for line in [
            "test a::b ... ok <1.500s>",
            "test result: ok. 1 passed; 0 failed; 2 ignored; 3 filtered out; finished in 1.50s",
            "test result: ok. 0 passed; 0 failed; 0 ignored; 40 filtered out; finished in 0.00s",
        ] {
            tally.read(line);
        }
        assert_eq!(tally, Tally { times: vec![(1.5, "a::b".to_owned())], filtered_out: 43 });
    }
}
