//! Helpers for tests that play in a lab as a visitor does.

use lockstep_core::lab::Lab;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, page};
use crate::labs::play::{self, Key};
use crate::labs::report::Report;
use crate::shared::run::speed::Speed;

/// Opens an address, with a new visitor's preferences.
pub(crate) fn visited(fragment: &str) -> Model {
    let mut model = page();
    model.preferences.autoplay = true;
    play(&mut model, Action::Open(Open::Visit(None, fragment.to_owned())));
    model
}

/// Opens a lab at its address.
pub(crate) fn opened(lab: Lab) -> Model {
    visited(&play::address(lab))
}

pub(crate) fn keys(model: &Model) -> Vec<Key> {
    play::keys(&model.run, model.preferences.language)
}

pub(crate) fn headline(model: &Model) -> String {
    Report::of(&model.run, model.preferences.language).sentence().headline
}

/// Taps a key, and watches its move up to the result.
#[track_caller]
pub(crate) fn press(model: &mut Model, name: &str) {
    match keys(model).into_iter().find(|key| key.name == name).map(|key| key.action) {
        Some(Ok(action)) => play(model, action),
        other => panic!("the key {name} does not apply: {other:?}, at: {}", headline(model)),
    }
}

/// Applies an action, and watches its move up to the result.
pub(crate) fn play(model: &mut Model, action: impl Into<Action>) {
    act(model, [action.into()]);
    while model.run.player.plays_move() || model.run.session.is_travelling() {
        frame(model);
    }
}

/// Lets a living run go on for at least `time_us`, or until it waits.
pub(crate) fn idle(model: &mut Model, time_us: u64) {
    let until_us = model.run.session.moment().time_us + time_us;
    let speed = model.run.player.speed();
    model.run.player.set_speed(Speed::near(1.0));
    while model.run.player.is_playing() && model.run.session.moment().time_us < until_us {
        frame(model);
    }
    model.run.player.set_speed(speed);
    model.run.refresh();
}

/// Taps keys in a new run, and checks that each headline begins as given and outlasts a wait.
#[track_caller]
pub(crate) fn assert_lesson(lab: Lab, taps: &[(&str, &str)]) {
    let mut model = opened(lab);
    for (key, expected) in taps {
        press(&mut model, key);
        let answer = headline(&model);
        assert!(answer.starts_with(expected), "{key}: {answer}");
        idle(&mut model, 3_000_000);
        assert_eq!((headline(&model), &model.notice), (answer, &None));
    }
}

pub(crate) fn frame(model: &mut Model) {
    let now_ms = model.run.player.last_frame_ms().unwrap_or(model.run.player.drawn_ms()) + 100.0;
    act(model, [Action::Frame(now_ms)]);
}
