//! Runs side by side on the page.

use lockstep_core::scenario::Scenario;

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::{gate, say};
use crate::screens::side_by_side::{self, Action};

/// Applies an input to the runs side by side.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let beside = match &action {
        Action::Show(configs) => configs.clone(),
        Action::Add(config) => vec![(**config).clone()],
        Action::Close(_) => Vec::new(),
    };
    let config = model.run.session.config().clone();
    if let Err(refusal) = gate::check_run(&Scenario { config, beside, ..Scenario::default() }) {
        return say(model, refusal);
    }
    side_by_side::update::update(&mut model.per_run.side_by_side, action);
    // The panel and the metrics would hide the pictures.
    (model.dialog, model.per_run.metrics.is_open) = (None, false);
    Vec::new()
}
