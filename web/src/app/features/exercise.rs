//! The student's page: opening an exercise, keeping its run up to date, and its requests.

use lockstep_core::analysis::goal::MAX_JUDGED_STEPS;
use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::app::action::{Action as Any, Open, Page};
use crate::app::effect::{Effect, Slot};
use crate::app::model::{Model, Notice};
use crate::app::parts::{Part, is_here};
use crate::app::update;
use crate::player::interventions;
use crate::player::playback::update as playback;
use crate::screens::exercise::{self, Action, Request, Solving};
use crate::screens::list;
use crate::shared::run::history::Watch;
use crate::shared::run::{Replay, Selection};
use crate::tools::quiz;

/// Opens the student's page if the scenario is an exercise, and closes it otherwise.
pub(crate) fn open(model: &mut Model, scenario: &Scenario) {
    let before = model.exercise.take();
    // A lecturer's draft has opened in the editor, and an embedded page shows only the run.
    let is_elsewhere = model.exercise_editor.is_some() || model.run.window.embed.is_some();
    if before.is_some() {
        model.run.window.wants_whole = false;
    }
    if scenario.exercise.is_none() || is_elsewhere {
        return;
    }
    match Solving::open(scenario, before.as_ref().map_or("", |before| before.student())) {
        Ok(solving) => {
            (model.exercise, model.story) = (Some(Box::new(solving)), None);
            // A task can be about any part of the picture.
            model.run.window.wants_whole = true;
            replay(model, scenario.cursor.map_or(Moment::START, |cursor| cursor.at));
        }
        Err(problem) => model.notice = Some(Notice::BadLink(problem)),
    }
}

/// Applies an action of the student.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let Some(solving) = &mut model.exercise else { return Vec::new() };
    let requests = exercise::update::update(solving, &mut model.run, action);
    requests.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// Sends an action to [`update()`], which is in a chunk that may still be loading.
pub(crate) fn send(model: &mut Model, action: Action) -> Vec<Effect> {
    update::update(model, Any::Exercise(action))
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let effect = match request {
        Request::Replay(cursor) => {
            replay(model, cursor);
            None
        }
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
    let solving = model.exercise.as_mut()?;
    if is_here(Part::Judge) {
        solving.judge_received();
    }
    solving.take_due_record().map(|name| Effect::Recall(Slot::Attempts(name)))
}

/// Opens the attempt's run, simulates all of it for the timeline, and sets out for `cursor`.
fn replay(model: &mut Model, cursor: Moment) {
    let Some(scenario) = model.exercise.as_ref().map(|solving| solving.scenario()) else { return };
    let run = &mut model.run;
    (run.session, run.until_us) = (scenario.open(), scenario.until_us);
    (run.player.playing, run.replay, run.selection) = (false, Replay::Unclaimed, None);
    run.watch = Watch::default();
    crate::player::map::update::forget_write(run);
    run.session.seek(Goal::Moment(Moment::after(run.until_us)));
    run.session.work(MAX_JUDGED_STEPS);
    run.draw(true);
    playback::set_out(run, Goal::Moment(cursor));
    model.timeline = model.timeline.cleared();
    model.trail.is_behind = true;
}

/// Handles an action that means something else on the student's page, or nothing: there, only the
/// allowed moves change the run. Returns `None` for any other action.
pub(crate) fn intercept(model: &mut Model, action: &Any) -> Option<Vec<Effect>> {
    let solving = model.exercise.as_ref().filter(|_| model.find.shown.is_none())?;
    match action {
        Any::Touch(node) if solving.has_form() => Some(send(model, Action::Pick(*node))),
        Any::Copied { link, copied } => Some(send(model, Action::Copied(link.clone(), *copied))),
        Any::Interventions(interventions::Action::Deliver(message)) => {
            Some(send(model, Action::Make(Choice::Deliver(*message))))
        }
        Any::Interventions(interventions::Action::Menu(message)) => {
            model.run.player.playing = false;
            Some(update::select(model, Some(Selection::Message(*message))))
        }
        Any::Interventions(interventions::Action::Press(_)) if !solving.has_form() => {
            model.interventions.node_menu = None;
            Some(Vec::new())
        }
        Any::Page(Page::Escape) if model.dialog.is_none() => {
            model.exercise.as_mut()?.close_form().then(Vec::new)
        }
        Any::Page(Page::Projector(true) | Page::ToggleProjector | Page::Dialog(_))
        | Any::Interventions(_)
        | Any::Share
        | Any::Branches(_)
        | Any::Search(_)
        | Any::Metrics(_)
        | Any::Futures(_)
        | Any::Author(_)
        | Any::Film(_) => Some(Vec::new()),
        _ => None,
    }
}

/// Starts the search for a planted bug in `lab`.
pub(crate) fn find_bug(model: &mut Model, lab: Lab) -> Vec<Effect> {
    let mut effects = super::story::visit_laboratory(model);
    for action in [Any::Open(Open::Lab(lab)), Any::Quiz(quiz::Action::Begin)] {
        effects.extend(update::update(model, action));
    }
    effects
}

/// Returns to the student's page once no list covers it, and ticks a planted bug that was found.
pub(crate) fn keep_up(model: &mut Model) -> Option<Effect> {
    if model.exercise.is_some() && model.find.shown.is_none() {
        model.story = None;
    }
    model.quiz.as_ref().filter(|quiz| quiz.end == Some(quiz::End::Found))?;
    let name = exercise::list::bug_hunt(model.run.scene.lab);
    model.find.progress.solve(&name).map(Effect::RememberProgress)
}
