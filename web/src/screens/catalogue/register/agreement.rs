//! The topics of the Paxos, commit and PBFT labs. See [`topics`](super::topics) for the rules.

use lockstep_core::scenario::gallery::{DeclaredStory, Story};

use crate::screens::catalogue::shelves::Topic;
use crate::shared::words::text;

/// Returns a declared lab's story. A wrong name does not compile.
pub(super) const fn declared(name: &str) -> Story {
    Story::Declared(DeclaredStory::named(name))
}

// Paxos: one value, then a log of them, then other quorums than majorities.

pub(super) static SINGLE_DECREE: Topic = Topic {
    name: text!("Single decree", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "basic Paxos, synod, proposer, acceptor, learner, ballot",
        context = "search terms"
    ),
    stories: &[
        (
            declared("paxos-chosen"),
            text!("chosen or learned, prepare, promise, accept", context = "search terms"),
        ),
        (
            declared("paxos-late-vote"),
            text!("delayed message, old ballot", context = "search terms"),
        ),
        (
            declared("paxos-different-ballots"),
            text!("proposal number, highest ballot", context = "search terms"),
        ),
        (
            declared("paxos-duel"),
            text!("dueling proposers, livelock, liveness, backoff", context = "search terms"),
        ),
        (
            declared("paxos-flp"),
            text!(
                "FLP, FLP impossibility, Fischer, Lynch, Paterson, asynchronous model, partial \
                 synchrony",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static MULTI_PAXOS: Topic = Topic {
    name: text!("Multi-Paxos", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("slot, replicated log", context = "search terms"),
    stories: &[
        (declared("paxos-gap"), text!("gap, hole, new leader", context = "search terms")),
        (declared("paxos-shortest-log"), text!("Paxos vs Raft, phase 1", context = "search terms")),
    ],
};

pub(super) static FLEXIBLE_QUORUMS: Topic = Topic {
    name: text!("Flexible Paxos", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("flexible quorums, quorum intersection", context = "search terms"),
    stories: &[
        (
            declared("paxos-flexible-quorums"),
            text!("quorum size, even number of servers", context = "search terms"),
        ),
        (
            declared("paxos-disjoint-quorums"),
            text!("disjoint quorums, overlap", context = "search terms"),
        ),
    ],
};

// Commit: two phases and their blocking, then the two ways out.

pub(super) static TWO_PHASE: Topic = Topic {
    name: text!("Two-phase commit", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("2PC, atomic commit, distributed transaction, XA", context = "search terms"),
    stories: &[
        (
            declared("commit-transfer"),
            text!("atomicity, coordinator, participant, prepare", context = "search terms"),
        ),
        (
            declared("commit-no-majority"),
            text!("participant failure, missing vote", context = "search terms"),
        ),
        (
            declared("commit-blocks"),
            text!("blocking, in doubt, coordinator failure", context = "search terms"),
        ),
        (
            declared("commit-ask-peer"),
            text!("termination protocol, uncertainty period", context = "search terms"),
        ),
        (
            declared("commit-lost-disk"),
            text!("presumed abort, transaction log, recovery", context = "search terms"),
        ),
    ],
};

pub(super) static THREE_PHASE: Topic = Topic {
    name: text!("Three-phase commit", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("3PC, pre-commit, Skeen", context = "search terms"),
    stories: &[
        (declared("commit-three-phase"), text!("non-blocking commit", context = "search terms")),
        (
            declared("commit-three-phase-split"),
            text!("synchrony assumption, wrong suspicion", context = "search terms"),
        ),
    ],
};

pub(super) static REPLICATED_COMMIT: Topic = Topic {
    name: text!("Replicated commit", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("replicated coordinator, Spanner", context = "search terms"),
    stories: &[(
        declared("commit-replicated"),
        text!("Paxos Commit, non-blocking commit, takeover", context = "search terms"),
    )],
};

// PBFT: what it survives, then where that ends, then how it keeps going.

pub(super) static BYZANTINE: Topic = Topic {
    name: text!("Byzantine faults", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "PBFT, BFT, Byzantine fault tolerance, Byzantine agreement, Castro, Liskov",
        context = "search terms"
    ),
    stories: &[
        (
            declared("pbft-normal-case"),
            text!("pre-prepare, three phases, message complexity", context = "search terms"),
        ),
        (
            declared("pbft-lying-primary"),
            text!("equivocation, liar, traitor, twins", context = "search terms"),
        ),
        (
            declared("pbft-wrong-reply"),
            text!("forged result, matching replies", context = "search terms"),
        ),
    ],
};

pub(super) static LIAR_BOUND: Topic = Topic {
    name: text!("3f + 1 replicas", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("3f+1, Byzantine generals, lower bound", context = "search terms"),
    stories: &[
        (
            declared("pbft-three-replicas"),
            text!("one liar among three, majority", context = "search terms"),
        ),
        (
            declared("pbft-three-unanimous"),
            text!("unanimity, silent liar", context = "search terms"),
        ),
        (declared("pbft-two-liars"), text!("collusion, more than f", context = "search terms")),
    ],
};

pub(super) static VIEW_CHANGES: Topic = Topic {
    name: text!("Views and checkpoints", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("primary, backup, certificate", context = "search terms"),
    stories: &[
        (
            declared("pbft-view-change"),
            text!("view change, prepared certificate", context = "search terms"),
        ),
        (
            declared("pbft-checkpoint"),
            text!("stable checkpoint, state transfer", context = "search terms"),
        ),
        (
            declared("pbft-fast-read"),
            text!("read-only optimization, BFT-SMaRt", context = "search terms"),
        ),
    ],
};
