//! Former rules of the lock manager, kept for saved runs: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// A client's calls and renewals share one guess of the leader. Each failure moved that guess
    /// to the next server, even if it had already moved since the request was sent. So a failed
    /// call and a failed renewal together could skip the leader in every round, or leave the leader
    /// for a crashed server.
    ServersPassedOver,
    /// The collector (the deadlock detector across tables) chose a different victim each time.
    /// Clients that ran into the same deadlock again could be aborted in turn for minutes before
    /// any of them finished.
    VictimsInTurn,
    /// A renewal with one table postponed the next renewal with all tables. A client that kept
    /// renewing with one table lost its session with the other.
    RenewalsPutOff,
    /// A client abandoned a shop's order if the vault (the fenced store) did not learn the client's
    /// token soon enough. That happens during a change of leader.
    UnheardOrdersGivenUp,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::ServersPassedOver | Self::VictimsInTurn | Self::RenewalsPutOff => 1,
            Self::UnheardOrdersGivenUp => 2,
        }
    }
}
