//! The sentence and the rule of a step, through the whole page.

use lockstep_core::lab::{Choice, Lab, NodeName};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::TimerKind;

use super::*;
use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, open_file, page, seek, settle};
use crate::app::view::said;
use crate::player::interventions::Command;
use crate::shared::run::{Play, Selection};
use crate::tools::by_hand::Action::{DeliverAll, Switch, Tap};

const ENGLISH: Language = Language::ENGLISH;

/// n3's ballot overtakes n1's, whose `accept` then comes too late for n2.
const DUEL: &str = r#"{ "lockstep": 1, "lab": "paxos", "until": "1s",
    "config": { "network": { "delay": ["40ms", "40ms"] }, "disk": { "sync": ["1ms", "1ms"] } },
    "choices": [
        { "at": "0s", "client": "n1", "propose": { "value": "X" } },
        { "at": "50ms", "client": "n3", "propose": { "value": "Y" } } ] }"#;

fn open_raft(model: &mut Model, choice: &str) {
    open_file(model, &format!(r#"{{ "lockstep": 1, "lab": "raft", "choices": [{choice}] }}"#));
}

/// Steps through a run, and lists what is said after each step.
fn stepped(model: &mut Model, steps: usize) -> Vec<Narrated> {
    let mut all = Vec::new();
    for _ in 0..steps {
        act(model, [Action::Play(Play::Step(1))]);
        settle(model);
        assert!(model.run.rests_at_step());
        all.extend(model.run.last_step(ENGLISH));
    }
    all
}

#[test]
fn a_refusal_is_told_with_its_reason_and_its_rule() {
    let mut model = page();
    open_file(&mut model, DUEL);
    let all = stepped(&mut model, 24);
    let refusal = all.iter().find(|step| step.sentence.starts_with("n2 refuses"));
    let refusal = refusal.unwrap_or_else(|| panic!("{all:#?}"));
    assert_eq!(refusal.sentence, "n2 refuses X in ballot 1.1, because it has promised 2.3.");
    assert_eq!(refusal.rule, Some("An acceptor never votes in a ballot below its promise."));

    for time_us in [333_333, 50_000] {
        seek(&mut model, time_us);
        assert!(!model.run.rests_at_step(), "a time has the situation's sentence: {time_us}");
    }
}

#[test]
fn every_lab_tells_its_steps_and_never_a_disk_write() {
    for lab in Lab::with_protocol() {
        let mut scenario = crate::labs::first_story(lab).scenario();
        (scenario.captions, scenario.cursor) = (Vec::new(), None);
        let mut model = page();
        act(&mut model, [Action::Open(Open::Link(scenario.encode()))]);
        let all = stepped(&mut model, if lab == Lab::Generals { 3 } else { 12 });
        assert!(all.len() >= 3, "{lab:?}: {all:?}");
        assert!(all.iter().all(|step| !step.sentence.contains("its disk")), "{all:?}");
        let has_rules = lab.manifest().map_or(lab.has_store(), |it| !it.rules.is_empty());
        assert!(!has_rules || all.iter().any(|step| step.rule.is_some()), "{lab:?}: {all:?}");
    }
}

#[test]
fn a_round_of_steps_is_told_by_its_most_telling_one() {
    let mut model = page();
    open_raft(&mut model, "");
    let timeout = Choice::Fire { node: NodeId(0), timer: Timer::Election.number() };
    act(&mut model, [Switch, Tap(timeout), DeliverAll, DeliverAll].map(Action::ByHand));
    let told = model.run.last_step(ENGLISH).expect("a round has steps").sentence;
    assert!(told.starts_with("n1 becomes the leader"), "{told}");
}

#[test]
fn a_node_that_is_named_by_its_role_gets_an_article() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Lab(Lab::Commit))]);
    let coordinator = model.run.session.names().id(NodeName::Coordinator);
    act(&mut model, [Action::Select(coordinator.map(Selection::Node)), Command::Crash.into()]);
    let said = model.run.last_step(ENGLISH).map(|it| it.sentence);
    assert_eq!(said.as_deref(), Some("You crashed the coordinator."));
}

#[test]
fn the_users_move_is_told_apart_from_the_script() {
    let mut model = page();
    open_raft(&mut model, r#"{ "at": "10ms", "crash": "n1" }"#);
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(2)))), Command::Crash.into()]);
    let sentence = |model: &Model, language| model.run.last_step(language).map(|it| it.sentence);
    assert_eq!(sentence(&model, ENGLISH).as_deref(), Some("You crashed n3."));
    assert_eq!(sentence(&model, Language::indonesian()).as_deref(), Some("Anda mematikan n3."));
    assert_eq!(stepped(&mut model, 1)[0].sentence, "The script crashes n1.");
}

/// Crashes n3 at a step of a story, and returns the sentence once the run has played on.
fn after_crash(story: &str, step: usize) -> String {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Link(format!("#story={story}&step={step}")))]);
    settle(&mut model);
    act(&mut model, [Action::Touch(NodeId(2)), Command::Crash.into()]);
    settle(&mut model);
    seek(&mut model, 3_000_000);
    said(&model, ENGLISH)
}

#[test]
fn a_story_says_what_the_reader_did_and_what_followed() {
    let said = after_crash("snapshot-race", 3);
    assert!(said.starts_with("You crashed n3. The story crashes n1."), "{said}");
    let said = after_crash("pbft-wrong-reply", 1);
    assert!(said.starts_with("You crashed n3."), "{said}");
    assert!(said.ends_with("c1 accepts the answer to “read x”: 1."), "{said}");
}
