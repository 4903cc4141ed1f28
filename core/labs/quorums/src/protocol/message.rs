//! The messages and trace events.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::Text;

use super::{Object, RequestId, Vector, Versions};

/// One attempt of a coordinator to serve a request. A reply names the round that it belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Round {
    /// The request.
    pub request: RequestId,
    /// A random number, so that replies to an attempt before a crash do not count for a later one.
    pub nonce: u64,
}

/// The contents of a `put`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Put {
    /// The value.
    pub value: Text,
    /// The version vector that the client has last read for the key.
    pub context: Vector,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the variants' comments explain their fields")]
pub enum Message {
    /// A client's request with this `number`: a `put`, or else a `get`.
    Request { number: u64, key: Text, put: Option<Put> },
    /// The coordinator's answer, with the `object` that was read or written.
    Answer { number: u64, object: Object },
    /// The coordinator asks for a server's copy of a key.
    Query { round: Round, key: Text },
    /// A server's copy.
    Reply { round: Round, object: Object },
    /// The coordinator asks a replica to merge an object, or a fallback to keep it as a hint for
    /// the replica `hint_for`.
    Store { round: Round, key: Text, object: Object, hint_for: Option<NodeId> },
    /// A server has the object, or a newer one, on disk.
    Stored { round: Round },
    /// A fallback passes a hint to its replica.
    Handoff { key: Text, object: Object },
    /// The replica has the hint, or something newer, on disk.
    HandedOff { key: Text, object: Object },
    /// All of a replica's copies.
    AntiEntropy(SharedMap<Text, Object>),
}

/// A trace event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// The coordinator asks the replicas for a key, in order to read it.
    ReadBegun(Text),
    /// The coordinator asks the replicas for a key, in order to find its highest version.
    VersionsQueried(Text),
    /// The coordinator has given a value the version with this text.
    VersionIssued(Versions, Text, String),
    /// The coordinator sends a repeated `put` with the version that it had before.
    PutResumed(NodeId),
    /// The coordinator has this many of the replies that it needs.
    ReplyCounted(u32, u32),
    /// The coordinator knows of this many of the holders that it needs.
    AckCounted(u32, u32),
    /// The coordinator writes the result of a read back, and waits.
    WriteBackBegun(Object),
    /// The coordinator answers a read, after replies from these servers.
    ReadAnswered(Object, NodeSet),
    /// The coordinator sends the result of an answered read to these replicas.
    RepairSent(NodeSet),
    /// The coordinator answers a write that these servers hold.
    WriteAnswered(NodeSet),
    /// The coordinator asks these silent replicas again.
    Repeated(NodeSet),
    /// The coordinator asks the second server in place of the first.
    FallbackAsked(NodeId, NodeId),
    /// A server has reported its copy.
    Replied(Object),
    /// A replica's copy of a key has changed to this.
    Merged(Text, Object),
    /// A replica keeps this copy, because it has received nothing newer.
    Kept(Object),
    /// A fallback keeps this hint for a replica.
    HintKept(NodeId, Object),
    /// A fallback has dropped a hint that this replica has acknowledged.
    HintDropped(NodeId),
    /// A server with an empty disk has taken a new identity.
    IdentityTaken,
    /// After this server's late reply to a read, the coordinator sends an object to these replicas.
    LateRepairSent(NodeId, Object, NodeSet),
    /// The coordinator gives up the request of this client.
    Abandoned(NodeId),
}

impl Encode for Round {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.request.client.0.into());
        digest.word(self.request.number);
        digest.word(self.nonce);
    }
}

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Request { number, key, put } => {
                digest.word(if put.is_some() { 1 } else { 2 });
                digest.word(*number);
                digest.text(key);
                if let Some(Put { value, context }) = put {
                    digest.text(value);
                    context.encode(digest);
                }
            }
            Self::Answer { number, object } => {
                digest.word(3);
                digest.word(*number);
                object.encode(digest);
            }
            Self::Query { round, key } => {
                digest.word(4);
                round.encode(digest);
                digest.text(key);
            }
            Self::Reply { round, object } => {
                digest.word(5);
                round.encode(digest);
                object.encode(digest);
            }
            Self::Store { round, key, object, hint_for } => {
                digest.word(6);
                round.encode(digest);
                digest.word(hint_for.map_or(u64::MAX, |replica| replica.0.into()));
                encode_copy(key, object, digest);
            }
            Self::Stored { round } => {
                digest.word(7);
                round.encode(digest);
            }
            Self::Handoff { key, object } => {
                digest.word(8);
                encode_copy(key, object, digest);
            }
            Self::HandedOff { key, object } => {
                digest.word(9);
                encode_copy(key, object, digest);
            }
            Self::AntiEntropy(copies) => {
                digest.word(10);
                copies.iter().for_each(|(key, object)| encode_copy(key, object, digest));
            }
        }
    }
}

fn encode_copy(key: &str, object: &Object, digest: &mut Digest) {
    digest.text(key);
    object.encode(digest);
}
