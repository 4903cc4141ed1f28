//! Old rules of the failure detectors, kept for saved runs: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// A node's generation was just its clock's time at startup. If the node restarted with its
    /// clock behind, the others dropped all its heartbeats as stale.
    GenerationByClock,
    /// The interval between jobs was measured with the wall clock, which can jump.
    LoadByClock,
    /// A node sent a raised incarnation before the number was on its disk. After a crash in
    /// between, it used the number again.
    NumberSentFirst,
    /// A full sync named the node from which its sender had heard a suspicion, instead of an
    /// accuser. Lifeguard counted that node as a further accuser, and shortened the suspicion.
    RelayerAccuses,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::GenerationByClock | Self::LoadByClock => 1,
            Self::NumberSentFirst => 2,
            Self::RelayerAccuses => 4,
        }
    }
}
