//! Rules of Paxos that have changed: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OldRule {
    /// A candidate began its next ballot after the same wait, however slow its messages or its disk
    /// were. One far or slow server then preempted every leader, forever.
    WaitNeverGrows,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::WaitNeverGrows => 3,
        }
    }
}
