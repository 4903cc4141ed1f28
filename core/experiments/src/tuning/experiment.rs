//! The trials of one scenario, and the runs that show them.

use std::ops::Range;

use lockstep_framework::lab::{Choice, LabConfig, TimedChoice};
use lockstep_kernel::time::LONGEST_RUN_US;
use lockstep_scenario::{Cursor, Scenario};

use super::majority::MajorityRun;
use super::metrics::{Example, Metrics};
use super::plan::Plan;
use super::replay::{self, Script};
use super::script;
use super::setting::Setting;
use super::stall::{self, StalledRun};
use super::timeouts::Timeouts;
use super::trial::{self, Limits, Trial};

/// A unit of work: one setting on a range of seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    pub(crate) setting: Setting,
    pub(crate) seeds: Range<u64>,
    /// Whether the remaining seeds are skipped after a failed run.
    pub(crate) gives_up: bool,
    /// The number of runs of the whole script for each seed.
    pub(crate) replays: u64,
}

/// The result of a [`Job`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Measurement {
    pub(super) setting: Setting,
    pub(super) trials: Vec<Trial>,
}

impl Measurement {
    pub(crate) fn metrics(&self) -> Metrics {
        Metrics::of(&self.trials)
    }
}

/// A scenario, prepared for the jobs of a plan. It cannot leave its thread.
#[derive(Clone, Debug)]
pub struct Experiment {
    config: LabConfig,
    /// The choices of the watched runs.
    script: Vec<TimedChoice>,
    majority: MajorityRun,
    /// The run of the longest stall, if the present setting may not outlast it.
    stalled: Option<StalledRun>,
    /// The whole script, unless it is empty.
    whole: Option<Script>,
    limits: Limits,
    /// The number of steps after which the run of the longest stall is given up.
    max_stalled_steps: u64,
}

impl Experiment {
    /// Prepares the scenario for which `plan` was made.
    #[must_use]
    pub fn new(scenario: &Scenario, plan: &Plan) -> Self {
        let Plan { watch_us, round_trip_us, max_run_steps: steps, .. } = *plan;
        let whole = script::whole(scenario, plan.max_script_steps);
        let choices = whole.as_ref().map_or(&[][..], |whole| &whole.choices);
        Self {
            config: scenario.config.clone(),
            majority: MajorityRun::new(&scenario.config, choices),
            stalled: plan.risky_stall().map(|stall| StalledRun::new(stall, choices)),
            whole,
            script: script::kept(scenario, watch_us).0,
            limits: Limits { watch_us, round_trip_us, steps },
            max_stalled_steps: steps + plan.max_script_steps,
        }
    }

    /// Runs a job.
    #[must_use]
    pub fn measure(&self, job: &Job) -> Measurement {
        let config = job.setting.configure(&self.config);
        let is_present = job.setting == Timeouts::of(&self.config).into();
        let stalled = self.stalled.as_ref().filter(|stalled| {
            is_present || stall::outlasts(job.setting.timeouts, stalled.stall.length_us)
        });
        let mut trials: Vec<Trial> = Vec::new();
        for seed in job.seeds.clone() {
            if job.gives_up && trials.last().is_some_and(|trial| trial.failed) {
                break;
            }
            let mut trial = trial::run(&config, &self.script, seed, self.limits);
            let (elects, steps) = trial::elects(&config, &self.majority, seed, self.limits);
            trial.majority_failed = !elects;
            let replay = |whole| replay::repeat(&config, whole, seed, job.replays);
            trial.replay = self.whole.as_ref().map(replay);
            trial.steps += steps + trial.replay().steps;
            if let Some(stalled) = stalled {
                let limits = Limits { steps: self.max_stalled_steps, ..self.limits };
                let (is_kept, steps) = trial::keeps_leader(&config, stalled, seed, limits);
                trial.kept_leader = Some(is_kept);
                trial.steps += steps;
            }
            trials.push(trial);
        }
        Measurement { setting: job.setting, trials }
    }
}

/// Returns the example run of a setting without switches; see [`example_run_with`].
#[must_use]
pub fn example_run(
    scenario: &Scenario,
    plan: &Plan,
    timeouts: Timeouts,
    example: Example,
) -> Scenario {
    example_run_with(scenario, plan, timeouts.into(), example)
}

/// Returns the example run of a setting as a scenario, opened just before its crash.
#[must_use]
pub fn example_run_with(
    scenario: &Scenario,
    plan: &Plan,
    setting: Setting,
    Example { seed, crash, until_us }: Example,
) -> Scenario {
    let (mut choices, _) = script::kept(scenario, plan.watch_us);
    if let Some(crash) = crash {
        let index = choices.partition_point(|(at, _)| *at < crash.at);
        choices.insert(index, (crash.at, Choice::Crash(crash.node)));
    }
    Scenario {
        config: setting.configure(&scenario.config),
        seed,
        until_us: until_us.min(LONGEST_RUN_US),
        choices,
        cursor: crash.map(|crash| Cursor { branch: 0, at: crash.at }),
        digest: crash.map(|crash| crash.digest),
        quiz: scenario.quiz,
        ..Scenario::default()
    }
}
