//! A record: what was measured of a run, over its time.
//!
//! Time is cut into buckets of equal width, and of each number the record keeps what it was when
//! each of them ended. How often something happened in between is the difference, as with the
//! counters of Prometheus. When there are too many buckets, every other one is dropped and they are
//! twice as wide: a short run is known to half a millisecond, and a long one takes no more memory.

use super::durations::{Durations, Spread};
use super::{Metric, Split};

/// How many buckets there are at most: an even number.
const MAX_BUCKETS: u32 = 4_096;
/// How wide a bucket is at first, in microseconds.
const FIRST_WIDTH_US: u64 = 512;

/// A number over time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Line {
    now: u32,
    /// In which bucket it was measured first; nothing if it never was.
    since: Option<u32>,
    /// What it was at the end of each bucket that is over.
    ends: Vec<u32>,
}

/// A metric over time: a line for each value of its label, one if it has none; or durations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    metric: &'static Metric,
    lines: Vec<Line>,
    durations: Durations,
}

impl Series {
    /// What is measured.
    #[must_use]
    pub const fn metric(&self) -> &'static Metric {
        self.metric
    }

    /// How many lines it has.
    #[must_use]
    pub const fn lines(&self) -> usize {
        self.lines.len()
    }

    /// What a line is now.
    #[must_use]
    pub fn now(&self, line: usize) -> u64 {
        self.lines[line].now.into()
    }

    /// Whether a line was ever measured: of a time that nothing has taken yet there is none.
    #[must_use]
    pub fn is_known(&self, line: usize) -> bool {
        self.lines[line].since.is_some()
    }

    /// How many durations there were, and how long all of them took together, in microseconds.
    #[must_use]
    pub const fn total(&self) -> (u64, u64) {
        (self.durations.count, self.durations.sum_us)
    }
}

/// What was measured of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    width_us: u64,
    /// How many buckets are over.
    over: u32,
    end_us: u64,
    series: Vec<Series>,
}

impl Record {
    /// Nothing has been measured yet, in a run of so many nodes.
    pub(super) fn new(metrics: impl Iterator<Item = &'static Metric>, nodes: usize) -> Self {
        let series = |metric: &'static Metric| {
            let lines = match metric.split {
                _ if metric.kind == super::Kind::Duration => 0,
                Split::Whole => 1,
                Split::Node => nodes,
                Split::Label(_, values) => values.len(),
            };
            Series { metric, lines: vec![Line::default(); lines], durations: Durations::default() }
        };
        Self { width_us: FIRST_WIDTH_US, over: 0, end_us: 0, series: metrics.map(series).collect() }
    }

    /// Every metric, in the order in which they are shown.
    #[must_use]
    pub fn series(&self) -> &[Series] {
        &self.series
    }

    /// How wide a bucket is, in microseconds. The first begins at zero.
    #[must_use]
    pub const fn width_us(&self) -> u64 {
        self.width_us
    }

    /// Up to when the run was measured, in microseconds.
    #[must_use]
    pub const fn end_us(&self) -> u64 {
        self.end_us
    }

    /// When the bucket ends that is not over, in microseconds.
    pub(super) const fn next_end_us(&self) -> u64 {
        (self.over as u64 + 1) * self.width_us
    }

    /// What a line was at a time: at the end of its bucket, or now if that is not over.
    #[must_use]
    pub fn at(&self, series: &Series, line: usize, time_us: u64) -> u64 {
        let line = &series.lines[line];
        line.ends.get(self.bucket(time_us)).copied().unwrap_or(line.now).into()
    }

    /// Whether a line had been measured by a time.
    #[must_use]
    pub fn is_known_at(&self, series: &Series, line: usize, time_us: u64) -> bool {
        let since = series.lines[line].since.and_then(|since| usize::try_from(since).ok());
        since.is_some_and(|since| since <= self.bucket(time_us))
    }

    /// How much a line has grown from one time to another: the beginnings of buckets.
    #[must_use]
    pub fn growth(&self, series: &Series, line: usize, from_us: u64, to_us: u64) -> u64 {
        let before = |time_us: u64| time_us.checked_sub(1).map(|time| self.at(series, line, time));
        before(to_us).unwrap_or(0).saturating_sub(before(from_us).unwrap_or(0))
    }

    /// How long things took that ended between two times: the beginnings of buckets.
    #[must_use]
    pub fn spread(&self, series: &Series, from_us: u64, to_us: u64) -> Spread {
        let bucket = |time_us| u32::try_from(self.bucket(time_us)).unwrap_or(u32::MAX);
        series.durations.spread(bucket(from_us)..bucket(to_us))
    }

    fn bucket(&self, time_us: u64) -> usize {
        usize::try_from(time_us / self.width_us).unwrap_or(usize::MAX)
    }

    /// It has happened once more.
    pub fn count(&mut self, metric: &Metric, line: usize) {
        let line = &mut self.of(metric).lines[line];
        line.now = line.now.saturating_add(1);
    }

    /// It is so much now.
    pub fn set(&mut self, metric: &Metric, line: usize, value: u64) {
        let over = self.over;
        let line = &mut self.of(metric).lines[line];
        line.now = u32::try_from(value).unwrap_or(u32::MAX);
        line.since.get_or_insert(over);
    }

    /// It took so long, in microseconds, and has just ended.
    pub fn took(&mut self, metric: &Metric, took_us: u64) {
        let over = self.over;
        self.of(metric).durations.add(over, took_us);
    }

    fn of(&mut self, metric: &Metric) -> &mut Series {
        let mut series = self.series.iter_mut();
        let found = series.find(|series| series.metric.name == metric.name);
        found.expect("a meter lists what it measures")
    }

    /// The run was measured up to a time, in microseconds.
    pub(super) const fn reach(&mut self, time_us: u64) {
        self.end_us = time_us;
    }

    /// A bucket is over.
    pub(super) fn close(&mut self) {
        for line in self.series.iter_mut().flat_map(|series| &mut series.lines) {
            line.ends.push(line.now);
        }
        self.over += 1;
        if self.over == MAX_BUCKETS {
            self.halve();
        }
    }

    /// Each bucket takes its neighbour in.
    fn halve(&mut self) {
        self.width_us *= 2;
        self.over /= 2;
        for series in &mut self.series {
            for line in &mut series.lines {
                line.ends = line.ends.chunks_exact(2).map(|pair| pair[1]).collect();
                line.since = line.since.map(|since| since / 2);
            }
            series.durations.halve();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    static COUNTED: Metric = Metric::count("counted", "");
    static TOOK: Metric = Metric::duration("took", "");

    /// A thing that happens once a millisecond, and takes as many microseconds as it is the nth.
    fn recorded(times: u64) -> Record {
        let mut record = Record::new([&COUNTED, &TOOK].into_iter(), 0);
        for nth in 1..=times {
            while record.next_end_us() <= nth * 1_000 {
                record.close();
            }
            record.count(&COUNTED, 0);
            record.took(&TOOK, nth);
        }
        record
    }

    #[test]
    fn nothing_is_lost_where_buckets_become_wider() {
        for times in [10, 5_000, 200_000] {
            let record = recorded(times);
            let [counted, took] = record.series() else { panic!("two were measured") };
            assert!(record.over < MAX_BUCKETS);
            assert_eq!(record.at(counted, 0, u64::MAX), times);
            let sum = times * (times + 1) / 2;
            assert_eq!((counted.now(0), took.total()), (times, (times, sum)));
            // The same stretches, however wide the buckets are.
            let stretch_us = record.width_us() * 8;
            let ends = (0..).map(|nth| nth * stretch_us);
            let ends = ends.take_while(|from_us| *from_us <= times * 1_000);
            let (mut growth, mut count) = (0, 0);
            for from_us in ends {
                growth += record.growth(counted, 0, from_us, from_us + stretch_us);
                count += record.spread(took, from_us, from_us + stretch_us).count;
            }
            assert_eq!((growth, count), (times, times));
        }
    }

    #[test]
    fn a_time_has_what_was_so_at_the_end_of_its_bucket() {
        let record = recorded(200_000);
        for time_us in [0, 77_777_000, 199_000_000] {
            let value = record.at(&record.series()[0], 0, time_us);
            let end_us = (time_us / record.width_us() + 1) * record.width_us();
            assert_eq!(value, (end_us - 1) / 1_000, "{time_us}");
        }
    }
}
