//! The queue's summary metrics.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::times::Times;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::world::World;
use serde::Serialize;

use crate::checks::{Moved, QueueMonitor, Totals};
use crate::protocol::node::Node;
use crate::protocol::producer::{Producer, Put};
use crate::protocol::record::Id;

/// The number of recent puts per producer in the latency metric. The limit keeps the metric current
/// and its cost constant.
const LATEST: usize = 1_000;

/// The number of the first unfinished messages among which the oldest is sought.
const MAX_EXAMINED: usize = 32;

/// The summary metrics of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Metrics {
    /// The number of messages that are ready for delivery.
    pub ready: u64,
    /// The number of messages in flight.
    pub out: u64,
    /// The number of messages that are neither done nor dead letters.
    pub waiting: u64,
    /// The longest wait so far of a message that is unfinished or held back, in microseconds.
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

/// Returns the time at which the application wanted to put a message.
pub(super) fn wanted_us(world: &World<ClusterNode<AnyStateMachine>>, id: Id) -> Option<u64> {
    world.node(id.producer()).process.own::<Node>()?.producer()?.put(id).map(Put::wanted_us)
}

/// Returns that time for the oldest message that is unfinished or held back.
pub(super) fn oldest_wanted_us(
    world: &World<ClusterNode<AnyStateMachine>>,
    monitor: &QueueMonitor,
) -> Option<u64> {
    let stored = monitor.undone().take(MAX_EXAMINED).filter_map(|(id, _)| wanted_us(world, id));
    let producers = world.nodes().iter().filter_map(|node| node.process.own::<Node>()?.producer());
    stored.chain(producers.filter_map(Producer::oldest_wanted_us)).min()
}

/// Computes the metrics of the run so far.
pub(super) fn metrics(
    world: &World<ClusterNode<AnyStateMachine>>,
    monitor: &QueueMonitor,
) -> Metrics {
    let nodes = || world.nodes().iter().filter_map(|node| node.process.own::<Node>());
    let queues = || nodes().filter_map(Node::broker).map(|broker| broker.queue());
    let mut stored = Vec::new();
    for producer in nodes().filter_map(Node::producer) {
        let latest = producer.puts().newest_first().take(LATEST);
        stored.extend(latest.filter_map(|put| Some(put.stored_us? - put.wanted_us())));
    }
    let Totals { deliveries, redeliveries, works, duplicates, dead, done } = monitor.totals();
    let Moved { moved, all, .. } = monitor.moved();
    Metrics {
        ready: queues().map(|queue| queue.ready_count() as u64).sum(),
        out: queues().map(|queue| queue.in_flight_count() as u64).sum(),
        waiting: monitor.waiting(),
        oldest_us: oldest_wanted_us(world, monitor).map_or(0, |it| world.now_us() - it),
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
