//! What the queue does: the laboratory's steps with brokers and clients under load, what a message
//! costs where many wait, how even the ring is, and how much moves when a broker comes.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::{LabConfig, LabMonitor};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::choice::Choice;
use lockstep_kernel::monitor::Monitor;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::{Goal, Run};
use lockstep_queue::QueueConfig;
use lockstep_queue::ext::*;
use lockstep_queue::protocol::message::Request;
use lockstep_queue::protocol::node::Node;
use lockstep_queue::protocol::record::Draft;
use lockstep_queue::protocol::ring::{Key, Placement, Ring, Table, hash};

use super::{take_steps, unwatched};

type Bench = Run<ClusterNode<AnyStateMachine>, LabMonitor>;

/// How many messages wait, in turn, where it is measured what one costs.
pub const SIZES: [u32; 4] = [100, 1_000, 10_000, 100_000];
/// The points of a node, in turn, where it is measured how even the ring is.
pub const POINTS: [u32; 4] = [1, 10, 100, 1_000];
/// Over so many nodes, as in the paper on jump hash.
const NODES: u32 = 1_000;
/// How many messages are dealt out where it is counted how many move.
const MESSAGES: u32 = 100_000;
/// How many a producer is asked to put at once.
const AT_ONCE: u16 = 1_000;
/// How often it is looked whether there is more to do, in steps.
const SLICE: u64 = 1_000;

/// The configuration of the workload: five brokers, four producers and four consumers.
#[must_use]
pub fn config() -> LabConfig {
    let own = QueueConfig {
        brokers: 5,
        consumers: 4,
        producers: 4,
        work_us: (1_000, 5_000),
        ..QueueConfig::default()
    };
    let own = AnyConfig::from(own);
    LabConfig { own, load_us: Some(5_000), ..LabConfig::of_queue() }
}

/// Takes so many steps of the workload, with all checks, and returns the digest.
#[must_use]
pub fn steps_with_checks(steps: u64) -> u64 {
    take_steps(config().begin(1, false), steps)
}

/// The same without checks.
#[must_use]
pub fn steps_without_checks(steps: u64) -> u64 {
    take_steps(unwatched(config().begin(1, false)), steps)
}

/// Has so many messages put while nobody takes any, and then all of them worked on, with all
/// checks. Returns how many steps that took.
///
/// # Panics
/// Never: it is a queue lab.
#[must_use]
pub fn work_off(messages: u32) -> u64 {
    let mut run = LabConfig { load_us: None, ..config() }.begin(1, false);
    let nodes = |run: &Bench, wanted: fn(&Node) -> bool| -> Vec<NodeId> {
        let nodes = (0..).map(NodeId).zip(run.world.nodes());
        let is_wanted = |node: &Node| wanted(node);
        let own = nodes.filter(|(_, node)| node.process.own::<Node>().is_some_and(is_wanted));
        own.map(|(id, _)| id).collect()
    };
    let consumers = nodes(&run, |node| node.consumer().is_some());
    let producers = nodes(&run, |node| node.producer().is_some());
    let ask = |run: &mut Bench, node: NodeId, order: Request| {
        let stepped = run.world.apply(&Choice::Operate { node, operation: order.into() });
        run.monitor.observe(stepped, &run.world);
    };
    consumers.iter().for_each(|node| ask(&mut run, *node, Request::Leave));
    let mut left = messages;
    let go = |run: &mut Bench| {
        let goal = Goal::Steps(run.world.steps() + SLICE);
        while run.step(&[], goal).is_some() {}
    };
    let stored = |run: &Bench| -> usize {
        let nodes = run.world.nodes().iter();
        let producers = nodes.filter_map(|node| node.process.own::<Node>()?.producer());
        producers.map(|one| one.puts().len() - one.in_flight().len()).sum()
    };
    while stored(&run) < messages as usize {
        for node in &producers {
            let own = run.world.node(*node).process.own::<Node>().and_then(Node::producer);
            let is_idle = own.is_some_and(|producer| producer.waiting() < usize::from(AT_ONCE));
            let times = left.min(AT_ONCE.into());
            if is_idle && times > 0 {
                left -= times;
                let times = u16::try_from(times).expect("at most a thousand");
                ask(&mut run, *node, Request::Put(Draft::default(), times));
            }
        }
        go(&mut run);
    }
    consumers.iter().for_each(|node| ask(&mut run, *node, Request::Join));
    let works = |run: &Bench| -> u64 {
        let nodes = run.world.nodes().iter();
        nodes.filter_map(|node| Some(node.process.own::<Node>()?.consumer()?.works())).sum()
    };
    while works(&run) < messages.into() {
        go(&mut run);
    }
    run.world.steps()
}

/// The share of each of a thousand nodes of the circle, in millionths of the mean, where each has
/// so many points.
#[must_use]
pub fn shares(points: u32) -> Vec<u64> {
    let of_node =
        |node: u32| (0..points).map(move |point| (hash(&format!("n{node}#{point}")), node));
    let mut all: Vec<(u64, u32)> = (1..=NODES).flat_map(of_node).collect();
    all.sort_unstable();
    let mut lengths = vec![0_u128; NODES as usize];
    let mut before = all.last().map_or(0, |(point, _)| *point);
    for (point, node) in all {
        lengths[node as usize - 1] += u128::from(point.wrapping_sub(before));
        before = point;
    }
    let millionths = |length| (length * 1_000_000 * u128::from(NODES)) >> 64;
    lengths.into_iter().map(|length| u64::try_from(millionths(length)).unwrap_or(0)).collect()
}

/// How many of a thousand messages get another owner when a fifth broker comes.
#[must_use]
pub fn moved(placement: Placement) -> u32 {
    let table = |brokers| {
        let ring = Ring {
            epoch: 1,
            members: NodeSet::first(brokers),
            fresh: NodeSet::EMPTY,
            outside: NodeSet::EMPTY,
            placement,
            points: 256,
            copies: 1,
            confirm: 1,
        };
        Table::new(ring, 0)
    };
    let (before, after) = (table(4), table(5));
    let moves = |message: &u32| {
        let key = Key::of(&format!("p1-{message}"));
        before.places(key, 0).owner != after.places(key, 0).owner
    };
    let moved = (0..MESSAGES).filter(moves).count();
    u32::try_from(moved).unwrap_or(u32::MAX) / (MESSAGES / 1_000)
}
