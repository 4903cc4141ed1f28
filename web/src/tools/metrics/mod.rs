//! Metrics: the figures of a run as small charts, over the time that the timeline shows.
//!
//! What is drawn comes from a [`Survey`] of the core, which replays the run and measures it. That
//! is done while the charts are open or two branches are compared, one slice per frame; what
//! has been measured is drawn already. Where the run becomes another (a choice in the past, another
//! branch), the old survey is shown as far as it still holds, until the new one has caught up.
//! Two branches that are compared are both measured, and their charts stand beside each other.
//!
//! - [`mod@chart`]: a figure, as paths;
//! - `readings`: the numbers beside a chart;
//! - `terms`: the terms of a compared run, above its lanes;
//! - `totals`: the result of a comparison, as a table;
//! - `update`: what an action does, and how a run is measured;
//! - `view`: what is drawn.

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

/// The metrics, as far as the page has measured them.
#[derive(Debug, Default)]
pub struct Metrics {
    /// Whether the charts take the place of the stage's drawing.
    pub is_open: bool,
    /// The time that is pointed at on one of the charts, in microseconds.
    pub pointed_us: Option<u64>,
    /// Of the cursor's branch, and of the one that it is compared with.
    sides: [Side; 2],
}

/// What has been measured of one branch.
#[derive(Debug, Default)]
struct Side {
    shown: Option<Box<Survey>>,
    coming: Option<Box<Survey>>,
}

/// Something that happens to the charts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    /// They open or close.
    Toggle,
    /// A place on a chart is pointed at, as a share of its width; or none any more.
    Point(Option<f64>),
    /// The run goes to the time at a place of a chart.
    Go(f64),
}

/// What only the page can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Go to this time, in microseconds.
    Seek(u64),
}

impl Metrics {
    /// The metrics of another run: nothing is measured yet.
    #[must_use]
    pub fn cleared(&self) -> Self {
        Self { is_open: self.is_open, ..Self::default() }
    }

    /// What has been measured of a branch, and up to when it tells what happens there, in
    /// microseconds. The branch is the cursor's, or the one that it is compared with.
    #[must_use]
    pub fn measured(&self, session: &Session, branch: usize) -> Option<(&Record, u64)> {
        let survey = self.sides[usize::from(branch != session.current_branch())].shown.as_ref()?;
        let record = survey.record();
        let end_us = record.end_us().min(survey.holds_until_us(session, branch));
        Some((record, end_us.min(session.branch_edge(branch).time_us)))
    }

    /// Measures on, by at most `most` steps of the cursor's branch and of the `other` one. `true`:
    /// there is more to be measured.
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
        // The first one is shown as it grows.
        let place =
            if is_done || self.shown.is_none() { &mut self.shown } else { &mut self.coming };
        *place = coming;
        !is_done
    }
}
