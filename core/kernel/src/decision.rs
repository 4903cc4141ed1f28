//! Decisions that a reader makes for a node, whatever its protocol says.
//!
//! A [planted bug](super::planted) breaks a rule on every node until it is fixed. A decision breaks
//! it once, on one node, and the protocol then goes on from there.

use serde::{Deserialize, Serialize};
use strum::VariantArray;

use super::enums::{variant_name, variants};

/// A decision, which comes with a number: its *operand*. Links store the variant's index:
/// **variants are never reordered, new ones come at the end.**
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    VariantArray,
    strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum Decision {
    /// A leader commits its log up to the index that the operand gives.
    Commit,
    /// A follower accepts its leader's next message, and removes exactly the entries of the
    /// operand, in which bit 0 stands for index 1.
    Accept,
    /// A lock service grants the next request.
    Grant,
    /// A cache drops its copy of the first line.
    Invalid,
    /// A cache's copy of the first line becomes Shared. Its first word is the operand.
    Shared,
    /// The same, but the copy becomes Exclusive.
    Exclusive,
    /// The same, but the copy becomes Modified.
    Modified,
}

impl Decision {
    /// Every decision.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}
