//! The types through which a node uses the simulator: its context, timers and durable state.

use lockstep_kernel::process::{self, TimerKind};

use super::message::{Group, Packet};
use super::note::TraceEvent;

/// The context in which a node handles one event.
pub type RawContext<'a> = process::RawContext<'a, Packet, Timer, Kept, TraceEvent>;

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The next heartbeat is due.
    Beat,
    /// The earliest deadline of the heartbeat detectors may have passed.
    Watch,
    /// SWIM's next deadline has come.
    Swim,
    /// Lifeguard's next deadline has come.
    Lifeguard,
    /// The next automatic job request is due.
    Load,
}

impl TimerKind for Timer {
    const ALL: &'static [Self] =
        &[Self::Beat, Self::Watch, Self::Swim, Self::Lifeguard, Self::Load];

    fn number(self) -> u8 {
        self as u8
    }
}

impl Group {
    /// Returns the timer of this group.
    pub(super) const fn timer(self) -> Timer {
        match self {
            Self::Swim => Timer::Swim,
            Self::Lifeguard => Timer::Lifeguard,
        }
    }
}

/// A node's durable state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Kept {
    /// The node's generation at the time of this write. The generation increases with every
    /// restart.
    pub life: u64,
    /// The incarnation numbers to use after the next restart, for SWIM and for Lifeguard. Each is
    /// above the number in use, so that other nodes accept the restarted node at once. Both are 0
    /// if incarnation numbers are not stored.
    pub incarnations: [u32; 2],
}
