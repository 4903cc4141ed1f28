//! The queue's throughput: the messages that each node has handled in the last second.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::time::SECOND_US;
use lockstep_kernel::world::World;

use super::bottleneck::Bottleneck;
use crate::checks::QueueMonitor;
use crate::protocol::node::Node;

/// The number of messages a second from which nobody can follow them one by one.
pub const BUSY_RATE: u64 = 200;

/// The rates of the queue's nodes. In the run's first second, they count from its start.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rates {
    /// The messages a second of each node, by its number.
    of_nodes: Vec<u64>,
    /// The share of the last second for which each broker was busy, in percent.
    busy_percents: Vec<u64>,
    /// The messages that the producers put, or try to put, a second.
    pub offered: u64,
    /// The messages that all brokers have finished a second.
    pub finished: u64,
    /// Whether the producers put, or try to put, too many messages to follow one by one.
    pub is_busy: bool,
    /// The part of such a queue that keeps it from finishing all that is offered, if one does.
    pub bottleneck: Option<Bottleneck>,
}

impl Rates {
    /// Measures the last second of `world`.
    pub(super) fn of(world: &World<ClusterNode<AnyStateMachine>>, monitor: &QueueMonitor) -> Self {
        let (mut rates, mut wanted, now_us) = (Self::default(), 0, world.now_us());
        for (id, node) in (0..).map(NodeId).zip(world.nodes()) {
            let rate = match node.process.own::<Node>() {
                Some(Node::Broker(_)) => {
                    let rate = rate(monitor.finishes(id), |finish| finish.time_us, now_us);
                    rates.finished += rate;
                    rates.busy_percents.push(busy_percent(world, id, now_us));
                    rate
                }
                Some(Node::Consumer(consumer)) => rate(consumer.runs(), |run| run.began_us, now_us),
                Some(Node::Producer(producer)) => {
                    let rate = rate(producer.puts(), |put| put.began_us, now_us);
                    let lasts = producer.pace().shape.lasts_at(now_us);
                    let load_us = producer.load_us().filter(|_| lasts);
                    // A short burst at the run's start is no load.
                    let recent = rate.min(producer.puts().len() as u64);
                    wanted += load_us.map_or(recent, |load_us| recent.max(SECOND_US / load_us));
                    rate
                }
                _ => 0,
            };
            rates.of_nodes.push(rate);
        }
        let is_busy = wanted >= BUSY_RATE;
        let ring = monitor.ring().filter(|_| is_busy);
        let bottleneck = ring.and_then(|it| Bottleneck::find(world, it.ring().members, wanted));
        Self { offered: wanted, is_busy, bottleneck, ..rates }
    }

    /// Returns the share of the last second for which a broker was busy, in percent.
    #[must_use]
    pub fn busy_percent(&self, broker: NodeId) -> u64 {
        self.busy_percents.get(broker.index()).copied().unwrap_or(0)
    }

    /// Returns the messages a second that a broker has finished as their owner, that a consumer has
    /// begun to process, or that a producer has put.
    #[must_use]
    pub fn of_node(&self, node: NodeId) -> u64 {
        self.of_nodes.get(node.index()).copied().unwrap_or(0)
    }
}

/// Returns the share of the second before `now_us` for which a broker was busy, in percent.
/// Returns 0 for a crashed or paused broker.
pub(super) fn busy_percent(
    world: &World<ClusterNode<AnyStateMachine>>,
    id: NodeId,
    now_us: u64,
) -> u64 {
    let node = world.node(id);
    let broker = node.process.own().and_then(Node::broker).filter(|_| node.runs());
    let span_us = now_us.min(SECOND_US);
    let busy_us =
        broker.map_or(0, |it| it.busy_until_us(now_us) - it.busy_until_us(now_us - span_us));
    (100 * busy_us + span_us / 2).checked_div(span_us).unwrap_or(0)
}

/// Returns the number of `events` a second. They must be in the order of their times.
fn rate<T: Clone>(events: &SharedList<T>, time_us: impl Fn(&T) -> u64, now_us: u64) -> u64 {
    let span_us = now_us.min(SECOND_US);
    let count = events.len() - events.partition_point(|event| time_us(event) < now_us - span_us);
    (count as u64 * SECOND_US).checked_div(span_us).unwrap_or(0)
}
