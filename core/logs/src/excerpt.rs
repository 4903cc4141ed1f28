//! An excerpt: the part of a recording that is shown at one time.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::analysis::Recording;
use super::history::Operation;
use super::summary::{Ending, Message, Period, Summary};
use super::time::HOUR_US;
use super::trace::{Event, Fault};

/// The most events and operations that are shown at a time. The page shows one hour, or a part of
/// it if it has more. The checks cover the whole recording.
/// Table: `limits/logs`.
pub const MAX_SHOWN: usize = 100_000;
/// The most hours that an excerpt lists.
const MAX_HOURS: usize = 2_000;

/// At most an hour of a recording.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Excerpt {
    /// The time that is shown.
    pub period: Period,
    /// The spans, leaders, changes and gaps of that time. The verdicts are those of the whole.
    pub summary: Summary,
    /// The events in the recording's order, with their times on the common axis.
    pub events: Vec<Event>,
    /// The index that the first of them has in that order.
    pub first_event: usize,
    /// The messages.
    pub messages: Vec<Message>,
    /// The operations, in the order of their calls.
    pub operations: Vec<Operation>,
    /// The faults, in order.
    pub faults: Vec<Fault>,
    /// The hours in which anything happens, if the excerpt is not the whole recording.
    pub hours: Vec<Hour>,
    /// The start of the excerpt before this one, if there is one.
    pub earlier_us: Option<u64>,
    /// The start of the excerpt after this one, if there is one.
    pub later_us: Option<u64>,
}

/// An hour of a long recording.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hour {
    /// The start, which is a full hour.
    pub from_us: u64,
    /// The number of leaders that were elected in it.
    pub elections: usize,
}

impl Excerpt {
    /// Returns the event with an index in the recording's order, if it is in the excerpt.
    #[must_use]
    pub fn event(&self, index: usize) -> Option<&Event> {
        self.events.get(index.checked_sub(self.first_event)?)
    }
}

impl Recording {
    /// Returns the excerpt to show first. It starts where a saved trace says, or else lies round
    /// the first change of leader, or else round the first failure of a check.
    #[must_use]
    pub fn first_excerpt(&self) -> Excerpt {
        let summary = &self.summary;
        if let Some(from_us) = self.trace.shown_from_us {
            return self.excerpt_from(from_us);
        }
        let first = summary.leaders.first().filter(|first| first.ending != Ending::NotLogged);
        let ends_us = first.map(|first| first.period.to_us).into_iter();
        let change_us = ends_us.chain(summary.leaders.get(1).map(|next| next.period.from_us)).min();
        let failure_us = summary.failures().map(|failure| failure.period.to_us).min();
        self.excerpt_around(change_us.or(failure_us).unwrap_or(summary.extent.from_us))
    }

    /// Returns the excerpt that has this time in its middle, as far as the recording allows.
    #[must_use]
    pub fn excerpt_around(&self, time_us: u64) -> Excerpt {
        let (times_us, extent) = (self.times_us(), self.summary.extent);
        let middle = times_us.partition_point(|it| *it < time_us);
        let first =
            middle.saturating_sub(MAX_SHOWN / 2).min(times_us.len().saturating_sub(MAX_SHOWN));
        let by_time_us =
            time_us.saturating_sub(HOUR_US / 2).min(extent.to_us.saturating_sub(HOUR_US));
        self.excerpt(
            &times_us,
            if first == 0 { by_time_us } else { by_time_us.max(times_us[first]) },
        )
    }

    /// Returns the excerpt that starts at this time.
    #[must_use]
    pub fn excerpt_from(&self, from_us: u64) -> Excerpt {
        self.excerpt(&self.times_us(), from_us)
    }

    /// Lists the times of all events and calls, in order.
    fn times_us(&self) -> Vec<u64> {
        let events = self.order.iter().map(|timed| timed.time_us);
        let mut times_us: Vec<u64> =
            events.chain(self.operations.iter().map(|it| it.period.from_us)).collect();
        times_us.sort();
        times_us
    }

    fn excerpt(&self, times_us: &[u64], from_us: u64) -> Excerpt {
        let extent = self.summary.extent;
        let from_us = from_us.clamp(extent.from_us, extent.to_us);
        let first = times_us.partition_point(|it| *it < from_us);
        let full_us = times_us
            .get(first + MAX_SHOWN)
            .map_or(u64::MAX, |it| it.saturating_sub(1).max(from_us));
        let period = Period::new(from_us, extent.to_us.min(from_us + HOUR_US).min(full_us));
        let first_event = self.order.partition_point(|timed| timed.time_us < from_us);
        let shown = self.order[first_event..].iter().take_while(|it| it.time_us <= period.to_us);
        let events =
            shown.map(|it| Event { time_us: it.time_us, ..self.trace.events[it.index].clone() });
        let mut operations = within(&self.operations, period, |it| it.period);
        operations.sort_by_key(|operation| operation.period.from_us);
        let mut faults =
            within(&self.trace.faults, period, |it| Period::new(it.time_us, it.time_us));
        faults.sort_by_key(|fault| fault.time_us);
        let earlier_us = first.checked_sub(1).map(|before| {
            times_us[before]
                .saturating_sub(HOUR_US - 1)
                .max(times_us[first.saturating_sub(MAX_SHOWN)])
        });
        Excerpt {
            period,
            summary: self.summary_within(period),
            events: events.collect(),
            first_event,
            messages: within(&self.messages, period, Message::period),
            operations,
            faults,
            hours: if period == extent { Vec::new() } else { self.hours(times_us) },
            earlier_us,
            later_us: times_us.get(times_us.partition_point(|it| *it <= period.to_us)).copied(),
        }
    }

    fn summary_within(&self, period: Period) -> Summary {
        let mut summary = self.summary.clone();
        summary.lanes.iter_mut().for_each(|lane| lane.spans.retain(|it| it.period.touches(period)));
        summary.leaders.retain(|leader| leader.period.touches(period));
        summary.changes.retain(|change| period.contains(change.leadership.period.to_us));
        summary.gaps.retain(|gap| gap.period.touches(period));
        summary
    }

    fn hours(&self, times_us: &[u64]) -> Vec<Hour> {
        let mut elections = BTreeMap::<u64, usize>::new();
        for hour in times_us.chunk_by(|one, next| one / HOUR_US == next / HOUR_US) {
            elections.insert(hour[0] / HOUR_US, 0);
        }
        let elected = self.summary.leaders.iter().filter(|it| it.begin != super::Begin::Earlier);
        elected.for_each(|it| *elections.entry(it.period.from_us / HOUR_US).or_default() += 1);
        if elections.len() > MAX_HOURS {
            elections.retain(|_, count| *count > 0);
        }
        let hour = |(hour, elections)| Hour { from_us: hour * HOUR_US, elections };
        elections.into_iter().take(MAX_HOURS).map(hour).collect()
    }
}

fn within<T: Clone>(all: &[T], period: Period, of: fn(&T) -> Period) -> Vec<T> {
    all.iter().filter(|one| of(one).touches(period)).cloned().collect()
}
