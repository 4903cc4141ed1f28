//! Percentiles of durations.

use serde::Serialize;

use crate::sim::order::arrange;

/// A summary of a distribution of durations.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Times {
    /// The number of samples.
    pub count: u64,
    /// The median, in microseconds.
    pub p50_us: u64,
    /// The 95th percentile, in microseconds.
    pub p95_us: u64,
    /// The 99th percentile, in microseconds.
    pub p99_us: u64,
    /// The maximum, in microseconds.
    pub longest_us: u64,
}

impl Times {
    /// Summarises the samples.
    #[must_use]
    pub fn of(mut times_us: Vec<u64>) -> Self {
        arrange(&mut times_us, |time_us| (*time_us, 0));
        let Some(longest_us) = times_us.last().copied() else { return Self::default() };
        // Nearest rank: the smallest sample that `percent` percent of the samples do not exceed.
        let percentile = |percent: usize| {
            let rank = (times_us.len() * percent).div_ceil(100).max(1);
            times_us[rank - 1]
        };
        Self {
            count: times_us.len() as u64,
            p50_us: percentile(50),
            p95_us: percentile(95),
            p99_us: percentile(99),
            longest_us,
        }
    }
}
