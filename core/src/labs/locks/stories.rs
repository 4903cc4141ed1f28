//! Stories of the lock lab: the purpose of locks, their failures, and the remedies.
//!
//! The files are in `stories`. The names of those about a planted bug begin with `lock-bug-`.

use crate::lab::story_files::story_files;
use crate::labs::locks::protocol::bug::Bug;

/// A story of the lock lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LockStory {
    /// Two clients lock two resources in opposite orders.
    OppositeOrder,
    /// Three clients form a ring: each requests the lock that the next one holds.
    Ring,
    /// Two readers of one resource both try to upgrade.
    BothUpgrade,
    /// A cycle through a queue is resolved with no victim: a reader overtakes.
    SoftCycle,
    /// A writer gets the lock despite an endless stream of readers.
    ReaderStream,
    /// The leader crashes while clients wait: no waiter is lost, and no lock is granted twice.
    LeaderCrash,
    /// A client pauses past its lease, which shows the purpose of fencing tokens.
    PausedClient,
    /// Wait-die and wound-wait on one workload.
    Prevention,
    /// Timeouts, no-wait and detection each handle a long wait that is not a deadlock.
    NoDeadlock,
    /// The collector detects a phantom deadlock.
    Phantom,
    /// The latency of acquiring a free lock.
    Free,
    /// Many clients under load, for free exploration.
    BusyShop,
    /// The moment at which a deadlock became inevitable.
    DeadlockDecided,
    /// A passing run that came close to a deadlock.
    NearMiss,
    /// A planted bug, and the check that detects it.
    Broken(Bug),
}

impl LockStory {
    /// All stories in display order. Planted bugs come last, in the order of their numbers.
    pub const ALL: [Self; 41] = [
        Self::OppositeOrder,
        Self::Ring,
        Self::BothUpgrade,
        Self::SoftCycle,
        Self::ReaderStream,
        Self::LeaderCrash,
        Self::PausedClient,
        Self::Prevention,
        Self::NoDeadlock,
        Self::Phantom,
        Self::Free,
        Self::BusyShop,
        Self::DeadlockDecided,
        Self::NearMiss,
        Self::Broken(Bug::GrantBesideHolders),
        Self::Broken(Bug::TokenPerTerm),
        Self::Broken(Bug::LeaseByOwnClock),
        Self::Broken(Bug::VictimKeepsLocks),
        Self::Broken(Bug::LostWakeUp),
        Self::Broken(Bug::WakeOnlyOne),
        Self::Broken(Bug::ReadersOvertake),
        Self::Broken(Bug::ExpireUnchecked),
        Self::Broken(Bug::BlindToQueues),
        Self::Broken(Bug::WrongVictim),
        Self::Broken(Bug::GrantTwice),
        Self::Broken(Bug::UpgradeKeepsToken),
        Self::Broken(Bug::VaultForgetsReads),
        Self::Broken(Bug::TimeOutWakesNobody),
        Self::Broken(Bug::ReleaseUnchecked),
        Self::Broken(Bug::RetryForgetsAge),
        Self::Broken(Bug::DieForYounger),
        Self::Broken(Bug::OldestGivesWay),
        Self::Broken(Bug::GrantToldOnce),
        Self::Broken(Bug::OfficeWithoutLeases),
        Self::Broken(Bug::RenewTooLate),
        Self::Broken(Bug::LimitOutlivesWait),
        Self::Broken(Bug::AgesOfHoldersOnly),
        Self::Broken(Bug::EndedSessionReopens),
        Self::Broken(Bug::LostSessionIgnored),
        Self::Broken(Bug::StaleReadKept),
        Self::Broken(Bug::ReadersShutOut),
    ];
}

story_files! {
    pub impl LockStory {
        Self::OppositeOrder => "lock-opposite-order",
        Self::Ring => "lock-ring",
        Self::BothUpgrade => "lock-both-upgrade",
        Self::SoftCycle => "lock-soft-cycle",
        Self::ReaderStream => "lock-reader-stream",
        Self::LeaderCrash => "lock-leader-crash",
        Self::PausedClient => "lock-paused-client",
        Self::Prevention => "lock-prevention",
        Self::NoDeadlock => "lock-no-deadlock",
        Self::Phantom => "lock-phantom",
        Self::Free => "lock-free",
        Self::BusyShop => "lock-busy-shop",
        Self::DeadlockDecided => "lock-deadlock-decided",
        Self::NearMiss => "lock-near-miss",
        Self::Broken(Bug::GrantBesideHolders) => "lock-bug-grant-beside-holders",
        Self::Broken(Bug::TokenPerTerm) => "lock-bug-token-per-term",
        Self::Broken(Bug::LeaseByOwnClock) => "lock-bug-lease-by-own-clock",
        Self::Broken(Bug::VictimKeepsLocks) => "lock-bug-victim-keeps-locks",
        Self::Broken(Bug::LostWakeUp) => "lock-bug-lost-wake-up",
        Self::Broken(Bug::WakeOnlyOne) => "lock-bug-wake-only-one",
        Self::Broken(Bug::ReadersOvertake) => "lock-bug-readers-overtake",
        Self::Broken(Bug::ExpireUnchecked) => "lock-bug-expire-unchecked",
        Self::Broken(Bug::BlindToQueues) => "lock-bug-blind-to-queues",
        Self::Broken(Bug::WrongVictim) => "lock-bug-wrong-victim",
        Self::Broken(Bug::GrantTwice) => "lock-bug-grant-twice",
        Self::Broken(Bug::UpgradeKeepsToken) => "lock-bug-upgrade-keeps-token",
        Self::Broken(Bug::VaultForgetsReads) => "lock-bug-vault-forgets-reads",
        Self::Broken(Bug::TimeOutWakesNobody) => "lock-bug-time-out-wakes-nobody",
        Self::Broken(Bug::ReleaseUnchecked) => "lock-bug-release-unchecked",
        Self::Broken(Bug::RetryForgetsAge) => "lock-bug-retry-forgets-age",
        Self::Broken(Bug::DieForYounger) => "lock-bug-die-for-younger",
        Self::Broken(Bug::OldestGivesWay) => "lock-bug-oldest-gives-way",
        Self::Broken(Bug::GrantToldOnce) => "lock-bug-grant-told-once",
        Self::Broken(Bug::OfficeWithoutLeases) => "lock-bug-office-without-leases",
        Self::Broken(Bug::RenewTooLate) => "lock-bug-renew-too-late",
        Self::Broken(Bug::LimitOutlivesWait) => "lock-bug-limit-outlives-wait",
        Self::Broken(Bug::AgesOfHoldersOnly) => "lock-bug-ages-of-holders-only",
        Self::Broken(Bug::EndedSessionReopens) => "lock-bug-ended-session-reopens",
        Self::Broken(Bug::LostSessionIgnored) => "lock-bug-lost-session-ignored",
        Self::Broken(Bug::StaleReadKept) => "lock-bug-stale-read-kept",
        Self::Broken(Bug::ReadersShutOut) => "lock-bug-readers-shut-out",
    }
}
