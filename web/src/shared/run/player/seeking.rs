//! The cursor's last seek, and the pointer that may lead it.

use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use super::Player;

/// The way in which the cursor has come to its place.
#[derive(Clone, Debug, Default)]
pub(super) struct Seeking {
    /// Whether a pointer is holding the cursor.
    is_held: bool,
    /// Whether that pointer has started a seek since the last frame.
    is_led: bool,
    /// The time from which the cursor is close enough to that pointer.
    near_us: Option<u64>,
    /// The time that the cursor was last sent to, if it was sent to a time and not to a step, with
    /// the session's revision then.
    pub(super) sought: Option<(u64, u64)>,
    /// Whether the user has gone to this very step, and so wants to hear of it.
    has_stepped: bool,
}

impl Player {
    /// Lets a frame of a seek pass. Returns `false` if a pointer has already used its budget.
    pub(crate) const fn seeking_frame(&mut self, now_ms: f64) -> bool {
        self.last_frame_ms = Some(now_ms);
        !std::mem::replace(&mut self.seeking.is_led, false)
    }

    /// Records that playback goes to `goal`. Only a breakpoint ends it at a step.
    pub(crate) const fn play_towards(&mut self, goal: Goal) {
        self.seeking.has_stepped = matches!(goal, Goal::Steps(_));
    }

    /// Records a seek in a session with this revision. Returns the time from which the cursor is
    /// close enough to a pointer, if one has asked for the seek.
    pub(crate) const fn seek(&mut self, goal: Goal, revision: u64) -> Option<u64> {
        self.play_towards(goal);
        self.seeking.sought = match goal {
            Goal::Moment(Moment { time_us, taken: u32::MAX }) => Some((time_us, revision)),
            _ => None,
        };
        self.seeking.near_us.take()
    }

    /// Records that this seek has had its first slice of work, and whether it goes on.
    pub(crate) const fn have_sought(&mut self, goes_on: bool) {
        self.seeking.is_led = self.seeking.is_held && goes_on;
    }

    /// Tells whether the cursor was last sent to this time, and not to a step, in this revision.
    pub(crate) fn has_sought(&self, time_us: u64, revision: u64) -> bool {
        self.seeking.sought == Some((time_us, revision))
    }

    /// Tells whether the user has gone to this very step, and so wants to hear of it.
    pub(crate) const fn has_stepped(&self) -> bool {
        self.seeking.has_stepped
    }

    /// Records whether a pointer holds the cursor.
    pub(crate) const fn hold(&mut self, is_held: bool) {
        self.seeking.is_held = is_held;
    }

    /// Lets that pointer's next seek rest once the cursor has reached `near_us`.
    pub(crate) const fn allow_near(&mut self, near_us: u64) {
        self.seeking.near_us = Some(near_us);
    }

    /// Tells whether a pointer holds the cursor.
    pub(crate) const fn is_held(&self) -> bool {
        self.seeking.is_held
    }

    /// Tells whether that pointer has started a seek since the last frame.
    pub(crate) const fn is_led(&self) -> bool {
        self.seeking.is_led
    }
}
