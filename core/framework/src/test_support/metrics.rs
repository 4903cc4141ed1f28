//! Private parts of `lab::metrics`.

use std::ops::Range;

use crate::lab::metrics::{Metric, Record, Spread, durations, record, text};

/// The most time buckets of a record.
pub const MAX_BUCKETS: u32 = record::MAX_BUCKETS;

/// A histogram of durations whose methods are public.
#[derive(Debug, Default)]
pub struct Durations(durations::Durations);

impl Durations {
    /// Records a duration that ended in `bucket`.
    pub fn add(&mut self, bucket: u32, took_us: u64) {
        self.0.add(bucket, took_us);
    }

    /// Merges each pair of adjacent buckets.
    pub fn halve(&mut self) {
        self.0.halve();
    }

    /// Returns the percentiles of a range of buckets.
    pub fn spread(&self, buckets: Range<u32>) -> Spread {
        self.0.spread(buckets)
    }

    /// Returns the number of samples and their sum.
    pub const fn total(&self) -> (u64, u64) {
        (self.0.count, self.0.sum_us)
    }

    /// Returns the bucket of each stored cell. A cell holds one class of one bucket.
    pub fn buckets(&self) -> Vec<u32> {
        self.0.few.iter().map(|few| few.bucket).collect()
    }
}

/// Calls `durations::class_of`.
pub fn class_of(took_us: u64) -> u16 {
    durations::class_of(took_us)
}

/// Makes an empty record of metrics that are not split by node.
pub fn new_record(metrics: &[&'static Metric]) -> Record {
    Record::new(metrics.iter().copied(), 0)
}

/// Calls `Record::next_end_us`.
pub const fn next_end_us(record: &Record) -> u64 {
    record.next_end_us()
}

/// Calls `Record::close`.
pub fn close_bucket(record: &mut Record) {
    record.close();
}

/// Returns the number of buckets that have ended.
pub const fn closed_buckets(record: &Record) -> u32 {
    record.over
}

/// Calls `text::head`.
pub fn head(out: &mut String, name: &str, sort: &str, help: &str) {
    text::head(out, name, sort, help);
}

/// Calls `text::label`.
pub fn label(name: &str, value: &str) -> String {
    text::label(name, value)
}

/// Calls `text::seconds`.
pub fn seconds(time_us: u64) -> String {
    text::seconds(time_us)
}
