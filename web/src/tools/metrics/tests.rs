//! Tests of the charts through the whole page: their measurements, and seeking by a press.

use lockstep_core::lab::Lab;
use lockstep_core::sim::process::NodeId;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::update::tests::{act, open_requests, page, seek, settle};
use crate::player::interventions::Command;
use crate::player::timeline;
use crate::shared::run::Selection;
use crate::shared::words::Language;
use crate::tools::branches;
use crate::tools::metrics::Action as MetricsAction;
use crate::tools::metrics::chart::at;
use crate::tools::metrics::readings::readings;
use crate::tools::metrics::terms::changes;
use crate::tools::metrics::totals::{differences, total};

fn end_us(model: &Model) -> Option<u64> {
    model
        .per_run
        .metrics
        .measured(&model.run.session, model.run.scene.branch)
        .map(|(_, end_us)| end_us)
}

fn toggle(model: &mut Model) {
    act(model, [Action::Metrics(MetricsAction::Toggle)]);
}

#[test]
fn a_run_is_measured_only_while_somebody_looks_and_then_all_that_was_seen() {
    let mut model = page();
    seek(&mut model, 1_500_000);
    assert_eq!(end_us(&model), None);
    toggle(&mut model);
    settle(&mut model);
    assert_eq!(end_us(&model), Some(1_500_000));
    seek(&mut model, 2_000_000);
    assert_eq!(end_us(&model), Some(2_000_000), "it follows the edge");
    seek(&mut model, 600_000);
    assert_eq!(end_us(&model), Some(2_000_000), "what was seen stays");
}

#[test]
fn a_press_goes_to_the_time_at_that_place_of_the_run_so_far_or_of_a_zoomed_timeline() {
    let mut model = page();
    seek(&mut model, 1_500_000);
    toggle(&mut model);
    act(&mut model, [Action::Metrics(MetricsAction::Point(Some(0.5)))]);
    assert_eq!(model.per_run.metrics.pointed_us, Some(750_000));
    act(&mut model, [Action::Timeline(timeline::Action::Zoom(0.5, None))]);
    let window = model.per_run.timeline.window_us(&model.run);
    assert!(window.from_us > 0, "a part is shown");
    act(&mut model, [Action::Metrics(MetricsAction::Point(Some(0.5)))]);
    let middle_us = u64::midpoint(window.from_us, window.to_us);
    assert_eq!(model.per_run.metrics.pointed_us, Some(middle_us));
    act(&mut model, [Action::Metrics(MetricsAction::Go(0.5))]);
    settle(&mut model);
    assert_eq!(model.run.session.moment().time_us, middle_us);
}

#[test]
fn a_choice_in_the_past_leaves_what_was_measured_before_it() {
    let mut model = page();
    seek(&mut model, 1_500_000);
    toggle(&mut model);
    settle(&mut model);
    seek(&mut model, 600_000);
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(0))))]);
    act(&mut model, [Action::from(Command::Crash)]);
    assert_eq!((model.run.scene.branch, end_us(&model)), (1, Some(600_000)));
    settle(&mut model);
    seek(&mut model, 900_000);
    assert_eq!(end_us(&model), Some(900_000));
}

#[test]
fn both_branches_of_a_comparison_are_measured() {
    let mut model = page();
    seek(&mut model, 1_500_000);
    seek(&mut model, 100_000);
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(0))))]);
    act(&mut model, [Action::from(Command::Crash)]);
    seek(&mut model, 1_500_000);
    act(&mut model, [Action::Branches(branches::Action::Compare(Some(0)))]);
    toggle(&mut model);
    settle(&mut model);
    let sent_by_n1 = |branch| {
        let (record, end_us) =
            model.per_run.metrics.measured(&model.run.session, branch).expect("it is");
        assert_eq!(end_us, 1_500_000);
        let sent = record.series().iter().find(|series| series.metric().name == "messages_sent");
        record.growth(sent.expect("every lab counts them"), 0, 200_000, end_us)
    };
    assert_eq!(sent_by_n1(1), 0, "it has crashed there");
    assert!(sent_by_n1(0) > 0);
}

#[test]
fn a_comparison_lists_the_totals_that_differ_at_the_cursor() {
    let mut model = page();
    seek(&mut model, 1_500_000);
    seek(&mut model, 100_000);
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(0))))]);
    act(&mut model, [Action::from(Command::Crash)]);
    seek(&mut model, 1_500_000);
    act(&mut model, [Action::Branches(branches::Action::Compare(Some(0)))]);
    settle(&mut model);
    let rows = |model: &Model| {
        differences(&model.per_run.metrics, &model.run, 0, Language::ENGLISH)
            .expect("both are measured")
    };
    let crashes = ("Crashes".to_owned(), ["1", "0"].map(str::to_owned));
    assert!(rows(&model).contains(&crashes), "{:?}", rows(&model));
    seek(&mut model, 90_000);
    assert_eq!(rows(&model), [], "before the crash, the branches are the same");
}

#[test]
fn a_comparison_puts_outcomes_before_traffic_and_shows_each_new_term() {
    let mut model = page();
    seek(&mut model, 2_000_000);
    seek(&mut model, 1_000_000);
    for node in 0..3 {
        act(&mut model, [Action::Select(Some(Selection::Node(NodeId(node))))]);
        act(&mut model, [Action::from(Command::Pause)]);
    }
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(4))))]);
    act(&mut model, [Action::from(Command::Crash)]);
    seek(&mut model, 2_000_000);
    act(&mut model, [Action::Branches(branches::Action::Compare(Some(0)))]);
    settle(&mut model);
    let rows =
        differences(&model.per_run.metrics, &model.run, 0, Language::ENGLISH).expect("measured");
    let place = |label| rows.iter().position(|(it, _)| it == label).expect(label);
    assert!(place("Term") < place("Messages sent"), "{rows:?}");
    let terms = |branch| {
        let (record, end_us) =
            model.per_run.metrics.measured(&model.run.session, branch).expect("measured");
        let changes = changes(record, end_us, &model.per_run.timeline.frame(&model.run, true));
        changes.expect("Raft has terms").into_iter().map(|(_, term)| term).collect::<Vec<_>>()
    };
    assert_eq!(terms(0), [1]);
    assert_eq!(terms(model.run.scene.branch)[..3], [1, 2, 3]);
}

/// Returns the numbers beside the chart of a metric, and its row in a comparison of branches.
fn read(lab: Lab, time_us: u64, name: &str) -> [String; 2] {
    let mut model = page();
    open_requests(&mut model, lab);
    seek(&mut model, time_us);
    toggle(&mut model);
    settle(&mut model);
    let session = &model.run.session;
    let (record, _) = model.per_run.metrics.measured(session, 0).expect("it is measured");
    let series = record.series().iter().find(|it| it.metric().name == name).expect(name);
    let values = at(record, series, model.per_run.timeline.window_us(&model.run), time_us);
    let readings = readings(Language::ENGLISH, session, series, &values, None);
    let texts: Vec<_> = readings.iter().map(|it| format!("{} {}", it.name, it.text)).collect();
    [texts.join(", "), total(record, series, time_us, lab, Language::ENGLISH).remove(0).1]
}

#[test]
fn positions_are_not_added_up_and_nodes_without_a_gauge_are_left_out() {
    assert_eq!(read(Lab::Pbft, 300_000, "pbft_executed"), ["each 1", "1"]);
    assert_eq!(read(Lab::Paxos, 30_000, "paxos_round"), ["n1 1, n2 0, n3 0", "0–1"]);
    assert_eq!(read(Lab::Paxos, 30_000, "paxos_applied"), [" –", "–"]);
    assert_eq!(read(Lab::Commit, 1_000, "commit_balance"), ["n1 100, n2 50, n3 80", "230"]);
}
