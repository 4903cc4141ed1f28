//! Old Raft behaviour that saved runs still replay: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// A behaviour that has since been fixed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// A leader never lowered a follower's match index. A follower that had lost its disk refused
    /// the newest entries at every heartbeat, and stayed empty until another server became leader.
    LostLogsNotServed,
    /// If the leader task's timer fired early, the leader treated it as still running, so the
    /// task's work was never done.
    EarlyDutiesForgotten,
    /// A leader confirms that it still leads by counting replies to numbered rounds of messages.
    /// Under this rule, it also counted refusals of messages that it had sent in an earlier term.
    /// Round numbers restart in each term, so a refusal of the old round 5 could confirm the new
    /// round 5. The leader could then serve stale reads.
    OldRoundsCount,
    /// A server that may not campaign, such as a removed one, named its last leader to clients for
    /// ever. A client could go back and forth between the two, and never reach the new leader.
    SilentLeaderKept,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::LostLogsNotServed | Self::EarlyDutiesForgotten | Self::OldRoundsCount => 1,
            Self::SilentLeaderKept => 5,
        }
    }
}
