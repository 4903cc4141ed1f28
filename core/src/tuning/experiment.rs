//! The trials of one scenario, and the runs that show them.

use std::ops::Range;

use super::metrics::{Example, Metrics};
use super::plan::Plan;
use super::script;
use super::timeouts::Timeouts;
use super::trial::{self, Limits, Trial};
use crate::lab::{Choice, LabConfig, Timed};
use crate::scenario::{Cursor, Scenario};
use crate::sim::time::LONGEST_RUN_US;

/// A unit of work: one setting on a range of seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    pub(super) timeouts: Timeouts,
    pub(super) seeds: Range<u64>,
    /// Whether the remaining seeds are skipped after a failed run.
    pub(super) gives_up: bool,
}

/// The result of a [`Job`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Measurement {
    pub(super) timeouts: Timeouts,
    pub(super) trials: Vec<Trial>,
}

impl Measurement {
    pub(super) fn metrics(&self) -> Metrics {
        Metrics::of(&self.trials)
    }
}

/// A scenario, prepared for the jobs of a plan. It cannot leave its thread.
#[derive(Clone, Debug)]
pub struct Experiment {
    config: LabConfig,
    script: Vec<Timed>,
    limits: Limits,
}

impl Experiment {
    /// Prepares the scenario for which `plan` was made.
    #[must_use]
    pub fn new(scenario: &Scenario, plan: &Plan) -> Self {
        let Plan { watch_us, round_trip_us, max_run_steps: steps, .. } = *plan;
        Self {
            config: scenario.config.clone(),
            script: script::kept(scenario, watch_us).0,
            limits: Limits { watch_us, round_trip_us, steps },
        }
    }

    /// Runs a job.
    #[must_use]
    pub fn measure(&self, job: &Job) -> Measurement {
        let config = job.timeouts.configure(&self.config);
        let mut trials: Vec<Trial> = Vec::new();
        for seed in job.seeds.clone() {
            if job.gives_up && trials.last().is_some_and(|trial| trial.failed) {
                break;
            }
            trials.push(trial::run(&config, &self.script, seed, self.limits));
        }
        Measurement { timeouts: job.timeouts, trials }
    }
}

/// Returns the example run of a setting as a scenario, opened just before its crash.
#[must_use]
pub fn example_run(
    scenario: &Scenario,
    plan: &Plan,
    timeouts: Timeouts,
    Example { seed, crash, until_us }: Example,
) -> Scenario {
    let (mut choices, _) = script::kept(scenario, plan.watch_us);
    if let Some(crash) = crash {
        let index = choices.partition_point(|(at, _)| *at < crash.at);
        choices.insert(index, (crash.at, Choice::Crash(crash.node)));
    }
    Scenario {
        config: timeouts.configure(&scenario.config),
        seed,
        until_us: until_us.min(LONGEST_RUN_US),
        choices,
        cursor: crash.map(|crash| Cursor { branch: 0, at: crash.at }),
        digest: crash.map(|crash| crash.digest),
        quiz: scenario.quiz,
        ..Scenario::default()
    }
}
