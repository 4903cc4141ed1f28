//! Rules of the whole system that have changed: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// No server relayed messages around a cut network link. The node `store` moves work away from
    /// failed servers, but a single cut link does not look like a failure to it. So the orders that
    /// needed the link waited until it healed.
    NoDetours,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::NoDetours => 3,
        }
    }
}
