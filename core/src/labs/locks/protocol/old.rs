//! Rules of the lock manager that have changed since: see [`rules`](crate::sim::rules).

use crate::sim::rules::Old;

/// An old rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// A client turned to the next server whenever its call or its renewal had failed, also from a
    /// server to which the other had turned meanwhile. The two could pass over the leader in every
    /// round, or leave it for a server that is down.
    ServersPassedOver,
    /// The collector chose another victim each time. Clients that met in the same deadlock again
    /// could all be aborted in turn, for minutes, before any of them had finished.
    VictimsInTurn,
    /// Each renewal with one table put off the next with all of them. A client that reminded one
    /// table again and again lost its session with the other.
    RenewalsPutOff,
    /// A client gave an order up if the vault had not heard of its token for a short while, as
    /// happens during a change of leader.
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
