//! The page of the lab for users' own code.

use crate::labs::declared::dictionary::Dictionary;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["Your code", "Kode Anda"],
    subject: ["Your own protocol in JavaScript", "Protokol Anda sendiri dalam JavaScript"],
    entries: &[],
};
