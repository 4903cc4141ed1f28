//! Tests of typing logs, through the whole page.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;

use super::terms::read;
use super::*;
use crate::app::action::{Action as Any, Open, Page};
use crate::app::model::Model;
use crate::app::update::tests::{act, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::report::{Report, Sentence};
use crate::shared::words::Language;
use crate::tools::{by_hand, moves};

/// Opens a cluster in the manual mode.
fn by_hand(config: &str) -> Model {
    let mut model = page();
    open_file(&mut model, &format!("{{ lockstep: 1, lab: 'raft', config: {{ {config} }} }}"));
    seek(&mut model, 0);
    act(&mut model, [Any::ByHand(by_hand::Action::Switch)]);
    model
}

fn enter(model: &mut Model, server: u8, text: &str) {
    let actions = [Action::Edit(NodeId(server)), Action::Type(text.into()), Action::Apply];
    act(model, actions.map(Any::LogEditor));
    settle(model);
}

fn logs(model: &Model) -> Vec<String> {
    start::logs(&model.run.session).iter().map(|log| terms::write(log)).collect()
}

#[test]
fn terms_are_read_with_any_separator_and_in_full_width() {
    for text in ["1 1 12", " 1,1, 12 ", "１，１\u{3000}１２", "[1, 1, 012]"] {
        assert_eq!(read(text), Ok(vec![1, 1, 12]), "{text}");
    }
    assert_eq!(read(" "), Ok(Vec::new()));
    for word in ["x", "0", "-1", "1.5", "1000", "999999999999"] {
        assert_eq!(read(&format!("1 {word}")), Err(Mistake::NoTerm(word.into())));
    }
    assert!(matches!(read(&"9".repeat(99)), Err(Mistake::NoTerm(word)) if word.len() < 20));
    assert_eq!(read("1 3 2"), Err(Mistake::Falls(3, 2)));
    assert_eq!(read(&"1 ".repeat(100)).map(|log| log.len()), Ok(100));
    assert_eq!(read(&"1 ".repeat(101)), Err(Mistake::TooLong));
}

#[test]
fn rows_are_typed_one_after_another_and_keep_the_settings() {
    let mut model = by_hand("servers: 3, features: { pre_vote: true }");
    assert_eq!(Rendered::of(&model).texts(".edit-log.invites").len(), 3);
    act(&mut model, [Any::LogEditor(Action::Edit(NodeId(0)))]);
    for text in ["3", "3 3 4", "3 3 5"] {
        act(&mut model, [Action::Type(text.into()), Action::Apply].map(Any::LogEditor));
    }
    assert_eq!(logs(&model), ["3", "3 3 4", "3 3 5"]);
    let config = model.scenario().config;
    assert!(config.features.pre_vote && config.presets.iter().all(|(_, it)| it.term == 5));
    assert!(model.run.scene.view.manual && model.per_run.typed_log.is_none());

    enter(&mut model, 2, "3 3");
    assert_eq!(model.run.scene.view.servers[0].current_term, 4, "a corrected term is forgotten");
    act(&mut model, [Any::Moves(moves::Action::Undo)]);
    settle(&mut model);
    assert_eq!(logs(&model), ["3", "3 3 4", "3 3 5"]);
    assert!(model.run.scene.view.manual);
}

#[test]
fn falling_terms_are_refused_in_place_also_when_another_row_is_tapped() {
    let mut model = by_hand("servers: 3, start: { n2: { log: [1] } }");
    enter(&mut model, 0, "1 3 2");
    act(&mut model, [Any::LogEditor(Action::Edit(NodeId(1)))]);
    let page = Rendered::of(&model);
    assert_eq!(page.text(".typed-log p"), "Terms never fall in a log: 2 cannot follow 3.");
    assert_eq!(page.texts(".typed-log input[value='1 3 2']").len(), 1);
    assert_eq!(logs(&model), ["", "1", ""]);
    act(&mut model, [Any::Page(Page::Escape)]);
    assert_eq!(model.per_run.typed_log, None);
}

#[test]
fn logs_that_raft_cannot_produce_open_and_the_broken_rule_is_named() {
    let mut model = by_hand("servers: 3");
    enter(&mut model, 0, "1 2 3");
    enter(&mut model, 1, "1 3 3");
    assert!(Rendered::of(&model).text("#headline.failed").to_lowercase().contains("log"));
    enter(&mut model, 1, "2");
    let Sentence { headline, remark, .. } = Report::of(&model.run, Language::ENGLISH).sentence();
    assert_eq!(headline, "Raft cannot produce these logs: a term has only one leader.");
    assert_eq!(remark, "Term 2 starts at entry 2 on n1, but at entry 1 on n2.");
    for story in Story::of_lab(Lab::Raft) {
        let logs = start::initial_logs(&story.scenario().config);
        assert_eq!(start::forked_term(&logs), None, "{story:?}");
    }
}

#[test]
fn an_edit_keeps_the_commands_terms_and_votes_of_a_file() {
    let start = "n1: { term: 7, vote: 'n2', log: [{ term: 1, put: ['y', '9'] }] }";
    let mut model = by_hand(&format!("servers: 2, start: {{ {start} }}"));
    let before = model.run.session.config().presets[0].clone();
    enter(&mut model, 1, "1 2");
    let presets = &model.run.session.config().presets;
    assert_eq!((&presets[0], &presets[1].1.log[0]), (&before, &before.1.log[0]));
}

#[test]
fn only_the_laboratory_has_the_editor() {
    let mut model = page();
    act(&mut model, [Any::Open(Open::Link("story=conflicting-log".into()))]);
    assert_eq!(Rendered::of(&model).texts(".edit-log").len(), 0);
    enter(&mut model, 0, "9");
    assert_eq!(logs(&model)[0], "1 1 1 4 4 5 5 6 6 6");

    let mut model = page();
    act(&mut model, [Any::Open(Open::Story(story!("conflicting-log")))]);
    assert_eq!(Rendered::of(&model).texts(".edit-log").len(), 7, "it opens with the table");
}
