//! Tests of the laboratory's frame: its bars, keys, stepper, checks and playback.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::story;

use crate::app::action::{Action, Open, Page, Window};
use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::driver::{
    address, apply, assert_says, click, count, file_at, go_to, laboratory, press_keys, show, words,
};
use crate::app::update::playground::{frame, idle, keys, opened, play, press};
use crate::app::update::tests::{act, page, seek};
use crate::app::view::rendered::{Rendered, offered_actions};
use crate::player::interventions::Action::Refuse;
use crate::shared::geometry::Form;
use crate::shared::geometry::stepper::Counted;
use crate::shared::run::embed::Embed;
use crate::shared::run::speed::Speed;
use crate::shared::run::{Play, Reason, Replay};
use crate::tools::inspect::Tab;
use crate::tools::settings::Action::Step;
use crate::tools::{by_hand, quiz};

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
    for lab in [Lab::Locks, Lab::Commit, Lab::Broadcast] {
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
    assert!(!model.store.save(&mut crate::store::storage::InMemory::default()).has_stored_work);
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
            assert_eq!(
                (shown, model.run.player.is_playing()),
                (servers.to_string(), true),
                "{lab:?}"
            );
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

#[test]
fn play_runs_until_pause_and_the_page_names_the_leader() {
    let mut model = laboratory();
    model.run.window.reduced_motion = false;
    assert!(offered_actions(&model, || "").contains(&Action::Play(Play::Toggle)));
    act(&mut model, [Action::Play(Play::Toggle)]);
    assert_eq!(count(&model, ".play[aria-label=Pause]"), 1);
    idle(&mut model, 300_000);
    click(&mut model, Action::Play(Play::Toggle));
    assert!(!model.run.player.is_playing());
    assert_says(&model, "#headline", "Term 1 · n5 leads");
    assert_eq!(words(&model, ".server.leader[data-node=n5] .role"), "leader");
}

#[test]
fn a_planted_bug_is_named_and_the_checks_show_failures_and_a_count() {
    let mut model = laboratory();
    assert_eq!((count(&model, ".planted"), count(&model, ".checks li")), (0, 0));
    apply(&mut model, Action::Open(Open::Story(story!("old-term-counted"))));
    assert_says(&model, ".planted", "Planted bug");
    let end_us = model.run.until_us;
    go_to(&mut model, end_us);
    assert!(count(&model, ".checks li") > 0 && count(&model, ".check-count") == 1);
    assert!(!words(&model, ".check-count").contains("No check has found"));
    apply(&mut model, Action::Quiz(quiz::Action::Drawn(0)));
    assert_eq!(count(&model, ".planted"), 0, "a bug hunt names no bug");
}

#[test]
fn a_failed_check_stands_first_and_names_its_message() {
    let mut model = address("story=queue-bug-extends-once&step=4");
    click(&mut model, Action::Page(Page::Laboratory));
    show(&mut model, Tab::Checks);
    let first = Rendered::of(&model).texts(".reports > li").remove(0);
    assert!(first.contains("Timeouts are extended"), "{first}");
    assert!(first.contains("n1, c1 and c2, message 1"), "{first}");
}

#[test]
fn the_clients_history_is_judged_as_it_grows_and_not_again_on_the_way_back() {
    let mut model = laboratory();
    apply(&mut model, Action::Open(Open::Story(story!("leader-crash"))));
    go_to(&mut model, 2_000_000);
    show(&mut model, Tab::Checks);
    assert_says(&model, ".reports .holds", "Linearizability");
    show(&mut model, Tab::Clients);
    let assert_judged = |model: &Model| {
        let completed = model.run.session.completed_operations();
        assert_says(model, ".finding", &format!("Linearizable: {completed} operations"));
        completed
    };
    let before = assert_judged(&model);
    assert!(before > 20 && count(&model, ".operation-bar.ok") > 5);
    seek(&mut model, 500_000);
    assert!(!model.run.watch.is_pending());
    assert_says(&model, ".finding", "Linearizable");
    go_to(&mut model, 4_000_000);
    assert!(assert_judged(&model) > before);
    assert!(count(&model, ".operations .unknown") > 0, "the leader crashed during some");
}

#[test]
fn a_screen_reader_hears_what_happens_but_not_at_a_speed_that_nobody_can_follow() {
    let mut model = laboratory();
    let start = |speed| [Play::Speed(Speed::near(speed)), Play::Start].map(Action::Play);
    act(&mut model, start(0.2));
    while !model.speech.text.contains("1 entry committed") {
        assert!(model.run.player.is_playing(), "{}", model.speech.text);
        frame(&mut model);
    }
    assert_says(&model, ".spoken", "1 entry committed");
    act(&mut model, [Action::Play(Play::Stop)]);
    press_keys(&mut model, "1 k");
    assert_says(&model, ".spoken", "n1");

    let long = "{ lockstep: 1, lab: 'raft', until: '3000s', config: { load: { every: '50ms' } } }";
    let mut model = file_at(long, 0);
    let opening = words(&model, ".spoken");
    assert!(opening.starts_with("Term 0"), "{opening}");
    act(&mut model, start(100.0));
    while model.run.session.moment().time_us < 20_000_000 {
        frame(&mut model);
        assert_eq!(model.speech.text, opening);
    }
    act(&mut model, [Action::Play(Play::Stop)]);
    assert_says(&model, ".spoken", "leads");
}

#[test]
fn at_a_hundred_times_real_time_a_frame_takes_a_bounded_number_of_steps() {
    let file = "{ lockstep: 1, lab: 'raft', seed: 5, until: '600s',
        config: { servers: 9, clients: 4, load: { every: '50ms' } } }";
    let mut model = file_at(file, 0);
    model.run.window.reduced_motion = false;
    act(&mut model, [Play::Speed(Speed::near(100.0)), Play::Start].map(Action::Play));
    for _ in 0..5 {
        let before = model.run.session.steps();
        frame(&mut model);
        assert!(model.run.session.steps() - before <= 20_000);
    }
    // Each of these frames stands for 10 s of the run, which are too many steps.
    let time_us = model.run.session.moment().time_us;
    assert!((1_000_000..40_000_000).contains(&time_us), "{time_us}");
}
