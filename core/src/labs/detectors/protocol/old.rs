//! Rules of failure detectors that have changed since: see [`rules`](crate::sim::rules).

use crate::sim::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// A node's generation was what its clock showed when it started. A node that came back with
    /// its clock behind was taken for one that is long gone, for as long as it ran.
    GenerationByClock,
    /// The time from one job to the next was measured with the clock that may jump.
    LoadByClock,
    /// A node sent a raised incarnation before the number was on its disk. After a crash in
    /// between, it used the number again.
    NumberSentFirst,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::GenerationByClock | Self::LoadByClock => 1,
            Self::NumberSentFirst => 2,
        }
    }
}
