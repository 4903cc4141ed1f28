//! The released versions of Lockstep: their contents, and the checks that have changed since.
//!
//! A saved run is checked by the standards of its release: see
//! [`Expectations`](crate::scenario::Expectations). New checks, bugs and assumptions need no entry
//! here, because their lists only grow. A change to an existing check needs a line in the `changed`
//! list of the latest release.

use self::Change::{Relaxed, Stricter, VoidMoreOften};
use super::Lab;
use super::numbered::AnyBug;
use crate::check::raft::RaftCheck;
use crate::check::{Assumption, Check, First};
use crate::labs::brokers::checks::BrokerCheck;
use crate::labs::cache::checks::CacheCheck;
use crate::labs::detectors::checks::DetectorCheck;
use crate::labs::locks::checks::LockCheck;
use crate::labs::system::checks::ShopCheck;
use crate::sim::numbers::place;

/// A way in which a check can differ from the same check in a release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// It fails in more runs, or holds where it was void or not reached.
    Stricter,
    /// It is void in more runs, for an assumption that the release already had.
    VoidMoreOften,
    /// It holds where it failed, or is not reached where it had another verdict.
    Relaxed,
}

/// A check that has changed, how, and in which lab; `None` means every lab that has the check.
type Changed = (Check, Change, Option<Lab>);

/// A released version.
#[derive(Debug)]
pub(crate) struct Release {
    /// The version of its engine. Two releases can share one.
    pub(crate) engine: u32,
    /// The number of labs that it had.
    labs: usize,
    /// The number of assumptions that it had.
    assumptions: usize,
    /// For each protocol: its first number, and how many checks and bugs it had.
    protocols: &'static [(u16, usize, usize)],
    /// The checks that changed between this release and the next one, or today.
    changed: &'static [Changed],
    /// The same for the checks of declared labs, by name.
    changed_declared: &'static [(&'static str, Change)],
}

/// All releases, the oldest first.
pub(crate) static RELEASES: [Release; 5] = [
    Release {
        engine: 1,
        labs: 3,
        assumptions: 12,
        protocols: &[(First::RAFT, 14, 23), (First::LOCK, 13, 16), (First::CACHE, 9, 19)],
        changed: &[
            (Check::Raft(RaftCheck::Liveness), Relaxed, None),
            (Check::Raft(RaftCheck::Liveness), Stricter, None),
            (Check::Lock(LockCheck::DeadlockBroken), Stricter, None),
            (Check::Cache(CacheCheck::Answered), VoidMoreOften, None),
        ],
        changed_declared: &[],
    },
    Release {
        engine: 1,
        labs: 6,
        assumptions: 20,
        protocols: &[
            (First::RAFT, 19, 28),
            (First::LOCK, 18, 21),
            (First::CACHE, 9, 19),
            (First::GENERALS, 1, 1),
            (First::BROKER, 14, 25),
            (First::DETECTOR, 13, 16),
        ],
        changed: &[
            // Losing, holding or duplicating a datagram by a choice also breaks the cache's
            // assumption.
            (Check::Cache(CacheCheck::SingleWriter), VoidMoreOften, None),
            (Check::Cache(CacheCheck::DataValue), VoidMoreOften, None),
            (Check::Cache(CacheCheck::DirectoryAgrees), VoidMoreOften, None),
            (Check::Cache(CacheCheck::Answered), VoidMoreOften, None),
            (Check::Cache(CacheCheck::NoUnexpected), VoidMoreOften, None),
            (Check::Cache(CacheCheck::LossReported), VoidMoreOften, None),
            (Check::Cache(CacheCheck::CacheHistory), VoidMoreOften, None),
            // False alarms were removed.
            (Check::Raft(RaftCheck::Liveness), Relaxed, None),
            (Check::Raft(RaftCheck::LeaderStays), Relaxed, None),
            (Check::Lock(LockCheck::DeadFreed), Relaxed, None),
            (Check::Broker(BrokerCheck::DeliveredAgain), Relaxed, None),
            (Check::Broker(BrokerCheck::OneHolder), Relaxed, None),
            (Check::Broker(BrokerCheck::InPlace), Relaxed, None),
            (Check::Broker(BrokerCheck::LoadBounded), Relaxed, None),
            (Check::Broker(BrokerCheck::ClientsAnswered), Relaxed, None),
            (Check::Broker(BrokerCheck::PutOnce), VoidMoreOften, None),
            (Check::Broker(BrokerCheck::DeliveriesLimited), VoidMoreOften, None),
            (Check::Detector(DetectorCheck::DownFound), Relaxed, None),
            (Check::Detector(DetectorCheck::LivingTrusted), Relaxed, None),
            (Check::Detector(DetectorCheck::OneView), Relaxed, None),
            (Check::Detector(DetectorCheck::TimeToObject), Relaxed, None),
            (Check::Detector(DetectorCheck::NewerRevives), Relaxed, None),
            (Check::Detector(DetectorCheck::AllProbed), Relaxed, None),
            // These compute expected values from the delivered messages, or cover more runs.
            (Check::Raft(RaftCheck::StateMachineSafety), Stricter, None),
            (Check::Raft(RaftCheck::SessionExactness), Stricter, None),
            (Check::Raft(RaftCheck::ConfigurationSafety), Stricter, None),
            (Check::Raft(RaftCheck::MajorityDecides), Stricter, None),
            (Check::Lock(LockCheck::LeaseRespected), Stricter, None),
            (Check::Lock(LockCheck::ClientsAgree), Stricter, None),
            (Check::Lock(LockCheck::DeadFreed), Stricter, None),
            (Check::Broker(BrokerCheck::DoneByWork), Stricter, None),
            (Check::Broker(BrokerCheck::OneHolder), Stricter, None),
            (Check::Broker(BrokerCheck::DeliveriesLimited), Stricter, None),
            (Check::Detector(DetectorCheck::GreatestCounts), Stricter, None),
            (Check::Detector(DetectorCheck::AccusedObject), Stricter, None),
            (Check::Detector(DetectorCheck::TimeToObject), Stricter, None),
            (Check::Detector(DetectorCheck::WindowRight), Stricter, None),
            (Check::Detector(DetectorCheck::NewerRevives), Stricter, None),
            (Check::Detector(DetectorCheck::StaysForgotten), Stricter, None),
        ],
        changed_declared: &[],
    },
    Release {
        engine: 2,
        labs: 7,
        assumptions: 28,
        protocols: &[
            (First::RAFT, 27, 33),
            (First::LOCK, 24, 27),
            (First::CACHE, 12, 22),
            (First::GENERALS, 1, 1),
            (First::BROKER, 21, 32),
            (First::DETECTOR, 21, 24),
            (First::SHOP, 6, 6),
        ],
        changed: &[
            // A fault-free period starts only when pending writes are on disk.
            (Check::Detector(DetectorCheck::DownFound), Relaxed, None),
            (Check::Detector(DetectorCheck::LivingTrusted), Relaxed, None),
            (Check::Detector(DetectorCheck::OneView), Relaxed, None),
            (Check::Detector(DetectorCheck::DetourFound), Relaxed, None),
            // The check missed deliveries that were made before the message was on disk.
            (Check::Broker(BrokerCheck::DeliveriesLimited), Relaxed, None),
            // The check used the later turn of a put that two owners had accepted.
            (Check::Broker(BrokerCheck::DeliveredAgain), Relaxed, None),
            // The check also counts an incarnation that was sent and never written.
            (Check::Detector(DetectorCheck::NumberKept), Stricter, None),
        ],
        changed_declared: &[],
    },
    Release {
        engine: 3,
        labs: 10,
        assumptions: 43,
        protocols: &[
            (First::RAFT, 28, 36),
            (First::LOCK, 24, 27),
            (First::CACHE, 12, 22),
            (First::GENERALS, 1, 1),
            (First::BROKER, 21, 32),
            (First::DETECTOR, 21, 25),
            (First::SHOP, 10, 11),
            (Lab::Paxos.first(), 8, 11),
            (Lab::Commit.first(), 9, 11),
            (Lab::Pbft.first(), 6, 12),
        ],
        changed: &[
            // It applies while a link has a detour, and is void once an exempt order is late.
            (Check::Shop(ShopCheck::ShippedInTime), Stricter, None),
            (Check::Shop(ShopCheck::ShippedInTime), VoidMoreOften, None),
            // It allows for a connection that breaks as a fault-free period begins.
            (Check::Lock(LockCheck::HolderServed), Relaxed, None),
            // It waits for a forgotten lock's lease, which begins when the leader first commits.
            (Check::Lock(LockCheck::ClientsAgree), Relaxed, None),
            // Overdue work voids a progress check, or leaves it not reached.
            (Check::Raft(RaftCheck::Liveness), VoidMoreOften, None),
            (Check::Raft(RaftCheck::RequestsAnswered), VoidMoreOften, None),
            (Check::Raft(RaftCheck::MajoritySuffices), VoidMoreOften, None),
            (Check::Lock(LockCheck::ClientsAgree), VoidMoreOften, None),
            (Check::Cache(CacheCheck::Answered), VoidMoreOften, None),
            (Check::Cache(CacheCheck::DeadGivenUp), VoidMoreOften, None),
            (Check::Shop(ShopCheck::SoldIsShipped), VoidMoreOften, None),
            (Check::Broker(BrokerCheck::ClientsAnswered), VoidMoreOften, None),
            (Check::Broker(BrokerCheck::DeliveredAgain), VoidMoreOften, None),
            (Check::Broker(BrokerCheck::InPlace), VoidMoreOften, None),
            (Check::Detector(DetectorCheck::DownFound), VoidMoreOften, None),
            (Check::Detector(DetectorCheck::LivingTrusted), VoidMoreOften, None),
            (Check::Detector(DetectorCheck::OneView), VoidMoreOften, None),
            // A member that is paused, stalled or partitioned off is absent, like a crashed one.
            (Check::Raft(RaftCheck::MajoritySuffices), Stricter, None),
            (Check::Raft(RaftCheck::Liveness), Stricter, None),
            (Check::Raft(RaftCheck::Liveness), Relaxed, None),
        ],
        changed_declared: &[
            // Overdue work voids these too.
            ("progress", VoidMoreOften),
            ("doubt_resolved", VoidMoreOften),
            ("requests_served", VoidMoreOften),
            // They are judged while a minority of the servers is stopped.
            ("progress", Stricter),
            ("requests_served", Stricter),
        ],
    },
    Release {
        engine: 4,
        labs: 12,
        assumptions: 52,
        protocols: &[
            (First::RAFT, 28, 36),
            (First::LOCK, 24, 27),
            (First::CACHE, 12, 22),
            (First::GENERALS, 1, 1),
            (First::BROKER, 21, 32),
            (First::DETECTOR, 21, 25),
            (First::SHOP, 10, 11),
            (Lab::Paxos.first(), 9, 12),
            (Lab::Commit.first(), 9, 11),
            (Lab::Pbft.first(), 6, 14),
            (Lab::Code.first(), 8, 0),
            (Lab::Quorums.first(), 6, 6),
        ],
        changed: &[],
        changed_declared: &[
            // It notices an acknowledged write whose disks have all been destroyed.
            ("write_survives", VoidMoreOften),
            // A copy that a replica lacks, and the lack of a quorum, are overdue work. Without a
            // fault to explain it, the check is not reached.
            ("replicas_converge", VoidMoreOften),
            ("replicas_converge", Relaxed),
            ("quorum_answers", VoidMoreOften),
        ],
    },
];

impl Release {
    /// Tells whether the release had a lab.
    pub(crate) const fn has_lab(&self, lab: Lab) -> bool {
        (lab as usize) < self.labs
    }

    /// Tells whether the release had an assumption.
    pub(crate) const fn has_assumption(&self, assumption: Assumption) -> bool {
        (assumption as usize) < self.assumptions
    }

    /// Tells whether the release had a check.
    pub(crate) fn has_check(&self, check: Check) -> bool {
        self.protocols.iter().any(|&(first, checks, _)| is_among(check.number(), first, checks))
    }

    /// Tells whether the release had a planted bug.
    pub(crate) fn has_bug(&self, bug: AnyBug) -> bool {
        self.protocols.iter().any(|&(first, _, bugs)| is_among(bug.number(), first, bugs))
    }

    /// Lists how a check changed in a lab between this release and the next one.
    pub(crate) fn changes(&self, check: Check, lab: Lab) -> impl Iterator<Item = Change> {
        let typed = self.changed.iter().filter_map(move |&(changed, change, only_in)| {
            (changed == check && only_in.is_none_or(|only_in| only_in == lab)).then_some(change)
        });
        let declared = self.changed_declared.iter().filter(move |(name, _)| *name == check.name());
        typed.chain(declared.map(|(_, change)| *change))
    }
}

/// Tells whether `number` is one of the first `count` of the protocol that starts at `first`.
fn is_among(number: u16, first: u16, count: usize) -> bool {
    number.checked_sub(first).and_then(place).is_some_and(|place| place < count)
}
