//! The story editor on the page: its requests.

use lockstep_core::lab::Choice;
use lockstep_core::scenario::{Cursor, Scenario};
use lockstep_core::sim::run::Goal;

use crate::app::effect::Effect;
use crate::app::features::script::reopen;
use crate::app::features::steps;
use crate::app::model::{Model, Notice};
use crate::app::update::{open, say};
use crate::labs::picture_choice;
use crate::screens::story;
use crate::screens::story_editor;
use crate::screens::story_editor::{Action, Request, SENTENCE_FIELD, Stage};
use crate::shared::run::Origin;

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    if action == Action::Write(true) && steps::story::ask_for(model) {
        return Vec::new();
    }
    apply(model, action)
}

/// Opens the editor with a story that was made of the run's steps, or with the run itself if that
/// story exceeds a limit.
pub(crate) fn begin_with(model: &mut Model, story: Scenario) -> Vec<Effect> {
    match story.check() {
        Ok(()) => carry_out(model, Request::Open(Box::new(story))),
        Err(_) => apply(model, Action::Write(true)),
    }
}

fn apply(model: &mut Model, action: Action) -> Vec<Effect> {
    model.per_run.drafting.is_kept = false;
    let language = model.preferences.language;
    let asked =
        story_editor::update::update(&mut model.per_run.author, &mut model.run, language, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Tell => {
            // The author goes on with the laboratory's picture.
            let seen = model.story.is_none().then(|| picture_choice::seen(&model.run));
            story::update::tell_here(&mut model.story, &mut model.run);
            if let Some(seen) = seen {
                picture_choice::choose(&mut model.run, &seen);
            }
            (model.dialog, model.notice) = (None, None);
        }
        Request::Focus => return vec![Effect::Focus(SENTENCE_FIELD)],
        Request::Open(scenario) => {
            let mut effects = open::install(model, &scenario, Origin::Own);
            effects.extend(update(model, Action::Write(true)));
            return effects;
        }
        Request::MakeExercise(set_up) => return super::exercise_editor::begin(model, &set_up),
        Request::Replace(scenario) => return reopen(model, &scenario),
    }
    Vec::new()
}

/// Applies an action on the stage. If an author chooses another picture with it, the note at the
/// cursor stores that.
pub(crate) fn keep_picture(
    model: &mut Model,
    act: impl FnOnce(&mut Model) -> Vec<Effect>,
) -> Vec<Effect> {
    let before = model.per_run.author.writes().then(|| picture_choice::seen(&model.run));
    let mut effects = act(model);
    if model.per_run.author.writes()
        && before.is_some_and(|it| it != picture_choice::seen(&model.run))
    {
        effects.extend(update(model, Action::KeepPicture));
    }
    effects
}

/// Makes `choice` a part of the story that is being written.
pub(crate) fn inject(model: &mut Model, choice: Choice, is_first: bool) -> Vec<Effect> {
    match story_editor::update::inject(&mut model.per_run.author, &model.run, choice, is_first) {
        Ok(scenario) => reopen(model, &scenario),
        Err(problem) => say(model, Notice::CannotShare(problem)),
    }
}

/// Moves the cursor of an author's link to the story's first sentence.
pub(crate) fn from_its_beginning(model: &Model, scenario: Scenario) -> Scenario {
    let branch = model.run.session.current_branch();
    let first = model.run.told_on(branch).first().map(|note| note.at);
    let Some(first) = first.filter(|_| model.per_run.author.stage != Stage::Closed) else {
        return scenario;
    };
    let mut session = model.run.session.clone();
    session.go(Goal::Moment(first));
    let cursor = Some(Cursor { branch, at: session.moment() });
    Scenario { cursor, digest: Some(session.digest()), screen: None, ..scenario }
}
