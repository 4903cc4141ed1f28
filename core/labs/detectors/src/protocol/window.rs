//! A sliding window of heartbeat intervals, with their mean and variance.

use std::collections::VecDeque;

/// The most recent intervals, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Window {
    lengths_us: VecDeque<u32>,
    sum: u64,
    squares: u128,
    /// The number of intervals ever added, not counting the initial guess.
    taken: u64,
}

impl Window {
    /// Creates a window that holds an initial guess.
    #[must_use]
    pub fn guessed(lengths_us: &[u64]) -> Self {
        let mut window = Self::default();
        lengths_us.iter().for_each(|length_us| window.push(*length_us, lengths_us.len()));
        window.taken = 0;
        window
    }

    /// Adds an interval, and keeps only the last `max_len`.
    pub fn push(&mut self, length_us: u64, max_len: usize) {
        // An interval is shorter than a run, which lasts an hour at most.
        let length = u32::try_from(length_us).unwrap_or(u32::MAX);
        self.lengths_us.push_back(length);
        self.sum += u64::from(length);
        self.squares += u128::from(length).pow(2);
        self.taken += 1;
        self.keep_last(max_len);
    }

    /// Drops all but the last `max_len` intervals.
    pub fn keep_last(&mut self, max_len: usize) {
        while self.lengths_us.len() > max_len {
            let Some(oldest) = self.lengths_us.pop_front() else { return };
            self.sum -= u64::from(oldest);
            self.squares -= u128::from(oldest).pow(2);
        }
    }

    /// Returns the intervals in microseconds, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = u64> + Clone {
        self.lengths_us.iter().map(|length| u64::from(*length))
    }

    /// Returns the number of intervals in the window.
    #[must_use]
    pub fn len(&self) -> usize {
        self.lengths_us.len()
    }

    /// Tells whether the window is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.lengths_us.is_empty()
    }

    /// Returns the number of intervals ever added, not counting the initial guess.
    #[must_use]
    pub const fn taken(&self) -> u64 {
        self.taken
    }

    /// Returns the mean, in microseconds.
    #[must_use]
    pub fn mean_us(&self) -> u64 {
        self.sum / (self.len() as u64).max(1)
    }

    /// Returns the population variance, in microseconds squared.
    #[must_use]
    pub fn variance(&self) -> u128 {
        let count = (self.len() as u128).max(1);
        (count * self.squares - u128::from(self.sum).pow(2)) / count.pow(2)
    }

    /// Returns the standard deviation, in microseconds.
    #[must_use]
    pub fn deviation_us(&self) -> u64 {
        // The variance of 32-bit numbers fits in 64 bits.
        u64::try_from(self.variance()).unwrap_or(u64::MAX).isqrt()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statistics_match_the_akka_example() {
        let window = Window::guessed(&[100, 200, 125, 340, 130]);
        assert_eq!((window.mean_us(), window.variance(), window.deviation_us()), (179, 7_584, 87));
    }

    #[test]
    fn only_the_latest_intervals_count() {
        let mut window = Window::guessed(&[75, 125]);
        [100, 110, 120, 130].into_iter().for_each(|length_us| window.push(length_us, 3));
        assert!(window.iter().eq([110, 120, 130]));
        assert_eq!((window.mean_us(), window.taken(), window.len()), (120, 4, 3));
        assert_eq!(window.variance(), 66);
    }
}
