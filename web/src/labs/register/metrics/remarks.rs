//! The sentences that say what a figure leaves out, or what it follows from.

use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say};
use crate::tools::metrics::recent::Recent;

/// The highest share of cache hits that is expected, per mille.
pub(super) const MAX_EXPECTED_HITS: u64 = 950;
/// The line of `cache_misses` for those of an evicted copy.
const CAPACITY_MISSES: usize = 1;

/// Says what a broker's rate follows from.
pub(super) fn service_time(language: Language, recent: Recent<'_>) -> Option<String> {
    (recent.count("queue_finished") > 0).then(|| {
        match recent.has_level("queue_broker_busy_percent") {
            true => {
                say!(language, "This follows from an assumed service time, and is no benchmark.")
            }
            false => say!(language, "Brokers take no time here, so this is no benchmark of them."),
        }
    })
}

/// Counts the messages of the load that no latency includes.
pub(super) fn skipped_load(language: Language, recent: Recent<'_>) -> Option<String> {
    let skipped = Some(recent.count("queue_load_skipped")).filter(|count| *count > 0)?;
    let count = grouped(skipped);
    Some(say!(language, "Skipped in the last 2 s, and not timed: {count}."))
}

/// Counts the customers of a rush whose waits no figure includes.
pub(super) fn customers_left(language: Language, recent: Recent<'_>) -> Option<String> {
    let left = Some(recent.count("shop_customers_left")).filter(|count| *count > 0)?;
    let count = grouped(left);
    Some(say!(language, "Customers who left early in the last 2 s: {count}."))
}

/// Says why the caches hit more often than expected, if they do.
pub(super) fn many_hits(language: Language, recent: Recent<'_>) -> Option<String> {
    recent.share("cache_accesses").filter(|share| *share > MAX_EXPECTED_HITS)?;
    Some(match recent.count_line("cache_misses", CAPACITY_MISSES) {
        0 => say!(language, "Higher than expected: the caches have room for all prices in use."),
        _ => say!(language, "Higher than expected: few prices are evicted or changed."),
    })
}
