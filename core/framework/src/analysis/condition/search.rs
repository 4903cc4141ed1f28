//! Finds the next place at which one of several conditions comes true, or the last one before.

use lockstep_kernel::event::EventId;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{LONGEST_RUN_US, Moment};

use super::Condition;
use super::watch::{Sight, Watch};
use crate::analysis::walk::{Glance, Pace, Walk};
use crate::lab::Session;

/// How many steps beyond the cursor a search goes where nobody has been yet.
pub const MAX_AHEAD: u64 = 1_000_000;

/// A condition that was found to come true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found {
    /// Which: its place in the list of those that are searched for.
    pub place: usize,
    /// The last step up to there.
    pub step: u64,
    /// The moment after that step, or the later one at which it has been so for long enough.
    pub moment: Moment,
    /// The event that makes it, if it is one.
    pub event: Option<EventId>,
}

impl Found {
    /// Where a cursor has to go to see it.
    #[must_use]
    pub const fn goal(&self) -> Goal {
        match self.event {
            Some(_) if self.step > 0 => Goal::Steps(self.step),
            Some(_) => Goal::Moment(Moment::START),
            None => Goal::Moment(self.moment),
        }
    }

    /// Whether a cursor has come to it, or past it.
    #[must_use]
    pub const fn is_behind(&self, session: &Session) -> bool {
        match self.event {
            Some(_) => self.step <= session.steps(),
            None => self.moment.time_us <= session.moment().time_us,
        }
    }
}

/// How far a search came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// It goes on.
    Going,
    /// It has found something.
    Found(Found),
    /// There is none: backwards up to the beginning; forwards up to the end, or as far as it goes.
    Nothing,
}

/// A search for the nearest place at which one of some conditions comes true.
#[derive(Clone, Debug)]
pub struct Search {
    wanted: Vec<Condition>,
    watches: Vec<Watch>,
    walk: Walk,
    backwards: bool,
    /// The step from which it looks, and its time.
    from: (u64, u64),
    /// How far it goes where nobody has been yet.
    furthest: u64,
    found: Option<Found>,
}

impl Search {
    /// A search from the cursor on. It goes [`MAX_AHEAD`] steps, and further only where the run
    /// has been seen.
    #[must_use]
    pub fn forwards(session: &Session, wanted: Vec<impl Into<Condition>>) -> Self {
        let from = (session.steps(), session.moment().time_us);
        let wanted: Vec<Condition> = wanted.into_iter().map(Into::into).collect();
        // What happens needs no past. All else is known once the steps are that it rests on.
        let first = |condition: &Condition| match condition.landmark() {
            Some(_) => from.0 + 1,
            None => Watch::first_step(condition, session, from.0, from.1),
        };
        let first = wanted.iter().map(first).min().unwrap_or(from.0 + 1);
        let walk = Walk::forwards(session, first, u64::MAX).watching(session, &wanted);
        let furthest = from.0.saturating_add(MAX_AHEAD);
        Self { furthest, ..Self::of(wanted, walk, false, from) }
    }

    /// A search that goes ahead of the cursor as it plays, without an end: see
    /// [`Self::work_until`].
    #[must_use]
    pub fn ahead(session: &Session, wanted: Vec<impl Into<Condition>>) -> Self {
        Self { furthest: u64::MAX, ..Self::forwards(session, wanted) }
    }

    /// A search back from the step before step `from`.
    #[must_use]
    pub fn backwards(session: &Session, from: u64, wanted: Vec<impl Into<Condition>>) -> Self {
        let wanted: Vec<Condition> = wanted.into_iter().map(Into::into).collect();
        // Only the way from the beginning tells when a fact has come true, and how often.
        let walk = match wanted.iter().all(|condition| condition.landmark().is_some()) {
            true => Walk::backwards(session, from.saturating_sub(1)),
            false => Walk::forwards(session, 0, from),
        };
        let walk = walk.watching(session, &wanted);
        Self::of(wanted, walk, true, (from, session.moment().time_us))
    }

    fn of(wanted: Vec<Condition>, walk: Walk, backwards: bool, from: (u64, u64)) -> Self {
        let watches = wanted.iter().cloned().map(Watch::new).collect();
        Self { wanted, watches, walk, backwards, from, furthest: 0, found: None }
    }

    /// What is searched for.
    #[must_use]
    pub fn wanted(&self) -> &[Condition] {
        &self.wanted
    }

    /// The step that it has come to.
    #[must_use]
    pub const fn steps(&self) -> u64 {
        self.walk.steps()
    }

    /// Where it is.
    #[must_use]
    pub const fn moment(&self) -> Moment {
        self.walk.moment()
    }

    /// Whether what it looks at is still what happens where the cursor is; else it finds nothing.
    #[must_use]
    pub const fn is_up_to_date(&self, session: &Session) -> bool {
        self.walk.is_up_to_date(session)
    }

    /// Whether it has looked at everything from the cursor on up to where it is, on the cursor's
    /// branch, or is about to.
    #[must_use]
    pub fn leads(&self, session: &Session) -> bool {
        let (steps, (from, _)) = (session.steps(), self.from);
        self.walk.is_up_to_date(session) && from <= steps && steps <= self.walk.steps().max(from)
    }

    /// Goes on, by at most `most` steps.
    pub fn work(&mut self, session: &Session, most: u64) -> Progress {
        self.work_until(session, u64::MAX, most)
    }

    /// Goes on, by at most `most` steps, to the first step after a time.
    pub fn work_until(&mut self, session: &Session, until_us: u64, most: u64) -> Progress {
        if self.backwards && self.from.0 == 0 {
            return Progress::Nothing;
        }
        if let Some(found) = self.found.filter(|_| !self.backwards) {
            return Progress::Found(found);
        }
        let Self { watches, walk, backwards, from, furthest, found, .. } = self;
        let edge = session.edge();
        let mut is_far = false;
        let mut see = |glance: &Glance<'_>| {
            let seen = watches.iter_mut().map(|watch| watch.see(glance));
            *found = nearest(seen, *backwards, *from).or(*found);
            is_far = glance.step >= *furthest && glance.moment > edge;
            !*backwards && (found.is_some() || is_far || glance.moment.time_us > until_us)
        };
        let pace = walk.work(session, most, &mut see);
        if pace == Pace::Ended && walk.is_up_to_date(session) && found.is_none_or(|_| *backwards) {
            // Nothing more happens: what is so stays so, for as long as somebody looks.
            let until_us = match *backwards {
                true => Some(from.1),
                false => walk.has_ended().then_some(LONGEST_RUN_US),
            };
            let over = |watch: &mut Watch| watch.over(until_us?);
            *found = nearest(watches.iter_mut().map(over), *backwards, *from).or(*found);
        }
        match (pace, *found) {
            (Pace::Stopped | Pace::Chunk | Pace::Ended, Some(found)) => Progress::Found(found),
            (Pace::Ended, None) => Progress::Nothing,
            (Pace::Stopped, None) if is_far => Progress::Nothing,
            _ => Progress::Going,
        }
    }
}

/// The nearest of some places that lie on the right side of where the search began.
fn nearest(
    seen: impl Iterator<Item = Option<Sight>>,
    backwards: bool,
    (from, from_us): (u64, u64),
) -> Option<Found> {
    let is_beyond = |sight: &Sight| match (sight.event, backwards) {
        (Some(_), false) => sight.step > from,
        (Some(_), true) => sight.step < from,
        (None, false) => sight.moment.time_us > from_us,
        (None, true) => sight.moment.time_us < from_us,
    };
    let seen = seen.enumerate().filter_map(|(place, sight)| Some((place, sight?)));
    let beyond = seen.filter(|(_, sight)| is_beyond(sight));
    let found = |(place, Sight { step, moment, event })| Found { place, step, moment, event };
    if backwards {
        beyond.map(found).max_by_key(|found| found.moment)
    } else {
        beyond.map(found).min_by_key(|found| found.moment)
    }
}
