//! The topics, each with its stories in the order in which one learns them.
//!
//! Terms are what people arrive with: the words of a syllabus, or of an outage. They stand below
//! each hit, so they must not give away what the story asks its reader to guess.

use lockstep_core::scenario::gallery::{
    BrokerStory, CacheStory, ClockStory, DetectorStory, ExamStory, GeneralsStory, Incident,
    LockStory, PlaceStory, Story, SystemStory, TourPart,
};

use crate::screens::catalogue::shelves::Topic;
use crate::shared::words::text;

// Raft: from one leader to a split network, then the log, then changes while it runs.

pub(super) static ELECTION: Topic = Topic {
    name: text!("Leader election", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("consensus, vote, candidate, term", context = "search terms"),
    stories: &[
        (
            Story::FirstElection,
            text!("election timeout, RequestVote, heartbeat", context = "search terms"),
        ),
        (Story::SplitVote, text!("split vote, tie, randomized timeout", context = "search terms")),
        (
            Story::LeaderCrash,
            text!("leader crash, failover, timeout, unknown outcome", context = "search terms"),
        ),
        (
            Story::SmallestCluster,
            text!(
                "quorum, majority, fault tolerance, odd number of nodes, how many replicas",
                context = "search terms"
            ),
        ),
        (Story::HungDisk, text!("slow disk, gray failure, stall", context = "search terms")),
        (
            Story::WhoCanBeElected,
            text!("election restriction, up-to-date log, exam practice", context = "search terms"),
        ),
        (
            Story::TunedCrash,
            text!("Dynatune, adaptive timeout, tuning, round trip, RTT", context = "search terms"),
        ),
        (
            Story::TunedSlowdown,
            text!("Dynatune, latency spike, needless election", context = "search terms"),
        ),
    ],
};

pub(super) static SPLIT_BRAIN: Topic = Topic {
    name: text!("Split brain", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "network partition, partition, network split, two leaders",
        context = "search terms"
    ),
    stories: &[
        (
            Story::MinorityLeader,
            text!("minority, data loss, availability", context = "search terms"),
        ),
        (Story::WriteInTheMinority, text!("quorum write, consistency", context = "search terms")),
        (
            Story::StaleLease,
            text!("stale read, clock skew, clock drift, linearizability", context = "search terms"),
        ),
        (
            Story::LocalRead,
            text!("serializable read, follower read, etcd", context = "search terms"),
        ),
        (
            Story::FatalRestart,
            text!("restart, root cause, election safety", context = "search terms"),
        ),
    ],
};

pub(super) static REPLICATION: Topic = Topic {
    name: text!("Log replication", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("replication, commit, replicated state machine", context = "search terms"),
    stories: &[
        (
            Story::AppliedTwice,
            text!("twice, duplicate, retry, idempotent, client session", context = "search terms"),
        ),
        (
            Story::ConflictingLog,
            text!("AppendEntries, conflict, log matching, figure 7", context = "search terms"),
        ),
        (Story::LostWrite, text!("data loss, leader completeness", context = "search terms")),
        (Story::WriteJustTooLate, text!("data loss, durability", context = "search terms")),
        (Story::OldTermEntry, text!("stored or committed, figure 8", context = "search terms")),
        (Story::OldTermCounted, text!("overwritten entry, figure 8", context = "search terms")),
        (Story::SnapshotRace, text!("snapshot, log compaction", context = "search terms")),
        (Story::LyingLeader, text!("Byzantine fault, liar, twins", context = "search terms")),
    ],
};

pub(super) static PLACES: Topic = Topic {
    name: text!("Across the world", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "map, places, regions, geo-replication, multi-region, WAN, latency, round trip",
        context = "search terms"
    ),
    stories: &[
        (Story::Places(PlaceStory::FarLeader), text!("leader placement", context = "search terms")),
        (
            Story::Places(PlaceStory::FarFollowerFails),
            text!("region outage", context = "search terms"),
        ),
        (
            Story::Places(PlaceStory::NearFollowerFails),
            text!("nearest quorum", context = "search terms"),
        ),
        (
            Story::Places(PlaceStory::FiveContinents),
            text!("timeout too short", context = "search terms"),
        ),
    ],
};

pub(super) static MEMBERSHIP: Topic = Topic {
    name: text!("Membership changes", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("membership, reconfiguration", context = "search terms"),
    stories: &[
        (
            Story::DisruptiveServer,
            text!("pre-vote, flapping node, disruptive server", context = "search terms"),
        ),
        (
            Story::Maintenance,
            text!(
                "failover, switchover, leadership transfer, rolling restart",
                context = "search terms"
            ),
        ),
        (Story::RemovedServer, text!("CheckQuorum, remove node", context = "search terms")),
        (Story::JointChange, text!("joint consensus, add node", context = "search terms")),
        (Story::Membership2015, text!("single-server change", context = "search terms")),
    ],
};

pub(super) static EXAMS: Topic = Topic {
    name: text!("Exam questions", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("exam, user study, Ongaro, Ousterhout", context = "search terms"),
    stories: &[
        (
            Story::Exam(ExamStory::SafeEntries),
            text!("safe to apply, commit index", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::PossibleLogs),
            text!("possible logs, log matching", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::WrongNextIndex),
            text!("nextIndex, consistency check", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::AcrossTheWorld),
            text!("wide-area network, WAN, geo-replication", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::VoteLost),
            text!("votedFor, persistent state", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::LogTailLost),
            text!("truncated log, persistent state", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::DeposedLeader),
            text!("deposed leader, stale leader", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::EarlyStepDown),
            text!("configuration change, step down", context = "search terms"),
        ),
    ],
};

// Locks: the plain deadlock first, since it needs no knowledge.

pub(super) static DEADLOCK: Topic = Topic {
    name: text!("Deadlock", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("circular wait, wait-for graph, concurrency control", context = "search terms"),
    stories: &[
        (
            Story::Locks(LockStory::OppositeOrder),
            text!("lock ordering, two-phase locking, 2PL, transaction", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::Ring),
            text!("dining philosophers, cycle, victim", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::BothUpgrade),
            text!("lock upgrade, shared lock", context = "search terms"),
        ),
        (Story::Locks(LockStory::SoftCycle), text!("wait queue, abort", context = "search terms")),
        (
            Story::Locks(LockStory::DeadlockDecided),
            text!("root cause, timing", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::NearMiss),
            text!("near miss, flaky test", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::WaitForGraph),
            text!("exam question, victim", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::NotTwoPhase),
            text!("exam question, 2PL, serializability", context = "search terms"),
        ),
    ],
};

pub(super) static PREVENTION: Topic = Topic {
    name: text!("Prevent or detect", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("deadlock prevention, deadlock detection", context = "search terms"),
    stories: &[
        (
            Story::Locks(LockStory::Prevention),
            text!("wait-die, wound-wait, no-wait", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::NoDeadlock),
            text!("lock timeout, needless abort", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::Phantom),
            text!("distributed deadlock, phantom deadlock", context = "search terms"),
        ),
    ],
};

pub(super) static LEASES: Topic = Topic {
    name: text!("Leases and fencing", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "lease, fencing, fencing token, distributed lock, Redlock",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Locks(LockStory::PausedClient),
            text!("GC pause, zombie, lost update, lock holder stops", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::LeaderCrash),
            text!("failover, lock service", context = "search terms"),
        ),
    ],
};

pub(super) static WAITING: Topic = Topic {
    name: text!("Waiting time", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("fairness, contention", context = "search terms"),
    stories: &[
        (
            Story::Locks(LockStory::ReaderStream),
            text!("starvation, readers and writers, shared lock", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::Free),
            text!("mutual exclusion, mutex, critical section, latency", context = "search terms"),
        ),
        (
            Story::Locks(LockStory::BusyShop),
            text!("lock manager, throughput", context = "search terms"),
        ),
    ],
};

// Cache: four letters, then what they cost, then messages that cross, then crashes.

pub(super) static MESI: Topic = Topic {
    name: text!("MESI", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("cache coherence, cache consistency, invalidation", context = "search terms"),
    stories: &[
        (
            Story::Cache(CacheStory::SilentUpgrade),
            text!("modified, exclusive, shared, invalid, directory", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::ReadModified),
            text!("dirty line, write-back", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::PrivateData),
            text!("MSI, private data", context = "search terms"),
        ),
        (Story::Cache(CacheStory::Bus), text!("snooping, bus", context = "search terms")),
        (
            Story::Exam(ExamStory::MesiTable),
            text!("exam question, state table", context = "search terms"),
        ),
    ],
};

pub(super) static MISSES: Topic = Topic {
    name: text!("Misses, false sharing", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("performance, slow", context = "search terms"),
    stories: &[
        (
            Story::Cache(CacheStory::ReadMostly),
            text!("hit rate, cache miss, eviction, LRU", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::FalseSharing),
            text!("false sharing, ping-pong, cache line", context = "search terms"),
        ),
        (Story::Cache(CacheStory::Padding), text!("padding, alignment", context = "search terms")),
    ],
};

pub(super) static RACES: Topic = Topic {
    name: text!("Races", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("race condition, transient state", context = "search terms"),
    stories: &[
        (
            Story::Cache(CacheStory::UpgradeRace),
            text!("concurrent writes, upgrade", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::InvalidationRace),
            text!("cache invalidation, late data", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::EvictionRace),
            text!("eviction, write-back", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::Datagrams),
            text!("UDP, TCP, reordering, packet loss", context = "search terms"),
        ),
    ],
};

pub(super) static NODE_FAILS: Topic = Topic {
    name: text!("Node failures", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("node failure, recovery", context = "search terms"),
    stories: &[
        (
            Story::Cache(CacheStory::OwnerCrash),
            text!("crash, data loss, write-back", context = "search terms"),
        ),
        (
            Story::Cache(CacheStory::PartitionedSharer),
            text!("stale read, stale cache, partition, TTL", context = "search terms"),
        ),
    ],
};

// Queue: "exactly once" answers the question that the first story leaves.

pub(super) static DUPLICATES: Topic = Topic {
    name: text!("Duplicate processing", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("twice, duplicate, redelivery, at least once", context = "search terms"),
    stories: &[
        (
            Story::Brokers(BrokerStory::FiftyRuns),
            text!(
                "processed twice, prefetch, visibility timeout, backpressure, worked on twice",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::ExactlyOnce),
            text!("exactly once, paid twice, idempotent, deduplication", context = "search terms"),
        ),
        (
            Story::Brokers(BrokerStory::EveryHour),
            text!("long job, ack deadline", context = "search terms"),
        ),
        (
            Story::Brokers(BrokerStory::TooLate),
            text!("late ack, wasted work", context = "search terms"),
        ),
        (
            Story::Brokers(BrokerStory::TwiceByChance),
            text!("lost ack, retry", context = "search terms"),
        ),
    ],
};

pub(super) static LOST_MESSAGES: Topic = Topic {
    name: text!("Lost messages", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "message queue, message broker, producer and consumer, at most once",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Brokers(BrokerStory::AcknowledgedGone),
            text!(
                "data loss, fsync, write-ahead log, WAL, disk, power failure, persistence",
                context = "search terms"
            ),
        ),
        (
            Story::Brokers(BrokerStory::OwnerDown),
            text!("failover, broker crash", context = "search terms"),
        ),
    ],
};

pub(super) static POISON: Topic = Topic {
    name: text!("Poison messages", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("poison pill, dead letter queue, DLQ", context = "search terms"),
    stories: &[
        (
            Story::Brokers(BrokerStory::Poison),
            text!("crash loop, retry limit", context = "search terms"),
        ),
        (
            Story::Brokers(BrokerStory::HeadOfLine),
            text!(
                "head-of-line blocking, ordering, FIFO, backlog, consumer lag",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static HASHING: Topic = Topic {
    name: text!("Consistent hashing", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("hash ring, sharding, partitioning, load balancing", context = "search terms"),
    stories: &[
        (
            Story::Brokers(BrokerStory::OneLeaves),
            text!("rebalance, modulo, scaling", context = "search terms"),
        ),
        (
            Story::Brokers(BrokerStory::Blip),
            text!("flapping, grace period", context = "search terms"),
        ),
        (
            Story::Brokers(BrokerStory::HotNode),
            text!("hot partition, hot key, skew", context = "search terms"),
        ),
    ],
};

// Detectors and generals: one silence, then how long to wait, then what others say.

pub(super) static HEARTBEATS: Topic = Topic {
    name: text!("Heartbeats", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "failure detector, failure detection, timeout, health check",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Detectors(DetectorStory::DeadSlowCut),
            text!("node down, crash, pause, partial failure", context = "search terms"),
        ),
        (
            Story::Detectors(DetectorStory::BehindParcel),
            text!("TCP, head-of-line blocking", context = "search terms"),
        ),
        (
            Story::Detectors(DetectorStory::HeartBeats),
            text!("gray failure, hang, liveness probe", context = "search terms"),
        ),
        (
            Story::Detectors(DetectorStory::UnluckyHeartbeats),
            text!("false alarm, false positive, packet loss", context = "search terms"),
        ),
        (
            Story::Exam(ExamStory::DetectionTime),
            text!(
                "exam question, detection time, completeness, accuracy",
                context = "search terms"
            ),
        ),
    ],
};

pub(super) static ACCRUAL: Topic = Topic {
    name: text!("φ accrual", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("phi, adaptive timeout", context = "search terms"),
    stories: &[
        (
            Story::Detectors(DetectorStory::ThreeEights),
            text!("threshold, Cassandra, Akka", context = "search terms"),
        ),
        (
            Story::Detectors(DetectorStory::WorseLink),
            text!("jitter, false alarm", context = "search terms"),
        ),
    ],
};

pub(super) static GOSSIP: Topic = Topic {
    name: text!("SWIM, gossip", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("SWIM, gossip, epidemic protocol", context = "search terms"),
    stories: &[
        (
            Story::Detectors(DetectorStory::OneWay),
            text!("partial partition, asymmetric link, indirect ping", context = "search terms"),
        ),
        (
            Story::Detectors(DetectorStory::SickAccuser),
            text!("Lifeguard, suspicion", context = "search terms"),
        ),
        (
            Story::Detectors(DetectorStory::Ghost),
            text!("zombie, ghost node, tombstone", context = "search terms"),
        ),
    ],
};

pub(super) static GENERALS: Topic = Topic {
    name: text!("Two generals", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("agreement, common knowledge, impossibility", context = "search terms"),
    stories: &[
        (
            Story::Generals(GeneralsStory::Together),
            text!(
                "coordinated attack, acknowledgement, not the Byzantine generals",
                context = "search terms"
            ),
        ),
        (
            Story::Generals(GeneralsStory::LastLost),
            text!("unreliable network, handshake", context = "search terms"),
        ),
    ],
};

pub(super) static CLOCKS: Topic = Topic {
    name: text!("Logical clocks", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!(
        "logical time, happened before, happens before, causality, order of events",
        context = "search terms"
    ),
    stories: &[
        (
            Story::Clocks(ClockStory::Lamport),
            text!("Lamport clock, Lamport timestamp, space-time diagram", context = "search terms"),
        ),
        (
            Story::Clocks(ClockStory::Vector),
            text!("vector clock, vector timestamp, partial order", context = "search terms"),
        ),
    ],
};

// The whole system: the parts of the tour, in their order.

pub(super) static START: Topic = Topic {
    name: text!("Startup and election", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("tour, whole system, overview", context = "search terms"),
    stories: &[
        (
            Story::of_tour(TourPart::Introduction),
            text!("introduction, architecture", context = "search terms"),
        ),
        (Story::of_tour(TourPart::StartUp), text!("start-up, bootstrap", context = "search terms")),
        (
            Story::of_tour(TourPart::Election),
            text!("election in a cluster", context = "search terms"),
        ),
    ],
};

pub(super) static MESSAGES: Topic = Topic {
    name: text!("Nodes and clients", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("tour, whole system", context = "search terms"),
    stories: &[
        (
            Story::of_tour(TourPart::Communication),
            text!("communication, logging, trace", context = "search terms"),
        ),
        (Story::of_tour(TourPart::Client), text!("client timeout, RPC", context = "search terms")),
    ],
};

pub(super) static LAYERS: Topic = Topic {
    name: text!("Locks, queue, cache", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("tour, whole system", context = "search terms"),
    stories: &[
        (
            Story::of_tour(TourPart::Deadlock),
            text!("synchronization, deadlock in a shop", context = "search terms"),
        ),
        (Story::of_tour(TourPart::Delivery), text!("delivery of orders", context = "search terms")),
        (Story::of_tour(TourPart::Coherence), text!("coherent prices", context = "search terms")),
    ],
};

pub(super) static FAILURES: Topic = Topic {
    name: text!("Failures and metrics", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("tour, whole system", context = "search terms"),
    stories: &[
        (
            Story::of_tour(TourPart::Failure),
            text!(
                "failure scenario, leader's machine, fault injection, chaos, nemesis",
                context = "search terms"
            ),
        ),
        (
            Story::of_tour(TourPart::Figures),
            text!("metrics, monitoring, benchmark", context = "search terms"),
        ),
        (
            Story::of_tour(TourPart::Tests),
            text!("testing, planted bug, invariant, quiz", context = "search terms"),
        ),
        (
            Story::of_tour(TourPart::Conclusion),
            text!("conclusion, claims and limits", context = "search terms"),
        ),
        (
            Story::System(SystemStory::MachineCrash),
            text!("machine crash, layers", context = "search terms"),
        ),
    ],
};

// What has happened, from the simplest mechanism on.

pub(in crate::screens::catalogue) static INCIDENTS: Topic = Topic {
    name: text!("Real outages", context = "topic"),
    // Translators: Search terms, separated by commas. Add or drop any.
    terms: text!("incident, outage, postmortem", context = "search terms"),
    stories: &[
        (
            Story::Happened(Incident::GitHub2018),
            text!(
                "GitHub, failover, split brain, asynchronous replication",
                context = "search terms"
            ),
        ),
        (
            Story::Happened(Incident::Cloudflare2020),
            text!(
                "Cloudflare, etcd, partial partition, flapping leader, pre-vote",
                context = "search terms"
            ),
        ),
        (
            Story::Happened(Incident::Aws2025),
            text!("AWS, DynamoDB, DNS, race condition, fencing", context = "search terms"),
        ),
        (
            Story::Happened(Incident::Nats2025),
            text!("NATS, Jepsen, fsync, data loss", context = "search terms"),
        ),
        (
            Story::Happened(Incident::IncidentIo2022),
            text!("incident.io, poison message, crash loop", context = "search terms"),
        ),
        (
            Story::Happened(Incident::GitHub2012),
            text!("GitHub, STONITH, heartbeat, split brain", context = "search terms"),
        ),
    ],
};
