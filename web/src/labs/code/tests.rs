//! Tests of the lab's page, with tiny programs.

use lockstep_core::lab::declared::Program;
use lockstep_core::scenario::Scenario;

use super::*;
use crate::app::action::{Action as Any, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, page, seek};
use crate::labs;
use crate::shared::words::Language;
use crate::tools::new_run::NewRun;
use crate::tools::quiz;

/// Its names and values are also words of the lab's dictionary, or look like placeholders.
const SOURCE: &str = r#"let waiting = "stopped";
show(() => ({ waiting, yes: true }));
on("candidate", () => { waiting = "{node}"; save("k", 1); });
if (me === "n1") setTimer("running", 10, () => send("n2", { type: "candidate", ok: true }));
if (me === "n3") setTimer("end", 50, () => assert(false, "no"));"#;

fn at(challenge: Challenge, source: &str, time_us: u64) -> Model {
    let scenario =
        Scenario { config: challenge.config(Program::new(source)), ..Scenario::default() };
    let mut model = page();
    act(&mut model, [Any::Open(Open::Link(scenario.encode()))]);
    seek(&mut model, time_us);
    model
}

#[test]
fn the_users_names_and_values_are_never_translated() {
    let mut model = at(Challenge::Blank, SOURCE, 11_000);
    model.preferences.language = Language::indonesian();
    let view = &model.run.scene.view;
    let fields = CodeDrawing.fields(&model.shown(), &view.declared_nodes()[0]);
    assert_eq!(fields, [("waiting", "stopped".to_owned()), ("yes", "true".to_owned())]);
    assert_eq!(CodeDrawing.label(&model.shown(), &view.messages[0]).unwrap(), "candidate ok:true");
    assert_eq!(CodeDrawing.message_kinds(&model.run)[0].name, "candidate");

    seek(&mut model, 40_000);
    let session = &model.run.session;
    let events = session.events(1, session.steps());
    let said: Vec<_> =
        events.iter().filter_map(|it| Language::indonesian().event(session.names(), it)).collect();
    for sentence in [
        "Sebuah timer n1 habis.",
        "Timer “running” n1 habis.",
        "n2 menerima dari n1: candidate.",
        "n2 mengubah waiting dari \"stopped\" menjadi \"{node}\".",
    ] {
        assert!(said.iter().any(|one| one == sentence), "{sentence} in {said:?}");
    }
    let latest = model.run.scene.view.picture::<Picture>().and_then(Picture::latest).unwrap();
    let lines: Vec<_> =
        callout::lines(Language::ENGLISH, latest, 200.0).into_iter().map(|it| it.1).collect();
    assert_eq!(lines, ["waiting stopped → {node}", "on disk: k 1"]);
}

#[test]
fn a_clients_request_has_its_fields_in_lists_but_not_on_the_stage() {
    let mut model = at(Challenge::Echo, "on('request', () => {});", 0);
    for time_ms in 1..1_000 {
        if model.run.scene.view.messages.is_empty() {
            seek(&mut model, time_ms * 1_000);
        }
    }
    let request = &model.run.scene.view.messages[0];
    assert_eq!(CodeDrawing.label(&model.shown(), request).unwrap(), "request");
    assert!(CodeDrawing.text(&model.shown(), request).unwrap().starts_with("request id:1 text:"));
}

#[test]
fn a_failure_is_told_by_its_finding() {
    let run = at(Challenge::Blank, SOURCE, 60_000).run;
    let [english, indonesian] =
        [Language::ENGLISH, Language::indonesian()].map(|it| run.first_failure(it).unwrap());
    assert!(english.starts_with("n3 stopped with") && english.ends_with("(line 5)."), "{english}");
    assert!(indonesian.ends_with("(baris 5)."), "{indonesian}");
}

#[test]
fn only_nodes_that_take_a_request_offer_it() {
    let verbs = |challenge, node| -> Vec<String> {
        let run = at(challenge, "", 1).run;
        let verbs = labs::page(Lab::Code).verbs(&run, Language::ENGLISH, NodeId(node));
        verbs.into_iter().flatten().map(|verb| verb.label).collect()
    };
    assert_eq!(verbs(Challenge::Blank, 0), ["Request"]);
    assert_eq!(verbs(Challenge::Echo, 2), ["Next request"]);
    assert!(verbs(Challenge::Echo, 0).is_empty() && verbs(Challenge::Election, 0).is_empty());
}

#[test]
fn a_new_run_keeps_the_program_and_its_challenge() {
    labs::come();
    let config = Challenge::Election.config(Program::new(SOURCE));
    let new_run = NewRun::of(&config);
    assert_eq!(new_run.config().as_ref(), Some(&config));
    assert_eq!(new_run.defaults().config(), Some(config));
}

#[test]
fn there_is_no_planted_bug_to_find() {
    assert!(quiz::update::update(&mut None, Lab::Code, quiz::Action::Begin).is_empty());
}
