//! The messages of the coherence protocol.
//!
//! A line's *home* tracks which caches have a copy: either any number of *sharers*, or one *owner*.
//! All messages caused by one request carry the same [`Transaction`]. It lets a user trace a write
//! from its request to the last acknowledgement, and lets nodes recognize stale replies after a
//! failure.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;

use super::address::{Line, Words};
pub use lockstep_kernel::transaction::Transaction;

/// A cache's request to a home or the bus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    /// A request for a shared copy, to read.
    GetS,
    /// A request for the only copy, to write.
    GetM,
    /// The eviction of a shared copy.
    PutS,
    /// The eviction of an exclusive copy. Memory is up to date.
    PutE,
    /// The eviction of a modified copy, with its data.
    PutM(Words),
}

/// The body of a coherence message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Body {
    /// A cache's request.
    Request(Request),
    /// Home to owner: send your data to the requester, which wants to read, and to the home.
    ForwardGetS,
    /// Home to owner: give the requester your copy.
    ForwardGetM,
    /// Home to a sharer: drop your copy, and tell the requester.
    Invalidate,
    /// Home to cache: your eviction is complete.
    PutAck,
    /// The line's data: from the home or the owner to the requester, or from the previous owner to
    /// the home.
    Data {
        /// The contents of the line.
        words: Words,
        /// The number of acknowledgements that the requester must wait for.
        acks: u8,
    },
    /// Home to requester: the data of a line that no other cache has.
    ExclusiveData {
        /// The contents of the line.
        words: Words,
    },
    /// A sharer to the requester: my copy is gone.
    InvalidateAck,
    /// Bus to the other caches: a request to snoop.
    Snoop(Request),
    /// Cache to bus: the reply to a snooped request.
    Snooped {
        /// Whether the cache keeps a shared copy if the request is a read.
        shares: bool,
        /// The cache's data, if it was the owner.
        words: Option<Words>,
    },
    /// Requester to home, with leases: my request has been served with this data.
    Done {
        /// The contents of the line when the request was served.
        words: Words,
    },
    /// Home to requester: the contents of memory, sent in place of a failed owner's data.
    RecoveredData {
        /// The contents of the line.
        words: Words,
    },
    /// Home to requester: an acknowledgement on behalf of a sharer whose copy is gone.
    RecoveredAck {
        /// The sharer.
        sharer: NodeId,
    },
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A message about a line.
    Coherence {
        /// The line.
        line: Line,
        /// The transaction that the message belongs to.
        transaction: Transaction,
        /// The session between the cache and the home; 0 between caches.
        session: u32,
        /// The body.
        what: Body,
    },
    /// Cache to home: renew my lease. A new session number begins a session.
    Renew {
        /// The session.
        session: u32,
        /// The time of sending, in microseconds of the cache's clock.
        sent_us: u64,
    },
    /// Home to cache: the lease is renewed, counted from `sent_us`.
    Renewed {
        /// The session.
        session: u32,
        /// The time at which the cache sent its request, in microseconds of its own clock.
        sent_us: u64,
    },
    /// Home to cache: this shard (a group of lines) has moved to me.
    Assigned {
        /// The shard.
        shard: u8,
        /// The number of times that it has moved.
        epoch: u32,
    },
}

impl Message {
    /// Returns the body, if this message is about `line`.
    #[must_use]
    pub fn about(&self, line: Line) -> Option<&Body> {
        match self {
            Self::Coherence { line: other, what, .. } if *other == line => Some(what),
            _ => None,
        }
    }
}

impl Body {
    /// Returns the message's display name.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Request(request) | Self::Snoop(request) => request.name(),
            Self::ForwardGetS => "Fwd-GetS",
            Self::ForwardGetM => "Fwd-GetM",
            Self::Invalidate => "Inv",
            Self::PutAck => "Put-Ack",
            Self::Data { .. } => "Data",
            Self::ExclusiveData { .. } => "Exclusive data",
            Self::InvalidateAck => "Inv-Ack",
            Self::Snooped { .. } => "Snooped",
            Self::Done { .. } => "Done",
            Self::RecoveredData { .. } => "Recovered data",
            Self::RecoveredAck { .. } => "Recovered ack",
        }
    }

    /// Returns the data that the message carries, if any.
    #[must_use]
    pub const fn words(&self) -> Option<Words> {
        match self {
            Self::Request(Request::PutM(words))
            | Self::Snoop(Request::PutM(words))
            | Self::Data { words, .. }
            | Self::ExclusiveData { words }
            | Self::Done { words }
            | Self::RecoveredData { words } => Some(*words),
            Self::Snooped { words, .. } => *words,
            Self::Request(_)
            | Self::Snoop(_)
            | Self::ForwardGetS
            | Self::ForwardGetM
            | Self::Invalidate
            | Self::PutAck
            | Self::InvalidateAck
            | Self::RecoveredAck { .. } => None,
        }
    }

    /// Returns the message's number in digests. Numbers are never reused.
    const fn number(&self) -> u64 {
        match self {
            Self::Request(request) => request.number(),
            Self::ForwardGetS => 6,
            Self::ForwardGetM => 7,
            Self::Invalidate => 8,
            Self::PutAck => 9,
            Self::Data { .. } => 10,
            Self::ExclusiveData { .. } => 11,
            Self::InvalidateAck => 12,
            Self::Snooped { .. } => 13,
            Self::Done { .. } => 14,
            Self::RecoveredData { .. } => 15,
            Self::RecoveredAck { .. } => 16,
            Self::Snoop(request) => 16 + request.number(),
        }
    }
}

impl Request {
    /// Returns the request's display name.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::GetS => "GetS",
            Self::GetM => "GetM",
            Self::PutS => "PutS",
            Self::PutE => "PutE",
            Self::PutM(_) => "PutM",
        }
    }

    /// Tells whether the request evicts a copy.
    #[must_use]
    pub const fn is_put(&self) -> bool {
        matches!(self, Self::PutS | Self::PutE | Self::PutM(_))
    }

    const fn number(&self) -> u64 {
        match self {
            Self::GetS => 1,
            Self::GetM => 2,
            Self::PutS => 3,
            Self::PutE => 4,
            Self::PutM(_) => 5,
        }
    }
}

impl Encode for Body {
    fn encode(&self, digest: &mut Digest) {
        let aside = match self {
            Self::Data { acks, .. } => u64::from(*acks),
            Self::Snooped { shares, words } => u64::from(*shares) | u64::from(words.is_some()) << 1,
            Self::RecoveredAck { sharer } => u64::from(sharer.0),
            _ => 0,
        };
        digest.word(self.number() | aside << 8);
        self.words().iter().for_each(|words| words.encode(digest));
    }
}

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Coherence { line, transaction, session, what } => {
                digest.word(1 | u64::from(line.0) << 8 | u64::from(*session) << 32);
                transaction.encode(digest);
                what.encode(digest);
            }
            Self::Renew { session, sent_us } => {
                digest.word(2 | u64::from(*session) << 32);
                digest.word(*sent_us);
            }
            Self::Renewed { session, sent_us } => {
                digest.word(3 | u64::from(*session) << 32);
                digest.word(*sent_us);
            }
            // `Packet`'s encoding uses the tags 4 to 6.
            Self::Assigned { shard, epoch } => {
                digest.word(7 | u64::from(*shard) << 8 | u64::from(*epoch) << 32);
            }
        }
    }
}
