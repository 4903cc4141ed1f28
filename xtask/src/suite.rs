//! Everything that must hold before a change lands, as one list of named steps.
//!
//! All steps run even where one fails, so that a person sees all that is wrong at once; only a step
//! whose ground is missing (browser tests without a page) is skipped. A step that says nothing on a
//! machine of this kind is left out, and that is no failure.
//!
//! The steps share what they compile: clippy and rustdoc the same metadata, unit and doc tests one
//! development build, the browser tests the released page and the released command line.
//!
//! They run one after the other. Only the command line is compiled ahead, in the background: that
//! keeps one core busy for minutes, and the steps before it often leave one idle.

use crate::address::Address;
use crate::estimate::{self, Records};
use crate::page::Variant;
use crate::shell::{cargo, command, find, seconds, target_folder, timed};
use crate::{address, page, serve, shell, size, speed, tools};
use anyhow::{Context, Result, bail};
use std::hash::{BuildHasher, RandomState};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// How much is tried of what could be tried for hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    /// The sample of continuous integration. All seeds are fixed, so the same code always gets the
    /// same verdict.
    Sample,
    /// Twenty times as many random runs. They and the property tests start from `seed`.
    Whole { seed: u64 },
}

impl Extent {
    /// Chooses the extent for `--all` and `--seed`. Without `--seed`, `--all` draws a fresh one.
    pub(crate) fn of(all: bool, seed: Option<u64>) -> Result<Self> {
        // 40 bits: every JSON reader keeps such a seed, and those that follow it, exact.
        let fresh = || RandomState::new().hash_one(0) >> 24;
        match (all, seed) {
            (true, seed) => Ok(Self::Whole { seed: seed.unwrap_or_else(fresh) }),
            (false, None) => Ok(Self::Sample),
            (false, Some(_)) => bail!("--seed needs --all: without it, all seeds are fixed"),
        }
    }

    /// Returns the seed of the first random run.
    fn first_seed(self) -> u64 {
        match self {
            Self::Sample => 1,
            Self::Whole { seed } => seed,
        }
    }
}

struct Step {
    name: &'static str,
    /// What goes on meanwhile, for the person who waits.
    does: &'static str,
    /// Roughly how long it takes on two cores when nothing is compiled yet.
    minutes: u32,
    /// Steps whose results this one uses.
    needs: &'static [&'static str],
    work: fn(Extent) -> Result<()>,
}

#[rustfmt::skip] // A table: two lines a step.
const STEPS: &[Step] = &[
    Step { name: "format", needs: &[], work: |_| format(), minutes: 1,
           does: "looks whether `cargo fmt` would change anything" },
    Step { name: "lint", needs: &[], work: |_| lint(), minutes: 1,
           does: "checks the JavaScript, and the workflows of GitHub" },
    Step { name: "clippy", needs: &[], work: |_| clippy(), minutes: 3,
           does: "checks all Rust code as it is compiled for this machine" },
    Step { name: "clippy-wasm", needs: &[], work: |_| clippy_wasm(), minutes: 2,
           does: "checks it as it is compiled for the page" },
    Step { name: "test", needs: &[], work: test, minutes: 9,
           does: "compiles the core and its test programs, then runs them" },
    Step { name: "doc", needs: &[], work: |_| doc(), minutes: 2,
           does: "makes the documentation, in which every link must lead somewhere" },
    Step { name: "page", needs: &[], work: |_| build_page(), minutes: 8,
           does: "builds the page as it is published" },
    Step { name: "size", needs: &["page"], work: |_| weigh(), minutes: 1,
           does: "weighs the page as a browser would load it" },
    Step { name: "cli", needs: &[], work: |_| command_line(), minutes: 2,
           does: "compiles the command line as it is released" },
    Step { name: "speed", needs: &["cli"], work: |_| speed::check(), minutes: 1,
           does: "counts the instructions that a step of each lab takes" },
    Step { name: "random", needs: &["cli"], work: random_runs, minutes: 2,
           does: "runs all labs with random faults, and looks for every planted bug" },
    Step { name: "browser", needs: &["page", "cli"], work: |_| browser(), minutes: 11,
           does: "uses the page in a real browser" },
];

/// The folder of the web page in the browser tests' second server: no root, and not a flat one.
const SUB_PATH: &str = "/teaching/sync/lockstep/";

/// The arguments with which cargo builds the command line as it is released.
const BUILD_COMMAND_LINE: &str = "build --release -p lockstep-core --features cli --bin lockstep";

enum Outcome {
    Passed,
    Failed(anyhow::Error),
    /// What it needs has failed.
    Skipped(&'static str),
    /// It says nothing on this machine, and why.
    LeftOut(&'static str),
}

/// The names of all steps, in their order.
pub(crate) fn names() -> Vec<&'static str> {
    STEPS.iter().map(|step| step.name).collect()
}

/// Runs all steps, or those that are named and what they need.
pub(crate) fn run(only: &[String], extent: Extent) -> Result<()> {
    let chosen = choose(only)?;
    let records = Records::open()?;
    println!(
        "About {} min on this machine with {} cores; less where little has changed.",
        estimate::minutes(chosen.iter().map(|step| step.expected(&records)).sum()),
        estimate::cores(),
    );
    tell_seed(extent);
    timed("tools", || install_for(&chosen))?;
    let start = Instant::now();
    let mut outcomes: Vec<(&'static str, Outcome)> = Vec::new();
    let mut early_build = builds_early(&chosen).then(start_early_build).and_then(Result::ok);
    for step in chosen {
        let lacking = step
            .needs
            .iter()
            .find(|need| outcomes.iter().any(|(name, outcome)| name == *need && !outcome.passed()));
        let outcome = match (lacking, step.obstacle()) {
            (Some(need), _) => Outcome::Skipped(need),
            (None, Some(obstacle)) => Outcome::LeftOut(obstacle),
            (None, None) => match timed(step.name, || step.run(extent, &records)) {
                Ok(()) => Outcome::Passed,
                Err(error) => Outcome::Failed(error),
            },
        };
        outcomes.push((step.name, outcome));
        if let Some(mut build) = early_build.take_if(|_| step.name == "cli") {
            build.wait().context("cannot wait for the background build")?;
        }
    }
    println!("\n── all of it took {}", seconds(start.elapsed()));
    tell_seed(extent);
    summarise(&outcomes)
}

/// Tells whether the step `cli` is among these and other steps run before it.
fn builds_early(steps: &[&Step]) -> bool {
    steps.iter().skip(1).any(|step| step.name == "cli")
}

/// Starts to compile the command line, silently and at a low priority.
///
/// Its result does not matter. The step `cli` runs the same command, which waits for cargo's lock
/// on the build directory, compiles whatever is missing, and prints all warnings and errors.
fn start_early_build() -> Result<Child> {
    let mut build = command("nice")?;
    build.args(["-n", "10"]).arg(cargo(&[])?.get_program()).args(BUILD_COMMAND_LINE.split(' '));
    let child = build.stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
    println!("\nMeanwhile, idle cores compile the command line for the step `cli`.");
    Ok(child)
}

/// Prints how to repeat a run that does not use the fixed seeds.
fn tell_seed(extent: Extent) {
    if let Extent::Whole { seed } = extent {
        println!("`cargo xtask test --all --seed {seed}` repeats this run.");
    }
}

impl Step {
    /// Why it cannot be done on a machine like this one, though nothing is wrong.
    fn obstacle(&self) -> Option<&'static str> {
        match self.name {
            "speed" => speed::obstacle(),
            "size" => size::obstacle(),
            _ => None,
        }
    }

    fn expected(&self, records: &Records) -> Duration {
        records.expect(self.name, self.minutes)
    }

    /// Says what it does and for how long, does it, and notes how long it took.
    fn run(&self, extent: Extent, records: &Records) -> Result<()> {
        println!("{}: about {} min", self.does, estimate::minutes(self.expected(records)));
        let begun = Instant::now();
        (self.work)(extent)?;
        // What takes longer than usual says nothing of the next time.
        if extent == Extent::Sample { records.note(self.name, begun.elapsed()) } else { Ok(()) }
    }
}

/// Installs what the steps need before the first one starts: a person learns at once, and not after
/// half an hour, that something has to be installed by hand.
fn install_for(steps: &[&Step]) -> Result<()> {
    let chosen = |name: &str| steps.iter().any(|step| step.name == name);
    if chosen("browser") {
        tools::chromium()?;
        tools::other_browsers()?;
    }
    if chosen("test") {
        tools::python()?;
    }
    if chosen("speed") {
        tools::valgrind()?;
    }
    if chosen("lint") {
        tools::for_lint()?;
    }
    if chosen("page") {
        tools::for_page()?;
    }
    tools::for_checks()
}

/// The steps to run, in their own order, with those that they need.
fn choose(only: &[String]) -> Result<Vec<&'static Step>> {
    if let Some(unknown) = only.iter().find(|name| !names().contains(&name.as_str())) {
        bail!("there is no step `{unknown}`; the steps are {}", names().join(", "));
    }
    let asked = |name: &str| only.is_empty() || only.iter().any(|asked| asked == name);
    let needed = |name: &str| STEPS.iter().any(|s| asked(s.name) && s.needs.contains(&name));
    Ok(STEPS.iter().filter(|step| asked(step.name) || needed(step.name)).collect())
}

impl Outcome {
    fn passed(&self) -> bool {
        matches!(self, Outcome::Passed)
    }
}

/// Says how each step ended; the last line is the one that continuous integration reads.
fn summarise(outcomes: &[(&'static str, Outcome)]) -> Result<()> {
    for (name, outcome) in outcomes {
        match outcome {
            Outcome::Passed => println!("   {name}: passed"),
            Outcome::Failed(error) => println!("   {name}: FAILED: {error:#}"),
            Outcome::Skipped(need) => println!("   {name}: skipped, it needs {need}"),
            Outcome::LeftOut(obstacle) => println!("   {name}: left out, {obstacle}"),
        }
    }
    let count = |wanted: fn(&Outcome) -> bool| outcomes.iter().filter(|(_, o)| wanted(o)).count();
    let passed = count(Outcome::passed);
    let failed = count(|outcome| matches!(outcome, Outcome::Failed(_)));
    let left_out = count(|outcome| matches!(outcome, Outcome::LeftOut(_)));
    println!("\n{passed} passed, {failed} failed, {} skipped", outcomes.len() - passed - failed);
    if passed + left_out < outcomes.len() {
        bail!("not all steps passed");
    }
    Ok(())
}

fn format() -> Result<()> {
    cargo_runs("fmt --all --check")
}

fn lint() -> Result<()> {
    let eslint = find("eslint").context("ESLint is not among the npm packages")?;
    let sources = ["eslint.config.js", "web", "tests", "xtask"];
    shell::run(command(eslint)?.arg("--max-warnings=0").args(sources))?;
    match tools::present_actionlint()? {
        Some(actionlint) => shell::run(&mut command(actionlint)?),
        None => {
            println!("actionlint: not to be had here, so nobody looks at the workflows");
            Ok(())
        }
    }
}

fn clippy() -> Result<()> {
    cargo_runs("clippy --workspace --all-targets --all-features -- -D warnings")
}

fn clippy_wasm() -> Result<()> {
    let crates = "-p lockstep-core -p lockstep-web";
    cargo_runs(&format!("clippy {crates} --target wasm32-unknown-unknown -- -D warnings"))
}

fn test(extent: Extent) -> Result<()> {
    let mut test = cargo(&["test", "--workspace", "--all-features", "--no-fail-fast"])?;
    if let Extent::Whole { seed } = extent {
        // Tests that usually try a sample try all there is.
        test.env("LOCKSTEP_ALL", "1");
        // Overrides the fixed seed in the configuration of each property test.
        test.env("PROPTEST_RNG_SEED", seed.to_string());
    }
    shell::run(&mut test)
}

fn doc() -> Result<()> {
    let mut doc = cargo(&["doc", "--workspace", "--no-deps", "--all-features"])?;
    shell::run(doc.env("RUSTDOCFLAGS", "-D warnings"))
}

fn build_page() -> Result<()> {
    page::compile(Variant::default())
}

fn weigh() -> Result<()> {
    size::report(&page::folder()?)
}

/// The program whose digests the browser's are compared with, as it would be released.
pub(crate) fn command_line() -> Result<()> {
    cargo_runs(BUILD_COMMAND_LINE)
}

/// Tries random runs of all labs in turn. Without a planted bug no check may fail, even with
/// `--wild` or `--liars`; with each planted bug, one must. A run that fails is printed as a link.
fn random_runs(extent: Extent) -> Result<()> {
    let seed = extent.first_seed().to_string();
    let [sound, wild, lying] = match extent {
        Extent::Sample => ["15000", "8000", "1500"],
        Extent::Whole { .. } => ["300000", "160000", "30000"],
    };
    for options in [
        &["--seeds", sound][..],
        &["--wild", "--seeds", wild],
        &["--liars", "2", "--seeds", lying],
        &["--bug", "all"],
    ] {
        let mut lockstep = command(target_folder()?.join("release/lockstep"))?;
        lockstep.args(["random", "--from", &seed]).args(options);
        shell::run_watched(&mut lockstep, is_finding)?;
    }
    Ok(())
}

/// Tells whether an output line of the random runs reports a problem: a violation, with its seed,
/// check and link, or a planted bug that no check detected.
fn is_finding(line: &str) -> bool {
    let says = |what: &str| line.contains(what);
    says(r#""type":"conviction""#) || says(r#""type":"bug""#) && says(r#""check":null"#)
}

/// Takes the pictures of the README.
pub(crate) fn pictures() -> Result<()> {
    shell::run(in_browser()?.arg("tests/browser/pictures.mjs"))
}

fn browser() -> Result<()> {
    // What the README would say if the page were published where the tests find it.
    let address = Address { repository: String::new(), page: SUB_PATH.to_owned() };
    let invitation = address::invitation(&address, &address::links()?);
    shell::run(in_browser()?.env("LOCKSTEP_INVITATION", invitation).args(browser_tests()?))
}

/// Node, with all that scripts have to know which use the page in a browser.
fn in_browser() -> Result<Command> {
    let browser = tools::present_chromium().context("there is no Chromium")?;
    let page = page::folder()?;
    let at_root = serve::in_background(&page, "/")?;
    let below = serve::in_background(&page, SUB_PATH)?;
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
        .env("LOCKSTEP_CLI", target_folder()?.join("release/lockstep"));
    Ok(tests)
}

/// The files that hold browser tests, one by one: Node 20 knows no patterns.
fn browser_tests() -> Result<Vec<String>> {
    let folder = shell::root().join("tests/browser");
    let mut tests = Vec::new();
    for entry in std::fs::read_dir(&folder).with_context(|| format!("{}", folder.display()))? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if name.ends_with(".test.mjs") {
            tests.push(format!("tests/browser/{name}"));
        }
    }
    if tests.is_empty() {
        bail!("there are no browser tests in {}", folder.display());
    }
    tests.sort();
    Ok(tests)
}

fn cargo_runs(arguments: &str) -> Result<()> {
    let arguments: Vec<&str> = arguments.split(' ').collect();
    shell::run(&mut cargo(&arguments)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(only: &[&str]) -> Vec<&'static str> {
        let only: Vec<String> = only.iter().map(ToString::to_string).collect();
        choose(&only).unwrap().iter().map(|step| step.name).collect()
    }

    #[test]
    fn without_a_choice_all_steps_run() {
        assert_eq!(chosen(&[]), names());
    }

    #[test]
    fn a_chosen_step_brings_what_it_needs_in_order() {
        assert_eq!(chosen(&["browser", "format"]), ["format", "page", "cli", "browser"]);
        assert!(choose(&["brwoser".to_string()]).is_err());
    }

    #[test]
    fn every_need_is_a_step_that_runs_earlier() {
        for (at, step) in STEPS.iter().enumerate() {
            for need in step.needs {
                assert!(STEPS[..at].iter().any(|earlier| earlier.name == *need), "{need}");
            }
        }
    }

    #[test]
    fn what_random_runs_find_is_told_at_the_end() {
        assert!(is_finding(r##"{"check":"data_value","link":"#A","seed":7,"type":"conviction"}"##));
        assert!(is_finding(r#"{"bug":"vote_twice","check":null,"seeds":null,"type":"bug"}"#));
        assert!(!is_finding(r#"{"bug":"vote_twice","check":"election_safety","type":"bug"}"#));
        assert!(!is_finding(r#"{"seeds":7,"type":"progress"}"#));
    }

    #[test]
    fn the_command_line_is_built_early_only_beside_an_earlier_step() {
        let early = |only: &str| builds_early(&choose(&[only.to_owned()]).unwrap());
        assert!(builds_early(&choose(&[]).unwrap()) && early("browser"));
        assert!(!early("cli") && !early("speed") && !early("size"));
    }

    #[test]
    fn seeds_are_fixed_unless_all_is_asked_for() {
        let seed = |all, seed| Extent::of(all, seed).unwrap().first_seed();
        assert_eq!(seed(false, None), 1);
        assert_eq!(seed(true, Some(7)), 7);
        assert!((0..4).any(|_| seed(true, None) != seed(true, None)), "each is fresh");
        assert!(Extent::of(false, Some(7)).is_err());
    }

    #[test]
    fn one_failure_fails_the_whole() {
        assert!(summarise(&[("a", Outcome::Passed)]).is_ok());
        let failed = Outcome::Failed(anyhow::anyhow!("no"));
        assert!(summarise(&[("a", Outcome::Passed), ("b", failed)]).is_err());
        assert!(summarise(&[("a", Outcome::Passed), ("b", Outcome::Skipped("a"))]).is_err());
        assert!(summarise(&[("a", Outcome::Passed), ("b", Outcome::LeftOut("macOS"))]).is_ok());
    }
}
