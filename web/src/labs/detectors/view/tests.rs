//! Tests of the picture of the failure detectors.

use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open, Page, Window};
use crate::app::model::Model;
use crate::app::update::tests::{of_lab, open_file, page, seek, settle};
use crate::app::update::update;
use crate::app::view::rendered::{self, Rendered};
use crate::app::view::stage_card;
use crate::labs::detectors::update::Regard;
use crate::shared::geometry::Form;

/// Nine nodes on a lossy network, long enough for the log to drop and reread its past.
const BUSY: &str = r#"{ "lockstep": 1, "lab": "detectors", "until": "12s",
    "config": { "nodes": 9, "network": { "transport": "datagrams", "loss": 0.1 } },
    "choices": [ { "at": "8s", "pause": "n3" }, { "at": "8.7s", "resume": "n3" } ] }"#;

fn opened(story: &str, step: u8) -> Model {
    let mut model = page();
    update(&mut model, Action::Open(Open::Link(format!("story={story}&step={step}"))));
    settle(&mut model);
    model
}

/// Returns the trimmed texts of the elements that match a selector.
fn texts(model: &Model, selector: &str) -> Vec<String> {
    Rendered::of(model).texts(selector).iter().map(|text| text.trim().to_owned()).collect()
}

#[track_caller]
fn assert_says(model: &Model, selector: &str, text: &str) {
    let all = texts(model, selector);
    assert!(all.iter().any(|one| one.contains(text)), "`{selector}` has {all:?}");
}

#[test]
fn three_truths_stand_above_one_silence() {
    let model = opened("detector-dead-slow-cut", 2);
    assert_eq!(texts(&model, "[data-watch='n2>n3'] .branch"), ["Crash", "Pause", "Cut off"]);
    assert_eq!(texts(&model, ".fault-note"), ["crashed 0.3 s ago", "paused", "link cut"]);
    assert_eq!(texts(&model, ".watch .silent"), ["silent for 0.3 s"]);
    assert_eq!(texts(&model, ".watch [data-by] .said"), ["alive"], "only the timeout is named");
}

#[test]
fn each_branch_numbers_its_own_heartbeats() {
    assert_eq!(
        texts(&opened("detector-dead-slow-cut", 4), ".watch .number"),
        ["#1", "#11 #12", "#21"]
    );
}

#[test]
fn a_verdict_is_a_false_positive_only_on_a_node_that_has_not_crashed() {
    assert_eq!(texts(&opened("exam-detection-time", 2), ".readings .alarm"), [""; 0]);
    assert_eq!(texts(&opened("exam-detection-time", 6), ".readings .alarm"), ["false positive"]);
}

#[test]
fn the_whole_system_shows_the_pair_with_its_branches() {
    let model = opened("system-tour-4", 2);
    assert_eq!(texts(&model, "[data-watch='n3>n1'] .branch").len(), 3);
    assert_eq!(texts(&model, ".readings .alarm"), ["false positive"]);
}

#[test]
fn a_suspicion_has_its_timer_and_its_incarnation() {
    let model = opened("detector-bug-raised-by-others", 2);
    assert_says(&model, ".limit-label", "suspicion timer: 0.");
    assert_eq!(texts(&model, ".reading"), ["incarnation #1"]);
    assert_eq!(texts(&model, ".own-incarnation"), ["own incarnation: #0"]);
}

#[test]
fn the_messages_that_a_caption_names_have_labels() {
    for (story, step, label) in [
        ("detector-bug-good-news-kept", 2, "n3 refutes: alive #1"),
        ("detector-bug-helper-keeps-ack", 2, "ping-req"),
        ("detector-bug-nack-is-ack", 2, "nack"),
        ("detector-bug-alive-wins-ties", 1, "sync: n3 #0 alive"),
        ("detector-bug-late-beat-revives", 1, "heartbeat #9"),
        ("detector-behind-parcel", 2, "job"),
    ] {
        assert_says(&opened(story, step), ".watch .tag", label);
    }
}

#[test]
fn a_short_silence_has_hundredths() {
    assert_says(&opened("detector-three-eights", 3), ".watch .silent", "silent for 0.16 s");
}

#[test]
fn a_timeout_that_has_not_started_does_not_count_down() {
    let readings = texts(&opened("detector-bug-waits-for-second-beat", 2), ".reading");
    assert!(readings.iter().all(String::is_empty), "{readings:?}");
}

#[test]
fn a_story_with_fast_probes_still_shows_the_refutation() {
    assert_says(&opened("detector-bug-restart-unheard", 1), ".watch .tag", "n2 refutes");
}

#[test]
fn a_step_that_answers_a_question_keeps_its_pair() {
    assert_says(&opened("detector-one-way", 3), "[data-watch='n2>n1'] .said", "suspect");
}

#[test]
fn a_cell_opens_its_pair_until_the_next_step() {
    let mut model = opened("detector-sick-accuser", 3);
    assert_says(&model, "[data-pair='n3>n2']", "suspect");
    update(&mut model, of_lab(Regard::Pair(NodeId(2), NodeId(1))));
    assert_says(&model, "[data-watch='n3>n2'] .said", "suspect");
    seek(&mut model, 2_000_000);
    assert_says(&model, "[data-pair='n4>n4']", "2 of 7");
}

#[test]
fn the_chart_shows_the_phi_by_which_a_node_with_a_planted_bug_judges() {
    let model = opened("detector-bug-floor-ignored", 3);
    assert_says(&model, ".reading", "= 16.0");
    assert_says(&model, ".readings", "interval 100 ± 0 ms");
}

#[test]
fn a_chart_is_the_same_however_its_moment_was_reached() {
    for by in [Detector::Timeout, Detector::Swim] {
        let after = |times_ms: &[u64]| {
            let mut model = page();
            open_file(&mut model, BUSY);
            update(&mut model, of_lab(Regard::By(Some(by))));
            update(&mut model, of_lab(Regard::Pair(NodeId(0), NodeId(2))));
            let mut last = Vec::new();
            for time_ms in times_ms {
                seek(&mut model, time_ms * 1_000);
                last = texts(&model, ".watch text");
            }
            last
        };
        let direct = after(&[8_600]);
        assert!(direct.iter().any(|text| text.starts_with("paused")), "{direct:?}");
        assert_eq!(after(&[500, 8_300, 8_600]), direct);
        assert_eq!(after(&[8_900, 8_600]), direct);
        assert_eq!(after(&[11_900, 8_600]), direct);
    }
}

#[test]
fn on_a_phone_the_label_of_a_cut_does_not_continue_the_subtitle() {
    let mut model = opened("detector-bug-good-news-kept", 1);
    update(&mut model, Action::Page(Page::Window(Window::Form(Form::Narrow))));
    let (picture, _) =
        stage_card::picture_of(&model, &rendered::context(&model, yew::Callback::noop()));
    let parts = picture.placed();
    let area = |said| parts.iter().find(|it| it.text().unzip().0 == Some(said)).expect(said).area;
    assert!(area("cut").top > area("how each node is").bottom() + 8.0);
}
