//! Messages of a cache whose homes share their nodes with caches.
//!
//! The kernel knows only the node. So such a message says at each end which of the two is meant.

use crate::lab::machine::Payload;
use crate::labs::cache::protocol::node::Packet;
use crate::sim::digest::{Digest, Encode};

/// A message from or to a home that shares its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Seated {
    /// Whether the home on the sending node has sent it.
    pub from_home: bool,
    /// Whether it is for the home on the receiving node.
    pub to_home: bool,
    /// What it says.
    pub packet: Packet,
}

impl Encode for Seated {
    fn encode(&self, digest: &mut Digest) {
        digest.word(u64::from(self.from_home) << 8 | u64::from(self.to_home));
        self.packet.encode(digest);
    }
}

impl Payload {
    /// What it says, if it is of the cache.
    #[must_use]
    pub const fn cache_packet(&self) -> Option<&Packet> {
        match self {
            Self::Cache(packet) => Some(packet),
            Self::Seated(seated) => Some(&seated.packet),
            _ => None,
        }
    }
}
