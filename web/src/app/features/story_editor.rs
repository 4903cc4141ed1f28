//! Writing on the page: what it asks for, done.

use std::mem::take;

use lockstep_core::lab::Choice;
use lockstep_core::scenario::{Cursor, Scenario};
use lockstep_core::sim::run::Goal;

use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::{open, say};
use crate::player::playback::update as playback;
use crate::screens::story;
use crate::screens::story_editor;
use crate::screens::story_editor::{Action, Request, SENTENCE_FIELD, Stage};
use crate::shared::run::{Origin, Selection};

/// Something about what is written.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let language = model.preferences.language;
    let asked = story_editor::update::update(&mut model.author, &mut model.run, language, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Tell => {
            story::update::tell_here(&mut model.story, &mut model.run);
            (model.dialog, model.notice) = (None, None);
        }
        Request::Focus => return vec![Effect::Focus(SENTENCE_FIELD)],
        Request::Open(scenario) => {
            let mut effects = open::install(model, &scenario, Origin::Own);
            effects.extend(update(model, Action::Write(true)));
            return effects;
        }
        Request::MakeExercise(set_up) => return super::exercise_editor::begin(model, &set_up),
        Request::Replace(scenario) => return replace(model, &scenario),
    }
    Vec::new()
}

/// Makes `choice` a part of the story that is being written.
pub(crate) fn inject(model: &mut Model, choice: Choice) -> Vec<Effect> {
    match story_editor::update::inject(&mut model.author, &model.run, choice) {
        Ok(scenario) => replace(model, &scenario),
        Err(problem) => say(model, Notice::CannotShare(problem)),
    }
}

/// Replaces the run of the story that is being written. The form and a selected node stay.
fn replace(model: &mut Model, scenario: &Scenario) -> Vec<Effect> {
    let (author, name) = (take(&mut model.author), take(&mut model.saved.name));
    let node = model.run.selection.filter(|selection| matches!(selection, Selection::Node(_)));
    let effects = open::install(model, scenario, Origin::Own);
    (model.author, model.saved.name, model.run.selection) = (author, name, node);
    // It is still the same story, so it keeps its entry in the browser's history.
    (model.trail.opened, model.trail.is_behind) = (None, true);
    while model.run.session.is_travelling() {
        playback::travel(&mut model.run);
    }
    if !model.author.hides_answers() {
        story_editor::update::look_ahead(&mut model.run);
    }
    effects
}

/// What somebody shares who has just written it begins with its first sentence, wherever they are.
pub(crate) fn from_its_beginning(model: &Model, scenario: Scenario) -> Scenario {
    let branch = model.run.session.current_branch();
    let first = model.run.told_on(branch).first().map(|note| note.at);
    let Some(first) = first.filter(|_| model.author.stage != Stage::Closed) else {
        return scenario;
    };
    let mut session = model.run.session.clone();
    session.go(Goal::Moment(first));
    let cursor = Some(Cursor { branch, at: session.moment() });
    Scenario { cursor, digest: Some(session.digest()), ..scenario }
}
