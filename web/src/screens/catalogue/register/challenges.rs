//! The search terms of the code lab's challenges.

use lockstep_core::labs::code::Challenge;

use crate::shared::words::{Text, text};

/// The terms that find every challenge.
pub(in crate::screens::catalogue) const TERMS: Text =
    // Translators: Search terms, separated by commas. Add or drop any.
    text!("challenge, implement", context = "search terms");

/// Returns the terms that find a challenge besides its title and goal.
pub(in crate::screens::catalogue) const fn terms_of(challenge: Challenge) -> Text {
    match challenge {
        Challenge::Blank => Text::EMPTY,
        Challenge::Echo => text!("retry, retransmission", context = "search terms"),
        Challenge::ExactlyOnce => {
            text!("idempotent, deduplication", context = "search terms")
        }
        Challenge::Broadcast => {
            text!("reliable broadcast, reliable multicast, gossip", context = "search terms")
        }
        Challenge::CausalOrder => {
            text!("causal broadcast, causal multicast, vector clock", context = "search terms")
        }
        Challenge::Register => {
            text!("ABD, atomic register, linearizability, quorum", context = "search terms")
        }
        Challenge::Election => {
            text!("leader election, Raft", context = "search terms")
        }
        Challenge::Decision => text!("consensus, Paxos", context = "search terms"),
        Challenge::RaftStore => text!("log replication", context = "search terms"),
    }
}
