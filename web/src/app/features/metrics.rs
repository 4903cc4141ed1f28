//! Metrics on the page.

use lockstep_core::sim::time::Window;

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::playing;
use crate::shared::run::Play;
use crate::tools::metrics;
use crate::tools::metrics::{Action, Request};

/// Returns the time axis of the charts.
pub(crate) fn axis(model: &Model) -> Window {
    metrics::axis(&model.run, model.per_run.branches.other(), model.per_run.timeline.window)
}

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let window = axis(model);
    match metrics::update::update(&mut model.per_run.metrics, &model.run, window, action) {
        Some(Request::Seek(time_us)) => playing::play(model, Play::Seek(time_us)),
        None => Vec::new(),
    }
}
