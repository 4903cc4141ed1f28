//! The progress check: every operation completes.
//!
//! A directory protocol that stalls can deadlock, and one that lets copies be taken away before
//! they are used can livelock (Primer §9.3). No bound holds during faults. In a *fault-free* period
//! (all nodes run, all links are up, nothing is held back), every operation must complete within
//! [`BOUND`] of the longest delays per cache. A home serves requests in order, so a request waits
//! for at most one request of each other cache. Each request takes a few messages in sequence, and
//! an operation needs two or three requests.
//!
//! With leases, the home may first have to give up on a cache, and a request that waits too long is
//! retried. A retry keeps its position, so at most one request of each other cache still precedes
//! it, but each may take as long as a retry timeout. The bound therefore adds several leases. No
//! bound holds if leases expire before they are useful. If reliable links may lose messages, the
//! bound also adds the time for retransmissions, with exponential backoff. Loss can exceed any
//! bound by chance, so an operation that is late on a lossy network only makes the check void.
//!
//! If no message is in flight and no timer can help, a pending operation will never complete, and
//! the check fails at once.
//!
//! While a node or a link has failed, a long wait is no violation, but the check does not pass
//! either, even if earlier operations completed. With leases, however, crashed caches must not
//! block a request for long. A separate check verifies that in the same way.

use super::circumstances::Circumstances;

/// The time that an operation may take per cache, in multiples of the longest delay.
pub const BOUND: u64 = 24;
/// The extra time allowed, in leases. A cache retries after at most eight, and the home may have
/// had to give up on another cache first.
const LEASES: u64 = 12;
/// The number of an operation's messages that may each need the maximum of retransmissions.
const REPEATED: u64 = 2;
/// The extra time allowed for timers, in microseconds. Computation takes no time.
const GRACE_US: u64 = 1_000_000;

/// The state of a progress check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Progress {
    /// The start of the fault-free period, in microseconds; `None` during faults.
    fault_free_us: Option<u64>,
    bound_us: u64,
    /// The next time at which an operation can be overdue.
    look_us: u64,
    reached: bool,
}

impl Progress {
    /// Recomputes the bound after an outside change to the world. `is_well` tells whether the
    /// check's assumptions hold.
    pub(super) fn survey(
        &mut self,
        (now, is_well): (&Circumstances, bool),
        now_us: u64,
        caches: usize,
    ) {
        let is_fault_free = is_well && !now.hurries();
        self.fault_free_us = is_fault_free.then_some(now_us.max(now.arrived_us));
        self.bound_us = BOUND * caches as u64 * now.slowest_us
            + REPEATED * now.repeats_us
            + LEASES * now.lease_us
            + GRACE_US;
        self.look_us = self.fault_free_us.unwrap_or(now_us);
    }

    /// Tells whether it is time to look for overdue operations.
    pub(super) const fn is_due(&self, now_us: u64) -> bool {
        now_us >= self.look_us
    }

    /// Returns the time within which an operation must complete in a fault-free period.
    pub(super) const fn bound_us(&self) -> u64 {
        self.bound_us
    }

    /// Tells whether the run is in a fault-free period.
    pub(super) const fn is_fault_free(&self) -> bool {
        self.fault_free_us.is_some()
    }

    /// Tells whether a wait that began at `since_us` predates the current fault-free period.
    pub(super) fn is_old(&self, since_us: u64) -> bool {
        self.fault_free_us.is_some_and(|fault_free_us| since_us < fault_free_us)
    }

    /// Tells whether an operation has completed during a fault-free period.
    pub(super) const fn is_reached(&self) -> bool {
        self.reached
    }

    /// Records that an operation has completed.
    pub(super) const fn answered(&mut self) {
        self.reached |= self.fault_free_us.is_some();
    }

    /// Returns the index of the first cache that has waited too long, and schedules the next call.
    /// `waits` gives the start of each cache's wait, in microseconds.
    pub(super) fn look(
        &mut self,
        now_us: u64,
        waits: impl Iterator<Item = Option<u64>>,
    ) -> Option<usize> {
        let fault_free_us = self.fault_free_us.unwrap_or(0);
        self.look_us = now_us + self.bound_us;
        let mut late = None;
        for (place, since_us) in waits.enumerate() {
            let Some(since_us) = since_us else { continue };
            let until_us = since_us.max(fault_free_us) + self.bound_us;
            if now_us > until_us {
                late = late.or(Some(place));
            } else {
                self.look_us = self.look_us.min(until_us + 1);
            }
        }
        late
    }
}
