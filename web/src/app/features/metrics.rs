//! Metrics on the page: the charts show the part of time that the timeline shows.

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::playing;
use crate::shared::run::Play;
use crate::tools::metrics;
use crate::tools::metrics::{Action, Request};

/// Something about the charts.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let window = model.timeline.window_us(&model.run);
    match metrics::update::update(&mut model.metrics, &model.run, window, action) {
        Some(Request::Seek(time_us)) => playing::play(model, Play::Seek(time_us)),
        None => Vec::new(),
    }
}
