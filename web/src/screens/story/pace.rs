//! How fast a story goes from one step to the next.

use lockstep_core::lab::view::message_kind;
use lockstep_core::lab::{Event, Session, What};
use lockstep_core::raft::participant::Timer;

use crate::shared::ui::kinds::is_routine;
use crate::shared::words::number::{microseconds, real};

/// Microseconds of the run in a millisecond, while something happens: a message that takes 20 ms
/// is seen for a second.
const SLOW: f64 = 20.0;
/// A message can be followed with the eye if it is seen for so long, in milliseconds.
const FOLLOWED_MS: f64 = 600.0;
/// The longest that nothing is seen to happen, in milliseconds.
const LONGEST_REST_MS: f64 = 500.0;
/// The shortest way between two steps, in milliseconds.
const SHORTEST_WAY_MS: f64 = 900.0;
/// The longest, in milliseconds: where more happens it goes faster.
const LONGEST_WAY_MS: f64 = 5_000.0;
/// How many steps of the run are looked at beforehand.
const MAX_LOOKED_AT: u64 = 20_000;
/// How many at a time.
const SLICE: u64 = 500;

/// How much of a run passes while it is watched: slowly where much happens, and at once where
/// nothing does.
#[derive(Clone, Debug, PartialEq)]
pub struct Pace {
    /// Milliseconds that have been watched, and the time of the run then, in microseconds.
    knots: Vec<(f64, u64)>,
}

impl Pace {
    /// The pace from a time to a later one, between which something happens at these times, and
    /// messages are on their way from one time to another.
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
        let mut knots = vec![(0.0, from_us)];
        let mut watched_ms = 0.0;
        for (time_us, rest_ms) in stretches {
            watched_ms += rest_ms;
            knots.push((watched_ms, time_us));
        }
        let wanted_ms = watched_ms.clamp(SHORTEST_WAY_MS, LONGEST_WAY_MS);
        let stretch = if watched_ms > 0.0 { wanted_ms / watched_ms } else { 1.0 };
        knots.iter_mut().for_each(|(at_ms, _)| *at_ms *= stretch);
        Self { knots }
    }

    /// The pace from where a run is to a later time. It is looked at beforehand, on a copy.
    #[must_use]
    pub fn ahead(session: &Session, to_us: u64) -> Self {
        let from_us = session.moment().time_us;
        let first = session.steps() + 1;
        let mut reader = session.reader(session.current_branch(), first);
        let (mut events_us, mut beats_us, mut flights_us) = (Vec::new(), Vec::new(), Vec::new());
        // A slice of users' code may hold a single step.
        let mut slices = session.config().program().map_or(u64::MAX, |_| MAX_LOOKED_AT / SLICE);
        while slices > 0 && reader.steps() < first + MAX_LOOKED_AT && !reader.has_ended() {
            slices -= 1;
            for event in session.read(&mut reader, u64::MAX, SLICE) {
                match worth(&event) {
                    Worth::Seeing => {
                        events_us.push(event.time_us);
                        if let What::Delivered { sent_us, .. } = event.what {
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

    /// A pace at which a timer can be seen to run.
    #[must_use]
    pub fn slow(from_us: u64, to_us: u64) -> Self {
        Self { knots: vec![(0.0, from_us), (real(to_us - from_us) / 8.0, to_us)] }
    }

    /// The time of the run when so much has been watched.
    #[must_use]
    pub fn time_us(&self, watched_ms: f64) -> u64 {
        let place = self.knots.partition_point(|(at_ms, _)| *at_ms <= watched_ms);
        let (from_ms, from_us) = self.knots[place.saturating_sub(1)];
        let Some((to_ms, to_us)) = self.knots.get(place).copied() else { return from_us };
        let share = (watched_ms - from_ms) / (to_ms - from_ms).max(0.001);
        from_us + microseconds(share * real(to_us - from_us))
    }

    /// How long it takes, in milliseconds.
    #[must_use]
    pub fn lasts_ms(&self) -> f64 {
        self.knots.last().map_or(0.0, |(at_ms, _)| *at_ms)
    }
}

/// Messages that follow each other are each seen for long enough: the stretches in which one is on
/// its way last longer. Flights come in the order in which they end.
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

/// Whether it is worth watching when something happens.
enum Worth {
    Seeing,
    /// Only where nothing else happens.
    Little,
    Nothing,
}

fn worth(event: &Event) -> Worth {
    match &event.what {
        What::Sent { message, .. } | What::Delivered { message, .. } => {
            if is_routine(message_kind(message)) { Worth::Little } else { Worth::Seeing }
        }
        What::Chosen(_) | What::TimedOut(Timer::Election | Timer::RequestTimeout) => Worth::Seeing,
        _ => Worth::Nothing,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_goes_slowly_where_something_happens_and_leaps_where_nothing_does() {
        let pace = Pace::of(0, 1_000_000, &[500_000, 510_000, 520_000], &[]);
        // Two rests, and between them two messages of ten milliseconds.
        assert!((pace.lasts_ms() - 2_000.0).abs() < 1.0, "{pace:?}");
        assert_eq!(pace.time_us(500.0), 500_000);
        assert_eq!(pace.time_us(750.0), 505_000);
        assert_eq!(pace.time_us(9_999.0), 1_000_000);
    }

    #[test]
    fn messages_that_follow_each_other_can_be_followed() {
        // Two at once, and two after each other; before them, nothing happens for a while.
        let flights = [(9_000, 9_100), (9_000, 9_110), (9_110, 9_200), (9_200, 9_300)];
        let pace = Pace::of(0, 9_400, &[9_000, 9_100, 9_110, 9_200, 9_300], &flights);
        let seen_ms = |from_us: u64, to_us: u64| {
            let shown = |ms: &u32| (from_us..to_us).contains(&pace.time_us(f64::from(*ms)));
            (0..5_000).filter(shown).count()
        };
        for (sent_us, due_us) in flights {
            assert!(seen_ms(sent_us, due_us) >= 590, "{sent_us} to {due_us}: {pace:?}");
        }
    }

    #[test]
    fn a_way_is_neither_too_short_to_be_seen_nor_too_long_to_be_watched() {
        assert!((Pace::of(0, 100, &[], &[]).lasts_ms() - SHORTEST_WAY_MS).abs() < 1.0);
        let busy: Vec<u64> = (0..10_000).map(|nth| nth * 5_000).collect();
        let pace = Pace::of(0, 50_000_000, &busy, &[]);
        assert!((pace.lasts_ms() - LONGEST_WAY_MS).abs() < 1.0);
        let times: Vec<u64> = (0..80).map(|nth| pace.time_us(f64::from(nth) * 100.0)).collect();
        assert!(times.is_sorted());
        assert_eq!(Pace::of(7, 7, &[], &[]).time_us(0.0), 7, "there is no way at all");
    }
}
