//! The words of the Paxos lab.

use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::labs::paxos::checks::CHECKS;
use crate::labs::paxos::harm::HARMS;
use crate::labs::paxos::rules::RULES;
use crate::labs::paxos::sentences::SENTENCES;
use crate::shared::words::text;

const COUNT: usize = TERMS.len() + CHECKS.len() + HARMS.len() + RULES.len() + SENTENCES.len();

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Paxos"),
    subject: text!("Paxos and Multi-Paxos"),
    entries: &joined::<COUNT>(&[TERMS, CHECKS, HARMS, RULES, SENTENCES]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States.
    entry("idle", text!("acceptor")),
    entry("preparing", text!("phase 1")),
    entry("leading", text!("phase 2")),
    entry("waiting", text!("waiting", context = "a proposer backs off")),
    entry("learning_only", text!("learner")),
    // Messages and requests.
    entry("prepare", text!("prepare")),
    entry("promise", text!("promise")),
    entry("accept", text!("accept")),
    entry("accepted", text!("accepted")),
    entry("nack", text!("nack")),
    entry("chosen", text!("chosen")),
    entry("fetch", text!("fetch")),
    entry("propose", text!("propose")),
    // A write on the map. The quorum of phase 2 need not be a majority.
    entry("write among servers", text!("to a quorum and back")).about(text!("to quorum")),
    // Fields, facts and their values.
    entry("promised", text!("promised ballot")),
    entry("voted", text!("last vote")),
    entry("voted_in", text!("ballot of that vote")),
    entry("learned", text!("learned value")),
    entry("wants", text!("wants to propose")),
    entry("ballot", text!("own ballot")),
    entry("round", text!("promised round")),
    entry("entries", text!("last slot")),
    entry("applied", text!("applied slots")),
    entry("value", text!("value")),
    entry("leader", text!("leader")),
    entry("ballots", text!("ballots begun")),
    entry("proposals", text!("ballots in phase 2")),
    entry("informed", text!("servers that have learned")),
    entry("chosen_values", text!("most values in one slot")),
    entry("log_length", text!("slots chosen without a gap")),
    entry("X", text!("X")),
    entry("Y", text!("Y")),
    entry("Z", text!("Z")),
    entry("none", text!("none")),
    entry("several", text!("several")),
    entry("command", text!("a command")),
    entry("no-op", text!("a no-op")),
    // Parameters and settings.
    entry("log", text!("Multi-Paxos")).about(text!(
        "On: the servers choose a log of clients' commands. Off: they choose a single value."
    )),
    entry("phase1_quorum", text!("Phase 1 quorum"))
        .about(text!("The promises that a proposer needs.")),
    entry("phase2_quorum", text!("Phase 2 quorum")).about(text!(
        "The votes that choose a value. Paxos is safe only if the two quorums add up to more \
         than the servers."
    )),
    entry("ballot_timeout", text!("Ballot timeout"))
        .about(text!("A server begins a new ballot after this time without progress.")),
    entry("heartbeat", text!("heartbeat"))
        .about(text!("The interval between the heartbeats of a Multi-Paxos leader.")),
    entry("backoff", text!("Backoff")).about(text!(
        "An overtaken proposer waits for a random time. Without it, two can duel forever."
    )),
    entry("slot_window", text!("Slot window (α)")).about(text!(
        "The slots that a leader may have open at once. More are faster, but can leave gaps."
    )),
];
