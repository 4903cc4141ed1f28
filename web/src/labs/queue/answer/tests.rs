//! Tests of free play in the queue lab.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Choice, Lab, LabConfig};
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::protocol::setting::Setting;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;

use crate::app::action::Action;
use crate::app::features::interventions::verbs;
use crate::app::model::Model;
use crate::app::update::playground::{headline, idle, keys, opened, play, press, visited};
use crate::app::update::tests::{act, fragment};
use crate::app::view::rendered::Rendered;
use crate::player::interventions::Action::{Call, Make};
use crate::shared::run::{Reason, Replay};
use crate::shared::words::Language;

const N1: NodeId = NodeId(0);
const C1: NodeId = NodeId(3);
const P1: NodeId = NodeId(5);

/// Returns the headline, which must outlast the time that a user thinks about it.
#[track_caller]
fn read(model: &mut Model) -> String {
    let result = headline(model);
    idle(model, 3_000_000);
    assert_eq!(headline(model), result);
    result
}

#[track_caller]
fn tap(model: &mut Model, key: &str) -> String {
    press(model, key);
    read(model)
}

#[track_caller]
fn make(model: &mut Model, choice: Choice) -> String {
    play(model, Action::Interventions(Make(vec![choice])));
    read(model)
}

#[track_caller]
fn choose(model: &mut Model, node: NodeId, label: &str) -> String {
    let verb = verbs(&model.run, Language::ENGLISH, node).into_iter().find(|it| it.label == label);
    play(model, Action::Interventions(Call(verb.expect("the menu has it").call)));
    read(model)
}

fn after(taps: &[&str]) -> Model {
    let mut model = opened(Lab::Queue);
    for key in taps {
        tap(&mut model, key);
    }
    model
}

#[test]
fn a_redelivery_takes_four_taps_also_on_a_phone_and_has_a_short_link() {
    let mut model = after(&[]);
    for (key, result) in [
        ("send", "n1 stores message 1, with a copy on n2. It waits until a consumer takes it."),
        ("take", "c1 takes message 1. n1 keeps it, hidden from others, until c1 acks."),
        ("crash", "c1 crashed before its ack. After the timeout, message 1 can be taken again."),
        ("take", "c2 takes message 1. This is delivery 2, because n1 has no ack for it."),
        ("ack", "c2 has processed and acked message 1, so it leaves the queue."),
    ] {
        let mut first =
            keys(&model).into_iter().filter(|it| it.action.is_ok() && !it.is_minor).take(3);
        assert!(first.any(|it| it.name == key), "a phone hides {key}");
        assert_eq!(tap(&mut model, key), result);
        assert_eq!(model.run.player.is_playing(), key == "ack", "time waits for Take and Ack");
    }
    let link = fragment(&act(&mut model, [Action::Share]));
    assert!(link.len() < 1_100, "{}", link.len());
    let recipient = visited(&link);
    assert_eq!(recipient.run.replay, Replay::Verified(model.run.session.digest()));
    assert_eq!(headline(&recipient), headline(&model));
}

#[test]
fn sends_form_a_line_of_which_a_new_broker_takes_only_its_part() {
    let mut model = after(&["send", "send", "send"]);
    assert!(headline(&model).ends_with("It waits in line behind message 2."));
    assert_eq!(Rendered::of(&model).texts("[data-line=n1] .is-waiting").len(), 3);
    assert_eq!(
        tap(&mut model, "ring"),
        "n3 is added to the ring. Only the messages on its part move: 1 of 3."
    );
    assert!(tap(&mut model, "ring").starts_with("n3 is removed from the ring."));
    assert_eq!(
        choose(&mut after(&[]), P1, "Send 10"),
        "p1 sends 10 messages. Each waits where its hash puts it: 8 at n1 and 2 at n2."
    );
}

#[test]
fn take_and_ack_say_why_they_do_not_apply() {
    let reasons = |taps: &[&str]| [1, 2].map(|nth| keys(&after(taps)).remove(nth).action.err());
    assert_eq!(reasons(&[]), [Some(Reason::NothingToTake), Some(Reason::NothingTaken)]);
    assert_eq!(reasons(&["send", "send", "take", "take"]), [Some(Reason::NoConsumer), None]);
}

#[test]
fn a_paused_consumer_has_its_message_processed_twice() {
    let mut model = after(&["send", "take"]);
    let results = [
        make(&mut model, Choice::Pause(C1)),
        tap(&mut model, "take"),
        tap(&mut model, "ack"),
        make(&mut model, Choice::Resume(C1)),
        tap(&mut model, "ack"),
    ];
    let expected = [
        "c1 is paused. After the timeout, message 1 can be taken again.",
        "c2 takes message 1. c1 holds it too, so it may be processed twice.",
        "c2 has processed and acked message 1, so it leaves the queue.",
        "c1 runs again. It goes on with message 1, unaware of the pause.",
        "Message 1 is done, but was processed 2 times.",
    ];
    assert_eq!(results, expected);
}

#[test]
fn a_consumer_that_leaves_gives_its_message_back() {
    let result = choose(&mut after(&["send", "take"]), C1, "Leave");
    assert_eq!(result, "c1 leaves, and tells the brokers. Message 1 can be taken again.");
}

#[test]
fn a_copy_replaces_the_message_of_a_crashed_broker() {
    let mut model = after(&["send"]);
    let results =
        [make(&mut model, Choice::Crash(N1)), tap(&mut model, "take"), tap(&mut model, "crash")];
    let expected = [
        "n1 is down. The keeper removes it from the ring, and copies replace its messages.",
        "c1 takes message 1. n2 keeps it, hidden from others, until c1 acks.",
        "n1 runs again. The keeper hears it, and gives it back its part of the ring.",
    ];
    assert_eq!(results, expected);
}

#[test]
fn a_partition_holds_up_a_send_until_it_is_healed() {
    let mut model = after(&[]);
    let results = [
        make(&mut model, Choice::Partition(vec![vec![N1], vec![NodeId(1), NodeId(2)]])),
        tap(&mut model, "send"),
        make(&mut model, Choice::HealAll),
    ];
    let expected = [
        "n1 cannot reach n2. A message that needs a copy on both cannot be confirmed.",
        "n1 cannot reach n2. p1 gets no reply for message 1, and retries.",
        "The network is healed. A retry has got its reply now.",
    ];
    assert_eq!(results, expected);
}

#[test]
fn with_automatic_consumers_a_send_plays_until_its_ack() {
    let mut model = after(&[]);
    let setting = AnySetting::from(Setting::ManualConsumers).number();
    play(&mut model, Action::Interventions(Make(vec![Choice::Set { setting, value: 0 }])));
    assert!(tap(&mut model, "send").contains("has processed and acked message 1"));
    assert_eq!(
        tap(&mut model, "batch"),
        "p1 sends 10 messages. The consumers have emptied the queue."
    );
}

#[test]
fn the_load_test_shows_a_limit_and_its_cure() {
    let scenario =
        Scenario { config: LabConfig::of_load_test(), until_us: 31_000_000, ..Scenario::default() };
    let mut model = visited(&scenario.encode());
    let labels: Vec<_> = keys(&model).into_iter().map(|key| key.label).collect();
    assert_eq!(labels[..3], ["More load", "Less load", "Add a broker"]);
    let mut settled = |key| {
        press(&mut model, key);
        (headline(&model), Rendered::of(&model))
    };
    let (more, shown) = settled("more");
    assert!(more.starts_with("The load is 5\u{2009}000 messages a second. Done: 4"), "{more}");
    assert!(more.contains("The bottleneck is broker n"), "{more}");
    assert_eq!(shown.texts(".busy-bar.is-bottleneck").len(), 1);
    let (added, shown) = settled("ring");
    assert!(added.starts_with("n4 is added to the ring.") && added.ends_with("% busy."), "{added}");
    assert_eq!(shown.texts(".busy-bar").len(), 4);
}
