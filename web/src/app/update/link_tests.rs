//! Short links, without a browser: what they open, and when sharing gives one.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::{ShortLink, Unknown};
use lockstep_core::scenario::story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open};
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, fragment, open_file, page, sampled_stories, seek, settle};
use crate::screens::screen::Screen;
use crate::screens::story;
use crate::shared::run::Origin;

fn visited(link: &str) -> Model {
    let mut model = page();
    // The demo would go on by itself.
    model.run.window.reduced_motion = link.starts_with("demo");
    act(&mut model, [Action::Open(Open::Visit(None, link.to_owned()))]);
    settle(&mut model);
    model
}

fn shared(model: &mut Model) -> String {
    fragment(&act(model, [Action::Share]))
}

#[test]
fn a_full_link_of_an_unchanged_story_is_passed_on_as_a_short_one() {
    let full = visited("story=minority-leader&step=3").scenario().encode();
    assert_eq!(shared(&mut visited(&full)), "story=minority-leader&step=3");
}

#[test]
fn a_changed_story_and_a_moment_between_steps_get_a_full_link() {
    let mut changed = visited("story=minority-leader&step=2");
    act(
        &mut changed,
        [Action::Interventions(crate::player::interventions::Action::CutOff(NodeId(2)))],
    );
    settle(&mut changed);
    let mut between = visited("story=minority-leader&step=2");
    let later_us = between.run.scene.moment.time_us + 1;
    seek(&mut between, later_us);
    for mut model in [changed, between] {
        assert!(Scenario::decode(&shared(&mut model)).is_ok());
    }
}

#[test]
fn a_step_that_does_not_exist_opens_the_story_at_its_first() {
    let mut model = visited("story=split-vote&step=99");
    assert_eq!(model.run.origin, Origin::Gallery(story!("split-vote")));
    assert!(matches!(model.notice, Some(Notice::Unknown(Unknown::Step { .. }))));
    assert_eq!(shared(&mut model), "story=split-vote");
}

#[test]
fn a_damaged_link_opens_from_the_address_a_call_or_a_file() {
    for (fragment, screen) in [
        ("exercise=two-leaders.", Screen::Exercise),
        ("write=exactly-once)", Screen::CodeEditor),
        ("exercises.", Screen::Exercises),
        ("story%3Dsplit-%20vote%E3%80%82", Screen::Story),
    ] {
        let mut models = [page(), page(), page()];
        act(&mut models[0], [Action::Open(Open::Visit(None, fragment.to_owned()))]);
        act(&mut models[1], [Action::Open(Open::Link(fragment.to_owned()))]);
        open_file(&mut models[2], &format!("https://example.edu/lockstep/#{fragment}\n"));
        for model in models {
            assert_eq!((&model.screen, model.notice.is_some()), (&screen, false), "{fragment}");
        }
    }
}

mod long {
    use super::*;

    #[test]
    fn every_story_is_shared_by_its_name_and_step() {
        for story in sampled_stories() {
            let first = ShortLink::to(story).to_string();
            let mut model = visited(&first);
            assert_eq!(shared(&mut model), first);
            let step = model.run.told_on(0).len() - 1;
            act(&mut model, [Action::Story(story::Action::To(step))]);
            settle(&mut model);
            let last = shared(&mut model);
            assert_eq!(last, ShortLink { story, step }.to_string());
            assert_eq!(visited(&last).run.scene.digest, model.run.scene.digest, "{last}");
        }
    }
}
