//! `lockstep trace`: reads the logs and histories of a real system, and says who led when and which
//! checks fail. The last line of its output has the same as JSON.

mod json;
mod text;

use std::fs::{File, Metadata};
use std::io::{self, Write};
use std::ops::ControlFlow;
use std::process::ExitCode;

use lexopt::{Arg, Parser, ValueExt};
use lockstep_core::format::text::parse_duration;
use lockstep_core::recording::read::{self, Input, Options};
use lockstep_core::recording::time::{parse_date, parse_zone};
use lockstep_core::recording::{Model, Period, Problem, Recording, Source, Verdict};

use super::{Failure, HINT, terminal};

/// The exit code if a check's search has run out of its budget.
const UNDECIDED: u8 = 3;
/// The name of standard input among the files.
const STANDARD_INPUT: &str = "-";

struct Arguments {
    files: Vec<String>,
    options: Options,
    /// The time of which leaders and messages are listed.
    period: Period,
    /// The file to save the trace in.
    output: Option<String>,
    lists_left_out: bool,
}

pub(super) fn run(parser: Parser) -> Result<ExitCode, Failure> {
    let Arguments { files, options, period, output, lists_left_out } = Arguments::read(parser)?;
    let inputs = files.iter().map(|name| open(name)).collect::<Result<_, _>>()?;
    let recording = read::read(inputs, &options).and_then(Recording::new).map_err(refused)?;
    if let Some(name) = output {
        let shown_from_us = Some(period.from_us).filter(|from_us| *from_us > 0);
        save(&recording, &name, shown_from_us)
            .map_err(|it| Failure::Input(format!("{name}: {it}")))?;
    }
    let mut output = io::BufWriter::new(terminal::output());
    if lists_left_out {
        for (name, source) in files.iter().zip(&recording.summary.sources) {
            print_left_out(name, source, &mut output)?;
        }
    }
    text::write(&recording, period, &mut output)?;
    writeln!(output, "{}", json::result(&recording, period))?;
    output.flush()?;
    let summary = &recording.summary;
    Ok(if summary.failures().next().is_some() {
        ExitCode::FAILURE
    } else if summary.checks.iter().any(|report| report.verdict == Verdict::Undecided) {
        ExitCode::from(UNDECIDED)
    } else {
        ExitCode::SUCCESS
    })
}

impl Arguments {
    fn read(mut parser: Parser) -> Result<Self, Failure> {
        let (mut files, mut options, mut output) = (Vec::new(), Options::default(), None);
        let (mut from_us, mut to_us, mut lists_left_out) = (0, u64::MAX, false);
        let time = "a date such as 2026-03-04T09:15:00Z, or a time such as 2.5s";
        let parse_time = |text: &str| parse_date(text).or_else(|| parse_duration(text));
        while let Some(option) = parser.next()? {
            match option {
                Arg::Long("from") => from_us = value(&mut parser, "--from", time, parse_time)?,
                Arg::Long("to") => to_us = value(&mut parser, "--to", time, parse_time)?,
                Arg::Long("zone") => {
                    options.zone_us =
                        Some(value(&mut parser, "--zone", "an offset such as +07:00", parse_zone)?);
                }
                Arg::Long("model") => {
                    let known = format!("one of {}", Model::ALL.map(Model::name).join(", "));
                    options.model = Some(value(&mut parser, "--model", &known, Model::named)?);
                }
                Arg::Long("initial") => options.initial = Some(parser.value()?.string()?),
                Arg::Short('o') | Arg::Long("output") => output = Some(parser.value()?.string()?),
                Arg::Long("left-out") => lists_left_out = true,
                Arg::Value(file) => files.push(file.string()?),
                other => return Err(other.unexpected().into()),
            }
        }
        let same_file = |one: &str, other: &str| {
            std::fs::canonicalize(one)
                .is_ok_and(|one| std::fs::canonicalize(other).is_ok_and(|it| it == one))
        };
        let mistake = if files.is_empty() {
            format!("trace: missing FILE; {HINT}")
        } else if from_us > to_us {
            "--from: is later than --to".to_owned()
        } else if lists_left_out && files.iter().any(|file| file == STANDARD_INPUT) {
            "--left-out: needs files, because it reads them twice".to_owned()
        } else if output
            .as_ref()
            .is_some_and(|output| files.iter().any(|file| same_file(file, output)))
        {
            "--output: would overwrite a file that is read".to_owned()
        } else {
            return Ok(Self {
                files,
                options,
                period: Period { from_us, to_us },
                output,
                lists_left_out,
            });
        };
        Err(Failure::Input(mistake))
    }
}

/// Parses the value of an option, which must be what `expected` describes.
fn value<T>(
    parser: &mut Parser,
    option: &str,
    expected: &str,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<T, Failure> {
    let text = parser.value()?.string()?;
    parse(&text)
        .ok_or_else(|| Failure::Input(format!("{option}: must be {expected}, not {text:?}")))
}

fn refused(problem: Problem) -> Failure {
    Failure::Input(text::printable(&problem.to_string()))
}

/// A folder among the files, as `store/*` gives. It is left out with a remark.
struct Folder;

impl io::Read for Folder {
    fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
        Err(io::ErrorKind::IsADirectory.into())
    }
}

fn open(name: &str) -> Result<Input<'static>, Failure> {
    if name == STANDARD_INPUT {
        return Ok(Input {
            name: "standard input".to_owned(),
            size_bytes: 0,
            bytes: Box::new(io::stdin()),
        });
    }
    let metadata = std::fs::metadata(name).ok();
    if metadata.as_ref().is_some_and(Metadata::is_dir) {
        return Ok(Input { name: name.to_owned(), size_bytes: 0, bytes: Box::new(Folder) });
    }
    let file = File::open(name).map_err(|error| Failure::Input(format!("{name}: {error}")))?;
    let size_bytes = metadata.map_or(0, |metadata| metadata.len());
    Ok(Input { name: name.to_owned(), size_bytes, bytes: Box::new(file) })
}

fn save(recording: &Recording, name: &str, shown_from_us: Option<u64>) -> io::Result<()> {
    let mut file = io::BufWriter::new(File::create(name)?);
    recording.trace.write(shown_from_us).try_for_each(|line| file.write_all(line.as_bytes()))?;
    file.flush()
}

fn print_left_out(name: &str, source: &Source, output: &mut impl Write) -> Result<(), Failure> {
    let mut printed = Ok(());
    let print = |line, text: &str| {
        printed = writeln!(output, "{name}:{line}: {}", text::printable(text));
        if printed.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    };
    read::left_out(source, open(name)?.bytes, print).map_err(refused)?;
    Ok(printed?)
}
