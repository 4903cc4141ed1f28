//! A playback towards a known moment, and what follows it.

use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};

use super::Cursor;
use super::pace::Pace;
use crate::shared::run::last_move::MAX_MOVE_US;

/// A playback from one moment of the run to a later one.
#[derive(Clone, Debug)]
pub struct Way {
    pub(super) pace: Pace,
    /// The playback position, in milliseconds at the default tempo.
    pub(super) watched_ms: f64,
    pub(super) is_halted: bool,
    /// The position at which it halts by itself, once.
    pub(super) stop_ms: Option<f64>,
    /// The speed-up factor, while the rest is fast-forwarded.
    pub(super) hurry: Option<f64>,
    pub(super) goal: Destination,
}

/// The place at which a way ends.
#[derive(Clone, Copy, Debug)]
pub enum Destination {
    /// A story's step. If it `is_announced`, its sentence is shown on the way.
    Step { index: usize, is_announced: bool },
    /// The end of a stretch of a story without captions.
    Stretch,
    /// The moment before the first timer expires, on the first page.
    Timers,
    /// The result of a move in the laboratory.
    Result(Move),
    /// The moment that shows the verdict of an exercise's check.
    Verdict(Moment),
}

/// The playback of a move in the laboratory.
#[derive(Clone, Copy, Debug)]
pub struct Move {
    pub(crate) end: End,
    /// Whether the run was alive before the move, and so goes on after it.
    pub(crate) is_alive: bool,
    /// The cursor after the last frame.
    pub(crate) cursor: Cursor,
    /// The index of the move that is replayed next, after a time to read.
    pub(crate) next: Option<usize>,
}

/// The end of a move's playback.
#[derive(Clone, Copy, Debug)]
pub(crate) struct End {
    pub(crate) at: Moment,
    /// Whether the lab makes time wait there.
    pub(crate) waits: bool,
    /// The rest of the search, if this is only the end of one frame's steps.
    pub(crate) rest: Option<Search>,
}

/// The progress of the search for a move's end.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Search {
    pub(crate) until_us: u64,
    pub(crate) taken: u64,
}

impl End {
    /// Returns an end at which nothing waits.
    pub(crate) const fn at(at: Moment) -> Self {
        Self { at, waits: false, rest: None }
    }
}

impl Search {
    /// Begins a search at a moment.
    pub(crate) fn from(start: Moment) -> Self {
        Self { until_us: (start.time_us + MAX_MOVE_US).min(LONGEST_RUN_US), taken: 0 }
    }
}

impl Way {
    /// Returns the story's step at which the way ends, if it ends at one.
    pub(crate) const fn step(&self) -> Option<usize> {
        if let Destination::Step { index, .. } = self.goal { Some(index) } else { None }
    }

    /// Tells whether that step already counts as the current one.
    pub(crate) const fn is_announced(&self) -> bool {
        matches!(self.goal, Destination::Step { is_announced: true, .. })
    }
}

/// The place that a way has reached in a frame.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Progress {
    /// The moment to draw.
    pub(crate) moment: Moment,
    pub(crate) has_arrived: bool,
    pub(crate) goal: Destination,
}
