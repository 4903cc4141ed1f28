//! The statements that clients and replicas make.
//!
//! A vote holds its request where the paper's holds the request's digest. Clones share the request,
//! so this costs no more.

use std::fmt;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::{Answer, Operation};

use super::Signed;

/// A view, from 0. Each has one primary.
pub type View = u64;
/// A sequence number, from 1: a position in the order of execution.
pub type Number = u64;

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The client.
    pub client: NodeId,
    /// The client's number for the request, from 1.
    pub timestamp: u64,
    /// The operation.
    pub operation: Operation,
}

/// The content of a sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// The null request, which has no effect.
    Null,
    /// A client's request.
    Request(Signed<Request>),
}

/// A replica's result for a request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The replica's view, from which the client learns the primary.
    pub view: View,
    /// The timestamp of the request.
    pub timestamp: u64,
    /// The result.
    pub answer: Answer,
    /// For a fast read, the last number that the replica had executed.
    pub read_at: Option<Number>,
}

/// The assignment of a number to a command in a view. All three phases vote on one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The view.
    pub view: View,
    /// The sequence number.
    pub number: Number,
    /// The command.
    pub command: Command,
}

/// The digest of the state after a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Checkpoint {
    /// The last executed number.
    pub number: Number,
    /// The digest.
    pub digest: u64,
}

/// A replica's word that it has left all views before `view`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    /// The replica.
    pub author: NodeId,
    /// The view that it wants.
    pub view: View,
    /// The certificate of its stable checkpoint.
    pub stable: Signed<Checkpoint>,
    /// Its latest prepared certificate for each number above the checkpoint.
    pub prepared: Vec<Signed<Vote>>,
}

/// A primary's first message in its view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    /// The view.
    pub view: View,
    /// The view changes of a quorum.
    pub view_changes: Vec<Signed<ViewChange>>,
    /// Their highest stable checkpoint: the paper's min-s.
    pub stable: Number,
    /// The commands of the following numbers: the paper's set O.
    pub commands: Vec<Command>,
}

/// The progress of a replica that is waiting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Status {
    /// The view that it is in, or is waiting for.
    pub view: View,
    /// Whether it is waiting for that view.
    pub is_changing: bool,
    /// Its last executed number.
    pub executed: Number,
    /// The number of its stable checkpoint.
    pub stable: Number,
}

impl Signed<Request> {
    /// Tells whether the request has its client's signature.
    #[must_use]
    pub fn is_genuine(&self) -> bool {
        self.is_by(self.client)
    }
}

impl NewView {
    /// Returns the last number that the message assigns: the paper's max-s.
    #[must_use]
    pub const fn last(&self) -> Number {
        self.stable + self.commands.len() as u64
    }
}

impl fmt::Display for Command {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => formatter.write_str("null"),
            Self::Request(request) => request.operation.fmt(formatter),
        }
    }
}

impl Encode for Request {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.timestamp);
        self.operation.encode(digest);
    }
}

impl Encode for Command {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Null => digest.word(u64::MAX),
            Self::Request(request) => request.encode(digest),
        }
    }
}

impl Encode for Vote {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.view);
        digest.word(self.number);
        self.command.encode(digest);
    }
}

impl Encode for Checkpoint {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.number);
        digest.word(self.digest);
    }
}

impl Encode for ViewChange {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.view);
        self.stable.encode(digest);
        self.prepared.iter().for_each(|certificate| certificate.encode(digest));
    }
}

impl Encode for NewView {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.view);
        self.view_changes.iter().for_each(|view_change| view_change.encode(digest));
        self.commands.iter().for_each(|command| command.encode(digest));
    }
}
