//! The playback speed on the way to a step or a result.
//!
//! [Beats](crate::shared::run::beats) have their own. The one that is computed here serves a run
//! under load, and the first page until the viewer has loaded.

use lockstep_core::lab::view::{MessageKind, message_kind};
use lockstep_core::lab::{Event, EventKind, Session};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::time::Moment;

use crate::shared::words::number::{microseconds, real};

/// Simulated microseconds per real millisecond while events occur. A message that takes 20 ms is
/// visible for one second.
const SLOW: f64 = 20.0;
/// The time for which a message must be visible to be followed by eye.
const FOLLOWED_MS: f64 = 600.0;
/// The maximum playback time for a stretch without events.
const LONGEST_REST_MS: f64 = 500.0;
/// The minimum duration of a transition between steps.
const SHORTEST_WAY_MS: f64 = 900.0;
/// The maximum duration of a transition. A busier one is played faster.
const LONGEST_WAY_MS: f64 = 5_000.0;
/// The maximum number of simulation steps that are read ahead to plan the pace.
const MAX_LOOKED_AT: u64 = 20_000;
/// The number of simulation steps per read.
const SLICE: u64 = 500;

/// A mapping from playback time to simulated time, which is slow where events occur and skips
/// quickly over idle stretches.
#[derive(Clone, Debug, PartialEq)]
pub struct Pace {
    /// The points of the piecewise linear mapping: playback milliseconds, and moments of the run.
    knots: Vec<(f64, Moment)>,
}

impl Pace {
    /// Computes the pace from `from_us` to `to_us`, given the times of the events and the send and
    /// delivery times of the messages.
    #[must_use]
    pub fn of(from_us: u64, to_us: u64, events_us: &[u64], flights_us: &[(u64, u64)]) -> Self {
        let inner = events_us.iter().copied().filter(|time_us| (from_us..to_us).contains(time_us));
        let mut stretches = Vec::new();
        let mut before_us = from_us;
        for time_us in inner.chain([to_us]).filter(|time_us| *time_us > from_us) {
            if time_us > before_us {
                let rest_ms = real(time_us - before_us) / SLOW;
                stretches.push((time_us, rest_ms.min(LONGEST_REST_MS)));
            }
            before_us = time_us;
        }
        follow(from_us, &mut stretches, flights_us);
        let mut knots = vec![(0.0, Moment::after(from_us))];
        let mut watched_ms = 0.0;
        for (time_us, rest_ms) in stretches {
            watched_ms += rest_ms;
            knots.push((watched_ms, Moment::after(time_us)));
        }
        let wanted_ms = watched_ms.clamp(SHORTEST_WAY_MS, LONGEST_WAY_MS);
        let stretch = if watched_ms > 0.0 { wanted_ms / watched_ms } else { 1.0 };
        knots.iter_mut().for_each(|(at_ms, _)| *at_ms *= stretch);
        Self { knots }
    }

    /// Returns the pace through these points.
    pub(crate) const fn through(knots: Vec<(f64, Moment)>) -> Self {
        Self { knots }
    }

    /// Computes the pace of a run without [beats](crate::shared::run::beats), from its events.
    #[must_use]
    pub fn between(session: &Session, from: Moment, to_us: u64) -> Self {
        let (from_us, first) =
            (from.time_us, session.steps_before(session.current_branch(), from) + 1);
        let mut reader = session.reader(session.current_branch(), first);
        let (mut events_us, mut beats_us, mut flights_us) = (Vec::new(), Vec::new(), Vec::new());
        // With users' code a slice may hold a single step, so limit the slices too.
        let mut slices = session.config().program().map_or(u64::MAX, |_| MAX_LOOKED_AT / SLICE);
        while slices > 0 && reader.steps() < first + MAX_LOOKED_AT && !reader.has_ended() {
            slices -= 1;
            for event in session.read(&mut reader, u64::MAX, SLICE) {
                match worth(&event) {
                    Worth::Seeing => {
                        events_us.push(event.time_us);
                        if let EventKind::Delivered { sent_us, .. } = event.what {
                            flights_us.push((sent_us, event.time_us));
                        }
                    }
                    Worth::Little => beats_us.push(event.time_us),
                    Worth::Nothing => {}
                }
            }
            if reader.moment().time_us >= to_us {
                break;
            }
        }
        let is_quiet = !events_us.iter().any(|time_us| *time_us < to_us);
        Self::of(from_us, to_us, if is_quiet { &beats_us } else { &events_us }, &flights_us)
    }

    /// Returns a constant pace at which timers can be seen to run. It ends within the five seconds
    /// for which WCAG 2.2.2 allows motion that cannot be paused.
    #[must_use]
    pub fn slow(from_us: u64, to_us: u64) -> Self {
        Self::even(from_us, to_us, (real(to_us - from_us) / 8.0).min(4_000.0))
    }

    /// Returns the constant pace that takes `lasts_ms`.
    #[must_use]
    pub fn even(from_us: u64, to_us: u64, lasts_ms: f64) -> Self {
        Self { knots: vec![(0.0, Moment::after(from_us)), (lasts_ms, Moment::after(to_us))] }
    }

    /// Returns the same pace at a multiple of its speed.
    #[must_use]
    pub fn faster(mut self, factor: f64) -> Self {
        self.knots.iter_mut().for_each(|(at_ms, _)| *at_ms /= factor);
        self
    }

    /// Returns this pace, and then the `next`.
    #[must_use]
    pub fn then(mut self, next: &Self) -> Self {
        let before_ms = self.lasts_ms();
        self.knots.extend(next.knots.iter().map(|(at_ms, moment)| (before_ms + at_ms, *moment)));
        self
    }

    /// Returns the same pace, which rests just before its end until it has lasted `lasts_ms`.
    #[must_use]
    pub fn resting(mut self, lasts_ms: f64) -> Self {
        let (first, (end_ms, end)) = (self.knots[0].1, self.knots[self.knots.len() - 1]);
        let rest = Moment::after(end.time_us.saturating_sub(1)).max(first);
        self.knots.iter_mut().for_each(|(_, moment)| *moment = rest.min(*moment));
        self.knots.push((end_ms.max(lasts_ms), rest));
        self
    }

    /// Returns the part from a moment on.
    #[must_use]
    pub fn from(&self, start: Moment) -> Self {
        let start_ms = if start <= self.knots[0].1 { 0.0 } else { self.ms_at(start) };
        let later = self.knots.iter().filter(|(at_ms, it)| *at_ms >= start_ms && *it >= start);
        let later = later.map(|(at_ms, moment)| (at_ms - start_ms, *moment));
        Self { knots: [(0.0, start)].into_iter().chain(later).collect() }
    }

    /// Returns the part up to a moment.
    #[must_use]
    pub fn until(&self, end: Moment) -> Self {
        let earlier = self.knots.iter().copied().filter(|(_, moment)| *moment <= end);
        Self { knots: earlier.chain([(self.ms_at(end), end)]).collect() }
    }

    /// Returns the playback time after which the run leaves a moment.
    #[must_use]
    pub fn ms_at(&self, moment: Moment) -> f64 {
        let place = self.knots.partition_point(|(_, it)| *it <= moment);
        let (from_ms, from) = self.knots[place.saturating_sub(1)];
        let Some((to_ms, to)) = self.knots.get(place).copied() else { return from_ms };
        let share = real(moment.time_us.saturating_sub(from.time_us))
            / real(to.time_us - from.time_us).max(1.0);
        from_ms + share * (to_ms - from_ms)
    }

    /// Returns the run's moment after `watched_ms` of playback.
    #[must_use]
    pub fn moment(&self, watched_ms: f64) -> Moment {
        let place = self.knots.partition_point(|(at_ms, _)| *at_ms <= watched_ms);
        let (from_ms, from) = self.knots[place.saturating_sub(1)];
        let Some((to_ms, to)) = self.knots.get(place).copied() else { return from };
        let share = (watched_ms - from_ms) / (to_ms - from_ms).max(0.001);
        let time_us = from.time_us + microseconds(share * real(to.time_us - from.time_us));
        Moment::after(time_us).min(to)
    }

    #[must_use]
    pub fn lasts_ms(&self) -> f64 {
        self.knots.last().map_or(0.0, |(at_ms, _)| *at_ms)
    }
}

/// Lengthens the stretches in which a message is in flight, so that each message of a chain is
/// visible for `FOLLOWED_MS`. `flights_us` must be sorted by delivery time.
fn follow(from_us: u64, stretches: &mut [(u64, f64)], flights_us: &[(u64, u64)]) {
    let mut free_us = from_us;
    for (sent_us, due_us) in flights_us.iter().copied() {
        let sent_us = sent_us.max(from_us);
        let [first, last] = [sent_us, due_us]
            .map(|at_us| stretches.partition_point(|(end_us, _)| *end_us <= at_us));
        if sent_us < free_us || first >= last {
            continue;
        }
        free_us = due_us;
        let flight = &mut stretches[first..last];
        let seen_ms: f64 = flight.iter().map(|(_, rest_ms)| rest_ms).sum();
        let longer = (FOLLOWED_MS / seen_ms).max(1.0);
        flight.iter_mut().for_each(|(_, rest_ms)| *rest_ms *= longer);
    }
}

/// Returns whether a kind is periodic traffic, which can be ignored while something else happens.
#[must_use]
pub(crate) const fn is_routine(kind: MessageKind) -> bool {
    matches!(kind, MessageKind::Heartbeat | MessageKind::Accepted | MessageKind::LinkAck)
}

/// The importance of an event for the pace.
enum Worth {
    Seeing,
    /// Routine traffic, which counts only if nothing else happens.
    Little,
    Nothing,
}

fn worth(event: &Event) -> Worth {
    match &event.what {
        EventKind::Sent { message, .. } | EventKind::Delivered { message, .. } => {
            if is_routine(message_kind(message)) { Worth::Little } else { Worth::Seeing }
        }
        EventKind::Chosen(_) | EventKind::TimedOut(Timer::Election | Timer::RequestTimeout) => {
            Worth::Seeing
        }
        _ => Worth::Nothing,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_goes_slowly_where_something_happens_and_leaps_where_nothing_does() {
        let pace = Pace::of(0, 1_000_000, &[500_000, 510_000, 520_000], &[]);
        // Two idle stretches of 500 ms each, and between them two stretches of 10 ms that take 500
        // ms each.
        assert!((pace.lasts_ms() - 2_000.0).abs() < 1.0, "{pace:?}");
        assert_eq!(pace.moment(500.0).time_us, 500_000);
        assert_eq!(pace.moment(750.0).time_us, 505_000);
        assert_eq!(pace.moment(9_999.0).time_us, 1_000_000);
    }

    #[test]
    fn messages_that_follow_each_other_can_be_followed() {
        // After an idle stretch, two messages overlap, and two more follow in a chain.
        let flights = [(9_000, 9_100), (9_000, 9_110), (9_110, 9_200), (9_200, 9_300)];
        let pace = Pace::of(0, 9_400, &[9_000, 9_100, 9_110, 9_200, 9_300], &flights);
        let seen_ms = |from_us: u64, to_us: u64| {
            let shown = |ms: &u32| (from_us..to_us).contains(&pace.moment(f64::from(*ms)).time_us);
            (0..5_000).filter(shown).count()
        };
        for (sent_us, due_us) in flights {
            assert!(seen_ms(sent_us, due_us) >= 590, "{sent_us} to {due_us}: {pace:?}");
        }
    }

    #[test]
    fn paces_can_be_joined_cut_and_rested() {
        let hurry = Pace::even(0, 1_000_000, 500.0);
        let pace = hurry.then(&Pace::even(1_000_000, 1_020_000, 2_000.0)).resting(4_000.0);
        let times = [250.0, 500.0, 2_500.0, 3_999.0].map(|at_ms| pace.moment(at_ms).time_us);
        assert_eq!(times, [500_000, 1_000_000, 1_019_999, 1_019_999]);
        let part = pace.from(Moment::after(500_000)).until(Moment::after(1_000_000));
        assert_eq!((part.lasts_ms(), part.moment(125.0).time_us), (250.0, 750_000));
    }

    #[test]
    fn a_way_is_neither_too_short_to_be_seen_nor_too_long_to_be_watched() {
        assert!((Pace::of(0, 100, &[], &[]).lasts_ms() - SHORTEST_WAY_MS).abs() < 1.0);
        let busy: Vec<u64> = (0..10_000).map(|nth| nth * 5_000).collect();
        let pace = Pace::of(0, 50_000_000, &busy, &[]);
        assert!((pace.lasts_ms() - LONGEST_WAY_MS).abs() < 1.0);
        let times: Vec<u64> =
            (0..80).map(|nth| pace.moment(f64::from(nth) * 100.0).time_us).collect();
        assert!(times.is_sorted());
        assert_eq!(Pace::of(7, 7, &[], &[]).moment(0.0).time_us, 7, "there is no way at all");
    }
}
