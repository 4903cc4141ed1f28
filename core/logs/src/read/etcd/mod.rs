//! Reads the logs of etcd 3, in JSON or in the older text form.
//!
//! At the default log level, etcd's Raft library logs each change of role and both ends of each
//! vote, but no heartbeats and no entries. This module keeps the lines that matter. Its parts:
//!
//! - `line`: takes a line apart, whatever its form and prefix.
//! - `statement`: recognises what a line says.
//! - `members`: finds out which member wrote a line, and what the members are called.
//! - `events`: turns each member's lines into events.
//! - `terms`: follows a member's role and term through its log.
//! - `claims`: weighs what followers say about leaders, and infers the leader before a log begins.
//! - `groups`: tells clusters apart whose IDs are not logged.
//! - `prefixes`: finds the time zone of lines that have only their prefix's time.
//! - `years`: completes timestamps without a year.
//! - `summer`: orders the lines of the hour that repeats when summer time ends.
//! - `unfinished`: weighs a last line that may be cut off.
//! - `votes`: pairs the two ends of each message.

mod claims;
mod events;
mod groups;
mod line;
mod members;
mod prefixes;
mod statement;
mod summer;
mod terms;
mod unfinished;
mod votes;
mod years;

use std::collections::BTreeMap;

use lockstep_histories::store::Text;
use lockstep_kernel::time::SECOND_US;

use self::line::Line;
use self::members::Members;
use self::prefixes::{Anchor, Prefixes};
use self::statement::Statement;
use self::unfinished::Trust;
use super::{Format, Found, Reader};
use crate::MAX_EVENTS;
use crate::change::Trouble;
use crate::problem::{Cause, Problem};
use crate::time::{Lack, Stamp};
use crate::trace::{Place, shortened};

pub(super) const FORMAT: Format = Format {
    name: "etcd",
    recognises: |start| {
        start
            .lines()
            .map(str::trim_ascii_end)
            .any(|text| Line::parse(&line::unwrapped(text)).is_some())
    },
    reader: || Box::new(Etcd::default()),
};

/// Lists the lines of a text that name a member as their writer. No other program writes those.
pub(super) fn lines_of_members(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|text| {
        let text = line::unwrapped(text.trim_ascii_end());
        Line::parse(&text).is_some_and(|line| statement::of(&line).0.is_some())
    })
}

/// Tells whether a text starts like a journal or syslog: a time, a host, and `PROGRAM[PID]:`.
pub(super) fn is_journal(text: &str) -> bool {
    let has_prefix = |line: &str| {
        let rest = Stamp::parse(line).or_else(|| Stamp::parse_syslog(line));
        rest.and_then(|it| it.1.split_ascii_whitespace().nth(1)).is_some_and(|it| it.ends_with(':'))
    };
    // The first line may be a heading.
    text.lines().take(3).any(has_prefix)
}

/// A process writes its first lines within this time before the line that shows its start.
const START_US: u64 = SECOND_US;
/// If the time in a file goes back by more than this, another log was appended to it.
const JUMP_BACK_US: u64 = 2 * SECOND_US;

/// The ID of a member.
type Id = u64;

/// The writer of a line, as far as the line tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Writer {
    Member(Id),
    /// The member whose stream has this index. A stream has the lines of one process.
    Stream(usize),
}

/// A line that is kept.
struct Record {
    writer: Writer,
    /// The stream, unless the line only shows that the process runs.
    stream: Option<usize>,
    stamp: Stamp,
    place: Place,
    statement: Statement,
    text: Text,
}

/// The latest lines of a writer, of any kind. They show until when its process ran.
#[derive(Clone, Copy)]
struct Latest {
    last: (Stamp, Place),
    /// The last line before the latest pause, and the time at which that pause ended.
    before_pause: Option<((Stamp, Place), u64)>,
}

#[derive(Default)]
struct Etcd {
    records: Vec<Record>,
    members: Members,
    /// The streams of the current file by their origin and program, each with its latest time.
    streams: BTreeMap<String, BTreeMap<String, (usize, Stamp)>>,
    /// The program that is etcd at each origin: the last one whose line has named a member.
    programs: BTreeMap<String, String>,
    /// The process that has written each stream's last telling line, with its ID.
    processes: BTreeMap<usize, String>,
    latest: BTreeMap<Writer, Latest>,
    prefixes: Prefixes,
    /// Whether a line of the current file has the form of PD 3.0, and names a member.
    is_of_pd: bool,
    /// The last lines that end in a term, without a line ending.
    unfinished: Vec<Place>,
}

impl Reader for Etcd {
    fn line(&mut self, text: &str, place: Place, found: &mut Found) -> Result<(), Problem> {
        line::pieces(&line::unwrapped(text)).try_for_each(|piece| self.read(piece, place, found))
    }

    fn unfinished_line(
        &mut self,
        text: &str,
        place: Place,
        found: &mut Found,
    ) -> Result<(), Problem> {
        let text = line::unwrapped(text);
        match unfinished::trust(&text) {
            Trust::Part(part) => return self.line(part, place, found),
            Trust::IfConsistent => {
                self.unfinished.push(place);
                return self.line(&text, place, found);
            }
            Trust::Nothing => found.distrust(place),
        }
        Ok(())
    }

    fn end_file(&mut self, _: usize, _: &mut Found) -> Result<(), Problem> {
        self.read_held(None)?;
        (self.prefixes, self.is_of_pd) = (Prefixes::default(), false);
        self.streams.clear();
        self.programs.clear();
        for (writer, latest) in std::mem::take(&mut self.latest) {
            self.alive(writer, latest.last);
        }
        Ok(())
    }

    fn finish(&mut self, found: &mut Found) -> Result<(), Problem> {
        let Self { mut records, mut members, unfinished, .. } = std::mem::take(self);
        members.settle();
        records.retain_mut(|record| {
            members.of(record.writer).map(|member| record.writer = Writer::Member(member)).is_some()
        });
        for place in unfinished::remove_contradicted(&mut records, &unfinished) {
            found.distrust(place);
        }
        years::complete(&mut records);
        if let Some(end) = summer::unfold(&mut records) {
            found.trace.summer_end_us = Some(found.utc(end).time_us);
        }
        records.iter_mut().for_each(|record| record.stamp = found.utc(record.stamp));
        // A member's log may come in several files, in any order.
        records.sort_by_key(|record| (record.writer, record.stamp.time_us));
        Ok(events::add(records, &members, &mut found.trace)?)
    }
}

/// Returns a line's message, with the field that says what or how long, if it tells of trouble.
fn words(line: &Line<'_>, statement: Statement) -> Text {
    let detail = match statement {
        Statement::Exited(_) => line.field("\"error\""),
        Statement::Trouble(Trouble::SlowDisk, _) => line.field("\"took\""),
        Statement::Trouble(Trouble::LateHeartbeat, _) => line.field("\"exceeded-duration\""),
        _ => None,
    };
    let whole = |detail| shortened(&format!("{} ({detail})", line.message));
    detail.map_or_else(|| shortened(&line.message), whole)
}

impl Etcd {
    /// Reads one entry of the log.
    fn read(&mut self, text: &str, place: Place, found: &mut Found) -> Result<(), Problem> {
        let Some(mut line) = Line::parse(text) else {
            found.trace.sources[place.file].cut_off = Some(place.line);
            return Ok(());
        };
        let (member, statement) = statement::of(&line);
        self.is_of_pd |= line.is_of_pd() && member.is_some();
        // An older PD writes its own lines in this form too, but those of etcd without a zone.
        let is_foreign = line.is_of_systemd() || line.is_of_pd() && !self.is_of_pd;
        if is_foreign && statement.is_none() {
            return Ok(());
        }
        if line.is_bare() && line.local_prefix.is_some() {
            if self.prefixes.hold(text, place) {
                return Ok(());
            }
            self.read_held(None)?;
            line.stamp = self.prefixes.convert(&line, None);
        } else if member.is_some() || line.program.starts_with("etcd") {
            let anchor = Anchor::of(&line);
            self.read_held(anchor)?;
            self.prefixes.learn(line.origin, anchor);
        }
        self.keep(&line, place, member, statement)
    }

    /// Reads the lines that have waited for the time zone of their prefix. `next` is the anchor
    /// that follows them.
    fn read_held(&mut self, next: Option<Anchor>) -> Result<(), Problem> {
        for (text, place) in self.prefixes.release() {
            let mut line = Line::parse(&text).expect("the line was parsed before it was held");
            line.stamp = self.prefixes.convert(&line, next);
            let (member, statement) = statement::of(&line);
            self.keep(&line, place, member, statement)?;
        }
        Ok(())
    }

    /// Keeps what a line tells about its writer.
    fn keep(
        &mut self,
        line: &Line<'_>,
        place: Place,
        member: Option<Id>,
        statement: Option<Statement>,
    ) -> Result<(), Problem> {
        let (stream, stamp) = self.stream(line, place, member, statement);
        self.members.learn(line, stream, member)?;
        let writer = member.map_or(Writer::Stream(stream), Writer::Member);
        if statement.is_some_and(Statement::is_start) {
            self.end_life(writer, stamp);
        }
        if self.is_sign_of_life(line, stream, member.is_some() || statement.is_some()) {
            self.saw(writer, stamp, place);
        }
        if let Some(statement) = statement {
            let text = words(line, statement);
            let settings = (statement == Statement::Booting).then(|| statement::settings(line));
            for statement in [Some(statement), settings.flatten()].into_iter().flatten() {
                let (stream, text) = (Some(stream), text.clone());
                self.records.push(Record { writer, stream, stamp, place, statement, text });
            }
        }
        if self.records.len() > MAX_EVENTS { Err(Cause::TooManyEvents.into()) } else { Ok(()) }
    }

    /// Tells whether a line shows that its stream's process runs. Unless the line `is_telling`, it
    /// may be the first of the next process, whose start is not logged yet.
    fn is_sign_of_life(&mut self, line: &Line<'_>, stream: usize, is_telling: bool) -> bool {
        if line.is_of_systemd() {
            return false;
        }
        let is_known = self.processes.get(&stream).map(|process| process == line.process);
        if is_telling && is_known != Some(true) {
            self.processes.insert(stream, line.process.to_owned());
        }
        is_telling || is_known != Some(false)
    }

    /// Finds the stream of a line, and narrows a time in whole seconds by the line before it.
    fn stream(
        &mut self,
        line: &Line<'_>,
        place: Place,
        member: Option<Id>,
        statement: Option<Statement>,
    ) -> (usize, Stamp) {
        let Line { origin, mut program, mut stamp, .. } = *line;
        if member.is_some()
            && !program.is_empty()
            && self.programs.get(origin).is_none_or(|known| known != program)
        {
            self.programs.insert(origin.to_owned(), program.to_owned());
        }
        if line.is_of_systemd() {
            program = self.programs.get(origin).map_or("etcd", String::as_str);
        }
        let known = self.streams.get_mut(origin).and_then(|programs| programs.get_mut(program));
        let Some((stream, last)) = known.filter(|(_, last)| !jumps_back(*last, stamp)) else {
            let stream = self.members.add_stream(place.file, origin);
            let programs = self.streams.entry(origin.to_owned()).or_default();
            programs.insert(program.to_owned(), (stream, stamp));
            return (stream, stamp);
        };
        let end_us = stamp.time_us + u64::from(stamp.resolution_us);
        if (stamp.time_us..end_us).contains(&last.time_us) {
            stamp.resolution_us = u32::try_from(end_us - last.time_us).unwrap_or(1);
            stamp.time_us = last.time_us;
        }
        *last = stamp;
        let is_next_process = match (statement, member) {
            (Some(Statement::Booting), _) => true,
            (Some(Statement::Started { .. }), Some(id)) => self.members.is_of_another(*stream, id),
            _ => false,
        };
        if !is_next_process {
            return (*stream, stamp);
        }
        let next = self.members.add_successor(*stream);
        let ended = Writer::Stream(std::mem::replace(stream, next));
        self.end_life(ended, stamp);
        self.latest.remove(&ended);
        self.latest
            .insert(Writer::Stream(next), Latest { last: (stamp, place), before_pause: None });
        (next, stamp)
    }

    /// Notes that a writer has written a line.
    fn saw(&mut self, writer: Writer, stamp: Stamp, place: Place) {
        let Some(latest) = self.latest.get_mut(&writer) else {
            self.latest.insert(writer, Latest { last: (stamp, place), before_pause: None });
            return self.alive(writer, (stamp, place));
        };
        if stamp.time_us > latest.last.0.time_us + START_US {
            latest.before_pause = Some((latest.last, stamp.time_us));
        }
        latest.last = (stamp, place);
    }

    /// Keeps the last line of a process, given the line that shows that the next one starts.
    fn end_life(&mut self, writer: Writer, start: Stamp) {
        let Some(Latest { last, before_pause }) = self.latest.get(&writer).copied() else { return };
        let is_of_start = |time_us: u64| start.time_us <= time_us + START_US;
        if !is_of_start(last.0.time_us) {
            self.alive(writer, last);
        } else if let Some((line, _)) = before_pause.filter(|(_, end_us)| is_of_start(*end_us)) {
            self.alive(writer, line);
        }
    }

    fn alive(&mut self, writer: Writer, (stamp, place): (Stamp, Place)) {
        let (statement, text) = (Statement::Alive, "".into());
        self.records.push(Record { writer, stream: None, stamp, place, statement, text });
    }
}

/// Tells whether the time goes back so far that another log must have been appended.
fn jumps_back(last: Stamp, next: Stamp) -> bool {
    let back_us = last.time_us.saturating_sub(next.time_us + u64::from(next.resolution_us));
    let is_new_year = next.lacks == Some(Lack::Year) && back_us > years::HALF_YEAR_US;
    last.lacks == next.lacks && back_us >= JUMP_BACK_US && !is_new_year
}
