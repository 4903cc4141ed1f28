//! Saved runs on the page: what is asked for them, done.

use crate::app::effect::Effect;
use crate::app::features::timeline;
use crate::app::model::{Dialog, Model, Notice};
use crate::app::update::{linkable, open, say, share};
use crate::saved;
use crate::saved::{Action, Memory, Request, Said, export};
use crate::timeline::picture;

/// Something about saved runs.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let here = model.trail.here.as_ref();
    let asked = saved::update::update(&mut model.saved, &mut model.run, here, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    let language = model.preferences.language;
    match request {
        Request::Show => {
            model.dialog = Some(Dialog::Saved);
            Vec::new()
        }
        Request::Say(said) => say(model, Notice::Saved(said)),
        Request::Ask(memory) => vec![Effect::Memory(memory)],
        Request::Keep(name) => match linkable(model) {
            Ok(scenario) => {
                let mut effects = say(model, Notice::Saved(Said::Kept));
                let fragment = scenario.encode();
                // After the notice: where the browser refuses, that is what is said.
                effects.push(Effect::Memory(Memory::Put { name, fragment }));
                effects
            }
            Err(notice) => say(model, notice),
        },
        Request::Open { link, origin, name } => {
            let effects = open::decoded(model, &link, origin);
            if let (None, Some(name)) = (&model.notice, name) {
                model.saved.name = name;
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
