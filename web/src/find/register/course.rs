//! A course in distributed systems: its weeks, and what to read with each.

use crate::find::catalogue::Week;
use crate::find::register::topics::*;

/// The textbooks: a short name, and the whole one. Other editions number their chapters otherwise.
pub(in crate::find) const BOOKS: [(&str, &str); 2] = [
    ("van Steen", "van Steen & Tanenbaum, Distributed Systems, 4th edition"),
    ("Kleppmann", "Kleppmann, Designing Data-Intensive Applications, 1st edition"),
];

/// Every topic is in exactly one week.
pub(in crate::find) static WEEKS: [Week; 15] = [
    Week { name: ["Agreement", "Kesepakatan"], topics: &[&GENERALS], chapters: ["8.2", "8, 9"] },
    Week { name: ["Logical clocks", "Jam logis"], topics: &[&CLOCKS], chapters: ["5.2", "5, 9"] },
    Week {
        name: ["Failure detectors", "Detektor kegagalan"],
        topics: &[&HEARTBEATS, &ACCRUAL, &GOSSIP],
        chapters: ["8.2, 5.5", "8"],
    },
    Week {
        name: ["Locks and deadlock", "Lock dan deadlock"],
        topics: &[&DEADLOCK, &PREVENTION, &WAITING],
        chapters: ["5.3", "7"],
    },
    Week {
        name: ["Leases and fencing", "Lease dan fencing"],
        topics: &[&LEASES],
        chapters: ["5.3", "8"],
    },
    Week {
        name: ["Consensus: leader election", "Konsensus: pemilihan leader"],
        topics: &[&ELECTION],
        chapters: ["5.4", "9"],
    },
    Week { name: ["Partitions", "Partisi"], topics: &[&SPLIT_BRAIN], chapters: ["8.2", "8, 9"] },
    Week {
        name: ["Consensus: log replication", "Konsensus: replikasi log"],
        topics: &[&REPLICATION],
        chapters: ["8.2", "5, 9"],
    },
    Week {
        name: ["Membership changes", "Perubahan keanggotaan"],
        topics: &[&MEMBERSHIP],
        chapters: ["8.2", ""],
    },
    Week {
        name: ["Retries and duplicates", "Retry dan duplikat"],
        topics: &[&DUPLICATES],
        chapters: ["8.3", "11"],
    },
    Week {
        name: ["Message queues", "Antrean pesan"],
        topics: &[&LOST_MESSAGES, &POISON],
        chapters: ["4.3", "11"],
    },
    Week { name: ["Consistent hashing", ""], topics: &[&HASHING], chapters: ["6.2", "6"] },
    Week {
        name: ["Cache coherence", "Koherensi cache"],
        topics: &[&MESI, &MISSES, &RACES, &NODE_FAILS],
        chapters: ["7.2, 7.5", ""],
    },
    Week {
        name: ["The whole system", "Seluruh sistem"],
        topics: &[&START, &MESSAGES, &LAYERS, &FAILURES],
        chapters: ["", ""],
    },
    Week {
        name: ["Review: Raft exam questions", "Ulasan: soal ujian Raft"],
        topics: &[&EXAMS],
        chapters: ["8.2", "9"],
    },
];
