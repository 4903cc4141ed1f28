//! Tests of the page before the lazy UI chunk has loaded.

use lockstep_core::exercise::BuiltIn;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::scenario::story;

use super::*;
use crate::app::update::tests::{page, settle};
use crate::app::update::update;
use crate::app::view::rendered::Rendered;
use crate::labs::first_story;

fn visit(link: &str) -> Action {
    Action::Open(Open::Visit(None, link.to_owned()))
}

/// Lists the parts that are loaded one after the other before an action is taken, up to the lazy
/// UI.
fn awaited(model: &Model, action: &Action) -> Vec<Part> {
    let mut loaded = Vec::new();
    while !loaded.contains(&Part::LazyUi)
        && let Some(part) = WholeViewer.lacks(model, action, &|part| loaded.contains(&part))
    {
        loaded.push(part);
    }
    loaded
}

fn told(link: &str) -> Model {
    let mut model = page();
    WholeViewer.act(&mut model, visit(link));
    settle(&mut model);
    model
}

/// Returns the part of the tour that asks for a planted bug.
fn quiz() -> Story {
    ShortLink::story_in("tour=9").unwrap().unwrap()
}

#[test]
fn a_link_to_a_story_waits_only_for_its_lab() {
    let model = page();
    for story in Story::ALL.into_iter().filter(|story| *story != quiz()) {
        let short = format!("{}&step=1", ShortLink::to(story));
        let lab = Part::Lab(story.section().lab());
        assert_eq!(awaited(&model, &visit(&short)), [lab], "{short}");
        assert_eq!(awaited(&model, &visit(&story.scenario().encode())), [lab], "{short}");
    }
}

#[test]
fn a_shared_run_also_waits_for_the_laboratory() {
    let run = Scenario { captions: Vec::new(), ..first_story(Lab::Locks).scenario() };
    let parts = [Part::Lab(Lab::Locks), Part::Laboratory];
    assert_eq!(awaited(&page(), &visit(&run.encode())), parts);
}

#[test]
fn lists_exercises_quizzes_and_bad_links_wait_for_the_lazy_ui() {
    let exercise = BuiltIn::named("two-leaders").unwrap().scenario().encode();
    let with_metrics = Scenario { metrics: true, ..Scenario::default() }.encode();
    for link in [
        "",
        "find=story=split-vote",
        "course&story=split-vote",
        "exercise=two-leaders",
        "story=no-such-story",
        "story=split-vote&step=99",
        "damaged",
        &ShortLink::to(quiz()).to_string(),
        &quiz().scenario().encode(),
        &exercise,
        &with_metrics,
    ] {
        assert_eq!(awaited(&page(), &visit(link)).last(), Some(&Part::LazyUi), "{link}");
    }
}

#[test]
fn the_viewer_opens_a_link_as_the_lazy_ui_does() {
    for link in
        ["story=minority-leader&step=3".to_owned(), story!("split-vote").scenario().encode()]
    {
        let (early, mut late) = (told(&link), page());
        update(&mut late, visit(&link));
        settle(&mut late);
        assert_eq!(early.scenario(), late.scenario());
        assert_eq!((early.run.origin, early.is_told()), (late.run.origin, true));
    }
}

#[test]
fn an_answer_is_taken_at_once_and_an_intervention_waits() {
    let mut model = told("story=first-election");
    let touch = Action::Touch(model.run.scene.view.servers[0].node);
    assert_eq!(awaited(&model, &touch), []);
    WholeViewer.act(&mut model, touch.clone());
    assert!(model.story.as_ref().unwrap().guess.is_some());

    let model = told("story=first-election&step=3");
    assert_eq!(awaited(&model, &touch), [Part::LazyUi]);
    assert_eq!(awaited(&model, &Action::Story(story::Action::Next)), []);
}

#[test]
fn a_question_about_futures_waits_for_the_lazy_ui() {
    let story = story!("write-just-too-late");
    let asks = |note: &Caption| note.ask.as_ref().is_some_and(|ask| ask.query().is_none());
    let step = story.scenario().notes().iter().position(asks).unwrap();
    let model = told(&ShortLink { story, step }.to_string());
    assert_eq!(awaited(&model, &Action::Story(story::Action::Next)), [Part::LazyUi]);
}

/// Returns the distinct texts of the times that are drawn at a step of a story.
fn times(story: &str, step: u8) -> Vec<String> {
    let mut texts =
        Rendered::of(&told(&format!("story={story}&step={step}"))).texts(".timing text");
    texts.dedup();
    texts.iter().map(|text| text.trim().to_owned()).collect()
}

#[test]
fn a_story_about_timeouts_draws_them_beside_the_delays() {
    let world = ["round trip 300–400 ms", "timeout 150–300 ms", "150–200 ms"];
    assert_eq!(times("q5-across-the-world", 1), world);
    let tuned = ["round trip 10–30 ms", "timeout 150–300 ms", "heartbeat 50 ms", "5–15 ms"];
    assert_eq!(times("tuned-crash", 1), tuned);
    assert_ne!(times("tuned-crash", 2)[1], "timeout 150–300 ms");
}

#[test]
fn a_step_that_names_a_duration_draws_the_time_without_a_leader() {
    assert_eq!(times("tuned-crash", 3)[2], "no leader 41 ms");
    assert_eq!(times("tuned-crash", 4)[2], "no leader 80 ms");
    assert_eq!(times("leader-crash", 2), ["timeout 150–300 ms", "no leader 229 ms"]);
    assert!(times("leader-crash", 1).is_empty());
    assert!(times("maintenance", 4).is_empty(), "the outage ended before the previous step");
    assert!((1..=4).all(|step| times("first-election", step).is_empty()));
}
