//! `lockstep log`: what the nodes of a run write down of themselves, and a search in it.

use std::io::{self, Write};
use std::process::ExitCode;

use lexopt::{Arg, Parser, ValueExt};
use lockstep_core::lab::json_codec::node_of;
use lockstep_core::scenario::{Problem, log_line};
use regex::Regex;
use regex_syntax::Error;

use super::{Failure, HINT, read, terminal};
use crate::until::Until;

/// How many steps are taken before their lines are printed. A session looks at the limits of a run
/// as often, so both stop at the same step.
const SLICE: u64 = 1_000;

/// Prints the lines that are asked for while the run goes on. As with grep, the exit code is 1 if
/// there is none.
pub(super) fn run(mut parser: Parser) -> Result<ExitCode, Failure> {
    let (mut argument, mut until) = (None, Until::default());
    let (mut nodes, mut expressions) = (Vec::new(), Vec::new());
    while let Some(option) = parser.next()? {
        match option {
            Arg::Long("until") => until.read(&mut parser)?,
            Arg::Long("node") => nodes.push(parser.value()?.string()?),
            Arg::Long("grep") => expressions.push(expression(&parser.value()?.string()?)?),
            Arg::Value(value) if argument.is_none() => argument = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let argument =
        argument.ok_or_else(|| Failure::Input(format!("log: missing FILE or LINK; {HINT}")))?;
    let scenario = read(&argument)?;
    let end = until.end(&scenario)?;
    let session = scenario.open();
    let names = session.names();
    let in_words = |problem: Problem| Failure::Input(problem.to_string());
    let nodes = nodes.iter().map(|name| node_of("--node", name, names).map_err(in_words));
    let nodes = nodes.collect::<Result<Vec<_>, _>>()?;

    // A reader forgets what it has told, so a long run takes no more memory than a short one.
    let mut reader = session.reader(session.current_branch(), 0);
    let mut output = io::BufWriter::new(terminal::output());
    let mut code = ExitCode::FAILURE;
    loop {
        let before = reader.steps();
        for event in session.read_until(&mut reader, end.moment, SLICE) {
            if !nodes.is_empty() && !nodes.contains(&event.node) {
                continue;
            }
            let Some(line) = log_line(&event, names) else { continue };
            if expressions.is_empty() || expressions.iter().any(|one| one.is_match(&line)) {
                writeln!(output, "{line}")?;
                code = ExitCode::SUCCESS;
            }
        }
        output.flush()?;
        if let Some(excess) = reader.excess() {
            return Err(in_words(Problem::of_excess(excess)));
        }
        if reader.steps() < before + SLICE {
            if let Some(line) = end.line() {
                writeln!(output, "{line}")?;
                output.flush()?;
            }
            return Ok(if end.is_reached() { code } else { ExitCode::FAILURE });
        }
    }
}

/// A regular expression. Where it is wrong, its character says so, counted from 1.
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
    // What is left to go wrong is the size of what it stands for.
    Regex::new(text).map_err(|error| Failure::Input(format!("--grep: {error}")))
}
