//! The topics, each with its stories in the order in which one learns them.
//!
//! Terms are what people arrive with: the words of a syllabus, or of an outage. They stand below
//! each hit, so they must not give away what the story asks its reader to guess.

use lockstep_core::scenario::gallery::{
    BrokerStory, CacheStory, ClockStory, DetectorStory, ExamStory, GeneralsStory, Incident,
    LockStory, PlaceStory, Story, SystemStory, TourPart,
};

use crate::find::catalogue::Topic;
use crate::words::text;

// Raft: from one leader to a split network, then the log, then changes while it runs.

pub(super) static ELECTION: Topic = Topic {
    name: text!("Leader election", "Pemilihan leader", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "consensus, vote, candidate, term",
        "konsensus, suara, candidate, term",
        context = "search terms"
    ),
    stories: &[
        (
            Story::FirstElection,
            text!(
                "election timeout, RequestVote, heartbeat",
                "election timeout, RequestVote, heartbeat",
                context = "search terms"
            ),
        ),
        (
            Story::SplitVote,
            text!(
                "split vote, tie, randomized timeout",
                "split vote, seri, timeout acak",
                context = "search terms"
            ),
        ),
        (
            Story::LeaderCrash,
            text!(
                "leader crash, failover, timeout, unknown outcome",
                "leader mati, server mati, failover, ambil alih, timeout",
                context = "search terms"
            ),
        ),
        (
            Story::SmallestCluster,
            text!(
                "quorum, majority, fault tolerance, odd number of nodes, how many replicas",
                "kuorum, mayoritas, toleransi kesalahan, jumlah node ganjil",
                context = "search terms"
            ),
        ),
        (
            Story::HungDisk,
            text!(
                "slow disk, gray failure, stall",
                "disk lambat, gray failure",
                context = "search terms"
            ),
        ),
        (
            Story::WhoCanBeElected,
            text!(
                "election restriction, up-to-date log, exam practice",
                "syarat terpilih, log terbaru, latihan ujian",
                context = "search terms"
            ),
        ),
        (
            Story::TunedCrash,
            text!(
                "Dynatune, adaptive timeout, tuning, round trip, RTT",
                "Dynatune, timeout adaptif, penyetelan, round trip, RTT",
                context = "search terms"
            ),
        ),
        (
            Story::TunedSlowdown,
            text!(
                "Dynatune, latency spike, needless election",
                "Dynatune, lonjakan latensi, pemilihan tak perlu",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static SPLIT_BRAIN: Topic = Topic {
    name: text!("Split brain", "Split brain", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "network partition, partition, network split, two leaders",
        "partisi jaringan, partisi, jaringan putus, dua leader",
        context = "search terms"
    ),
    stories: &[
        (
            Story::MinorityLeader,
            text!(
                "minority, data loss, availability",
                "minoritas, data hilang, ketersediaan",
                context = "search terms"
            ),
        ),
        (
            Story::WriteInTheMinority,
            text!("quorum write, consistency", "kuorum, konsistensi", context = "search terms"),
        ),
        (
            Story::StaleLease,
            text!(
                "stale read, clock skew, clock drift, linearizability",
                "data basi, selisih jam, clock drift, linearizability",
                context = "search terms"
            ),
        ),
        (
            Story::LocalRead,
            text!(
                "serializable read, follower read, etcd",
                "serializable read, baca di follower, etcd",
                context = "search terms"
            ),
        ),
        (
            Story::FatalRestart,
            text!(
                "restart, root cause, election safety",
                "restart, akar masalah, election safety",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static REPLICATION: Topic = Topic {
    name: text!("Log replication", "Replikasi log", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "replication, commit, replicated state machine",
        "replikasi, commit, state machine",
        context = "search terms"
    ),
    stories: &[
        (
            Story::AppliedTwice,
            text!(
                "twice, duplicate, retry, idempotent, client session",
                "dua kali, duplikat, kirim ulang, idempoten, sesi",
                context = "search terms"
            ),
        ),
        (
            Story::ConflictingLog,
            text!(
                "AppendEntries, conflict, log matching, figure 7",
                "AppendEntries, konflik, log matching, gambar 7",
                context = "search terms"
            ),
        ),
        (
            Story::LostWrite,
            text!(
                "data loss, leader completeness",
                "data hilang, leader completeness",
                context = "search terms"
            ),
        ),
        (
            Story::WriteJustTooLate,
            text!("data loss, durability", "data hilang, durabilitas", context = "search terms"),
        ),
        (
            Story::OldTermEntry,
            text!(
                "stored or committed, figure 8",
                "tersimpan atau ter-commit, gambar 8",
                context = "search terms"
            ),
        ),
        (
            Story::OldTermCounted,
            text!(
                "overwritten entry, figure 8",
                "entri tertimpa, gambar 8",
                context = "search terms"
            ),
        ),
        (
            Story::SnapshotRace,
            text!("snapshot, log compaction", "snapshot, pemadatan log", context = "search terms"),
        ),
        (
            Story::LyingLeader,
            text!(
                "Byzantine fault, liar, twins",
                "gangguan Bizantium, pembohong, kembaran",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static PLACES: Topic = Topic {
    name: text!("Across the world", "Lintas benua", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "map, places, regions, geo-replication, multi-region, WAN, latency, round trip",
        "peta, tempat, region, geo-replikasi, multi-region, WAN, latensi, pulang-pergi",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Places(PlaceStory::FarLeader),
            text!("leader placement", "penempatan leader", context = "search terms"),
        ),
        (
            Story::Places(PlaceStory::FarFollowerFails),
            text!("region outage", "region padam", context = "search terms"),
        ),
        (
            Story::Places(PlaceStory::NearFollowerFails),
            text!("nearest quorum", "kuorum terdekat", context = "search terms"),
        ),
        (
            Story::Places(PlaceStory::FiveContinents),
            text!("timeout too short", "timeout terlalu pendek", context = "search terms"),
        ),
    ],
};

pub(super) static MEMBERSHIP: Topic = Topic {
    name: text!("Membership changes", "Perubahan keanggotaan", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "membership, reconfiguration",
        "keanggotaan, rekonfigurasi",
        context = "search terms"
    ),
    stories: &[
        (
            Story::DisruptiveServer,
            text!(
                "pre-vote, flapping node, disruptive server",
                "pre-vote, node flapping, server pengganggu",
                context = "search terms"
            ),
        ),
        (
            Story::Maintenance,
            text!(
                "failover, switchover, leadership transfer, rolling restart",
                "failover, serah terima leader, perawatan",
                context = "search terms"
            ),
        ),
        (
            Story::RemovedServer,
            text!(
                "CheckQuorum, remove node",
                "CheckQuorum, keluarkan node",
                context = "search terms"
            ),
        ),
        (
            Story::JointChange,
            text!(
                "joint consensus, add node",
                "joint consensus, tambah node",
                context = "search terms"
            ),
        ),
        (
            Story::Membership2015,
            text!("single-server change", "perubahan satu server", context = "search terms"),
        ),
    ],
};

pub(super) static EXAMS: Topic = Topic {
    name: text!("Exam questions", "Soal ujian", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "exam, user study, Ongaro, Ousterhout",
        "ujian, UTS, UAS, studi pengguna",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Exam(ExamStory::SafeEntries),
            text!(
                "safe to apply, commit index",
                "aman diterapkan, indeks commit",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::PossibleLogs),
            text!(
                "possible logs, log matching",
                "log yang mungkin, log matching",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::WrongNextIndex),
            text!(
                "nextIndex, consistency check",
                "nextIndex, pemeriksaan konsistensi",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::AcrossTheWorld),
            text!(
                "wide-area network, WAN, geo-replication",
                "jaringan luas, WAN, geo-replikasi",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::VoteLost),
            text!(
                "votedFor, persistent state",
                "votedFor, state persisten",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::LogTailLost),
            text!(
                "truncated log, persistent state",
                "log terpotong, state persisten",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::DeposedLeader),
            text!(
                "deposed leader, stale leader",
                "leader lama, leader tergantikan",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::EarlyStepDown),
            text!(
                "configuration change, step down",
                "perubahan konfigurasi, leader mundur",
                context = "search terms"
            ),
        ),
    ],
};

// Locks: the plain deadlock first, since it needs no knowledge.

pub(super) static DEADLOCK: Topic = Topic {
    name: text!("Deadlock", "Deadlock", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "circular wait, wait-for graph, concurrency control",
        "kebuntuan, saling menunggu, wait-for graph, konkurensi",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Locks(LockStory::OppositeOrder),
            text!(
                "lock ordering, two-phase locking, 2PL, transaction",
                "urutan lock, two-phase locking, 2PL, transaksi",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::Ring),
            text!(
                "dining philosophers, cycle, victim",
                "dining philosophers, siklus, korban",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::BothUpgrade),
            text!(
                "lock upgrade, shared lock",
                "upgrade lock, shared lock",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::SoftCycle),
            text!("wait queue, abort", "antrean tunggu, abort", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::DeadlockDecided),
            text!("root cause, timing", "akar masalah, timing", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::NearMiss),
            text!("near miss, flaky test", "nyaris, tes tak stabil", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::WaitForGraph),
            text!("exam question, victim", "soal ujian, korban", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::NotTwoPhase),
            text!(
                "exam question, 2PL, serializability",
                "soal ujian, 2PL, serializability",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static PREVENTION: Topic = Topic {
    name: text!("Prevent or detect", "Cegah atau deteksi", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "deadlock prevention, deadlock detection",
        "pencegahan deadlock, deteksi deadlock",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Locks(LockStory::Prevention),
            text!(
                "wait-die, wound-wait, no-wait",
                "wait-die, wound-wait, no-wait",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::NoDeadlock),
            text!(
                "lock timeout, needless abort",
                "lock timeout, abort yang tak perlu",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::Phantom),
            text!(
                "distributed deadlock, phantom deadlock",
                "deadlock terdistribusi, phantom deadlock",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static LEASES: Topic = Topic {
    name: text!("Leases and fencing", "Lease dan fencing", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "lease, fencing, fencing token, distributed lock, Redlock",
        "lease, fencing, fencing token, lock terdistribusi, Redlock",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Locks(LockStory::PausedClient),
            text!(
                "GC pause, zombie, lost update, lock holder stops",
                "GC pause, klien beku, zombie, lost update, pemegang lock berhenti",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::LeaderCrash),
            text!("failover, lock service", "failover, layanan lock", context = "search terms"),
        ),
    ],
};

pub(super) static WAITING: Topic = Topic {
    name: text!("Waiting time", "Waktu tunggu", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("fairness, contention", "keadilan, giliran, perebutan", context = "search terms"),
    stories: &[
        (
            Story::Locks(LockStory::ReaderStream),
            text!(
                "starvation, readers and writers, shared lock",
                "starvation, kelaparan, pembaca dan penulis",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::Free),
            text!(
                "mutual exclusion, mutex, critical section, latency",
                "mutual exclusion, eksklusi mutual, mutex, latensi",
                context = "search terms"
            ),
        ),
        (
            Story::Locks(LockStory::BusyShop),
            text!(
                "lock manager, throughput",
                "pengelola lock, throughput",
                context = "search terms"
            ),
        ),
    ],
};

// Cache: four letters, then what they cost, then messages that cross, then crashes.

pub(super) static MESI: Topic = Topic {
    name: text!("MESI", "MESI", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "cache coherence, cache consistency, invalidation",
        "koherensi cache, konsistensi cache, invalidasi",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Cache(CacheStory::SilentUpgrade),
            text!(
                "modified, exclusive, shared, invalid, directory",
                "modified, exclusive, shared, invalid, directory",
                context = "search terms"
            ),
        ),
        (
            Story::Cache(CacheStory::ReadModified),
            text!("dirty line, write-back", "baris kotor, write-back", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::PrivateData),
            text!("MSI, private data", "MSI, data pribadi", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::Bus),
            text!("snooping, bus", "snooping, bus", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::MesiTable),
            text!(
                "exam question, state table",
                "soal ujian, tabel status",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static MISSES: Topic = Topic {
    name: text!("Misses, false sharing", "Miss, false sharing", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("performance, slow", "kinerja, performa, lambat", context = "search terms"),
    stories: &[
        (
            Story::Cache(CacheStory::ReadMostly),
            text!(
                "hit rate, cache miss, eviction, LRU",
                "hit rate, cache miss, eviction, LRU",
                context = "search terms"
            ),
        ),
        (
            Story::Cache(CacheStory::FalseSharing),
            text!(
                "false sharing, ping-pong, cache line",
                "false sharing, ping-pong, cache line",
                context = "search terms"
            ),
        ),
        (
            Story::Cache(CacheStory::Padding),
            text!("padding, alignment", "padding, alignment", context = "search terms"),
        ),
    ],
};

pub(super) static RACES: Topic = Topic {
    name: text!("Races", "Race", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "race condition, transient state",
        "race condition, balapan, status sementara",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Cache(CacheStory::UpgradeRace),
            text!(
                "concurrent writes, upgrade",
                "penulisan bersamaan, upgrade",
                context = "search terms"
            ),
        ),
        (
            Story::Cache(CacheStory::InvalidationRace),
            text!(
                "cache invalidation, late data",
                "invalidasi cache, data terlambat",
                context = "search terms"
            ),
        ),
        (
            Story::Cache(CacheStory::EvictionRace),
            text!("eviction, write-back", "eviction, write-back", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::Datagrams),
            text!(
                "UDP, TCP, reordering, packet loss",
                "UDP, TCP, urutan tertukar, paket hilang",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static NODE_FAILS: Topic = Topic {
    name: text!("Node failures", "Kegagalan node", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("node failure, recovery", "node mati, pemulihan", context = "search terms"),
    stories: &[
        (
            Story::Cache(CacheStory::OwnerCrash),
            text!(
                "crash, data loss, write-back",
                "crash, data hilang, write-back",
                context = "search terms"
            ),
        ),
        (
            Story::Cache(CacheStory::PartitionedSharer),
            text!(
                "stale read, stale cache, partition, TTL",
                "data basi, cache basi, partisi, TTL",
                context = "search terms"
            ),
        ),
    ],
};

// Queue: "exactly once" answers the question that the first story leaves.

pub(super) static DUPLICATES: Topic = Topic {
    name: text!("Duplicate processing", "Pemrosesan ganda", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "twice, duplicate, redelivery, at least once",
        "dua kali, ganda, dobel, duplikat, at least once",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Brokers(BrokerStory::FiftyRuns),
            text!(
                "processed twice, prefetch, visibility timeout, backpressure, worked on twice",
                "diproses ulang, prefetch, visibility timeout, dikerjakan ulang",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::ExactlyOnce),
            text!(
                "exactly once, paid twice, idempotent, deduplication",
                "exactly once, tepat satu kali, bayar dua kali, idempoten",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::EveryHour),
            text!(
                "long job, ack deadline",
                "tugas panjang, batas waktu ack",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::TooLate),
            text!(
                "late ack, wasted work",
                "ack terlambat, kerja sia-sia",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::TwiceByChance),
            text!("lost ack, retry", "ack hilang, kirim ulang", context = "search terms"),
        ),
    ],
};

pub(super) static LOST_MESSAGES: Topic = Topic {
    name: text!("Lost messages", "Pesan hilang", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "message queue, message broker, producer and consumer, at most once",
        "antrean pesan, message broker, produsen dan konsumen, at most once",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Brokers(BrokerStory::AcknowledgedGone),
            text!(
                "data loss, fsync, write-ahead log, WAL, disk, power failure, persistence",
                "data hilang, fsync, listrik padam, mati listrik, persistensi",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::OwnerDown),
            text!("failover, broker crash", "failover, broker mati", context = "search terms"),
        ),
    ],
};

pub(super) static POISON: Topic = Topic {
    name: text!("Poison messages", "Pesan beracun", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "poison pill, dead letter queue, DLQ",
        "poison pill, dead letter queue, DLQ",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Brokers(BrokerStory::Poison),
            text!(
                "crash loop, retry limit",
                "crash berulang, batas percobaan",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::HeadOfLine),
            text!(
                "head-of-line blocking, ordering, FIFO, backlog, consumer lag",
                "head-of-line blocking, urutan pesan, FIFO, macet",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static HASHING: Topic = Topic {
    name: text!("Consistent hashing", "Consistent hashing", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "hash ring, sharding, partitioning, load balancing",
        "hash ring, sharding, pembagian beban",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Brokers(BrokerStory::OneLeaves),
            text!(
                "rebalance, modulo, scaling",
                "rebalance, modulo, skalabilitas",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::Blip),
            text!("flapping, grace period", "flapping, masa tenggang", context = "search terms"),
        ),
        (
            Story::Brokers(BrokerStory::HotNode),
            text!(
                "hot partition, hot key, skew",
                "hot partition, hot key, beban timpang",
                context = "search terms"
            ),
        ),
    ],
};

// Detectors and generals: one silence, then how long to wait, then what others say.

pub(super) static HEARTBEATS: Topic = Topic {
    name: text!("Heartbeats", "Heartbeat", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "failure detector, failure detection, timeout, health check",
        "deteksi kegagalan, detak, timeout, health check",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Detectors(DetectorStory::DeadSlowCut),
            text!(
                "node down, crash, pause, partial failure",
                "crash, beku, kegagalan parsial",
                context = "search terms"
            ),
        ),
        (
            Story::Detectors(DetectorStory::BehindParcel),
            text!(
                "TCP, head-of-line blocking",
                "TCP, head-of-line blocking",
                context = "search terms"
            ),
        ),
        (
            Story::Detectors(DetectorStory::HeartBeats),
            text!(
                "gray failure, hang, liveness probe",
                "gray failure, macet, liveness probe",
                context = "search terms"
            ),
        ),
        (
            Story::Detectors(DetectorStory::UnluckyHeartbeats),
            text!(
                "false alarm, false positive, packet loss",
                "alarm palsu, false positive, paket hilang",
                context = "search terms"
            ),
        ),
        (
            Story::Exam(ExamStory::DetectionTime),
            text!(
                "exam question, detection time, completeness, accuracy",
                "soal ujian, waktu deteksi, kelengkapan, akurasi",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static ACCRUAL: Topic = Topic {
    name: text!("φ accrual", "φ accrual", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("phi, adaptive timeout", "phi, timeout adaptif", context = "search terms"),
    stories: &[
        (
            Story::Detectors(DetectorStory::ThreeEights),
            text!(
                "threshold, Cassandra, Akka",
                "ambang, Cassandra, Akka",
                context = "search terms"
            ),
        ),
        (
            Story::Detectors(DetectorStory::WorseLink),
            text!("jitter, false alarm", "jitter, alarm palsu", context = "search terms"),
        ),
    ],
};

pub(super) static GOSSIP: Topic = Topic {
    name: text!("SWIM, gossip", "SWIM, gosip", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "SWIM, gossip, epidemic protocol",
        "SWIM, gosip, protokol epidemi",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Detectors(DetectorStory::OneWay),
            text!(
                "partial partition, asymmetric link, indirect ping",
                "partisi sebagian, link satu arah, ping tak langsung",
                context = "search terms"
            ),
        ),
        (
            Story::Detectors(DetectorStory::SickAccuser),
            text!("Lifeguard, suspicion", "Lifeguard, kecurigaan", context = "search terms"),
        ),
        (
            Story::Detectors(DetectorStory::Ghost),
            text!(
                "zombie, ghost node, tombstone",
                "zombie, node hantu, tombstone",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static GENERALS: Topic = Topic {
    name: text!("Two generals", "Dua jenderal", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "agreement, common knowledge, impossibility",
        "kesepakatan, common knowledge, kemustahilan",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Generals(GeneralsStory::Together),
            text!(
                "coordinated attack, acknowledgement, not the Byzantine generals",
                "serangan bersama, konfirmasi, bukan jenderal Bizantium",
                context = "search terms"
            ),
        ),
        (
            Story::Generals(GeneralsStory::LastLost),
            text!(
                "unreliable network, handshake",
                "jaringan tak andal, handshake",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static CLOCKS: Topic = Topic {
    name: text!("Logical clocks", "Jam logis", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "logical time, happened before, happens before, causality, order of events",
        "waktu logis, jam logika, happened before, kausalitas, urutan peristiwa",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Clocks(ClockStory::Lamport),
            text!(
                "Lamport clock, Lamport timestamp, space-time diagram",
                "jam Lamport, timestamp Lamport",
                context = "search terms"
            ),
        ),
        (
            Story::Clocks(ClockStory::Vector),
            text!(
                "vector clock, vector timestamp, partial order",
                "jam vektor, urutan parsial",
                context = "search terms"
            ),
        ),
    ],
};

// The whole system: the parts of the tour, in their order.

pub(super) static START: Topic = Topic {
    name: text!("Startup and election", "Startup dan pemilihan", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "tour, whole system, overview",
        "tur, seluruh sistem, gambaran umum",
        context = "search terms"
    ),
    stories: &[
        (
            Story::of_tour(TourPart::Introduction),
            text!("introduction, architecture", "pengantar, arsitektur", context = "search terms"),
        ),
        (
            Story::of_tour(TourPart::StartUp),
            text!("start-up, bootstrap", "start-up, bootstrap", context = "search terms"),
        ),
        (
            Story::of_tour(TourPart::Election),
            text!("election in a cluster", "pemilihan dalam klaster", context = "search terms"),
        ),
    ],
};

pub(super) static MESSAGES: Topic = Topic {
    name: text!("Nodes and clients", "Node dan klien", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("tour, whole system", "tur, seluruh sistem", context = "search terms"),
    stories: &[
        (
            Story::of_tour(TourPart::Communication),
            text!(
                "communication, logging, trace",
                "komunikasi, log, trace",
                context = "search terms"
            ),
        ),
        (
            Story::of_tour(TourPart::Client),
            text!("client timeout, RPC", "timeout klien, RPC", context = "search terms"),
        ),
    ],
};

pub(super) static LAYERS: Topic = Topic {
    name: text!("Locks, queue, cache", "Lock, antrean, cache", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("tour, whole system", "tur, seluruh sistem", context = "search terms"),
    stories: &[
        (
            Story::of_tour(TourPart::Deadlock),
            text!(
                "synchronization, deadlock in a shop",
                "sinkronisasi, deadlock di toko",
                context = "search terms"
            ),
        ),
        (
            Story::of_tour(TourPart::Delivery),
            text!("delivery of orders", "pengiriman pesanan", context = "search terms"),
        ),
        (
            Story::of_tour(TourPart::Coherence),
            text!("coherent prices", "harga yang koheren", context = "search terms"),
        ),
    ],
};

pub(super) static FAILURES: Topic = Topic {
    name: text!("Failures and metrics", "Kegagalan dan metrik", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("tour, whole system", "tur, seluruh sistem", context = "search terms"),
    stories: &[
        (
            Story::of_tour(TourPart::Failure),
            text!(
                "failure scenario, leader's machine, fault injection, chaos, nemesis",
                "skenario kegagalan, injeksi gangguan, chaos, nemesis",
                context = "search terms"
            ),
        ),
        (
            Story::of_tour(TourPart::Figures),
            text!(
                "metrics, monitoring, benchmark",
                "metrik, pemantauan, benchmark",
                context = "search terms"
            ),
        ),
        (
            Story::of_tour(TourPart::Tests),
            text!(
                "testing, planted bug, invariant, quiz",
                "pengujian, bug yang ditanam, invarian, kuis",
                context = "search terms"
            ),
        ),
        (
            Story::of_tour(TourPart::Conclusion),
            text!(
                "conclusion, claims and limits",
                "kesimpulan, klaim dan batasnya",
                context = "search terms"
            ),
        ),
        (
            Story::System(SystemStory::MachineCrash),
            text!("machine crash, layers", "crash di semua lapisan", context = "search terms"),
        ),
    ],
};

// What has happened, from the simplest mechanism on.

pub(in crate::find) static INCIDENTS: Topic = Topic {
    name: text!("Real outages", "Insiden nyata", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "incident, outage, postmortem",
        "insiden, gangguan layanan, postmortem",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Happened(Incident::GitHub2018),
            text!(
                "GitHub, failover, split brain, asynchronous replication",
                "GitHub, failover, split brain, replikasi asinkron",
                context = "search terms"
            ),
        ),
        (
            Story::Happened(Incident::Cloudflare2020),
            text!(
                "Cloudflare, etcd, partial partition, flapping leader, pre-vote",
                "Cloudflare, etcd, partisi sebagian, leader berganti-ganti, pre-vote",
                context = "search terms"
            ),
        ),
        (
            Story::Happened(Incident::Aws2025),
            text!(
                "AWS, DynamoDB, DNS, race condition, fencing",
                "AWS, DynamoDB, DNS, race condition, fencing",
                context = "search terms"
            ),
        ),
        (
            Story::Happened(Incident::Nats2025),
            text!(
                "NATS, Jepsen, fsync, data loss",
                "NATS, Jepsen, fsync, data hilang",
                context = "search terms"
            ),
        ),
        (
            Story::Happened(Incident::IncidentIo2022),
            text!(
                "incident.io, poison message, crash loop",
                "incident.io, pesan beracun, crash berulang",
                context = "search terms"
            ),
        ),
        (
            Story::Happened(Incident::GitHub2012),
            text!(
                "GitHub, STONITH, heartbeat, split brain",
                "GitHub, STONITH, heartbeat, split brain",
                context = "search terms"
            ),
        ),
    ],
};
