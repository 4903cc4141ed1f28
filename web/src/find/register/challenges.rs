//! The search terms of the code lab's challenges.

use lockstep_core::labs::code::Challenge;

use crate::words::{Text, text};

/// The terms that find every challenge.
pub(in crate::find) const TERMS: Text =
    // Translators: Search terms, separated by commas. Add or drop any.
    text!("challenge, implement", "tantangan, implementasi", context = "search terms");

/// Returns the terms that find a challenge besides its title and goal.
pub(in crate::find) const fn terms_of(challenge: Challenge) -> Text {
    match challenge {
        Challenge::Blank => Text::EMPTY,
        Challenge::Echo => text!("retry, retransmission", "kirim ulang", context = "search terms"),
        Challenge::ExactlyOnce => {
            text!("idempotent, deduplication", "idempoten, deduplikasi", context = "search terms")
        }
        Challenge::Broadcast => text!(
            "reliable broadcast, reliable multicast, gossip",
            "gosip, andal",
            context = "search terms"
        ),
        Challenge::CausalOrder => text!(
            "causal broadcast, causal multicast, vector clock",
            "jam vektor",
            context = "search terms"
        ),
        Challenge::Register => text!(
            "ABD, atomic register, linearizability, quorum",
            "kuorum",
            context = "search terms"
        ),
        Challenge::Election => {
            text!("leader election, Raft", "pemilihan leader", context = "search terms")
        }
        Challenge::Decision => text!("consensus, Paxos", "konsensus", context = "search terms"),
        Challenge::RaftStore => text!("log replication", "replikasi log", context = "search terms"),
    }
}
