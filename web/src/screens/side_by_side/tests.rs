//! Runs side by side, as a user compares them.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::app::action::{Action, Open, Page};
use crate::app::model::{Dialog, Model};
use crate::app::update::tests::{act, fragment, open_file, page, seek, settle};
use crate::player::interventions::Command;
use crate::screens::side_by_side as own;
use crate::screens::side_by_side::offers::offers;
use crate::screens::side_by_side::values::differing;
use crate::screens::side_by_side::view::describe;
use crate::shared::run::{Run, Selection};
use crate::shared::words::Language;
use crate::tools::settings::{self, Pane};

/// The coordinator crashes after all have voted.
const BLOCKED: &str = r#"{ "lockstep": 1, "lab": "commit", "until": "4s",
    "config": { "network": { "delay": ["60ms", "60ms"] }, "disk": { "sync": ["10ms", "10ms"] } },
    "choices": [ { "at": "10ms", "client": "c1", "spread": { "from": "n1", "amount": 30 } },
                 { "at": "260ms", "crash": "coordinator" } ] }"#;

fn does(model: &mut Model, action: own::Action) {
    act(model, [Action::SideBySide(action)]);
    settle(model);
}

fn take_first_offer(model: &mut Model) {
    let group = offers(model.run.session.config()).swap_remove(0);
    does(model, own::Action::Show(group));
}

fn variant(model: &Model, index: usize) -> &Run {
    &model.per_run.side_by_side.runs.as_ref().expect("they run").variants[index].run
}

fn titles(model: &Model) -> Vec<String> {
    describe(&model.per_run.side_by_side, &model.run, Language::ENGLISH)
        .into_iter()
        .map(|it| it.title)
        .collect()
}

#[test]
fn the_commit_protocols_meet_the_same_crash_and_travel_in_a_link() {
    let mut model = page();
    open_file(&mut model, BLOCKED);
    seek(&mut model, 3_000_000);
    take_first_offer(&mut model);
    let columns = describe(&model.per_run.side_by_side, &model.run, Language::ENGLISH);
    assert!(columns.iter().all(|it| it.title.starts_with("Protocol: ")), "{columns:?}");
    assert_ne!(columns[0].headline, columns[1].headline, "only two-phase commit blocks");
    assert_ne!(columns[0].metrics, columns[2].metrics);
    // A variant is the run that its configuration gives when it is opened alone.
    open_file(&mut model, &BLOCKED.replace(r#""disk""#, r#""protocol": "three_phase", "disk""#));
    assert!(model.per_run.side_by_side.configs.is_empty() && !model.run.window.has_columns);
    model.run.session.go(Goal::Moment(Moment::after(3_000_000)));
    let alone = model.run.session.digest();
    open_file(&mut model, BLOCKED);
    seek(&mut model, 3_000_000);
    take_first_offer(&mut model);
    let link = fragment(&act(&mut model, [Action::Share]));
    let mut receiver = page();
    act(&mut receiver, [Action::Open(Open::Visit(None, link))]);
    settle(&mut receiver);
    assert_eq!((titles(&receiver), variant(&receiver, 0).scene.digest), (titles(&model), alone));
    does(&mut receiver, own::Action::Close(0));
    assert_eq!(titles(&receiver).last(), titles(&model).last());
}

#[test]
fn any_value_of_the_form_is_compared_and_a_later_fault_hits_both_runs() {
    let mut model = page();
    seek(&mut model, 900_000);
    act(&mut model, [Action::Page(Page::Dialog(Dialog::Settings(Pane::Values)))]);
    for (field, text) in Field::ALL.into_iter().zip(&mut model.new_run.texts) {
        match field {
            Field::ElectionMin => *text = "1000".to_owned(),
            Field::ElectionMax => *text = "3000".to_owned(),
            _ => {}
        }
    }
    let digest = model.run.scene.digest;
    act(&mut model, [Action::Settings(settings::Action::Compare)]);
    settle(&mut model);
    assert_eq!((&model.dialog, model.run.scene.digest), (&None, digest), "the run stays");
    assert_eq!(titles(&model), ["Election timeout: 150–300 ms", "Election timeout: 1000–3000 ms"]);
    let term = |run: &Run| run.scene.view.servers[0].current_term;
    assert!(term(&model.run) > 0 && term(variant(&model, 0)) == 0);
    let node = Some(Selection::Node(NodeId(4)));
    act(&mut model, [Action::Select(node), Action::from(Command::Crash)]);
    settle(&mut model);
    assert!(!variant(&model, 0).scene.view.servers[4].up);
    seek(&mut model, 100_000);
    assert!(variant(&model, 0).scene.view.servers[4].up);
}

#[test]
fn every_lab_has_offers_and_each_differs_in_one_named_value() {
    for lab in Lab::ALL {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Lab(lab))]);
        let config = model.run.session.config().clone();
        for group in offers(&config) {
            let all: Vec<&LabConfig> = [&config].into_iter().chain(&group).collect();
            assert_eq!(differing(Language::ENGLISH, &all).len(), 1, "{lab:?}");
        }
        take_first_offer(&mut model);
        seek(&mut model, 200_000);
        assert_eq!(variant(&model, 0).scene.moment.time_us, 200_000, "{lab:?}");
    }
}

#[test]
fn a_variant_seats_the_clients_of_its_own_deadlock() {
    let file = r#"{ "lockstep": 1, "lab": "locks", "until": "2s",
        "config": { "clients": 4, "features": { "policy": "no_wait" } },
        "choices": [
            { "at": "500ms", "client": "c3", "run": "lock orders x; work 99ms; lock stock x" },
            { "at": "500ms", "client": "c4", "run": "lock stock x; work 99ms; lock orders x" }
        ] }"#;
    let mut model = page();
    open_file(&mut model, &file.replace(r#""policy": "no_wait""#, r#""detect_every": 2000"#));
    seek(&mut model, 900_000);
    let (config, seats) =
        (model.run.session.config().clone(), model.run.scene.layout.clients.clone());
    open_file(&mut model, file);
    seek(&mut model, 900_000);
    assert_ne!(model.run.scene.layout.clients, seats);
    does(&mut model, own::Action::Add(Box::new(config)));
    assert_eq!(variant(&model, 0).scene.layout.clients, seats);
}
