//! The readers: files in, a [`Trace`] out.
//!
//! A file's format is found from its first megabyte, and its lines are handed to that format's
//! reader one at a time, so a log is never in memory as a whole. To add a format, write a module
//! with a `FORMAT`, and list it in `FORMATS`.
//!
//! etcd's lines often stand among those of other programs, in a journal. So they take precedence
//! over a line that only looks like another format, and are looked for in the whole of a text.

mod etcd;
mod histories;
mod jepsen;
mod lines;
mod maelstrom;
mod operations;
mod trace;

use std::io::Read;
use std::ops::ControlFlow;

use self::histories::History;
use self::lines::{Line, Lines};
use super::history::Model;
use super::problem::{Cause, Problem};
use super::time::{Scale, Stamp};
use super::trace::{Place, Source, Trace};
use super::{MAX_BYTES, MAX_EVENTS, MAX_LANES};

/// The formats, in the order in which they are tried.
const FORMATS: [Format; 5] =
    [trace::FORMAT, maelstrom::FORMAT, jepsen::FORMAT, operations::FORMAT, etcd::FORMAT];
/// The index of etcd's format.
const ETCD: usize = FORMATS.len() - 1;

/// A format of files.
struct Format {
    /// The name that users see.
    name: &'static str,
    /// Tells whether a file that starts with this text has the format.
    recognises: fn(&str) -> bool,
    /// Creates the reader, which gets all files of the format.
    reader: fn() -> Box<dyn Reader>,
}

/// The reader of one format.
trait Reader {
    /// Reads a line that is not blank.
    fn line(&mut self, text: &str, place: Place, found: &mut Found) -> Result<(), Problem>;

    /// Reads a last line that has no line ending, so that its last word may be cut short.
    fn unfinished_line(
        &mut self,
        text: &str,
        place: Place,
        found: &mut Found,
    ) -> Result<(), Problem> {
        self.line(text, place, found)
    }

    /// Ends the file with this index.
    fn end_file(&mut self, _file: usize, _found: &mut Found) -> Result<(), Problem> {
        Ok(())
    }

    /// Adds the events that depend on several files.
    fn finish(&mut self, _found: &mut Found) -> Result<(), Problem> {
        Ok(())
    }
}

/// The findings of the readers so far.
#[derive(Default)]
struct Found {
    trace: Trace,
    /// The histories, which are joined once all events are known.
    histories: Vec<History>,
    /// The time zone of timestamps without one.
    zone_us: Option<i64>,
    /// The number of nodes whose order a file has set.
    fixed_nodes: usize,
    /// The first line that says that a test has crashed.
    crash: Option<Place>,
    /// Whether a line tells of the start of a test, before which its registers are empty.
    has_test_start: bool,
}

impl Found {
    /// Converts a timestamp to UTC, and notes what it lacks for that.
    fn utc(&mut self, stamp: Stamp) -> Stamp {
        let zone_us = self.zone_us.filter(|_| stamp.lacks.is_some());
        let stamp = zone_us.map_or(stamp, |zone_us| stamp.in_zone(zone_us));
        self.trace.lacks = self.trace.lacks.max(stamp.lacks);
        stamp
    }

    /// Notes that a last line is not used, because it may be cut off.
    fn distrust(&mut self, place: Place) {
        let source = &mut self.trace.sources[place.file];
        (source.cut_off, source.may_be_whole) = (Some(place.line), true);
    }
}

/// The facts that files may not tell.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Options {
    /// How far the time zone of timestamps without one is ahead of UTC.
    pub zone_us: Option<i64>,
    /// The model to check the operations against, instead of the one that they suggest.
    pub model: Option<Model>,
    /// The value of a register or key before the first operation. An empty text is no value.
    pub initial: Option<String>,
}

/// A file to be read.
pub struct Input<'a> {
    /// The name that users know it by.
    pub name: String,
    /// Its size, or 0 if that is unknown.
    pub size_bytes: u64,
    /// Its contents, which may be gzipped.
    pub bytes: Box<dyn Read + 'a>,
}

impl<'a> Input<'a> {
    /// Wraps a file that is in memory.
    #[must_use]
    pub fn of(name: &str, bytes: &'a [u8]) -> Self {
        Self { name: name.to_owned(), size_bytes: bytes.len() as u64, bytes: Box::new(bytes) }
    }
}

/// Reads files into one trace. A file of no known format is left out, unless all are.
///
/// # Errors
/// A file breaks its format, the files pass a limit, or they hold nothing to show.
pub fn read(inputs: Vec<Input<'_>>, options: &Options) -> Result<Trace, Problem> {
    if inputs.iter().fold(0, |sum: u64, it| sum.saturating_add(it.size_bytes)) > MAX_BYTES {
        return Err(Cause::TooLarge.into());
    }
    let mut found = Found { zone_us: options.zone_us, ..Found::default() };
    let mut readers = FORMATS.map(|format| (format.reader)());
    let mut room_bytes = MAX_BYTES;
    for Input { name, bytes, .. } in inputs {
        found.trace.sources.push(Source { name: name.clone(), ..Source::default() });
        let read = read_file(bytes, &mut readers, &mut found, &mut room_bytes);
        read.map_err(|problem| problem.in_file(&name))?;
    }
    for reader in &mut readers {
        reader.finish(&mut found)?;
    }
    let Found { mut trace, histories, fixed_nodes, crash, has_test_start, .. } = found;
    within_limits(&trace)?;
    let mut scales = trace.events.iter().map(|event| (Scale::of(event.time_us), event.place));
    let first = scales.next().map(|(scale, _)| scale);
    if let Some((_, Place { file, line })) = scales.find(|(scale, _)| Some(*scale) != first) {
        let problem = Problem { line: Some(line), ..Cause::OtherScale.into() };
        return Err(problem.in_file(&trace.sources[file].name));
    }
    histories::join(histories, first, &mut trace);
    trace.sort_nodes(fixed_nodes);
    trace.sources.iter_mut().for_each(count_left_out);
    if trace.events.is_empty() && trace.calls.is_empty() {
        return Err(nothing_to_show(&trace.sources, crash));
    }
    trace.model = options.model.or(trace.model);
    trace.initial = options.initial.clone().or(trace.initial).filter(|it| !it.is_empty());
    if has_test_start && trace.model == Some(Model::Register) {
        trace.initial.get_or_insert_with(|| "null".to_owned());
    }
    Ok(trace)
}

/// Reads the file of the trace's last source.
fn read_file(
    bytes: Box<dyn Read + '_>,
    readers: &mut [Box<dyn Reader>],
    found: &mut Found,
    room_bytes: &mut u64,
) -> Result<(), Problem> {
    let file = found.trace.sources.len() - 1;
    let mut lines = Lines::open(bytes, *room_bytes)?;
    let start = lines.start();
    let known = match format_of(&start, lines.is_long()) {
        _ if lines.is_archive() => None,
        None if lines.is_long() && !start.contains('\0') => {
            find_etcd(&mut lines, &mut *readers[ETCD], found)?.then_some(ETCD)
        }
        known => known,
    };
    let Some((format, reader)) = known.map(|index| (&FORMATS[index], &mut readers[index])) else {
        found.trace.sources[file].skipped = Some(match start.trim() {
            _ if lines.is_archive() => Cause::Archive,
            "" => Cause::Empty,
            text if text.contains("'event': '") => Cause::SingleQuotes,
            text if text.contains('\0') => Cause::NotText,
            _ => Cause::UnknownFormat,
        });
        return Ok(());
    };
    found.trace.sources[file].format = Some(format.name.to_owned());
    while let Some(line) = lines.next()? {
        found.trace.sources[file].lines += 1;
        read_line(&line, file, &mut **reader, found)?;
        within_limits(&found.trace)?;
    }
    *room_bytes = lines.room_bytes();
    // A reader marks each line that it cannot parse; only an unfinished last line is cut off.
    found.trace.sources[file].cut_off.take_if(|line| !lines.is_unfinished(*line));
    reader.end_file(file, found)?;
    let source = &mut found.trace.sources[file];
    source.cut_off = source.cut_off.or(lines.broken_off());
    source.has_trailer = lines.has_trailer();
    Ok(())
}

fn read_line(
    line: &Line<'_>,
    file: usize,
    reader: &mut dyn Reader,
    found: &mut Found,
) -> Result<(), Problem> {
    let place = Place { file, line: line.number };
    // A closing bracket ends a word, and the readers notice if a bracket stays open.
    if line.is_unfinished && !line.text.ends_with(['}', ']', ')']) {
        reader.unfinished_line(line.text, place, found)
    } else {
        reader.line(line.text, place, found)
    }
}

/// Returns the index of the format of a file that starts with this text, and `is_long` if it has
/// more.
fn format_of(start: &str, is_long: bool) -> Option<usize> {
    let first = FORMATS.iter().position(|format| (format.recognises)(start))?;
    if first == ETCD || trace::has_header(start) {
        return Some(first);
    }
    // A test's log may quote a few lines of etcd.
    let is_of_test = |line: &&str| line.contains("jepsen.") && jepsen::has_call(line);
    let events = start.lines().filter(is_of_test).count();
    if etcd::lines_of_members(start).nth(events.saturating_sub(1)).is_some() {
        return Some(ETCD);
    }
    let is_chance = is_long && events == 0 && etcd::is_journal(start);
    (!is_chance || trace::has_known_event(start)).then_some(first)
}

/// Looks for etcd's first line in the trace's last source, and hands it to `reader`. Returns
/// whether there is one.
fn find_etcd(
    lines: &mut Lines<'_>,
    reader: &mut dyn Reader,
    found: &mut Found,
) -> Result<bool, Problem> {
    let (file, mut count) = (found.trace.sources.len() - 1, 0);
    // A file of no known format is left out, whatever else is wrong with it.
    while let Ok(Some(line)) = lines.next() {
        count += 1;
        if (etcd::FORMAT.recognises)(line.text) {
            found.trace.sources[file].lines = count;
            read_line(&line, file, reader, found)?;
            return Ok(true);
        }
    }
    Ok(false)
}

fn within_limits(trace: &Trace) -> Result<(), Cause> {
    if trace.events.len() + trace.faults.len() > MAX_EVENTS {
        return Err(Cause::TooManyEvents);
    }
    if trace.nodes.len() > MAX_LANES { Err(Cause::TooManyLanes) } else { Ok(()) }
}

fn count_left_out(source: &mut Source) {
    source.used.sort_unstable();
    source.used.dedup();
    if source.skipped.is_some() {
        source.used.clear();
    }
    source.left_out = source.lines.saturating_sub(source.used.len());
    if source.left_out == 0 {
        source.used = Vec::new();
    }
}

fn nothing_to_show(sources: &[Source], crash: Option<Place>) -> Problem {
    if let Some(Place { file, line }) = crash {
        let problem = Problem { line: Some(line), ..Cause::TestCrashed.into() };
        return problem.in_file(&sources[file].name);
    }
    let of_tests = [Some(jepsen::FORMAT.name), Some(maelstrom::FORMAT.name)];
    if let Some(test) = sources.iter().find(|it| of_tests.contains(&it.format.as_deref())) {
        return Problem::from(Cause::NoOperations).in_file(&test.name);
    }
    let are_all_skipped = sources.iter().all(|source| source.skipped.is_some());
    match sources {
        [Source { name, skipped: Some(cause), .. }, ..] if are_all_skipped => {
            Problem::from(cause.clone()).in_file(name)
        }
        [only] => Problem::from(Cause::NoEvents).in_file(&only.name),
        _ => Cause::NoEvents.into(),
    }
}

/// Reads the file of `source` again, and passes each line that was left out to `visit`, with its
/// number.
///
/// # Errors
/// The file cannot be read.
pub fn left_out(
    source: &Source,
    bytes: Box<dyn Read + '_>,
    mut visit: impl FnMut(usize, &str) -> ControlFlow<()>,
) -> Result<(), Problem> {
    if source.left_out == 0 {
        return Ok(());
    }
    let in_file = |problem: Problem| problem.in_file(&source.name);
    let mut lines = Lines::open(bytes, MAX_BYTES).map_err(in_file)?;
    while let Some(Line { number, text, .. }) = lines.next().map_err(in_file)? {
        if source.used.binary_search(&number).is_err() && visit(number, text).is_break() {
            break;
        }
    }
    Ok(())
}
