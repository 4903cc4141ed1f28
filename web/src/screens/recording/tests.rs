//! Recordings in the whole page, with the web worker's code called in place.

use lockstep_core::recording::read::Input;
use lockstep_core::recording::time::Lack;
use lockstep_core::recording::{Cause, Change, Problem, Reason, Remark, Report, english, wording};

use super::picture::{UNKNOWN, ends, y};
use super::{Action, Item, Shown, Trouble};
use crate::app::action::{Action as Page, Open};
use crate::app::effect::Effect;
use crate::app::features::recording::are_logs;
use crate::app::model::Model;
use crate::app::update::driver::assert_says;
use crate::app::update::tests::{act, page};
use crate::player::timeline::{Action as Gesture, Picture, Touch};
use crate::screens::screen::Screen;
use crate::shared::words::{Language, assert_translated};
use crate::shared::worker::Errand;
use crate::shared::worker::recording::Reader;

/// Applies an action, and answers its question about `log`; an empty log stands for the example.
fn ask(model: &mut Model, log: &str, action: Page) {
    for effect in act(model, [action]) {
        let Effect::Ask(Errand::Recording { question, .. }, _) = effect else { continue };
        let open = || Vec::from_iter((!log.is_empty()).then(|| Input::of("log", log.as_bytes())));
        let answer = Reader::default().answer(&question, &open, &mut |_| ()).unwrap();
        act(model, [Page::Recording(Action::Answered(Ok(answer)))]);
    }
}

fn opened(log: &str) -> Model {
    let mut model = page();
    ask(&mut model, log, Page::Open(Open::Chosen(Vec::new(), b"0 :invoke".into())));
    assert!(model.screen == Screen::Logs);
    model
}

fn shown(model: &Model) -> &Shown {
    model.recording.as_ref().unwrap().shown.as_ref().unwrap()
}

fn picture(model: &Model) -> &Picture {
    &shown(model).drawn.as_ref().unwrap().1
}

fn has_path(model: &Model, class: &str) -> bool {
    picture(model).strokes.iter().any(|stroke| stroke.class.contains(class))
}

fn press(model: &mut Model, (x, y): (f64, f64)) {
    let touch = Touch { id: 1, x, y, reach: 6.0 };
    act(model, [Gesture::Press(touch, false), Gesture::Release(touch)].map(Page::Timeline));
}

#[test]
fn a_history_without_a_success_proves_nothing_and_a_wrong_type_is_named() {
    let summary = |log| shown(&opened(log)).excerpt.summary.clone();
    let fruitless = summary(include_str!("../../../../tests/cases/logs/nothing-succeeded.txt"));
    let headline = Language::ENGLISH.history_headline(&fruitless);
    assert_eq!(headline.as_deref(), Some("No operation succeeded, so the history proves nothing."));
    let verdict = &fruitless.checks.last().unwrap().verdict;
    assert_eq!(Language::ENGLISH.recorded_verdict_name(verdict), "no evidence");

    let mistyped = summary(include_str!("../../../../tests/cases/logs/text-and-number.txt"));
    let text = wording::failure(Language::ENGLISH, &mistyped, mistyped.failures().next().unwrap());
    assert!(text.ends_with("“write 4” by process 0 wrote a number."), "{text}");
}

#[test]
fn a_scenario_is_never_taken_for_a_log() {
    let model = page();
    let is_log = |name: &str, text: &str| are_logs(&model, &[name.to_owned()], text.as_bytes());
    assert!(!is_log("a.log", r#"{ "title": "jepsen", "lockstep": 1 }"#));
    assert!(!is_log("a.json", "{ lockstep : 1, \"operation\": 2 }"));
    assert!(!is_log("a.json", r#"{ "lab": "raft" }"#), "its mistake is named as a scenario's");
    assert!(is_log("a.json", r#"{"lockstep_trace":1}"#) && is_log("a.log", "anything"));
    assert!(is_log("out", "\u{ff}:\0i\0n\0v\0o\0k\0e\0"));
}

#[test]
fn the_picture_shows_what_is_known_and_what_is_not() {
    let model = opened("");
    for class in ["stretch leader presumed", "bar cause", "bar unknown", "unlogged", "not-logged"] {
        assert!(has_path(&model, class), "{class}");
    }
    assert!(!picture(&model).strokes.iter().any(|it| it.class == "broken"), "nothing is lost");
    assert!(picture(&model).labels.iter().any(|label| label.text == "leader, term 2"));
}

#[test]
fn question_marks_that_would_overlap_are_drawn_once() {
    let log = r#"{"time_us": 0, "node": "a", "event": "sent", "message": 1, "to": "b"}
        {"time_us": 100, "node": "b", "event": "sent", "message": 2, "to": "a"}
        {"time_us": 200, "node": "b", "event": "sent", "message": 3, "to": "c"}
        {"time_us": 500000, "node": "a", "event": "sent", "message": 4, "to": "b"}
        {"time_us": 1000000, "node": "c", "event": "alive"}"#;
    let model = opened(log);
    let count = |class: &str, shape| -> usize {
        let strokes = picture(&model).strokes.iter().filter(|it| it.class.contains(class));
        strokes.map(|stroke| stroke.path.matches(shape).count()).sum()
    };
    assert_eq!(count("unlogged", "M"), 4, "each message keeps its line");
    assert_eq!(count("not-logged", UNKNOWN), 3, "the first two share a mark");
}

#[test]
fn a_press_picks_a_message_with_its_causes_and_a_drag_pans() {
    let mut model = opened("");
    let messages = &shown(&model).excerpt.messages;
    let index = messages.iter().rposition(|it| &*it.kind == "vote_granted").unwrap();
    let period = messages[index].period();
    act(&mut model, [Page::Recording(Action::ZoomTo(period))]);
    let [start, end] = ends(&shown(&model).excerpt.messages[index], &picture(&model).frame);
    press(&mut model, (f64::midpoint(start.0, end.0), f64::midpoint(start.1, end.1)));
    assert_eq!(shown(&model).picked, Some(Item::Message(index)));
    assert!(has_path(&model, " past") && has_path(&model, "picked-message"));
    let before = picture(&model).frame;
    let touch = |x| Touch { id: 1, x, y: y(&before, 0), reach: 6.0 };
    let drag = [
        Gesture::Press(touch(500.0), false),
        Gesture::Move(touch(400.0)),
        Gesture::Release(touch(400.0)),
    ];
    act(&mut model, drag.map(Page::Timeline));
    assert_eq!(picture(&model).frame.from_us, before.from_us + before.span_us() / 10);
    assert_eq!(
        (shown(&model).picked, model.per_run.timeline.window),
        (Some(Item::Message(index)), None)
    );
}

#[test]
fn a_long_history_opens_at_its_contradiction() {
    let write = |value| format!("0 :invoke :write {value}\n0 :ok :write {value}\n");
    let read = "1 :invoke :read nil\n1 :ok :read 1\n".to_owned();
    let log: String = (0..50).map(write).chain([read]).chain((50..99).map(write)).collect();
    let model = opened(&log);
    assert!(picture(&model).labels.iter().any(|label| label.text == "read → 1"));
}

#[test]
fn files_that_are_refused_leave_the_recording_in_place() {
    let mut model = opened("");
    ask(&mut model, "hello", Page::Recording(Action::Open(Vec::new())));
    let Some(Trouble::Refused(problem)) = &model.recording.as_ref().unwrap().trouble else {
        panic!("accepted")
    };
    assert!(
        wording::problem(Language::indonesian(), problem).starts_with("log: ini bukan log etcd")
    );
    assert!(has_path(&model, "bar cause"));
}

#[test]
fn sharing_gives_no_link_and_says_why() {
    let mut model = opened("");
    let effects = act(&mut model, [Page::Share]);
    assert!(!effects.iter().any(|it| matches!(it, Effect::ShareLink(_) | Effect::Copy(_))));
    assert!(model.recording.as_ref().unwrap().wants_link);
}

#[test]
fn a_logs_text_stays_text_in_the_saved_picture() {
    let log = r#"{"time_us": 1, "node": "<script>", "event": "state", "state": "<b>"}
        {"time_us": 90000, "node": "<script>", "event": "alive"}"#;
    let effects = act(&mut opened(log), [Page::Recording(Action::SavePicture)]);
    let Some(Effect::Download { text, .. }) = effects.first() else { panic!("{effects:?}") };
    assert!(
        text.contains("&lt;script&gt;") && text.contains("&lt;b&gt;") && !text.contains("<script")
    );
}

#[test]
fn a_search_lists_only_the_rows_with_all_its_words() {
    let mut model = opened("");
    act(&mut model, [Page::Recording(Action::Search("BECOMES leader".into()))]);
    assert_eq!(shown(&model).drawn.as_ref().unwrap().2.total, 2);
}

#[test]
fn an_inferred_leader_is_drawn_and_labelled_as_inferred() {
    let log = "2026-03-04T09:15:00Z a etcd[7]: a1 no leader at term 7
        2026-03-04T09:15:09Z a etcd[7]: raft.node: a1 lost leader b2 at term 8";
    let model = opened(log);
    assert!(has_path(&model, "stretch leader presumed inferred"));
    assert!(picture(&model).labels.iter().any(|label| label.text == "leader (inferred)"));
    let headline = Language::indonesian().leaders_headline(&shown(&model).excerpt, None);
    assert!(headline.unwrap().starts_with("b2 (disimpulkan, term tak diketahui) memimpin"));
}

#[test]
fn the_headline_of_one_hour_denies_no_leader_of_another() {
    let log = "2026-03-04T09:00:00Z a etcd[7]: a1 became leader at term 7
        2026-03-04T09:00:09Z a etcd[7]: a1 became follower at term 8
        2026-03-04T15:00:00Z a etcd[7]: a1 became leader at term 30";
    let headline = Language::ENGLISH.leaders_headline(&shown(&opened(log)).excerpt, None);
    assert_eq!(headline.unwrap(), "a (term 7) led until 09:00:09.000.");
}

#[test]
fn the_sentences_of_the_command_line_are_translated() {
    let (model, language) = (opened(""), Language::indonesian());
    let summary = &shown(&model).excerpt.summary;
    for Report { check, verdict } in &summary.checks {
        let expected = english::verdict(summary, *check, verdict);
        assert_translated(&wording::verdict(language, summary, *check, verdict), &expected);
    }
    for it in &summary.leaders {
        if let Some(begin) = english::begin(it) {
            assert_translated(language.translate_marked(begin), begin);
        }
        assert_translated(
            &wording::ending(language, summary.scale, it),
            &english::ending(summary.scale, it),
        );
    }
    for reason in [Reason::HandedOver(0), Reason::Deposed(0), Reason::SlowDisk, Reason::Unknown] {
        let it = Change { reason, ..summary.changes[0].clone() };
        assert_translated(&wording::reason(language, summary, &it), &english::reason(summary, &it));
        assert_translated(
            &wording::settings(language, summary, &it),
            &english::settings(summary, &it),
        );
        if let Some(cure) = english::cure(reason) {
            assert_translated(language.translate_marked(cure), cure);
        }
    }
    for it in [
        Remark::Shifted(0),
        Remark::Rewound(0, 1),
        Remark::CutOff(0),
        Remark::Unfinished(0),
        Remark::SummerEnd(1),
        Remark::Lacks(Lack::Year),
    ] {
        assert_translated(&wording::remark(language, summary, it), &english::remark(summary, it));
    }
    for cause in [Cause::TooLarge, Cause::TooManyEvents, Cause::NoEvents, Cause::UnknownFormat] {
        let problem = Problem { file: Some("a.log".to_owned()), line: Some(3), cause };
        assert_translated(&wording::problem(language, &problem), &problem.to_string());
    }
}

#[test]
fn the_legend_names_the_roles_in_the_pages_language() {
    let mut model = opened("");
    model.preferences.language = Language::of_tag("zh");
    assert_says(&model, ".recorded-legend", "领导者");
}
