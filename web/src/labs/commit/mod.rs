//! The page of the commit lab.

use crate::labs::declared::dictionary::Dictionary;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["Commit", "Commit"],
    subject: ["Two-phase commit", "Two-phase commit"],
    entries: &[],
};
