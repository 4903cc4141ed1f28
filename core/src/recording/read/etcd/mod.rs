//! Reads the logs of etcd 3, in JSON or in the older text form.
//!
//! At the default log level, etcd's Raft library logs each change of role and both ends of each
//! vote, but no heartbeats and no entries. This module keeps the lines that matter. Its parts:
//!
//! - `line`: takes a line apart, whatever its form and prefix.
//! - `statement`: recognises what a line says.
//! - `members`: finds out which member wrote a line, and what the members are called.
//! - `events`: turns each member's lines into events.
//! - `votes`: pairs the two ends of each message.

mod events;
mod line;
mod members;
mod statement;
mod votes;

use std::collections::{BTreeMap, BTreeSet};

use self::line::Line;
use self::members::Members;
use self::statement::Statement;
use super::{Format, Found, Reader};
use crate::raft::store::Text;
use crate::recording::MAX_EVENTS;
use crate::recording::problem::{Cause, Problem};
use crate::recording::time::{Lack, Stamp};
use crate::recording::trace::{Place, shortened};
use crate::sim::time::SECOND_US;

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
    /// The member whose stream has this index. A stream is a run of lines with the same prefix.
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
    /// The streams of the current file by their prefix, each with its latest time.
    streams: BTreeMap<String, (usize, Stamp)>,
    latest: BTreeMap<Writer, Latest>,
    /// The streams whose member has been removed from the cluster.
    removed: BTreeSet<usize>,
}

impl Reader for Etcd {
    fn line(&mut self, text: &str, place: Place, found: &mut Found) -> Result<(), Problem> {
        let text = line::unwrapped(text);
        let Some(line) = Line::parse(&text) else {
            found.trace.sources[place.file].cut_off = Some(place.line);
            return Ok(());
        };
        let (member, statement) = statement::of(&line);
        if line.is_of_systemd && statement.is_none() {
            return Ok(());
        }
        if statement == Some(Statement::Booting) {
            self.end_stream_if_removed(&line);
        }
        let (stream, stamp) = self.stream(&line, place);
        if statement == Some(Statement::Removed) {
            self.removed.insert(stream);
        }
        self.members.learn(&line, stream, member)?;
        let writer = member.map_or(Writer::Stream(stream), Writer::Member);
        if matches!(statement, Some(Statement::Booting | Statement::Started { .. })) {
            self.end_life(writer, stamp);
        }
        if !line.is_of_systemd {
            self.saw(writer, stamp, place);
        }
        if let Some(statement) = statement {
            let text = shortened(&line.message);
            self.records.push(Record {
                writer,
                stream: Some(stream),
                stamp,
                place,
                statement,
                text,
            });
        }
        if self.records.len() > MAX_EVENTS { Err(Cause::TooManyEvents.into()) } else { Ok(()) }
    }

    fn end_file(&mut self, _: usize, _: &mut Found) -> Result<(), Problem> {
        self.streams.clear();
        for (writer, latest) in std::mem::take(&mut self.latest) {
            self.alive(writer, latest.last);
        }
        Ok(())
    }

    fn finish(&mut self, found: &mut Found) -> Result<(), Problem> {
        let Self { mut records, members, .. } = std::mem::take(self);
        let dated = records.iter().find(|record| record.stamp.lacks != Some(Lack::Year));
        let dated_us = dated.map(|record| record.stamp.time_us);
        records.retain_mut(|record| {
            let Some(member) = members.of(record.writer) else { return false };
            if let (Some(Lack::Year), Some(dated_us)) = (record.stamp.lacks, dated_us) {
                record.stamp = record.stamp.near(dated_us);
            }
            (record.writer, record.stamp) = (Writer::Member(member), found.utc(record.stamp));
            true
        });
        // A member's log may come in several files, in any order.
        records.sort_by_key(|record| (record.writer, record.stamp.time_us));
        events::add(records, &members, &mut found.trace);
        Ok(())
    }
}

impl Etcd {
    /// Finds the stream of a line, and narrows a time in whole seconds by the line before it.
    fn stream(&mut self, line: &Line<'_>, place: Place) -> (usize, Stamp) {
        let mut stamp = line.stamp;
        if let Some((stream, last)) = self.streams.get_mut(line.origin) {
            let end_us = stamp.time_us + u64::from(stamp.resolution_us);
            if last.lacks != stamp.lacks || last.time_us < end_us + JUMP_BACK_US {
                if (stamp.time_us..end_us).contains(&last.time_us) {
                    stamp.resolution_us = u32::try_from(end_us - last.time_us).unwrap_or(1);
                    stamp.time_us = last.time_us;
                }
                *last = stamp;
                return (*stream, stamp);
            }
        }
        let stream = self.members.add_stream(place.file, line.origin);
        self.streams.insert(line.origin.to_owned(), (stream, stamp));
        (stream, stamp)
    }

    /// Ends the stream of a removed member, given the first line of the next process. That process
    /// is a new member, with another ID.
    fn end_stream_if_removed(&mut self, start: &Line<'_>) {
        if let Some(&(stream, _)) = self.streams.get(start.origin)
            && self.removed.remove(&stream)
        {
            self.end_life(Writer::Stream(stream), start.stamp);
            self.latest.remove(&Writer::Stream(stream));
            self.streams.remove(start.origin);
        }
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
