//! A node's local clock.
//!
//! Protocols often trust clocks, so simulated clocks can be wrong. A clock runs at a rate
//! (1,000,000 parts per million is exact) and may jump. Timers are set and expire by the node's
//! local clock, so a server with a fast clock starts an election early, as a real one would.
//!
//! Each node also has a *steady* (monotonic) clock, which runs at the same rate but never jumps.
//! Use it to measure durations.

/// The rate of an exact clock, in parts per million.
pub const TRUE_RATE_PPM: u64 = 1_000_000;

/// The maximum drift, in parts per million, under which clock-based guarantees must hold: one clock
/// may be 5% slow while another is 5% fast.
pub const MAX_DRIFT_PPM: u64 = 50_000;

/// A clock that is a linear function of true time since its last rate change or jump.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Clock {
    rate_ppm: u64,
    touched_us: u64,
    shown_us: u64,
    /// The sum of all jumps, in microseconds.
    ahead_us: i64,
    /// The highest reading before any jump, in microseconds.
    latest_us: u64,
    jumped: bool,
}

impl Default for Clock {
    fn default() -> Self {
        let rate_ppm = TRUE_RATE_PPM;
        Self { rate_ppm, touched_us: 0, shown_us: 0, ahead_us: 0, latest_us: 0, jumped: false }
    }
}

impl Clock {
    /// Returns the clock's reading at true time `now_us`.
    #[inline]
    #[must_use]
    pub const fn shows_us(&self, now_us: u64) -> u64 {
        let elapsed_us = now_us - self.touched_us;
        if self.rate_ppm == TRUE_RATE_PPM {
            self.shown_us + elapsed_us
        } else {
            self.shown_us + elapsed_us * self.rate_ppm / TRUE_RATE_PPM
        }
    }

    /// Returns the steady clock's reading at true time `now_us`, which excludes jumps.
    #[inline]
    #[must_use]
    pub const fn steady_us(&self, now_us: u64) -> u64 {
        self.shows_us(now_us).saturating_add_signed(-self.ahead_us)
    }

    /// Returns the earliest true time, not before `now_us`, at which the clock reads at least
    /// `shown_us`.
    #[must_use]
    pub fn reaches_us(&self, shown_us: u64, now_us: u64) -> u64 {
        let ahead_us = shown_us.saturating_sub(self.shown_us);
        let true_us = if self.rate_ppm == TRUE_RATE_PPM {
            ahead_us
        } else {
            (ahead_us * TRUE_RATE_PPM).div_ceil(self.rate_ppm)
        };
        (self.touched_us + true_us).max(now_us)
    }

    /// Returns the rate, in parts per million of true time.
    #[must_use]
    pub const fn rate_ppm(&self) -> u64 {
        self.rate_ppm
    }

    /// Sets the rate from `now_us` on. `rate_ppm` must not be zero.
    pub const fn set_rate(&mut self, rate_ppm: u64, now_us: u64) {
        assert!(rate_ppm > 0);
        *self = Self { rate_ppm, touched_us: now_us, shown_us: self.shows_us(now_us), ..*self };
    }

    /// Moves the clock by `jump_us` at `now_us`. A negative value moves it back, but never below
    /// zero. Returns the size of the actual jump.
    pub const fn jump(&mut self, jump_us: i64, now_us: u64) -> i64 {
        let before_us = self.shows_us(now_us);
        let shown_us = before_us.saturating_add_signed(jump_us);
        let jumped_us = shown_us.cast_signed().wrapping_sub(before_us.cast_signed());
        let ahead_us = self.ahead_us + jumped_us;
        let latest_us = if before_us > self.latest_us { before_us } else { self.latest_us };
        *self = Self { touched_us: now_us, shown_us, ahead_us, latest_us, jumped: true, ..*self };
        jumped_us
    }

    /// Returns the earliest true time, not before `now_us`, at which the clock has made up for its
    /// jumps back. From then on, none of its earlier readings lies in its future.
    #[must_use]
    pub fn recovers_us(&self, now_us: u64) -> u64 {
        self.reaches_us(self.latest_us, now_us)
    }

    /// Tells whether the clock has ever jumped, or drifts by more than `most_ppm` parts per
    /// million.
    #[must_use]
    pub const fn strays(&self, most_ppm: u64) -> bool {
        self.jumped || self.drifts(most_ppm)
    }

    /// Tells whether the rate is off by more than `most_ppm` parts per million, in which case even
    /// measured durations are wrong.
    #[must_use]
    pub const fn drifts(&self, most_ppm: u64) -> bool {
        self.rate_ppm.abs_diff(TRUE_RATE_PPM) > most_ppm
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_true_clock_shows_true_time() {
        let clock = Clock::default();
        assert_eq!(clock.shows_us(123), 123);
        assert_eq!(clock.reaches_us(500, 123), 500);
    }

    #[test]
    fn a_clock_recovers_when_it_shows_its_highest_reading_again() {
        let mut clock = Clock::default();
        clock.jump(500, 1_000);
        assert_eq!(clock.recovers_us(1_000), 1_000);
        clock.jump(-700, 1_100);
        clock.jump(-100, 1_200);
        assert_eq!([1_200, 5_000].map(|now_us| clock.recovers_us(now_us)), [1_900, 5_000]);
    }

    #[test]
    fn a_fast_clock_reaches_a_deadline_early_and_never_too_early() {
        let mut clock = Clock::default();
        clock.set_rate(1_500_000, 1_000);
        assert_eq!(clock.shows_us(1_000), 1_000);
        assert_eq!(clock.shows_us(3_000), 4_000);
        for shown_us in 1_000..2_000 {
            let reached_us = clock.reaches_us(shown_us, 1_000);
            assert!(clock.shows_us(reached_us) >= shown_us);
            assert!(reached_us == 1_000 || clock.shows_us(reached_us - 1) < shown_us);
        }
    }

    #[test]
    fn a_jump_forward_makes_a_deadline_due_at_once() {
        let mut clock = Clock::default();
        clock.jump(700, 1_000);
        assert_eq!(clock.shows_us(1_000), 1_700);
        assert_eq!(clock.reaches_us(1_500, 1_000), 1_000);
        assert_eq!(clock.jump(-5_000, 1_000), -1_700);
        assert_eq!(clock.shows_us(1_000), 0);
    }

    #[test]
    fn a_steady_clock_drifts_and_never_jumps() {
        let mut clock = Clock::default();
        clock.set_rate(1_500_000, 1_000);
        clock.jump(700, 2_000);
        assert_eq!((clock.shows_us(3_000), clock.steady_us(3_000)), (4_700, 4_000));
        clock.jump(-10_000, 3_000);
        assert_eq!((clock.shows_us(5_000), clock.steady_us(5_000)), (3_000, 7_000));
    }

    #[test]
    fn a_clock_strays_while_it_runs_wrong_and_for_ever_after_a_jump() {
        let mut clock = Clock::default();
        assert!(!clock.strays(0));
        clock.set_rate(1_050_000, 10);
        assert!(!clock.strays(50_000) && clock.strays(49_999));
        clock.set_rate(TRUE_RATE_PPM, 20);
        assert!(!clock.strays(0));
        clock.jump(1, 30);
        clock.set_rate(TRUE_RATE_PPM, 40);
        assert!(clock.strays(50_000));
    }
}
