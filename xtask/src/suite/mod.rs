//! The test suite: all checks that a change must pass, as a list of named [`steps`].
//!
//! Steps run one after the other, and continue after a failure, so that one run shows all faults. A
//! step is skipped only if a step that it needs has not passed. A step that does not apply to this
//! machine is left out, which is no failure. A step that has [passed](passes) is not repeated while
//! its inputs are unchanged.
//!
//! So the suite can run in pieces, and in the working tree. A run in a bare clone is needed only
//! after a change to xtask or its tools.

mod browser;
mod code;
mod compiled;
mod examples;
mod extent;
mod files;
mod go;
mod manual;
mod opened;
mod passes;
mod random;
mod report;
mod rust;
mod steps;

pub(crate) use browser::pictures;
pub(crate) use extent::Extent;

use crate::estimate::{self, Estimate, Records};
use crate::shell::timed;
use crate::tools;
use anyhow::{Result, bail};
use passes::Passes;
use report::{Cost, Outcome};
use steps::{
    DEVELOPMENT, DOC, LINT, LONG, PROGRAMS, PUBLISHED, QUICK_BROWSER, RELEASE, SHORT, Step, TREE,
};

/// A request to run the suite.
pub(crate) struct Plan {
    pub(crate) scope: Scope,
    /// The steps to run instead of those of the scope.
    pub(crate) only: Vec<String>,
    /// The files of browser tests to run instead of the steps of the scope.
    pub(crate) browser_files: Vec<String>,
    pub(crate) extent: Extent,
    /// Whether to repeat the steps that have passed with the same inputs.
    pub(crate) again: bool,
}

/// A set of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The Rust tests but for the long sweeps: the README's command.
    Short,
    Long,
    /// Both tiers.
    Rust,
    Lint,
    /// Both tiers, the lints and rustdoc.
    Quick,
    /// The steps of continuous integration, but for the quick ones.
    Rest,
    /// The steps of continuous integration.
    Full,
    /// The check of a working tree: those steps, on the development page.
    Tree,
    /// The quick browser tests on the development page.
    Development,
    All,
}

impl Scope {
    fn steps(self) -> impl Iterator<Item = &'static Step> {
        let groups: &[&[Step]] = match self {
            Self::Short => &[SHORT],
            Self::Long => &[LONG],
            Self::Rust => &[SHORT, LONG],
            Self::Lint => &[LINT],
            Self::Quick => &[LINT, DOC, SHORT, LONG],
            Self::Rest => &[PROGRAMS, PUBLISHED],
            Self::Full => &[LINT, SHORT, LONG, PROGRAMS, PUBLISHED],
            Self::Tree => &[LINT, SHORT, LONG, PROGRAMS, DEVELOPMENT, TREE],
            Self::Development => &[DEVELOPMENT, QUICK_BROWSER],
            Self::All => {
                &[LINT, DOC, SHORT, LONG, PROGRAMS, PUBLISHED, DEVELOPMENT, QUICK_BROWSER, RELEASE]
            }
        };
        groups.iter().copied().flatten()
    }

    fn names(self) -> Vec<&'static str> {
        self.steps().map(|step| step.name).collect()
    }
}

/// All steps in their order, in groups, each with the options that select it.
const GROUPS: [(&str, &[Step]); 10] = [
    ("--lint", LINT),
    ("without a flag, also", DOC),
    ("--short", SHORT),
    ("--long", LONG),
    ("--rest, --tree", PROGRAMS),
    ("--rest", PUBLISHED),
    ("--dev, --tree", DEVELOPMENT),
    ("--dev", QUICK_BROWSER),
    ("--tree", TREE),
    ("only --all", RELEASE),
];

/// The names of steps in released versions, with the steps that they stand for.
const OLD_NAMES: [(&str, &[&str]); 2] =
    [("test", &["short", "manual", "long"]), ("clippy-wasm", &["clippy"])];

fn all_steps() -> impl Iterator<Item = &'static Step> {
    GROUPS.iter().flat_map(|(_, steps)| *steps)
}

fn join_names(steps: &[Step]) -> String {
    Vec::from_iter(steps.iter().map(|step| step.name)).join(", ")
}

/// Lists the names of all steps, one line for each group.
pub(crate) fn list_steps() -> String {
    GROUPS.map(|(options, steps)| format!("{options}: {}", join_names(steps))).join("\n")
}

/// Says what the check of a working tree has not looked at.
fn left_out_of_tree() -> String {
    format!(
        "Left out: the published page, and so its sizes, its chunks, the static pages and offline \
         use.\n\
         `cargo xtask test --full` adds the steps {}, with the browser files {}.\n\
         `cargo xtask test --all` also adds {}, {}.",
        join_names(PUBLISHED),
        browser::published_only(),
        join_names(DOC),
        join_names(RELEASE),
    )
}

/// Runs the plan's steps, and those that they need.
pub(crate) fn run(plan: &Plan) -> Result<()> {
    let chosen = choose(plan)?;
    let suite = Suite { plan, records: Records::open()?, passes: Passes::open()? };
    let due: Vec<_> = chosen.iter().filter(|step| suite.earlier_pass(step).is_none()).collect();
    if !due.is_empty() {
        let times = due.iter().map(|step| suite.records.expect(step.name, step.slow_s));
        let time = times.fold(Estimate::default(), |sum, time| sum + time);
        println!("With {} cores, this takes {time}.", estimate::cores());
        tell_seed(plan.extent);
        // Tools come first, so that the user learns at once what to install by hand.
        timed("tools", || {
            due.iter().try_for_each(|step| (step.install)())?;
            if plan.extent == Extent::Sample { Ok(()) } else { tools::strace() }
        })?;
    }
    let mut outcomes: Vec<(&str, Outcome)> = Vec::new();
    for step in chosen {
        let is_lacking =
            |need: &str| outcomes.iter().any(|(name, it)| *name == need && !it.has_passed());
        let outcome = match (step.needs.iter().find(|need| is_lacking(need)), (step.obstacle)()) {
            (Some(need), _) => Outcome::Skipped(need),
            (None, Some(obstacle)) => Outcome::LeftOut(obstacle),
            (None, None) => match suite.earlier_pass(step) {
                Some(cost) => Outcome::Unchanged(cost),
                None => suite.take(step)?,
            },
        };
        outcomes.push((step.name, outcome));
    }
    tell_seed(plan.extent);
    let result = report::conclude(&outcomes, plan.scope == Scope::Full);
    if plan.scope == Scope::Tree {
        println!("\n{}", left_out_of_tree());
    }
    result
}

/// A run of the suite.
struct Suite<'a> {
    plan: &'a Plan,
    records: Records,
    passes: Passes,
}

impl Suite<'_> {
    /// Returns the cost of a step's earlier pass, if that still counts.
    fn earlier_pass(&self, step: &Step) -> Option<Cost> {
        let inputs = passes::inputs(step, self.plan).filter(|_| !self.plan.again)?;
        self.passes.find(step, &inputs)
    }

    /// Announces a step, runs it, and records it if it passes.
    fn take(&self, step: &Step) -> Result<Outcome> {
        let inputs = passes::inputs(step, self.plan);
        self.passes.forget(step);
        let (cost, result) = Cost::measure(step.cpu_time, || {
            timed(step.name, || {
                println!("{}: {}", step.does, self.records.expect(step.name, step.slow_s));
                let work = || (step.work)(self.plan);
                match self.plan.extent {
                    Extent::Sample => work(),
                    Extent::Whole { .. } => opened::watch(step, work),
                }
            })
        });
        if let Err(error) = result {
            return Ok(Outcome::Failed(cost, error));
        }
        // The time of a longer or partial run is no estimate for the next one.
        if self.plan.extent == Extent::Sample && self.plan.browser_files.is_empty() {
            self.records.note(step.name, cost.wall)?;
        }
        // If a file was saved meanwhile, the step may have seen either version.
        if let Some(inputs) =
            inputs.filter(|it| passes::inputs(step, self.plan).as_ref() == Some(it))
        {
            self.passes.note(step, &inputs, &cost)?;
        }
        Ok(Outcome::Passed(cost))
    }
}

/// Prints how to repeat a run that does not use the fixed seeds.
fn tell_seed(extent: Extent) {
    if let Extent::Whole { seed } = extent {
        println!("`cargo xtask test --all --seed {seed}` repeats this run.");
    }
}

/// Lists the steps to run, in their own order, with those that they need.
fn choose(plan: &Plan) -> Result<Vec<&'static Step>> {
    let known = Vec::from_iter(all_steps().map(|step| step.name));
    let mut asked: Vec<&str> = Vec::new();
    for name in &plan.only {
        match OLD_NAMES.iter().find(|(old, _)| old == name) {
            Some((_, steps)) => asked.extend(*steps),
            None => asked.push(name),
        }
    }
    if let Some(unknown) = asked.iter().find(|name| !known.contains(name)) {
        bail!("there is no step `{unknown}`; the steps are {}", known.join(", "));
    }
    // A misspelt file is refused before anything is built.
    browser::files(&plan.browser_files)?;
    if !plan.browser_files.is_empty() && !asked.contains(&"browser") {
        let is_development = matches!(plan.scope, Scope::Quick | Scope::Tree | Scope::Development);
        asked.push(if is_development { "dev-browser" } else { "browser" });
    }
    if asked.is_empty() {
        asked = plan.scope.names();
    }
    let is_asked = |step: &Step| asked.contains(&step.name);
    let is_needed = |name| all_steps().any(|it| is_asked(it) && it.needs.contains(&name));
    Ok(all_steps().filter(|step| is_asked(step) || is_needed(step.name)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(scope: Scope, only: &[&str], browser_files: &[&str]) -> Plan {
        let owned = |names: &[&str]| names.iter().map(ToString::to_string).collect();
        let (only, browser_files) = (owned(only), owned(browser_files));
        Plan { scope, only, browser_files, extent: Extent::Sample, again: false }
    }

    fn chosen(scope: Scope, only: &[&str], browser_files: &[&str]) -> Vec<&'static str> {
        choose(&plan(scope, only, browser_files)).unwrap().iter().map(|step| step.name).collect()
    }

    #[test]
    fn the_quick_steps_build_no_page_and_with_the_rest_are_the_full_suite() {
        let [quick, rest, full] =
            [Scope::Quick, Scope::Rest, Scope::Full].map(|scope| chosen(scope, &[], &[]));
        assert_eq!(quick, ["format", "lint", "clippy", "doc", "short", "manual", "long"]);
        let [lint, rust] = [Scope::Lint, Scope::Rust].map(|scope| chosen(scope, &[], &[]));
        assert_eq!(rust, ["short", "manual", "long"]);
        assert_eq!([lint, rust, rest].concat(), full);
    }

    #[test]
    fn the_tiers_run_apart_and_the_released_name_has_both() {
        assert_eq!(chosen(Scope::Short, &[], &[]), ["short", "manual"]);
        assert_eq!(chosen(Scope::Long, &[], &[]), ["long"]);
        assert_eq!(chosen(Scope::Quick, &["test"], &[]), ["short", "manual", "long"]);
        assert_eq!(chosen(Scope::Quick, &["clippy-wasm"], &[]), ["clippy"]);
    }

    /// Each of these would compile the core once more.
    #[test]
    fn the_full_suite_leaves_out_only_rustdoc_the_development_page_and_the_release_build() {
        let full = chosen(Scope::Full, &[], &[]);
        let mut left_out = chosen(Scope::All, &[], &[]);
        left_out.retain(|name| !full.contains(name));
        assert_eq!(left_out, ["doc", "dev-page", "dev-browser", "cli", "cli-speed", "compiled"]);
    }

    #[test]
    fn the_check_of_a_working_tree_names_each_step_that_it_leaves_out() {
        let (tree, said) = (chosen(Scope::Tree, &[], &[]), left_out_of_tree());
        let words: Vec<_> = said.split([' ', ',', '.']).collect();
        let mut left_out = chosen(Scope::All, &[], &[]);
        // The quick tests are among those that it runs.
        left_out.retain(|name| !tree.contains(name) && *name != "dev-browser");
        assert_eq!(left_out[..5], ["doc", "page", "size", "browser", "manual-site"]);
        assert!(left_out.iter().all(|name| words.contains(name)), "{said}");
    }

    #[test]
    fn a_correction_to_the_manual_repeats_only_its_steps() {
        let repeated = |scope: Scope, path| {
            let steps = scope.steps().filter(|step| !files::contains(step.ignores, path));
            Vec::from_iter(steps.map(|step| step.name))
        };
        for path in ["README.md", "docs/labs/raft.md"] {
            assert_eq!(repeated(Scope::Full, path), ["manual", "manual-site"]);
            assert_eq!(repeated(Scope::Tree, path), ["manual", "manual-tree"]);
        }
        assert!(repeated(Scope::Full, ".github/workflows/release.yml").contains(&"browser"));
        assert!(repeated(Scope::Full, "tests/browser/sample.mjs").contains(&"go"));
    }

    #[test]
    fn a_chosen_step_brings_what_it_needs_in_order() {
        let steps = chosen(Scope::Quick, &["browser", "format"], &[]);
        assert_eq!(steps, ["format", "test-cli", "page", "browser"]);
        assert!(choose(&plan(Scope::Quick, &["brwoser"], &[])).is_err());
    }

    #[test]
    fn a_browser_file_brings_only_its_page() {
        let published = ["test-cli", "page", "browser"];
        assert_eq!(chosen(Scope::Quick, &[], &["quiz"]), ["test-cli", "dev-page", "dev-browser"]);
        assert_eq!(chosen(Scope::Full, &[], &["quiz"]), published);
        assert_eq!(chosen(Scope::Quick, &["browser"], &["quiz"]), published);
        assert!(choose(&plan(Scope::Quick, &[], &["quizz"])).is_err());
    }

    #[test]
    fn every_need_is_a_step_that_runs_earlier() {
        let names = Vec::from_iter(all_steps().map(|step| step.name));
        for (at, step) in all_steps().enumerate() {
            for need in step.needs {
                assert!(names[..at].contains(need), "{need}");
            }
        }
    }

    /// Otherwise a step would not be repeated for a product that has changed.
    #[test]
    fn a_step_ignores_no_input_of_a_step_that_it_needs() {
        for step in all_steps() {
            for need in all_steps().filter(|it| step.needs.contains(&it.name)) {
                assert!(step.ignores.iter().all(|it| need.ignores.contains(it)), "{}", step.name);
            }
        }
    }
}
