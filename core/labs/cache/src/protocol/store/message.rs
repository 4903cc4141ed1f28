//! Messages to and from the store.
//!
//! They bypass the link layer, which orders and retransmits other messages. Each carries a whole
//! state, not a change, so losing, duplicating or reordering one does no harm.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;

use crate::protocol::address::{Line, Words};
use crate::protocol::assignment::Assignment;

/// A cache that may hold newer data for a line than memory does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Holder {
    /// The cache.
    pub cache: NodeId,
    /// The session with the line's home in which the cache got its copy.
    pub session: u32,
}

/// The durable state of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SavedLine {
    /// The line.
    pub line: Line,
    /// The epoch of the line's shard: the number of times that the shard has moved.
    pub epoch: u32,
    /// The contents of memory.
    pub words: Words,
    /// The caches that may have newer data than `words`. Usually that is just the owner. During a
    /// transfer between two caches, the first is the receiver and the second is the sender.
    pub holders: [Option<Holder>; 2],
}

/// The identity of a home's request, which the store repeats in its reply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stamp {
    /// The number of times that the home has started.
    pub incarnation: u32,
    /// The version of the home's lines. It is 0 when the home starts, and rises with each change.
    pub version: u64,
    /// The time of sending, on the home's steady (monotonic) clock.
    pub sent_us: u64,
}

/// A message to or from the store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum StoreMessage {
    /// Home to store: renew my lease, and save these lines.
    Save {
        /// The identity of this request.
        stamp: Stamp,
        /// The assignment as the home knows it.
        assignment: Assignment,
        /// All lines of the home; empty if the store has confirmed this version.
        lines: Vec<SavedLine>,
    },
    /// Store to home: the lease is renewed, and the lines are saved.
    Saved {
        /// The request that this answers.
        stamp: Stamp,
        /// The current assignment.
        assignment: Assignment,
        /// The lines that the home is to take over.
        lines: Vec<SavedLine>,
    },
    /// Cache to store: my session has ended, and this was my copy.
    Return {
        /// The home of the session.
        home: NodeId,
        /// The session.
        session: u32,
        /// The line.
        line: Line,
        /// The contents of the copy.
        words: Words,
    },
}

impl StoreMessage {
    /// Returns the message's name in results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Save { .. } => "Save",
            Self::Saved { .. } => "Saved",
            Self::Return { .. } => "Return",
        }
    }

    /// Tells whether the message only renews a home's lease.
    #[must_use]
    pub const fn is_renewal(&self) -> bool {
        matches!(self, Self::Save { lines, .. } | Self::Saved { lines, .. } if lines.is_empty())
    }
}

impl Encode for StoreMessage {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Save { stamp, lines, .. } | Self::Saved { stamp, lines, .. } => {
                let kind = u64::from(matches!(self, Self::Saved { .. }));
                digest.word(kind | u64::from(stamp.incarnation) << 32);
                digest.word(stamp.version);
                for saved in lines {
                    digest.word(u64::from(saved.line.0) | u64::from(saved.epoch) << 32);
                    saved.words.encode(digest);
                }
            }
            Self::Return { session, line, words, .. } => {
                digest.word(2 | u64::from(line.0) << 8 | u64::from(*session) << 32);
                words.encode(digest);
            }
        }
    }
}
