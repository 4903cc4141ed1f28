//! The place at which futures part from a run, and a future as something that can be opened.

use lockstep_kernel::history::keep_ascending;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use serde::{Deserialize, Serialize};

use crate::lab::faults::LabRun;
use crate::lab::{Choice, Session, TimedChoice};

/// One future of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Future {
    /// The seed that it begins with. With that of the run it is a branch; another one has drawn
    /// the first timers, too, and makes a run of its own.
    pub seed: u64,
    /// Where it parts from the run.
    pub at: Moment,
    /// Its choices from there on.
    pub choices: Vec<TimedChoice>,
    /// Where one sees how it ends.
    pub end: Moment,
}

impl Future {
    /// What the branch of a future is called that ends otherwise than its run.
    pub const OTHER_END: &str = "Other end";
    /// That of one of the things that can happen.
    pub const POSSIBLE: &str = "One future";
    /// That of what somebody fears.
    pub const FEARED: &str = "Gone wrong";
}

/// Where futures part from a run.
pub(super) struct Fork<'a> {
    /// The run, with its cursor at the end.
    pub(super) session: &'a Session,
    /// The run as it is there; `None` before its nodes have started.
    run: Option<LabRun>,
    /// Whether the choices that lie ahead are made.
    goes_on: bool,
}

impl<'a> Fork<'a> {
    /// The place after a step, or before all.
    pub(super) fn new(session: &'a Session, step: Option<u64>, goes_on: bool) -> Self {
        let run = step.map(|step| {
            let mut reader = session.reader(session.current_branch(), step + 1);
            let _ = session.read(&mut reader, step, u64::MAX);
            reader.run().clone()
        });
        Self { session, run, goes_on }
    }

    /// The same at a later moment, before the next step.
    pub(super) fn waiting_until(mut self, moment: Moment) -> Self {
        if let Some(run) = &mut self.run {
            run.settle(Goal::Moment(moment));
        }
        self
    }

    pub(super) fn moment(&self) -> Moment {
        self.run.as_ref().map_or(Moment::START, |run| run.world.moment())
    }

    pub(super) fn steps(&self) -> u64 {
        self.run.as_ref().map_or(0, |run| run.world.steps())
    }

    /// Tells whether the run is led by hand here. Its futures switch back, and leave out its taps.
    fn is_manual(&self) -> bool {
        self.run.as_ref().is_some_and(|run| run.world.is_manual())
    }

    /// Where a future with other luck ends: where the run does.
    pub(super) fn end(&self) -> Moment {
        let end = self.session.moment();
        // Other luck is a step, too, and counts among those of its microsecond.
        let is_at_end = self.run.is_some() && self.moment().time_us == end.time_us;
        let added = if is_at_end { 1 + u32::from(self.is_manual()) } else { 0 };
        Moment { taken: end.taken + added, ..end }
    }

    /// The future of a seed, at its beginning.
    pub(super) fn begin(&self, seed: u64) -> LabRun {
        self.run.clone().unwrap_or_else(|| self.session.config().begin(seed, false))
    }

    /// The choices that led here.
    pub(super) fn made(&self) -> &'a [TimedChoice] {
        &self.session.choices()[..self.run.as_ref().map_or(0, LabRun::applied)]
    }

    /// The choices that lie ahead, if they are made.
    pub(super) fn ahead(&self) -> Option<&'a [TimedChoice]> {
        let ahead = &self.session.choices()[self.made().len()..];
        self.goes_on.then(|| if self.is_manual() { &[][..] } else { ahead })
    }

    /// All choices of the future that has the luck of a seed.
    pub(super) fn with_luck(&self, seed: u64) -> Vec<TimedChoice> {
        let mut choices = self.made().to_vec();
        choices.extend(self.run.is_some().then(|| (self.moment(), Choice::Reseed(seed))));
        choices.extend(self.is_manual().then(|| (self.moment(), Choice::Manual(false))));
        // Luck that the run chooses later would make all futures alike again.
        let ahead = self.ahead().unwrap_or_default().iter();
        choices.extend(ahead.filter(|(_, choice)| !matches!(choice, Choice::Reseed(_))).cloned());
        keep_ascending(&mut choices);
        choices
    }

    /// The future of a seed, given all of its choices.
    pub(super) fn future(&self, seed: u64, choices: &[TimedChoice], end: Moment) -> Future {
        let seed = if self.run.is_some() { self.session.seed() } else { seed };
        Future { seed, at: self.moment(), choices: choices[self.made().len()..].to_vec(), end }
    }
}
