//! Performance metrics of the caches: hits, misses by cause, and latency.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::times::Times;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::world::World;
use serde::Serialize;

use super::tally::Tally;
use crate::ext::*;

/// The number of recent operations per node whose latencies are counted.
const LATEST: usize = 1_000;

/// Performance metrics of the caches.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Metrics {
    /// The number of reads and writes begun.
    pub accesses: u64,
    /// The number of accesses that the local copy served.
    pub hits: u64,
    /// The misses, by cause.
    pub misses: Misses,
    /// The number of exclusive copies written without a request.
    pub silent_upgrades: u64,
    /// The number of copies invalidated by another node's request.
    pub invalidations: u64,
    /// The number of modified copies written back to memory.
    pub write_backs: u64,
    /// The number of messages sent.
    pub messages: u64,
    /// The latency of reads and writes, including hits.
    pub access: Times,
    /// The latency of misses.
    pub miss: Times,
}

/// Counts of misses by cause: see [`tally`](super::tally).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Misses {
    /// The node had never had the line.
    pub cold: u64,
    /// The node had evicted the line to make room for another.
    pub capacity: u64,
    /// The node had dropped the line: on request, for a write-back deadline, or because its lease
    /// had expired.
    pub dropped: u64,
    /// Another node wrote the same word, or the copy did not permit a write.
    pub coherence: u64,
    /// Another node's request for a different word invalidated the copy.
    pub false_sharing: u64,
}

/// Computes the metrics of the run so far.
pub(super) fn metrics(world: &World<ClusterNode<AnyStateMachine>>, tally: &Tally) -> Metrics {
    let (mut all, mut missed) = (Vec::new(), Vec::new());
    let caches = world.nodes().iter().filter_map(|node| node.process.cache_node()?.cache());
    for cache in caches {
        for operated in cache.processor().record().newest_first().take(LATEST) {
            let Some(took_us) = operated.operation.address().and(operated.took_us()) else {
                continue;
            };
            all.push(took_us);
            if !operated.hit {
                missed.push(took_us);
            }
        }
    }
    Metrics {
        accesses: tally.accesses,
        hits: tally.hits,
        misses: tally.misses,
        silent_upgrades: tally.silent_upgrades,
        invalidations: tally.invalidations,
        write_backs: tally.write_backs,
        messages: world.sent(),
        access: Times::of(all),
        miss: Times::of(missed),
    }
}
