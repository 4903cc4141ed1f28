//! `lockstep compare`: runs one script of faults under each protocol, and prints the results.

mod json;
mod table;

use std::fmt::Display;
use std::process::ExitCode;

use clap::Args;
use lockstep_core::comparison::{Address, DEFAULT_SEEDS, Digests, Figures, Replay, Script, Story};
use lockstep_core::scenario::{InputError, text};

use crate::failure::Failure;
use crate::source::{is_file, read_file};
use crate::terminal::{self, print};

/// The largest value of `--seeds`.
const MAX_SEEDS: u64 = 10_000;

/// The arguments of `lockstep compare`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// A built-in comparison's name, a script file or its link.
    #[arg(value_name = "SCRIPT")]
    source: Option<String>,
    /// Use this seed instead of the script's.
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// The number of seeds to measure.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_SEEDS)]
    seeds: u64,
    /// Print JSON instead of a table.
    #[arg(long, conflicts_with = "script")]
    json: bool,
    /// Print the script's file instead of running it.
    #[arg(long)]
    script: bool,
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let Arguments { source, seed, seeds, json: is_json, script: prints_script } = arguments;
    if !(1..=MAX_SEEDS).contains(&seeds) {
        return Err(Failure::Input(format!("--seeds: must lie between 1 and {MAX_SEEDS}")));
    }
    let Some(argument) = source else { return print(&list()) };
    let (mut script, mut digests) = read(&argument)?;
    if let Some(seed) = seed {
        (script.seed, digests) = (seed, None);
    }
    if prints_script {
        return print(&script.to_json());
    }
    let refused = |problem: InputError| Failure::Input(problem.to_string());
    let comparison = script.run().map_err(refused)?;
    let mut figures = Figures::default();
    figures.add(comparison.sample());
    for offset in 1..seeds {
        terminal::throttled_progress(format_args!("comparing: seed {} of {seeds}", offset + 1));
        figures.add(script.sample(offset).map_err(refused)?);
    }
    let replay = digests.map(|digests| comparison.replay(&digests));
    if replay.is_some_and(|replay| replay != Replay::Verified) {
        terminal::note("warning: the runs differ from those that the link's author saw");
    }
    let mut code = ExitCode::SUCCESS;
    for caption in &script.captions {
        for expected in comparison.unmet(caption) {
            let title = comparison.runs[expected.contender].contender.title;
            terminal::note(format_args!(
                "the caption at {} is untrue of {title}",
                text::duration(caption.at_us)
            ));
            code = ExitCode::FAILURE;
        }
    }
    terminal::conclude(code, |output| {
        Ok(match is_json {
            true => writeln!(output, "{}", json::result(&comparison, &figures, replay)),
            false => output.write_all(table::table(&comparison, &figures).as_bytes()),
        }?)
    })
}

/// Reads a file if one of that name exists, else a story's name or a link.
fn read(argument: &str) -> Result<(Script, Option<Digests>), Failure> {
    let in_file = |problem: &dyn Display| Failure::Input(format!("{argument}: {problem}"));
    let mut link = argument.to_owned();
    if is_file(argument) {
        let bytes = read_file(argument).map_err(|error| in_file(&error))?;
        match lockstep_core::scenario::fragment::link_in_file(&bytes) {
            Some(held) => link = held,
            None => {
                return Ok((Script::from_bytes(bytes).map_err(|problem| in_file(&problem))?, None));
            }
        }
    }
    match Story::named(&link).map(Address::Story).map(Ok).or_else(|| Address::read(&link)) {
        Some(Ok(Address::Story(story))) => Ok((story.script(), None)),
        Some(Ok(Address::Script(script, digests))) => Ok((script, Some(digests))),
        Some(Err(problem)) => Err(Failure::Input(problem.to_string())),
        None => {
            Err(in_file(&"not a file, a built-in comparison or a link; see `lockstep compare`"))
        }
    }
}

/// Returns one line for each story: its name and question.
fn list() -> String {
    let width = Story::all().map(|story| story.name.len()).max().unwrap_or_default();
    let line =
        |story: Story| format!("{:width$}  {}\n", story.name, story.script().question.english);
    Story::all().map(line).collect()
}
