//! Runs side by side on the page.

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::screens::side_by_side::{self, Action};

/// Applies an input to the runs side by side.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    side_by_side::update::update(&mut model.per_run.side_by_side, action);
    // The panel and the metrics would hide the pictures.
    (model.dialog, model.per_run.metrics.is_open) = (None, false);
    Vec::new()
}
