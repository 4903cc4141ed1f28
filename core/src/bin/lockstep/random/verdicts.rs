//! The count of each check's verdicts over all random runs. A check that is mostly void or not
//! reached is hardly tested.

use std::collections::BTreeMap;
use std::sync::Mutex;

use lockstep_core::check::Check;
use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::Outcome;
use serde_json::{Value, json};

/// The number of runs with each verdict of one check.
#[derive(Clone, Copy, Default)]
struct Counts {
    holds: u64,
    fails: u64,
    void: u64,
    not_reached: u64,
}

/// The counts of all checks, by the lab of the run. Threads share it.
#[derive(Default)]
pub(super) struct Verdicts(Mutex<BTreeMap<(Lab, Check), Counts>>);

impl Verdicts {
    /// Counts the outcomes of one run of `lab`.
    pub(super) fn count(&self, lab: Lab, outcomes: &[(Check, Outcome)]) {
        let Ok(mut all) = self.0.lock() else { return };
        for (check, outcome) in outcomes {
            let counts = all.entry((lab, *check)).or_default();
            match outcome {
                Outcome::Holds => counts.holds += 1,
                Outcome::Fails(_) => counts.fails += 1,
                Outcome::Void => counts.void += 1,
                Outcome::NotReached => counts.not_reached += 1,
            }
        }
    }

    /// Returns the counts as an object of labs, each an object of checks.
    pub(super) fn into_json(self) -> Value {
        let mut labs = json!({});
        for ((lab, check), counts) in self.0.into_inner().unwrap_or_default() {
            let Counts { holds, fails, void, not_reached } = counts;
            labs[lab.name()][check.name()] =
                json!({ "holds": holds, "fails": fails, "void": void, "not_reached": not_reached });
        }
        labs
    }
}
