//! An independent computation of the allowed silence from the arrival times of heartbeats.
//!
//! The rules are those of [`accrual`]. This module shares no code and no table with it, so a
//! mistake there does not change what is expected here.
//!
//! [`accrual`]: crate::protocol::accrual

use std::collections::VecDeque;

use crate::protocol::accrual::Habit;
use crate::protocol::opinion::Detector;
use crate::protocol::setting::SettingValues;

/// The standard deviations above the mean, in thousandths, at which φ is 1, 2 and so on up to 16:
/// for the normal distribution, and below for Akka's approximation.
const NORMAL: [u16; 16] = [
    1282, 2326, 3090, 3719, 4265, 4753, 5199, 5612, 5998, 6361, 6706, 7034, 7349, 7651, 7941, 8222,
];
const LOGISTIC: [u16; 16] = [
    1282, 2323, 3059, 3638, 4119, 4533, 4898, 5226, 5524, 5799, 6054, 6292, 6516, 6728, 6928, 7120,
];
/// The natural logarithm of 10, in ten-thousandths.
const LN_10: u64 = 23_026;
/// The minimum standard deviation of every rule, in microseconds.
const MIN_DEVIATION_US: u64 = 1_000;

/// The intervals that one detector's window should hold.
#[derive(Clone, Debug, Default)]
pub(super) struct Intervals {
    lengths_us: VecDeque<u32>,
    sum: u64,
    squares: u128,
    /// Whether the window holds only the initial guess.
    is_guess: bool,
    /// The mean and standard deviation of the intervals.
    pub habit: Habit,
}

impl Intervals {
    /// Creates the window with which a detector starts.
    pub(super) fn guessed(by: Detector, features: &SettingValues) -> Self {
        let beat_us = features.beat_us;
        let guess: &[u64] = match by {
            Detector::Phi | Detector::PhiAkka => &[beat_us - beat_us / 4, beat_us + beat_us / 4],
            Detector::PhiCassandra => &[2 * beat_us],
            _ => &[],
        };
        let mut new = Self::default();
        guess.iter().for_each(|length_us| new.learn(*length_us, features));
        Self { is_guess: true, ..new }
    }

    /// Adds an interval.
    pub(super) fn learn(&mut self, length_us: u64, features: &SettingValues) {
        let length = u32::try_from(length_us).unwrap_or(u32::MAX);
        self.lengths_us.push_back(length);
        self.sum += u64::from(length);
        self.squares += u128::from(length).pow(2);
        self.is_guess = false;
        self.fit(features);
    }

    /// Applies changed settings.
    pub(super) fn adjust(&mut self, by: Detector, features: &SettingValues) {
        if self.is_guess { *self = Self::guessed(by, features) } else { self.fit(features) }
    }

    /// Drops the intervals that exceed the window size, and recomputes the statistics.
    fn fit(&mut self, features: &SettingValues) {
        let surplus = self.lengths_us.len().saturating_sub(features.window.into());
        for length in self.lengths_us.drain(..surplus) {
            self.sum -= u64::from(length);
            self.squares -= u128::from(length).pow(2);
        }
        let count = self.lengths_us.len() as u64;
        let spread = u128::from(count) * self.squares - u128::from(self.sum).pow(2);
        let variance = u64::try_from(spread / u128::from(count * count)).unwrap_or(u64::MAX);
        self.habit = Habit { mean_us: self.sum / count, deviation_us: variance.isqrt() };
    }

    /// Returns the longest silence allowed, in microseconds, to within 0.1 %.
    pub(super) fn allowed_us(&self, by: Detector, features: &SettingValues) -> u64 {
        let Habit { mean_us, deviation_us } = self.habit;
        let above_us = |table: &[u16; 16], deviation_us: u64| {
            let deviations = u64::from(table[usize::from(features.threshold) - 1]);
            deviations * deviation_us.max(MIN_DEVIATION_US) / 1_000
        };
        match by {
            Detector::Phi => mean_us + above_us(&NORMAL, deviation_us),
            Detector::PhiAkka => {
                mean_us
                    + features.pause_us
                    + above_us(&LOGISTIC, deviation_us.max(features.floor_us))
            }
            Detector::PhiCassandra => u64::from(features.threshold) * LN_10 * mean_us / 10_000,
            _ => features.timeout_us,
        }
    }
}
