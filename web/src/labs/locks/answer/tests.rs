//! The lock lab's lessons, played from its address by a visitor who thinks between taps.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::locks::protocol::setting::Setting;
use lockstep_core::sim::process::NodeId;

use crate::app::action::Action;
use crate::app::features::interventions::verbs;
use crate::app::model::Model;
use crate::app::update::playground::{headline, idle, keys, opened, play, press, visited};
use crate::app::update::tests::{act, fragment, of_lab};
use crate::labs::locks::form::ScriptForm;
use crate::labs::locks::update::Ordered;
use crate::player::interventions::Action as Act;
use crate::shared::words::Language;

const C1: NodeId = NodeId(3);
/// A minute at the default speed, which is three leases.
const THINKING_US: u64 = 6_000_000;

#[track_caller]
fn assert_stays(model: &mut Model, expected: &str) {
    assert_eq!(headline(model), expected);
    idle(model, THINKING_US);
    assert_eq!(headline(model), expected, "after a minute");
}

/// Taps a key that is among the three of a phone.
#[track_caller]
fn tap(model: &mut Model, name: &str, expected: &str) {
    let shown = keys(model).into_iter().filter(|key| key.action.is_ok() && !key.is_minor);
    assert!(shown.take(3).any(|key| key.name == name), "a phone hides {name}");
    press(model, name);
    assert_stays(model, expected);
}

#[track_caller]
fn make(model: &mut Model, choice: Choice, expected: &str) {
    play(model, Action::Interventions(Act::Make(vec![choice])));
    assert_stays(model, expected);
}

fn after(taps: &[&str]) -> Model {
    let mut model = opened(Lab::Locks);
    for name in taps {
        press(&mut model, name);
    }
    model
}

fn run_script(model: &mut Model, text: &str) {
    act(model, [of_lab(Ordered::Typed(ScriptForm { client: C1, text: text.to_owned() }))]);
    play(model, Action::Interventions(Act::Confirm));
}

#[test]
fn two_readers_that_upgrade_deadlock_in_four_taps_and_fit_in_a_link() {
    let model = &mut opened(Lab::Locks);
    tap(model, "share", "c1 gets a shared lock on orders, so other readers can join it.");
    tap(model, "share", "c1 and c2 share orders as readers. To write, one must upgrade.");
    tap(model, "upgrade", "c1 waits for its upgrade, because c2 still shares orders.");
    let deadlock =
        "Deadlock: each upgrade waits for the other’s shared lock. Tap “Abort c2” to go on.";
    tap(model, "upgrade", deadlock);
    let link = fragment(&act(model, [Action::Share]));
    assert!(link.len() < 1_100, "{} characters, without the host", link.len());
    let other = visited(&link);
    assert_eq!(other.run.session.digest(), model.run.session.digest());
    assert_eq!((headline(&other).as_str(), other.run.player.is_playing()), (deadlock, false));
    tap(model, "abort", "c2 is aborted to break the deadlock. Now c1 gets its upgrade.");
    assert!(model.run.player.is_playing(), "the run lives on");
}

#[test]
fn the_first_key_makes_the_classic_deadlock_in_four_taps() {
    let model = &mut opened(Lab::Locks);
    tap(model, "lock", "c1 gets an exclusive lock on orders, because nobody else holds it.");
    tap(model, "lock", "c2 gets an exclusive lock on stock, because nobody else holds it.");
    tap(model, "lock", "c1 waits for stock, because c2 holds it.");
    let deadlock = "c1 waits for c2, and c2 waits for c1: a deadlock. Tap “Abort c2” to go on.";
    tap(model, "lock", deadlock);
    tap(model, "abort", "c2 is aborted to break the deadlock. Now c1 gets stock.");
    tap(model, "lock", "c2 waits for orders, because c1 holds it.");
    tap(model, "release", "c1 releases orders and stock. Now c2 gets orders.");
    tap(model, "release", "c2 releases orders. Now orders is free.");
}

#[test]
fn taps_that_do_not_wait_for_their_answers_make_the_same_moves() {
    let mut model = opened(Lab::Locks);
    for label in ["c1: Lock orders", "c2: Lock stock", "c1: Lock stock", "c2: Lock orders"] {
        let key = keys(&model).remove(0);
        assert_eq!(key.label, label);
        act(&mut model, key.action.map(Action::from));
    }
}

#[test]
fn a_script_and_the_menu_continue_the_open_transaction() {
    let upgraded = "c1 upgrades to an exclusive lock, because nobody else shares orders.";
    let model = &mut after(&["share"]);
    run_script(model, "upgrade orders");
    assert_stays(model, upgraded);
    run_script(model, "write; downgrade orders");
    assert_stays(model, "c1 has finished these steps, and still holds orders.");
    assert_eq!(model.run.session.answer("value orders"), "1");
    let verb = verbs(&model.run, Language::ENGLISH, C1).remove(0);
    assert_eq!(verb.label, "Upgrade orders");
    play(model, Action::Interventions(Act::Call(verb.call)));
    assert_stays(model, upgraded);
    run_script(model, "upgrade stock");
    assert_stays(model, "c1’s request fails: nothing to upgrade.");
    run_script(model, "lock stock x; repeat after 1s");
    assert_stays(model, "c1 repeats its script until you stop it.");
    assert_eq!(model.run.session.ignored().len(), 0);
}

#[test]
fn a_script_of_its_own_is_told_to_its_end() {
    let model = &mut opened(Lab::Locks);
    run_script(model, "lock orders x; write; work 50ms");
    assert_eq!(headline(model), "c1 holds orders while it works.");
    idle(model, 100_000);
    assert_stays(model, "c1 has finished its script, which releases its locks.");
}

#[test]
fn a_holder_that_crashes_or_pauses_loses_its_lease() {
    let model = &mut after(&["lock", "lock", "lock", "crash"]);
    assert_stays(model, "c2 is down, so its lease has expired. Now c1 gets stock.");
    press(model, "crash");
    assert_stays(model, "c2 runs again. It holds no lock.");
    let unaware = "c1’s lease has expired, and c1 does not know. Now orders and stock are free.";
    make(model, Choice::Pause(C1), unaware);
    make(model, Choice::Resume(C1), "c1 learns that its lease has expired, so its locks are gone.");
}

#[test]
fn locks_outlast_their_leader_but_need_a_majority() {
    let model = &mut after(&["lock"]);
    let spare = "n3 is down. n1 still leads a majority, so it can grant locks.";
    make(model, Choice::Crash(NodeId(2)), spare);
    press(model, "crash");
    let sides = vec![vec![NodeId(0)], (1..8).map(NodeId).collect()];
    play(model, Action::Interventions(Act::Make(vec![Choice::Partition(sides)])));
    let said = headline(model);
    assert!(said.ends_with("takes over all locks, because it has a copy."), "{said}");
    assert_stays(model, &said);
    let stuck = "No server reaches a majority, so no lock can be granted or released.";
    make(model, Choice::Crash(NodeId(1)), stuck);
    tap(model, "lock", stuck);
}

#[test]
fn a_policy_that_prevents_the_deadlock_is_the_reason_for_its_abort() {
    for (policy, taps, expected) in [
        (1, 4, "Wait-die: c2 is younger, so it is aborted. Now c1 gets stock."),
        (2, 3, "Wound-wait: c2 is younger, so it is aborted. Now c1 gets stock."),
        (3, 3, "No-wait: c1 would have to wait, so it is aborted. Now orders is free."),
    ] {
        let model = &mut opened(Lab::Locks);
        play(model, Action::Interventions(Act::Set(Setting::Policy.into(), policy)));
        for _ in 0..taps {
            press(model, "lock");
        }
        assert_stays(model, expected);
    }
}

#[test]
fn a_new_leader_is_the_result_once_its_table_is_complete() {
    let model = after(&["lock", "release", "crash"]);
    assert!(headline(&model).ends_with("is elected, and grants the locks from now on."));
    assert_eq!(model.run.session.answer("holder orders"), "nobody");
}
