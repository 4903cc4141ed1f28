//! The exercise editor on the page: it opens and closes here, and its draft becomes the run.

use std::mem::take;

use lockstep_core::lab::{Choice, Lab, LabConfig, Timed};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::time::Moment;

use crate::app::action::Page;
use crate::app::effect::Effect;
use crate::app::features::saved;
use crate::app::model::Model;
use crate::app::update::open::{decoded, install};
use crate::app::update::page::page;
use crate::labs::first_run;
use crate::player::playback::update as playback;
use crate::screens::exercise_editor::{Action, Draft, Editor, Request, update as editor};
use crate::screens::marking;
use crate::screens::story_editor::update::look_ahead;
use crate::shared::run::{Origin, Selection};
use crate::shared::worker::Errand;

/// Returns the editor if the page shows it. It waits behind a story that is told.
pub(crate) fn shown(model: &Model) -> Option<&Editor> {
    model.exercise_editor.as_deref().filter(|_| model.story.is_none())
}

/// Applies an action of the editor.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    match (action, &mut model.exercise_editor) {
        (Action::Begin, _) => {
            let set_up = model.run.session.choices().to_vec();
            begin(model, &set_up)
        }
        (Action::MakeOwn, _) => begin_in(model, model.run.scene.lab),
        (Action::Close, Some(open)) => {
            let run = open.draft.run(model.run.session.moment());
            install(model, &run, Origin::Own)
        }
        (action, Some(open)) => {
            let request = editor::update(open, model.preferences.language, action);
            request.map(|request| carry_out(model, request)).unwrap_or_default()
        }
        (_, None) => Vec::new(),
    }
}

/// Opens the editor on the run that is shown. Its choices in `set_up` are no moves, unless they
/// were made by hand.
pub(crate) fn begin(model: &mut Model, set_up: &[Timed]) -> Vec<Effect> {
    let draft = Draft::new(&model.run.session, model.run.until_us, set_up);
    open(model, draft, model.run.session.moment())
}

/// Opens the editor on an empty run of a lab. Its first story shows the lab's scale of time.
pub(crate) fn begin_in(model: &mut Model, lab: Lab) -> Vec<Effect> {
    let empty = Scenario { config: LabConfig::usual(lab), ..Scenario::default() };
    let until_us = empty.until_us.min(first_run(lab).0.until_us);
    begin_with(model, &Scenario { until_us, ..empty })
}

/// Opens the editor on a new run, whose choices are the set-up.
pub(crate) fn begin_with(model: &mut Model, scenario: &Scenario) -> Vec<Effect> {
    let session = scenario.open();
    open(model, Draft::new(&session, scenario.until_us, session.choices()), Moment::START)
}

/// Opens a draft as a new entry of the browser's history, so that Back leads to the run before.
fn open(model: &mut Model, draft: Draft, at: Moment) -> Vec<Effect> {
    let mut effects = page(model, Page::Projector(false));
    (model.story, model.metrics.is_open) = (None, false);
    effects.extend(install(model, &draft.saved(at), Origin::Own));
    model.exercise_editor = Some(Box::new(Editor::new(draft)));
    arrive(model);
    effects
}

/// Opens the editor if a scenario that is being installed is a draft, and else closes it.
pub(crate) fn restore(model: &mut Model, scenario: &Scenario) {
    model.exercise_editor = Editor::of(scenario).filter(|_| model.run.window.embed.is_none());
    if model.exercise_editor.is_some() {
        model.story = None;
    }
}

/// Adds a choice at the cursor to the solution. Unlike in the laboratory, no branch grows.
pub(crate) fn add_move(model: &mut Model, choice: Choice) -> Vec<Effect> {
    let at = model.run.session.moment();
    if let Some(open) = &mut model.exercise_editor {
        editor::add_move(open, at, choice);
    }
    replay(model, Moment { taken: at.taken.saturating_add(1), ..at })
}

/// Requests the result that the editor's open step lacks.
pub(crate) fn keep_up(model: &mut Model) -> Vec<Effect> {
    let request = model.exercise_editor.as_deref_mut().and_then(editor::keep_up);
    request.map(|request| carry_out(model, request)).unwrap_or_default()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let language = model.preferences.language;
    vec![match request {
        Request::Replay => return replay(model, model.run.session.moment()),
        Request::Open(link) => return decoded(model, &link, Origin::Link),
        Request::Mark(link) => return super::marking::update(model, marking::Action::Open(link)),
        Request::Focus(id) => Effect::Focus(id),
        Request::Ask(job, link) => Effect::Ask(Errand::Exercise(job, link), language),
        Request::Copy(link) => Effect::Copy(format!("{}#{link}", model.saved.address)),
        Request::Save(name, link) => {
            Effect::Ask(Errand::Write { name: name.to_owned(), link }, language)
        }
    }]
}

/// Shows the draft's run at a moment. The tool in hand, a selected node and playing all stay.
fn replay(model: &mut Model, at: Moment) -> Vec<Effect> {
    let Some(open) = model.exercise_editor.take() else { return Vec::new() };
    let node = model.run.selection.filter(|selection| matches!(selection, Selection::Node(_)));
    let kept = (take(&mut model.interventions), model.run.player.clone(), model.run.focus.line);
    let layer = model.scenario().layer;
    let run = Scenario { layer, ..open.draft.run(at) };
    let effects = install(model, &run, Origin::Own);
    saved::restore_view(model, &run);
    (model.exercise_editor, model.run.selection, model.notice) = (Some(open), node, None);
    (model.interventions, model.run.player, model.run.focus.line) = kept;
    // It is still the same draft, so it keeps its entry in the browser's history.
    (model.trail.opened, model.trail.is_behind) = (None, true);
    arrive(model);
    effects
}

/// Goes to the cursor at once, and fills the timeline up to the end of the run.
fn arrive(model: &mut Model) {
    while model.run.session.is_travelling() {
        playback::travel(&mut model.run);
    }
    look_ahead(&mut model.run);
}
