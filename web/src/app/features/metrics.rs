//! Metrics on the page. The charts cover the same time as the timeline.

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::playing;
use crate::shared::run::Play;
use crate::tools::metrics;
use crate::tools::metrics::{Action, Request};

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let window = model.per_run.timeline.window_us(&model.run);
    match metrics::update::update(&mut model.per_run.metrics, &model.run, window, action) {
        Some(Request::Seek(time_us)) => playing::play(model, Play::Seek(time_us)),
        None => Vec::new(),
    }
}
