//! The context that the simulator's kernel gives to a node of the queue, and the nodes' timers.

use lockstep_kernel::process::{self, TimerKind};

use super::message::Packet;
use super::note::TraceEvent;
use super::old::OldRule;
use super::store::File;

/// The context in which a node handles one event.
pub type RawContext<'a> = process::RawContext<'a, Packet, Timer, File, TraceEvent>;

/// The timers of all nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A broker sends a heartbeat; the keeper checks for silent brokers.
    Heartbeat,
    /// A broker's hidden messages become visible; a consumer extends its visibility timeouts.
    Visibility,
    /// A node resends unanswered packets; a producer fills its window after a settings change.
    Retry,
    /// A broker flushes its file to disk, if the setting `sync` delays writes.
    Flush,
    /// A consumer finishes processing a message; a broker's service time ends.
    Work,
    /// A consumer renews its subscriptions.
    Renewal,
    /// A producer retries a put.
    RequestTimeout,
    /// A producer creates its next message, if it generates messages automatically.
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

/// Returns the time on the node's steady clock, in microseconds. Nodes measure durations with it
/// because it never jumps. A saved run that follows the old rule (see `uses_wall_clock`) gets the
/// wall clock's time instead.
pub(super) fn steady_us(kernel: &RawContext<'_>) -> u64 {
    if uses_wall_clock(kernel) { kernel.now_us() } else { kernel.steady_now_us() }
}

/// Sets a timer on the clock that `steady_us` reads.
pub(super) fn set_timer(kernel: &mut RawContext<'_>, timer: Timer, delay_us: u64) {
    if uses_wall_clock(kernel) {
        kernel.set_timer(timer, delay_us);
    } else {
        kernel.set_steady_timer(timer, delay_us);
    }
}

/// Tells whether durations are measured on the node's wall clock, which may jump. This is an *old
/// rule*: replaced behaviour that is kept so that saved runs replay unchanged.
pub(super) fn uses_wall_clock(kernel: &RawContext<'_>) -> bool {
    kernel.rules().has(OldRule::JumpsFollowed)
}
