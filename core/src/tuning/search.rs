//! The order of the search's work, and its report.

use serde::{Deserialize, Serialize};

use super::experiment::{Job, Measurement};
use super::metrics::Metrics;
use super::plan::Plan;
use super::timeouts::Timeouts;
use super::verdict::{Verdict, is_better};
use super::{front, grid};

/// The number of rounds of refinement.
const ROUNDS: u64 = 2;
/// The most new settings in a round of refinement.
const PER_ROUND: usize = 14;
/// The shares of the coarse grid and of a round of refinement in the progress, in percent.
const PERCENT: (u64, u64) = (36, 12);

/// A setting that was tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    /// The setting.
    pub timeouts: Timeouts,
    /// Its metrics on the search's seeds.
    pub searched: Metrics,
    /// Its metrics on the fresh seeds, if it has been measured again.
    pub fresh: Option<Metrics>,
    /// Whether it is on the Pareto front of the search's seeds.
    pub on_front: bool,
}

impl Point {
    /// Returns the metrics on the fresh seeds if there are any, else those of the search.
    #[must_use]
    pub fn metrics(&self) -> &Metrics {
        self.fresh.as_ref().unwrap_or(&self.searched)
    }
}

/// The stage of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    /// The coarse grid is being measured.
    Grid,
    /// The grid is being refined around the front, in this round from 0.
    Refining(u64),
    /// The front and the present setting are being measured on fresh seeds.
    Confirming,
    /// The search has finished.
    Done(Verdict),
}

/// Everything that a search has found so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The plan.
    pub plan: Plan,
    /// The stage.
    pub stage: Stage,
    /// The progress, in percent.
    pub percent: u64,
    /// The number of steps taken so far.
    pub steps: u64,
    /// The settings in the order in which they were tried. The first is the present setting.
    pub points: Vec<Point>,
}

impl Report {
    /// Returns the index of the recommended point, if there is one.
    #[must_use]
    pub const fn recommended(&self) -> Option<usize> {
        if let Stage::Done(Verdict::Recommended(index)) = self.stage { Some(index) } else { None }
    }

    /// Returns the indices of the points for a table: the present setting, then by rising outage
    /// the front and all that were measured again, or with `all` every point.
    #[must_use]
    pub fn rows(&self, all: bool) -> Vec<usize> {
        let mut rows = Vec::new();
        for (index, point) in self.points.iter().enumerate() {
            if all || index == 0 || point.on_front || point.fresh.is_some() {
                let key = (index > 0, point.metrics().outage_us.unwrap_or(u64::MAX));
                rows.insert(rows.partition_point(|(other, _)| *other <= key), (key, index));
            }
        }
        rows.into_iter().map(|(_, index)| index).collect()
    }

    /// Returns the number of settings that failed to elect a leader in some run.
    #[must_use]
    pub fn failed(&self) -> usize {
        self.points.iter().filter(|point| point.metrics().failed_runs > 0).count()
    }
}

/// A search in progress.
#[derive(Clone, Debug)]
pub struct Search {
    report: Report,
    /// The jobs of the current stage.
    jobs: Vec<Job>,
    /// The results of the first of those jobs.
    results: Vec<Measurement>,
}

impl Search {
    /// Begins a search.
    #[must_use]
    pub fn new(plan: Plan) -> Self {
        let settings = [vec![plan.present], grid::coarse(&plan)].concat();
        let report = Report { plan, stage: Stage::Grid, percent: 0, steps: 0, points: Vec::new() };
        let mut search = Self { report, jobs: Vec::new(), results: Vec::new() };
        search.try_new(settings, usize::MAX);
        search
    }

    /// Returns the report.
    #[must_use]
    pub const fn report(&self) -> &Report {
        &self.report
    }

    /// Returns the jobs that can run now, in any order. There are none once the search is done.
    #[must_use]
    pub fn jobs(&self) -> &[Job] {
        &self.jobs[self.results.len()..]
    }

    /// Records the result of the first of [`jobs`](Self::jobs).
    ///
    /// # Panics
    /// If it is the result of another job.
    pub fn record(&mut self, result: Measurement) {
        let timeouts = result.timeouts;
        assert_eq!(self.jobs().first().map(|job| job.timeouts), Some(timeouts));
        let (points, metrics) = (&mut self.report.points, result.metrics());
        if let Some(point) = points.iter_mut().find(|point| point.timeouts == timeouts) {
            point.fresh = Some(metrics);
        } else {
            points.push(Point { timeouts, searched: metrics, fresh: None, on_front: false });
            front::mark(points);
        }
        self.report.steps += result.trials.iter().map(|trial| trial.steps).sum::<u64>();
        self.results.push(result);
        while self.jobs().is_empty() && !matches!(self.report.stage, Stage::Done(_)) {
            self.begin_next_stage();
        }
        self.report.percent = self.percent();
    }

    fn percent(&self) -> u64 {
        let (grid, round) = PERCENT;
        let (before, share) = match self.report.stage {
            Stage::Grid => (0, grid),
            Stage::Refining(rounds) => (grid + rounds * round, round),
            Stage::Confirming => (grid + ROUNDS * round, 100 - grid - ROUNDS * round),
            Stage::Done(_) => return 100,
        };
        before + share * self.results.len() as u64 / self.jobs.len() as u64
    }

    fn begin_next_stage(&mut self) {
        self.report.stage = match self.report.stage {
            Stage::Grid => Stage::Refining(0),
            Stage::Refining(round) if round + 1 < ROUNDS => Stage::Refining(round + 1),
            Stage::Refining(_) => Stage::Confirming,
            Stage::Confirming | Stage::Done(_) => Stage::Done(self.verdict()),
        };
        (self.jobs, self.results) = (Vec::new(), Vec::new());
        match self.report.stage {
            Stage::Refining(_) => self.try_new(self.refinements(), PER_ROUND),
            Stage::Confirming => {
                let Report { plan, points, .. } = &self.report;
                let job = |index: usize| Job {
                    timeouts: points[index].timeouts,
                    seeds: plan.fresh_seeds.clone(),
                    gives_up: false,
                };
                let others = self.finalists().into_iter().filter(|index| *index > 0);
                self.jobs = [0].into_iter().chain(others).map(job).collect();
            }
            Stage::Grid | Stage::Done(_) => {}
        }
    }

    /// Adds jobs for at most `most` of the settings that have not been tried.
    fn try_new(&mut self, settings: Vec<Timeouts>, most: usize) {
        for timeouts in settings {
            let is_known = self.report.points.iter().any(|point| point.timeouts == timeouts)
                || self.jobs.iter().any(|job| job.timeouts == timeouts);
            if !is_known && self.jobs.len() < most {
                let seeds = self.report.plan.seeds.clone();
                self.jobs.push(Job { timeouts, seeds, gives_up: true });
            }
        }
    }

    /// Returns the indices of the contenders for the recommendation and of the front, each once.
    fn finalists(&self) -> Vec<usize> {
        let Report { plan, points, .. } = &self.report;
        let contenders = front::contenders(plan, points);
        let is_other = |index: &usize| points[*index].on_front && !contenders.contains(index);
        contenders.iter().copied().chain((0..points.len()).filter(is_other)).collect()
    }

    /// Returns the settings to try next, the most promising first.
    fn refinements(&self) -> Vec<Timeouts> {
        let Report { plan, points, .. } = &self.report;
        let mut settings = Vec::new();
        if points.iter().all(|point| point.searched.failed_runs + point.searched.needless > 0) {
            let longest_us = points.iter().map(|point| point.timeouts.election_min_us).max();
            settings.extend(grid::beyond(plan, longest_us.unwrap_or_default()));
        }
        // The best contender gets all its neighbours. The others take turns.
        let finalists = self.finalists();
        let around = |index: &usize| grid::neighbours(plan, points[*index].timeouts);
        let others: Vec<_> = finalists.iter().skip(1).rev().map(around).collect();
        settings.extend(finalists.first().into_iter().flat_map(around));
        settings.extend((0..6).flat_map(|notch| others.iter().map(move |it| it[notch])));
        settings
    }

    /// Picks the quietest, then the fastest, of the settings that beat the present one.
    fn verdict(&self) -> Verdict {
        let Report { plan, points, .. } = &self.report;
        let present = &self.results[0].trials;
        let better = points.iter().enumerate().filter(|(_, point)| {
            let result = self.results.iter().find(|result| result.timeouts == point.timeouts);
            plan.has_margin(point.timeouts)
                && result.is_some_and(|result| is_better(&result.trials, present))
        });
        match better.min_by_key(|(_, it)| (it.metrics().needless, it.metrics().outage_us)) {
            Some((index, _)) => Verdict::Recommended(index),
            None if points[0].metrics().failed_runs > 0 => Verdict::NoneElects,
            None => Verdict::KeepPresent,
        }
    }
}
