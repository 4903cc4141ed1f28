//! Load: randomly generated transactions.
//!
//! Each locks one to three resources, some shared and some exclusively, and accesses them. The
//! order is random, to provoke conflicts and deadlocks.

use lockstep_kernel::time::MILLISECOND_US;
use lockstep_raft::timer::Timer;

use super::super::party::{LockContext, Locks};
use super::Client;
use crate::protocol::mode::Mode;
use crate::protocol::script::{Script, Step};

/// The RNG stream for generated transactions.
const LOAD_RNG_STREAM: usize = 1;
/// The maximum number of resources that a transaction locks.
const MAX_LOCKS: u64 = 3;
/// The longest time that a transaction works after it accesses a resource, in milliseconds.
const MAX_WORK_MS: u64 = 10;

impl Client {
    /// Schedules the next random transaction after 0.5 to 1.5 times the mean interval `load_us`.
    /// Does nothing if that setting is `None`.
    pub(super) fn set_load_timer<S: Locks>(&self, context: &mut LockContext<'_, S>) {
        if let Some(load_us) = self.settings.load_us {
            let delay_us =
                context.random_between(LOAD_RNG_STREAM, load_us / 2, load_us + load_us / 2);
            context.set_timer(Timer::Load, delay_us);
        }
    }

    /// Generates the script of the next transaction.
    pub(super) fn random_script<S: Locks>(&self, context: &mut LockContext<'_, S>) -> Script {
        let mut draw = |low, high| context.random_between(LOAD_RNG_STREAM, low, high);
        let mut left = self.settings.resources.to_vec();
        let max_locks = MAX_LOCKS.min(left.len() as u64);
        let count = if max_locks == 0 { 0 } else { draw(1, max_locks) };
        let mut steps = Vec::new();
        for _ in 0..count {
            let index = usize::try_from(draw(0, left.len() as u64 - 1)).unwrap_or(0);
            let resource = left.swap_remove(index);
            let kind = draw(0, 7);
            let mode = if kind < 4 { Mode::Exclusive } else { Mode::Shared };
            let lock = Step::Lock { resource: resource.clone(), mode, within_us: None };
            let (read, write) = (
                Step::Read { resource: None, token: None },
                Step::Write { resource: None, token: None },
            );
            steps.push(lock);
            match kind {
                0..4 => steps.push(write),
                4..7 => steps.push(read),
                _ => steps.extend([read, Step::Upgrade { resource, within_us: None }, write]),
            }
            steps.push(Step::Work { time_us: draw(1, MAX_WORK_MS) * MILLISECOND_US });
        }
        if steps.is_empty() {
            steps.push(Step::Work { time_us: MILLISECOND_US });
        }
        Script::new(steps).expect("what is locked is then used")
    }
}
