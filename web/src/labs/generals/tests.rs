//! Tests of the two generals' page.

use lockstep_core::lab::Lab;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;

use crate::app::features::interventions::deed;
use crate::app::model::Model;
use crate::app::update::tests::{open_file, page, seek};
use crate::labs::generals::{lost, own};
use crate::player::interventions::{Command, Deed};
use crate::player::stage::message::half_width;
use crate::shared::run::{Reason, Selection};
use crate::shared::words::Language;
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::form;

const LAST_LOST: &str = r#"{ "lockstep": 1, "lab": "generals", "until": "1.2s",
    "config": { "network": { "delay": ["80ms", "80ms"] } },
    "choices": [ { "at": "200ms", "lose": "n1>n2#2" } ] }"#;

fn at(time_us: u64) -> Model {
    let mut model = page();
    open_file(&mut model, LAST_LOST);
    seek(&mut model, time_us);
    model
}

/// Returns each general's knowledge, and the confirmation that he still needs.
fn known(model: &Model) -> [[String; 2]; 2] {
    let known = |general: usize| {
        let known = Language::ENGLISH.generals_known(&own(&model.run.scene.view)[general]);
        known.map(|[_, value]| value)
    };
    [0, 1].map(known)
}

#[test]
fn what_each_general_has_and_still_needs_is_told() {
    let told = [["his own plan", "confirmation 1"], ["nothing", "confirmation 2"]];
    assert_eq!(known(&at(10_000)), told);
    let told = [["confirmation 1", "nothing more"], ["plan", "confirmation 2"]];
    assert_eq!(known(&at(900_000)), told);
}

#[test]
fn who_attacks_alone_is_told() {
    let headline = |time_us| {
        let model = at(time_us);
        Language::ENGLISH.generals_situation(own(&model.run.scene.view))[0]
    };
    assert_eq!(headline(900_000), "Two generals plan an attack");
    assert_eq!(headline(1_100_000), "One general attacks alone");
}

#[test]
fn the_hour_can_be_made_to_come_early_and_only_once() {
    let mut model = at(10_000);
    assert_eq!(deed(&model, Command::TimeOut), Err(Reason::SelectNode));
    model.run.selection = Some(Selection::Node(NodeId(1)));
    let early = deed(&model, Command::TimeOut).expect("the timer runs");
    let Deed::Make(choice) = early else { panic!("nothing more must be known") };
    assert_eq!(choice.nodes(), [NodeId(1)]);
    assert!(model.run.session.timers(NodeId(1)).iter().any(|(timer, _)| *timer == Timer::Work));
    let mut model = at(1_100_000);
    model.run.selection = Some(Selection::Node(NodeId(1)));
    assert_eq!(deed(&model, Command::TimeOut), Err(Reason::NoTimer));
}

#[test]
fn a_configuration_comes_back_from_its_form_and_a_wrong_hour_begins_nothing() {
    let mut config = form(Lab::Generals).usual();
    if let Some(generals) = config.generals_mut() {
        (generals.hour_us, generals.confirmations) = (1_500_000, 5);
    }
    let new_run = NewRun::of(&config);
    assert_eq!(new_run.config(), Some(config));
    for wrong in ["", "x", "0", "60001"] {
        assert_eq!(new_run.with("hour", wrong).config(), None, "{wrong}");
    }
}

#[test]
fn a_lost_message_stays_marked() {
    let number = |time_us| lost::at_cursor(&at(time_us).run).map(|lost| lost.number);
    assert_eq!([190_000, 210_000, 1_100_000].map(number), [None, Some(3), Some(3)]);
}

#[test]
fn a_message_covers_no_card() {
    let model = at(170_000);
    let (layout, message) = (&model.run.scene.layout, &model.run.scene.view.messages[0]);
    let (way, half) = (layout.way(message), half_width("confirmation 2"));
    assert!(way.from.x - half >= layout.card(0).left + layout.card(0).width);
    assert!(way.to.x + half <= layout.card(1).left && way.from.x < way.to.x);
}
