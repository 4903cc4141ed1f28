//! The registry of searchable content: each lab's place in the catalogue, its topics, and the weeks
//! of the course. Stories bring their own entries: see docs/adding-a-story.md.

mod absent;
pub(super) mod challenges;
pub(super) mod comparisons;
mod course;
mod exercises;
mod listings;
mod practice;
mod topics;

use lockstep_core::lab::Lab;

pub(super) use crate::screens::catalogue::register::absent::ABSENT;
pub(super) use crate::screens::catalogue::register::course::{BOOKS, WEEKS};
pub(super) use crate::screens::catalogue::register::exercises::topic_of_exercise;
pub(super) use crate::screens::catalogue::register::listings::LISTINGS;
pub(crate) use crate::screens::catalogue::register::practice::PRACTISED;
pub(super) use crate::screens::catalogue::register::practice::{
    also_practised_under, is_practised_with_bugs,
};
pub(super) use crate::screens::catalogue::register::topics::INCIDENTS;
use crate::screens::catalogue::register::topics::*;
use crate::screens::catalogue::shelves::Shelf;

/// The labs, in teaching order. Logical clocks stand with the detectors: both ask what a node can
/// know.
pub(super) static SHELVES: &[Shelf] = &[
    Shelf {
        lab: Lab::Raft,
        topics: &[&ELECTION, &SPLIT_BRAIN, &REPLICATION, &MEMBERSHIP, &PLACES, &EXAMS],
        protocols: &["Raft", "etcd"],
    },
    Shelf {
        lab: Lab::Paxos,
        topics: &[&SINGLE_DECREE, &MULTI_PAXOS, &FLEXIBLE_QUORUMS],
        protocols: &["Paxos"],
    },
    Shelf {
        lab: Lab::Commit,
        topics: &[&TWO_PHASE, &THREE_PHASE, &REPLICATED_COMMIT],
        protocols: &["2PC", "3PC", "two-phase commit", "three-phase commit"],
    },
    Shelf {
        lab: Lab::Pbft,
        topics: &[&BYZANTINE, &LIAR_BOUND, &VIEW_CHANGES],
        protocols: &["PBFT", "BFT"],
    },
    Shelf { lab: Lab::Generals, topics: &[&GENERALS], protocols: &["two generals"] },
    Shelf {
        lab: Lab::Quorums,
        topics: &[&READ_AND_WRITE_QUORUMS, &EVENTUAL_CONSISTENCY],
        protocols: &["Dynamo", "Cassandra", "Riak"],
    },
    Shelf {
        lab: Lab::Locks,
        topics: &[&DEADLOCK, &PREVENTION, &LEASES, &WAITING],
        protocols: &["2PL", "Redlock"],
    },
    Shelf {
        lab: Lab::Cache,
        topics: &[&MESI, &MISSES, &RACES, &NODE_FAILS],
        protocols: &["MESI", "MSI"],
    },
    Shelf {
        lab: Lab::Queue,
        topics: &[&DUPLICATES, &LOST_MESSAGES, &POISON, &HASHING, &THROUGHPUT],
        protocols: &["consistent hashing"],
    },
    Shelf {
        lab: Lab::Detectors,
        topics: &[&HEARTBEATS, &ACCRUAL, &GOSSIP, &CLOCKS],
        protocols: &["SWIM", "phi", "vector clock", "Lamport clock"],
    },
    Shelf {
        lab: Lab::System,
        topics: &[&DEMO, &START, &MESSAGES, &LAYERS, &FAILURES],
        protocols: &[],
    },
];

/// Tells whether a lab's name is a general term. A search for it also lists other labs' stories.
pub(super) fn is_named_by_general_term(lab: Lab) -> bool {
    lab == Lab::Quorums
}
