//! A leader's round-trip samples for one follower, and the timeout that they yield.
//!
//! The formulas are Dynatune's: see [`tuning`](super::tuning).

use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

/// The number of consecutive heartbeats whose round trips are kept.
pub const WINDOW: usize = 32;
/// The number of samples needed to tune a timeout.
pub const MIN_SAMPLES: u64 = 10;
/// The shortest tuned timeout. Without it, a fast network would be flooded with heartbeats.
pub const MIN_TIMEOUT_US: u64 = 10 * MILLISECOND_US;
/// The fewest heartbeats per timeout. With one, any jitter makes a heartbeat late.
pub const MIN_HEARTBEATS: u64 = 2;
/// The tolerated risk: the chance of losing every heartbeat within one timeout is at most 1 in this
/// number.
pub const ALL_LOST_ONCE_IN: u64 = 1_000;
/// The longest sample. Longer round trips are clamped to it, so that their squares cannot overflow.
const MAX_SAMPLE_US: u64 = 60 * SECOND_US;

/// The round trips of the last [`WINDOW`] heartbeats, ending with the newest one that was answered.
/// An unanswered heartbeat has no sample.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RoundTrips {
    /// Pairs of heartbeat number and round trip. Heartbeat `n` uses slot `n % WINDOW`. Numbers
    /// start at 1, so 0 marks an empty slot.
    slots: [(u64, u64); WINDOW],
    newest: u64,
}

/// The sums over the samples of a window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sums {
    /// The number of samples.
    pub count: u64,
    /// The number of heartbeats from the oldest sample to the newest, answered or not.
    pub sent: u64,
    /// The sum of the samples.
    pub total_us: u64,
    /// The sum of their squares, in square microseconds.
    pub squares: u64,
}

impl RoundTrips {
    /// Records the round trip of heartbeat `number`. Ignores duplicates and outdated answers.
    pub fn record(&mut self, number: u64, round_trip_us: u64) {
        let slot = &mut self.slots[usize::try_from(number % WINDOW as u64).unwrap_or(0)];
        if number > slot.0 {
            *slot = (number, round_trip_us.min(MAX_SAMPLE_US));
            self.newest = self.newest.max(number);
        }
    }

    /// Lists the samples in no particular order, each as its heartbeat's number and round trip.
    pub fn samples(&self) -> impl Iterator<Item = (u64, u64)> {
        let outdated = self.newest.saturating_sub(WINDOW as u64);
        self.slots.iter().copied().filter(move |(number, _)| *number > outdated)
    }

    /// Adds up the samples.
    #[must_use]
    #[inline(never)]
    pub fn sums(&self) -> Sums {
        let mut sums = Sums::default();
        for (number, round_trip_us) in self.samples() {
            sums.count += 1;
            sums.sent = sums.sent.max(self.newest - number + 1);
            sums.total_us += round_trip_us;
            sums.squares += round_trip_us * round_trip_us;
        }
        sums
    }
}

impl Sums {
    /// Returns the mean plus two standard deviations, and at least [`MIN_TIMEOUT_US`]. Returns
    /// `None` if there are too few samples.
    pub(super) fn timeout_us(&self) -> Option<u64> {
        let Self { count, total_us, squares, .. } = *self;
        (count >= MIN_SAMPLES).then(|| {
            let spread_us = square_root(4 * (count * squares - total_us * total_us));
            ((total_us + spread_us) / count).max(MIN_TIMEOUT_US)
        })
    }

    /// Returns the number of heartbeats to send per timeout, at least [`MIN_HEARTBEATS`]. It is the
    /// smallest number for which the chance of losing them all is at most 0.001. For example, a
    /// measured loss rate of 20% needs five, because 0.2⁴ = 0.0016 and 0.2⁵ = 0.00032.
    ///
    /// The window must hold at least one sample.
    pub(super) const fn heartbeats(&self) -> u64 {
        const CERTAIN: u64 = 1 << 40;
        let (mut heartbeats, mut all_lost) = (0, CERTAIN);
        while heartbeats < MIN_HEARTBEATS || all_lost > CERTAIN / ALL_LOST_ONCE_IN {
            all_lost = all_lost * (self.sent - self.count) / self.sent;
            heartbeats += 1;
        }
        heartbeats
    }
}

/// Returns the square root, rounded down. `u64::isqrt` would add a lookup table to the web page's
/// first download.
fn square_root(square: u64) -> u64 {
    (0..32).rev().fold(0, |root, bit| {
        let larger = root | 1 << bit;
        if larger * larger <= square { larger } else { root }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn measured(samples: impl IntoIterator<Item = (u64, u64)>) -> Sums {
        let mut round_trips = RoundTrips::default();
        samples.into_iter().for_each(|(number, time_us)| round_trips.record(number, time_us));
        round_trips.sums()
    }

    #[test]
    fn the_timeout_is_the_mean_plus_two_deviations_of_ten_samples_or_more() {
        // The mean is 20 ms, and the standard deviation 3 ms.
        let samples = |count| (1..=count).map(|number| (number, 17_000 + number % 2 * 6_000));
        assert_eq!(measured(samples(9)).timeout_us(), None);
        assert_eq!(measured(samples(10)).timeout_us(), Some(26_000));
    }

    #[test]
    fn extreme_round_trips_give_a_bounded_timeout() {
        assert_eq!(measured((1..=10).map(|number| (number, 0))).timeout_us(), Some(MIN_TIMEOUT_US));
        let widest = measured((1..=32).map(|number| (number, number % 2 * u64::MAX)));
        assert_eq!(widest.timeout_us(), Some(MAX_SAMPLE_US * 3 / 2));
    }

    #[test]
    fn duplicates_and_answers_from_before_the_window_do_not_count() {
        let sums = measured([(1, 900), (40, 5), (40, 900), (8, 900), (7, 900), (9, 7)]);
        assert_eq!(sums, Sums { count: 2, sent: 32, total_us: 12, squares: 74 });
    }

    #[test]
    fn the_heartbeats_are_the_fewest_that_are_all_lost_once_in_a_thousand_times() {
        for sent in MIN_SAMPLES..=WINDOW as u64 {
            for count in MIN_SAMPLES..=sent {
                let (lost, all) = (u128::from(sent - count), u128::from(sent));
                let exact = (2..).find(|k| 1_000 * lost.pow(*k) <= all.pow(*k)).map(u64::from);
                let heartbeats = Sums { count, sent, ..Sums::default() }.heartbeats();
                assert_eq!(Some(heartbeats), exact, "{count} of {sent}");
            }
        }
    }

    #[test]
    fn square_roots_agree_with_the_library() {
        for square in (0..64).flat_map(|bit| [1 << bit, (1 << bit) - 1, u64::MAX >> bit]) {
            assert_eq!(square_root(square), square.isqrt(), "{square}");
        }
    }
}
