//! Practice on the page: its requests, and the run of its current question.

use lockstep_core::scenario::gallery::ShortLink;

use crate::app::effect::{Effect, Slot};
use crate::app::features;
use crate::app::model::Model;
use crate::app::parts::{Part, is_here, lazy_ui};
use crate::app::update::{arrival, open};
use crate::player::playback::update as playback;
use crate::screens::practice::{self, Action, Practice, Request, Stage};
use crate::screens::screen::Screen;
use crate::shared::run::Origin;

/// Applies an action of practice.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let Some(practice) = &mut model.practice else { return Vec::new() };
    let requests = practice::update::update(practice, &mut model.find.progress, action);
    requests.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Draw(selection) => vec![Effect::DrawRound(selection)],
        Request::Remember(record) => vec![Effect::RememberProgress(record)],
        Request::Store(text) => vec![Effect::Store(Slot::Round, text)],
        Request::Focus(id) => vec![Effect::Focus(id)],
        Request::Watch(link) => watch(model, link),
    }
}

/// Tells a story at a step, and plays the way there. Its lab was loaded to ask the question.
fn watch(model: &mut Model, link: ShortLink) -> Vec<Effect> {
    let mut effects = open::tell(model, link);
    while model.run.session.is_travelling() {
        playback::travel(&mut model.run);
    }
    if !model.run.window.reduced_motion {
        features::beats::keep_up(model);
        effects.extend(features::beats::update(model, features::beats::Action::Again));
    }
    effects
}

/// Opens the run of the current question once its lab has loaded, after every action.
pub(crate) fn keep_up(model: &mut Model) -> Vec<Effect> {
    if model.screen != Screen::Practice {
        if let Some(practice) = &mut model.practice {
            practice.watched.take_if(|story| model.run.origin != Origin::Gallery(*story));
        }
        return Vec::new();
    }
    let mut effects =
        Vec::from_iter(model.practice.is_none().then_some(Effect::Recall(Slot::Round)));
    let new = || Practice::new(lazy_ui().map_or(&[], |lazy_ui| lazy_ui.practised()));
    let mut practice = model.practice.take().unwrap_or_else(|| Box::new(new()));
    if let Some(link) = practice.awaited() {
        let part = Part::Lab(link.story.section().lab());
        if is_here(part) {
            let Model { run, story, .. } =
                features::catalogue::told_at(model, link, model.run.window);
            practice.stage = story.map(|telling| Stage { run, telling });
        } else if model.arrivals.missed.is_none() {
            effects.extend(arrival::fetch(model, part));
        }
    }
    if let Some(stage) = &mut practice.stage {
        practice::update::arrange(stage, model.run.window);
    }
    model.practice = Some(practice);
    effects
}
