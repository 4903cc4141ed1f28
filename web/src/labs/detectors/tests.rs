//! Tests of the failure detectors' page.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::detectors::ext::*;
use lockstep_core::labs::detectors::protocol::message::Request;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open};
use crate::app::effect::Effect;
use crate::app::features::interventions::deed;
use crate::app::model::Model;
use crate::app::update::driver::{attributes, click, count, file_at, show, touch};
use crate::app::update::tests::{of_lab, open_file, page, seek};
use crate::app::update::update;
use crate::labs;
use crate::labs::detectors::own;
use crate::labs::detectors::subject::chosen;
use crate::labs::detectors::update::Regard;
use crate::labs::sweep::SweepAction;
use crate::player::interventions::{Command, Deed};
use crate::shared::run::Selection;
use crate::shared::words::Language;
use crate::shared::worker::Errand;
use crate::tools::inspect::Tab;
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::form;

/// A node crashes, and is found out by one detector after the other.
const CRASH: &str = r#"{ "lockstep": 1, "lab": "detectors", "until": "6s",
    "config": { "nodes": 3, "features": { "swim": false }, "network": { "delay": ["5ms", "5ms"] } },
    "choices": [ { "at": "2s", "crash": "n3" } ] }"#;

fn at(time_us: u64) -> Model {
    let mut model = page();
    open_file(&mut model, CRASH);
    seek(&mut model, time_us);
    model
}

fn told(model: &Model) -> (String, String) {
    Language::ENGLISH.detector_situation(&own(&model.run.scene.view).situation)
}

#[test]
fn the_headline_says_who_has_noticed() {
    assert_eq!(told(&at(1_900_000)).0, "All nodes are alive");
    let soon = told(&at(2_300_000));
    assert_eq!(soon.0, "n3 is down");
    assert!(soon.1.contains('φ') && !soon.1.contains("Cassandra"), "{}", soon.1);
    assert_eq!(told(&at(5_000_000)).0, "n3 is down, detected by all");
}

#[test]
fn one_detector_is_looked_at_or_all() {
    let mut model = at(100_000);
    assert_eq!(chosen(&model.run), None);
    for by in Detector::ALL {
        update(&mut model, of_lab(Regard::By(Some(by))));
        assert_eq!(chosen(&model.run), Some(by));
    }
    update(&mut model, of_lab(Regard::By(None)));
    assert_eq!(model.run.focus.line, 0);
}

#[test]
fn the_work_of_a_node_stands_still_and_goes_on() {
    let mut model = at(100_000);
    let node = NodeId(1);
    model.run.selection = Some(Selection::Node(node));
    let order =
        |works| Deed::Make(Choice::Operate { node, operation: Request::Work(works).into() });
    assert_eq!(deed(&model, Command::Operate), Ok(order(false)));
    update(&mut model, of_lab(Regard::Tell(node, Request::Work(false))));
    seek(&mut model, 200_000);
    assert_eq!(told(&model).0, "n2's worker is stuck");
    assert_eq!(deed(&model, Command::Operate), Ok(order(true)));
}

#[test]
fn a_sweep_grows_while_it_is_wanted() {
    let mut model = at(100_000);
    let mut act = |action| update(&mut model, Action::Labs(labs::Action::Sweep(action)));
    let begun = act(SweepAction::Begin);
    assert!(matches!(begun.as_slice(), [Effect::Ask(Errand::Sweep { .. }, _), ..]), "{begun:?}");
    act(SweepAction::Part("timeout 150 200000 12\n".to_owned(), 12));
    assert!(act(SweepAction::Stop).contains(&Effect::DismissWorker));
    act(SweepAction::Part("late".to_owned(), 24));
    assert_eq!(
        (model.labs.sweep.text.as_str(), model.labs.sweep.percent),
        ("timeout 150 200000 12\n", None)
    );
}

#[test]
fn a_configuration_comes_back_from_its_form_and_wrong_numbers_begin_nothing() {
    let mut config = form(Lab::Detectors).default_config();
    config.detectors_mut().into_iter().for_each(|own| own.nodes = 7);
    let new_run = NewRun::of(&config);
    assert_eq!(new_run.config(), Some(config));
    for wrong in ["", "1", "10", "x"] {
        assert_eq!(new_run.with("nodes", wrong).config(), None, "{wrong}");
    }
}

/// Opens one of the lab's story files at a time.
fn story_at(name: &str, time_us: u64) -> Model {
    let mut model = page();
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/labs/detectors/stories");
    let text = std::fs::read_to_string(format!("{folder}/detector-{name}.json"));
    open_file(&mut model, &text.expect("the story exists"));
    seek(&mut model, time_us);
    model
}

#[test]
fn the_disk_keeps_the_old_incarnation_that_a_bug_did_not_replace() {
    let model = story_at("bug-number-kept-once", 850_000);
    let n2 = &own(&model.run.scene.view).nodes[1];
    assert_eq!((n2.incarnations[0], n2.stored_incarnations[0]), (1, Some(0)));
}

#[test]
fn the_chart_has_the_stale_heartbeat_that_a_bug_counted() {
    let model = story_at("bug-late-beat-revives", 2_000_000);
    let n1 = &own(&model.run.scene.view).nodes[0];
    let thought = &n1.thinks[0];
    assert_eq!(thought.last_beat, Some(9));
    assert_eq!(thought.trace.last().map(|last| n1.now_us - last.came_us), Some(thought.silent_us));
}

#[test]
fn a_story_about_one_detector_colours_the_timeline_by_it() {
    let mut model = page();
    update(&mut model, Action::Open(Open::Link("story=detector-dead-slow-cut".to_owned())));
    assert_eq!(chosen(&model.run), Some(Detector::Timeout));
}

#[test]
fn a_node_shows_how_silent_the_others_are_and_the_table_who_thinks_what() {
    let file = "{ lockstep: 1, lab: 'detectors', until: '6s',
        config: { nodes: 4, features: { lifeguard: true } },
        choices: [{ at: '2s', crash: 'n3' }] }";
    let mut model = file_at(file, 2_300_000);
    touch(&mut model, "n1");
    assert_eq!(count(&model, "#panel .silence"), 3);
    assert!(attributes(&model, "#panel .silence .curve.by-phi", "d")[0].len() > 100);
    show(&mut model, Tab::Logs);
    for (detector, given_up) in [(Detector::Phi, 3), (Detector::Swim, 0)] {
        click(&mut model, of_lab(Regard::By(Some(detector))));
        assert_eq!(count(&model, "#panel td.given-up"), given_up, "{detector:?}");
    }
}
