//! The path of a write: where the time between a client's request and its answer went.

use crate::lab::view::MessageKind;
use crate::lab::{NodeName, Session};

/// The part that a leg plays in a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LegKind {
    /// The client's request on its way to the leader.
    Request,
    /// A message from the leader to another server, such as the entry for a follower.
    Replicate,
    /// A later message between servers, such as the reply that completes the majority.
    Acknowledge,
    /// The answer on its way to the client.
    Answer,
    /// A message of an earlier attempt, such as a request to a follower and its redirect.
    Detour,
    /// A wait for a node's disk.
    Sync,
    /// Any other wait on one node, such as for a timeout.
    Wait,
}

/// One stretch of a write's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leg {
    /// The sender, or the node that waits.
    pub from: NodeName,
    /// The receiver, or the node that waits.
    pub to: NodeName,
    /// The leg's part in the write.
    pub kind: LegKind,
    /// The kind of the message; `None` for a wait.
    pub message: Option<MessageKind>,
    /// The time at which the leg began, in microseconds.
    pub begun_us: u64,
    /// The leg's duration, in microseconds.
    pub duration_us: u64,
}

/// A write's latency in three parts, which add up to it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Breakdown {
    /// The time from the client to the leader and back, in microseconds.
    pub client_to_leader_us: u64,
    /// The time from the leader to a majority and back, in microseconds.
    pub leader_to_majority_us: u64,
    /// The time of disk syncs, detours and waits, in microseconds.
    pub other_us: u64,
}

impl Breakdown {
    /// Returns the latency, in microseconds.
    #[must_use]
    pub const fn total_us(&self) -> u64 {
        self.client_to_leader_us + self.leader_to_majority_us + self.other_us
    }
}

/// The chain of messages and waits that led from a write's request to its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WritePath {
    /// The client.
    pub client: NodeName,
    /// The server that took the request which succeeded.
    pub leader: NodeName,
    /// The time at which the client began the write, in microseconds.
    pub begun_us: u64,
    /// The time at which the client got the answer, in microseconds.
    pub answered_us: u64,
    /// The legs in order. Each begins when the previous one ends.
    pub legs: Vec<Leg>,
}

impl WritePath {
    /// Returns the path of the last write that was answered up to the cursor, of `client` or of any
    /// client. Returns `None` if there is none, or the lab has no key-value store.
    ///
    /// This replays the steps of the write, so keep the result until another write is answered.
    #[must_use]
    pub fn latest(session: &Session, client: Option<NodeName>) -> Option<Self> {
        todo!()
    }

    /// Returns the path of the write that `client` began at `begun_us`, if it was answered up to the
    /// cursor.
    #[must_use]
    pub fn of(session: &Session, client: NodeName, begun_us: u64) -> Option<Self> {
        todo!()
    }

    /// Sums the legs by their kinds.
    #[must_use]
    pub fn breakdown(&self) -> Breakdown {
        todo!()
    }
}
