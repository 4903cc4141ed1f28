//! Rules of the whole system that have changed: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// No server relayed messages around a cut network link. The node `store` moves work away from
    /// failed servers, but a single cut link does not look like a failure to it. So the orders that
    /// needed the link waited until it healed.
    NoDetours,
    /// No order had a deadline after a change to the network, a clock, a disk or a setting, even
    /// once that was undone. Nothing checked that the shop recovers.
    DeadlinesEndForGood,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::NoDetours => 3,
            Self::DeadlinesEndForGood => 5,
        }
    }
}
