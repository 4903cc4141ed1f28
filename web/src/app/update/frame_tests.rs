//! The laboratory's frame: the details and the timeline open on request.

use lockstep_core::scenario::gallery::ShortLink;
use lockstep_core::scenario::story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open, Page, Window};
use crate::app::features::timeline::frame;
use crate::app::model::Model;
use crate::app::update::tests::{act, page, seek, settle};
use crate::player::interventions::Command;
use crate::player::timeline;
use crate::screens::story;
use crate::screens::story::Telling;
use crate::shared::geometry::Form;
use crate::shared::run::Surroundings;
use crate::tools::branches;
use crate::tools::inspect::Tab;

#[test]
fn a_selection_leaves_the_details_closed_and_their_key_opens_them() {
    let mut model = page();
    act(&mut model, [Action::Touch(NodeId(1))]);
    assert!(!model.shows_details);
    act(&mut model, [Action::Page(Page::NextTab)]);
    assert_eq!((model.shows_details, model.tab), (true, Tab::Inspect));
    act(&mut model, [Action::Page(Page::NextTab)]);
    assert_eq!(model.tab, Tab::Logs);
}

#[test]
fn open_details_are_remembered_only_for_a_wide_window() {
    let mut model = page();
    act(&mut model, [Action::Page(Page::Details(true))]);
    assert!(Model::new(model.preferences, Surroundings::default()).shows_details);
    let phone = Surroundings { form: Form::Narrow, ..Surroundings::default() };
    assert!(!Model::new(model.preferences, phone).shows_details);
    act(&mut model, [Action::Page(Page::Escape)]);
    assert!(model.shows_details, "beside the picture they cover nothing");
    act(&mut model, [Page::Window(Window::Form(Form::Narrow)), Page::Escape].map(Action::Page));
    assert!(!model.shows_details);
}

#[test]
fn look_inside_opens_the_details_and_does_not_set_the_start_view() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Link(ShortLink::to(story!("split-vote")).to_string()))]);
    act(&mut model, [Action::Story(story::Action::LookInside)]);
    assert!(model.story.is_none() && model.shows_details && !model.preferences.laboratory);
}

#[test]
fn stories_and_the_logo_lead_out_of_the_laboratory_for_the_next_visit_too() {
    for (action, is_home) in [(Page::Stories, false), (Page::Home, true)] {
        let mut model = page();
        model.preferences.laboratory = true;
        act(&mut model, [Action::Page(action)]);
        assert_eq!(model.story.as_ref().map(Telling::is_home), Some(is_home));
        assert_eq!((!model.screen.shows_run(), model.preferences.laboratory), (!is_home, false));
    }
}

#[test]
fn the_timeline_unfolds_for_a_closer_look_and_for_a_new_comparison() {
    let mut model = page();
    let fold = || [Action::Timeline(timeline::Action::Unfold(false))];
    assert!(frame(&model).is_folded());
    act(&mut model, [Action::Timeline(timeline::Action::Zoom(0.5, None))]);
    assert!(!frame(&model).is_folded() && model.per_run.timeline.window.is_some());
    act(&mut model, fold());
    assert!(frame(&model).is_folded() && model.per_run.timeline.window.is_none());

    seek(&mut model, 600_000);
    seek(&mut model, 300_000);
    act(&mut model, [Action::Touch(NodeId(0)), Action::from(Command::Crash)]);
    assert!(frame(&model).is_folded());
    act(&mut model, [Action::Branches(branches::Action::Compare(Some(0)))]);
    assert!(!frame(&model).is_folded());
    act(&mut model, fold());
    settle(&mut model);
    assert!(frame(&model).is_folded(), "it can be folded again");
}
