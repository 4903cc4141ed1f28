//! The topics of the Paxos, commit and PBFT labs. See [`topics`](super::topics) for the rules.

use lockstep_core::scenario::gallery::{DeclaredStory, Story};

use crate::find::catalogue::Topic;
use crate::words::text;

/// Returns a declared lab's story. A wrong name does not compile.
pub(super) const fn declared(name: &str) -> Story {
    Story::Declared(DeclaredStory::named(name))
}

// Paxos: one value, then a log of them, then other quorums than majorities.

pub(super) static SINGLE_DECREE: Topic = Topic {
    name: text!("Single decree", "Single decree", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "basic Paxos, synod, proposer, acceptor, learner, ballot",
        "Paxos dasar, synod, proposer, acceptor, learner, ballot",
        context = "search terms"
    ),
    stories: &[
        (
            declared("paxos-chosen"),
            text!(
                "chosen or learned, prepare, promise, accept",
                "terpilih atau diketahui, prepare, janji, accept",
                context = "search terms"
            ),
        ),
        (
            declared("paxos-late-vote"),
            text!(
                "delayed message, old ballot",
                "pesan terlambat, ballot lama",
                context = "search terms"
            ),
        ),
        (
            declared("paxos-different-ballots"),
            text!(
                "proposal number, highest ballot",
                "nomor proposal, ballot tertinggi",
                context = "search terms"
            ),
        ),
        (
            declared("paxos-duel"),
            text!(
                "dueling proposers, livelock, liveness, backoff",
                "duel proposer, livelock, liveness, backoff",
                context = "search terms"
            ),
        ),
        (
            declared("paxos-flp"),
            text!(
                "FLP, FLP impossibility, Fischer, Lynch, Paterson, asynchronous model, partial \
                 synchrony",
                "FLP, teorema FLP, Fischer, Lynch, Paterson, model asinkron, sinkron parsial",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static MULTI_PAXOS: Topic = Topic {
    name: text!("Multi-Paxos", "Multi-Paxos", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("slot, replicated log", "slot, log tereplikasi", context = "search terms"),
    stories: &[
        (
            declared("paxos-gap"),
            text!("gap, hole, new leader", "celah, lubang, leader baru", context = "search terms"),
        ),
        (
            declared("paxos-shortest-log"),
            text!("Paxos vs Raft, phase 1", "Paxos vs Raft, fase 1", context = "search terms"),
        ),
    ],
};

pub(super) static FLEXIBLE_QUORUMS: Topic = Topic {
    name: text!("Flexible Paxos", "Flexible Paxos", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "flexible quorums, quorum intersection",
        "kuorum fleksibel, irisan kuorum",
        context = "search terms"
    ),
    stories: &[
        (
            declared("paxos-flexible-quorums"),
            text!(
                "quorum size, even number of servers",
                "ukuran kuorum, jumlah server genap",
                context = "search terms"
            ),
        ),
        (
            declared("paxos-disjoint-quorums"),
            text!(
                "disjoint quorums, overlap",
                "kuorum terpisah, beririsan",
                context = "search terms"
            ),
        ),
    ],
};

// Commit: two phases and their blocking, then the two ways out.

pub(super) static TWO_PHASE: Topic = Topic {
    name: text!("Two-phase commit", "Two-phase commit", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "2PC, atomic commit, distributed transaction, XA",
        "2PC, commit atomik, commit dua fase, transaksi terdistribusi, XA",
        context = "search terms"
    ),
    stories: &[
        (
            declared("commit-transfer"),
            text!(
                "atomicity, coordinator, participant, prepare",
                "atomisitas, koordinator, partisipan, prepare",
                context = "search terms"
            ),
        ),
        (
            declared("commit-no-majority"),
            text!(
                "participant failure, missing vote",
                "partisipan gagal, suara tak datang",
                context = "search terms"
            ),
        ),
        (
            declared("commit-blocks"),
            text!(
                "blocking, in doubt, coordinator failure",
                "blocking, ragu, in doubt, koordinator gagal",
                context = "search terms"
            ),
        ),
        (
            declared("commit-ask-peer"),
            text!(
                "termination protocol, uncertainty period",
                "protokol terminasi, masa ragu",
                context = "search terms"
            ),
        ),
        (
            declared("commit-lost-disk"),
            text!(
                "presumed abort, transaction log, recovery",
                "presumed abort, log transaksi, pemulihan",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static THREE_PHASE: Topic = Topic {
    name: text!("Three-phase commit", "Three-phase commit", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "3PC, pre-commit, Skeen",
        "3PC, commit tiga fase, pre-commit, Skeen",
        context = "search terms"
    ),
    stories: &[
        (
            declared("commit-three-phase"),
            text!("non-blocking commit", "commit non-blocking", context = "search terms"),
        ),
        (
            declared("commit-three-phase-split"),
            text!(
                "synchrony assumption, wrong suspicion",
                "asumsi sinkron, salah curiga",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static REPLICATED_COMMIT: Topic = Topic {
    name: text!("Replicated commit", "Commit tereplikasi", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "replicated coordinator, Spanner",
        "koordinator tereplikasi, Spanner",
        context = "search terms"
    ),
    stories: &[(
        declared("commit-replicated"),
        text!(
            "Paxos Commit, non-blocking commit, takeover",
            "Paxos Commit, commit non-blocking, ambil alih",
            context = "search terms"
        ),
    )],
};

// PBFT: what it survives, then where that ends, then how it keeps going.

pub(super) static BYZANTINE: Topic = Topic {
    name: text!("Byzantine faults", "Kesalahan Bizantium", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "PBFT, BFT, Byzantine fault tolerance, Byzantine agreement, Castro, Liskov",
        "PBFT, BFT, toleransi kesalahan Bizantium, kesepakatan Bizantium, Castro, Liskov",
        context = "search terms"
    ),
    stories: &[
        (
            declared("pbft-normal-case"),
            text!(
                "pre-prepare, three phases, message complexity",
                "pre-prepare, tiga fase, kompleksitas pesan",
                context = "search terms"
            ),
        ),
        (
            declared("pbft-lying-primary"),
            text!(
                "equivocation, liar, traitor, twins",
                "ekuivokasi, pembohong, pengkhianat, kembaran",
                context = "search terms"
            ),
        ),
        (
            declared("pbft-wrong-reply"),
            text!(
                "forged result, matching replies",
                "hasil palsu, balasan yang sama",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static LIAR_BOUND: Topic = Topic {
    name: text!("3f + 1 replicas", "3f + 1 replika", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "3f+1, Byzantine generals, lower bound",
        "3f+1, jenderal Bizantium, batas bawah",
        context = "search terms"
    ),
    stories: &[
        (
            declared("pbft-three-replicas"),
            text!(
                "one liar among three, majority",
                "satu pembohong dari tiga, mayoritas",
                context = "search terms"
            ),
        ),
        (
            declared("pbft-three-unanimous"),
            text!(
                "unanimity, silent liar",
                "suara bulat, pembohong yang diam",
                context = "search terms"
            ),
        ),
        (
            declared("pbft-two-liars"),
            text!("collusion, more than f", "kolusi, lebih dari f", context = "search terms"),
        ),
    ],
};

pub(super) static VIEW_CHANGES: Topic = Topic {
    name: text!("Views and checkpoints", "View dan checkpoint", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "primary, backup, certificate",
        "primary, backup, sertifikat",
        context = "search terms"
    ),
    stories: &[
        (
            declared("pbft-view-change"),
            text!(
                "view change, prepared certificate",
                "pergantian view, sertifikat prepared",
                context = "search terms"
            ),
        ),
        (
            declared("pbft-checkpoint"),
            text!(
                "stable checkpoint, state transfer",
                "checkpoint stabil, transfer state",
                context = "search terms"
            ),
        ),
        (
            declared("pbft-fast-read"),
            text!(
                "read-only optimization, BFT-SMaRt",
                "optimasi read-only, BFT-SMaRt",
                context = "search terms"
            ),
        ),
    ],
};
