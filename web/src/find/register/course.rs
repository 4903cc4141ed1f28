//! A course in distributed systems: its weeks, and what to read with each.

use crate::find::catalogue::Week;
use crate::find::register::agreement::*;
use crate::find::register::replication::*;
use crate::find::register::topics::*;
use crate::words::text;

/// The textbooks: a short name, and the whole one. Other editions number their chapters otherwise.
pub(in crate::find) const BOOKS: [(&str, &str); 2] = [
    ("van Steen", "van Steen & Tanenbaum, Distributed Systems, 4th edition"),
    ("Kleppmann", "Kleppmann, Designing Data-Intensive Applications, 1st edition"),
];

/// The fourteen weeks of a semester. Every topic is in exactly one week.
pub(in crate::find) static WEEKS: [Week; 14] = [
    Week {
        name: text!("Agreement", "Kesepakatan", context = "topic"),
        topics: &[&GENERALS],
        chapters: ["8.2", "8, 9"],
    },
    Week {
        name: text!("Logical clocks", "Jam logis", context = "topic"),
        topics: &[&CLOCKS],
        chapters: ["5.2", "5, 9"],
    },
    Week {
        name: text!("Failure detectors", "Detektor kegagalan", context = "topic"),
        topics: &[&HEARTBEATS, &ACCRUAL, &GOSSIP],
        chapters: ["8.2, 5.5", "8"],
    },
    Week {
        name: text!("Locks, deadlock and leases", "Lock, deadlock, dan lease", context = "topic"),
        topics: &[&DEADLOCK, &PREVENTION, &WAITING, &LEASES],
        chapters: ["5.3", "7, 8"],
    },
    Week {
        name: text!(
            "Consensus: elections and partitions",
            "Konsensus: pemilihan dan partisi",
            context = "topic"
        ),
        topics: &[&ELECTION, &SPLIT_BRAIN],
        chapters: ["5.4, 8.2", "8, 9"],
    },
    Week {
        name: text!(
            "Consensus: log and membership",
            "Konsensus: log dan keanggotaan",
            context = "topic"
        ),
        topics: &[&REPLICATION, &MEMBERSHIP, &PLACES],
        chapters: ["8.2", "5, 9"],
    },
    Week {
        name: text!("Consensus: Paxos", "Konsensus: Paxos", context = "topic"),
        topics: &[&SINGLE_DECREE, &MULTI_PAXOS, &FLEXIBLE_QUORUMS],
        chapters: ["8.2", "9"],
    },
    Week {
        name: text!(
            "Byzantine fault tolerance",
            "Toleransi kesalahan Bizantium",
            context = "topic"
        ),
        topics: &[&BYZANTINE, &LIAR_BOUND, &VIEW_CHANGES],
        chapters: ["8.2", "8"],
    },
    Week {
        name: text!("Atomic commit", "Commit atomik", context = "topic"),
        topics: &[&TWO_PHASE, &THREE_PHASE, &REPLICATED_COMMIT],
        chapters: ["8.5", "9"],
    },
    Week {
        name: text!(
            "Quorums, CAP and eventual consistency",
            "Kuorum, CAP, dan eventual consistency",
            context = "topic"
        ),
        topics: &[&READ_AND_WRITE_QUORUMS, &EVENTUAL_CONSISTENCY],
        chapters: ["7.2, 7.5", "5, 9"],
    },
    Week {
        name: text!(
            "Duplicates, queues and hashing",
            "Duplikat, antrean, dan hashing",
            context = "topic"
        ),
        topics: &[&DUPLICATES, &LOST_MESSAGES, &POISON, &HASHING],
        chapters: ["8.3, 4.3, 6.2", "6, 11"],
    },
    Week {
        name: text!("Cache coherence", "Koherensi cache", context = "topic"),
        topics: &[&MESI, &MISSES, &RACES, &NODE_FAILS],
        chapters: ["7.2, 7.5", ""],
    },
    Week {
        name: text!("The whole system", "Seluruh sistem", context = "topic"),
        topics: &[&START, &MESSAGES, &LAYERS, &FAILURES],
        chapters: ["", ""],
    },
    Week {
        name: text!("Review: Raft exam questions", "Ulasan: soal ujian Raft", context = "topic"),
        topics: &[&EXAMS],
        chapters: ["8.2", "9"],
    },
];
