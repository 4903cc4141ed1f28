//! Rules of PBFT that have changed: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OldRule {
    /// A replica that had crashed while it entered a view never accepted the remaining commands of
    /// the new-view message. If its votes were needed, an honest primary had to be replaced.
    ViewHalfEntered,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::ViewHalfEntered => 3,
        }
    }
}
