//! Tests of the log lines through the whole page.

use lockstep_core::lab::{Choice, Lab, LabConfig, Session};
use lockstep_core::scenario::LogLine;
use lockstep_core::scenario::story;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;

use super::Action as Own;
use super::tail::{SLICE_STEPS, Tail};
use crate::app::action::{Action, Open, Page};
use crate::app::features::script::make_move;
use crate::app::model::Model;
use crate::app::update::tests::{act, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::first_story;
use crate::shared::words::Language;
use crate::tools::inspect::Tab;
use crate::tools::search::{self, Filter};

const OPEN: Action = Action::Page(Page::LogLines(NodeId(0)));

fn lines_after(model: &mut Model, action: Action) -> Vec<String> {
    act(model, [action]);
    settle(model);
    Rendered::of(model).texts(".log-text")
}

fn found(model: &mut Model, text: &str) -> Vec<String> {
    lines_after(model, Action::LogLines(Own::Search(text.to_owned())))
}

/// Opens n1's lines in a run in which n2 crashes and restarts.
fn after_an_outage(lab: Lab) -> Model {
    let mut model = page();
    act(&mut model, [Action::Open(Open::FirstRun(lab)), OPEN]);
    let start_us = model.run.session.moment().time_us;
    for (seconds, choice) in [(1, Choice::Crash(NodeId(1))), (4, Choice::Restart(NodeId(1)))] {
        seek(&mut model, start_us + seconds * 1_000_000);
        make_move(&mut model, vec![choice]);
    }
    seek(&mut model, start_us + 6_000_000);
    model
}

#[test]
fn a_search_finds_leaders_failures_and_recoveries_in_any_case() {
    for lab in [Lab::Raft, Lab::Detectors, Lab::System] {
        let mut model = after_an_outage(lab);
        let (failed, recovered) = (found(&mut model, "Failed"), found(&mut model, "recovered "));
        assert_eq!(failed[0], "simulator: n2 failed (crash)");
        assert_eq!(recovered[0], "simulator: n2 recovered (restart)");
        if lab != Lab::Raft {
            assert!(failed[1].starts_with("n2 failed by="), "{failed:?}");
            assert!(recovered[1].starts_with("n2 recovered by="), "{recovered:?}");
        }
        if lab.has_raft() {
            act(&mut model, [Action::LogLines(Own::AllNodes(true))]);
            let leader = found(&mut model, "LEADER");
            assert!(leader[0].contains(": became leader for term "), "{leader:?}");
        }
    }
}

#[test]
fn the_list_of_events_finds_the_same_words_without_packets() {
    let mut model = after_an_outage(Lab::Detectors);
    for (text, oldest) in [("Failed", "n2 crashes."), ("Recovered", "n2 restarts.")] {
        let filter = search::Action::Filter(Filter { text: text.to_owned(), ..Filter::default() });
        act(&mut model, [Action::Page(Page::Tab(Tab::Events)), Action::Search(filter)]);
        settle(&mut model);
        let rows = Rendered::of(&model).texts(".events li");
        assert!(rows.len() > 1 && rows[rows.len() - 1].contains(oldest), "{rows:?}");
        assert!(!rows.concat().contains("receives"), "{rows:?}");
    }
}

#[test]
fn packets_appear_on_request_and_a_wrong_search_hides_nothing() {
    let mut model = after_an_outage(Lab::Raft);
    let plain = found(&mut model, "");
    assert!(!plain.concat().contains("heartbeat"), "{plain:?}");
    let all = lines_after(&mut model, Action::LogLines(Own::Packets(true)));
    assert!(all.concat().contains("heartbeat") && plain.iter().all(|line| all.contains(line)));
    assert_eq!(lines_after(&mut model, Action::LogLines(Own::Packets(false))), plain);
    assert_eq!(found(&mut model, "(crash"), plain);
    assert!(Rendered::of(&model).text(".log-filters .wrong").starts_with("Invalid"));
}

#[test]
fn every_lab_has_lines_which_open_from_a_story() {
    for lab in Lab::with_protocol() {
        let mut model = page();
        let link = format!("story={}", first_story(lab).name());
        act(&mut model, [Action::Open(Open::Link(link)), OPEN]);
        let end_us = model.run.until_us;
        seek(&mut model, end_us);
        let lines = lines_after(&mut model, Action::LogLines(Own::AllNodes(true)));
        assert!(lines.iter().any(|line| !line.ends_with("started")), "{lab:?}: {lines:?}");
        assert!(!lines.iter().any(|line| line.contains('{') || line.ends_with(' ')), "{lines:?}");
    }
}

#[test]
fn the_lines_follow_the_selected_node_and_give_way_to_the_details() {
    let mut model = page();
    act(&mut model, [OPEN, Action::Touch(NodeId(1))]);
    assert_eq!(Rendered::of(&model).text(".panel h2"), "Log lines of n2");
    for close in [Page::Escape, Page::Details(true)] {
        assert_eq!(lines_after(&mut model, OPEN)[0], "started");
        assert!(lines_after(&mut model, Action::Page(close)).is_empty());
    }
}

#[test]
fn a_move_in_a_long_run_reads_no_earlier_step_again() {
    let mut model = page();
    model.run.session = Session::open(&LabConfig::default_of(Lab::Raft), 1, Vec::new());
    model.run.session.go(Goal::Steps(3 * SLICE_STEPS));
    let mut tail = Tail::default();
    while tail.lags(&model.run.session) {
        tail.keep_up(&model.run.session, Language::ENGLISH);
    }
    make_move(&mut model, vec![Choice::Crash(NodeId(0))]);
    tail.keep_up(&model.run.session, Language::ENGLISH);
    assert!(tail.is_whole() && tail.matches().any(|row| row.line.by_simulator));
}

#[test]
fn the_lines_are_those_of_the_run_after_seeks_and_on_other_branches() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Story(story!("leader-crash"))), OPEN]);
    let check = |model: &mut Model| {
        lines_after(model, OPEN);
        let events = model.run.session.events(0, model.run.session.steps());
        let lines = events.iter().filter_map(|event| LogLine::of(event, Lab::Raft));
        let rows = model.per_run.log_lines.as_ref().unwrap().tail.matches();
        assert!(rows.map(|row| row.line.clone()).eq(lines.filter(|line| !line.is_routine)));
    };
    for time_us in [2_000_000, 0, 1_500_000, 300_000] {
        seek(&mut model, time_us);
        check(&mut model);
    }
    make_move(&mut model, vec![Choice::Pause(NodeId(1))]);
    seek(&mut model, 2_000_000);
    check(&mut model);
    act(&mut model, [Action::Branch(0)]);
    check(&mut model);
}

#[test]
fn an_operators_searches_are_answered_as_typed() {
    let mut model = after_an_outage(Lab::System);
    for (search, expected) in [
        ("LEADER", "leader"),
        ("term", "term 1"),
        ("Connected to", "started, and connected to n2, n3"),
        ("Heartbeat", "heartbeat"),
        ("Failed\\|Recovered", "n2 recovered"),
        ("start\\|connect", "lost the connection to n2"),
    ] {
        let lines = found(&mut model, search);
        assert!(lines.iter().any(|line| line.contains(expected)), "{search}: {lines:?}");
    }
    assert!(!found(&mut model, "n2").concat().contains("sent to"), "other lines match");
    assert!(!found(&mut model, "").concat().contains("sent to"));
}
