//! Stories of the cache lab: the working of a coherence protocol, its races, and node failures.
//!
//! The files are in `stories`. The names of those about a planted bug begin with `cache-bug-`.

use crate::lab::story_files::story_files;
use crate::labs::cache::protocol::bug::Bug;

/// A story of the cache lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CacheStory {
    /// A cache writes its exclusive copy without a message: E becomes M.
    SilentUpgrade,
    /// A node reads a line that another has modified: three messages, and memory is up to date.
    ReadModified,
    /// Two sharers both want to write, and one loses its copy while it waits.
    UpgradeRace,
    /// An invalidation overtakes the data of the same line.
    InvalidationRace,
    /// An owner evicts its copy while a request for it is in flight to that owner.
    EvictionRace,
    /// Nodes that share no data invalidate each other's copies, because their words are in one
    /// line.
    FalseSharing,
    /// The same words, each in a line of its own.
    Padding,
    /// The messages that MESI saves over MSI on private data.
    PrivateData,
    /// A typical workload: most accesses are hits.
    ReadMostly,
    /// An owner crashes. Its writes may be lost, unless they were written back within a bound.
    OwnerCrash,
    /// A sharer is cut off: it must not read past its lease, and a writer waits that long.
    PartitionedSharer,
    /// Coherence on a snooping bus: every cache sees every request.
    Bus,
    /// A network that loses and reorders messages violates the protocol's assumptions.
    Datagrams,
    /// A planted bug, and the check that detects it.
    Broken(Bug),
}

impl CacheStory {
    /// All stories in display order. Planted bugs come last, in the order of their numbers.
    pub const ALL: [Self; 35] = [
        Self::SilentUpgrade,
        Self::ReadModified,
        Self::UpgradeRace,
        Self::InvalidationRace,
        Self::EvictionRace,
        Self::FalseSharing,
        Self::Padding,
        Self::PrivateData,
        Self::ReadMostly,
        Self::OwnerCrash,
        Self::PartitionedSharer,
        Self::Bus,
        Self::Datagrams,
        Self::Broken(Bug::InvalidationsNotAwaited),
        Self::Broken(Bug::InvalidationIgnored),
        Self::Broken(Bug::StaleWriteBack),
        Self::Broken(Bug::AckCountShort),
        Self::Broken(Bug::OwnerKeepsExclusive),
        Self::Broken(Bug::SharerForgotten),
        Self::Broken(Bug::SharedWritten),
        Self::Broken(Bug::WriteBackWithoutData),
        Self::Broken(Bug::EvictionNotAwaited),
        Self::Broken(Bug::ForwardUnanswered),
        Self::Broken(Bug::OwnerNotChanged),
        Self::Broken(Bug::AckSentHome),
        Self::Broken(Bug::MemoryReadWhileOwned),
        Self::Broken(Bug::StalledForgotten),
        Self::Broken(Bug::SwapOnShared),
        Self::Broken(Bug::LeaseIgnored),
        Self::Broken(Bug::ReclaimTooEarly),
        Self::Broken(Bug::LossNotReported),
        Self::Broken(Bug::WriteBackPostponed),
        Self::Broken(Bug::FlushNotAwaited),
        Self::Broken(Bug::CapacityIgnored),
        Self::Broken(Bug::LeaseNeverOver),
    ];
}

story_files! {
    pub impl CacheStory {
        Self::SilentUpgrade => "cache-silent-upgrade",
        Self::ReadModified => "cache-read-modified",
        Self::UpgradeRace => "cache-upgrade-race",
        Self::InvalidationRace => "cache-invalidation-race",
        Self::EvictionRace => "cache-eviction-race",
        Self::FalseSharing => "cache-false-sharing",
        Self::Padding => "cache-padding",
        Self::PrivateData => "cache-private-data",
        Self::ReadMostly => "cache-read-mostly",
        Self::OwnerCrash => "cache-owner-crash",
        Self::PartitionedSharer => "cache-partitioned-sharer",
        Self::Bus => "cache-bus",
        Self::Datagrams => "cache-datagrams",
        Self::Broken(Bug::InvalidationsNotAwaited) => "cache-bug-invalidations-not-awaited",
        Self::Broken(Bug::InvalidationIgnored) => "cache-bug-invalidation-ignored",
        Self::Broken(Bug::StaleWriteBack) => "cache-bug-stale-write-back",
        Self::Broken(Bug::AckCountShort) => "cache-bug-ack-count-short",
        Self::Broken(Bug::OwnerKeepsExclusive) => "cache-bug-owner-keeps-exclusive",
        Self::Broken(Bug::SharerForgotten) => "cache-bug-sharer-forgotten",
        Self::Broken(Bug::SharedWritten) => "cache-bug-shared-written",
        Self::Broken(Bug::WriteBackWithoutData) => "cache-bug-write-back-without-data",
        Self::Broken(Bug::EvictionNotAwaited) => "cache-bug-eviction-not-awaited",
        Self::Broken(Bug::ForwardUnanswered) => "cache-bug-forward-unanswered",
        Self::Broken(Bug::OwnerNotChanged) => "cache-bug-owner-not-changed",
        Self::Broken(Bug::AckSentHome) => "cache-bug-ack-sent-home",
        Self::Broken(Bug::MemoryReadWhileOwned) => "cache-bug-memory-read-while-owned",
        Self::Broken(Bug::StalledForgotten) => "cache-bug-stalled-forgotten",
        Self::Broken(Bug::SwapOnShared) => "cache-bug-swap-on-shared",
        Self::Broken(Bug::LeaseIgnored) => "cache-bug-lease-ignored",
        Self::Broken(Bug::ReclaimTooEarly) => "cache-bug-reclaim-too-early",
        Self::Broken(Bug::LossNotReported) => "cache-bug-loss-not-reported",
        Self::Broken(Bug::WriteBackPostponed) => "cache-bug-write-back-postponed",
        Self::Broken(Bug::FlushNotAwaited) => "cache-bug-flush-not-awaited",
        Self::Broken(Bug::CapacityIgnored) => "cache-bug-capacity-ignored",
        Self::Broken(Bug::LeaseNeverOver) => "cache-bug-lease-never-over",
    }
}
