//! The words of the quorums lab.

use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::labs::quorums::checks::CHECKS;
use crate::labs::quorums::harm::HARMS;
use crate::labs::quorums::rules::RULES;
use crate::labs::quorums::sentences::SENTENCES;
use crate::shared::words::text;

const COUNT: usize = TERMS.len() + CHECKS.len() + HARMS.len() + RULES.len() + SENTENCES.len();

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Quorums"),
    subject: text!("Replication without a leader"),
    entries: &joined::<COUNT>(&[TERMS, CHECKS, HARMS, RULES, SENTENCES]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States.
    entry("replica", text!("replica")),
    entry("coordinating", text!("coordinates")),
    entry("fallback", text!("fallback")),
    entry("keeping_hints", text!("keeps hints")),
    // Messages and timers.
    entry("client_request", text!("request")),
    entry("client_answer", text!("answer")),
    entry("query", text!("query")),
    entry("reply", text!("reply")),
    entry("store", text!("store")),
    entry("stored", text!("stored")),
    entry("handoff", text!("handoff")),
    entry("handed_off", text!("handed off")),
    entry("copies", text!("copies")),
    entry("heartbeat timer", text!("anti-entropy")),
    entry("retransmission timer", text!("handoff")),
    // A write on the map.
    entry("leader of writes", text!("coordinator")),
    entry("write among servers", text!("to a quorum and back")).about(text!("to quorum")),
    // Fields, facts and options.
    entry("hints", text!("hints")),
    entry("most_siblings", text!("most values of a key")),
    entry("key", text!("key")),
    entry("keys", text!("keys")),
    entry("value", text!("value")),
    entry("version", text!("version")),
    entry("context", text!("context", context = "a write's causal context")),
    entry("hint_for", text!("hint for")),
    entry("client", text!("client")),
    entry("request", text!("request")),
    entry("converged", text!("replicas agree")),
    entry("stale_reads", text!("stale reads")),
    entry("reversed_reads", text!("reads that went back in time")),
    entry("lost_writes", text!("lost writes")),
    entry("counter", text!("counter")),
    entry("clock", text!("clock", context = "versions by wall clock")),
    entry("vector", text!("vector")),
    entry("blocking", text!("blocking")),
    entry("background", text!("background")),
    entry("off", text!("off")),
    entry("sloppy", text!("sloppy")),
    entry("write_quorum", text!("write quorum")),
    entry("read_quorum", text!("read quorum")),
    // Parameters and settings.
    entry("replicas", text!("Replicas (N)"))
        .about(text!("The first N servers hold every key. The others are fallbacks.")),
    entry("versions", text!("Versions")).about(text!(
        "Counter: the highest in a quorum plus one, as in ABD. Clock: the last writer wins. \
         Vector: concurrent writes stay as siblings."
    )),
    entry("replica_timeout", text!("Replica timeout")).about(text!(
        "After this time, the coordinator asks a silent replica again, and turns to a fallback."
    )),
    entry("read_replies", text!("Read quorum (R)"))
        .about(text!("The replies that a read needs, at most N.")),
    entry("write_acks", text!("Write quorum (W)")).about(text!(
        "The acknowledgements that a write needs, at most N. With R + W > N, strict read and write \
         quorums overlap."
    )),
    entry("read_repair", text!("Read repair")).about(text!(
        "Blocking: a read writes its result back to a quorum before it answers. Background: it \
         answers first."
    )),
    entry("fallbacks", text!("Fallbacks")).about(text!(
        "Hints: a fallback keeps the writes for a silent replica. Sloppy: its replies also count \
         towards quorums. Both need more servers than replicas."
    )),
    entry("anti_entropy", text!("Anti-entropy")).about(text!(
        "The interval at which a replica sends its copies to another. 0 switches it off."
    )),
    entry("write_back_to", text!("Write-back to")).about(text!(
        "Blocking repair waits for W replicas, as in ABD, or repairs only the R replicas of the \
         read, as in Cassandra."
    )),
    // Presets.
    entry("cassandra", text!("Like Cassandra")).about(text!(
        "Three replicas at QUORUM. The last writer wins, and a read repairs only its own quorum."
    )),
];
