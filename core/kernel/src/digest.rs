//! The digest of a run: a hash that tells whether two runs took the same steps.
//!
//! Every step is encoded as 64-bit words in a fixed order (time, kind, node, delivered message) and
//! folded into the digest. The encoding is explicit and never derived: Rust's `Hash` may change
//! between compiler versions, and changes to UI text or trace events must not invalidate saved
//! share links. For each word `w`:
//!
//! ```text
//! h ← (h xor w) × 9E3779B97F4A7C15 (mod 2⁶⁴);  h ← h xor (h >> 32)
//! ```
//!
//! The digest detects accidental differences and is not cryptographic. Collisions can be
//! constructed on purpose, but there is nothing to gain from one.

use std::convert::Infallible;

/// A running digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Digest(u64);

impl Default for Digest {
    fn default() -> Self {
        Self::new()
    }
}

impl Digest {
    /// Returns the digest of empty input.
    #[must_use]
    pub const fn new() -> Self {
        Self(0xCBF2_9CE4_8422_2325)
    }

    /// Folds one word in.
    #[inline]
    pub const fn word(&mut self, word: u64) {
        let hash = (self.0 ^ word).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        self.0 = hash ^ (hash >> 32);
    }

    /// Folds a string in: its length in bytes, then its bytes, eight per little-endian word.
    pub fn text(&mut self, text: &str) {
        self.word(text.len() as u64);
        for chunk in text.as_bytes().chunks(8) {
            let mut bytes = [0; 8];
            bytes[..chunk.len()].copy_from_slice(chunk);
            self.word(u64::from_le_bytes(bytes));
        }
    }

    /// Returns the digest so far.
    #[must_use]
    pub const fn value(self) -> u64 {
        self.0
    }
}

/// A value that can be folded into a digest, field by field, in an order that never changes.
///
/// To implement it, pass a distinct number for each enum variant to [`Digest::word`]. Then pass
/// each field to [`Digest::word`] or [`Digest::text`], with a list's length before its elements.
/// The [crate's example](crate#example) has an implementation.
///
/// Integers and `()` do not implement it: wrap them in a type of your own. A process without
/// operations uses [`Infallible`].
pub trait Encode {
    /// Folds this value in.
    fn encode(&self, digest: &mut Digest);
}

/// An uninhabited type has nothing to encode.
impl Encode for Infallible {
    fn encode(&self, _: &mut Digest) {
        match *self {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_definition_is_pinned() {
        // If this number changes, every published share link fails verification.
        let mut digest = Digest::new();
        digest.word(1);
        digest.word(2);
        digest.text("lockstep!");
        assert_eq!(digest.value(), 0x0B67_FE47_2FDD_6988);
    }

    #[test]
    fn texts_that_concatenate_alike_differ() {
        let of = |parts: &[&str]| {
            let mut digest = Digest::new();
            parts.iter().for_each(|part| digest.text(part));
            digest.value()
        };
        assert_ne!(of(&["ab", "c"]), of(&["a", "bc"]));
    }
}
