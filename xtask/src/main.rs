//! `cargo xtask …`: sets a fresh machine up, then builds, serves, measures or tests Lockstep.
//!
//! A fresh clone needs only rustup, a C compiler, Node and npm. Each command installs the other
//! [`tools`] that it needs, so there is no list of set-up steps to go stale.
//!
//! It is a Rust program rather than a shell script, so that it is checked like the rest. It stays
//! small, because every fresh machine compiles it first.
//!
//! - [`shell`] runs other programs;
//! - [`estimate`] estimates the time of a step;
//! - [`version`] reads the versions of tools;
//! - [`tools`] installs what is missing;
//! - [`address`] writes the published address into the README and index.html;
//! - [`command_line`] builds `lockstep` for the tests or for a release;
//! - [`development`] builds and serves the page for the edit loop;
//! - [`engine`] writes the JavaScript engine that the page loads;
//! - [`translations`] updates the catalogues, and compiles them for the page;
//! - [`page`] builds `dist/`, [`size`] and [`site_size`] measure it, and [`serve`] serves it;
//! - [`mod@bench`] measures, and [`against`] compares with another revision;
//! - [`scaling`] measures how time and memory grow with the length of a run;
//! - [`speed`] checks each lab's instruction budget;
//! - [`suite`] lists and runs the steps of the tests.
//!
//! Every command can be repeated: a tool that is present at the right version is left alone.

#![allow(clippy::print_stdout, clippy::print_stderr, reason = "its output is for a terminal")]

mod address;
mod against;
mod bench;
mod chapters;
mod command_line;
mod development;
mod engine;
mod estimate;
mod page;
#[cfg(test)]
mod repository;
mod scaling;
mod serve;
mod shell;
mod site_size;
mod size;
mod speed;
mod suite;
mod tools;
mod translations;
mod version;

use anyhow::{Context, Result, bail};
use page::Variant;
use std::process::ExitCode;
use suite::{Extent, Plan, Scope};

const USAGE: &str = "\
cargo xtask serve [--port N]                serve a development build, and rebuild it on each save
cargo xtask serve --release [--port N]      build the published page and serve it
    (--no-build: serve the published page that is in dist/)
cargo xtask build                           leave the published page in dist/, for any static host
    (--messages, with either: a published page that panics says why on the browser's console)
    (--example-lab, with either: the page also has the lab of docs/adding-a-lab.md)
cargo xtask tools                           install what plain `trunk` needs
cargo xtask test --short                    run the Rust tests, but for the long sweeps
cargo xtask test --long                     run the long sweeps
cargo xtask test --rust                     run both
cargo xtask test --lint                     check formatting, lints and types
cargo xtask test                            run all of these, and rustdoc; none needs a browser
cargo xtask test --rest                     run the other steps of continuous integration
cargo xtask test --full                     run all steps of continuous integration
cargo xtask test --tree                     check a working tree: those steps, but on the
                                            development page in place of the published one
cargo xtask test --dev                      run the quick browser tests on the development page
cargo xtask test --only STEP                run one step; can be repeated
cargo xtask test --browser NAME             run tests/browser/NAME.test.mjs on the development page
                                            (with --full: on the published page); can be repeated
cargo xtask test --all [--seed N]           run all steps with long samples, from a fresh seed or N
    (--again, with any: also repeat the steps that have passed and whose inputs are unchanged)
cargo xtask bench                           measure the core, natively and in wasm, and the page
cargo xtask bench --against REVISION        compare the core with that of another revision
cargo xtask bench --versus                  measure our Raft side by side with the `raft` crate
cargo xtask bench --budgets                 count instructions, for the budgets of the step `speed`
cargo xtask bench --scaling [--lab LAB]     measure time and memory of short and long runs
    (--program FILE: measure this `lockstep` instead of building one)
cargo xtask size                            weigh the page in dist/ as a browser would load it
cargo xtask engine FILE                     verify the JavaScript engine, and write it with limits
cargo xtask translations                    merge the English texts into the catalogues, and report
                                            each language's coverage
    (--publish FOLDER: compile the catalogues into a staged page instead; the build does this)
cargo xtask chapters                        print the chapters as JSON, for the build of their pages
cargo xtask address                         write into README.md and index.html where Lockstep is
                                            published, as Cargo.toml says it
cargo xtask pictures                        retake the pictures of README.md and the manual";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match dispatch(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nxtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn dispatch(arguments: &[String]) -> Result<()> {
    let Some((command, options)) = arguments.split_first() else {
        println!("{USAGE}\n\n{}", suite::list_steps());
        return Ok(());
    };
    let mut options = Options(options.to_vec());
    match command.as_str() {
        "serve" => {
            let port = options.value("--port")?.map(|port| port.parse()).transpose();
            let port = port.context("--port takes a number from 0 to 65535")?;
            let port = port.unwrap_or(serve::DEFAULT_PORT);
            let (release, no_build) = (options.flag("--release"), options.flag("--no-build"));
            let variant = variant(&mut options);
            options.finish()?;
            match (release, no_build) {
                (false, false) => return development::serve(variant, port),
                (true, false) => page::build(variant)?,
                (_, true) => {}
            }
            serve::forever(&page::folder()?, port)
        }
        "tools" => {
            options.finish()?;
            tools::for_plain_trunk()
        }
        "build" => {
            let variant = variant(&mut options);
            options.finish()?;
            page::build(variant)
        }
        "test" => {
            let plan = plan(&mut options)?;
            options.finish()?;
            suite::run(&plan)
        }
        "bench" if options.flag("--scaling") => {
            let (lab, program) = (options.value("--lab")?, options.value("--program")?);
            options.finish()?;
            scaling::measure(lab.as_deref(), program.as_deref())
        }
        "bench" => {
            let revision = options.value("--against")?;
            let (versus, budgets) = (options.flag("--versus"), options.flag("--budgets"));
            options.finish()?;
            match (revision, versus, budgets) {
                (None, false, false) => bench::run_all(),
                (Some(revision), false, false) => against::compare(&revision),
                (None, true, false) => bench::versus(),
                (None, false, true) => bench::budgets(),
                _ => bail!("--against, --versus and --budgets: only one of them at a time"),
            }
        }
        "size" => {
            options.finish()?;
            size::report(&page::folder()?, size::Brotli::Everywhere)?;
            site_size::report(&page::folder()?)
        }
        "engine" => match &options.0[..] {
            [file] => engine::write(file.as_ref()),
            _ => bail!("`engine` takes the name of one file"),
        },
        "translations" => {
            let page = options.value("--publish")?;
            options.finish()?;
            page.map_or_else(translations::update, |page| {
                translations::publish::write(page.as_ref())
            })
        }
        "chapters" => {
            options.finish()?;
            chapters::print()
        }
        "address" => {
            options.finish()?;
            address::write()
        }
        "pictures" => {
            options.finish()?;
            tools::for_browser()?;
            page::build(Variant::default())?;
            suite::pictures()
        }
        "help" | "--help" | "-h" => dispatch(&[]),
        other => bail!("there is no command `{other}`; the commands are\n{USAGE}"),
    }
}

/// Reads the options of `cargo xtask test`.
fn plan(options: &mut Options) -> Result<Plan> {
    let (only, browser_files) = (options.values("--only")?, options.values("--browser")?);
    let seed = options.value("--seed")?.map(|seed| seed.parse()).transpose();
    let seed = seed.context("--seed takes a whole number")?;
    let all = options.flag("--all");
    let scopes = [
        ("--short", Scope::Short),
        ("--long", Scope::Long),
        ("--rust", Scope::Rust),
        ("--lint", Scope::Lint),
        ("--full", Scope::Full),
        ("--rest", Scope::Rest),
        ("--tree", Scope::Tree),
        ("--dev", Scope::Development),
    ];
    let asked: Vec<_> = scopes.into_iter().filter(|(flag, _)| options.flag(flag)).collect();
    let scope = match asked[..] {
        [] | [(_, Scope::Full)] if all => Scope::All,
        [] => Scope::Quick,
        [(_, scope)] => scope,
        [(one, _), (other, _), ..] => bail!("{one} and {other}: only one of them at a time"),
    };
    let again = options.flag("--again");
    Ok(Plan { scope, only, browser_files, extent: Extent::of(all, seed)?, again })
}

fn variant(options: &mut Options) -> Variant {
    Variant {
        panic_messages: options.flag("--messages"),
        example_lab: options.flag("--example-lab"),
    }
}

/// The arguments after the command. Each known option is removed, so any that remain are unknown.
struct Options(Vec<String>);

impl Options {
    fn flag(&mut self, name: &str) -> bool {
        let before = self.0.len();
        self.0.retain(|argument| argument != name);
        self.0.len() < before
    }

    fn value(&mut self, name: &str) -> Result<Option<String>> {
        let Some(at) = self.0.iter().position(|argument| argument == name) else {
            return Ok(None);
        };
        self.0.remove(at);
        if at == self.0.len() {
            bail!("{name} needs a value after it");
        }
        Ok(Some(self.0.remove(at)))
    }

    fn values(&mut self, name: &str) -> Result<Vec<String>> {
        let mut values = Vec::new();
        while let Some(value) = self.value(name)? {
            values.push(value);
        }
        Ok(values)
    }

    fn finish(self) -> Result<()> {
        match self.0.first() {
            Some(unknown) => bail!("`{unknown}` means nothing here; the commands are\n{USAGE}"),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn options(arguments: &[&str]) -> Options {
        Options(arguments.iter().map(ToString::to_string).collect())
    }

    #[test]
    fn options_are_taken_in_any_order() {
        let mut options = options(&["--no-build", "--port", "9000"]);
        assert_eq!(options.value("--port").unwrap().as_deref(), Some("9000"));
        assert!(options.flag("--no-build"));
        assert!(!options.flag("--no-build"));
        options.finish().unwrap();
    }

    #[test]
    fn a_repeated_option_keeps_all_its_values() {
        let mut options = options(&["--only", "format", "--only", "browser"]);
        assert_eq!(options.values("--only").unwrap(), ["format", "browser"]);
    }

    #[test]
    fn the_suite_is_quick_unless_more_is_asked_for() {
        let scope = |arguments| plan(&mut options(arguments)).map(|plan| plan.scope).ok();
        assert_eq!(scope(&[]), Some(Scope::Quick));
        assert_eq!(scope(&["--short"]), Some(Scope::Short));
        assert_eq!(scope(&["--long"]), Some(Scope::Long));
        assert_eq!(scope(&["--full"]), Some(Scope::Full));
        assert_eq!(scope(&["--all"]), Some(Scope::All));
        assert_eq!(scope(&["--dev"]), Some(Scope::Development));
        assert_eq!(scope(&["--tree"]), Some(Scope::Tree));
        assert_eq!(scope(&["--rest"]), Some(Scope::Rest));
        assert_eq!(scope(&["--full", "--rest"]), None);
    }

    #[test]
    fn a_missing_value_and_an_unknown_option_are_refused() {
        assert!(options(&["--port"]).value("--port").is_err());
        assert!(options(&["--prot", "9000"]).finish().is_err());
    }
}
