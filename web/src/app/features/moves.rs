//! Undo, redo and the marks of moves on the page. The editors and exercises keep their own moves.

use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::screens::exercise;
use crate::screens::story_editor;
use crate::shared::run::Reason;
use crate::tools::moves::{self, Action, Request};

/// Applies an input to the user's moves.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    if model.find.shown.is_some() {
        return Vec::new();
    }
    if features::interventions::is_scripting(model) {
        return match action {
            Action::Undo if model.exercise.is_some() => {
                features::exercise::send(model, exercise::Action::Undo)
            }
            Action::Undo if model.author.writes() => {
                features::story_editor::update(model, story_editor::Action::Undo)
            }
            _ => Vec::new(),
        };
    }
    if model.run.session.is_travelling() {
        return say(model, Notice::CannotDo(Reason::Travelling));
    }
    if matches!(action, Action::Undo | Action::Redo) {
        model.interventions.node_menu = None;
        model.notice.take_if(|it| {
            matches!(it, Notice::Branched | Notice::Ignored(_) | Notice::CannotDo(_))
        });
    }
    let done = moves::update::update(&mut model.moves, &mut model.run, action);
    if let Some(telling) = model.story.as_mut().filter(|_| done.is_ok()) {
        telling.way = None;
    }
    match done {
        Ok(Some(Request::SayLeftOut(count))) => return say(model, Notice::LeftOut(count)),
        Ok(Some(Request::BranchRemoved)) => model.branches.compared = None,
        Ok(None) => {}
        Err(reason) => return say(model, Notice::CannotDo(reason)),
    }
    Vec::new()
}
