//! The queue's summary metrics.

use serde::Serialize;

use crate::lab::machine::Machine;
use crate::lab::times::Times;
use crate::labs::brokers::checks::{BrokerMonitor, Moved, Totals};
use crate::labs::brokers::protocol::node::Node;
use crate::raft::Participant;
use crate::sim::world::World;

/// The number of recent puts per producer in the latency metric. The limit keeps the metric current
/// and its cost constant.
const LATEST: usize = 1_000;

/// The summary metrics of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Metrics {
    /// The number of messages that are ready for delivery.
    pub ready: u64,
    /// The number of messages in flight.
    pub out: u64,
    /// The number of messages that are neither done nor dead letters.
    pub waiting: u64,
    /// The age of the oldest of them, in microseconds.
    pub oldest_us: u64,
    /// The number of deliveries.
    pub deliveries: u64,
    /// The number of deliveries after a message's first.
    pub redeliveries: u64,
    /// The number of times that a message was processed.
    pub works: u64,
    /// The number of times that an already processed message was processed again.
    pub duplicates: u64,
    /// The number of messages that are done.
    pub done: u64,
    /// The number of times that a message became a dead letter.
    pub dead: u64,
    /// The number of messages that the last ring change moved to another owner.
    pub moved: u64,
    /// The number of unfinished messages at that change.
    pub moved_of: u64,
    /// The latency from a put to its acknowledgement.
    pub stored: Times,
}

/// Computes the metrics of the run so far.
pub(super) fn metrics(world: &World<Participant<Machine>>, monitor: &BrokerMonitor) -> Metrics {
    let nodes = || world.nodes().iter().filter_map(|node| node.process.own::<Node>());
    let queues = || nodes().filter_map(Node::broker).map(|broker| broker.queue());
    let mut stored = Vec::new();
    for producer in nodes().filter_map(Node::producer) {
        let latest = producer.puts().newest_first().take(LATEST);
        stored.extend(latest.filter_map(|put| Some(put.stored_us? - put.began_us)));
    }
    let Totals { deliveries, redeliveries, works, duplicates, dead, done } = monitor.totals();
    let Moved { moved, all, .. } = monitor.moved();
    let oldest = monitor.undone().next();
    Metrics {
        ready: queues().map(|queue| queue.ready_count() as u64).sum(),
        out: queues().map(|queue| queue.in_flight_count() as u64).sum(),
        waiting: monitor.waiting(),
        oldest_us: oldest.map_or(0, |(_, message)| world.now_us() - message.since_us),
        deliveries,
        redeliveries,
        works,
        duplicates,
        done,
        dead,
        moved,
        moved_of: all,
        stored: Times::of(stored),
    }
}
