//! The summary of a setting's trials.

use lockstep_kernel::time::SECOND_US;
use serde::{Deserialize, Serialize};

use super::trial::{Crash, Trial};

/// The metrics of one setting over a range of seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Metrics {
    /// The number of runs. The search gives a setting up after its first failed run.
    pub runs: u64,
    /// The number of runs in which the cluster stayed without a leader.
    pub failed_runs: u64,
    /// The mean outage after a crash, in microseconds. `None` if any run failed.
    pub outage_us: Option<u64>,
    /// The longest outage, in microseconds. `None` if any run failed.
    pub longest_outage_us: Option<u64>,
    /// The number of elections in the watched time, in which no leader crashes.
    pub needless: u64,
    /// The number of rounds of heartbeats in the watched time, timed ones included.
    pub heartbeats: u64,
    /// The watched time of all runs, in microseconds.
    pub watched_us: u64,
    /// A run that shows the setting.
    pub example: Example,
    /// The number of runs in which the slowest majority elected nobody.
    pub majority_failed_runs: u64,
    /// The totals over the runs of the whole script. `None` if the script is empty.
    pub script: Option<ScriptMetrics>,
    /// The number of runs in which the leader stayed in office although the script's longest stall
    /// hit it. It is measured only if the present setting may not outlast that stall: for the
    /// present setting, and for those that do.
    pub kept_leader_runs: Option<u64>,
}

/// The totals of one setting over the runs of the whole script.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScriptMetrics {
    /// The number of runs.
    pub runs: u64,
    /// The number of terms that began, the first one included.
    pub elections: u64,
    /// The time without a leader that could commit, in microseconds.
    pub leaderless_us: u64,
    /// The number of requests that the store's clients gave up.
    pub timed_out: u64,
    /// The number of runs that ended after a long time without such a leader.
    pub stuck_runs: u64,
}

/// A run that shows a setting: its first failed run, or else one with a typical outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Example {
    /// The run's seed.
    pub seed: u64,
    /// The crash to show. `None`: the run stays without a leader even without a crash.
    pub crash: Option<Crash>,
    /// The time at which the run has shown its result, in microseconds.
    pub until_us: u64,
}

impl Metrics {
    /// Sums up at least one trial.
    pub(super) fn of(trials: &[Trial]) -> Self {
        let sum = |part: fn(&Trial) -> u64| trials.iter().map(part).sum::<u64>();
        let (runs, failed_runs) = (trials.len() as u64, sum(|trial| trial.failed.into()));
        let mean_us = sum(Trial::outage_us) / runs;
        let outages = trials.iter().flat_map(|trial| &trial.crashes).map(|crash| crash.outage_us);
        // The last crash is shown, so that the run before it shows most of the watched time.
        let distance = |trial: &&Trial| {
            let last_us = trial.crashes.last().and_then(|crash| crash.outage_us);
            last_us.filter(|_| !trial.failed).map(|last_us| last_us.abs_diff(mean_us))
        };
        Self {
            runs,
            failed_runs,
            outage_us: (failed_runs == 0).then_some(mean_us),
            longest_outage_us: outages.max().flatten().filter(|_| failed_runs == 0),
            needless: sum(|trial| trial.needless),
            heartbeats: sum(|trial| trial.heartbeats),
            watched_us: sum(|trial| trial.watched_us),
            example: Example::of(trials.iter().min_by_key(distance).expect("there is a trial")),
            majority_failed_runs: sum(|trial| trial.majority_failed.into()),
            script: trials[0].replay.map(|_| ScriptMetrics {
                runs: sum(|trial| trial.replay().runs),
                elections: sum(|trial| trial.replay().elections),
                leaderless_us: sum(|trial| trial.replay().leaderless_us),
                timed_out: sum(|trial| trial.replay().timed_out),
                stuck_runs: sum(|trial| trial.replay().stuck_runs),
            }),
            kept_leader_runs: trials.iter().map(|trial| trial.kept_leader.map(u64::from)).sum(),
        }
    }

    /// Returns the needless elections in an hour, rounded up so that only none gives 0.
    #[must_use]
    pub const fn needless_per_hour(&self) -> u64 {
        (self.needless * 3_600 * SECOND_US).div_ceil(self.watched_or_one_us())
    }

    /// Returns the heartbeats that each follower is sent in ten seconds, rounded.
    #[must_use]
    pub const fn heartbeats_per_ten_seconds(&self) -> u64 {
        (self.heartbeats * 10 * SECOND_US + self.watched_us / 2) / self.watched_or_one_us()
    }

    const fn watched_or_one_us(&self) -> u64 {
        if self.watched_us == 0 { 1 } else { self.watched_us }
    }
}

impl ScriptMetrics {
    /// Returns the mean of a total over the runs, in tenths, rounded.
    #[must_use]
    pub const fn tenths_per_run(&self, total: u64) -> u64 {
        (10 * total + self.runs / 2) / self.runs
    }
}

impl Example {
    fn of(trial: &Trial) -> Self {
        let last = trial.crashes.last().copied();
        let crash = last.filter(|crash| !trial.failed || crash.outage_us.is_none());
        let until_us = match crash {
            Some(Crash { at, outage_us: Some(outage_us), .. }) => at.time_us + 2 * outage_us,
            Some(Crash { at, .. }) => at.time_us + trial.patience_us,
            None => trial.watched_us + trial.patience_us,
        };
        Self { seed: trial.seed, crash, until_us }
    }
}
