//! Saved runs on the page: their requests.

use lockstep_core::scenario::Scenario;

use crate::app::effect::Effect;
use crate::app::features::steps::what_if::Source;
use crate::app::features::{drafts, steps, timeline};
use crate::app::model::{Dialog, Model, Notice};
use crate::app::update::{linkable, open, say, share};
use crate::labs;
use crate::player::timeline::picture;
use crate::screens::story_editor::Answers;
use crate::tools::saved;
use crate::tools::saved::{Action, Memory, Request, Said, export, received};

/// The first engine whose links carry the run before a change.
const FIRST_ENGINE_WITH_BEFORE: u32 = 8;

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let here = model.trail.here.as_ref();
    let asked = saved::update::update(&mut model.saved, &mut model.run, here, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// Restores the view that a scenario was saved with. A story keeps its own picture.
pub(crate) fn restore_view(model: &mut Model, scenario: &Scenario) {
    if model.story.is_some() {
        return;
    }
    model.per_run.metrics.is_open |= scenario.metrics;
    if let Some(layer) = scenario.layer {
        labs::page(model.run.scene.lab).show_layer(&mut model.run, layer);
    }
}

/// Shows a received link as its sender saw it, and says what the sender did by hand.
pub(crate) fn receive(model: &mut Model, scenario: &Scenario) {
    model.per_run.metrics.is_open = scenario.metrics;
    // A warning matters more, and an exercise or an embedding page explains its own run.
    if model.notice.is_none()
        && model.screen.shows_run()
        && model.per_run.exercise.is_none()
        && model.run.window.embed.is_none()
    {
        let changes = received::changes(scenario, &model.run.session);
        let count = model.run.session.moves().len();
        model.notice = match changes.is_empty() {
            true => None,
            false if steps::are_shown(model) => Some(Notice::Lesson(count)),
            false => Some(Notice::Received(changes)),
        };
    }
    if scenario.config.rules.engine() < FIRST_ENGINE_WITH_BEFORE && steps::are_shown(model) {
        model.per_run.steps.uncompared.get_or_insert(Source::Guessed);
    }
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let language = model.preferences.language;
    match request {
        Request::Show => {
            model.dialog = Some(Dialog::Saved);
            Vec::new()
        }
        Request::ShowDrafts => {
            model.dialog = Some(Dialog::Drafts);
            Vec::new()
        }
        Request::OpenDraft(draft) => drafts::edit(model, *draft),
        Request::Refresh => {
            let is_shown = matches!(model.dialog, Some(Dialog::Saved | Dialog::Drafts));
            Vec::from_iter(is_shown.then_some(Effect::Memory(Memory::List)))
        }
        Request::Say(said) => say(model, Notice::Saved(said)),
        Request::Ask(memory) => vec![Effect::Memory(memory)],
        Request::Keep(name) => match linkable(model) {
            Ok(scenario) => {
                let mut effects = say(model, Notice::Saved(Said::Kept));
                let fragment = scenario.encode();
                // This comes after the notice, so that a refusal by the browser replaces it.
                effects.push(Effect::Memory(Memory::Put { name, fragment }));
                effects
            }
            Err(notice) => say(model, notice),
        },
        Request::Open { link, origin, name } => {
            let effects = open::decoded(model, &link, origin);
            if let (None, Some(name)) = (&model.notice, name) {
                model.saved.name = name;
                // A run that was saved in this browser is the user's own draft.
                model.per_run.author.answers = Answers::Shown;
            }
            effects
        }
        Request::Write(format) => match linkable(model) {
            Ok(scenario) => {
                model.saved.writing = Some(0);
                let errand = export::errand(&model.run, scenario.encode(), format, language);
                vec![Effect::Ask(errand, language)]
            }
            Err(notice) => say(model, notice),
        },
        Request::Draw => {
            let (name, text) =
                export::drawing(&model.run, &picture(&timeline::input(model)), language);
            vec![Effect::Download { name, text }]
        }
        Request::StopWriting => vec![Effect::DismissWorker],
        Request::Copy(text) => vec![Effect::Copy(text)],
        Request::Share => share(model),
        Request::OpenAlone => match linkable(model) {
            Ok(scenario) => vec![Effect::OpenWindow(scenario.encode())],
            Err(notice) => say(model, notice),
        },
    }
}
