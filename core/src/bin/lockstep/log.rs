//! `lockstep log`: prints and searches the logs of a run's nodes.

use std::io::{self, Write};
use std::process::ExitCode;

use clap::Args;
use lockstep_core::lab::Event;
use lockstep_core::lab::json_codec::node_of;
use lockstep_core::scenario::{InputError, LogLine, log_line};
use regex::Regex;
use regex_syntax::Error;

use crate::failure::Failure;
use crate::source::{Seed, read};
use crate::terminal;
use crate::until::Until;

/// The number of steps whose lines are printed together. A session checks a run's limits at the
/// same interval, so both stop at the same step.
const SLICE: u64 = 1_000;

/// The arguments of `lockstep log`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// A scenario file, a story's name or a link.
    #[arg(value_name = "FILE|STORY|LINK")]
    source: String,
    /// Print only this node's lines. Can be repeated.
    #[arg(long = "node", value_name = "NAME")]
    nodes: Vec<String>,
    /// Print only matching lines. If repeated, one match is enough.
    #[arg(long = "grep", value_name = "REGEX", value_parser = expression)]
    expressions: Vec<Regex>,
    /// Print the lines as the page shows them, with faults.
    #[arg(long)]
    plain: bool,
    /// Like --plain, with packets and other routine lines.
    #[arg(long)]
    packets: bool,
    #[command(flatten)]
    until: Until,
    #[command(flatten)]
    seed: Seed,
}

/// Prints the matching lines as the run proceeds. As with grep, the exit code is 1 if none matches.
pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let Arguments { source, nodes, expressions, plain, packets, until, seed } = arguments;
    let scenario = seed.apply(read(&source)?);
    let end = until.end(&scenario)?;
    let session = scenario.open();
    let names = session.names();
    let in_words = |problem: InputError| Failure::Input(problem.to_string());
    let nodes = nodes.iter().map(|name| node_of("--node", name, names).map_err(in_words));
    let nodes = nodes.collect::<Result<Vec<_>, _>>()?;
    let line_of = |event: &Event| {
        if plain || packets {
            let line = LogLine::in_run(event, session.config())?;
            let is_wanted = nodes.is_empty() || nodes.iter().any(|node| line.concerns(*node));
            (is_wanted && (packets || !line.is_routine)).then(|| line.printed(names))
        } else if nodes.is_empty() || nodes.contains(&event.node) {
            log_line(event, names)
        } else {
            None
        }
    };

    // A reader drops the events that it has returned, so memory does not grow with the run.
    let mut reader = session.reader(session.current_branch(), 0);
    let mut output = io::BufWriter::new(terminal::output());
    let mut code = ExitCode::FAILURE;
    loop {
        let before = reader.steps();
        for event in session.read_until(&mut reader, end.moment, SLICE - before % SLICE) {
            let Some(line) = line_of(&event) else { continue };
            if expressions.is_empty() || expressions.iter().any(|one| one.is_match(&line)) {
                writeln!(output, "{line}")?;
                code = ExitCode::SUCCESS;
            }
        }
        output.flush()?;
        // A step of users' code counts as several, so only a slice without any step shows the end.
        let is_at_end = reader.steps() == before;
        let checks_limits = is_at_end || reader.steps().is_multiple_of(SLICE);
        if let Some(excess) = reader.excess().filter(|_| checks_limits) {
            return Err(in_words(InputError::of_excess(excess)));
        }
        if is_at_end {
            if let Some(line) = end.line() {
                writeln!(output, "{line}")?;
                output.flush()?;
            }
            return Ok(if end.is_reached() { code } else { ExitCode::FAILURE });
        }
    }
}

/// Parses a regular expression. An error names the position of the mistake, counted from 1.
fn expression(text: &str) -> Result<Regex, Failure> {
    let wrong = |column: usize, kind: &dyn std::fmt::Display| {
        Failure::Input(format!("--grep, character {column}: {kind}"))
    };
    match regex_syntax::parse(text) {
        Ok(_) => {}
        Err(Error::Parse(error)) => return Err(wrong(error.span().start.column, error.kind())),
        Err(Error::Translate(error)) => return Err(wrong(error.span().start.column, error.kind())),
        Err(error) => return Err(Failure::Input(format!("--grep: {error}"))),
    }
    // The syntax is valid, but the compiled expression may still be too large.
    Regex::new(text).map_err(|error| Failure::Input(format!("--grep: {error}")))
}
