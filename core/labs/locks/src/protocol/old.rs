//! Former rules of the lock manager, kept for saved runs: see [`rules`](lockstep_kernel::rules).

use lockstep_kernel::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// A client sent its calls and its lease renewals to the server that it guessed was the leader.
    /// Whenever a request got no reply, or a refusal that named no leader, the guess moved to the
    /// next server. It did so even if another request had already moved it. For example, a call
    /// and a renewal both timed out at server 1. The call moved the guess to server 2, the leader,
    /// and the renewal then moved it on to server 3. This could repeat in every round.
    ServersPassedOver,
    /// The collector (the deadlock detector across tables) chose a different victim each time.
    /// Clients that ran into the same deadlock again could be aborted in turn for minutes before
    /// any of them finished.
    VictimsInTurn,
    /// A client that used several lock tables had a session with each, and one timer for renewing
    /// the leases of all these sessions. An answered renewal from any table restarted that timer.
    /// So frequent renewals with one table could delay the timer until the lease with another
    /// table expired.
    RenewalsPutOff,
    /// In the shop (the `system` lab), a client processes an order by taking a lock and writing to
    /// the vault (the fenced store). The vault accepts the lock's fencing token only after the Raft
    /// leader has reported that token to it. If the report was too late, as during a change of
    /// leader, the client abandoned the order instead of starting it again.
    UnheardOrdersGivenUp,
    /// The steps of an `extend` could end in `repeat`. The transaction then released its locks and
    /// started again, instead of staying open.
    ExtensionsRepeat,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::ServersPassedOver | Self::VictimsInTurn | Self::RenewalsPutOff => 1,
            Self::UnheardOrdersGivenUp => 2,
            Self::ExtensionsRepeat => 5,
        }
    }
}
