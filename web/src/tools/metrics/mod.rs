//! The metrics of a run: four large figures, and all others folded into groups.
//!
//! The data comes from the core's [`Survey`], which replays the run and measures it. It works one
//! slice per frame while the charts are open or two branches are compared, and partial results are
//! drawn at once. After a change to the run's past or a switch of branch, the old survey is shown
//! as far as it is still valid, until the new one has caught up. Compared branches are both
//! measured, and their charts stand side by side.
//!
//! A lab's `figure`s are drawn as `cards`, from the paths of `marks`, and judged on what is
//! `recent`. The folded `groups` have
//! those of [`mod@chart`], and the numbers of `readings`. Both put them into a `plot`, which has
//! the axes and the run's `faults`. For a comparison, `terms` draws the terms above the lanes, and
//! `totals` the table of differences.

mod cards;
pub mod chart;
mod faults;
pub(crate) mod figure;
pub(crate) mod groups;
mod marks;
mod plot;
mod readings;
pub(crate) mod recent;
pub(crate) mod terms;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod totals;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use std::fmt::Debug;

use lockstep_core::lab::Session;
use lockstep_core::lab::metrics::{Record, Survey};
use lockstep_core::sim::time::Window;

use crate::shared::run::Run;

/// The shortest time axis, in microseconds.
const MIN_AXIS_US: u64 = 1_000;

/// The state of the charts, and the measurements so far.
#[derive(Debug, Default)]
pub struct Metrics {
    /// Whether the charts replace the stage's drawing in the laboratory.
    pub is_open: bool,
    /// The four figures, if they replace a story's picture.
    pub in_story: Option<InStory>,
    /// The time under the pointer on one of the charts.
    pub pointed_us: Option<u64>,
    /// The index of the figure whose chart a phone shows.
    open_figure: usize,
    /// The index of the unfolded group.
    open_group: Option<usize>,
    /// The measurements of the current branch, and of the compared one.
    sides: [Option<Box<dyn Measuring>>; 2],
}

/// The four figures as a story shows them: up to the cursor, and without controls.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InStory {
    /// The index of the highlighted figure.
    pub highlighted: Option<usize>,
}

/// A [`Side`] as a trait object, which keeps the code that drops a survey out of the first chunk.
trait Measuring: Debug {
    fn shown(&self) -> Option<&Survey>;

    /// Measures up to `most` more steps of `branch`. Returns `true` if work remains.
    fn work(&mut self, session: &Session, branch: usize, most: u64) -> bool;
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
    /// Shows the chart of the figure with this index, on a phone.
    OpenFigure(usize),
    /// Unfolds the group with this index, or folds it again.
    ToggleGroup(usize),
    /// The pointer is at this fraction of a chart's width, or has left it.
    Point(Option<f64>),
    /// Moves the cursor to the time at this fraction of a chart's width.
    Go(f64),
    /// Opens the run that a figure refers to.
    Refer,
}

/// A request to the rest of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Go to this time, in microseconds.
    Seek(u64),
    /// Open the run that a figure refers to.
    Refer,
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
        self.survey(session, branch).map(|(survey, end_us)| (survey.record(), end_us))
    }

    fn survey(&self, session: &Session, branch: usize) -> Option<(&Survey, u64)> {
        let side = self.sides[usize::from(branch != session.current_branch())].as_ref()?;
        let survey = side.shown()?;
        let end_us = survey.record().end_us().min(survey.holds_until_us(session, branch));
        Some((survey, end_us.min(session.branch_edge(branch).time_us)))
    }

    /// Measures up to `most` more steps of the current branch, and of `other`. Returns `true` if
    /// work remains.
    pub fn work(&mut self, session: &Session, other: Option<usize>, most: u64) -> bool {
        let mut has_more = false;
        for (side, branch) in self.sides.iter_mut().zip([Some(session.current_branch()), other]) {
            let Some(branch) = branch else { continue };
            let side = side.get_or_insert_with(|| Box::new(Side::default()));
            has_more |= side.work(session, branch, most);
        }
        has_more
    }
}

/// Returns the time axis of all charts: the run so far, unless the timeline is `zoomed` in. A story
/// does not show what comes after its cursor.
pub(crate) fn axis(run: &Run, other: Option<usize>, zoomed: Option<Window>) -> Window {
    let so_far = |end_us: u64| Window::new(0, end_us.max(MIN_AXIS_US));
    if run.is_told() {
        return so_far(run.scene.moment.time_us);
    }
    let other_us = other.map_or(0, |other| run.session.branch_edge(other).time_us);
    zoomed.unwrap_or_else(|| so_far(run.scene.edge.time_us.max(other_us)))
}

impl Measuring for Side {
    fn shown(&self) -> Option<&Survey> {
        self.shown.as_deref()
    }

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
