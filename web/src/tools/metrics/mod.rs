//! The metrics of a run, as small charts over the timeline's window.
//!
//! The data comes from the core's [`Survey`], which replays the run and measures it. It works one
//! slice per frame while the charts are open or two branches are compared, and partial results are
//! drawn at once. After a change to the run's past or a switch of branch, the old survey is shown
//! as far as it is still valid, until the new one has caught up. Compared branches are both
//! measured, and their charts stand side by side.
//!
//! [`mod@chart`] builds the paths, and `readings` the numbers beside them. For a comparison,
//! `terms` draws the terms above the lanes, and `totals` the table of differences.

pub mod chart;
mod readings;
pub(crate) mod terms;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod totals;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::lab::Session;
use lockstep_core::lab::metrics::{Record, Survey};

/// The state of the charts, and the measurements so far.
#[derive(Debug, Default)]
pub struct Metrics {
    /// Whether the charts replace the stage's drawing.
    pub is_open: bool,
    /// The time under the pointer on one of the charts.
    pub pointed_us: Option<u64>,
    /// The measurements of the current branch, and of the compared one.
    sides: [Side; 2],
}

/// The measurements of one branch: the survey that is shown, and the one that will replace it.
#[derive(Debug, Default)]
struct Side {
    shown: Option<Box<Survey>>,
    coming: Option<Box<Survey>>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    /// Opens or closes the charts.
    Toggle,
    /// The pointer is at this fraction of a chart's width, or has left it.
    Point(Option<f64>),
    /// Moves the cursor to the time at this fraction of a chart's width.
    Go(f64),
}

/// A request to the rest of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Go to this time, in microseconds.
    Seek(u64),
}

impl Metrics {
    /// Returns the state for a new run, which keeps only whether the charts are open.
    #[must_use]
    pub fn cleared(&self) -> Self {
        Self { is_open: self.is_open, ..Self::default() }
    }

    /// Returns the record of the current or the compared branch, and the time up to which it is
    /// valid, in microseconds.
    #[must_use]
    pub fn measured(&self, session: &Session, branch: usize) -> Option<(&Record, u64)> {
        let survey = self.sides[usize::from(branch != session.current_branch())].shown.as_ref()?;
        let record = survey.record();
        let end_us = record.end_us().min(survey.holds_until_us(session, branch));
        Some((record, end_us.min(session.branch_edge(branch).time_us)))
    }

    /// Measures up to `most` more steps of the current branch, and of `other`. Returns `true` if
    /// work remains.
    pub fn work(&mut self, session: &Session, other: Option<usize>, most: u64) -> bool {
        let [own, compared] = &mut self.sides;
        let more = other.is_some_and(|other| compared.work(session, other, most));
        own.work(session, session.current_branch(), most) || more
    }
}

impl Side {
    fn work(&mut self, session: &Session, branch: usize, most: u64) -> bool {
        if let Some(shown) = &mut self.shown
            && shown.goes_on(session, branch)
        {
            self.coming = None;
            return !shown.work(session, most);
        }
        let mut coming = self.coming.take().filter(|_| self.shown.is_some());
        if coming.as_mut().is_none_or(|coming| !coming.goes_on(session, branch)) {
            coming = Some(Box::new(Survey::of(session, branch)));
        }
        let is_done = coming.as_mut().is_some_and(|coming| coming.work(session, most));
        // With no older survey to show, the new one is shown while it grows.
        let place =
            if is_done || self.shown.is_none() { &mut self.shown } else { &mut self.coming };
        *place = coming;
        !is_done
    }
}
