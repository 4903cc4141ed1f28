//! Tests of the tour, without a browser.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::{ShortLink, Story, TourPart, Unknown};
use lockstep_core::sim::process::NodeId;
use yew::Callback;

use crate::app::action::{Action, Open};
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, page, settle};
use crate::app::view::rendered::Rendered;
use crate::player::interventions::Command;
use crate::screens::{story, tour};
use crate::shared::geometry::Form;
use crate::shared::run::{Origin, Selection};
use crate::shared::words::Language;
use crate::tools::inspect::Tab;
use crate::tools::quiz;

fn visit(fragment: &str) -> Action {
    Action::Open(Open::Visit(None, fragment.to_owned()))
}

fn go_to_end(model: &mut Model) {
    settle(model);
    let last = model.run.told_on(0).len() - 1;
    act(model, [Action::Story(story::Action::To(last))]);
    settle(model);
}

fn at_end_of(fragment: &str) -> Model {
    let mut model = page();
    act(&mut model, [visit(fragment)]);
    go_to_end(&mut model);
    model
}

#[test]
fn each_part_has_an_address_and_leads_to_the_next() {
    let mut model = at_end_of("tour=1");
    for story in TourPart::ALL.map(Story::of_tour) {
        assert_eq!(model.run.origin, Origin::Gallery(story));
        let fragment = ShortLink::to(story).to_string();
        let telling = model.story.as_ref().expect("it is told");
        let claims = tour::view::claims(telling, &model.run, Language::ENGLISH, &Callback::noop());
        assert_eq!(claims.is_some(), fragment == "tour=10");
        act(&mut model, [Action::Story(story::Action::Next)]);
        go_to_end(&mut model);
    }
}

#[test]
fn the_conclusion_says_first_what_held() {
    let mut model = page();
    act(&mut model, [visit("tour=10")]);
    settle(&mut model);
    assert!(Rendered::of(&model).text("#sentence").starts_with("Much held"));
    go_to_end(&mut model);
    let shown = Rendered::of(&model);
    assert_eq!(shown.texts(".questions h3"), ["What held", "Where the limits are"]);
    assert_eq!(shown.texts(".question-card").len(), TourPart::ALL.len() - 1);
}

#[test]
fn a_part_that_does_not_exist_is_a_bad_link() {
    let mut model = page();
    act(&mut model, [visit("tour=11")]);
    assert_eq!(model.notice, Some(Notice::Unknown(Unknown::Part("11".to_owned()))));
}

#[test]
fn part_4_leads_to_failures_and_recoveries_in_every_language() {
    let mut model = at_end_of("tour=4");
    act(&mut model, [Action::Tour(tour::Action::Events)]);
    settle(&mut model);
    assert!(model.story.is_none() && model.tab == Tab::Events);
    let (listing, names) = (&model.per_run.search.listing, model.run.session.names());
    for words in ["n3 declares n1 failed", "n3 trusts n1 again"] {
        let says = |event| Language::ENGLISH.sentence(names, event).contains(words);
        assert!(listing.rows().iter().any(says), "{words}");
    }
    let sieve = listing.filter.sieve(Language::indonesian(), names);
    assert!(listing.rows().iter().all(|event| sieve.admits(event)));
}

#[test]
fn part_8_leads_to_its_metrics_and_stories_stay_preferred() {
    let mut model = at_end_of("tour=8");
    act(&mut model, [Action::Tour(tour::Action::Metrics)]);
    assert!(
        model.story.is_none() && model.per_run.metrics.is_open && !model.preferences.laboratory
    );
}

#[test]
fn part_9_leads_to_a_bug_that_has_not_shown_yet() {
    for action in [Action::Tour(tour::Action::Quiz), Action::Quiz(quiz::Action::Show)] {
        let mut model = at_end_of("tour=9");
        act(&mut model, [action]);
        assert!(model.story.is_none() && model.tab == Tab::Checks);
        assert!(model.per_run.quiz.is_some_and(|quiz| quiz.broken.is_none()));
    }
}

#[test]
fn each_part_shows_the_layer_that_it_is_about() {
    for (part, lab) in [
        ("3", Lab::Raft),
        ("4", Lab::Detectors),
        ("5", Lab::System),
        ("6a", Lab::Locks),
        ("6b", Lab::Queue),
        ("6c", Lab::Cache),
    ] {
        let mut model = at_end_of(&format!("tour={part}"));
        assert_eq!((model.run.scene.layout.lab, model.run.is_told()), (lab, true), "{part}");
        act(&mut model, [Action::Story(story::Action::Tell(false))]);
        assert_eq!((model.run.scene.layout.lab, model.run.is_told()), (Lab::System, false));
    }
}

#[test]
fn a_reader_who_crashes_a_machine_is_told_of_the_scripted_power_cut() {
    let mut model = at_end_of("tour=6b");
    act(&mut model, [Action::Story(story::Action::To(2))]);
    settle(&mut model);
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(2)))), Command::Crash.into()]);
    settle(&mut model);
    let said = crate::app::view::said(&model, Language::ENGLISH);
    assert!(said.starts_with("You crashed n3. The story crashes n1 and n2"), "{said}");
    assert_eq!(model.run.scene.layout.lab, Lab::Queue);
}

#[test]
fn a_phone_shows_the_home_of_a_price_in_the_whole_picture_instead_of_the_cache() {
    let mut model = at_end_of("tour=1");
    model.run.window.form = Form::Narrow;
    model.run.lay_out(true);
    act(&mut model, [Action::Story(story::Action::To(2))]);
    settle(&mut model);
    assert_eq!(model.run.scene.layout.lab, Lab::System);
    let machine = Rendered::of(&model).text("[data-node=n2]");
    assert!(machine.contains("home of book"), "{machine}");
}
