//! The words of the PBFT lab.

use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::labs::pbft::checks::CHECKS;
use crate::labs::pbft::harm::HARMS;
use crate::labs::pbft::rules::RULES;
use crate::labs::pbft::sentences::SENTENCES;
use crate::shared::words::text;

const COUNT: usize = TERMS.len() + CHECKS.len() + HARMS.len() + RULES.len() + SENTENCES.len();

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("PBFT"),
    subject: text!("Byzantine fault tolerance"),
    entries: &joined::<COUNT>(&[TERMS, CHECKS, HARMS, RULES, SENTENCES]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States and timers.
    entry("backup", text!("backup")),
    entry("primary", text!("primary")),
    entry("changing_view", text!("changing view")),
    entry("election timer", text!("view timer")),
    entry("retransmission timer", text!("resend timer")),
    // Messages.
    entry("request", text!("request")),
    entry("pre_prepare", text!("pre-prepare")),
    entry("prepare", text!("prepare")),
    entry("commit", text!("commit")),
    entry("reply", text!("reply")),
    entry("fast_read", text!("fast read")),
    entry("checkpoint", text!("checkpoint")),
    entry("view_change", text!("view change")),
    entry("new_view", text!("new view")),
    entry("status", text!("status")),
    entry("state_transfer", text!("state transfer")),
    entry("decision", text!("decision")),
    // A write on the map. Every replica replies, so the client's part is no round trip.
    entry("leader of writes", text!("primary")),
    entry("write by the client", text!("request and reply")).about(text!("client")),
    entry("write among servers", text!("phases among a quorum")).about(text!("phases")),
    // Fields, facts and their values.
    entry("view", text!("view")),
    entry("executed", text!("last executed number")),
    entry("stable", text!("stable checkpoint")),
    entry("awaited", text!("clients with open requests")),
    entry("log_length", text!("numbers decided without a gap")),
    entry("agreed", text!("honest replicas agree")),
    entry("tolerated", text!("liars tolerated (f)")),
    entry("none", text!("none")),
    entry("several", text!("several")),
    entry("null", text!("the null request")),
    entry("forged", text!("a forged request")),
    // Parameters and settings.
    entry("quorum", text!("Quorum")).about(text!(
        "The matching votes that a replica needs. 0 means the smallest safe number: 3 of 4, 4 of 5 \
         or 6, and 5 of 7. Three replicas tolerate no liar."
    )),
    entry("view_timeout", text!("View timeout")).about(text!(
        "A backup that waits this long for a request asks for a new primary. The time doubles with \
         each view that executes nothing."
    )),
    entry("resend_interval", text!("Resend interval")).about(text!(
        "After this time without progress, a client sends its request to all replicas, and a \
         replica asks for what it lacks."
    )),
    entry("checkpoint_interval", text!("Checkpoint interval")).about(text!(
        "The number of requests between two checkpoints. A stable checkpoint replaces the log \
         before it."
    )),
    entry("fast_reads", text!("Fast reads")).about(text!(
        "Replicas answer reads without ordering them. Clients then need a quorum of matching \
         replies, for writes too."
    )),
];
