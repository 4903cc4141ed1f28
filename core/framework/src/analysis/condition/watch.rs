//! Follows a condition through a run: when it comes true, and whether it is so.

use lockstep_kernel::event::EventId;
use lockstep_kernel::time::Moment;

use super::{Condition, Occasion};
use crate::analysis::walk::{Glance, Pace, Walk};
use crate::lab::Session;

/// How many steps are taken before it is looked whether that was all.
const SLICE: u64 = 10_000;

/// Where a condition comes true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sight {
    /// The last step up to there.
    pub step: u64,
    /// The moment.
    pub moment: Moment,
    /// The event that makes it; `None` where it took a while, and nothing happens as that is over.
    pub event: Option<EventId>,
}

/// A condition that is followed.
#[derive(Clone, Debug)]
pub struct Watch {
    condition: Condition,
    /// The last step that was seen.
    step: Option<u64>,
    /// Since when it has been so, in microseconds. Nothing is known of before the first step that
    /// is seen: what is so then counts from there on, and has come true before.
    since_us: Option<u64>,
    /// Whether it has come true since then.
    is_told: bool,
    /// How often it has come true.
    count: u32,
    /// The last step in which it came true.
    last: Option<u64>,
}

impl Watch {
    /// Nothing has been seen yet.
    #[must_use]
    pub const fn new(condition: Condition) -> Self {
        let (step, since_us, last) = (None, None, None);
        Self { condition, step, since_us, is_told: false, count: 0, last }
    }

    /// The first step that has to be seen by who wants to know what is so at a place: the last one
    /// before everything that counts there.
    #[must_use]
    pub fn first_step(condition: &Condition, session: &Session, step: u64, time_us: u64) -> u64 {
        let branch = session.current_branch();
        match condition {
            Condition { times: 1.., .. } => 0,
            Condition { for_us: 0, .. } => step,
            Condition { for_us, .. } => time_us.checked_sub(*for_us).map_or(0, |since_us| {
                session.steps_before(branch, Moment::before(since_us)).min(step)
            }),
        }
    }

    /// The condition, followed up to the cursor.
    pub(super) fn up_to_cursor(session: &Session, condition: Condition) -> Self {
        let (steps, time_us) = (session.steps(), session.moment().time_us);
        let first = Self::first_step(&condition, session, steps, time_us);
        let mut walk = Walk::forwards(session, first, steps).watching(session, [&condition]);
        let mut watch = Self::new(condition);
        let mut see = |glance: &Glance<'_>| {
            watch.see(glance);
            false
        };
        while walk.work(session, SLICE, &mut see) == Pace::Going {}
        watch
    }

    /// Whether it is so at a time after the last step that was seen, and before the next.
    #[must_use]
    pub fn holds(&self, time_us: u64) -> bool {
        let Condition { occasion, for_us, times } = &self.condition;
        let is_over = |since_us: u64| since_us + for_us <= time_us;
        let comes = self.since_us.is_some_and(is_over) && !self.is_told;
        match occasion {
            _ if *times > 0 => self.count + u32::from(comes) >= *times,
            Occasion::Fact(_) => self.since_us.is_some_and(is_over),
            Occasion::Happening(_) => self.last.is_some() && self.last == self.step,
        }
    }

    /// Looks at the next step. Gives where the condition comes true by then, after the step before.
    pub fn see(&mut self, glance: &Glance<'_>) -> Option<Sight> {
        let is_first = self.step.is_none() && glance.step > 0;
        let now_us = glance.moment.time_us;
        let over = self.over(now_us);
        self.step = Some(glance.step);
        let here = |event| Sight { step: glance.step, moment: glance.moment, event };
        match &self.condition.occasion {
            Occasion::Happening(landmark) => {
                let event = landmark.in_sight(glance)?;
                self.last = Some(glance.step);
                self.comes().then(|| here(Some(event)))
            }
            Occasion::Fact(fact) => {
                let is_so = glance.satisfies(fact);
                if !is_so || self.since_us.is_some() {
                    self.since_us = self.since_us.filter(|_| is_so);
                    return over;
                }
                self.since_us = Some(now_us);
                self.is_told = is_first || self.condition.for_us == 0;
                if is_first || self.condition.for_us > 0 {
                    return over;
                }
                let event = glance.events.first().map(|event| event.id);
                self.comes().then(|| here(event))
            }
        }
    }

    /// Where the condition comes true after the last step that was seen, if nothing happens up to
    /// this time.
    pub fn over(&mut self, until_us: u64) -> Option<Sight> {
        let over_us = self.since_us.filter(|_| !self.is_told)? + self.condition.for_us;
        if over_us > until_us {
            return None;
        }
        self.is_told = true;
        let sight = Sight { step: self.step?, moment: Moment::before(over_us), event: None };
        self.comes().then_some(sight)
    }

    /// Counts that it came true. `true`: that is the time that is meant.
    const fn comes(&mut self) -> bool {
        self.count = self.count.saturating_add(1);
        self.condition.times == 0 || self.count == self.condition.times
    }
}
