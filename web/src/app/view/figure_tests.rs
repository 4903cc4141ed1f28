//! Tests of figures, and of the chapters' references to the program.

use std::path::Path;

use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_learn::{Chapter, Figure, Prose};

use crate::app::action::{Action, Open, Page, Window};
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::tests::{act, page, settle};
use crate::app::update::update;
use crate::app::view::rendered::{Rendered, offered_actions};
use crate::player::interventions::{self, Command};
use crate::screens::story;
use crate::shared::run::embed::Embed;

/// The query that `web/build/chapters/still.mjs` has for the program.
const QUERY: &str = "?embed&figure&controls=play,step,branch,act";

fn chapters() -> Vec<Chapter> {
    lockstep_learn::chapters(&Path::new(env!("CARGO_MANIFEST_DIR")).join("..")).unwrap()
}

fn visit(embed: Option<Embed>, fragment: &str) -> Model {
    let mut model = page();
    (model.run.window.embed, model.run.window.reduced_motion) = (embed, true);
    act(&mut model, [Action::Open(Open::Visit(None, fragment.to_owned()))]);
    settle(&mut model);
    model
}

fn figure(story: &str, first: usize, last: usize) -> Model {
    visit(Embed::of_query(QUERY), &format!("story={story}&step={first}&figure={first}-{last}"))
}

/// Applies a story's action, and returns the step after it, from 1.
fn press(model: &mut Model, action: story::Action) -> usize {
    act(model, [Action::Story(action)]);
    settle(model);
    model.story.as_ref().unwrap().step(&model.run).unwrap() + 1
}

#[test]
fn a_figure_stays_within_its_steps() {
    use story::Action::{Back, Next, To};
    let mut model = figure("split-vote", 2, 3);
    assert_eq!(Rendered::of(&model).texts(".in-figure .dot").len(), 2);
    assert_eq!(Rendered::of(&model).texts(".back[aria-disabled=true]").len(), 1);
    assert_eq!(press(&mut model, Back), 2);
    assert_eq!(press(&mut model, To(2)), 3);
    assert_eq!(Rendered::of(&model).text(".next"), "Start again");
    assert_eq!(press(&mut model, Next), 2);
}

#[test]
fn a_figure_asks_no_question_whose_answer_lies_beyond_it() {
    let answers =
        |last| Rendered::of(&figure("first-election", 1, last)).texts("[role=group] .button");
    assert!(answers(2).contains(&"n1".to_owned()));
    assert_eq!(answers(1), [""; 0]);
}

#[test]
fn a_crash_in_a_figure_can_be_undone_or_opened_in_the_laboratory() {
    let mut model = figure("first-election", 2, 3);
    let caption = Rendered::of(&model).text("#sentence");
    act(&mut model, [Action::Touch(NodeId(0))]);
    let crash = Action::Interventions(interventions::Action::Choose(Command::Crash));
    assert!(offered_actions(&model, || "").contains(&crash));
    act(&mut model, [crash]);
    settle(&mut model);
    assert_ne!(Rendered::of(&model).text("#sentence"), caption);

    let effects = update(&mut model, Action::Story(story::Action::LookInside));
    let [Effect::OpenWindow(link), ..] = &effects[..] else { panic!("{effects:?}") };
    assert_eq!(Scenario::decode(link).unwrap().branches.len(), 1);
    let opened = visit(None, link);
    assert!(opened.story.is_none() && opened.run.own_moves().count() == 1);

    assert_eq!(Rendered::of(&model).text(".back"), "Undo");
    assert_eq!(press(&mut model, story::Action::Back), 2);
    assert_eq!(Rendered::of(&model).text("#sentence"), caption);
}

#[test]
fn every_link_of_a_chapter_leads_somewhere() {
    let chapters = chapters();
    for chapter in &chapters {
        for link in chapter.prose().flat_map(Prose::links) {
            let place = format!("{}: {link}", chapter.path);
            if let Some(fragment) = link.strip_prefix('#') {
                let model = visit(None, fragment);
                let notice = model.notice.filter(|notice| notice.is_trouble());
                assert!(notice.is_none(), "{place}: {notice:?}");
            } else {
                let is_chapter = chapters.iter().any(|it| link == format!("../{}/", it.slug));
                assert!(is_chapter || link.starts_with("https://"), "{place}");
            }
        }
    }
}

mod long {
    use super::*;

    #[test]
    fn every_step_of_every_figure_has_a_picture_and_only_controls_that_work() {
        // The room makes this handler even where it draws no button for it.
        let fit = Action::Page(Page::Window(Window::Whole(true)));
        let mut refused = Vec::new();
        for chapter in chapters() {
            for Figure { story, steps, line, .. } in chapter.figures() {
                let place = format!("{}:{line}", chapter.path);
                let mut model = figure(story, *steps.start(), *steps.end());
                assert!(model.notice.is_none(), "{place}: {:?}", model.notice);
                let embed = model.run.window.embed.unwrap();
                for step in steps.clone() {
                    assert_eq!(press(&mut model, story::Action::To(step - 1)), step, "{place}");
                    assert!(!model.story.as_ref().unwrap().asks_futures(&model.run), "{place}");
                    assert_eq!(Rendered::of(&model).texts(".picture .stage").len(), 1, "{place}");
                    let mut actions = offered_actions(&model, || "");
                    actions.retain(|action| !action.is_allowed(embed) && *action != fit);
                    refused.extend(actions.first().map(|action| format!("{place}: {action:?}")));
                }
            }
        }
        assert!(refused.is_empty(), "{refused:#?}");
    }
}
