//! `lockstep trace`: reads the logs and histories of a real system, and prints who led when and
//! which checks fail. The last line repeats the result as JSON.

mod files;
mod json;
mod text;

use std::fs::File;
use std::io::{self, Write};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use lockstep_core::format::text::parse_duration;
use lockstep_core::recording::read::{self, Options};
use lockstep_core::recording::time::{parse_date, parse_zone};
use lockstep_core::recording::{
    Cause, Model, Period, Problem, Recording, Source, Summary, Verdict, english,
};

use self::files::{STANDARD_INPUT, open};
use crate::failure::Failure;
use crate::{UNDECIDED, terminal};

/// The endings of documents and pictures, which often lie beside logs and hold none.
const DOCUMENT_ENDINGS: [&str; 5] = ["md", "html", "pdf", "png", "svg"];

/// The arguments of `lockstep trace`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// The files or folders to read, or - for standard input.
    #[arg(value_name = "LOG", required = true)]
    files: Vec<String>,
    /// List leaders and messages from this time on.
    #[arg(long = "from", value_name = "WHEN", value_parser = when("--from"))]
    from_us: Option<u64>,
    /// List leaders and messages up to this time.
    #[arg(long = "to", value_name = "WHEN", value_parser = when("--to"))]
    to_us: Option<u64>,
    /// The time zone of lines that have none, such as +07:00.
    #[arg(long = "zone", value_name = "OFFSET", value_parser = zone)]
    zone_us: Option<i64>,
    /// The model to check a client history against.
    #[arg(long, value_parser = model)]
    model: Option<Model>,
    /// The initial value of a register or of each key.
    #[arg(long, value_name = "VALUE")]
    initial: Option<String>,
    /// Print the lines that were not used.
    #[arg(long = "left-out")]
    lists_left_out: bool,
    /// Save a single file that the page opens.
    #[arg(short, long, value_name = "TRACE")]
    output: Option<String>,
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let files = files::list(&arguments.files)?;
    arguments.validate(&files)?;
    let period = arguments.period();
    let Arguments { zone_us, model, initial, lists_left_out, output, .. } = arguments;
    let options = Options { zone_us, model, initial };
    let inputs = files.iter().map(|path| open(path)).collect::<Result<_, _>>()?;
    let recording = read::read(inputs, &options).and_then(Recording::new).map_err(refused)?;
    if let Some(name) = output {
        let shown_from_us = Some(period.from_us).filter(|from_us| *from_us > 0);
        save(&recording, &name, shown_from_us)
            .map_err(|it| Failure::Input(format!("{name}: {it}")))?;
    }
    let summary = &recording.summary;
    let code = if summary.failures().next().is_some() {
        ExitCode::FAILURE
    } else if let Some(unjudged) = unjudged(summary) {
        terminal::note(format_args!("no check fails, but {}", text::printable(&unjudged)));
        ExitCode::from(UNDECIDED)
    } else {
        ExitCode::SUCCESS
    };
    terminal::conclude(code, |mut output| {
        if lists_left_out {
            for (path, source) in files.iter().zip(&summary.sources) {
                print_left_out(path, source, &mut output)?;
            }
        }
        text::write(&recording, period, &mut output)?;
        Ok(writeln!(output, "{}", json::result(&recording, period))?)
    })
}

/// Names the first check or file that may hide a violation, because it was not judged.
fn unjudged(summary: &Summary) -> Option<String> {
    let check = summary.checks.iter().find(|report| match report.verdict {
        Verdict::Undecided
        | Verdict::Unfit(_)
        | Verdict::BeginsLate
        | Verdict::NothingSucceeded => true,
        Verdict::Holds
        | Verdict::Fails(_)
        | Verdict::NoEvidence
        | Verdict::DataLost(_)
        | Verdict::Rewound(_) => false,
    });
    let check = check.map(|it| english::check_name(it.check, summary.model));
    let file = || summary.sources.iter().find(|source| is_unread(source));
    (check.map(|name| format!("{name} is undecided")))
        .or_else(|| Some(format!("{} was not read in full; see the remarks", file()?.name)))
}

/// Tells whether a file may have events that were not read.
fn is_unread(source: &Source) -> bool {
    let ending = Path::new(&source.name).extension().unwrap_or_default();
    match &source.skipped {
        None => source.has_trailer || source.cut_off.is_some() && source.may_be_whole,
        Some(Cause::Empty) => false,
        Some(Cause::UnknownFormat | Cause::NotText) => {
            !DOCUMENT_ENDINGS.iter().any(|it| ending.eq_ignore_ascii_case(it))
        }
        Some(_) => true,
    }
}

impl Arguments {
    /// Returns the period whose leaders and messages are listed.
    fn period(&self) -> Period {
        Period { from_us: self.from_us.unwrap_or(0), to_us: self.to_us.unwrap_or(u64::MAX) }
    }

    /// Rejects arguments that contradict each other.
    fn validate(&self, files: &[PathBuf]) -> Result<(), Failure> {
        let Period { from_us, to_us } = self.period();
        let output = self.output.as_ref().and_then(|name| Path::new(name).canonicalize().ok());
        let mistake = if from_us > to_us {
            "--from: is later than --to"
        } else if self.lists_left_out && self.files.iter().any(|file| file == STANDARD_INPUT) {
            "--left-out: needs files, because it reads them twice"
        } else if output.is_some() && files.iter().any(|file| file.canonicalize().ok() == output) {
            "--output: would overwrite a file that is read"
        } else {
            return Ok(());
        };
        Err(Failure::Input(mistake.to_owned()))
    }
}

/// Returns a parser for the date or time after `option`, which yields microseconds.
fn when(option: &'static str) -> impl Fn(&str) -> Result<u64, Failure> + Clone {
    let expected = "a date such as 2026-03-04T09:15:00Z, or a time such as 2.5s";
    move |text| {
        let time_us = parse_date(text).or_else(|| parse_duration(text));
        time_us.ok_or_else(|| invalid(option, expected, text))
    }
}

fn zone(text: &str) -> Result<i64, Failure> {
    parse_zone(text).ok_or_else(|| invalid("--zone", "an offset such as +07:00", text))
}

fn model(text: &str) -> Result<Model, Failure> {
    let expected = format!("one of {}", Model::ALL.map(Model::name).join(", "));
    Model::named(text).ok_or_else(|| invalid("--model", &expected, text))
}

fn invalid(option: &str, expected: &str, text: &str) -> Failure {
    Failure::Input(format!("{option}: must be {expected}, not {text:?}"))
}

fn refused(problem: Problem) -> Failure {
    Failure::Input(text::printable(&problem.to_string()))
}

fn save(recording: &Recording, name: &str, shown_from_us: Option<u64>) -> io::Result<()> {
    let mut file = io::BufWriter::new(File::create(name)?);
    recording.trace.write(shown_from_us).try_for_each(|line| file.write_all(line.as_bytes()))?;
    file.flush()
}

fn print_left_out(path: &Path, source: &Source, output: &mut impl Write) -> Result<(), Failure> {
    let name = &source.name;
    let mut printed = Ok(());
    let print = |line, text: &str| {
        printed = writeln!(output, "{name}:{line}: {}", text::printable(text));
        if printed.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    };
    read::left_out(source, open(path)?.bytes, print).map_err(refused)?;
    Ok(printed?)
}
