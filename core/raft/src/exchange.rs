//! The messages between a [client](super::client) of the key-value store and a server.
//!
//! Protocols other than Raft use them to offer the same store to the same clients.

use lockstep_kernel::digest::{Digest, Encode};

use super::message::Reply;
use super::store::{Answer, Operation};

/// A message between a client and a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Exchange {
    /// A client's request.
    Request {
        /// The client's number for the operation, from 1.
        request: u64,
        /// The number of the attempt, from 1.
        attempt: u32,
        /// The operation.
        operation: Operation,
    },
    /// A server's answer. The client takes [`Reply::NotLeader`] as a promise that this attempt will
    /// never take effect.
    Answer {
        /// The number of the request.
        request: u64,
        /// The number of the attempt.
        attempt: u32,
        /// The result or the refusal.
        reply: Reply<Answer>,
    },
}

impl Encode for Exchange {
    fn encode(&self, digest: &mut Digest) {
        let (Self::Request { request, attempt, .. } | Self::Answer { request, attempt, .. }) = self;
        digest.word(*request);
        digest.word((*attempt).into());
        match self {
            Self::Request { operation, .. } => operation.encode(digest),
            Self::Answer { reply: Reply::Applied(answer), .. } => answer.encode(digest),
            Self::Answer { reply: Reply::NotLeader(leader), .. } => {
                digest.word(leader.map_or(u64::MAX, |leader| leader.0.into()));
            }
        }
    }
}
