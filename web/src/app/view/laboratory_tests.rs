//! Tests of the laboratory's frame: its bars, its keys and its stepper.

use lockstep_core::lab::Lab;

use crate::app::action::{Action, Page, Window};
use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::playground::{keys, opened, play, press};
use crate::app::update::tests::{act, page, seek};
use crate::app::view::rendered::{Rendered, offered_actions};
use crate::player::interventions::Action::Refuse;
use crate::shared::geometry::Form;
use crate::shared::geometry::stepper::Counted;
use crate::shared::run::embed::Embed;
use crate::shared::run::{Play, Reason, Replay};
use crate::tools::by_hand;
use crate::tools::settings::Action::Step;

fn count(model: &Model, selector: &str) -> usize {
    Rendered::of(model).texts(selector).len()
}

#[test]
fn keys_are_drawn_only_for_free_play() {
    let mut model = opened(Lab::Raft);
    let all = keys(&model).len();
    for (query, expected) in [("?embed&controls=play", 0), ("?embed&controls=act", all), ("", all)]
    {
        model.run.window.embed = Embed::of_query(query);
        assert_eq!(count(&model, ".move-keys button"), expected, "{query}");
    }
    press(&mut model, "partition");
    assert_eq!((count(&model, ".heals"), count(&model, ".tools")), (1, 0), "Heal is drawn once");
    play(&mut model, Action::ByHand(by_hand::Action::Switch));
    assert_eq!((count(&model, ".move-keys, .server-count"), count(&model, ".tools")), (0, 1));
}

#[test]
fn an_embedded_page_has_the_keys_of_labs_with_actions_of_their_own() {
    for lab in [Lab::Locks, Lab::Commit] {
        let mut model = opened(lab);
        model.run.window.embed = Embed::of_query("?embed&controls=act");
        assert_eq!(count(&model, ".move-keys button"), keys(&model).len(), "{lab:?}");
    }
    let mut model = opened(Lab::Locks);
    (0..4).for_each(|_| press(&mut model, "lock"));
    model.run.window.embed = Embed::of_query("?embed&controls=act,play");
    assert_eq!(count(&model, "[data-key=abort]"), 1, "the headline asks for this key");
}

#[test]
fn a_key_that_does_not_apply_says_why() {
    let mut model = page();
    assert_eq!(count(&model, "[data-key=crash][aria-disabled=true]"), 1);
    let tap = Action::Interventions(Refuse(Reason::NobodyLeads));
    assert!(offered_actions(&model, || "").contains(&tap));
    act(&mut model, [tap]);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::NobodyLeads)));
}

#[test]
fn a_first_tap_brings_no_warning_about_storage() {
    let mut model = opened(Lab::Raft);
    let tap = keys(&model).remove(0).action.expect("the first key applies");
    let mut effects = act(&mut model, [Action::from(tap)]);
    effects.extend(crate::app::features::trail::follow(&mut model, false));
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Tell(_))), "it is autosaved");
    assert!(!effects.iter().any(Effect::stores_work));
}

#[test]
fn each_offered_number_of_servers_applies_and_the_run_stays_alive() {
    assert_eq!(count(&opened(Lab::Raft), ".server-count button"), 2);
    for lab in Lab::with_protocol() {
        for action in offered_actions(&opened(lab), || "") {
            let Action::Settings(Step(Counted::Servers, servers)) = action else { continue };
            let mut model = opened(lab);
            play(&mut model, action);
            let shown = Rendered::of(&model).text("[data-counts=servers] .count");
            assert_eq!((shown, model.run.player.playing), (servers.to_string(), true), "{lab:?}");
        }
    }
}

#[test]
fn the_bars_have_exact_numbers_only_when_embedded_or_when_a_replay_differs() {
    let mut model = page();
    (model.shows_details, model.run.replay) = (false, Replay::Verified(1));
    assert_eq!(count(&model, ".time small, .steps, .replay"), 0);
    model.run.replay = Replay::Differs { expected: 1, found: 2 };
    assert_eq!(count(&model, ".replay.differs"), 1);
    (model.run.window.embed, model.run.replay) = (Embed::of_query("?embed"), Replay::Verified(1));
    assert_eq!(count(&model, ".time small, .steps, .replay"), 3);
}

#[test]
fn the_last_step_is_told_only_while_the_run_rests() {
    let mut model = page();
    seek(&mut model, 500_000);
    assert_ne!(Rendered::of(&model).text(".last-step"), "");
    act(&mut model, [Action::Play(Play::Start)]);
    assert_eq!(Rendered::of(&model).text(".last-step"), "");
}

#[test]
fn a_phone_has_the_menu_of_labs_in_its_bar_and_three_keys() {
    let mut model = opened(Lab::Raft);
    act(&mut model, [Action::Page(Page::Window(Window::Form(Form::Narrow)))]);
    model.run.replay = Replay::OtherEngine;
    assert_eq!(Rendered::of(&model).text(".bar .chooser"), "Raft");
    assert_eq!((count(&model, ".move-keys button"), count(&model, ".replay.differs")), (3, 1));
}
