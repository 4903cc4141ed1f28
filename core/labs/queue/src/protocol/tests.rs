//! Tests of the queue's nodes in a bare simulated world.

use std::collections::BTreeSet;

use lockstep_kernel::choice::Choice;
use lockstep_kernel::event::EventKind;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::world::{World, WorldConfig};

use super::load::LoadShape;
use super::message::Request;
use super::node::{Node, NodeSettings};
use super::note::TraceEvent;
use super::producer::{Pace, Producer};
use super::record::{Draft, State};
use super::setting::{Setting, SettingValues};
use super::setup::Layout;

const SECOND_US: u64 = 1_000_000;

/// Builds a world of three brokers, two consumers, a producer, the keeper and a ledger.
fn world(change: impl FnOnce(&mut NodeSettings)) -> World<Node> {
    world_over(Transport::Streams, Probability::NEVER, change)
}

fn world_over(
    transport: Transport,
    duplicate: Probability,
    change: impl FnOnce(&mut NodeSettings),
) -> World<Node> {
    let layout = Layout { brokers: 3, members: 3, consumers: 2, producers: 1, ledger: true };
    let pace = Pace { timeout_us: 100_000, load_us: None, shape: LoadShape::default() };
    let (features, bugs) = (SettingValues::default(), super::bug::Bugs::default());
    let mut settings = NodeSettings { layout, features, bugs, work_us: (5_000, 5_000), pace };
    change(&mut settings);
    let (delay_min_us, delay_max_us) = (2_000, 6_000);
    let network = LinkSettings { delay_min_us, delay_max_us, duplicate, ..LinkSettings::default() };
    let (sync_min_us, sync_max_us) = (500, 2_000);
    let surroundings = WorldConfig {
        seed: 7,
        transport,
        network,
        sync_min_us,
        sync_max_us,
        rules: EngineVersion::TODAY,
    };
    World::new(settings.nodes(), surroundings, false)
}

fn run(world: &mut World<Node>, until_us: u64) {
    while world.next_time_us().is_some_and(|time_us| time_us < until_us) {
        world.step();
    }
    world.idle_until(until_us);
}

fn put(world: &mut World<Node>, draft: Draft, times: u16) {
    let node = NodeId(5);
    world.apply(&Choice::Operate { node, operation: Request::Put(draft, times) });
}

/// Counts each broker's messages by state.
fn states(world: &World<Node>) -> Vec<[usize; 3]> {
    let brokers = world.nodes().iter().filter_map(|node| node.process.broker());
    let count = |broker: &super::member::Broker| {
        let of = |state| broker.store().iter().filter(|(_, record)| record.state == state).count();
        [State::Waiting, State::Dead, State::Done].map(of)
    };
    brokers.map(count).collect()
}

fn runs(world: &World<Node>) -> usize {
    world
        .nodes()
        .iter()
        .filter_map(|node| node.process.consumer())
        .map(|one| one.runs().len())
        .sum()
}

#[test]
fn a_message_is_stored_twice_processed_once_and_acknowledged() {
    let mut world = world(|_| {});
    put(&mut world, Draft::default(), 20);
    run(&mut world, 3 * SECOND_US);
    let puts =
        world.node(NodeId(5)).process.producer().expect("the node is a producer").puts().clone();
    assert!(puts.len() == 20 && puts.iter().all(|put| put.stored_us.is_some()));
    let states = states(&world);
    assert_eq!(states.iter().map(|[_, _, done]| done).sum::<usize>(), 40, "{states:?}");
    assert_eq!((runs(&world), states.iter().map(|[waiting, ..]| waiting).sum::<usize>()), (20, 0));
    let ledger = world.node(NodeId(7)).process.ledger().expect("the node is the ledger");
    assert_eq!(ledger.totals(), (20, 20));
}

#[test]
fn processing_that_outlasts_the_visibility_timeout_is_repeated() {
    let mut world = world(|settings| settings.work_us = (700_000, 700_000));
    put(&mut world, Draft::default(), 1);
    run(&mut world, 3 * SECOND_US);
    assert_eq!(runs(&world), 2, "late acknowledgements count");
}

#[test]
fn a_poison_message_becomes_a_dead_letter_and_unblocks_its_group() {
    let mut world = world(|_| {});
    let group = Some("orders".to_owned());
    put(&mut world, Draft { fails: u8::MAX, group: group.clone(), ..Draft::default() }, 1);
    put(&mut world, Draft { group, ..Draft::default() }, 2);
    run(&mut world, 400_000);
    assert_eq!(
        states(&world).iter().map(|[_, _, done]| done).sum::<usize>(),
        0,
        "the group is blocked"
    );
    run(&mut world, 3 * SECOND_US);
    let states = states(&world);
    let sum = |index: usize| states.iter().map(|states| states[index]).sum::<usize>();
    assert_eq!([0, 1, 2].map(sum), [0, 2, 4]);
    assert_eq!(runs(&world), 5 + 2);
}

#[test]
fn a_dead_letter_learned_from_a_confirmation_is_not_traced_as_done() {
    let mut world = world(|_| {});
    put(&mut world, Draft { fails: u8::MAX, ..Draft::default() }, 1);
    run(&mut world, 100_000);
    // The owner crashes and is removed from the ring. Its successor dead-letters the message.
    let is_owner = |node: &NodeId| {
        let broker = world.node(*node).process.broker().expect("the node is a broker");
        broker.store().iter().any(|(_, record)| broker.owns(record))
    };
    let owner = (0..3).map(NodeId).find(is_owner).expect("the message has an owner");
    world.apply(&Choice::Crash(owner));
    world.apply(&Choice::Operate { node: NodeId(6), operation: Request::Remove(owner) });
    run(&mut world, 10 * SECOND_US);
    // The old owner hands over its outdated record, and the reply says that it is a dead letter.
    world.narrate(true);
    world.apply(&Choice::Restart(owner));
    run(&mut world, 12 * SECOND_US);
    let outcomes = world.take_events().into_iter().filter_map(|event| match event.what {
        EventKind::Noted(note @ (TraceEvent::Done(_) | TraceEvent::DeadLettered(_))) => {
            Some(note.name())
        }
        _ => None,
    });
    assert_eq!(outcomes.collect::<Vec<_>>(), ["message_died"]);
}

#[test]
fn a_failed_broker_is_replaced_and_regains_its_share_after_a_restart() {
    let mut world = world(|settings| settings.work_us = (60 * SECOND_US, 60 * SECOND_US));
    put(&mut world, Draft::default(), 60);
    run(&mut world, 4 * SECOND_US);
    let held = |world: &World<Node>| -> Vec<usize> {
        states(world).iter().map(|states| states.iter().sum()).collect()
    };
    let before = held(&world);
    assert_eq!(before.iter().sum::<usize>(), 120, "{before:?}");
    world.apply(&Choice::DestroyDisk(NodeId(0)));
    run(&mut world, 8 * SECOND_US);
    assert_eq!(held(&world), [0, 60, 60], "the other brokers hold every message");
    world.apply(&Choice::Restart(NodeId(0)));
    run(&mut world, 10 * SECOND_US);
    assert_eq!(held(&world), before, "the original placement is restored");
    let mut brokers = world.nodes().iter().filter_map(|node| node.process.broker());
    assert!(brokers.all(super::member::Broker::is_settled));
}

#[test]
fn with_modulo_nearly_everything_moves_and_still_nothing_is_lost() {
    let mut world = world(|settings| settings.layout.members = 2);
    put(&mut world, Draft::default(), 100);
    run(&mut world, SECOND_US / 2);
    let (setting, value) = (Setting::Placement.number(), 3);
    world.apply(&Choice::Set { setting, value });
    world.apply(&Choice::Operate { node: NodeId(6), operation: Request::Add(NodeId(2)) });
    run(&mut world, 6 * SECOND_US);
    let ledger = world.node(NodeId(7)).process.ledger().expect("the node is the ledger");
    assert_eq!(ledger.totals(), (100, 100));
}

#[test]
fn duplicated_packets_do_not_cause_a_message_storm() {
    let busy = |settings: &mut NodeSettings| {
        settings.layout.producers = 3;
        settings.pace.load_us = Some(5_000);
    };
    let mut world = world_over(Transport::Datagrams, Probability::ALWAYS, busy);
    while world.now_us() < 3 * SECOND_US {
        world.step();
        assert!(world.steps() < 100_000, "already at {} µs", world.now_us());
    }
    assert!(runs(&world) > 100, "messages are still processed");
}

#[test]
fn messages_put_with_ordering_off_are_delivered_once_it_is_on_again() {
    let mut world = world(|settings| settings.work_us = (200_000, 200_000));
    let group = Some("orders".to_owned());
    for is_ordered in [1, 0, 1] {
        world.apply(&Choice::Set { setting: Setting::Ordered.number(), value: is_ordered });
        put(&mut world, Draft { group: group.clone(), ..Draft::default() }, 5);
        let end_us = world.now_us() + 50_000;
        run(&mut world, end_us);
    }
    // The messages that the consumers had are requeued.
    for order in [Request::Leave, Request::Join] {
        for node in [3, 4].map(NodeId) {
            world.apply(&Choice::Operate { node, operation: order.clone() });
        }
    }
    run(&mut world, 10 * SECOND_US);
    assert_eq!(states(&world).iter().map(|[waiting, ..]| waiting).sum::<usize>(), 0);
}

fn producer(world: &World<Node>) -> &Producer {
    world.node(NodeId(5)).process.producer().expect("the node is a producer")
}

/// Returns the numbers of the puts in flight, and the number of messages that are held back.
fn window(world: &World<Node>) -> (Vec<u32>, usize) {
    let producer = producer(world);
    (producer.in_flight().map(|(id, _)| id.number()).collect(), producer.waiting())
}

#[test]
fn a_full_window_holds_messages_back_until_it_is_widened() {
    let mut world = world(|settings| settings.features.window = 3);
    put(&mut world, Draft::default(), 10);
    assert_eq!(window(&world), (vec![1, 2, 3], 7));
    world.apply(&Choice::Set { setting: Setting::Window.number(), value: 5 });
    run(&mut world, 1_000);
    assert_eq!(window(&world), (vec![1, 2, 3, 4, 5], 5));
    run(&mut world, SECOND_US);
    assert_eq!((window(&world), runs(&world)), ((vec![], 0), 10));
}

#[test]
fn an_ordered_group_has_one_put_in_flight() {
    for (ordered, expected) in [(true, (vec![1, 2], 1)), (false, (vec![1, 2, 3], 0))] {
        let mut world = world(|it| (it.features.window, it.features.ordered) = (8, ordered));
        for group in ["red", "blue", "red"] {
            put(&mut world, Draft { group: Some(group.to_owned()), ..Draft::default() }, 1);
        }
        assert_eq!(window(&world), expected);
    }
}

#[test]
fn each_put_in_flight_is_retried_by_its_own_timeout() {
    let mut world = world(|settings| settings.features.window = 2);
    for broker in 0..3 {
        world.apply(&Choice::Crash(NodeId(broker)));
    }
    put(&mut world, Draft::default(), 1);
    run(&mut world, 60_000);
    put(&mut world, Draft::default(), 1);
    for (until_us, expected) in [(99_000, [1, 1]), (159_000, [2, 1]), (161_000, [2, 2])] {
        run(&mut world, until_us);
        assert!(producer(&world).in_flight().map(|it| it.1).eq(expected), "at {until_us} µs");
    }
}

#[test]
fn a_crash_forgets_every_put_in_flight() {
    let mut world = world(|settings| settings.features.window = 3);
    put(&mut world, Draft::default(), 5);
    world.apply(&Choice::Crash(NodeId(5)));
    world.apply(&Choice::Restart(NodeId(5)));
    put(&mut world, Draft::default(), 1);
    assert!(
        producer(&world).puts().iter().map(|put| put.is_forgotten).eq([true, true, true, false])
    );
}

#[test]
fn a_load_has_its_groups_and_its_end() {
    for groups in [0, 1, 5] {
        let mut world = world(|settings| {
            settings.features.window = 16;
            settings.pace.load_us = Some(10_000);
            settings.pace.shape = LoadShape { groups, until_us: Some(SECOND_US) };
        });
        run(&mut world, 2 * SECOND_US);
        let puts = producer(&world).puts().clone();
        let names: BTreeSet<_> = puts.iter().flat_map(|put| &put.content.draft.group).collect();
        assert_eq!(names.len(), usize::from(groups));
        run(&mut world, 3 * SECOND_US);
        assert!(puts.len() > 50 && puts.len() == producer(&world).puts().len());
    }
}
