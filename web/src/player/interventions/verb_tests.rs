//! The verbs of every lab, through the whole page.

use lockstep_core::check::Verdict;
use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, Lab, NodeName};
use lockstep_core::labs::locks::ext::*;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open};
use crate::app::features::interventions::verbs;
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, open_file, page, seek};
use crate::player::interventions::{self, Verb};
use crate::shared::run::Reason;
use crate::shared::words::Language;

fn in_lab(lab: Lab) -> Model {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Lab(lab))]);
    seek(&mut model, 700_000);
    model
}

fn offered(model: &Model, node: u8) -> Vec<Verb> {
    verbs(&model.run, Language::ENGLISH, NodeId(node))
}

/// Taps a verb, and returns the text of its arguments.
fn tap(model: &mut Model, node: u8, label: &str) -> String {
    let verb = offered(model, node).into_iter().find(|verb| verb.label == label);
    let Verb { call, change, .. } = verb.unwrap_or_else(|| panic!("no {label} at node {node}"));
    act(model, [Action::Interventions(interventions::Action::Call(call))]);
    change.map(|(arguments, _)| arguments).unwrap_or_default()
}

fn assert_no_check_fails(model: &Model) {
    let mut reports = model.run.scene.checks.iter();
    assert_eq!(reports.find(|report| matches!(report.verdict, Verdict::Fails(_))), None);
}

#[test]
fn every_verb_of_every_node_takes_effect_and_its_form_sends_the_same() {
    for lab in Lab::with_protocol() {
        let count = in_lab(lab).run.session.names().count();
        let mut total = 0;
        for node in 0..count {
            for Verb { label, change, .. } in offered(&in_lab(lab), node) {
                let mut model = in_lab(lab);
                tap(&mut model, node, &label);
                assert!(!model.run.session.choices().is_empty(), "{lab:?} {label}");
                assert_eq!(model.run.session.ignored().len(), 0, "{lab:?} {label}");
                total += 1;
                let Some((_, form)) = change else { continue };
                let mut other = in_lab(lab);
                let actions = [interventions::Action::Take(form), interventions::Action::Confirm];
                act(&mut other, actions.map(Action::Interventions));
                assert_eq!(other.run.session.choices(), model.run.session.choices(), "{label}");
            }
        }
        assert_eq!(total == 0, lab == Lab::Generals, "{lab:?}");
    }
}

#[test]
fn a_write_goes_to_its_server_from_a_free_client_with_the_next_value() {
    let raft = r#"{ "lockstep": 1, "lab": "raft", "config": { "clients": 2 } }"#;
    let paxos = r#"{ "lockstep": 1, "lab": "paxos", "config": { "log": true, "clients": 2 } }"#;
    for file in [raft, paxos] {
        let mut model = page();
        open_file(&mut model, file);
        assert_eq!(tap(&mut model, 2, "Write here"), "x = 1");
        assert_eq!(tap(&mut model, 1, "Write here"), "x = 2");
        let mut requests: Vec<_> =
            model.run.scene.view.messages.iter().map(|it| (it.from, it.to)).collect();
        requests.sort();
        let [one, other] = [1, 2].map(NodeName::Client);
        assert_eq!(requests, [(one, NodeName::Server(3)), (other, NodeName::Server(2))]);

        tap(&mut model, 0, "Read here");
        assert_eq!(model.notice, Some(Notice::CannotDo(Reason::ClientsBusy)));
        let client = model.run.scene.view.clients[0].node;
        act(&mut model, [Action::Touch(client)]);
        tap(&mut model, client.0, "Read");
        assert_eq!(model.run.scene.view.clients[0].waiting, 1, "a busy client queues it");
        let scenario = model.scenario();
        let saved = Scenario::from_json(&scenario.to_json()).expect("the file opens");
        assert_eq!(saved.choices, scenario.choices);
    }
}

#[test]
fn a_client_that_chooses_its_servers_is_not_connected() {
    let mut model = in_lab(Lab::Pbft);
    tap(&mut model, 2, "Write");
    let [(_, choice)] = model.run.session.choices() else { panic!("one choice") };
    assert!(matches!(choice, Choice::Operate { operation: AnyRequest::Store(_), .. }));
}

#[test]
fn each_proposer_has_a_value_of_its_own() {
    let mut model = in_lab(Lab::Paxos);
    let values = [0, 2, 0, 1].map(|node| tap(&mut model, node, "Propose"));
    assert_eq!(values, ["X", "Y", "X", "Z"]);
}

#[test]
fn a_lock_is_held_until_it_is_released() {
    let mut model = in_lab(Lab::Locks);
    let holders = |model: &Model| {
        let clients = &model.run.scene.view.locks().expect("it has locks").clients;
        clients.iter().map(|client| client.holds.len()).collect::<Vec<_>>()
    };
    tap(&mut model, 3, "Lock orders");
    seek(&mut model, 1_000_000);
    tap(&mut model, 4, "Lock orders");
    seek(&mut model, 30_000_000);
    assert_eq!(holders(&model), [1, 0, 0, 0]);
    tap(&mut model, 3, "Release");
    seek(&mut model, 31_000_000);
    assert_eq!(holders(&model), [0, 1, 0, 0]);
    assert_no_check_fails(&model);
}
