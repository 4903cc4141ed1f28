//! Tests of story mode through the whole page.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::scenario::{Bookmark, Caption, Cursor, Scenario, Wording};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;
use yew::Callback;

use crate::app::action::{Action, Open, Page};
use crate::app::model::{Model, Preferences};
use crate::app::update::tests::{act, page, settle};
use crate::player::interventions::Command;
use crate::screens::story;
use crate::screens::story::strip::LONG;
use crate::screens::story::{Telling, Verdict};
use crate::shared::run::{Origin, Play, Selection, Surroundings};
use crate::shared::ui;
use crate::shared::words::{Language, tr};
use crate::tools::saved::trail::Place;

/// Returns the home page.
fn welcomed() -> Model {
    let mut model = page();
    model.story = Some(story::update::welcome(&mut model.run));
    model
}

fn telling(model: &Model) -> &Telling {
    model.story.as_ref().expect("it is told")
}

fn step(model: &Model) -> Option<usize> {
    telling(model).step(&model.run)
}

fn told(model: &mut Model, tell: story::Action) {
    act(model, [Action::Story(tell)]);
    settle(model);
}

#[test]
fn the_run_waits_at_each_step_and_goes_back_to_it() {
    let mut model = welcomed();
    assert_eq!((step(&model), telling(&model).is_home()), (Some(0), true));
    told(&mut model, story::Action::Next);
    assert_eq!(model.run.scene.moment, model.run.captions[1].at);
    let digest = model.run.scene.digest;
    told(&mut model, story::Action::Next);
    assert_eq!(step(&model), Some(2));
    told(&mut model, story::Action::Back);
    assert_eq!((step(&model), model.run.scene.digest), (Some(1), digest));
}

#[test]
fn who_touches_a_server_has_guessed_and_the_run_answers() {
    let mut model = welcomed();
    act(&mut model, [Action::Touch(NodeId(1))]);
    settle(&mut model);
    let verdict = model.story.as_ref().and_then(|telling| telling.verdict.clone());
    let (said, found) = (Wording::one("n2"), Wording::one("n5"));
    let expected = Verdict { is_of_run: true, said, found };
    assert_eq!(verdict, Some(expected));
    act(&mut model, [Action::Touch(NodeId(1))]);
    assert_eq!(model.run.selection, Some(Selection::Node(NodeId(1))), "nothing is asked any more");
}

#[test]
fn who_acts_leaves_the_story_as_it_was() {
    let mut model = welcomed();
    told(&mut model, story::Action::Next);
    let digest = model.run.scene.digest;
    act(&mut model, [Action::Touch(NodeId(4)), Action::from(Command::Crash)]);
    assert!(telling(&model).is_left(&model.run) && !model.run.scene.view.servers[4].up);
    settle(&mut model);
    assert!(model.run.scene.moment > model.run.captions[1].at, "what follows is shown");
    told(&mut model, story::Action::Back);
    assert_eq!(
        (telling(&model).is_left(&model.run), step(&model), model.run.scene.digest),
        (false, Some(1), digest)
    );
    assert!(model.run.scene.view.servers[4].up);
}

#[test]
fn a_room_is_shown_the_laboratory_or_its_run_as_a_story() {
    let mut model = page();
    let mark = |time_us| Caption::new(Moment::before(time_us), String::new(), String::new());
    model.run.captions = [300_000, 600_000].map(mark).into();
    act(&mut model, [Action::Play(Play::Seek(600_000))]);
    settle(&mut model);
    act(&mut model, [Action::Page(Page::ToggleProjector)]);
    assert!(model.story.is_none(), "the projector shows the laboratory");
    told(&mut model, story::Action::Back);
    assert_eq!(model.run.scene.moment.time_us, 300_000, "the remote goes from note to note");
    told(&mut model, story::Action::Next);
    told(&mut model, story::Action::Tell(true));
    assert_eq!((telling(&model).steps(&model.run).len(), step(&model)), (2, Some(1)));
    told(&mut model, story::Action::Back);
    assert_eq!(model.run.scene.moment.time_us, 300_000);
    assert!(model.run.window.projector);
}

#[test]
fn a_page_that_is_loaded_anew_tells_its_story_unless_the_laboratory_is_preferred() {
    for laboratory in [false, true] {
        let mut model = page();
        model.preferences.laboratory = laboratory;
        let story = Story::ALL[1];
        let place = Place::of(&story.scenario(), Origin::Gallery(story));
        act(&mut model, [Action::Open(Open::Visit(Some(place.text()), String::new()))]);
        assert_eq!(model.story.is_some(), !laboratory);
    }
}

#[test]
fn the_shell_says_what_the_first_story_begins_with() {
    let shell = include_str!("../../../../index.html");
    let (model, first) = (Model::new(Preferences::default(), Surroundings::default()), 0);
    let said = &model.run.captions[first].english;
    assert!(shell.contains(&format!("class=\"sentence\" data-text=\"story\">{said}<")), "{said}");
    let asked = tr!(Language::ENGLISH, "How does a cluster get its first leader?");
    assert!(shell.contains(&format!("class=\"asked\" data-text=\"\">{asked}<")), "{asked}");
    assert!(include_str!("../../../runtime/language.js").contains(&format!(".length > {LONG})")));
}

/// Returns a page that has opened the link of `scenario`.
fn sent(scenario: &Scenario) -> Model {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Visit(None, scenario.encode()))]);
    settle(&mut model);
    model
}

#[test]
fn every_run_in_which_somebody_says_something_is_told() {
    let story = Story::ALL[0].scenario();
    let between = Some(Cursor { branch: 0, at: Moment::before(777_000) });
    let model = sent(&Scenario { cursor: between, ..story.clone() });
    assert_eq!(model.run.scene.moment.time_us, 777_000);
    assert!(model.story.is_some() && model.run.is_told());
    let marked = Bookmark {
        branch: 0,
        at: Moment::before(300_000),
        english: "Who will lead?".to_owned(),
        indonesian: "Siapa yang akan memimpin?".to_owned(),
    };
    let mut silent = Scenario { captions: Vec::new(), bookmarks: vec![marked], ..story };
    let model = sent(&silent);
    let sentence = telling(&model).sentence(&model.run, Language::ENGLISH);
    assert_eq!(sentence, Some("Who will lead?"));
    silent.bookmarks.clear();
    assert!(sent(&silent).story.is_none(), "nobody says anything");
}

#[test]
fn the_report_of_what_has_happened_goes_with_a_link() {
    let story = story!("incident-cloudflare-2020");
    let mut model = page();
    act(&mut model, [Action::Open(Open::Story(story))]);
    settle(&mut model);
    let mut model = sent(&model.scenario());
    assert!(model.run.source.is_some());
    assert_eq!(model.run.source, story.scenario().source);
    act(&mut model, [Action::Open(Open::Story(Story::ALL[1]))]);
    assert_eq!(model.run.source, None);
}

/// A story with captions on two branches: n1 keeps leading on one, and crashes on the other.
const TWO_WAYS: &str = r#"{ "lockstep": 1, "lab": "raft", "until": "3s", "choices": [
    { "at": "1s", "say": { "en": "n1 leads.", "expect": { "leader": "n1" } } },
    { "at": "2s", "say": { "en": "It still does." } } ],
  "branches": [ { "at": "1.5s", "name": "Crash", "choices": [
    { "at": "1.5s", "crash": "n1" },
    { "at": "1.55s", "say": { "en": "Nobody leads.", "expect": { "leader": "nobody" } } } ] } ] }"#;

#[test]
fn a_branch_tells_its_own_story_and_leads_back_to_where_one_was() {
    let mut model = sent(&Scenario::from_json(TWO_WAYS).expect("a scenario"));
    let said =
        |model: &Model| telling(model).sentence(&model.run, Language::ENGLISH).map(str::to_owned);
    told(&mut model, story::Action::Next);
    assert_eq!(said(&model).as_deref(), Some("It still does."));
    told(&mut model, story::Action::Branch(1));
    assert_eq!(said(&model).as_deref(), Some("Nobody leads."));
    assert!(telling(&model).is_at_end(&model.run));
    for back in [story::Action::Next, story::Action::Back] {
        told(&mut model, back);
        assert_eq!((model.run.scene.branch, step(&model)), (0, Some(1)));
        assert_eq!(said(&model).as_deref(), Some("It still does."));
        told(&mut model, story::Action::Branch(1));
    }
}

#[test]
fn no_sentence_outlives_its_truth() {
    let mut model = sent(&Scenario::from_json(TWO_WAYS).expect("a scenario"));
    told(&mut model, story::Action::Tell(false));
    let said = |model: &Model| model.run.caption().map(|caption| caption.english.clone());
    assert_eq!(said(&model).as_deref(), Some("n1 leads."));
    act(&mut model, [Action::Touch(NodeId(0)), Action::from(Command::Crash)]);
    settle(&mut model);
    assert_eq!(said(&model), None, "it has crashed");
    act(&mut model, [Action::Play(Play::Seek(2_000_000))]);
    settle(&mut model);
    assert_eq!(said(&model), None, "what is said at 2 s is said of another run");
}

#[test]
fn a_run_is_laid_out_as_it_is_told_even_where_another_one_cannot_be_opened() {
    let mut model = page();
    let story = Story::ALL[1];
    let place = Place {
        link: "no link".to_owned(),
        ..Place::of(&story.scenario(), Origin::Gallery(story))
    };
    act(&mut model, [Action::Open(Open::Visit(Some(place.text()), String::new()))]);
    assert_eq!((model.story.is_some(), model.run.is_told()), (true, true));
    act(&mut model, [Action::Open(Open::Visit(None, "no link".to_owned()))]);
    assert_eq!((model.story.is_some(), model.run.is_told()), (false, false));
}

/// Advances by `frames` animation frames, 16 ms apart.
fn watch(model: &mut Model, frames: u32) {
    let from_ms = model.run.player.last_frame_ms().unwrap_or(0.0);
    for frame in 1..=frames {
        act(model, [Action::Frame(from_ms + f64::from(frame) * 16.0)]);
    }
}

#[test]
fn who_presses_twice_skips_nothing() {
    let mut model = welcomed();
    let keys = [Action::Play(Play::Toggle), Action::Story(story::Action::Next)];
    act(&mut model, keys.clone());
    watch(&mut model, 10);
    act(&mut model, keys.clone());
    watch(&mut model, 10);
    assert!(step(&model) == Some(0) && model.run.player.is_moving(), "it is on its way as before");
    // A later press fast-forwards, and its double is ignored too.
    watch(&mut model, 20);
    act(&mut model, [Action::Story(story::Action::Next), Action::Story(story::Action::Next)]);
    watch(&mut model, 30);
    assert_eq!((step(&model), model.run.player.is_moving()), (Some(1), false));
}

#[test]
fn the_way_stops_goes_on_and_is_played_once_more() {
    let mut model = welcomed();
    act(&mut model, [Action::Story(story::Action::Next)]);
    watch(&mut model, 40);
    act(&mut model, [Action::Play(Play::Toggle)]);
    let stopped = model.run.scene.moment;
    watch(&mut model, 40);
    assert!(!model.run.player.is_moving() && model.run.scene.moment == stopped);
    told(&mut model, story::Action::Next);
    let (arrived, digest) = (model.run.scene.moment, model.run.scene.digest);
    assert_eq!(arrived, model.run.captions[1].at);
    act(&mut model, [Action::Beats(crate::player::beats::Action::Again)]);
    assert_eq!(model.run.scene.moment, model.run.captions[0].at);
    settle(&mut model);
    assert_eq!((model.run.scene.moment, model.run.scene.digest), (arrived, digest));
}

#[test]
fn a_tempo_is_kept_for_the_next_story() {
    let frames = |model: &mut Model| {
        act(model, [Action::Story(story::Action::Next)]);
        (0..).find(|_| {
            watch(model, 1);
            !model.run.player.is_moving()
        })
    };
    let open = |model: &mut Model| {
        act(model, [Action::Open(Open::Story(Story::ALL[1]))]);
        settle(model);
    };
    let mut model = welcomed();
    open(&mut model);
    let usual = frames(&mut model).expect("it arrives");
    act(&mut model, [Action::Play(Play::Faster(-1))]);
    open(&mut model);
    let slow = frames(&mut model).expect("it arrives");
    assert!((2 * usual - 2..=2 * usual + 2).contains(&slow), "{usual} frames, then {slow}");
}

#[test]
fn a_question_stays_where_something_is_selected() {
    let mut model = welcomed();
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(0))))]);
    let (language, is_whole) = (Language::ENGLISH, true);
    let page = ui::Page { language, dispatch: Callback::noop(), run: Callback::noop(), is_whole };
    assert!(story::answers::row(telling(&model), &model.run, &page).is_some());
}

#[test]
fn who_pauses_a_node_in_a_story_does_not_see_it_crash() {
    let mut model = welcomed();
    let story = story!("detector-dead-slow-cut");
    act(&mut model, [Action::Open(Open::Story(story))]);
    settle(&mut model);
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(2))))]);
    act(&mut model, [Action::from(Command::Pause)]);
    settle(&mut model);
    assert!(model.run.scene.moment.time_us > 1_000_000, "n3 crashes at 1 s in the story");
    let crashes = |(_, choice): &(_, Choice)| matches!(choice, Choice::Crash(_));
    assert!(!model.run.session.choices().iter().any(crashes));
}

/// A story whose first question is answered by the run, and whose last question is at its last
/// step.
const ASKING: &str = r#"{ "lockstep": 1, "lab": "raft", "until": "2s", "title": "Who leads?",
  "choices": [
    { "at": "100ms", "say": { "ask": "leader", "question": true } },
    { "at": "1s", "say": { "id": "Sudah.", "answers": ["yes", { "en": "no", "id": "tidak" }],
                           "right": "no", "question": "For ever?" } } ] }"#;

#[test]
fn a_question_stands_alone_and_is_answered_by_the_run_or_by_its_author() {
    let scenario = Scenario::from_json(ASKING).expect("a scenario");
    let mut model = sent(&scenario);
    assert_eq!(model.scenario().title, Wording::one("Who leads?"));
    let said = |model: &Model| {
        let sentence = telling(model).sentence(&model.run, Language::ENGLISH);
        sentence.map(str::to_owned)
    };
    told(&mut model, story::Action::Back);
    assert_eq!(said(&model).as_deref(), Some(""), "only the question is asked");
    assert_eq!(telling(&model).answered_at_us(&model.run), Some(1_000_000));
    act(&mut model, [Action::Touch(NodeId(0))]);
    settle(&mut model);
    let found = |model: &Model| telling(model).verdict.as_ref().map(|one| one.found.clone());
    assert_eq!(found(&model), Some(Wording::one(model.run.session.answer("leader"))));
    assert_eq!(said(&model).as_deref(), Some("Sudah."), "who reads English sees it, too");
    let moment = model.run.scene.moment;
    told(&mut model, story::Action::Choose(0));
    assert_eq!(found(&model).map(|found| found.indonesian).as_deref(), Some("tidak"));
    assert_eq!(model.run.scene.moment, moment, "there is nothing to wait for");
    assert!(telling(&model).asked(&model.run).is_none(), "it is answered");
}

#[test]
fn a_written_answer_leads_on_after_a_question_about_futures() {
    let file = r#"{ "lockstep": 1, "lab": "raft", "until": "2s", "choices": [
        { "at": "100ms", "say": { "en": "When?", "decided": "leader is n1" } },
        { "at": "500ms", "say": { "en": "For ever?", "answers": ["yes", "no"], "right": "no" } },
        { "at": "1s", "say": { "en": "The end." } } ] }"#;
    let mut model = sent(&Scenario::from_json(file).expect("a scenario"));
    assert!(telling(&model).asks_futures(&model.run));
    told(&mut model, story::Action::Next);
    told(&mut model, story::Action::Next);
    assert_eq!(step(&model), Some(1));
    told(&mut model, story::Action::Choose(1));
    assert_eq!(step(&model), Some(2));
}

#[test]
fn the_logo_leads_to_what_the_page_begins_with() {
    let mut model = welcomed();
    act(&mut model, [Action::Open(Open::Story(Story::ALL[1]))]);
    settle(&mut model);
    assert!(!telling(&model).is_home());
    act(&mut model, [Action::Open(Open::Welcome)]);
    settle(&mut model);
    assert!(telling(&model).is_home() && step(&model) == Some(0));
    assert_eq!(model.run.origin, Origin::Gallery(Story::ALL[0]));
}

#[test]
fn a_verdict_does_not_repeat_the_answer_that_its_sentence_opens_with() {
    let before = |said: &str, found: &str, sentence| {
        let (said, found) = (Wording::one(said), Wording::one(found));
        let verdict = Verdict { is_of_run: true, said, found };
        Language::ENGLISH.verdict_before(Lab::Raft, &verdict, sentence)
    };
    assert_eq!(before("4", "4", "Four. A quorum of three …"), "✓ Right:");
    assert_eq!(before("yes", "no", "No: it is lost."), "✕ You said yes. The answer:");
    assert_eq!(before("n2", "n2", "n2。它的日志最新。"), "✓ Right:");
    assert_eq!(before("no", "no", "Nobody is elected."), "✓ Right: no.");
    assert_eq!(before("n2", "n2", "n2 wins."), "✓ Right: n2.");
    assert_eq!(before("2", "2", "2.4 s later, both have voted."), "✓ Right: 2.");
}

#[test]
fn the_next_question_waits_until_the_answer_has_been_read() {
    let story = Story::named("commit-blocks").expect("it exists");
    let mut model = sent(&story.scenario());
    let question = |model: &Model| {
        crate::app::view::story::texts(&model.run, telling(model), Language::ENGLISH).1
    };
    told(&mut model, story::Action::Guess("aborted".to_owned()));
    assert!(step(&model) == Some(1) && telling(&model).verdict.is_some());
    assert_eq!(question(&model), None);
    told(&mut model, story::Action::Next);
    assert!(step(&model) == Some(1) && telling(&model).verdict.is_none());
    assert!(question(&model).is_some_and(|it| it.contains("T2")));
}

#[test]
fn a_role_is_translated_among_the_answers() {
    let chinese = Language::of_tag("zh");
    let roles = ["follower", "candidate", "leader"].map(|it| chinese.told_option(Lab::Raft, it));
    assert_eq!(roles, ["跟随者", "候选者", "领导者"]);
}
