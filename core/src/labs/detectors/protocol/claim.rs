//! What is said of a node in SWIM, and which of two words counts.
//!
//! A node numbers its lives and its objections by an *incarnation*, which only itself raises. Of
//! two words about a node the one with the higher incarnation counts; with the same one the worse
//! word counts. So everybody who has heard the same words thinks the same, in whatever order they
//! came, and a suspect can object only by a higher incarnation.
//!
//! This is memberlist's rule. In the paper (SWIM §4.2) *Confirm*, the word that a node has failed,
//! overrides every other one, whatever its incarnation, so such a node can never object.

use super::opinion::Opinion;
use crate::sim::digest::{Digest, Encode};
use crate::sim::process::NodeId;

/// What is said of a node. The greater of two claims counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Claim {
    /// The incarnation of the node that it is about.
    pub incarnation: u32,
    /// What the node is said to be.
    pub opinion: Opinion,
}

impl Claim {
    /// That a node is alive.
    #[must_use]
    pub const fn alive(incarnation: u32) -> Self {
        Self { incarnation, opinion: Opinion::Alive }
    }
}

/// A claim about a node, on its way from mouth to mouth.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumour {
    /// The node.
    pub about: NodeId,
    /// What is said of it.
    pub claim: Claim,
    /// Who said it first.
    pub from: NodeId,
}

impl Encode for Rumour {
    fn encode(&self, digest: &mut Digest) {
        let Self { about, claim: Claim { incarnation, opinion }, from } = *self;
        let nodes = u64::from(about.0) << 8 | u64::from(from.0);
        digest.word(u64::from(incarnation) << 32 | nodes << 8 | opinion as u64);
    }
}
