//! Histograms of durations, which give percentiles for any time range.
//!
//! Exact percentiles need every sample. Most runs have thousands and some have millions, so similar
//! durations share a class: one class per value below 128 µs, and 64 classes per doubling above.
//! The idea is that of Gil Tene's HdrHistogram (<https://hdrhistogram.github.io>). Each class keeps
//! its longest sample, so a percentile is always a measured duration: either the exact one, or one
//! that is less than 2 % longer.

use lockstep_kernel::order::arrange;

/// The number of classes per doubling. Durations below twice this value are counted exactly.
const CLASSES: u64 = 64;

/// The samples of one class in one time bucket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Few {
    pub(crate) bucket: u32,
    class: u16,
    count: u32,
    longest_us: u32,
}

/// The recorded durations of a recurring operation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Durations {
    /// The samples, sorted by time bucket and then by class.
    pub(crate) few: Vec<Few>,
    /// The number of samples.
    pub(crate) count: u64,
    /// The sum of all samples, in microseconds.
    pub(crate) sum_us: u64,
}

/// The count and percentiles of a set of durations.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Spread {
    /// The number of samples.
    pub count: u64,
    /// The median, in microseconds.
    pub p50_us: u64,
    /// The 95th percentile, in microseconds.
    pub p95_us: u64,
    /// The 99th percentile, in microseconds.
    pub p99_us: u64,
}

impl Durations {
    /// Records a duration that ended in `bucket`, the latest bucket so far.
    pub(crate) fn add(&mut self, bucket: u32, took_us: u64) {
        self.count += 1;
        self.sum_us += took_us;
        let class = class_of(took_us);
        let longest_us = u32::try_from(took_us).unwrap_or(u32::MAX);
        let place = self.few.partition_point(|few| (few.bucket, few.class) < (bucket, class));
        match self.few.get_mut(place) {
            Some(few) if (few.bucket, few.class) == (bucket, class) => {
                few.count += 1;
                few.longest_us = few.longest_us.max(longest_us);
            }
            _ => self.few.insert(place, Few { bucket, class, count: 1, longest_us }),
        }
    }

    /// Merges each pair of adjacent buckets.
    pub(crate) fn halve(&mut self) {
        self.few.iter_mut().for_each(|few| few.bucket /= 2);
        arrange(&mut self.few, |few| (few.bucket.into(), few.class.into()));
        self.few.dedup_by(|later, few| {
            let alike = (later.bucket, later.class) == (few.bucket, few.class);
            if alike {
                few.count += later.count;
                few.longest_us = few.longest_us.max(later.longest_us);
            }
            alike
        });
    }

    /// Summarizes the durations that ended in `buckets`.
    pub(crate) fn spread(&self, buckets: std::ops::Range<u32>) -> Spread {
        let first = self.few.partition_point(|few| few.bucket < buckets.start);
        let end = self.few.partition_point(|few| few.bucket < buckets.end);
        let seen = &self.few[first..end.max(first)];
        // The page asks in every frame, so the samples are counted by class instead of sorted.
        let classes = || seen.iter().map(|few| few.class);
        let Some((lowest, highest)) = classes().min().zip(classes().max()) else {
            return Spread::default();
        };
        let mut counts = vec![0; usize::from(highest - lowest) + 1];
        for few in seen {
            counts[usize::from(few.class - lowest)] += u64::from(few.count);
        }
        let count: u64 = counts.iter().sum();
        // A percentile is the shortest duration that `percent` % of the samples do not exceed.
        let percentile = |percent: u64| {
            let (mut left, mut class) = ((count * percent).div_ceil(100), lowest);
            while left > counts[usize::from(class - lowest)] {
                left -= counts[usize::from(class - lowest)];
                class += 1;
            }
            let mut alike: Vec<Few> =
                seen.iter().filter(|few| few.class == class).copied().collect();
            arrange(&mut alike, |few| (few.longest_us.into(), 0));
            let found = alike.iter().find(|few| {
                left = left.saturating_sub(few.count.into());
                left == 0
            });
            found.map_or(0, |few| few.longest_us.into())
        };
        Spread { count, p50_us: percentile(50), p95_us: percentile(95), p99_us: percentile(99) }
    }
}

/// Returns the class of a duration.
pub(crate) fn class_of(took_us: u64) -> u16 {
    // The number of halvings that bring the duration below `2 * CLASSES`.
    let halvings = u64::from((took_us / CLASSES).checked_ilog2().unwrap_or(0));
    u16::try_from(halvings * CLASSES + (took_us >> halvings)).unwrap_or(u16::MAX)
}
