//! Planted bugs: rules of the cache that can be broken on purpose.
//!
//! A named check detects each bug. No assertion depends on a rule that a bug breaks, so a bug fails
//! a check instead of causing a panic. The terms are explained in the `cache` module.

use lockstep_kernel::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A writer writes as soon as it has the data, without waiting for acknowledgements.
        InvalidationsNotAwaited = "invalidations_not_awaited",
        /// A cache acknowledges an invalidation that overtakes the data, then ignores it and keeps
        /// the data as a shared copy.
        InvalidationIgnored = "invalidation_ignored",
        /// The home takes a write-back from a node that is no longer the owner.
        StaleWriteBack = "stale_write_back",
        /// The home tells a writer to wait for one acknowledgement too few.
        AckCountShort = "ack_count_short",
        /// An owner that shared a line still treats its copy as exclusive.
        OwnerKeepsExclusive = "owner_keeps_exclusive",
        /// The home does not record a new sharer, so that copy is never invalidated.
        SharerForgotten = "sharer_forgotten",
        /// A cache writes a shared copy without sending `GetM`.
        SharedWritten = "shared_written",
        /// The home acknowledges a write-back and does not copy it to memory.
        WriteBackWithoutData = "write_back_without_data",
        /// A cache drops an evicted copy at once, so a request forwarded during the eviction finds
        /// no data.
        EvictionNotAwaited = "eviction_not_awaited",
        /// A cache does not answer a forwarded request while it evicts its copy.
        ForwardUnanswered = "forward_unanswered",
        /// The home forwards a `GetM` but does not record the new owner.
        OwnerNotChanged = "owner_not_changed",
        /// A sharer acknowledges an invalidation to the home instead of to the writer.
        AckSentHome = "ack_sent_home",
        /// The home answers a reader from memory although there is an owner.
        MemoryReadWhileOwned = "memory_read_while_owned",
        /// A cache never retries its stalled messages.
        StalledForgotten = "stalled_forgotten",
        /// A compare-and-swap is not atomic: it reads a shared copy, then requests write
        /// permission.
        SwapOnShared = "swap_on_shared",
        /// A cache uses its copies after its lease has expired.
        LeaseIgnored = "lease_ignored",
        /// The home gives up on a silent cache before that cache's lease has expired.
        ReclaimTooEarly = "reclaim_too_early",
        /// The home does not report that a failed owner's writes may be lost.
        LossNotReported = "loss_not_reported",
        /// Each write postpones the write-back: the deadline counts from the last write instead of
        /// the first.
        WriteBackPostponed = "write_back_postponed",
        /// A flush is done when the write-back is sent, not when the home has acknowledged it.
        FlushNotAwaited = "flush_not_awaited",
        /// A full cache fetches another line without evicting one.
        CapacityIgnored = "capacity_ignored",
        /// The home never gives up on a silent cache, although leases are on.
        LeaseNeverOver = "lease_never_over",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
