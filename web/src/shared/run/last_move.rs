//! The user's last move, with the run before it and after it. The headline is made from these.

use std::cell::{OnceCell, RefCell};

use lockstep_core::lab::{Choice, Event, LabView, Session};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};

use crate::shared::run::Run;
use crate::shared::run::aftermath::{Aftermath, MAX_STEPS};
use crate::shared::run::history::Judged;
use crate::shared::run::scene::LISTED_ENTRIES;

/// The time within which a move must have its result. A request to a dead server never ends.
pub(crate) const MAX_MOVE_US: u64 = 8_000_000;

#[derive(Debug)]
pub struct LastMove {
    pub(crate) choices: Vec<Choice>,
    pub(crate) before: LabView,
    pub(crate) aftermath: RefCell<Aftermath>,
    /// The run just before the move.
    earlier: Session,
    first_events: OnceCell<Vec<Event>>,
    later: OnceCell<Option<LabView>>,
    /// The session's revision, the branch, and the index of the move's last choice.
    read_at: (u64, usize, usize),
}

impl LastMove {
    /// Lists all events of the move's first step.
    pub(crate) fn first_events(&self) -> &[Event] {
        let step = self.before.steps + 1;
        self.first_events.get_or_init(|| self.earlier.events(step, step))
    }

    /// Returns the view at the end of the move's time, if the user does nothing else. Returns
    /// `None` if that takes too many steps.
    pub(crate) fn later(&self) -> Option<&LabView> {
        let look_ahead = || {
            let mut session = self.earlier.clone();
            session.make_move(&self.choices);
            let until_us = (self.before.time_us + MAX_MOVE_US).min(LONGEST_RUN_US);
            session.seek(Goal::Moment(Moment::after(until_us)));
            session.work(MAX_STEPS).then(|| session.view(LISTED_ENTRIES))
        };
        self.later.get_or_init(look_ahead).as_ref()
    }
}

impl Run {
    /// Tells whether there is a last move, and no failure has come since.
    pub(crate) fn has_only_old_failures(&self) -> bool {
        let Some(before) = self.last_move.as_ref().map(|it| &it.before) else { return false };
        let mut failures = self.scene.checks.iter().filter_map(|it| it.verdict.failure());
        let wrong_read = self.violation().and_then(Judged::violation);
        failures.all(|it| it.step <= before.steps)
            && wrong_read.is_none_or(|it| it.to <= before.time_us)
    }

    /// Finds the last move up to the cursor. A later choice of the script outdates it, unless the
    /// run `is_told` as a story, which has no other sentence for the reader's branch.
    pub(crate) fn find_last_move(&mut self, is_told: bool) {
        let applied = self.applied().len();
        let last = (0..applied).rfind(|index| self.session.is_by_hand(*index));
        let Some(last) = last.filter(|last| is_told || last + 1 == applied) else {
            self.last_move = None;
            return;
        };
        let read_at = (self.session.revision(), self.scene.branch, last);
        if self.last_move.as_ref().is_none_or(|it| it.read_at != read_at) {
            let made = self.session.moves().into_iter().rfind(|it| it.at < self.scene.moment);
            self.last_move = made.map(|made| {
                let mut earlier = self.session.clone();
                earlier.go(Goal::Moment(made.at));
                let end = self.session.choices()[last].0;
                Box::new(LastMove {
                    choices: made.choices,
                    before: earlier.view(LISTED_ENTRIES),
                    aftermath: Aftermath::new(&self.session, earlier.steps() + 1, end).into(),
                    earlier,
                    first_events: OnceCell::new(),
                    later: OnceCell::new(),
                    read_at,
                })
            });
        }
    }
}
