//! Tests of the generals' decisions when messages arrive, are lost or are late.

use lockstep_kernel::choice::Choice;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::world::{World, WorldConfig};

use super::rules::{Bug, Setting};
use super::{General, Message};

const HOUR_US: u64 = 1_000_000;

fn generals(confirmations: u8) -> World<General> {
    let (sync_min_us, sync_max_us) = (1, 1);
    let (transport, network) = (Transport::Datagrams, LinkSettings::default());
    let surroundings = WorldConfig {
        seed: 1,
        transport,
        network,
        sync_min_us,
        sync_max_us,
        rules: EngineVersion::TODAY,
    };
    World::new(vec![General::new(HOUR_US, confirmations); 2], surroundings, false)
}

/// Runs the world to its end, losing the first message numbered `lost`. Returns whether each
/// general attacked.
fn attacked(mut world: World<General>, mut lost: Option<u8>) -> [Option<bool>; 2] {
    loop {
        let caught = world.flights().find(|flight| Some(flight.message.0) == lost);
        if let Some(id) = caught.map(|flight| flight.id) {
            world.apply(&Choice::Lose(id));
            lost = None;
        }
        if world.step().is_none() {
            return [0, 1].map(|node| world.node(NodeId(node)).process.attacked());
        }
    }
}

#[test]
fn both_attack_if_every_message_arrives() {
    for confirmations in 0..=8 {
        assert_eq!(attacked(generals(confirmations), None), [Some(true); 2], "{confirmations}");
    }
}

#[test]
fn nobody_attacks_if_an_earlier_message_is_lost_and_one_does_if_it_is_the_last() {
    for confirmations in 0..=8 {
        for lost in 1..=confirmations {
            let attacked = attacked(generals(confirmations), Some(lost));
            assert_eq!(attacked, [Some(false); 2], "{lost} of {confirmations}");
        }
        let last = confirmations + 1;
        let sender = usize::from(confirmations % 2);
        let alone = [0, 1].map(|node| Some(node == sender));
        assert_eq!(attacked(generals(confirmations), Some(last)), alone, "{confirmations}");
    }
}

#[test]
fn an_unconfirmed_attacker_is_alone_if_the_plan_is_lost() {
    let mut world = generals(2);
    world.apply(&Choice::Plant { bug: Bug::AttackUnconfirmed as u16, planted: true });
    assert_eq!(attacked(world, Some(1)), [Some(true), Some(false)]);
}

#[test]
fn a_setting_applies_to_both_generals() {
    let mut world = generals(0);
    world.apply(&Choice::Set { setting: Setting::Confirmations as u16, value: 3 });
    assert_eq!(attacked(world.clone(), Some(3)), [Some(false); 2]);
    assert_eq!(attacked(world, Some(4)), [Some(false), Some(true)]);
}

#[test]
fn a_crash_erases_messages_and_a_late_restart_misses_the_hour() {
    let mut world = generals(0);
    while world.node(NodeId(1)).process.heard() != Some(1) {
        world.step().expect("the plan arrives");
    }
    world.apply(&Choice::Crash(NodeId(1)));
    let mut early = world.clone();
    early.apply(&Choice::Restart(NodeId(1)));
    assert_eq!(attacked(early, None), [Some(true), Some(false)]);
    world.idle_until(HOUR_US - 1);
    assert_eq!(attacked(world.clone(), None), [Some(true), None], "the general is down");
    while world.step().is_some() {}
    world.idle_until(HOUR_US + 1);
    world.apply(&Choice::Restart(NodeId(1)));
    assert_eq!(world.node(NodeId(1)).process.attacked(), Some(false));
}

#[test]
fn a_message_after_the_attack_time_is_too_late() {
    let mut world = generals(1);
    let plan = world.flights().next().expect("the plan is on its way");
    assert_eq!(plan.message, Message(1));
    world.apply(&Choice::Delay { message: plan.id, by_us: HOUR_US });
    assert_eq!(attacked(world, None), [Some(false); 2]);
}
