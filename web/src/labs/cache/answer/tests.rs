//! The cache lab's lesson, played from its address.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::sim::process::NodeId;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::update::playground::{headline, idle, opened, play, press};
use crate::player::interventions;

fn make(model: &mut Model, choice: Choice) -> String {
    play(model, Action::Interventions(interventions::Action::Make(vec![choice])));
    headline(model)
}

#[test]
fn the_keys_lead_through_all_four_states() {
    let mut model = opened(Lab::Cache);
    for (key, expected) in [
        ("read", "n1 reads x=0. Nobody else has x, so its copy is Exclusive."),
        ("read", "n2 reads x=0. n1 has x too, so the copies are Shared."),
        ("write", "n1 writes x=1. A Modified copy must be the only one, so n2 is invalidated."),
        ("hit", "n1 reads x=1. It has a copy, so this is a hit and needs no message."),
        ("evict", "n1 evicts x. Its copy was Modified, so it writes it back to memory."),
        ("read", "n1 reads x=1. Nobody else has x, so its copy is Exclusive."),
        ("write", "n1 writes x=2. Its copy was Exclusive, so it is Modified without a message."),
        ("read", "n2 reads x=2. n1 sends its Modified copy, and both are now Shared."),
        ("evict", "n1 evicts x. Its copy was unchanged, so there is nothing to write back."),
    ] {
        press(&mut model, key);
        assert_eq!(headline(&model), expected);
        assert!(model.run.scene.view.messages.is_empty(), "{expected}");
        idle(&mut model, 6_000_000);
        assert_eq!(headline(&model), expected, "after a minute");
    }
}

#[test]
fn a_request_waits_for_a_paused_owner_and_in_vain_for_a_crashed_one() {
    let (model, owner) = (&mut opened(Lab::Cache), NodeId(0));
    press(model, "write");
    make(model, Choice::Pause(owner));
    press(model, "read");
    assert_eq!(headline(model), "n2 waits for x while n1 is paused.");
    assert_eq!(make(model, Choice::Resume(owner)), "n1 runs again, and answers requests.");
    press(model, "write");
    let lost = "n1 is down. Its copy of x was Modified, so that write is lost.";
    assert_eq!(make(model, Choice::Crash(owner)), lost);
    press(model, "read");
    let advice = "Without leases, only Undo ends the wait.";
    assert_eq!(headline(model), format!("n2 waits for x while n1 is down. {advice}"));
    let restarted = make(model, Choice::Restart(owner));
    assert_eq!(restarted, format!("n2 waits for x, but gets no answer. {advice}"));
}

#[test]
fn a_request_outlasts_a_partition_but_not_a_crash_of_the_home() {
    let model = &mut opened(Lab::Cache);
    make(model, Choice::Partition(vec![vec![NodeId(0)], (1..4).map(NodeId).collect()]));
    press(model, "read");
    assert_eq!(headline(model), "n1 waits for x while a link is cut.");
    assert_eq!(
        make(model, Choice::HealAll),
        "The network is healed, so requests get through again."
    );
    assert_eq!(model.run.session.answer("state n1 x"), "E");
    make(model, Choice::Crash(NodeId(3)));
    press(model, "read");
    let advice = "Without leases, only Undo ends the wait.";
    assert_eq!(headline(model), format!("n2 waits for x while h1 is down. {advice}"));
    assert!(make(model, Choice::Restart(NodeId(3))).ends_with(advice));
}

#[test]
fn a_crash_during_a_write_back_is_not_called_harmless() {
    let (model, owner) = (&mut opened(Lab::Cache), NodeId(0));
    press(model, "write");
    make(model, Choice::Partition(vec![vec![owner], (1..4).map(NodeId).collect()]));
    press(model, "evict");
    assert_eq!(model.run.session.answer("state n1 x"), "MI_A");
    let headline = make(model, Choice::Crash(owner));
    assert!(!headline.contains("no write is lost"), "{headline}");
}
