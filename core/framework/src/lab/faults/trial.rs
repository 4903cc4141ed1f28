//! Trials: the inputs of a run, which can be replayed to find its violations.

use lockstep_kernel::run::{Goal, Run};
use lockstep_kernel::time::Moment;

use crate::check::Check;
use crate::check::linearizability::Verdict;
use crate::lab::liars::disagreement;
use crate::lab::linearizability::{BUDGET, Charge, HistoryJudge, Seen};
use crate::lab::machine::AnyStateMachine;
use crate::lab::{LabConfig, LabMonitor, TimedChoice};
use crate::raft::ClusterNode;

/// A failure of a check in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The check that failed.
    pub check: Check,
    /// The moment of the first failure.
    pub moment: Moment,
}

/// The inputs that determine a run, and its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    /// The configuration.
    pub config: LabConfig,
    /// The seed.
    pub seed: u64,
    /// Every choice.
    pub choices: Vec<TimedChoice>,
    /// The moment at which the run ends.
    pub end: Moment,
}

impl Trial {
    /// Replays the run and returns its first violation, if any.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        let (run, _) = self.play(u64::MAX, |run| first_failure(run).is_some());
        first_failure(&run).or_else(|| history_failure(&self.config, &run))
    }

    /// Replays the run and returns the moment at which `check` fails, if it does.
    #[must_use]
    pub fn violates(&self, check: Check) -> Option<Moment> {
        self.replay(check, u64::MAX).0
    }

    /// Returns the moment at which `check` fails, if it does within `max_steps` steps, and the
    /// number of steps replayed.
    pub(super) fn replay(&self, check: Check, max_steps: u64) -> (Option<Moment>, u64) {
        if Some(check) == self.config.lab().runtime().history_check() {
            let (run, steps) = self.play(max_steps, |_| false);
            return (history_failure(&self.config, &run).map(|found| found.moment), steps);
        }
        self.replay_alike(check, max_steps, &|_| true)
    }

    /// Does the same for a check of the monitor. A failure counts only if `is_alike` holds then.
    pub(super) fn replay_alike(
        &self,
        check: Check,
        max_steps: u64,
        is_alike: &dyn Fn(&super::LabRun) -> bool,
    ) -> (Option<Moment>, u64) {
        // The user is told of a program's first failure, so no other may come before this one.
        let is_over = |run: &_| match self.config.program() {
            Some(_) => first_failure(run).is_some(),
            None => failure_of(check, run).is_some(),
        };
        let (run, steps) = self.play(max_steps, is_over);
        (failure_of(check, &run).filter(|_| is_alike(&run)), steps)
    }

    /// Returns the moment from which honest servers disagree, if they do within `max_steps` steps,
    /// and the number of steps replayed.
    pub(super) fn replay_disagreement(&self, max_steps: u64) -> (Option<Moment>, u64) {
        let found = |run: &_| disagreement(self.config.lab(), run).map(|failure| failure.moment);
        let (run, steps) = self.play(max_steps, |run| found(run).is_some());
        (found(&run), steps)
    }

    /// Replays until `is_enough` holds, the run ends, or `max_steps` steps are taken. Returns the
    /// run and the number of steps. Both numbers include the [work](lockstep_kernel::monitor::Load)
    /// of users' code.
    fn play(
        &self,
        max_steps: u64,
        is_enough: impl Fn(&Run<ClusterNode<AnyStateMachine>, LabMonitor>) -> bool,
    ) -> (Run<ClusterNode<AnyStateMachine>, LabMonitor>, u64) {
        let mut run = self.config.begin(self.seed, false);
        let effort = |run: &Run<_, LabMonitor>| run.world.steps() + run.load().work;
        let goal = Goal::Moment(self.end);
        while effort(&run) < max_steps
            && !is_enough(&run)
            && run.step(&self.choices, goal).is_some()
        {}
        let steps = effort(&run);
        (run, steps)
    }
}

fn failure_of(check: Check, run: &Run<ClusterNode<AnyStateMachine>, LabMonitor>) -> Option<Moment> {
    run.monitor.failures().find(|(failed, _)| *failed == check).map(|(_, failure)| failure.moment)
}

/// Returns the violation of the check that failed first.
pub(crate) fn first_failure(
    run: &Run<ClusterNode<AnyStateMachine>, LabMonitor>,
) -> Option<Violation> {
    let (check, failure) = run.monitor.failures().min_by_key(|(_, failure)| failure.step)?;
    Some(Violation { check, moment: failure.moment })
}

/// Checks the clients' history for linearizability. Returns `None` if no violation is found, or if
/// a violated assumption explains it.
pub fn history_failure(
    config: &LabConfig,
    run: &Run<ClusterNode<AnyStateMachine>, LabMonitor>,
) -> Option<Violation> {
    let (check, Outcome::Fails(moment)) = history_outcome(config, run)? else { return None };
    Some(Violation { check, moment })
}

/// The verdict of a check in a random run, without its details.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The check holds.
    Holds,
    /// The check fails at this moment.
    Fails(Moment),
    /// An assumption of the check is violated.
    Void,
    /// The run has not decided the check.
    NotReached,
}

/// Returns the outcome of the check of the clients' history, if the lab has one. A history that is
/// not promised to be linearizable is not searched.
pub(super) fn history_outcome(
    config: &LabConfig,
    run: &Run<ClusterNode<AnyStateMachine>, LabMonitor>,
) -> Option<(Check, Outcome)> {
    let (seen, histories) = (Seen::of(config, run), config.lab().histories()?);
    let check = config.lab().runtime().history_check()?;
    if seen.excuse(histories).is_some() {
        return Some((check, Outcome::Void));
    }
    let outcome = match HistoryJudge::of(histories, seen, BUDGET).finished() {
        Verdict::Linearizable if seen.is_fruitless() => Outcome::NotReached,
        Verdict::Linearizable => Outcome::Holds,
        Verdict::Undecided => Outcome::NotReached,
        Verdict::NotLinearizable(violation) => match histories.charge(seen, &violation) {
            Charge { explained: Some(_), .. } => Outcome::Void,
            Charge { conviction, .. } => Outcome::Fails(Moment::before(conviction.to + 1)),
        },
    };
    Some((check, outcome))
}
