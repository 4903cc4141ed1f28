//! Proposes goal lines for a lecturer's draft, and runs its trial, in the web worker.

use std::collections::BTreeSet;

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
        Job::Goal => Some(pack(&propose_goal(solved).ok().map(one_for_each_idea))),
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

/// Keeps only the first of the goal lines that say of the same server that it leads.
fn one_for_each_idea(mut lines: Vec<String>) -> Vec<String> {
    let mut leaders = BTreeSet::new();
    lines.retain(|line| match line.split(' ').collect::<Vec<_>>()[..] {
        ["leader" | "leaders", "is", who, ..] | ["role", who, "is", "leader", ..] => {
            leaders.insert(who.to_owned())
        }
        _ => true,
    });
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_winner_is_proposed_once() {
        let kept = ["role n2 is leader", "leader is nobody at any time", "leader 2 times"];
        let lines = kept.into_iter().chain(["leader is n2", "leaders is n2"]);
        assert_eq!(one_for_each_idea(lines.map(str::to_owned).collect()), kept);
    }
}
