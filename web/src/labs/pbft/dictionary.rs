//! The words of the PBFT lab.

use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::labs::pbft::checks::CHECKS;
use crate::labs::pbft::rules::RULES;
use crate::labs::pbft::sentences::SENTENCES;
use crate::shared::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("PBFT"),
    subject: text!("Byzantine fault tolerance"),
    entries: &joined::<{ TERMS.len() + CHECKS.len() + RULES.len() + SENTENCES.len() }>(&[
        TERMS, CHECKS, RULES, SENTENCES,
    ]),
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
    // Stories.
    entry("pbft-normal-case", text!("Three phases"))
        .about(text!("How do replicas agree if any one of them might lie?"))
        .guide(text!(
            "Crash one backup before the request, and then two. When does c1 get no answer?"
        )),
    entry("pbft-lying-primary", text!("A lying primary"))
        .about(text!("Can a lying primary make the backups disagree?"))
        .guide(text!(
            "Give n1's copies other peers. Can you get both A and B executed as number 1?"
        )),
    entry("pbft-wrong-reply", text!("A wrong reply"))
        .about(text!("A wrong reply arrives first. Does the client believe it?"))
        .guide(text!("Let n3 send wrong results too. What does c1 accept?")),
    entry("pbft-three-replicas", text!("Three replicas, one liar"))
        .about(text!("Three replicas survive a crash. Do they survive a liar?"))
        .guide(text!("Start a new run with a quorum of 3, and keep the interventions.")),
    entry("pbft-three-unanimous", text!("Three replicas, three votes"))
        .about(text!("Does it help if all three replicas must agree?"))
        .guide(text!("Start a new run with four replicas, and let one of them talk to nobody.")),
    entry("pbft-two-liars", text!("Two liars among four"))
        .about(text!("What if two of four replicas lie?"))
        .guide(text!("Try the same with seven replicas. How many liars does it take?")),
    entry("pbft-view-change", text!("A view change"))
        .about(text!("The primary fails mid-request. Does the request keep its number?"))
        .guide(text!("Select a view change in flight to see the certificate that it carries.")),
    entry("pbft-checkpoint", text!("Checkpoints"))
        .about(text!("How does a replica catch up once the log is discarded?"))
        .guide(text!(
            "Let n1 send wrong results to n4 before it restarts. Whose state does n4 install?"
        )),
    entry("pbft-fast-read", text!("Fast reads"))
        .about(text!("What does it cost to let reads skip the three phases?"))
        .guide(text!(
            "Plant the bug “Decisions are not forwarded” before the last write. Is c1 answered?"
        )),
];
