//! The laboratory's own playback, in every lab.

use lockstep_core::lab::Lab;

use super::*;
use crate::app::action::{Action, Open, Page, Window};
use crate::app::features::{script, trail};
use crate::app::model::Dialog;
use crate::app::update::playground::{headline, idle, keys, opened, play, press, visited};
use crate::app::update::tests::{Random, act, fragment, seeds, seek, settle};
use crate::labs::play::answer_at;
use crate::labs::report::Report;
use crate::shared::run::embed::Embed;
use crate::shared::run::speed::Speed;
use crate::shared::run::{Play, Replay};
use crate::shared::words::Language;
use crate::tools::settings::Pane;
use crate::tools::{by_hand, quiz};

/// Returns the action of the lab's first key.
fn first_key(model: &Model) -> Action {
    keys(model).remove(0).action.expect("the first key applies").into()
}

fn has_result(model: &Model) -> bool {
    let run = &model.run;
    let answer = answer_at(run, Language::ENGLISH, &run.session, &run.session.view(16));
    answer.is_some_and(|it| it.is_result)
}

/// Lists the labs of the published page.
fn labs() -> impl Iterator<Item = Lab> {
    Lab::with_protocol().filter(|lab| lab.name() != "example")
}

#[test]
fn each_lab_opens_empty_and_alive_and_its_link_shows_the_result_of_the_first_key() {
    for lab in labs() {
        let mut model = opened(lab);
        assert!(model.run.scene.lab == lab && model.run.session.choices().is_empty());
        assert!((3..=5).contains(&keys(&model).len()), "{lab:?}");
        idle(&mut model, 2_500_000);
        assert!(model.run.player.is_playing(), "{lab:?} has stopped");
        let (opening, key) = (headline(&model), first_key(&model));
        play(&mut model, key);
        assert!(has_result(&model) && headline(&model) != opening, "{}", headline(&model));

        let recipient = visited(&fragment(&act(&mut model, [Action::Share])));
        assert!(!recipient.run.player.is_playing(), "{lab:?}");
        assert_eq!(recipient.run.replay, Replay::Verified(model.run.session.digest()));
        assert_eq!(headline(&recipient), headline(&model));
    }
}

#[test]
fn an_address_is_read_as_it_is_typed_and_an_unknown_lab_is_named() {
    let mut model = visited("Lab=Locks.");
    assert_eq!(model.run.scene.lab, Lab::Locks);
    press(&mut model, "lock");
    let choices = model.run.session.choices().to_vec();
    assert!(!choices.is_empty());
    act(&mut model, [Action::Open(Open::Visit(None, "lab=chess".to_owned()))]);
    let notice = model.notice.take().expect("the address is refused");
    let text = Language::ENGLISH.notice(Lab::Locks, model.run.session.names(), &notice);
    assert!(text.contains("chess"), "{text}");
    assert_eq!(model.run.session.choices(), choices, "the run is still here");
}

#[test]
fn laboratory_leads_from_the_first_page_to_an_empty_run_but_keeps_a_story_that_is_read() {
    for (address, is_empty) in [("", true), ("find", true), ("story=leader-crash", false)] {
        let mut model = visited(address);
        act(&mut model, [Action::Page(Page::Laboratory)]);
        assert_eq!(model.screen, Screen::Laboratory);
        assert_eq!(model.run.session.choices().is_empty(), is_empty, "{address}");
        assert_eq!(model.run.player.is_playing(), is_empty, "{address}");
    }
}

#[test]
fn laboratory_keeps_a_story_that_the_user_has_changed_without_a_move() {
    let mut model = visited("find");
    model.run.title.english = "Lecture 3".to_owned();
    act(&mut model, [Action::Page(Page::Laboratory)]);
    assert_eq!(model.run.title.english, "Lecture 3");
}

#[test]
fn a_paused_run_rests_at_the_result_and_a_step_is_told_with_its_rule() {
    let mut model = opened(Lab::Paxos);
    let key = first_key(&model);
    act(&mut model, [Action::Play(Play::Stop), key]);
    assert!(!has_result(&model));
    settle(&mut model);
    assert!(has_result(&model));
    assert_eq!(Report::of(&model.run, Language::ENGLISH).sentence().rule, None);
    assert!(model.speech.text.contains(&headline(&model)), "{}", model.speech.text);
    let has_rule = |_| {
        act(&mut model, [Action::Play(Play::Step(-1))]);
        Report::of(&model.run, Language::ENGLISH).sentence().rule.is_some()
    };
    assert!((0..4).any(has_rule));
}

#[test]
fn under_reduced_motion_a_lab_waits_and_a_move_shows_its_result_at_once() {
    let mut model = visited("find");
    act(&mut model, [Action::Page(Page::Window(Window::ReducedMotion(true)))]);
    play(&mut model, Action::Open(Open::Lab(Lab::Raft)));
    assert!(!model.run.player.is_playing());
    let key = first_key(&model);
    act(&mut model, [key, Action::Frame(0.0)]);
    assert!(has_result(&model) && !model.run.player.is_playing());
}

#[test]
fn a_seek_ends_the_playback_of_a_move() {
    let mut model = opened(Lab::Cache);
    let (key, next_us) = (first_key(&model), model.run.scene.moment.time_us + 1);
    act(&mut model, [key]);
    seek(&mut model, next_us);
    assert_eq!((model.run.scene.moment.time_us, has_result(&model)), (next_us, false));
}

#[test]
fn a_move_waits_by_hand_and_without_autoplay() {
    for switch in [Action::ByHand(by_hand::Action::Switch), Action::Page(Page::ToggleAutoplay)] {
        let mut model = opened(Lab::Cache);
        let key = first_key(&model);
        act(&mut model, [switch, key]);
        settle(&mut model);
        assert!(!model.run.scene.view.messages.is_empty());
    }
}

#[test]
fn a_run_says_when_it_has_reached_its_greatest_length() {
    let mut model = opened(Lab::Paxos);
    play(&mut model, Action::Play(Play::Seek(LONGEST_RUN_US - 1_000)));
    settle(&mut model);
    assert_eq!(model.notice, Some(Notice::AtEnd));
}

#[test]
fn losing_a_message_during_a_move_keeps_the_run_alive() {
    let mut model = opened(Lab::Raft);
    let key = first_key(&model);
    act(&mut model, [key]);
    for frame in 0.. {
        act(&mut model, [Action::Frame(f64::from(frame) * 16.0)]);
        if !model.run.scene.view.messages.is_empty() {
            break;
        }
    }
    assert!(model.run.player.plays_move());
    let lose = Choice::Lose(model.run.scene.view.messages[0].id);
    script::make_move(&mut model, vec![lose]);
    play(&mut model, Action::Page(Page::Dismiss));
    assert!(model.run.player.is_playing());
}

#[test]
fn an_embedded_page_plays_a_move_only_if_it_may_play() {
    for (controls, plays) in [("act", false), ("act,play", true)] {
        let mut model = opened(Lab::Raft);
        model.run.window.embed = Embed::of_query(&format!("?embed&controls={controls}"));
        let key = first_key(&model);
        act(&mut model, [Action::Play(Play::Stop), key]);
        assert_eq!(model.run.player.is_playing(), plays, "{controls}");
    }
}

#[test]
fn the_browsers_back_button_closes_the_settings_and_the_lab_goes_on() {
    let mut model = opened(Lab::Raft);
    trail::follow(&mut model, false);
    act(&mut model, [Action::Page(Page::Dialog(Dialog::Settings(Pane::Search)))]);
    trail::follow(&mut model, false);
    assert!(model.dialog.is_some() && !model.run.player.is_playing());
    let state = model.trail.beneath[0].text();
    act(&mut model, [Action::Open(Open::Visit(state, "lab=raft".to_owned()))]);
    assert!(model.dialog.is_none() && model.run.player.is_playing());
}

#[test]
fn a_key_that_begins_a_new_run_keeps_the_bug_hunt() {
    let mut model = opened(Lab::Generals);
    act(&mut model, [Action::Quiz(quiz::Action::Drawn(1))]);
    assert!(model.per_run.quiz.is_some());
    press(&mut model, "last");
    assert!(model.per_run.quiz.is_some());
}

mod long {
    use super::*;

    #[test]
    fn keys_in_any_order_get_a_result_and_fail_no_check() {
        let mut faults = Vec::new();
        for (lab, seed) in labs().flat_map(|lab| seeds(2, 12).map(move |seed| (lab, seed))) {
            let (mut model, mut random, mut told) = (opened(lab), Random::new(seed), String::new());
            model.run.player.set_speed(Speed::near(1.0));
            for _ in 0..8 {
                let usable: Vec<_> =
                    keys(&model).into_iter().filter(|it| it.action.is_ok()).collect();
                let key = random.pick(&usable);
                press(&mut model, key.name);
                model.run.refresh();
                told += &format!("\n  {}: {}", key.label, headline(&model));
                let is_open = model.run.last_move.is_some() && !has_result(&model);
                let has_failed = model.run.first_failure(Language::ENGLISH).is_some();
                if is_open || has_failed || model.notice.is_some() {
                    faults.push(format!("{lab:?}, seed {seed}, {:?}:{told}", model.notice));
                    break;
                }
                idle(&mut model, random.pick(&[0, 200_000, 1_000_000]));
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}
