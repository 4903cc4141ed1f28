//! The Paxos lab in the page.

use crate::labs::declared::dictionary::Dictionary;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["Paxos", "Paxos"],
    subject: ["Consensus with Paxos", "Konsensus dengan Paxos"],
    entries: &[],
};
