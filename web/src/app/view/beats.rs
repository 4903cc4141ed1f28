//! The beats on a screen of a run: their strip, and the line of the one that plays.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::player::beats;
use crate::screens::story::Telling;
use crate::shared::geometry::Form;
use crate::shared::run::beats::{Beats, words};
use crate::shared::run::embed::{Control, shows};
use crate::shared::words::Language;

/// Returns the beats that the screen may tell. They could answer a question.
fn told(model: &Model) -> Option<&Beats> {
    let run = &model.run;
    let asks = |telling: &Telling| telling.asked(run).is_some();
    let is_asking = run.player.way().is_none() && model.story.as_ref().is_some_and(asks);
    run.beats().filter(|_| !is_asking && !run.window.prints)
}

/// Draws the strip, or nothing if there are no beats.
pub(crate) fn strip(model: &Model, page: &Context) -> Html {
    let beats = told(model).filter(|_| shows(model.run.window.embed, Control::Play));
    let beats = beats.filter(|it| !(it.list.is_empty() && model.run.window.reduced_motion));
    let page = page.of(Action::Beats);
    beats.map(|it| beats::strip(&model.run, it, room_px(model), &page)).unwrap_or_default()
}

/// Estimates the width that the chips have: that of the picture, less what stands beside them.
fn room_px(model: &Model) -> f64 {
    let window = &model.run.window;
    let is_narrow = window.form == Form::Narrow;
    let width_px = window.stage_px.map_or(if is_narrow { 360 } else { 1_248 }, |[width, _]| width);
    let beside_px = match (is_narrow, model.story.is_some()) {
        (true, _) => 52,
        (false, true) if window.is_figure() => 140,
        (false, true) => 330,
        (false, false) => 640,
    };
    f64::from(width_px.saturating_sub(beside_px))
}

/// Returns the line of the current beat, unless the run has reached the result.
pub(crate) fn line(model: &Model, language: Language) -> Option<String> {
    let now = model.run.session.moment();
    let beats = told(model).filter(|beats| beats.go_on_at(now))?;
    Some(words::line(language, &model.run, &beats.list[beats.current(now)?]))
}
