//! The form for a new run on the page: its requests.

use crate::app::effect::Effect;
use crate::app::features::{exercise_editor, side_by_side};
use crate::app::model::{Dialog, Model};
use crate::app::update::open;
use crate::labs;
use crate::screens::screen::Screen;
use crate::screens::side_by_side::Action::Add;
use crate::shared::run::Origin;
use crate::tools::new_run;
use crate::tools::new_run::{Action, Request};

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    match new_run::update::update(&mut model.new_run, &model.run, action) {
        None => Vec::new(),
        Some(Request::DrawSeed) => vec![Effect::DrawSeed],
        Some(Request::Compare(config)) => side_by_side::update(model, Add(config)),
        Some(Request::Open(mut scenario)) => {
            if model.dialog == Some(Dialog::NewRun) {
                model.dialog = None;
            }
            if model.screen == Screen::ExerciseEditor {
                return exercise_editor::begin_with(model, &scenario);
            }
            labs::skip_start(&mut scenario);
            open::install(model, &scenario, Origin::Own)
        }
    }
}
