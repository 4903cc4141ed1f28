//! Tests of the two generals' page.

use lockstep_core::lab::Lab;
use lockstep_core::labs::generals::ext::*;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;

use crate::app::features::interventions::deed;
use crate::app::model::Model;
use crate::app::update::tests::{open_file, page, seek};
use crate::app::view::rendered::Rendered;
use crate::labs::generals::layout::{Valley, layout};
use crate::labs::generals::own;
use crate::player::interventions::{Command, Deed};
use crate::player::stage::message::half_width;
use crate::shared::geometry::area::assert_apart;
use crate::shared::geometry::{Area, Room};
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
        known.map(|(_, value)| value)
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
    let mut config = form(Lab::Generals).default_config();
    if let Some(generals) = config.generals_mut() {
        (generals.hour_us, generals.confirmations) = (1_500_000, 5);
    }
    let new_run = NewRun::of(&config);
    assert_eq!(new_run.config(), Some(config));
    for wrong in ["", "x", "0", "60001"] {
        assert_eq!(new_run.with("hour", wrong).config(), None, "{wrong}");
    }
}

/// Draws a run in which every message takes 80 ms.
fn drawn(confirmations: u8, choices: &str, time_ms: u64) -> Rendered {
    let file = format!(
        r#"{{ "lockstep": 1, "lab": "generals", "until": "1.2s", "choices": [{choices}],
            "config": {{ "network": {{ "delay": ["80ms", "80ms"] }},
                "features": {{ "confirmations": {confirmations} }} }} }}"#
    );
    let mut model = page();
    open_file(&mut model, &file);
    seek(&mut model, time_ms * 1_000);
    Rendered::of(&model)
}

fn texts(page: &Rendered, selector: &str) -> Vec<String> {
    page.texts(selector).iter().map(|text| text.trim().to_owned()).collect()
}

#[test]
fn each_arrival_confirms_one_link_and_adds_another() {
    let knowledge = |time_ms| {
        let texts = texts(&drawn(2, "", time_ms), ".knowledge");
        texts.iter().map(|text| text.trim_start_matches("? ").to_owned()).collect::<Vec<_>>()
    };
    let knows = "knows it arrived";
    let (not_yet, never) = ("does not know if it arrived", "will never know if it arrived");
    assert_eq!(knowledge(20), [not_yet]);
    assert_eq!(knowledge(100), [not_yet; 2]);
    assert_eq!(knowledge(180), [knows, not_yet, never]);
    assert_eq!(knowledge(260), [knows, knows, never]);
}

#[test]
fn a_long_chain_folds_its_middle() {
    let links = texts(&drawn(8, "", 900), ".link-text, .chain-fold");
    let names: Vec<_> = links.iter().filter_map(|link| link.split(':').next()).collect();
    assert_eq!(names, ["plan", "confirmation 1", "5 more", "confirmation 7", "confirmation 8"]);
    assert_eq!(links[4], "confirmation 8: “I have 7”");
}

#[test]
fn a_capture_breaks_the_link_for_good() {
    let marks = |time_us| {
        let page = Rendered::of(&at(time_us));
        let count = |selector| page.texts(selector).len();
        (texts(&page, ".link-note").concat(), [".messenger", ".captive", ".defeated"].map(count))
    };
    assert_eq!(marks(190_000), ("last link: no reply follows".to_owned(), [1, 0, 0]));
    assert_eq!(marks(210_000), ("confirmation 2 lost".to_owned(), [0, 1, 0]));
    assert_eq!(marks(1_100_000), ("confirmation 2 lost".to_owned(), [0, 1, 1]));
}

#[test]
fn a_message_for_a_paused_or_crashed_general_is_not_captured() {
    let marks = |choices| {
        let page = drawn(2, choices, 500);
        [".chain-link", ".severed", ".captive"].map(|selector| page.texts(selector).len())
    };
    assert_eq!(marks(r#"{ "at": "200ms", "pause": "n2" }"#), [3, 0, 0]);
    let restart = r#"{ "at": "200ms", "crash": "n2" }, { "at": "300ms", "restart": "n2" }"#;
    assert_eq!(marks(restart), [3, 1, 0]);
}

#[test]
fn a_crash_erases_knowledge_but_not_the_chain() {
    let page =
        drawn(2, r#"{ "at": "300ms", "crash": "n2" }, { "at": "400ms", "restart": "n2" }"#, 500);
    let count = |selector| page.texts(selector).len();
    assert_eq!([".chain-link", ".confirmed", ".severed"].map(count), [3, 1, 0]);
}

#[test]
fn the_outcome_is_drawn_only_after_the_attack() {
    let outcome = |choices, time_ms| texts(&drawn(2, choices, time_ms), ".battle, .camp-state");
    assert_eq!(outcome("", 900), ["has all he needs"; 2]);
    assert_eq!(outcome("", 1_100), ["Both attack. They win.", "attacks", "attacks"]);
    let alone = ["One general attacks alone. He is defeated.", "attacks", "down"];
    assert_eq!(outcome(r#"{ "at": "500ms", "crash": "n2" }"#, 1_100), alone);
}

#[test]
fn the_longest_chain_the_camps_and_a_message_stay_apart() {
    for room in Room::samples() {
        let layout = layout(room, false);
        let valley = Valley::of(&layout);
        let rows = valley.rows(9);
        assert!(valley.row(0, rows).height >= 26.0, "{room:?}");
        for (general, flown) in [(0, 0.0), (0, 0.5), (0, 1.0), (1, 0.0)] {
            let size = (2.0 * half_width("confirmation 8"), 20.0);
            let message = Area::around(valley.lane(general).at(flown), size);
            let mut areas = vec![layout.card(0), layout.card(1), message];
            areas.extend((0..rows).map(|row| valley.row(row, rows)));
            assert_apart(&areas, (layout.width, layout.height), &format!("{room:?}"));
        }
    }
}
