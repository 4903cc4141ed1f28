//! Distributes the runs of a test among web workers.
//!
//! Earlier failures are tried first, then the seeds in small batches. Replies arrive in any order,
//! so a failure counts only once all lower seeds have passed. This makes the result the same on
//! every machine and on the command line.

use std::ops::Range;

use lockstep_core::lab::Names;
use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::part::Selection;
use lockstep_core::labs::code::{Challenge, Finding};

use crate::shared::worker::test::{Found, Job, Reply, Subject, Tally, Work};

/// The number of seeds in one job. A run of a Go program is a job by itself.
const BATCH: u64 = 3;
/// The maximum number of outstanding jobs: one running and one queued for each of four workers.
const MAX_JOBS: usize = 8;

/// A test in progress.
#[derive(Debug)]
pub(super) struct Test {
    number: u64,
    pub(super) challenge: Challenge,
    pub(super) program: Program,
    /// The parts of a course's lab that are tested, if the program has parts.
    pub(super) parts: Option<Selection>,
    /// The seeds that are not yet assigned to a job. With parts, these are the numbers of the runs.
    seeds: Range<u64>,
    /// The work of the outstanding jobs.
    open: Vec<Work>,
    /// The totals of the runs that have passed.
    pub(super) tally: Tally,
    /// The failure with the lowest seed so far.
    pub(super) found: Option<Found>,
    /// Its finding, with the names of its run, from the start of shrinking on.
    pub(super) finding: Option<(Finding, Names)>,
}

/// The state of a test after a reply.
#[derive(Debug)]
pub(super) enum Progress {
    /// The test continues, with these new jobs.
    Going(Vec<Job>),
    Passed,
    /// The failure has been shrunk to this run.
    Shrunk(Found),
}

impl Test {
    /// Creates a test of the seeds that follow those of `tally`.
    pub(super) const fn new(
        number: u64,
        challenge: Challenge,
        program: Program,
        parts: Option<Selection>,
        tally: Tally,
        runs: u64,
    ) -> Self {
        let seeds = tally.seeds..tally.seeds.saturating_add(runs);
        Self {
            number,
            challenge,
            program,
            parts,
            seeds,
            open: Vec::new(),
            tally,
            found: None,
            finding: None,
        }
    }

    /// Returns the first jobs. `failures` are the links of the runs to try first.
    pub(super) fn begin(&mut self, failures: &[String]) -> Vec<Job> {
        if failures.is_empty() {
            return self.deal();
        }
        vec![self.job(Work::Try(failures.iter().cloned().map(Subject::Earlier).collect()))]
    }

    /// Returns the total number of seeds that the test will have tried, unless it has no end.
    pub(super) fn all_seeds(&self) -> Option<u64> {
        Some(self.seeds.end).filter(|end| *end < u64::MAX)
    }

    /// Counts the first runs that have all passed. With parts, it counts at most a round.
    pub(super) fn passed_in_order(&self) -> u64 {
        let tried = self.open.iter().flat_map(|work| match work {
            Work::Try(subjects) => &subjects[..],
            Work::Shorten(_) | Work::Reduce(_) => &[],
        });
        let pending = tried.chain(self.found.as_ref().map(|found| &found.subject));
        match self.parts.zip(pending.map(Subject::seed).min()) {
            Some((parts, seed)) => parts.runs_before(seed.unwrap_or(0)),
            None => self.tally.seeds,
        }
    }

    /// Tells whether `job` is one of this test's outstanding jobs.
    pub(super) fn awaits(&self, job: &Job) -> bool {
        job.test == self.number && self.open.contains(&job.work)
    }

    pub(super) fn is_shrinking(&self) -> bool {
        matches!(self.open[..], [Work::Shorten(_) | Work::Reduce(_)])
    }

    /// Records the reply to an [outstanding](Self::awaits) job.
    pub(super) fn record(&mut self, work: &Work, Reply { tally, found }: Reply) -> Progress {
        self.open.retain(|other| other != work);
        match (work, &found) {
            (Work::Reduce(_), Some(found)) => return Progress::Shrunk(found.clone()),
            (Work::Shorten(_), Some(shorter)) => {
                self.found = Some(shorter.clone());
                return Progress::Going(vec![self.job(Work::Reduce(shorter.clone()))]);
            }
            _ => {}
        }
        self.tally += tally;
        let failures = self.found.take().into_iter().chain(found);
        self.found = failures.min_by_key(|found| found.subject.seed());
        let Some(subject) = self.found.as_ref().map(|found| found.subject.clone()) else {
            let jobs = self.deal();
            return if self.open.is_empty() { Progress::Passed } else { Progress::Going(jobs) };
        };
        let is_lower = |other: &Subject| other.seed() < subject.seed();
        self.open.retain(|work| matches!(work, Work::Try(runs) if runs.iter().any(is_lower)));
        // A replay of a Go program takes seconds, and a run without faults has nothing to remove.
        if self.open.is_empty()
            && self.program.wasm.is_some()
            && let Some(found) = self.found.as_ref().filter(|found| found.moves_left == 0)
        {
            return Progress::Shrunk(found.clone());
        }
        let shrink = self.open.is_empty().then(|| self.job(Work::Shorten(subject)));
        Progress::Going(shrink.into_iter().collect())
    }

    fn deal(&mut self) -> Vec<Job> {
        // Most code fails at once, so the first batch runs alone.
        let max_jobs = if self.tally.seeds == 0 { 1 } else { MAX_JOBS };
        let size = if self.program.wasm.is_some() { 1 } else { BATCH };
        let mut jobs = Vec::new();
        while self.open.len() < max_jobs && !self.seeds.is_empty() {
            let batch = self.seeds.start..self.seeds.end.min(self.seeds.start + size);
            self.seeds.start = batch.end;
            let subject = |run| match self.parts {
                Some(parts) => Subject::InPart(parts.seed(0, run)),
                None => Subject::Seed(run),
            };
            jobs.push(self.job(Work::Try(batch.map(subject).collect())));
        }
        jobs
    }

    fn job(&mut self, work: Work) -> Job {
        self.open.push(work.clone());
        let (challenge, source) =
            (self.challenge.name().to_owned(), self.program.source.to_string());
        let wasm = self.program.wasm.as_deref().map(str::to_owned);
        Job { test: self.number, challenge, source, wasm, work }
    }
}
