//! The registry of searchable content: each lab's place in the overview, its topics, and the weeks
//! of the course. A new story needs a line in `topics` or `agreement`; a test fails if it has
//! none.

mod agreement;
pub(super) mod comparisons;
mod course;
mod exercises;
mod pictures;
mod practice;
mod topics;

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::{
    BrokerStory, CacheStory, DetectorStory, LockStory, Story, SystemStory,
};

use crate::find::catalogue::{Shelf, Topic};
use crate::find::register::agreement::*;
pub(super) use crate::find::register::course::{BOOKS, WEEKS};
pub(super) use crate::find::register::exercises::topic_of_exercise;
pub(crate) use crate::find::register::practice::NOT_PRACTISED;
pub(super) use crate::find::register::practice::also_practised_under;
pub(super) use crate::find::register::topics::INCIDENTS;
use crate::find::register::topics::*;

/// The labs, in the order in which one learns. The two generals stand with the detectors: both are
/// about what a silence can mean. So do logical clocks: they also ask what a node can know.
pub(super) static SHELVES: [Shelf; 9] = [
    Shelf {
        labs: &[Lab::Raft],
        // The first page has just shown the first election.
        opening: Story::SplitVote,
        picture: pictures::two_candidates,
        topics: &[&ELECTION, &SPLIT_BRAIN, &REPLICATION, &MEMBERSHIP, &PLACES, &EXAMS],
    },
    Shelf {
        labs: &[Lab::Paxos],
        opening: declared("paxos-chosen"),
        picture: pictures::two_quorums,
        topics: &[&SINGLE_DECREE, &MULTI_PAXOS, &FLEXIBLE_QUORUMS],
    },
    Shelf {
        labs: &[Lab::Commit],
        opening: declared("commit-blocks"),
        picture: pictures::in_doubt,
        topics: &[&TWO_PHASE, &THREE_PHASE, &REPLICATED_COMMIT],
    },
    Shelf {
        labs: &[Lab::Pbft],
        opening: declared("pbft-lying-primary"),
        picture: pictures::lying_primary,
        topics: &[&BYZANTINE, &LIAR_BOUND, &VIEW_CHANGES],
    },
    Shelf {
        labs: &[Lab::Locks],
        opening: Story::Locks(LockStory::OppositeOrder),
        picture: pictures::deadlock,
        topics: &[&DEADLOCK, &PREVENTION, &LEASES, &WAITING],
    },
    Shelf {
        labs: &[Lab::Cache],
        opening: Story::Cache(CacheStory::SilentUpgrade),
        picture: pictures::four_states,
        topics: &[&MESI, &MISSES, &RACES, &NODE_FAILS],
    },
    Shelf {
        labs: &[Lab::Brokers],
        opening: Story::Brokers(BrokerStory::FiftyRuns),
        picture: pictures::fifty_runs,
        topics: &[&DUPLICATES, &LOST_MESSAGES, &POISON, &HASHING],
    },
    Shelf {
        labs: &[Lab::Detectors, Lab::Generals],
        opening: Story::Detectors(DetectorStory::DeadSlowCut),
        picture: pictures::silence,
        topics: &[&HEARTBEATS, &ACCRUAL, &GOSSIP, &GENERALS, &CLOCKS],
    },
    Shelf {
        labs: &[Lab::System],
        opening: Story::System(SystemStory::MachineCrash),
        picture: pictures::layers,
        topics: &[&START, &MESSAGES, &LAYERS, &FAILURES],
    },
];

/// Subjects and products that have no story here, with the topic that is nearest to them.
pub(super) static NEAREST: [(&str, &Topic); 9] = [
    ("bully, ring election, zookeeper, consul", &ELECTION),
    ("zab, viewstamped, chain replication", &REPLICATION),
    ("tendermint, hotstuff, blockchain", &BYZANTINE),
    ("crdt, eventual consistency", &SPLIT_BRAIN),
    ("ricart, agrawala, maekawa, token ring, semaphore, semafor, banker", &DEADLOCK),
    ("chord, dht, kademlia", &HASHING),
    ("saga, outbox, kafka, rabbitmq, sqs, retry storm, circuit breaker", &DUPLICATES),
    ("redis, chubby", &LEASES),
    ("thundering herd, stampede, memcached", &MISSES),
];
