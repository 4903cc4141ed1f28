//! The figures that each lab's metrics open with, and the groups that all metrics fold into.
//!
//! Only the lazy UI reads these tables, so they add nothing to a lab's own chunk.

mod remarks;
#[cfg(test)]
mod tests;

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::protocol::setting::Setting;
use lockstep_core::labs::queue::rates::BUSY_RATE;
use lockstep_core::sim::time::SECOND_US;

use crate::shared::run::Run;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, plural, say, text, tr};
use crate::tools::metrics::figure::Measure::{Highest, Median, Rate, Share, Slowest, Sum, Total};
use crate::tools::metrics::figure::{Figure, Referral, Target};
use crate::tools::metrics::groups::Grouping;

const SENT: Figure = Figure::new(Total, "messages_sent");
const REQUEST_LATENCY: Figure = Figure::new(Median, "request_latency");
const LOCK_WAIT: Figure = Figure::new(Median, "lock_wait");
const HIT_RATE: Figure = Figure::new(Share, "cache_accesses").titled(text!("Cache hits, so far"));

const SYSTEM: &[Figure] = &[
    Figure::LEADERLESS
        .titled(text!("Longest election (time without a leader)"))
        .with_target(Target::Below(SECOND_US)),
    LOCK_WAIT
        .with_target(Target::Between(10_000, 50_000))
        .with_output("shop_parcels")
        .with_remark(remarks::customers_left),
    Figure::new(Rate, "shop_parcels").titled(text!("Orders shipped")).with_referral(Referral {
        sentence: text!("The target of 1,000 messages a second is measured in the load test."),
        button: text!("Open the load test"),
        config: LabConfig::of_load_test,
    }),
    HIT_RATE
        .with_target(Target::Expected(850, remarks::MAX_EXPECTED_HITS))
        .with_output("shop_parcels")
        .with_remark(remarks::many_hits),
];
const RAFT: &[Figure] = &[
    Figure::LEADERLESS,
    Figure::new(Total, "elections"),
    Figure::new(Median, "commit_latency"),
    REQUEST_LATENCY,
];
const LOCKS: &[Figure] = &[
    LOCK_WAIT,
    Figure::new(Sum, "lock_waiters"),
    Figure::new(Total, "lock_grants"),
    Figure::new(Total, "transaction_aborts"),
];
const CACHE: &[Figure] = &[
    HIT_RATE,
    Figure::new(Total, "cache_misses"),
    Figure::new(Total, "cache_invalidations"),
    Figure::new(Total, "cache_write_backs"),
];
const BROKERS: &[Figure] = &[
    BACKLOG,
    Figure::new(Highest, "queue_oldest_message_age"),
    Figure::new(Median, "queue_put_latency").with_remark(remarks::skipped_load),
    Figure::new(Total, "queue_redeliveries"),
];
/// The target of each broker, in messages a second.
const BROKER_RATE: u64 = 1_000;
const FINISHED: Figure = Figure::new(Slowest, "queue_finished")
    .titled(text!("Messages finished, slowest broker"))
    .with_remark(remarks::service_time);
const DONE_LATENCY: Figure =
    Figure::new(Median, "queue_done_latency").with_remark(remarks::skipped_load);
const DONE_IN_TIME: Figure =
    DONE_LATENCY.with_target(Target::Below(60_000)).with_skipped("queue_load_skipped");
const BACKLOG: Figure = Figure::new(Sum, "queue_messages");
const HELD_BACK: Figure = Figure::new(Sum, "queue_puts_held_back");
const BUSY_BROKERS: &[Figure] = &[FINISHED, DONE_LATENCY, BACKLOG, HELD_BACK];
const LOAD_TEST: &[Figure] =
    &[FINISHED.with_target(Target::AtLeast(BROKER_RATE)), DONE_IN_TIME, BACKLOG, HELD_BACK];
const LIGHT_LOAD_TEST: &[Figure] = &[FINISHED, DONE_IN_TIME, BACKLOG, HELD_BACK];
const DETECTORS: &[Figure] = &[
    Figure::new(Median, "detector_detection_time"),
    Figure::new(Total, "detector_false_alarms").titled(text!("False positives of all detectors")),
    Figure::new(Total, "crashes"),
    SENT,
];
const GENERALS: &[Figure] = &[
    SENT,
    Figure::new(Total, "messages_lost"),
    Figure::new(Highest, "generals_heard").titled(text!("Last message received")),
    Figure::new(Sum, "generals_attacked").titled(text!("Generals who have attacked")),
];
/// Single-decree Paxos has no slots, so the disk writes move up there.
const PAXOS: &[Figure] = &[
    Figure::new(Highest, "paxos_round").titled(text!("Highest round promised")),
    Figure::new(Highest, "paxos_applied").titled(text!("Highest slot applied")),
    SENT,
    Figure::new(Total, "disk_writes"),
    Figure::new(Total, "messages_lost"),
];
const COMMIT: &[Figure] = &[
    Figure::new(Sum, "commit_in_doubt").titled(text!("Participants in doubt")),
    Figure::new(Sum, "commit_balance").titled(text!("Sum of all balances")),
    SENT,
    Figure::new(Total, "disk_writes"),
];
const PBFT: &[Figure] = &[
    Figure::new(Highest, "pbft_view").titled(text!("Highest view")),
    Figure::new(Highest, "pbft_executed").titled(text!("Highest number executed")),
    REQUEST_LATENCY,
    SENT,
];
const QUORUMS: &[Figure] = &[
    REQUEST_LATENCY,
    Figure::new(Highest, "quorums_siblings").titled(text!("Most values for one key")),
    Figure::new(Sum, "quorums_hints").titled(text!("Hints waiting for handoff")),
    SENT,
];
/// A program need not show a term or a commit index. The kernel's metrics then fill the places.
const CODE: &[Figure] = &[
    Figure::new(Highest, "code_term").titled(text!("Highest term")),
    Figure::new(Highest, "code_commit").titled(text!("Highest commit index")),
    SENT,
    Figure::new(Total, "messages_lost"),
];

/// Lists the figures that a run's lab puts first. A declared lab without a line here gets its
/// first four metrics: its gauges, then its clients' latency, then its traffic.
pub(crate) fn figures(run: &Run) -> &'static [Figure] {
    match run.scene.lab {
        Lab::Raft => RAFT,
        Lab::Locks => LOCKS,
        Lab::Cache => CACHE,
        Lab::Generals => GENERALS,
        Lab::Queue => of_queue(run),
        Lab::Detectors => DETECTORS,
        Lab::System => SYSTEM,
        Lab::Paxos => PAXOS,
        Lab::Commit => COMMIT,
        Lab::Pbft => PBFT,
        Lab::Quorums => QUORUMS,
        Lab::Code => CODE,
        #[allow(unreachable_patterns, reason = "there may be no other declared lab")]
        _ => &[],
    }
}

/// Lists the queue's figures. Under a heavy load they are about throughput, and they have targets
/// if the load is enough to meet them. The user may lower it, or spread it over more brokers.
fn of_queue(run: &Run) -> &'static [Figure] {
    let config = run.session.config();
    let (Some(queue), Some(view)) = (config.queue(), run.scene.view.queue()) else {
        return BROKERS;
    };
    let (offered, members) = (config.queue_load_rate(), u64::from(queue.layout().members));
    let percent = run.session.setting(AnySetting::from(Setting::LoadPercent)).unwrap_or(100);
    let millionths = view.ring.shares.iter().map(|(_, share)| *share).min().unwrap_or(0);
    match offered {
        ..BUSY_RATE => BROKERS,
        _ if offered < members * BROKER_RATE => BUSY_BROKERS,
        _ if offered * percent / 100 * millionths / 1_000_000 < BROKER_RATE => LIGHT_LOAD_TEST,
        _ => LOAD_TEST,
    }
}

/// The groups of all labs' metrics: one for each layer.
pub(crate) const GROUPING: Grouping = Grouping { title, total };

/// Returns the title of a metric's group, which follows from the first word of its name.
fn title(language: Language, lab: Lab, metric: &str) -> &'static str {
    match metric.split('_').next().unwrap_or_default() {
        "messages" | "disk" | "crashes" => tr!(language, "Traffic", context = "group of metrics"),
        "request" | "requests" => tr!(language, "Clients"),
        "shop" => tr!(language, "Orders", context = "group of metrics"),
        "lock" | "transaction" => language.lab(Lab::Locks),
        "cache" => language.lab(Lab::Cache),
        "queue" => language.lab(Lab::Queue),
        "detector" => language.lab(Lab::Detectors),
        _ if lab.has_raft() => language.lab(Lab::Raft),
        _ => language.lab(lab),
    }
}

/// Says the total of a metric that sums up its group.
fn total(language: Language, metric: &str, total: u64) -> Option<String> {
    let count = grouped(total);
    Some(match metric {
        "shop_parcels" => say!(language, "{count} shipped"),
        "elections" => plural!(language, total, "{count} election", "{count} elections"),
        "transaction_aborts" => plural!(language, total, "{count} abort", "{count} aborts"),
        "cache_misses" => plural!(language, total, "{count} miss", "{count} misses"),
        "queue_redeliveries" => {
            plural!(language, total, "{count} redelivery", "{count} redeliveries")
        }
        "messages_sent" => plural!(language, total, "{count} message", "{count} messages"),
        "detector_false_alarms" => {
            plural!(language, total, "{count} false positive", "{count} false positives")
        }
        _ => return None,
    })
}
