//! Follows a future, and sees whether an outcome comes about in it.

use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;

use super::Outcome;
use super::fork::Fork;
use crate::analysis::condition::Occasion;
use crate::analysis::condition::history::HistoryScout;
use crate::analysis::condition::watch::Watch;
use crate::analysis::walk::{Glance, Roles};
use crate::lab::faults::{Ending, LabRun, Purpose, Sequel, Trouble, history_failure};
use crate::lab::query::Witness;
use crate::lab::session::excess;
use crate::lab::{LabConfig, TimedChoice};

/// After how many steps it is looked whether a future has reached a limit.
const SLICE: u64 = 64;

/// What is known of an outcome where futures part.
#[derive(Clone)]
pub(super) struct Lookout<'a> {
    config: &'a LabConfig,
    outcome: &'a Outcome,
    /// For how long a condition has been so, and how often.
    watch: Watch,
    /// When it came true.
    seen: Option<Moment>,
}

/// A future with random faults.
pub(super) struct Troubled {
    /// Its choices since it parted from the run.
    pub(super) choices: Vec<(TimedChoice, Purpose)>,
    /// When it is over.
    pub(super) end: Moment,
    /// Where the outcome is to be seen, if it came about.
    pub(super) seen: Option<Moment>,
}

impl Troubled {
    /// All choices, from the start of the run.
    pub(super) fn all_choices(&self, fork: &Fork<'_>) -> Vec<TimedChoice> {
        fork.made().iter().chain(self.choices.iter().map(|(timed, _)| timed)).cloned().collect()
    }
}

/// Takes the next step before a goal. `false`: there is none, or the run has reached a limit.
pub(super) fn step(run: &mut LabRun, choices: &[TimedChoice], goal: Goal) -> bool {
    let is_over = run.world.steps().is_multiple_of(SLICE) && excess(run).is_some();
    !is_over && run.step(choices, goal).is_some()
}

impl<'a> Lookout<'a> {
    /// One that has followed the run up to a fork.
    pub(super) fn at(fork: &Fork<'a>, outcome: &'a Outcome) -> Self {
        let config = fork.session.config();
        let mut watch = Watch::new(outcome.condition());
        let Outcome::Comes(_) = outcome else { return Self { config, outcome, watch, seen: None } };
        let mut run = config.begin(fork.session.seed(), false);
        let start = watch.see(&Glance::after(config, &run, &[], &mut Roles::of(&run)));
        let mut lookout = Self { config, outcome, watch, seen: start.map(|sight| sight.moment) };
        while let Some(seen) = lookout.next(&mut run, fork.made(), Goal::Steps(fork.steps())) {
            lookout.seen.get_or_insert(seen);
        }
        lookout
    }

    /// The same, where a condition has to come true anew.
    pub(super) fn anew(self) -> Self {
        Self { seen: None, ..self }
    }

    /// Takes a run on until the condition comes true next, and says when.
    fn next(&mut self, run: &mut LabRun, choices: &[TimedChoice], goal: Goal) -> Option<Moment> {
        let mut roles = Roles::of(run);
        let condition = self.outcome.condition();
        let needs_history = condition.needs_history(self.config.lab());
        let mut scout = needs_history.then(|| HistoryScout::after(self.config, run)).flatten();
        run.world.narrate(matches!(condition.occasion, Occasion::Happening(_)));
        while step(run, choices, goal) {
            let events = run.world.take_events();
            let mut glance = Glance::after(self.config, run, &events, &mut roles);
            if let Some(scout) = &mut scout {
                glance.failed.extend(scout.failure_in(self.config, choices, glance.step));
            }
            if let Some(sight) = self.watch.see(&glance) {
                return Some(sight.moment);
            }
        }
        None
    }

    const fn ending(&self) -> Ending {
        match self.outcome {
            Outcome::Fails(Some(check)) => Ending::Failure(*check),
            Outcome::Fails(None) => Ending::AnyFailure,
            _ => Ending::None,
        }
    }

    /// Plays a future. Gives where the outcome is to be seen, if it comes about.
    pub(super) fn follow(
        &self,
        run: &mut LabRun,
        choices: &[TimedChoice],
        end: Moment,
    ) -> Option<Moment> {
        let goal = Goal::Moment(end);
        match self.outcome {
            Outcome::Comes(_) => self.seen.or_else(|| {
                let mut own = self.clone();
                own.next(run, choices, goal).or_else(|| Some(own.watch.over(end.time_us)?.moment))
            }),
            Outcome::Ends(fact) => {
                while step(run, choices, goal) {}
                if excess(run).is_none() {
                    run.settle(goal);
                }
                Witness::new(self.config, run).satisfies(fact).then_some(end)
            }
            Outcome::Fails(check) => {
                while !self.ending().has_come(run) && step(run, choices, goal) {}
                if self.ending().has_come(run) {
                    return Some(run.world.moment());
                }
                // What clients saw is judged once, in the end.
                let of_history = self.config.lab().runtime().history_check();
                let is_asked = check.is_none() || *check == of_history;
                (is_asked && history_failure(self.config, run).is_some()).then_some(end)
            }
        }
    }

    /// Plays the future of a seed with random faults.
    pub(super) fn follow_trouble(
        &self,
        fork: &Fork<'_>,
        run: &mut LabRun,
        trouble: Trouble,
        seed: u64,
    ) -> Troubled {
        let sequel = Sequel {
            config: self.config,
            made: fork.made(),
            ahead: fork.ahead(),
            ending: self.ending(),
            outlasts_us: self.outcome.condition().for_us,
        };
        let choices = trouble.befall(run, sequel, seed);
        let settled = Moment::after(run.world.now_us());
        // Where the script goes on, no future is shorter than the run.
        let end = if sequel.ahead.is_some() { settled.max(fork.end()) } else { settled };
        let future = Troubled { choices, end, seen: None };
        if let Outcome::Comes(_) = self.outcome {
            // Nobody has watched the condition while the faults were drawn: play it again.
            *run = fork.begin(seed);
        }
        Troubled { seen: self.follow(run, &future.all_choices(fork), end), ..future }
    }
}
