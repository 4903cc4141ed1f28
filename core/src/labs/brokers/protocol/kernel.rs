//! The kernel as nodes of the queue see it: what they send, set, keep on disk and tell.

use super::message::Packet;
use super::note::Note;
use super::old::OldRule;
use super::store::File;
use crate::sim::process::{self, TimerKind};

/// The world as a node sees it while it handles one event.
pub type Kernel<'a> = process::Kernel<'a, Packet, Timer, File, Note>;

/// The timers of all nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A broker sends a heartbeat; the keeper looks which brokers are silent.
    Heartbeat,
    /// A broker's hidden messages become visible; a consumer asks for more time.
    Visibility,
    /// What was not answered is sent again.
    Retry,
    /// A broker's file is sent to the disk, where that is not done at once.
    Flush,
    /// A consumer has done its work.
    Work,
    /// A consumer renews its subscriptions.
    Renewal,
    /// A producer asks again.
    RequestTimeout,
    /// A producer under load puts the next message.
    Load,
}

impl TimerKind for Timer {
    const ALL: &'static [Self] = &[
        Self::Heartbeat,
        Self::Visibility,
        Self::Retry,
        Self::Flush,
        Self::Work,
        Self::Renewal,
        Self::RequestTimeout,
        Self::Load,
    ];

    fn number(self) -> u8 {
        self as u8
    }
}

/// The time by which a node measures how long something takes, in microseconds: its steady clock,
/// which never jumps.
pub(super) fn steady_us(kernel: &Kernel<'_>) -> u64 {
    if follows_jumps(kernel) { kernel.now_us() } else { kernel.steady_now_us() }
}

/// Lets a timer run out after so much of that time.
pub(super) fn set_timer(kernel: &mut Kernel<'_>, timer: Timer, delay_us: u64) {
    if follows_jumps(kernel) {
        kernel.set_timer(timer, delay_us);
    } else {
        kernel.set_steady_timer(timer, delay_us);
    }
}

pub(super) fn follows_jumps(kernel: &Kernel<'_>) -> bool {
    kernel.rules().has(OldRule::JumpsFollowed)
}
