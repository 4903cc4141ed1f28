//! The data of the event list: a bounded window of rows over a run of any length.
//!
//! The list holds the filtered events of one range of steps. It grows backwards in chunks until it
//! is full. While it follows the cursor, it grows forwards and drops its oldest rows. The run is
//! read in slices, one per frame.

use lockstep_core::analysis::walk::{Pace, Walk};
use lockstep_core::lab::{Event, Names, Session};

use crate::shared::words::Language;
use crate::tools::search::Filter;

pub const MAX_ROWS: usize = 150;
/// The number of rows that one press of Earlier or Later adds.
const PAGE: usize = 75;
/// The maximum number of steps to read forwards. If the cursor is further ahead, the list restarts
/// there.
const LONGEST_CATCH_UP: u64 = 2_000;

/// A read in progress.
#[derive(Clone, Debug)]
struct Reading {
    walk: Walk,
    backwards: bool,
    /// The number of rows that are still wanted.
    room: usize,
    /// The rows of the current chunk. `first` is its first step.
    chunk: Vec<Event>,
    first: Option<u64>,
    /// The last step to read.
    until: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Listing {
    pub filter: Filter,
    /// Whether the list stays in place instead of following the cursor.
    pub stays: bool,
    /// The rows, oldest first.
    rows: Vec<Event>,
    /// The first and the last step that have been read.
    stretch: Option<(u64, u64)>,
    reading: Option<Reading>,
    /// The session's revision and branch for which the rows are valid.
    version: (u64, usize),
}

impl Listing {
    /// Returns the rows, oldest first.
    #[must_use]
    pub fn rows(&self) -> &[Event] {
        &self.rows
    }

    /// Lists the rows of each step, the newest step first. Within a step, effects follow their
    /// cause.
    pub fn steps(&self) -> impl Iterator<Item = &[Event]> {
        self.rows.chunk_by(|one, other| one.id.step() == other.id.step()).rev()
    }

    /// Returns the step that a read in progress has reached.
    #[must_use]
    pub fn progress(&self) -> Option<u64> {
        self.reading.as_ref().map(|reading| reading.walk.steps())
    }

    /// Tells whether there are steps before the listed range.
    #[must_use]
    pub fn has_earlier(&self) -> bool {
        self.stretch.is_some_and(|(first, _)| first > 0)
    }

    /// Tells whether there are steps between the listed range and the cursor.
    #[must_use]
    pub fn has_later(&self, cursor: u64) -> bool {
        self.stretch.is_some_and(|(_, last)| last < cursor)
    }

    /// Returns the last step that has been read.
    #[must_use]
    pub fn last(&self) -> Option<u64> {
        self.stretch.map(|(_, last)| last)
    }

    /// Clears the list, and starts reading backwards from `step`.
    pub fn show(&mut self, session: &Session, step: u64) {
        self.rows.clear();
        self.stretch = None;
        self.version = (session.revision(), session.current_branch());
        self.read_back(session, step, MAX_ROWS);
    }

    fn read_back(&mut self, session: &Session, step: u64, room: usize) {
        let walk = Walk::backwards(session, step);
        let (chunk, first) = (Vec::new(), None);
        self.reading = Some(Reading { walk, backwards: true, room, chunk, first, until: step });
    }

    fn read_on(&mut self, session: &Session, until: u64, room: usize) {
        let Some((_, last)) = self.stretch else { return };
        let walk = Walk::forwards(session, last + 1, u64::MAX);
        let (chunk, first) = (Vec::new(), None);
        self.reading = Some(Reading { walk, backwards: false, room, chunk, first, until });
    }

    /// Starts reading the previous or the next page, and stops following the cursor.
    pub fn browse(&mut self, session: &Session, backwards: bool) {
        self.stays = true;
        match self.stretch {
            Some((first, _)) if backwards && first > 0 => self.read_back(session, first - 1, PAGE),
            Some(_) if !backwards => self.read_on(session, session.steps(), PAGE),
            _ => {}
        }
    }

    /// Restarts the list if the run has changed, and follows the cursor unless the list `stays`.
    pub fn keep_up(&mut self, session: &Session) {
        let cursor = session.steps();
        if self.version != (session.revision(), session.current_branch()) {
            let step = self.stretch.map_or(cursor, |(_, last)| last.min(cursor));
            return self.show(session, if self.stays { step } else { cursor });
        }
        let Some((first, last)) = self.stretch else {
            if self.reading.is_none() {
                self.show(session, cursor);
            }
            return;
        };
        if self.stays || cursor == last {
            return;
        }
        if cursor < first || cursor > last + LONGEST_CATCH_UP {
            return self.show(session, cursor);
        }
        if cursor < last {
            self.rows.retain(|event| event.id.step() <= cursor);
            self.stretch = Some((first, cursor));
            if self.rows.len() < PAGE && first > 0 {
                self.read_back(session, first - 1, MAX_ROWS - self.rows.len());
            } else {
                self.reading = None;
            }
            return;
        }
        match &mut self.reading {
            Some(reading) if !reading.backwards => reading.until = cursor,
            _ => self.read_on(session, cursor, usize::MAX),
        }
    }

    /// Reads at most `most` more steps.
    pub fn work(&mut self, session: &Session, language: Language, names: Names, most: u64) {
        let Some(mut reading) = self.reading.take() else { return };
        let filter = self.filter.clone();
        let sieve = filter.sieve(language, names);
        let admits = |event: &Event| sieve.admits(event);
        if reading.backwards {
            self.work_back(session, &admits, most, reading);
            return;
        }
        let Some((first, mut last)) = self.stretch else { return };
        let Reading { walk, room, until, .. } = &mut reading;
        if last >= *until {
            self.reading = Some(reading);
            return;
        }
        let rows = &mut self.rows;
        let pace = walk.work(session, most, &mut |glance| {
            let admitted = glance.events.iter().filter(|event| admits(event));
            let before = rows.len();
            rows.extend(admitted.cloned());
            *room = room.saturating_sub(rows.len() - before);
            last = glance.step;
            last >= *until || *room == 0
        });
        self.stretch = Some((first, last));
        let is_done = pace == Pace::Ended || *room == 0 || self.stays && last >= *until;
        self.drop_oldest();
        // While the list follows the cursor, keep the walk for the cursor's next move.
        self.reading = (!is_done).then_some(reading);
    }

    /// Tells whether the read has steps left, and so needs another frame.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        let last = self.stretch.map_or(0, |(_, last)| last);
        self.reading.as_ref().is_some_and(|reading| reading.backwards || last < reading.until)
    }

    fn work_back(
        &mut self,
        session: &Session,
        admits: &dyn Fn(&Event) -> bool,
        most: u64,
        mut reading: Reading,
    ) {
        let Reading { walk, room, chunk, first, until, .. } = &mut reading;
        let pace = walk.work(session, most, &mut |glance| {
            first.get_or_insert(glance.step);
            chunk.extend(glance.events.iter().filter(|event| admits(event)).cloned());
            false
        });
        if pace == Pace::Going {
            self.reading = Some(reading);
            return;
        }
        let mut from = first.take().unwrap_or(0);
        let surplus = chunk.len().saturating_sub(*room);
        if surplus > 0 {
            // Cut at a step boundary, so that the next page begins where this one ends.
            from = chunk[surplus - 1].id.step() + 1;
            chunk.retain(|event| event.id.step() >= from);
        }
        *room = room.saturating_sub(chunk.len());
        let is_done = surplus > 0 || *room < MAX_ROWS / 5 || pace == Pace::Ended;
        let last = self.stretch.map_or(*until, |(_, last)| last);
        self.stretch = Some((from, last));
        self.rows.splice(0..0, chunk.drain(..));
        self.drop_newest();
        self.reading = (!is_done).then_some(reading);
    }

    fn drop_oldest(&mut self) {
        let surplus = self.rows.len().saturating_sub(MAX_ROWS);
        if surplus > 0 {
            let cut = self.rows[surplus - 1].id.step();
            self.rows.retain(|event| event.id.step() > cut);
            self.stretch = self.stretch.map(|(_, last)| (cut + 1, last));
        }
    }

    fn drop_newest(&mut self) {
        if self.rows.len() > MAX_ROWS {
            let cut = self.rows[MAX_ROWS].id.step();
            self.rows.retain(|event| event.id.step() < cut);
            self.stretch = self.stretch.map(|(first, _)| (first, cut - 1));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::scenario::story;
    use lockstep_core::sim::event::EventId;
    use lockstep_core::sim::run::Goal;

    fn session(steps: u64) -> Session {
        let mut session = story!("leader-crash").scenario().open();
        session.go(Goal::Steps(steps));
        session
    }

    fn settle(listing: &mut Listing, session: &Session) {
        for _ in 0..10_000 {
            listing.keep_up(session);
            if !listing.is_busy() {
                return;
            }
            listing.work(session, Language::ENGLISH, session.names(), 40);
        }
        panic!("the list is never done");
    }

    /// Returns all events up to `last` that the filter admits.
    fn expected(session: &Session, filter: &Filter, last: u64) -> Vec<EventId> {
        let events = session.events(0, last).into_iter();
        let sieve = filter.sieve(Language::ENGLISH, session.names());
        events.filter(|event| sieve.admits(event)).map(|event| event.id).collect()
    }

    fn names(listing: &Listing) -> Vec<EventId> {
        listing.rows().iter().map(|event| event.id).collect()
    }

    fn filters() -> [Filter; 3] {
        let text = |text: &str| Filter { text: text.to_owned(), ..Filter::default() };
        [Filter::default(), text("leader"), Filter { details: true, ..text("n2") }]
    }

    #[test]
    fn the_list_holds_the_newest_events_that_are_admitted() {
        let session = session(900);
        for filter in filters() {
            let mut listing = Listing { filter: filter.clone(), ..Listing::default() };
            settle(&mut listing, &session);
            let (rows, all) = (names(&listing), expected(&session, &filter, 900));
            assert!(rows.len() <= MAX_ROWS);
            assert!(all.ends_with(&rows), "{filter:?}");
            assert!(rows.len() * 2 > all.len().min(MAX_ROWS), "{} rows", rows.len());
        }
    }

    #[test]
    fn it_follows_the_cursor_either_way() {
        let mut session = session(500);
        for filter in filters() {
            let mut listing = Listing { filter: filter.clone(), ..Listing::default() };
            for steps in [500, 501, 540, 539, 700, 20, 6_000] {
                session.go(Goal::Steps(steps));
                settle(&mut listing, &session);
                let all = expected(&session, &filter, steps);
                let rows = names(&listing);
                assert!(all.ends_with(&rows) && rows.len() <= MAX_ROWS, "{steps}, {filter:?}");
                assert_eq!(rows.is_empty(), all.is_empty());
            }
        }
    }

    #[test]
    fn browsing_shows_everything_once_and_comes_back() {
        let session = session(1_500);
        let filter = Filter { details: true, ..Filter::default() };
        let mut listing = Listing { filter: filter.clone(), ..Listing::default() };
        settle(&mut listing, &session);
        let all = expected(&session, &filter, 1_500);
        let mut pages = 0;
        while listing.has_earlier() {
            listing.browse(&session, true);
            settle(&mut listing, &session);
            let rows = names(&listing);
            let place = all.iter().position(|id| rows.first() == Some(id)).expect("a row");
            assert_eq!(all[place..place + rows.len()], rows, "no gap");
            assert!(rows.len() <= MAX_ROWS);
            pages += 1;
        }
        assert!(pages > 5);
        assert_eq!(names(&listing).first(), all.first());
        while listing.has_later(session.steps()) {
            listing.browse(&session, false);
            settle(&mut listing, &session);
        }
        assert_eq!(names(&listing).last(), all.last());
    }
}
