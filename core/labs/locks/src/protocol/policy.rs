//! Deadlock policies.
//!
//! *Detection* lets every transaction wait, searches for cycles, and aborts a victim on each cycle.
//! *Prevention* never lets a cycle form: either the ages of two transactions decide whether one may
//! wait for the other (Rosenkrantz, Stearns and Lewis, "System Level Concurrency Control for
//! Distributed Database Systems", 1978), or no transaction may wait. A *timeout* limits every wait,
//! and so ends a deadlock without finding it.

use lockstep_kernel::enums::{variant_name, variants};
use strum::VariantArray;

/// The deadlock policy.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    VariantArray,
    strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum Policy {
    /// The leader searches for cycles and breaks them.
    #[default]
    Detect,
    /// Wait-die: an older requester waits, and a younger one is aborted.
    WaitDie,
    /// Wound-wait: an older requester aborts its younger blockers, and a younger one waits.
    WoundWait,
    /// A transaction that would have to wait is aborted.
    NoWait,
    /// A transaction that waits longer than the `longest_wait` setting is aborted.
    TimeOut,
}

impl Policy {
    /// Every policy, in the order of its number.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the name used in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// The rule that chooses the victim of a deadlock. In a tie, the younger transaction is aborted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Victim {
    /// The transaction that began last.
    #[default]
    Youngest,
    /// The transaction that began first.
    Oldest,
    /// The transaction that holds the fewest locks.
    FewestLocks,
    /// The transaction that has worked for the shortest time.
    LeastWork,
}

impl Victim {
    /// Every choice, in the order of its number.
    pub const ALL: [Self; 4] = [Self::Youngest, Self::Oldest, Self::FewestLocks, Self::LeastWork];

    /// Returns the name used in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Youngest => "youngest",
            Self::Oldest => "oldest",
            Self::FewestLocks => "fewest_locks",
            Self::LeastWork => "least_work",
        }
    }
}
