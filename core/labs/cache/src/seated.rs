//! Messages for a cache whose homes share their nodes with caches.
//!
//! The kernel addresses only nodes, so such a message says for each end whether it means the cache
//! or the home.

use lockstep_framework::lab::machine::Payload;
use lockstep_kernel::digest::{Digest, Encode};

use crate::protocol::node::Packet;

/// A message from or to a home that shares its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Seated {
    /// Whether the sender is the home on the sending node.
    pub from_home: bool,
    /// Whether the receiver is the home on the receiving node.
    pub to_home: bool,
    /// The contents.
    pub packet: Packet,
}

impl Encode for Seated {
    fn encode(&self, digest: &mut Digest) {
        digest.word(u64::from(self.from_home) << 8 | u64::from(self.to_home));
        self.packet.encode(digest);
    }
}

/// The lab's methods for a `Payload`.
#[easy_ext::ext(PayloadExt)]
pub impl Payload {
    /// Returns the cache protocol's packet, if the payload holds one.
    fn cache_packet(&self) -> Option<&Packet> {
        self.get().or_else(|| self.get().map(|seated: &Seated| &seated.packet))
    }
}
