//! Runs side by side on the page: their requests.

use crate::app::action::Page;
use crate::app::effect::Effect;
use crate::app::model::{Dialog, Model};
use crate::app::update::page;
use crate::screens::side_by_side::{self, Action, Request};

/// Applies an input to the runs side by side.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    match side_by_side::update::update(&mut model.per_run.side_by_side, action) {
        Request::Reveal => {
            (model.dialog, model.per_run.metrics.is_open) = (None, false);
            Vec::new()
        }
        Request::OpenForm => {
            let effects = page::page(model, Page::Dialog(Dialog::NewRun));
            model.new_run.compares = true;
            effects
        }
    }
}
