//! The kernel as nodes of this lab see it: what they send, set, keep on disk and tell.

use super::message::{Group, Packet};
use super::note::Note;
use crate::sim::process::{self, TimerKind};

/// The world as a node sees it while it handles one event.
pub type Kernel<'a> = process::Kernel<'a, Packet, Timer, Kept, Note>;

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The next heartbeat is to be sent.
    Beat,
    /// A silence may have lasted for too long.
    Watch,
    /// Something is due in SWIM.
    Swim,
    /// Something is due in Lifeguard.
    Lifeguard,
    /// The node needs something done.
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
    /// The timer of this group.
    pub(super) const fn timer(self) -> Timer {
        match self {
            Self::Swim => Timer::Swim,
            Self::Lifeguard => Timer::Lifeguard,
        }
    }
}

/// What a node keeps on disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Kept {
    /// The generation of the life that wrote it.
    pub life: u64,
    /// With which incarnation it begins its next life in each group, so that everybody believes at
    /// once that it is another one; 0 where that is not kept.
    pub incarnations: [u32; 2],
}
