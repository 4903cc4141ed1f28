//! Tests of free play in the whole system.

use lockstep_core::lab::{Choice, Lab, NodeName};

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::update::playground::{headline, idle, opened, play, press};
use crate::player::interventions::Action::Make;

/// Taps keys. Each answer must have its text, also after the user has thought about it.
#[track_caller]
fn assert_answers(model: &mut Model, taps: &[(&str, &str)]) {
    for (key, expected) in taps {
        press(model, key);
        let result = headline(model);
        assert!(result.contains(expected), "{key}: {result}");
        idle(model, 300_000);
        assert_eq!(headline(model), result);
    }
}

fn crashed(names: &[NodeName]) -> Model {
    let mut model = opened(Lab::System);
    for name in names {
        let node = model.run.session.names().id(*name).expect("the node exists");
        play(&mut model, Action::Interventions(Make(vec![Choice::Crash(node)])));
    }
    model
}

#[test]
fn a_shop_keeps_a_price_until_a_machine_raises_it() {
    let taps = [
        ("order", "Order c1-1 ships for 12: "),
        ("order", "Order c1-2 ships for 12. c1 asked nobody for the price: its cache had it."),
        ("price", "n1 sets the book's price to 13. First c1 had to drop the old one."),
        ("order", "Order c1-3 ships for 13: "),
    ];
    assert_answers(&mut opened(Lab::System), &taps);
}

#[test]
fn the_shop_outlasts_the_loss_of_its_leader() {
    for fault in ["crash", "partition"] {
        let taps = [
            (fault, "takes over the shop's locks: 2 of 3 machines are enough."),
            ("order", "Order c1-1 ships"),
            (fault, "has caught up with the log"),
        ];
        assert_answers(&mut opened(Lab::System), &taps);
    }
}

#[test]
fn without_a_majority_an_order_waits_for_its_lock() {
    let mut model = crashed(&[NodeName::Server(1), NodeName::Server(2)]);
    assert!(headline(&model).starts_with("n2 is down. With 1 of 3 machines there is no majority"));
    let waits = "Order c1-1 waits for lock: there is no leader.";
    assert_answers(&mut model, &[("order", waits), ("rush", waits)]);
}

#[test]
fn an_order_waits_for_the_post_until_that_restarts() {
    let taps = [("order", "post is down."), ("crash", "The orders that waited are finished.")];
    assert_answers(&mut crashed(&[NodeName::Post]), &taps);
}

#[test]
fn a_rush_is_started_and_ended_by_one_key() {
    let taps = [("rush", "Most prices come from a local cache."), ("rush", " shipped.")];
    assert_answers(&mut opened(Lab::System), &taps);
}
