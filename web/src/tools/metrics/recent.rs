//! The last seconds of a run's metrics, on which targets are judged. A whole run's median or share
//! would hide a late change behind all that went well before.

use lockstep_core::lab::metrics::{Kind, Record, Series};
use lockstep_core::sim::time::SECOND_US;

/// The time over which targets are judged.
const SPAN_US: u64 = 2 * SECOND_US;

/// A stretch of whole buckets that ends at some moment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Recent<'a> {
    record: &'a Record,
    from_us: u64,
    to_us: u64,
}

impl<'a> Recent<'a> {
    /// Returns the two seconds before `time_us`, or as much of them as the run has.
    pub(super) fn before(record: &'a Record, time_us: u64) -> Self {
        let to_us = time_us - time_us % record.width_us();
        Self { record, from_us: 0, to_us }.last(SPAN_US)
    }

    /// Returns the last `span_us` of this stretch.
    pub(super) fn last(self, span_us: u64) -> Self {
        let span_us = span_us.next_multiple_of(self.record.width_us());
        Self { from_us: self.to_us.saturating_sub(span_us), ..self }
    }

    fn series(self, metric: &str) -> Option<&'a Series> {
        self.record.series().iter().find(|series| series.metric().name == metric)
    }

    /// Counts a metric's events. A run that lacks the metric has none.
    pub(crate) fn count(self, metric: &str) -> u64 {
        let Some(series) = self.series(metric) else { return 0 };
        match series.metric().kind {
            Kind::Duration => self.record.spread(series, self.from_us, self.to_us).count,
            _ => (0..series.lines()).map(|line| self.count_line(metric, line)).sum(),
        }
    }

    /// Counts the events of one node or label value.
    pub(crate) fn count_line(self, metric: &str, line: usize) -> u64 {
        self.series(metric).map_or(0, |it| self.record.growth(it, line, self.from_us, self.to_us))
    }

    /// Scales a `count` to a second. Returns `None` in the run's first second.
    pub(crate) fn per_second(self, count: u64) -> Option<u64> {
        let span_us = self.to_us - self.from_us;
        (span_us >= SECOND_US).then(|| (count * SECOND_US + span_us / 2) / span_us)
    }

    /// Returns the median of a metric's durations, if there are any.
    pub(super) fn median_us(self, metric: &str) -> Option<u64> {
        let spread = self.record.spread(self.series(metric)?, self.from_us, self.to_us);
        (spread.count > 0).then_some(spread.p50_us)
    }

    /// Returns the share of a metric's events that have its label's first value, per mille.
    pub(crate) fn share(self, metric: &str) -> Option<u64> {
        (self.count_line(metric, 0) * 1_000).checked_div(self.count(metric))
    }

    /// Tells whether a gauge is above zero on any node at the end of the stretch.
    pub(crate) fn has_level(self, metric: &str) -> bool {
        let has_level = |it: &Series, line| self.record.at(it, line, self.to_us) > 0;
        self.series(metric).is_some_and(|it| (0..it.lines()).any(|line| has_level(it, line)))
    }
}
