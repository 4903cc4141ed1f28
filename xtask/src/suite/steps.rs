//! The table of the suite's steps.

use super::browser::Group;
use super::files::{
    CORE_TESTS, Files, MANUAL, NOT_COMPILED, NOT_IN_BROWSER, NOT_IN_COMMAND_LINE, NOT_IN_GO,
    NOT_IN_PAGE,
};
use super::report::{self, Notes};
use super::{Plan, browser, code, compiled, examples, go, manual, random, rust};
use crate::command_line::{self, Build};
use crate::page::{self, Variant};
use crate::{development, site_size, size, speed, tools};
use anyhow::Result;
use std::path::PathBuf;
use std::time::Duration;

/// A named part of the suite.
pub(super) struct Step {
    pub(super) name: &'static str,
    /// The description that is printed when it starts.
    pub(super) does: &'static str,
    /// Its time on the slow machine of docs/figures.md, after the steps above it in a clean clone.
    pub(super) slow_s: u32,
    /// The steps whose products it uses.
    pub(super) needs: &'static [&'static str],
    /// The files whose change does not repeat it.
    pub(super) ignores: Files,
    /// The files that it ignores and reads all the same, because another step tests what is made of
    /// them: the manual's part of the site, and the tests that are built with the command line.
    pub(super) drafts: Files,
    /// Installs its tools.
    pub(super) install: fn() -> Result<()>,
    /// Returns the reason why it does not apply to this machine, if there is one.
    pub(super) obstacle: fn() -> Option<&'static str>,
    /// Returns the file that it leaves for other steps, if there is one.
    pub(super) product: fn() -> Option<PathBuf>,
    /// Reads the clock by which its CPU time is measured.
    pub(super) cpu_time: fn() -> Option<Duration>,
    pub(super) work: fn(&Plan) -> Result<Notes>,
}

/// The defaults of a step: it reads every file but the manual, and needs no tool and no other step.
const STEP: Step = Step {
    name: "",
    does: "",
    slow_s: 0,
    needs: &[],
    ignores: &[MANUAL],
    drafts: &[],
    install: || Ok(()),
    obstacle: || None,
    product: || None,
    cpu_time: report::own_cpu_time,
    work: |_| unreachable!("each step has its own work"),
};

/// Gives a step's result no notes.
fn plain(result: Result<()>) -> Result<Notes> {
    result.map(|()| Notes::default())
}

fn install_browsers() -> Result<()> {
    tools::for_browser().and_then(|()| tools::other_browsers())
}

/// The steps that check the code without running it.
pub(super) const LINT: &[Step] = &[
    Step {
        name: "format",
        does: "looks whether `cargo fmt` would change anything",
        slow_s: 10,
        ignores: NOT_COMPILED,
        install: tools::for_checks,
        work: |_| plain(code::format()),
        ..STEP
    },
    Step {
        name: "lint",
        does: "checks the JavaScript and its types, the lock files and the workflows of GitHub",
        slow_s: 10,
        install: tools::for_lint,
        work: |_| plain(code::lint()),
        ..STEP
    },
    Step {
        name: "clippy",
        does: "lints all Rust code",
        slow_s: 235,
        ignores: NOT_COMPILED,
        // With all features, the command line embeds the engine.
        install: || tools::for_checks().and_then(|()| tools::engine()),
        work: |_| plain(code::clippy()),
        ..STEP
    },
];

/// The step of rustdoc, which `.ci/run` leaves to GitHub.
pub(super) const DOC: &[Step] = &[Step {
    name: "doc",
    does: "makes the documentation, in which every link must lead somewhere",
    slow_s: 105,
    ignores: NOT_COMPILED,
    install: tools::engine,
    work: |_| plain(code::doc()),
    ..STEP
}];

/// The steps of the README's test command. They need no browser and no root.
pub(super) const SHORT: &[Step] = &[
    Step {
        name: "short",
        does: "compiles the core and its test programs, then runs all tests but the long ones",
        slow_s: 960,
        install: tools::for_rust_tests,
        work: |plan| rust::test_short(plan.extent),
        ..STEP
    },
    Step {
        name: "manual",
        does: "runs the manual's samples, and checks its tables and its links",
        slow_s: 30,
        ignores: &[],
        install: tools::for_rust_tests,
        work: |plan| plain(rust::test_manual(plan.extent)),
        ..STEP
    },
];

/// The step of the tests that [`SHORT`] leaves out.
pub(super) const LONG: &[Step] = &[Step {
    name: "long",
    does: "runs the long tests of the same test programs",
    slow_s: 450,
    install: tools::for_rust_tests,
    work: |plan| rust::test_long(plan.extent),
    ..STEP
}];

/// The other steps that need no page.
pub(super) const PROGRAMS: &[Step] = &[
    Step {
        name: "examples",
        does: "lints and type-checks the examples in Python and Go",
        slow_s: 20,
        install: || tools::go::provide().and_then(|()| tools::python_linters().map(drop)),
        work: |_| plain(examples::check()),
        ..STEP
    },
    Step {
        name: "test-cli",
        does: "compiles the command line of the Rust tests, unless they have run",
        slow_s: 2,
        ignores: NOT_IN_COMMAND_LINE,
        drafts: &[CORE_TESTS],
        install: tools::engine,
        product: || Build::Tests.program().ok(),
        work: |_| plain(Build::Tests.compile()),
        ..STEP
    },
    Step {
        name: "speed",
        does: "counts the instructions that a step of each lab takes",
        slow_s: 85,
        ignores: NOT_IN_COMMAND_LINE,
        drafts: &[CORE_TESTS],
        install: tools::valgrind,
        obstacle: speed::obstacle,
        work: |_| plain(speed::check(Build::Tests)),
        ..STEP
    },
    Step {
        name: "random",
        does: "runs all labs with random faults",
        slow_s: 100,
        needs: &["test-cli"],
        ignores: NOT_IN_COMMAND_LINE,
        work: |plan| plain(random::check(plan.extent)),
        ..STEP
    },
    Step {
        name: "go",
        does: "builds Go programs, right and wrong, and tests them on the command line",
        slow_s: 150,
        needs: &["test-cli"],
        ignores: NOT_IN_GO,
        install: tools::go::provide,
        work: |plan| plain(go::test(plan.extent)),
        ..STEP
    },
    Step {
        name: "browsers",
        does: "installs the browsers, so that this can overlap with the builds",
        slow_s: 120,
        work: |_| plain(install_browsers()),
        ..STEP
    },
];

/// The steps that build and test the published page.
pub(super) const PUBLISHED: &[Step] = &[
    Step {
        name: page::RECORD,
        does: "builds the page as it is published",
        slow_s: page::SLOW_S,
        ignores: NOT_IN_PAGE,
        drafts: &[MANUAL],
        install: || tools::for_page().map(drop),
        product: || Some(page::folder().ok()?.join("index.html")),
        work: |_| {
            page::compile(Variant::default())?;
            plain(code::refuse_warnings(page::published_build()?))
        },
        ..STEP
    },
    Step {
        name: "size",
        does: "weighs the page as a browser would load it",
        slow_s: 20,
        needs: &[page::RECORD],
        ignores: NOT_IN_PAGE,
        obstacle: size::obstacle,
        work: |_| plain(size::report(&page::folder()?, size::Brotli::ForBudgets)),
        ..STEP
    },
    Step {
        name: "browser",
        does: "runs the browser tests on the published page",
        slow_s: 1_000,
        needs: &[page::RECORD, "test-cli"],
        ignores: NOT_IN_BROWSER,
        install: install_browsers,
        cpu_time: report::machine_cpu_time,
        work: |plan| browser::on_published_page(Group::Others, &plan.browser_files, plan.extent),
        ..STEP
    },
    Step {
        name: "manual-site",
        does: "writes the manual into the published site again, weighs that, and tests its links",
        slow_s: 60,
        needs: &[page::RECORD, "test-cli"],
        ignores: &[],
        install: install_browsers,
        cpu_time: report::machine_cpu_time,
        work: |plan| {
            manual::write(&page::folder()?)?;
            site_size::report(&page::folder()?)?;
            browser::on_published_page(Group::Manual, &[], plan.extent)
        },
        ..STEP
    },
];

/// The step that builds the development page.
pub(super) const DEVELOPMENT: &[Step] = &[Step {
    name: development::RECORD,
    does: "builds the development page",
    slow_s: development::SLOW_S,
    ignores: NOT_IN_PAGE,
    drafts: &[MANUAL],
    install: || tools::for_development().map(drop),
    product: || Some(development::folder().ok()?.join("index.html")),
    work: |_| {
        development::build()?;
        plain(code::refuse_warnings(development::cargo_build()?))
    },
    ..STEP
}];

/// The defaults of a step that runs browser tests on the development page.
const ON_DEVELOPMENT_PAGE: Step = Step {
    needs: &[development::RECORD, "test-cli"],
    install: install_browsers,
    cpu_time: report::machine_cpu_time,
    ..STEP
};

/// The step of the quick browser tests. One of them reads the manual.
pub(super) const QUICK_BROWSER: &[Step] = &[Step {
    name: "dev-browser",
    does: "tries each lab and feature on the development page",
    slow_s: 300,
    ignores: &[],
    install: tools::for_browser,
    work: |plan| browser::quick_on_development_page(&plan.browser_files),
    ..ON_DEVELOPMENT_PAGE
}];

/// The steps that stand in for [`PUBLISHED`] in the check of a working tree.
pub(super) const TREE: &[Step] = &[
    Step {
        name: "tree-browser",
        does: "runs the browser tests on the development page",
        slow_s: 900,
        ignores: NOT_IN_BROWSER,
        work: |_| browser::on_development_page(Group::Others),
        ..ON_DEVELOPMENT_PAGE
    },
    Step {
        name: "manual-tree",
        does: "writes the manual into the development page again, and tests its examples there",
        slow_s: 40,
        ignores: &[],
        work: |_| {
            manual::write(&development::folder()?)?;
            browser::on_development_page(Group::Manual)
        },
        ..ON_DEVELOPMENT_PAGE
    },
];

/// The steps that build and test the released command line.
pub(super) const RELEASE: &[Step] = &[
    Step {
        name: "cli",
        does: "compiles the command line for release, and runs a story and a challenge",
        slow_s: 600,
        ignores: NOT_IN_COMMAND_LINE,
        install: tools::engine,
        product: || Build::Release.program().ok(),
        work: |_| plain(Build::Release.compile().and_then(|()| command_line::try_release())),
        ..STEP
    },
    Step {
        name: "cli-speed",
        does: "counts the instructions of the released command line",
        slow_s: 30,
        ignores: NOT_IN_COMMAND_LINE,
        install: tools::valgrind,
        obstacle: speed::obstacle,
        work: |_| plain(speed::check(Build::Release)),
        ..STEP
    },
    Step {
        name: "compiled",
        does: "tests the compiling runtime for users' code, and the challenges' right solutions",
        slow_s: 1_200,
        ignores: NOT_IN_GO,
        drafts: &[CORE_TESTS],
        install: || tools::engine().and_then(|()| tools::go::provide()),
        work: |plan| plain(compiled::test(plan.extent)),
        ..STEP
    },
];
