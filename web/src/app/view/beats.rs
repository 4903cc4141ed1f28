//! The beats on a screen of a run: their strip, and the line of the one that plays.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::player::beats;
use crate::screens::story::Telling;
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
    beats.map(|it| beats::strip(&model.run, it, &page.of(Action::Beats))).unwrap_or_default()
}

/// Returns the line of the current beat, unless the run has reached the result.
pub(crate) fn line(model: &Model, language: Language) -> Option<String> {
    let now = model.run.session.moment();
    let beats = told(model).filter(|beats| beats.go_on_at(now))?;
    Some(words::line(language, &model.run, &beats.list[beats.current(now)?]))
}
