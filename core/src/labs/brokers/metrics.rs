//! How well the queue does: the figures that people ask for.

use serde::Serialize;

use crate::lab::machine::Machine;
use crate::lab::times::Times;
use crate::labs::brokers::checks::{BrokerMonitor, Moved, Totals};
use crate::labs::brokers::protocol::node::Node;
use crate::raft::Participant;
use crate::sim::world::World;

/// How many of the latest puts of a producer are counted: a figure of what goes on now, at a cost
/// that does not grow.
const LATEST: usize = 1_000;

/// How well it goes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Metrics {
    /// How many messages are ready to be delivered.
    pub ready: u64,
    /// How many are with consumers.
    pub out: u64,
    /// How many are not done, and no dead letters.
    pub waiting: u64,
    /// How long the oldest of them has waited, in microseconds.
    pub oldest_us: u64,
    /// How often messages were delivered.
    pub deliveries: u64,
    /// How many of these deliveries were not the first.
    pub redeliveries: u64,
    /// How often work was done.
    pub works: u64,
    /// How often it was done that had been done before.
    pub duplicates: u64,
    /// How many messages are done.
    pub done: u64,
    /// How often a message became a dead letter.
    pub dead: u64,
    /// How many messages the last new ring has moved to another owner.
    pub moved: u64,
    /// How many there were then.
    pub moved_of: u64,
    /// From putting a message to hearing that it is stored.
    pub stored: Times,
}

/// The figures of a run up to now.
pub(super) fn metrics(world: &World<Participant<Machine>>, monitor: &BrokerMonitor) -> Metrics {
    let nodes = || world.nodes().iter().filter_map(|node| node.process.own::<Node>());
    let queues = || nodes().filter_map(Node::broker).map(|broker| broker.queue());
    let mut stored = Vec::new();
    for producer in nodes().filter_map(Node::producer) {
        let puts = producer.puts();
        let latest = (puts.len().saturating_sub(LATEST)..puts.len()).filter_map(|at| puts.get(at));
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
