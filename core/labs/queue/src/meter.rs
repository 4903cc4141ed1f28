//! The queue's time series: its throughput, its backlog, its waiting times and its repeated work.

use std::mem::replace;

use lockstep_framework::lab::metrics::{Ended, Meter, Metric, Record, Run};

use super::metrics::{oldest_wanted_us, wanted_us};
use super::rates::busy_percent;
use crate::checks::{QueueMonitor, Totals};
use crate::protocol::node::Node;
use crate::protocol::producer::Put;

static MESSAGES: Metric = Metric::level(
    "queue_messages",
    "Messages of the queue: ready for a consumer, out with one, or held up.",
)
.by("state", &["ready", "out", "held_up"]);
static OLDEST: Metric = Metric::age(
    "queue_oldest_message_age",
    "Time for which the oldest message that is not done has waited, also at its producer.",
);
static PUT: Metric = Metric::duration(
    "queue_put_latency",
    "Time from wanting to put a message to hearing that it is stored.",
);
static DELIVERIES: Metric = Metric::rate("queue_deliveries", "Messages that a consumer was given.");
static REDELIVERIES: Metric =
    Metric::count("queue_redeliveries", "Deliveries of a message that had been delivered before.");
static DUPLICATES: Metric =
    Metric::count("queue_duplicate_works", "Work that was done on a message again.");
static DEAD: Metric = Metric::count("queue_dead_letters", "Messages that were given up.");
static FINISHED: Metric =
    Metric::rate("queue_finished", "Messages that a broker has recorded as done, as their owner.")
        .by_node();
static DONE: Metric = Metric::duration(
    "queue_done_latency",
    "Time from wanting to put a message until its owner records it as done.",
);
static IN_FLIGHT: Metric =
    Metric::level("queue_puts_in_flight", "Puts that producers have sent, without an answer yet.");
static HELD_BACK: Metric = Metric::level(
    "queue_puts_held_back",
    "Messages that producers hold back for a full window, or for their group's put in flight.",
);
static SKIPPED: Metric = Metric::rate(
    "queue_load_skipped",
    "Messages of the load that were never put: their producer was stopped, or held too many back.",
);
static BUSY: Metric = Metric::level(
    "queue_broker_busy_percent",
    "Share of the last second that a broker has spent on storing messages.",
)
.by_node();

/// The parts in which the skipped messages of stopped producers are counted.
const PARTS_PER_MESSAGE: u64 = 1_000_000;

/// The meter that records the queue's time series.
#[derive(Debug, Default)]
pub(super) struct QueueMeter {
    /// The progress through each producer's puts.
    put: Ended,
    /// The progress through each broker's finished messages.
    done: Ended,
    /// The load that stopped producers have missed, in [`PARTS_PER_MESSAGE`].
    missed_parts: u64,
    /// The end of the last closed bucket, in microseconds.
    sampled_us: u64,
}

impl QueueMeter {
    /// Counts the skipped messages of the load. A producer that is down or paused skips all.
    fn skipped(&mut self, now_us: u64, run: &Run, record: &Record) -> u64 {
        // Only whole buckets accumulate, so the total does not depend on where a survey paused.
        let is_whole = now_us.is_multiple_of(record.width_us());
        let passed_us = if is_whole { now_us - replace(&mut self.sampled_us, now_us) } else { 0 };
        let mut skipped = 0;
        for node in run.world.nodes() {
            let Some(producer) = node.process.own().and_then(Node::producer) else { continue };
            skipped += producer.skipped();
            if let Some(load_us) = producer.load_us()
                && !node.runs()
                && producer.pace().shape.lasts_at(now_us)
            {
                self.missed_parts += passed_us * PARTS_PER_MESSAGE / load_us;
            }
        }
        skipped + self.missed_parts / PARTS_PER_MESSAGE
    }
}

impl Meter for QueueMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![
            &MESSAGES,
            &OLDEST,
            &PUT,
            &DELIVERIES,
            &REDELIVERIES,
            &DUPLICATES,
            &DEAD,
            &FINISHED,
            &DONE,
            &IN_FLIGHT,
            &HELD_BACK,
            &SKIPPED,
            &BUSY,
        ]
    }

    fn look(&mut self, now_us: u64, run: &Run, record: &mut Record) {
        let nodes = || run.world.nodes().iter().filter_map(|node| node.process.own::<Node>());
        let queues = || nodes().filter_map(Node::broker).map(|broker| broker.queue());
        let ready = queues().map(|queue| queue.ready_count() as u64).sum();
        let out = queues().map(|queue| queue.in_flight_count() as u64).sum();
        record.set(&MESSAGES, 0, ready);
        record.set(&MESSAGES, 1, out);
        let producers = || nodes().filter_map(Node::producer);
        record.set(&IN_FLIGHT, 0, producers().map(|it| it.in_flight().len() as u64).sum());
        record.set(&HELD_BACK, 0, producers().map(|it| it.waiting() as u64).sum());
        for (nth, producer) in producers().enumerate() {
            let puts = self.put.of(nth, producer.puts(), Put::has_ended);
            let times = puts.filter_map(|put| Some(put.stored_us? - put.wanted_us()));
            times.for_each(|took_us| record.took(&PUT, took_us));
        }
        let skipped = self.skipped(now_us, run, record);
        record.set(&SKIPPED, 0, skipped);
        let Some(monitor) = run.monitor.own_as::<QueueMonitor>() else { return };
        for broker in nodes().filter_map(Node::broker).map(|broker| broker.setup().node) {
            let finishes = monitor.finishes(broker);
            // A spare broker has no rate until it joins.
            let is_member = monitor.ring().is_some_and(|it| it.ring().members.contains(broker));
            if is_member || !finishes.is_empty() {
                record.set(&FINISHED, broker.index(), finishes.len() as u64);
            }
            record.set(&BUSY, broker.index(), busy_percent(&run.world, broker, now_us));
            for finish in self.done.of(broker.index(), finishes, |_| true) {
                if let Some(wanted_us) = wanted_us(&run.world, finish.id) {
                    record.took(&DONE, finish.time_us - wanted_us);
                }
            }
        }
        // The others wait behind their group, for a retry, or for a broker that is down.
        record.set(&MESSAGES, 2, monitor.waiting().saturating_sub(ready + out));
        let Totals { deliveries, redeliveries, duplicates, dead, .. } = monitor.totals();
        let oldest_us = oldest_wanted_us(&run.world, monitor).map_or(0, |it| now_us - it);
        record.set(&OLDEST, 0, oldest_us);
        record.set(&DELIVERIES, 0, deliveries);
        record.set(&REDELIVERIES, 0, redeliveries);
        record.set(&DUPLICATES, 0, duplicates);
        record.set(&DEAD, 0, dead);
    }
}
