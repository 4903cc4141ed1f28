//! The values that the servers choose.

use std::fmt;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Operation;

/// A position in the log, from 1. Each slot is one instance of the synod.
pub type Slot = u64;

/// A value that a user can propose in single decree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Letter {
    /// The value X.
    X,
    /// The value Y.
    Y,
    /// The value Z.
    Z,
}

impl Letter {
    /// Every letter, in order.
    pub const ALL: [Self; 3] = [Self::X, Self::Y, Self::Z];
    /// The name of each.
    pub const NAMES: [&str; 3] = ["X", "Y", "Z"];

    /// Returns its name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl Encode for Letter {
    fn encode(&self, digest: &mut Digest) {
        digest.word(*self as u64);
    }
}

/// A client's request to the store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    /// The client.
    pub client: NodeId,
    /// The client's number for it.
    pub number: u64,
    /// The operation.
    pub operation: Operation,
}

/// The value of a slot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// A user's value, in single decree.
    Letter(Letter),
    /// A command without effect, which fills a gap in the log.
    NoOp,
    /// A client's request.
    Request(Rc<Request>),
}

impl fmt::Display for Command {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Letter(letter) => formatter.write_str(letter.name()),
            Self::NoOp => formatter.write_str("no-op"),
            Self::Request(request) => request.operation.fmt(formatter),
        }
    }
}

impl Encode for Command {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Letter(letter) => letter.encode(digest),
            Self::NoOp => digest.word(3),
            Self::Request(request) => {
                digest.word(4 + u64::from(request.client.0));
                digest.word(request.number);
                request.operation.encode(digest);
            }
        }
    }
}
