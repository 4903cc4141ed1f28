//! Proposes goal lines for a lecturer's draft, and runs its trial, in the web worker.

use lockstep_core::exercise::proposal::propose_goal;
use lockstep_core::exercise::trial::{Flaw, MAX_TRIAL_STEPS, Report};
use lockstep_core::exercise::{Assignment, Attempt};
use lockstep_core::scenario::Scenario;

use super::Piece;
use super::futures::pack;

/// A job for a scenario whose choices made by hand are a solution.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
    /// The proposal of goal lines. The answer is their packed list, or `None` if the run is too
    /// large.
    Goal,
    /// The trial of the exercise. The answer is a packed [`Tried`].
    Trial,
}

/// The result of a trial: the fragment of the link to hand out, and the measurements.
pub type Tried = Result<(String, Report), Flaw>;

impl Job {
    /// Returns the job's name in a request.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Goal => "goal",
            Self::Trial => "trial",
        }
    }
}

/// Does the job with this name. Returns `None` if there is none, or a trial has no exercise.
pub(super) fn answer(job: &str, solved: &Scenario, give: &mut dyn FnMut(Piece)) -> Option<String> {
    match [Job::Goal, Job::Trial].into_iter().find(|known| known.name() == job)? {
        Job::Goal => Some(pack(&propose_goal(solved).ok())),
        Job::Trial => {
            let (assignment, moves) =
                (Assignment::new(solved).ok()?, Attempt::claimed(solved).moves);
            let progress = &mut |percent| give((String::new(), percent));
            let trial = assignment.trial(&moves, MAX_TRIAL_STEPS, progress);
            let tried: Tried = trial.map(|it| (it.assignment.handout().encode(), it.report));
            Some(pack(&tried))
        }
    }
}
