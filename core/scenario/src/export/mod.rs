//! Exports: a stretch of a run as a text for other programs.
//!
//! Each format is a plain writer that is given one event after the other: [`ndjson`](event_json)
//! prints what `lockstep run --events` prints, [`mermaid`] a sequence diagram, [`golden`] a script
//! for the test suite, [`trace`] a file that `lockstep trace` reads. An [`Export`] feeds a writer
//! from a reader of the run, in slices, so that writing a long run down never freezes the page; its
//! pieces, put together, are the file.

pub mod golden;
pub mod mermaid;
pub mod trace;

use std::fmt::Write as _;
use std::ops::RangeInclusive;

use lockstep_framework::lab::session::EventReader;
use lockstep_framework::lab::{Event, Names, Session};

use super::event_json;
use mermaid::Diagram;

/// What a run can be written down as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// One JSON object a line for each event.
    Ndjson,
    /// A sequence diagram in Mermaid's language.
    Mermaid,
    /// A golden script of the test suite.
    Golden,
    /// A trace, as real systems write it for Lockstep.
    Trace,
}

impl Format {
    /// Every format.
    pub const ALL: [Self; 4] = [Self::Ndjson, Self::Mermaid, Self::Golden, Self::Trace];

    /// Its name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ndjson => "ndjson",
            Self::Mermaid => "mermaid",
            Self::Golden => "golden",
            Self::Trace => "trace",
        }
    }

    /// How its files' names end, without a dot.
    #[must_use]
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Ndjson => "ndjson",
            Self::Mermaid => "mmd",
            Self::Golden => "txt",
            Self::Trace => "jsonl",
        }
    }
}

/// A file that is being written.
#[derive(Clone, Debug)]
pub struct Export {
    format: Format,
    names: Names,
    reader: EventReader,
    first: u64,
    last: u64,
    /// What begins the file, until it is given out.
    head: String,
    /// What ends it.
    foot: String,
    diagram: Diagram,
    trace: trace::Writer,
    done: bool,
}

impl Export {
    /// Begins to write down some steps of the branch that the cursor is on. A golden script tells a
    /// run from its beginning to the cursor, whatever steps are asked for. `intent` is what the
    /// file says of itself, where its format has comments.
    #[must_use]
    pub fn begin(
        session: &mut Session,
        format: Format,
        steps: RangeInclusive<u64>,
        intent: &str,
    ) -> Self {
        let (mut head, foot, steps) = match format {
            Format::Ndjson => (String::new(), String::new(), steps),
            Format::Mermaid => (mermaid::head(session.names(), intent), String::new(), steps),
            Format::Golden => {
                let steps = 0..=session.steps();
                (golden::head(session, intent), golden::ending(session), steps)
            }
            Format::Trace => (trace::head(session.names()), trace::ending(session), steps),
        };
        let first = *steps.start();
        let (reader, mut trace) =
            (session.reader(session.current_branch(), first), trace::Writer::default());
        if format == Format::Trace {
            trace.write(session, &reader, &[], &mut head);
        }
        Self {
            format,
            names: session.names(),
            reader,
            first,
            last: *steps.end(),
            diagram: Diagram::of_length(head.len()),
            trace,
            head,
            foot,
            done: false,
        }
    }

    /// The next piece of the file, for which at most so many steps are taken; `None` after the
    /// last.
    pub fn work(&mut self, session: &Session, most: u64) -> Option<String> {
        if self.done {
            return None;
        }
        let mut piece = std::mem::take(&mut self.head);
        // A trace tells the states after each step, so it takes one step at a time.
        let (reads, steps) = if self.format == Format::Trace { (most, 1) } else { (1, most) };
        for _ in 0..reads {
            let events = session.read(&mut self.reader, self.last, steps);
            self.write(session, &events, &mut piece);
            if self.has_read_all() {
                break;
            }
        }
        let full = self.format == Format::Mermaid && self.diagram.is_full();
        if full || self.has_read_all() {
            self.done = true;
            // The foot can be as long as all logs: it is not copied.
            self.foot.insert_str(0, &piece);
            piece = std::mem::take(&mut self.foot);
        }
        Some(piece)
    }

    /// How much of it has been written, in percent.
    #[must_use]
    pub fn percent(&self) -> u64 {
        let all = self.last.saturating_sub(self.first) + 1;
        let read = (self.reader.steps() + 1).saturating_sub(self.first);
        (read * 100 / all).min(100)
    }

    const fn has_read_all(&self) -> bool {
        self.reader.has_ended() || self.reader.steps() >= self.last
    }

    fn write(&mut self, session: &Session, events: &[Event], piece: &mut String) {
        let (names, each) = (self.names, events.iter());
        // Writing into a string does not fail.
        match self.format {
            Format::Ndjson => each.for_each(|it| _ = writeln!(piece, "{}", event_json(it, names))),
            Format::Golden => {
                let lines = each.filter_map(|event| golden::line(event, names));
                lines.for_each(|line| _ = writeln!(piece, "{line}"));
            }
            Format::Mermaid => each.for_each(|event| self.diagram.write(event, names, piece)),
            Format::Trace => self.trace.write(session, &self.reader, events, piece),
        }
    }
}

/// Lines of comment: `sign` before each line of a text. Nothing that somebody wrote can end one.
pub(crate) fn comment(sign: &str, text: &str) -> String {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    lines.map(|line| format!("{sign} {}\n", line.trim())).collect()
}
