//! Tests of the labs' figures, on the rendered page.

use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::system::ext::*;

use super::figures;
use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::playground::{opened, press};
use crate::app::update::tests::{act, open_file, open_requests, page, seek};
use crate::app::view::rendered::Rendered;
use crate::shared::geometry::Form;
use crate::tools::metrics::{self, InStory};

/// Goes to `time_us`, and sends frames until the run is measured.
fn measure(model: &mut Model, time_us: u64) {
    seek(model, time_us);
    while model.is_reading {
        act(model, [Action::Frame(0.0)]);
    }
}

/// Opens the metrics of a system with two busy shops, and these choices, at `time_us`.
fn system(choices: &str, time_us: u64) -> Model {
    let mut model = page();
    let config = r#"{ "shops": 2, "pieces": { "book": 100, "pen": 100, "cup": 100 },
        "load": { "every": "50ms" } }"#;
    let file = format!(
        r#"{{ "lockstep": 1, "lab": "system", "seed": 3, "config": {config},
            "choices": [{choices}] }}"#
    );
    open_file(&mut model, &file);
    act(&mut model, [Action::Metrics(metrics::Action::Toggle)]);
    measure(&mut model, time_us);
    model
}

#[test]
fn every_lab_opens_with_four_figures_that_it_measures() {
    for lab in Lab::with_protocol() {
        let mut model = page();
        open_requests(&mut model, lab);
        act(&mut model, [Action::Metrics(metrics::Action::Toggle)]);
        measure(&mut model, 100_000);
        let (record, _) = model.per_run.metrics.measured(&model.run.session, 0).expect("measured");
        for figure in figures(&model.run) {
            let mut names = record.series().iter().map(|series| series.metric().name);
            assert!(names.any(|name| name == figure.metric), "{lab:?}: {figure:?}");
        }
        let shown = Rendered::of(&model);
        assert_eq!(shown.texts(".key-figure .plot").len(), 4, "{lab:?}");
        assert_eq!(shown.texts(".plot").len(), 4, "{lab:?}: folded charts are not drawn");
        assert_eq!(shown.texts(".key-verdict").is_empty(), lab != Lab::System, "{lab:?}");
        let mut groups = shown.texts(".metric-groups b");
        let count = groups.len();
        groups.sort_unstable();
        groups.dedup();
        assert_eq!(groups.len(), count, "{lab:?}: no group is listed twice");
    }
}

#[test]
fn a_target_has_no_verdict_without_data() {
    let mut model = system("", 4_000_000);
    let shown = Rendered::of(&model);
    assert_eq!(shown.text("#headline"), "All 3 targets are met.");
    let verdicts = ["Met target: below 1 s", "Met target: 10–50 ms", "Met target: 85–95 %"];
    assert_eq!(shown.texts(".key-verdict"), verdicts);
    assert_eq!(shown.texts(".key-number")[0], "0.25 s");

    measure(&mut model, 100_000);
    let shown = Rendered::of(&model);
    assert_eq!(shown.text("#headline"), "No target can be judged now.");
    assert_eq!(shown.texts(".key-number"), ["0.1 s", "– ", "– ", "– "]);
    measure(&mut model, 999_000);
    assert_eq!(Rendered::of(&model).texts(".key-number b")[2], "–", "a rate needs a whole second");
}

#[test]
fn the_system_refers_to_the_load_test_in_which_each_broker_meets_the_target() {
    let mut model = system("", 100_000);
    assert!(Rendered::of(&model).text(".key-referral").ends_with("load test. Open the load test"));
    act(&mut model, [Action::Metrics(metrics::Action::Refer)]);
    assert_eq!(*model.run.session.config(), LabConfig::of_load_test());
    measure(&mut model, 1_200_000);
    let shown = Rendered::of(&model);
    assert_eq!(shown.text("#headline"), "Both targets are met.");
    let verdicts = ["Met target: at least 1\u{2009}000", "Met target: below 60 ms"];
    assert_eq!(shown.texts(".key-verdict"), verdicts);
    assert!(shown.text(".key-remark").contains("assumed service time"));
    assert_eq!(shown.texts(".key-nodes small"), ["n1", "n2", "n3"]);
    assert_eq!(shown.texts(".key-figure .plotted").len(), 3);
}

#[test]
fn a_full_window_holds_producers_back_and_misses_the_target() {
    let mut model = page();
    let file = include_str!("../../../../../docs/examples/load-test.json");
    open_file(&mut model, &file.replace(r#""window": 50"#, r#""window": 1"#));
    act(&mut model, [Action::Metrics(metrics::Action::Toggle)]);
    measure(&mut model, 1_200_000);
    let shown = Rendered::of(&model);
    assert_eq!(shown.texts(".key-verdict b"), ["Below", "Not met"]);
    assert!(shown.texts(".key-remark")[1].starts_with("Skipped in the last 2 s"));
    assert_eq!(shown.texts(".key-figure h3")[3], "Held back by producers");
    let held_back: u64 = shown.texts(".key-number b")[3].parse().unwrap();
    assert!(held_back > 8 * 8, "each producer holds up to ten: {held_back}");
}

#[test]
fn throughput_is_the_orders_shipped_in_the_last_second() {
    let shipped = |model: &Model| model.run.session.view(0).system().unwrap().shop.shipped;
    let mut model = system("", 1_500_000);
    let before = shipped(&model);
    measure(&mut model, 2_500_000);
    let shown: u64 = Rendered::of(&model).texts(".key-number b")[2].parse().unwrap();
    assert!(shown > 5 && shown.abs_diff(shipped(&model) - before) <= 1, "{shown}");
}

#[test]
fn a_system_that_stands_still_meets_no_target() {
    let pauses = ["n1", "n2", "n3"].map(|node| format!(r#"{{ "at": "2s", "pause": "{node}" }}"#));
    let shown = Rendered::of(&system(&pauses.join(","), 3_500_000));
    assert_eq!(shown.text("#headline"), "0 of 3 targets are met.");
    assert_eq!(shown.texts(".key-verdict b"), ["Above", "Not judged", "Not judged"]);
}

#[test]
fn a_shop_that_sells_and_ships_nothing_meets_no_target_for_its_work() {
    let shown = Rendered::of(&system(r#"{ "at": "2s", "crash": "post" }"#, 4_000_000));
    assert_eq!(shown.texts(".key-verdict b"), ["Met", "Not judged", "Not judged"]);
}

#[test]
fn a_file_that_asks_for_metrics_leaves_the_story_view() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Visit(None, "story=leader-crash".to_owned()))]);
    open_file(&mut model, r#"{ "lockstep": 1, "lab": "raft", "metrics": true }"#);
    measure(&mut model, 100_000);
    assert_eq!(Rendered::of(&model).texts(".key-figure .plot").len(), 4);
}

#[test]
fn an_election_that_never_ends_misses_its_target_and_all_charts_mark_the_faults() {
    let crashes = r#"{ "at": "1s", "crash": "n3" }, { "at": "2s", "crash": "n1" },
        { "at": "2s", "crash": "n2" }"#;
    let shown = Rendered::of(&system(crashes, 3_500_000));
    assert_eq!(shown.texts(".key-number")[0], "1.5 s");
    assert_eq!(shown.texts(".key-verdict b")[0], "Above");
    assert_eq!(
        shown.text(".situation .subline"),
        "Too little work is done to judge 2 others. 3 crashes so far."
    );
    assert_eq!(shown.texts(".plot-fault"), ["n3 down ×", "× n1 down"].repeat(4));
}

#[test]
fn a_phone_draws_only_the_open_chart() {
    let mut model = system("", 500_000);
    model.run.window.form = Form::Narrow;
    act(&mut model, [Action::Metrics(metrics::Action::OpenFigure(1))]);
    let shown = Rendered::of(&model);
    assert_eq!((shown.texts(".key-number").len(), shown.texts(".plot").len()), (4, 1));
    assert_eq!(shown.text(".has-chart h3"), "Lock wait, median of 2 s");
}

#[test]
fn a_story_shows_the_figures_up_to_its_cursor_with_only_the_way_to_the_load_test() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Visit(None, "tour=8".to_owned()))]);
    measure(&mut model, 5_000_000);
    model.per_run.metrics.in_story = Some(InStory { highlighted: Some(1) });
    measure(&mut model, 4_000_000);
    let shown = Rendered::of(&model);
    assert_eq!(shown.texts(".picture .key-figure .plot").len(), 4);
    assert_eq!(shown.text(".highlighted h3"), "Lock wait, median of 2 s");
    assert_eq!(shown.texts(".picture .thumbnail .stage").len(), 1);
    let controls = shown.texts(".charts button, [role=slider].plot, .plot-fault");
    assert_eq!(controls, ["Open the load test"]);
}

/// Returns the verdicts of a file's targets just before a change at `change_us`, and 2 s after it.
fn verdicts_around(file: &str, change_us: u64) -> [Vec<String>; 2] {
    let mut model = page();
    open_file(&mut model, file);
    if !model.per_run.metrics.is_open {
        act(&mut model, [Action::Metrics(metrics::Action::Toggle)]);
    }
    [change_us - 1_000, change_us + 2_000_000].map(|time_us| {
        measure(&mut model, time_us);
        Rendered::of(&model).texts(".key-verdict b")
    })
}

#[test]
fn a_rush_has_one_hit_rate_and_a_high_one_is_no_miss() {
    let mut model = opened(Lab::System);
    press(&mut model, "rush");
    model.run.player.pause();
    act(&mut model, [Action::Metrics(metrics::Action::Toggle)]);
    measure(&mut model, 3_000_000);
    let shown = Rendered::of(&model);
    assert_eq!(shown.texts(".key-verdict b"), ["Met"; 3]);
    assert_eq!(shown.texts(".key-number")[3], "99 %");
    assert!(shown.text(".thumbnail [data-node=c1]").contains("99% hits"));
    let remarks = shown.texts(".key-remark");
    assert!(remarks[0].starts_with("Customers who left early"), "{remarks:?}");
    assert_eq!(remarks[1], "Higher than expected: the caches have room for all prices in use.");
}

mod long {
    use super::*;

    #[test]
    fn each_target_of_the_system_is_missed_after_a_late_change() {
        let file = include_str!("../../../../../tests/cases/runs/late-slowdown.json");
        let [before, after] = verdicts_around(file, 6_000_000);
        assert_eq!((before, &after[1][..]), (vec!["Met".to_owned(); 3], "Above"));

        let rush = &file[..file.find(r#"{"at": "6000ms""#).unwrap()];
        let crashes = "{ at: '6s', crash: 'n1' }, { at: '6s', crash: 'n2' }";
        let small_caches = "{ at: '6s', set: 'capacity', to: 4 }";
        for (change, index, verdict) in [(crashes, 0, "Above"), (small_caches, 2, "Below")] {
            let [_, after] = verdicts_around(&format!("{rush}{change}]}}"), 6_000_000);
            assert_eq!(after[index], verdict, "{change}");
        }
    }

    #[test]
    fn each_target_of_the_load_test_is_missed_after_a_late_change() {
        let file = include_str!("../../../../../docs/examples/load-test.json");
        for (change, expected) in [
            ("set: 'service_time', to: '0.6ms'", ["Below", "Not met"]),
            ("set: 'credit', to: 1", ["Below", "Above"]),
        ] {
            let choices = format!("choices: [{{ at: '3s', {change} }}], config");
            let [before, after] =
                verdicts_around(&file.replace(r#""config""#, &choices), 3_000_000);
            assert_eq!(before, ["Met"; 2]);
            assert_eq!(after, expected, "{change}");
        }
    }
}
