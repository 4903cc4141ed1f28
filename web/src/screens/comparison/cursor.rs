//! The cursor of a comparison, and its animation.

use crate::shared::words::number::{microseconds, real};

/// The longest time that one frame may cover, so that a hidden tab does not skip ahead.
const MAX_FRAME_MS: f64 = 250.0;

/// The cursor that all runs share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Cursor {
    pub(super) time_us: u64,
    /// The furthest time that the cursor has reached. Later answers and verdicts are hidden.
    pub(super) known_us: u64,
    motion: Option<Motion>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Motion {
    to_us: u64,
    /// The simulated time per real millisecond.
    pace_us: u64,
    /// The browser's clock at the last frame.
    last_frame_ms: Option<f64>,
}

impl Cursor {
    /// Creates a stopped cursor that hides everything after `time_us`.
    pub(super) const fn at(time_us: u64) -> Self {
        Self { time_us, known_us: time_us, motion: None }
    }

    /// Returns the time at which a moving cursor stops.
    pub(super) fn destination_us(self) -> Option<u64> {
        self.motion.map(|motion| motion.to_us)
    }

    /// Jumps to a time, and stops there.
    pub(super) fn seek(&mut self, time_us: u64) {
        *self = Self { time_us, known_us: self.known_us.max(time_us), motion: None };
    }

    /// Starts moving towards `to_us`, at `pace_us` per real millisecond.
    pub(super) const fn start(&mut self, to_us: u64, pace_us: u64) {
        self.motion = Some(Motion { to_us, pace_us, last_frame_ms: None });
    }

    /// Advances by the time elapsed since the last frame.
    pub(super) fn advance(&mut self, now_ms: f64) {
        let Some(motion) = self.motion else { return };
        let elapsed_ms = (now_ms - motion.last_frame_ms.unwrap_or(now_ms)).min(MAX_FRAME_MS);
        let passed_us = microseconds(elapsed_ms * real(motion.pace_us));
        self.seek((self.time_us + passed_us).min(motion.to_us));
        if self.time_us < motion.to_us {
            self.motion = Some(Motion { last_frame_ms: Some(now_ms), ..motion });
        }
    }
}
