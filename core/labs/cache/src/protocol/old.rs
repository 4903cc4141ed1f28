//! Former rules of the cache, kept so that saved runs replay unchanged: see
//! [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// In the `system` lab, each home kept its own memory and never moved. A line could not be read
    /// while its home's machine was down, and caches dropped what they had written to it.
    HomesNeverMove,
    /// Leases and timers used the wall clock. A cache whose clock was set back renewed no lease
    /// until the clock had caught up, and went on using copies that its home had given away.
    JumpsFollowed,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::HomesNeverMove => 2,
            Self::JumpsFollowed => 5,
        }
    }
}
