//! The clock that leases and timers use: the steady one, which never jumps.

use lockstep_kernel::clock::Clock;
use lockstep_kernel::process::{Context, Process};
use lockstep_kernel::world::World;

use super::{Node, Timer};
use crate::protocol::old::OldRule;

/// Returns the time that a node of `world` reads from `clock`, in microseconds.
#[must_use]
pub fn time_on_us<P: Process>(world: &World<P>, clock: &Clock) -> u64 {
    match world.surroundings().rules.has(OldRule::JumpsFollowed) {
        true => clock.shows_us(world.now_us()),
        false => clock.steady_us(world.now_us()),
    }
}

/// Returns the node's time, in microseconds.
pub(super) fn now_us(context: &Context<'_, Node>) -> u64 {
    match context.rules().has(OldRule::JumpsFollowed) {
        true => context.now_us(),
        false => context.steady_now_us(),
    }
}

/// Sets a timer on the clock that [`now_us`] reads.
pub(super) fn set_timer(context: &mut Context<'_, Node>, timer: Timer, delay_us: u64) {
    match context.rules().has(OldRule::JumpsFollowed) {
        true => context.set_timer(timer, delay_us),
        false => context.set_steady_timer(timer, delay_us),
    }
}
