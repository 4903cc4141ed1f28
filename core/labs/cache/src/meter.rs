//! The cache lab's meter: hits, misses by cause, latency, invalidations and write-backs.

use lockstep_framework::lab::metrics::{Ended, Meter, Metric, Record, Run};

use super::metrics::Misses;
use super::monitor::CacheWatch;
use crate::ext::*;
use crate::protocol::operation::{HistoryEntry, Outcome};

static ACCESSES: Metric = Metric::share("cache_accesses", "Reads and writes that were begun.")
    .by("result", &["hit", "miss"]);
static MISSES: Metric = Metric::count("cache_misses", "Reads and writes that missed.")
    .by("cause", &["cold", "capacity", "dropped", "coherence", "false_sharing"]);
static ACCESS: Metric = Metric::duration(
    "cache_access_latency",
    "Time that a read or a write takes, hits too, with its wait behind earlier ones.",
);
static INVALIDATIONS: Metric =
    Metric::rate("cache_invalidations", "Copies that another node's request has taken away.");
static WRITE_BACKS: Metric =
    Metric::rate("cache_write_backs", "Modified copies that were written back to memory.");

/// The meter of the caches.
#[derive(Debug, Default)]
pub(super) struct CacheMeter {
    /// Tracks which completed operations of each processor have been measured.
    done: Ended,
}

impl Meter for CacheMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![&ACCESSES, &ACCESS, &MISSES, &INVALIDATIONS, &WRITE_BACKS]
    }

    fn look(&mut self, _: u64, run: &Run, record: &mut Record) {
        let caches = run.world.nodes().iter().filter_map(|node| node.process.cache_node()?.cache());
        for (nth, cache) in caches.enumerate() {
            let operations = cache.processor().record();
            let done = self.done.of(nth, operations, |one| one.outcome != Outcome::Pending);
            let accesses = done.filter(|one| one.operation.address().is_some());
            let times = accesses.filter_map(HistoryEntry::took_us);
            times.for_each(|took_us| record.took(&ACCESS, took_us));
        }
        let Some(CacheWatch { tally, .. }) = run.monitor.cache() else { return };
        let Misses { cold, capacity, dropped, coherence, false_sharing } = tally.misses;
        record.set(&ACCESSES, 0, tally.hits);
        record.set(&ACCESSES, 1, tally.accesses - tally.hits);
        for (place, count) in
            [cold, capacity, dropped, coherence, false_sharing].into_iter().enumerate()
        {
            record.set(&MISSES, place, count);
        }
        record.set(&INVALIDATIONS, 0, tally.invalidations);
        record.set(&WRITE_BACKS, 0, tally.write_backs);
    }
}
