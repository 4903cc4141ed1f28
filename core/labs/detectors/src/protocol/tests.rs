//! Tests of the detectors on a simulated cluster.

use lockstep_kernel::choice::Choice;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::world::{World, WorldConfig};

use super::bug::Bugs;
use super::message::Request;
use super::node::Node;
use super::opinion::{Detector, MemberState};
use super::setting::SettingValues;
use super::setup::NodeConfig;

const SECOND_US: u64 = 1_000_000;

fn world(nodes: u8, transport: Transport, change: impl FnOnce(&mut SettingValues)) -> World<Node> {
    let mut features = SettingValues { lifeguard: true, ..SettingValues::default() };
    change(&mut features);
    let streams = transport == Transport::Streams;
    let node = |node| {
        let node = NodeId(node);
        Node::new(NodeConfig {
            node,
            nodes,
            streams,
            load_us: None,
            features,
            bugs: Bugs::default(),
        })
    };
    let network =
        LinkSettings { delay_min_us: 2_000, delay_max_us: 6_000, ..LinkSettings::default() };
    let (sync_min_us, sync_max_us) = (500, 2_000);
    let surroundings = WorldConfig {
        seed: 7,
        transport,
        network,
        sync_min_us,
        sync_max_us,
        rules: EngineVersion::TODAY,
    };
    World::new((0..nodes).map(node).collect(), surroundings, false)
}

fn run(world: &mut World<Node>, until_us: u64) {
    while world.next_time_us().is_some_and(|time_us| time_us < until_us) {
        world.step();
    }
    world.idle_until(until_us);
}

/// Returns one detector's opinion of `about` at each other running node.
fn opinions(world: &World<Node>, about: NodeId, by: Detector) -> Vec<MemberState> {
    let others = world.nodes().iter().filter(|node| node.up && node.process.setup().node != about);
    others.filter_map(|node| node.process.opinion(about, by)).collect()
}

fn all_are(world: &World<Node>, about: NodeId, opinion: MemberState) {
    for by in Detector::ALL {
        let opinions = opinions(world, about, by);
        assert!(opinions.iter().all(|one| *one == opinion), "{by:?}: {opinions:?}");
    }
}

#[test]
fn without_faults_all_nodes_are_alive_and_every_detector_finds_a_crash() {
    let mut world = world(5, Transport::Streams, |_| {});
    run(&mut world, 5 * SECOND_US);
    (0..5).for_each(|node| all_are(&world, NodeId(node), MemberState::Alive));
    world.apply(&Choice::Crash(NodeId(2)));
    run(&mut world, 8 * SECOND_US);
    all_are(&world, NodeId(2), MemberState::Failed);
    [0, 1, 3, 4].into_iter().for_each(|node| all_are(&world, NodeId(node), MemberState::Alive));
    run(&mut world, 12 * SECOND_US);
    assert!(
        opinions(&world, NodeId(2), Detector::Swim).iter().all(|it| *it == MemberState::Forgotten)
    );
    world.apply(&Choice::Restart(NodeId(2)));
    run(&mut world, 20 * SECOND_US);
    (0..5).for_each(|node| all_are(&world, NodeId(node), MemberState::Alive));
}

#[test]
fn a_partitioned_node_is_declared_failed_and_then_recovers() {
    let mut world = world(4, Transport::Datagrams, |_| {});
    run(&mut world, 3 * SECOND_US);
    let groups = vec![vec![NodeId(0), NodeId(1), NodeId(2)], vec![NodeId(3)]];
    world.apply(&Choice::Partition(groups));
    run(&mut world, 12 * SECOND_US);
    for by in [Detector::Timeout, Detector::Phi, Detector::PhiAkka, Detector::PhiCassandra] {
        assert_eq!(opinions(&world, NodeId(3), by), [MemberState::Failed; 3]);
        assert_eq!(
            opinions(&world, NodeId(0), by)[2],
            MemberState::Failed,
            "the partitioned node declares the others failed too"
        );
    }
    world.apply(&Choice::HealAll);
    run(&mut world, 25 * SECOND_US);
    for by in [Detector::Timeout, Detector::PhiAkka, Detector::Swim, Detector::Lifeguard] {
        for node in 0..4 {
            assert_eq!(opinions(&world, NodeId(node), by), [MemberState::Alive; 3], "{by:?}");
        }
    }
}

#[test]
fn indirect_probes_bypass_one_bad_link() {
    for helpers in [0, 3] {
        let mut world = world(5, Transport::Datagrams, |features| features.helpers = helpers);
        run(&mut world, 2 * SECOND_US);
        let (from, to) = (NodeId(0), NodeId(1));
        world.apply(&Choice::Cut { from, to, both_ways: true });
        let mut suspected = false;
        while world.now_us() < 10 * SECOND_US {
            world.step();
            let of = |node: &Node| node.opinion(to, Detector::Swim);
            suspected |= of(&world.node(from).process) != Some(MemberState::Alive);
        }
        assert_eq!(suspected, helpers == 0);
    }
}

#[test]
fn heartbeats_continue_while_the_worker_is_stalled() {
    let mut world = world(3, Transport::Streams, |_| {});
    run(&mut world, SECOND_US);
    let stuck = NodeId(1);
    world.apply(&Choice::Operate { node: stuck, operation: Request::Work(false) });
    world.apply(&Choice::Operate { node: NodeId(0), operation: Request::Ask(stuck) });
    run(&mut world, 5 * SECOND_US);
    all_are(&world, stuck, MemberState::Alive);
    assert_eq!(world.node(NodeId(0)).process.worker().asked(), (1, 0));
    world.apply(&Choice::Operate { node: stuck, operation: Request::Work(true) });
    run(&mut world, 6 * SECOND_US);
    assert_eq!(world.node(NodeId(0)).process.worker().asked(), (1, 1));
}
