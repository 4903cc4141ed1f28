//! Runs the tests of `tests/browser` on the development page or on the published one.
//!
//! The published page gets every file. The development page gets all but those that need the
//! published one, or only the tests with [`QUICK`] in their name, which cover each lab and feature.

use super::Extent;
use super::report::Notes;
use crate::address::{self, Address};
use crate::command_line::Build;
use crate::shell::{self, command, find, target_folder};
use crate::{development, estimate, page, serve, tools};
use anyhow::{Context, Result, bail, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const FOLDER: &str = "tests/browser";
const ENDING: &str = ".test.mjs";

/// The tag of a test that `cargo xtask test --dev` runs.
const QUICK: &str = "@quick";

/// The page's folder on the browser tests' second server. It is nested, to expose absolute URLs.
const SUB_PATH: &str = "/teaching/sync/lockstep/";

/// The files on features of the published page only, and the long one that plays all stories.
const PUBLISHED_ONLY: [&str; 8] =
    ["chapter-stills", "gallery", "hosts", "links", "offline", "parts", "published", "story-pages"];

/// The files that read the manual. They run in a step of their own.
const OF_MANUAL: [&str; 2] = ["embedding", "hosts"];

/// The files that one step runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Group {
    Manual,
    Others,
}

impl Group {
    /// Returns the most times that its tests may load the published page into Chromium.
    ///
    /// A load costs about two seconds of CPU time, and their number is the same on every machine.
    /// The tests of a file share one loaded page: see `withPage` in harness.mjs.
    const fn max_page_loads(self) -> u64 {
        match self {
            Self::Manual => 46,
            Self::Others => 269,
        }
    }

    fn names(self) -> Result<Vec<String>> {
        let mut names = all_names()?;
        names.retain(|name| OF_MANUAL.contains(&name.as_str()) == (self == Self::Manual));
        Ok(names)
    }
}

/// Runs the named files on the development page. Without names, runs the quick tests.
pub(super) fn quick_on_development_page(names: &[String]) -> Result<Notes> {
    let mut node = node(&development::folder()?)?;
    let mut files = files(names)?;
    if names.is_empty() {
        files.retain(|file| has_quick_test(file));
        node.arg(format!("--test-name-pattern={QUICK}"));
    }
    Ok(notes(&run_measured(node.args(files))?))
}

/// Runs the files of a group that do not need the published page on the development page.
pub(super) fn on_development_page(group: Group) -> Result<Notes> {
    let mut names = group.names()?;
    names.retain(|name| !PUBLISHED_ONLY.contains(&name.as_str()));
    Ok(notes(&run_measured(node(&development::folder()?)?.args(files(&names)?))?))
}

/// Names the files that the development page does not get.
pub(super) fn published_only() -> String {
    PUBLISHED_ONLY.join(", ")
}

/// Runs the named files on the published page. Without names, runs those of the group.
pub(super) fn on_published_page(group: Group, names: &[String], extent: Extent) -> Result<Notes> {
    // The README's links, as they would be if the page were published at the tests' address.
    let address = Address { repository: String::new(), page: SUB_PATH.to_owned() };
    let invitation = address::invitation(&address, &address::links(Build::Tests)?);
    let files = if names.is_empty() { files(&group.names()?)? } else { files(names)? };
    let mut node = node(&page::folder()?)?;
    extent.tell(&mut node);
    let costs = run_measured(node.env("LOCKSTEP_INVITATION", invitation).args(files))?;
    if extent == Extent::Sample && names.is_empty() {
        check_loads(&costs, group.max_page_loads())?;
    }
    Ok(notes(&costs))
}

/// Takes the pictures of the README and the manual.
pub(crate) fn pictures() -> Result<()> {
    shell::run(node(&page::folder()?)?.arg("tests/browser/pictures.mjs"))
}

/// The cost of one file of tests.
struct Cost {
    file: String,
    seconds: f64,
    page_loads: u64,
}

impl Cost {
    /// Reads a line that harness.mjs has written.
    fn read(line: &str) -> Option<Self> {
        let mut words = line.splitn(3, ' ');
        let (seconds, page_loads) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
        Some(Self { file: words.next()?.to_owned(), seconds, page_loads })
    }
}

/// Runs the tests, and returns the cost of each file.
fn run_measured(node: &mut Command) -> Result<Vec<Cost>> {
    let file = target_folder()?.join("browser-costs.txt");
    fs::write(&file, "").with_context(|| format!("cannot write {}", file.display()))?;
    shell::run(node.env("LOCKSTEP_COSTS", &file))?;
    let lines = fs::read_to_string(&file)?;
    let costs: Option<Vec<Cost>> = lines.lines().map(Cost::read).collect();
    costs.filter(|costs| !costs.is_empty()).context("the harness has not reported its costs")
}

fn page_loads(costs: &[Cost]) -> u64 {
    costs.iter().map(|cost| cost.page_loads).sum()
}

fn check_loads(costs: &[Cost], max_loads: u64) -> Result<()> {
    let loads = page_loads(costs);
    ensure!(
        loads <= max_loads,
        "the tests load the page {loads} times, and the budget is {max_loads}: let them share \
         their file's page, or test natively (docs/contributing.md)"
    );
    Ok(())
}

fn notes(costs: &[Cost]) -> Notes {
    let remark = Some(format!(
        "{} files of browser tests loaded the page {} times.",
        costs.len(),
        page_loads(costs)
    ));
    Notes { remark, ..Notes::slowest(costs.iter().map(|cost| (cost.seconds, cost.file.clone()))) }
}

/// Serves `page`, and returns Node's test runner with the variables that `harness.mjs` reads.
fn node(page: &Path) -> Result<Command> {
    let browser = tools::present_chromium().context("there is no Chromium")?;
    let at_root = serve::in_background(page, "/")?;
    let below = serve::in_background(page, SUB_PATH)?;
    let node = find("node").context("node is not on PATH")?;
    // Much of a test is waiting: as many files run at once as there are cores. Node runs all of
    // them, so that one failure does not hide another.
    let mut tests = command(node)?;
    tests
        .args(["--test", "--test-reporter=spec"])
        .arg(format!("--test-concurrency={}", estimate::cores()))
        .env("LOCKSTEP_URL", &at_root)
        .env("LOCKSTEP_SUB_PATH_URL", &below)
        .env("LOCKSTEP_CHROMIUM", &browser)
        .envs(tools::drivers()?)
        .env("LOCKSTEP_CLI", Build::Tests.program()?);
    Ok(tests)
}

/// Returns the files with these names, or all without names.
///
/// A name may be given as `quiz`, `quiz.test.mjs` or `tests/browser/quiz.test.mjs`.
pub(super) fn files(names: &[String]) -> Result<Vec<PathBuf>> {
    let known = all_names()?;
    let file = |name: &String| {
        let stem = name.rsplit('/').next().unwrap_or(name).trim_end_matches(ENDING);
        if !known.iter().any(|known| known == stem) {
            bail!("there is no browser test `{name}`; the files are {}", known.join(", "));
        }
        Ok(Path::new(FOLDER).join(format!("{stem}{ENDING}")))
    };
    if names.is_empty() { &known[..] } else { names }.iter().map(file).collect()
}

fn all_names() -> Result<Vec<String>> {
    let folder = shell::root().join(FOLDER);
    let mut names = Vec::new();
    for entry in fs::read_dir(&folder).with_context(|| format!("{}", folder.display()))? {
        let name = entry?.file_name();
        names.extend(name.to_string_lossy().strip_suffix(ENDING).map(str::to_owned));
    }
    if names.is_empty() {
        bail!("there are no browser tests in {}", folder.display());
    }
    names.sort();
    Ok(names)
}

fn has_quick_test(file: &Path) -> bool {
    fs::read_to_string(shell::root().join(file)).is_ok_and(|text| text.contains(QUICK))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_file_is_in_one_group() {
        let mut names = [Group::Manual, Group::Others].map(|it| it.names().unwrap()).concat();
        assert_eq!(names[..OF_MANUAL.len()], OF_MANUAL);
        names.sort();
        assert_eq!(names, all_names().unwrap());
    }

    #[test]
    fn a_file_is_found_by_its_name_or_its_path() {
        for name in ["quiz", "quiz.test.mjs", "tests/browser/quiz.test.mjs"] {
            let found = files(&[name.to_owned()]).unwrap();
            assert_eq!(found, [Path::new("tests/browser/quiz.test.mjs")]);
        }
        let error = files(&["quizz".to_owned()]).unwrap_err().to_string();
        assert!(error.contains("`quizz`") && error.contains(", quiz, "), "{error}");
    }

    #[test]
    fn one_page_load_above_the_budget_fails() {
        let cost = |loads| Cost::read(&format!("12.5 {loads} quiz")).unwrap();
        assert!(check_loads(&[cost(9), cost(1)], 10).is_ok());
        assert!(check_loads(&[cost(10), cost(1)], 10).is_err());
    }

    #[test]
    fn every_lab_and_feature_has_a_quick_test() {
        let mut without = files(&[]).unwrap();
        without.retain(|file| !has_quick_test(file));
        assert_eq!(without, files(&PUBLISHED_ONLY.map(str::to_owned)).unwrap());
    }
}
