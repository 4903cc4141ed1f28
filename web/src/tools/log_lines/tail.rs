//! The newest log lines of all nodes, up to the cursor.
//!
//! Each step is read, worded and searched once. A move or a seek drops only the lines after it, so
//! the work of a frame does not depend on the run's length.

use lockstep_core::lab::session::EventReader;
use lockstep_core::lab::{Names, Session, TimedChoice};
use lockstep_core::scenario::{LogLine, LogText};

use crate::shared::words::Language;
use crate::tools::search::expression::Expression;

/// The most lines that are kept.
const MAX_ROWS: usize = 5_000;
/// The most steps that are read in a frame.
pub(super) const SLICE_STEPS: u64 = 2_000;
/// The number of steps before the cursor at which reading begins, if it is twice as far behind.
const LOOK_BACK_STEPS: u64 = 200_000;
/// The number of steps before the cursor whose packets are kept.
const PACKET_STEPS: u64 = 500;

#[derive(Debug)]
pub(super) struct Row {
    pub(super) line: LogLine,
    /// The line's words, its fields, and the event's sentence on a page that is not in English.
    texts: [String; 3],
    /// The texts with the markers of the search, or `None` if none of them matches.
    pub(super) found: Option<[String; 3]>,
    /// Whether it matches only if `\|` is read as "or".
    pub(super) is_loose: bool,
}

impl Row {
    fn new(line: LogLine, names: Names, language: Language) -> Self {
        let LogText { words, fields } = line.text(names);
        let is_foreign = language.tag() != Language::ENGLISH.tag();
        let sentence = is_foreign.then(|| language.sentence(names, &line.event));
        Self {
            line,
            texts: [words, fields, sentence.unwrap_or_default()],
            found: None,
            is_loose: false,
        }
    }

    /// Marks the matches of the first of the search's readings that has any.
    fn search(&mut self, readings: &[Expression]) {
        let marked = |expression: &Expression| {
            let mark = |text: &String| if text.is_empty() { None } else { expression.mark(text) };
            self.texts.each_ref().map(|text| mark(text).unwrap_or_else(|| text.clone()))
        };
        let found = readings.iter().map(marked).enumerate().find(|(_, it)| *it != self.texts);
        self.is_loose = matches!(found, Some((1.., _)));
        self.found =
            found.map(|(_, it)| it).or_else(|| readings.is_empty().then(|| self.texts.clone()));
    }

    const fn step(&self) -> u64 {
        self.line.event.id.step()
    }
}

#[derive(Debug, Default)]
pub(super) struct Tail {
    /// The text of the search.
    pub(super) text: String,
    /// The reason why that text is no regular expression. It then matches every line.
    pub(super) mistake: Option<String>,
    /// The compiled search: first as typed, and then with `\|` as "or", as in `grep`.
    readings: Vec<Expression>,
    pub(super) has_packets: bool,
    /// The lines from step `first` up to, but without, step `next`.
    rows: Vec<Row>,
    first: u64,
    next: u64,
    reader: Option<EventReader>,
    /// The revision, branch, choices and language under which the rows were read.
    version: Option<(u64, usize)>,
    choices: Vec<TimedChoice>,
    language: Language,
}

impl Tail {
    /// Lists the rows that match the search, oldest first.
    pub(super) fn matches(&self) -> impl DoubleEndedIterator<Item = &Row> {
        self.rows.iter().filter(|row| row.found.is_some())
    }

    /// Tells whether the rows reach back to the run's start.
    pub(super) const fn is_whole(&self) -> bool {
        self.first == 0
    }

    pub(super) const fn lags(&self, session: &Session) -> bool {
        self.next <= session.steps()
    }

    pub(super) fn search(&mut self, text: String) {
        let compiled = (!text.trim().is_empty()).then(|| Expression::new(text.trim())).transpose();
        self.mistake = compiled.as_ref().err().cloned();
        let read_packets = self.reads_packets();
        self.readings = Vec::from_iter(compiled.unwrap_or_default());
        if !self.readings.is_empty() && text.contains("\\|") {
            self.readings.extend(Expression::new(&text.trim().replace("\\|", "|")));
        }
        self.text = text;
        if self.reads_packets() != read_packets {
            self.rewind(self.next);
        }
        for row in &mut self.rows {
            row.search(&self.readings);
        }
    }

    /// Tells whether packets are read. A search may match nothing else.
    const fn reads_packets(&self) -> bool {
        self.has_packets || !self.readings.is_empty()
    }

    pub(super) fn keep_packets(&mut self, are_wanted: bool) {
        self.has_packets = are_wanted;
        self.rewind(self.next);
    }

    /// Drops the lines that are no longer true, and reads one slice towards the cursor.
    pub(super) fn keep_up(&mut self, session: &Session, language: Language) {
        let cursor = session.steps();
        if std::mem::replace(&mut self.language, language) != language {
            self.begin_at(0);
        }
        self.follow_choices(session);
        if self.next > cursor + 1 {
            self.rewind(cursor + 1);
        }
        if cursor > self.next + 2 * LOOK_BACK_STEPS {
            self.begin_at(cursor - LOOK_BACK_STEPS);
        }
        if self.lags(session) {
            self.read(session);
        }
    }

    /// Rewinds to the first choice that has changed, after a move, an undo or a change of branch.
    fn follow_choices(&mut self, session: &Session) {
        let (branch, choices) = (session.current_branch(), session.choices());
        let version = (session.revision(), branch);
        if self.version.replace(version) == Some(version) {
            return;
        }
        let same = self.choices.iter().zip(choices).take_while(|(old, new)| old == new).count();
        let changed = self.choices.get(same).into_iter().chain(choices.get(same));
        let moment = changed.map(|(moment, _)| *moment).min();
        self.rewind(moment.map_or(self.next, |moment| session.steps_before(branch, moment)));
        self.choices = choices.to_vec();
    }

    /// Drops the lines from `step` on, and all packets, which are then read again.
    fn rewind(&mut self, step: u64) {
        let again = if self.reads_packets() { PACKET_STEPS } else { 0 };
        let next = step.min(self.next).saturating_sub(again);
        if next <= self.first {
            return self.begin_at(0);
        }
        self.rows.retain(|row| row.step() < next && !row.line.is_routine);
        (self.next, self.reader) = (next, None);
    }

    fn begin_at(&mut self, step: u64) {
        self.rows.clear();
        (self.first, self.next, self.reader) = (step, step, None);
    }

    fn read(&mut self, session: &Session) {
        let (cursor, next, has_packets) = (session.steps(), self.next, self.reads_packets());
        let reader =
            self.reader.get_or_insert_with(|| session.reader(session.current_branch(), next));
        let events = session.read(reader, cursor, SLICE_STEPS);
        self.next = if reader.has_ended() { cursor + 1 } else { next.max(reader.steps() + 1) };

        let is_kept = |line: &LogLine| {
            !line.is_routine || has_packets && line.event.id.step() + PACKET_STEPS > cursor
        };
        self.rows.retain(|row| is_kept(&row.line));
        let (config, names) = (session.config(), session.names());
        for line in events.iter().filter_map(|event| LogLine::in_run(event, config)).filter(is_kept)
        {
            let mut row = Row::new(line, names, self.language);
            row.search(&self.readings);
            self.rows.push(row);
        }
        if self.rows.len() > MAX_ROWS {
            // Make room for many frames at once.
            let first = self.rows[self.rows.len() - MAX_ROWS * 4 / 5].step();
            self.rows.retain(|row| row.step() >= first);
            self.first = first;
        }
    }
}
