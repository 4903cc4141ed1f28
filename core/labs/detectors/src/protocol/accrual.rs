//! The longest silence that each heartbeat detector allows. Turning the φ threshold into a deadline
//! lets a node set one timer instead of polling φ.
//!
//! φ is a suspicion level that grows with the silence (Hayashibara et al., 2004). A node is
//! declared failed when φ reaches the threshold Φ.
//!
//! In the table, the mean and the standard deviation are those of recent heartbeat intervals. z(Φ)
//! is the number of deviations above the mean at which φ reaches Φ: in the paper, z(8) is about
//! 5.6. *Beat* is the heartbeat interval. *Pause* and *floor* are Akka's settings for a tolerated
//! pause of the sender and for the minimum deviation.
//!
//! | Rule | Allowed silence | In real systems |
//! |---|---|---|
//! | timeout | the `timeout` setting | RabbitMQ: 60 s, and below 5 s false alarms are likely |
//! | φ, paper | mean + z(Φ) · deviation | |
//! | φ, Akka | mean + pause + z(Φ) · max(deviation, floor) | beat 1 s, pause 3 s, floor 100 ms |
//! | φ, Cassandra | Φ · ln 10 · mean | beat 1 s, Φ 8: 18.4 s |
//!
//! A threshold of Φ = 8 means "one mistake in 10⁸ heartbeats" only for the paper's rule, and only
//! if intervals are independent and normally distributed. Cassandra's φ is just the silence divided
//! by 2.3 times the mean.

use super::bug::Bug;
use super::normal::Tail;
use super::opinion::Detector;
use super::setting::SettingValues;
use super::setup::NodeConfig;
use super::window::Window;

/// The natural logarithm of 10, in millionths.
const LN_10: u64 = 2_302_585;
const MILLION: u64 = 1_000_000;
/// The minimum standard deviation in the paper's and Akka's φ. Without it, a series of equal
/// intervals would make a heartbeat that arrives exactly on time count as late.
const MIN_DEVIATION_US: u64 = 1_000;

/// Returns the window with which a detector starts, before it has measured any interval.
#[must_use]
pub fn first_guess(by: Detector, features: &SettingValues) -> Window {
    let beat_us = features.beat_us;
    match by {
        // The deviation starts at a quarter of the mean (Akka). The paper leaves this open.
        Detector::Phi | Detector::PhiAkka => {
            Window::guessed(&[beat_us - beat_us / 4, beat_us + beat_us / 4])
        }
        // The mean starts at two heartbeat intervals (Cassandra).
        Detector::PhiCassandra => Window::guessed(&[2 * beat_us]),
        _ => Window::default(),
    }
}

/// Tells whether a detector adds an interval to its window. `failed` is true if the detector
/// declared the sender failed during that interval.
#[must_use]
pub fn learns(by: Detector, interval_us: u64, failed: bool, setup: &NodeConfig) -> bool {
    match by {
        // Every interval counts (Hayashibara et al.).
        Detector::Phi => true,
        // Skip the interval that caused a false positive (Akka). Such a long interval would raise
        // the mean and the deviation, and so delay detection while it is in the window.
        Detector::PhiAkka => !failed || setup.has(Bug::PauseLearned),
        // Skip intervals above a maximum (Cassandra), here two heartbeat intervals.
        Detector::PhiCassandra => interval_us <= 2 * setup.features.beat_us,
        _ => false,
    }
}

/// Returns how long a node may be silent before `by` declares it failed, in microseconds.
#[must_use]
pub fn allowed_us(by: Detector, window: &Window, features: &SettingValues) -> u64 {
    let SettingValues { threshold, floor_us, pause_us, .. } = *features;
    match by {
        // Intervals are normally distributed (Hayashibara et al.).
        Detector::Phi => {
            let deviations = Tail::Normal.deviations(threshold);
            let deviation_us = window.deviation_us().max(MIN_DEVIATION_US);
            window.mean_us() + deviations * deviation_us / MILLION
        }
        // Add an allowed pause to the mean, and keep the deviation above a floor (Akka).
        Detector::PhiAkka => {
            let deviations = Tail::Logistic.deviations(threshold);
            let deviation_us = window.deviation_us().max(floor_us).max(MIN_DEVIATION_US);
            window.mean_us() + pause_us + deviations * deviation_us / MILLION
        }
        // Intervals are exponentially distributed, so only the mean matters (Cassandra).
        Detector::PhiCassandra => u64::from(threshold) * LN_10 * window.mean_us() / MILLION,
        _ => features.timeout_us,
    }
}

/// The statistics of heartbeat intervals from which φ is computed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Habit {
    /// The mean of the intervals, in microseconds.
    pub mean_us: u64,
    /// The standard deviation of the intervals, in microseconds.
    pub deviation_us: u64,
}

impl From<&Window> for Habit {
    fn from(window: &Window) -> Self {
        Self { mean_us: window.mean_us(), deviation_us: window.deviation_us() }
    }
}

/// Returns φ for a silence, in thousandths, or `None` if `by` is not a φ detector. The paper's and
/// Akka's φ are capped at 16.
#[must_use]
pub fn phi(by: Detector, silence_us: u64, habit: Habit, features: &SettingValues) -> Option<u64> {
    let Habit { mean_us, deviation_us } = habit;
    let above = |mean_us: u64, deviation_us: u64| {
        let above_us = silence_us.cast_signed() - mean_us.cast_signed();
        above_us.saturating_mul(MILLION.cast_signed())
            / deviation_us.max(MIN_DEVIATION_US).cast_signed()
    };
    Some(match by {
        Detector::Phi => Tail::Normal.phi(above(mean_us, deviation_us)),
        Detector::PhiAkka => {
            let deviation_us = deviation_us.max(features.floor_us);
            Tail::Logistic.phi(above(mean_us + features.pause_us, deviation_us))
        }
        Detector::PhiCassandra => silence_us * MILLION / LN_10 * 1_000 / mean_us.max(1),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_kernel::time::MILLISECOND_US;

    /// Returns the real systems' times, which are ten times the lab's.
    fn real_features() -> SettingValues {
        let SettingValues { beat_us, floor_us, pause_us, .. } = SettingValues::default();
        let (beat_us, floor_us, pause_us) = (10 * beat_us, 10 * floor_us, 10 * pause_us);
        SettingValues { beat_us, floor_us, pause_us, ..SettingValues::default() }
    }

    #[test]
    fn three_rules_with_a_threshold_of_eight_wait_for_very_different_times() {
        let features = real_features();
        // A mean of a second and a deviation of 100 ms.
        let window = Window::guessed(&[900_000, 1_100_000]);
        let [paper, akka, cassandra] = [Detector::Phi, Detector::PhiAkka, Detector::PhiCassandra]
            .map(|by| allowed_us(by, &window, &features) / MILLISECOND_US);
        assert_eq!((paper, akka, cassandra), (1_561, 4_522, 18_420));
    }

    #[test]
    fn phi_matches_the_cassandra_example() {
        // ArrivalWindowTest: a window of four, and a heartbeat every 111 ms until 555.
        let features = real_features();
        let mut window = first_guess(Detector::PhiCassandra, &features);
        (0..4).for_each(|_| window.push(111_000, 4));
        let phi = |now_ms: u64| {
            phi(Detector::PhiCassandra, (now_ms - 555) * 1_000, (&window).into(), &features)
        };
        assert_eq!((phi(666), phi(3_000)), (Some(434), Some(9_566)));
    }

    #[test]
    fn phi_passes_the_threshold_when_the_silence_was_long_enough() {
        let features = SettingValues::default();
        let mut window = first_guess(Detector::Phi, &features);
        [104_000, 97_000, 108_000].into_iter().for_each(|length_us| window.push(length_us, 10));
        for by in [Detector::Phi, Detector::PhiAkka, Detector::PhiCassandra] {
            let allowed_us = allowed_us(by, &window, &features);
            let habit = Habit::from(&window);
            let phi = |silence_us| {
                phi(by, silence_us, habit, &features).expect("an accrual detector has a φ")
            };
            assert!(phi(allowed_us - MILLISECOND_US) < 8_000, "{by:?}");
            assert!(phi(allowed_us + MILLISECOND_US) >= 8_000, "{by:?}");
        }
    }
}
