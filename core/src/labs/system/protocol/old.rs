//! Rules of the whole system that have changed: see [`rules`](crate::sim::rules).

use crate::sim::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// No machine forwarded the connections of other nodes. The store sees no fault in one cut
    /// link, so it moved nothing, and the orders that needed the link waited until it healed.
    NoDetours,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::NoDetours => 3,
        }
    }
}
