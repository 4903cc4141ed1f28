//! The form for a new run on the page: its requests.

use crate::app::effect::Effect;
use crate::app::features::{exercise_editor, settings};
use crate::app::model::Model;
use crate::app::update::{gate, open, say};
use crate::labs;
use crate::screens::screen::Screen;
use crate::shared::run::Origin;
use crate::tools::new_run;
use crate::tools::new_run::{Action, Request};

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    match new_run::update::update(&mut model.new_run, action) {
        None => Vec::new(),
        Some(Request::DrawSeed) => vec![Effect::DrawSeed],
        Some(Request::Open(mut scenario)) => {
            if let Err(refusal) = gate::check_run(&scenario) {
                return say(model, refusal);
            }
            settings::close(model);
            if model.screen == Screen::ExerciseEditor {
                return exercise_editor::begin_with(model, &scenario);
            }
            labs::skip_start(&mut scenario);
            settings::keeping_alive(model, |model| open::install(model, &scenario, Origin::Own))
        }
    }
}
