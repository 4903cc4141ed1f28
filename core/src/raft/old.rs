//! Rules of Raft that have changed since: see [`rules`](crate::sim::rules).

use crate::sim::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// What a follower had once confirmed counted as stored for good. One that had lost its disk
    /// was offered the newest entries with each heartbeat, refused them, and stayed empty until
    /// another server led.
    LostLogsNotServed,
    /// A leader whose timer for its machine's duties ran out early took it for running still: the
    /// duty was never done.
    EarlyDutiesForgotten,
    /// A leader took the refusal of a message of its earlier term for an answer to the round that
    /// this named. Rounds are numbered anew in each term, so it could serve reads without having
    /// asked anybody.
    OldRoundsCount,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::LostLogsNotServed | Self::EarlyDutiesForgotten | Self::OldRoundsCount => 1,
        }
    }
}
