//! Tests of the log table's cells, and of the runs that open with it.

use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::run::Goal;

use super::*;
use crate::app::action::{Action, Open};
use crate::app::update::tests::{act, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;

fn story(name: &str) -> Story {
    Story::named(name).expect("the story exists")
}

fn at(story: &str, step: usize) -> Rendered {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Visit(None, format!("story={story}&step={step}")))]);
    settle(&mut model);
    Rendered::of(&model)
}

fn texts(page: &Rendered, selector: &str) -> Vec<String> {
    page.texts(selector).iter().map(|text| text.trim_end().to_owned()).collect()
}

#[test]
fn only_an_election_is_told_without_the_table() {
    let has_table = |(name, step)| !at(name, step).texts(".log-table").is_empty();
    for step in
        [("conflicting-log", 1), ("hung-disk", 1), ("maintenance", 1), ("first-election", 4)]
    {
        assert!(has_table(step), "{step:?}");
    }
    for step in [("first-election", 1), ("split-vote", 4), ("bug-vote-twice", 1)] {
        assert!(!has_table(step), "{step:?}");
    }
}

#[test]
fn an_entry_is_drawn_once_and_filled_where_it_is_known_to_be_committed() {
    let page = at("write-in-the-minority", 1);
    assert_eq!(texts(&page, ".log-row .entry.committed"), ["x=1 term 1"]);
    assert_eq!(texts(&page, ".log-row .entry.stored"), ["x=1 term 1"; 4]);
    assert!(page.texts(".server .entry").is_empty());
}

#[test]
fn the_laboratory_shows_commands_copies_states_and_a_stale_leader() {
    let mut model = page();
    let file = "{ lockstep: 1, lab: 'raft', seed: 5, until: '2s', choices: [
        { at: '50ms', timeout: 'n4' },
        { at: '400ms', client: 'c1', put: ['x', '1'] },
        { at: '800ms', partition: [['n4', 'n5', 'c1'], ['n1', 'n2', 'n3']] },
        { at: '1400ms', client: 'c1', put: ['x', '2'] }] }";
    open_file(&mut model, file);
    seek(&mut model, 1_500_000);
    let page = Rendered::of(&model);
    assert_eq!(texts(&page, ".log-row .stored"), ["x=2 term 1"; 2]);
    assert_eq!(texts(&page, ".log-row .summary"), ["x=1"; 5]);
    assert_eq!(texts(&page, ".log-copies:not(.is-enough)"), ["2 of 5"]);
    assert_eq!(texts(&page, ".leads-stale"), ["n4 term 1 stale leader"]);
    assert_eq!(texts(&page, ".node.client"), ["c1 writes x=2 waits: 2 of 5"]);
    assert_eq!(page.texts(".row-divide").len(), 1);
}

#[test]
fn the_contents_change_with_an_entry_and_not_with_heartbeats() {
    let mut model = page();
    let file =
        "{ lockstep: 1, lab: 'raft', choices: [{ at: '1s', client: 'c1', put: ['x', '1'] }] }";
    open_file(&mut model, file);
    let [early, late, written] = [800_000, 930_000, 1_200_000].map(|time_us| {
        seek(&mut model, time_us);
        contents::Contents::of(&model.run, crate::shared::words::Language::ENGLISH)
    });
    assert!(early == late && late != written);
}

#[test]
fn only_true_copies_of_an_open_or_current_entry_are_counted() {
    assert!(!texts(&at("q6a-vote-lost", 4), ".log-copies").contains(&"3 of 3".to_owned()));
    assert_eq!(texts(&at("hung-disk", 4), ".log-copies"), ["2 of 3"]);
    assert_eq!(texts(&at("minority-leader", 3), ".log-copies"), ["2 of 5"]);
}

#[test]
fn a_step_shows_the_indexes_and_votes_that_it_is_about() {
    assert_eq!(texts(&at("q4-wrong-next-index", 1), ".says"), ["after entry 3"; 2]);
    assert_eq!(texts(&at("q4-wrong-next-index", 4), ".says"), ["entries 2–3"]);
    assert!(texts(&at("leader-crash", 2), ".role").iter().any(|it| it.ends_with("voted n5")));
}

#[test]
fn each_copy_of_a_split_server_has_a_row() {
    assert_eq!(texts(&at("lying-leader", 4), ".log-row .owner"), ["n1a", "n1b", "n2", "n3"]);
}

#[test]
fn the_last_column_shows_where_servers_disagree() {
    let at_end = |name, summary: Summary| {
        let scenario = story(name).scenario();
        let mut session = scenario.open();
        session.go(Goal::Moment(scenario.captions.last().expect("it has captions").at));
        let servers = session.view(16).servers;
        [0, 2].map(|server| summary.lines(&servers[server]).join(" "))
    };
    assert_eq!(at_end("bug-two-changes-at-once", Summary::Members), ["n1 n2 n3 n4 n5", "n1 n2 n3"]);
    assert_eq!(at_end("bug-no-consistency-check", Summary::Applied), ["x=2@2 y=9", "x=2@1 y=9"]);
}

#[test]
fn a_copy_counts_once_the_leader_has_its_reply() {
    let page = at("replicated-log", 4);
    assert_eq!(texts(&page, ".log-row .stored").len(), 3);
    assert_eq!(texts(&page, ".log-copies"), ["1 of 3"]);
    assert_eq!(texts(&page, ".is-awaited"), ["waits: 1 of 3"]);
}
