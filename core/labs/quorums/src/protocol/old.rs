//! Rules of the quorums lab that have changed: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OldRule {
    /// A reply that came after a read's quorum was dropped. So reads with R = 1 repaired nothing,
    /// and no read repaired a far replica.
    LateRepliesDropped,
    /// A coordinator repeated a request forever, although its client had given up. A put could get
    /// its version minutes later, above its client's later writes.
    CoordinatorNeverGivesUp,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::LateRepliesDropped | Self::CoordinatorNeverGivesUp => 4,
        }
    }
}
