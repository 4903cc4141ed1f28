//! The measured values of a run over time.
//!
//! Time is divided into buckets of equal width, and the record stores each value as of the end of
//! each bucket. As with Prometheus counters, the difference between two values is the number of
//! events in between. When there are too many buckets, adjacent ones merge and the width doubles: a
//! short run has a resolution of half a millisecond, and a long run's memory stays bounded.

use super::durations::{Durations, Spread};
use super::{Kind, Metric, Split};

/// The maximum number of buckets. It must be even.
pub(crate) const MAX_BUCKETS: u32 = 4_096;
/// The initial width of a bucket, in microseconds.
const FIRST_WIDTH_US: u64 = 512;

/// A single value over time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Line {
    now: u32,
    /// The bucket in which the value was first set, or `None` if it never was.
    since: Option<u32>,
    /// The value at the end of each closed bucket.
    ends: Vec<u32>,
}

/// A metric over time: one line per node or label value, a single line if it is not broken down, or
/// a histogram of durations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    metric: &'static Metric,
    lines: Vec<Line>,
    durations: Durations,
}

impl Series {
    /// Returns the metric's definition.
    #[must_use]
    pub const fn metric(&self) -> &'static Metric {
        self.metric
    }

    /// Returns the number of lines.
    #[must_use]
    pub const fn lines(&self) -> usize {
        self.lines.len()
    }

    /// Returns the current value of a line.
    #[must_use]
    pub fn now(&self, line: usize) -> u64 {
        self.lines[line].now.into()
    }

    /// Tells whether a line was ever set. A time gauge has no value before its first measurement.
    #[must_use]
    pub fn is_known(&self, line: usize) -> bool {
        self.lines[line].since.is_some()
    }

    /// Tells whether a line has a value to show. A counter starts at 0, but a node may lack a
    /// gauge, and a time may not have been measured yet.
    #[must_use]
    pub fn has_value(&self, line: usize) -> bool {
        self.is_known(line) || self.metric.kind != Kind::Age && !self.metric.is_gauge_of_nodes()
    }

    /// Returns the number of durations and their sum in microseconds.
    #[must_use]
    pub const fn total(&self) -> (u64, u64) {
        (self.durations.count, self.durations.sum_us)
    }
}

/// The measured values of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    width_us: u64,
    /// The number of closed buckets.
    pub(crate) over: u32,
    end_us: u64,
    series: Vec<Series>,
}

impl Record {
    /// Creates an empty record for a run with `nodes` nodes.
    pub(crate) fn new(metrics: impl Iterator<Item = &'static Metric>, nodes: usize) -> Self {
        let series = |metric: &'static Metric| {
            let lines = match metric.split {
                _ if metric.kind == Kind::Duration => 0,
                Split::Whole => 1,
                Split::Node => nodes,
                Split::Label(_, values) => values.len(),
            };
            Series { metric, lines: vec![Line::default(); lines], durations: Durations::default() }
        };
        Self { width_us: FIRST_WIDTH_US, over: 0, end_us: 0, series: metrics.map(series).collect() }
    }

    /// Returns the series of every metric, in display order.
    #[must_use]
    pub fn series(&self) -> &[Series] {
        &self.series
    }

    /// Returns the width of a bucket, in microseconds. The first bucket starts at zero.
    #[must_use]
    pub const fn width_us(&self) -> u64 {
        self.width_us
    }

    /// Returns the time up to which the run was measured, in microseconds.
    #[must_use]
    pub const fn end_us(&self) -> u64 {
        self.end_us
    }

    /// Returns the end time of the open bucket, in microseconds.
    pub(crate) const fn next_end_us(&self) -> u64 {
        (self.over as u64 + 1) * self.width_us
    }

    /// Returns a line's value at the end of the bucket that contains `time_us`, or its current
    /// value if that bucket is not closed yet.
    #[must_use]
    pub fn at(&self, series: &Series, line: usize, time_us: u64) -> u64 {
        let line = &series.lines[line];
        line.ends.get(self.bucket(time_us)).copied().unwrap_or(line.now).into()
    }

    /// Tells whether a line had been set by the end of the bucket that contains `time_us`.
    #[must_use]
    pub fn is_known_at(&self, series: &Series, line: usize, time_us: u64) -> bool {
        let since = series.lines[line].since.and_then(|since| usize::try_from(since).ok());
        since.is_some_and(|since| since <= self.bucket(time_us))
    }

    /// Returns a line's increase from `from_us` to `to_us`, which must be bucket boundaries.
    #[must_use]
    pub fn growth(&self, series: &Series, line: usize, from_us: u64, to_us: u64) -> u64 {
        let before = |time_us: u64| time_us.checked_sub(1).map(|time| self.at(series, line, time));
        before(to_us).unwrap_or(0).saturating_sub(before(from_us).unwrap_or(0))
    }

    /// Summarizes the durations that ended from `from_us` to `to_us`, which must be bucket
    /// boundaries.
    #[must_use]
    pub fn spread(&self, series: &Series, from_us: u64, to_us: u64) -> Spread {
        let bucket = |time_us| u32::try_from(self.bucket(time_us)).unwrap_or(u32::MAX);
        series.durations.spread(bucket(from_us)..bucket(to_us))
    }

    fn bucket(&self, time_us: u64) -> usize {
        usize::try_from(time_us / self.width_us).unwrap_or(usize::MAX)
    }

    /// Increments a counter.
    pub fn count(&mut self, metric: &Metric, line: usize) {
        let line = &mut self.of(metric).lines[line];
        line.now = line.now.saturating_add(1);
    }

    /// Sets a line's current value.
    pub fn set(&mut self, metric: &Metric, line: usize, value: u64) {
        let over = self.over;
        let line = &mut self.of(metric).lines[line];
        line.now = u32::try_from(value).unwrap_or(u32::MAX);
        line.since.get_or_insert(over);
    }

    /// Records the duration, in microseconds, of an operation that has just ended.
    pub fn took(&mut self, metric: &Metric, took_us: u64) {
        let over = self.over;
        self.of(metric).durations.add(over, took_us);
    }

    fn of(&mut self, metric: &Metric) -> &mut Series {
        let mut series = self.series.iter_mut();
        let found = series.find(|series| series.metric.name == metric.name);
        found.expect("a meter lists what it measures")
    }

    /// Marks the run as measured up to `time_us`.
    pub(super) const fn reach(&mut self, time_us: u64) {
        self.end_us = time_us;
    }

    /// Closes the open bucket.
    pub(crate) fn close(&mut self) {
        for line in self.series.iter_mut().flat_map(|series| &mut series.lines) {
            line.ends.push(line.now);
        }
        self.over += 1;
        if self.over == MAX_BUCKETS {
            self.halve();
        }
    }

    /// Merges each pair of adjacent buckets.
    fn halve(&mut self) {
        self.width_us *= 2;
        self.over /= 2;
        for series in &mut self.series {
            for line in &mut series.lines {
                line.ends = line.ends.as_chunks::<2>().0.iter().map(|pair| pair[1]).collect();
                line.since = line.since.map(|since| since / 2);
            }
            series.durations.halve();
        }
    }
}
