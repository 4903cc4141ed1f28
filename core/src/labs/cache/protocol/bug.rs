//! Planted bugs: rules of the cache that can be broken on purpose.
//!
//! As with Raft's bugs, a named check detects each, and no assertion depends on a rule that a bug
//! breaks.

use crate::sim::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A writer writes as soon as it has the data, without waiting for acknowledgements.
        InvalidationsNotAwaited = "invalidations_not_awaited",
        /// An invalidation that comes before the data is acknowledged and forgotten: the data are
        /// kept as a shared copy.
        InvalidationIgnored = "invalidation_ignored",
        /// The home takes a write-back from a node that is no longer the owner.
        StaleWriteBack = "stale_write_back",
        /// The home tells a writer to wait for one acknowledgement too few.
        AckCountShort = "ack_count_short",
        /// An owner that shared a line still treats its copy as exclusive.
        OwnerKeepsExclusive = "owner_keeps_exclusive",
        /// The home does not write down who got a shared copy, so nobody will invalidate it.
        SharerForgotten = "sharer_forgotten",
        /// A shared copy is written without asking.
        SharedWritten = "shared_written",
        /// The home acknowledges a write-back and does not copy it to memory.
        WriteBackWithoutData = "write_back_without_data",
        /// A copy that is given up is gone at once: a request that is forwarded meanwhile finds
        /// nothing.
        EvictionNotAwaited = "eviction_not_awaited",
        /// A node that gives up its copy does not answer a request that is forwarded to it.
        ForwardUnanswered = "forward_unanswered",
        /// The home forwards a request to write, and does not write down the new owner.
        OwnerNotChanged = "owner_not_changed",
        /// A sharer acknowledges an invalidation to the home instead of to the writer.
        AckSentHome = "ack_sent_home",
        /// The home answers a reader from memory although there is an owner.
        MemoryReadWhileOwned = "memory_read_while_owned",
        /// What has to wait in a cache is never taken up again.
        StalledForgotten = "stalled_forgotten",
        /// A compare-and-swap reads a shared copy first and asks to write afterwards: not in one
        /// go.
        SwapOnShared = "swap_on_shared",
        /// A cache uses what it has though its lease is over.
        LeaseIgnored = "lease_ignored",
        /// The home gives a silent node up before its lease is over.
        ReclaimTooEarly = "reclaim_too_early",
        /// The home says nothing when what a lost owner may have written is gone.
        LossNotReported = "loss_not_reported",
        /// Each write puts off the write-back: the time within which it is due counts from the last
        /// write and not from the first.
        WriteBackPostponed = "write_back_postponed",
        /// A flush is done when the write-back is sent, not when the home has acknowledged it.
        FlushNotAwaited = "flush_not_awaited",
        /// A cache takes one more line without giving another one up.
        CapacityIgnored = "capacity_ignored",
        /// The home never gives a silent cache up, though there are leases.
        LeaseNeverOver = "lease_never_over",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
