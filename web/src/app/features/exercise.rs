//! The student's page: opening an exercise, keeping its run up to date, and its requests.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::{Cursor, Scenario};
use lockstep_core::sim::time::Moment;

use crate::app::action::{Action as Any, Open};
use crate::app::effect::{Effect, Slot};
use crate::app::model::{Model, Notice};
use crate::app::parts::{Part, is_here};
use crate::app::update;
use crate::screens::exercise::{self, Action, Request, Solving};
use crate::screens::list;
use crate::screens::screen::Screen;
use crate::tools::quiz;

/// Opens the student's page if the scenario is an exercise. `before` is the last run's exercise.
pub(crate) fn open(model: &mut Model, scenario: &Scenario, before: Option<&Solving>) {
    // A lecturer's draft has opened in the editor, and an embedded page shows only the run.
    let is_elsewhere = model.per_run.exercise_editor.is_some() || model.run.window.embed.is_some();
    if before.is_some() {
        model.run.window.wants_whole = false;
    }
    if scenario.exercise.is_none() || is_elsewhere {
        return;
    }
    match Solving::open(scenario, before.map_or("", Solving::student)) {
        Ok(solving) => {
            (model.per_run.exercise, model.story) = (Some(Box::new(solving)), None);
            // A task can be about any part of the picture.
            model.run.window.wants_whole = true;
            replay(model, scenario.cursor.map_or(Moment::START, |cursor| cursor.at));
        }
        Err(problem) => model.notice = Some(Notice::BadLink(problem)),
    }
}

/// Applies an action of the student.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let Some(solving) = &mut model.per_run.exercise else { return Vec::new() };
    let requests = exercise::update::update(solving, &mut model.run, action);
    requests.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// Sends an action to [`update()`], which is in a chunk that may still be loading.
pub(crate) fn send(model: &mut Model, action: Action) -> Vec<Effect> {
    update::update(model, Any::Exercise(action))
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let effect = match request {
        Request::Replay(cursor) => return replay(model, cursor),
        Request::UseNumber => return super::list::take_number(model),
        Request::Next => return super::list::update(model, list::Action::Next),
        Request::Solved(name) => model.find.progress.solve(name).map(Effect::RememberProgress),
        Request::Store(name, text) => Some(Effect::Store(Slot::Attempts(name), text)),
        Request::Share(link) => Some(Effect::ShareLink(link)),
        Request::Focus(id) => Some(Effect::Focus(id)),
    };
    Vec::from_iter(effect)
}

/// Judges a hand-in that was opened, and asks for the stored attempts when they are due, after
/// every action.
pub(crate) fn keep_work(model: &mut Model) -> Option<Effect> {
    let solving = model.per_run.exercise.as_mut()?;
    if is_here(Part::Judge) {
        solving.judge_received();
    }
    solving.take_due_record().map(|name| Effect::Recall(Slot::Attempts(name)))
}

/// Shows the attempt's run at a moment.
fn replay(model: &mut Model, at: Moment) -> Vec<Effect> {
    let Some(solving) = &model.per_run.exercise else { return Vec::new() };
    let script = Scenario { cursor: Some(Cursor { branch: 0, at }), ..solving.scenario() };
    super::script::reopen(model, &script)
}

/// Starts the search for a planted bug in `lab`.
pub(crate) fn find_bug(model: &mut Model, lab: Lab) -> Vec<Effect> {
    let mut effects = super::story::visit_laboratory(model);
    for action in [Any::Open(Open::FirstRun(lab)), Any::Quiz(quiz::Action::Begin)] {
        effects.extend(update::update(model, action));
    }
    effects
}

/// Returns to the student's page once no list covers it, and ticks a planted bug that was found.
pub(crate) fn keep_up(model: &mut Model) -> Option<Effect> {
    if model.screen == Screen::Exercise {
        model.story = None;
    }
    model.per_run.quiz.as_ref().filter(|quiz| quiz.end == Some(quiz::End::Found))?;
    let name = exercise::list::bug_hunt(model.run.scene.lab);
    model.find.progress.solve(&name).map(Effect::RememberProgress)
}
