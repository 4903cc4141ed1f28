//! Percentiles of durations.

use lockstep_kernel::order::arrange;
use serde::Serialize;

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
        // Most accesses to a cache take no time, and those need no sorting.
        let count = times_us.len();
        times_us.retain(|time_us| *time_us > 0);
        arrange(&mut times_us, |time_us| (*time_us, 0));
        let zeros = count - times_us.len();
        // Nearest rank: the smallest sample that `percent` percent of the samples do not exceed.
        let percentile = |percent: usize| {
            let rank = (count * percent).div_ceil(100);
            rank.checked_sub(zeros + 1).map_or(0, |place| times_us[place])
        };
        Self {
            count: count as u64,
            p50_us: percentile(50),
            p95_us: percentile(95),
            p99_us: percentile(99),
            longest_us: percentile(100),
        }
    }
}
