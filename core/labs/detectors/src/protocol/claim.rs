//! SWIM's claims about a node, and the order in which they override each other.
//!
//! Each node has an *incarnation number*, which only that node increments. Of two claims about a
//! node, the one with the higher incarnation wins. At equal incarnations, failed overrides suspect,
//! and suspect overrides alive. For example, "suspect at 3" overrides "alive at 3", so the suspect
//! must announce "alive at 4" to refute it.
//!
//! Nodes that have received the same claims therefore agree, whatever the order of arrival.
//!
//! This is the rule of the memberlist library. In the paper (SWIM §4.2), the claim that a node has
//! failed (*Confirm*) overrides every other, whatever its incarnation, so it can never be refuted.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;

use super::opinion::MemberState;

/// A claim about a node's state. The greater of two claims wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Claim {
    /// The node's incarnation number.
    pub incarnation: u32,
    /// The claimed state.
    pub opinion: MemberState,
}

impl Claim {
    /// Returns the claim that a node is alive in `incarnation`.
    #[must_use]
    pub const fn alive(incarnation: u32) -> Self {
        Self { incarnation, opinion: MemberState::Alive }
    }
}

/// A membership update: a claim about a node that spreads by gossip.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumour {
    /// The node that the claim is about.
    pub about: NodeId,
    /// The claim.
    pub claim: Claim,
    /// The node that made the claim. In a full sync, that holds only for a suspicion; other claims
    /// name the node from which the sender heard them.
    pub from: NodeId,
}

impl Encode for Rumour {
    fn encode(&self, digest: &mut Digest) {
        let Self { about, claim: Claim { incarnation, opinion }, from } = *self;
        let nodes = u64::from(about.0) << 8 | u64::from(from.0);
        digest.word(u64::from(incarnation) << 32 | nodes << 8 | opinion as u64);
    }
}
