//! The part that limits a busy queue's throughput, found by where its messages wait.

use lockstep_framework::check::outage::all_nodes;
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;

use super::rates::busy_percent;
use crate::protocol::node::Node;
use crate::protocol::producer::Producer;
use crate::protocol::setting::Sync;

/// The share of the last second from which a busy broker counts as saturated, in percent.
const SATURATED_PERCENT: u64 = 98;
/// The number of puts in its inbox from which it does so before that second is over.
const SATURATED_PUTS: usize = 100;
/// The stored messages pile up if they are more than one part in this many of a second's load.
const PILE_PARTS: u64 = 10;

/// The part that limits a queue's throughput.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bottleneck {
    /// A producer skips load because its window is full, although brokers have time to spare.
    Window,
    /// This broker cannot store messages any faster.
    Broker(NodeId),
    /// Messages wait for the window or for consumers, and writes take most of each round trip.
    Disks,
    /// Stored messages pile up.
    Consumers,
}

impl Bottleneck {
    /// Finds the bottleneck of a queue that is `offered` so many messages a second. A fault that
    /// stops one of the ring's `members` or cuts a link is none: it holds messages up by itself.
    pub(super) fn find(
        world: &World<ClusterNode<AnyStateMachine>>,
        members: NodeSet,
        offered: u64,
    ) -> Option<Self> {
        let all = all_nodes(world);
        let links = || {
            let of = move |one| all.iter().flat_map(move |other| [(one, other), (other, one)]);
            members.iter().flat_map(of).map(|(from, to)| world.link(from, to))
        };
        if members.iter().any(|id| !world.node(id).runs()) || links().any(|link| !link.up) {
            return None;
        }
        let nodes = || all.iter().filter_map(|id| world.node(id).process.own::<Node>());
        let brokers = || nodes().filter_map(Node::broker);
        let ready = brokers().map(|broker| broker.queue().ready_count());
        let prefetched = nodes().filter_map(Node::consumer).map(|it| it.prefetched().len());
        let has_pile = ready.chain(prefetched).sum::<usize>() as u64 * PILE_PARTS > offered;
        let saturated = brokers()
            .map(|it| (it.unserved_puts(), it.setup().node))
            .filter(|(puts, id)| {
                *puts >= SATURATED_PUTS
                    || busy_percent(world, *id, world.now_us()) >= SATURATED_PERCENT
            })
            .max_by_key(|(_, id)| (busy_percent(world, *id, world.now_us()), *id));
        let is_full = |producer: &Producer| {
            producer.is_skipping(world.now_us())
                && producer.in_flight().len() >= producer.setup().features.window.into()
        };
        // A request and its reply have two delays and one write between them.
        let delay_us = links().map(|link| link.settings.delay_max_us).max()?;
        let waits_for_disks = world.max_sync_us() > 2 * delay_us
            && brokers().any(|broker| broker.setup().features.sync == Sync::Always);
        let is_working = |id: NodeId| {
            let consumer = world.node(id).process.own().and_then(Node::consumer);
            consumer.is_none_or(|it| it.run().is_some() || !it.is_subscribed())
        };
        match saturated {
            // Idle consumers wait for deliveries, each of which follows a write.
            _ if has_pile && waits_for_disks && !all.iter().all(is_working) => Some(Self::Disks),
            _ if has_pile => Some(Self::Consumers),
            Some((_, broker)) => Some(Self::Broker(broker)),
            None if !nodes().filter_map(Node::producer).any(is_full) => None,
            None if waits_for_disks => Some(Self::Disks),
            None => Some(Self::Window),
        }
    }
}
