//! Metrics on the page.

use lockstep_core::scenario::Scenario;
use lockstep_core::sim::time::Window;

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::{open, playing};
use crate::labs::register::metrics::figures;
use crate::shared::run::{Origin, Play};
use crate::tools::metrics;
use crate::tools::metrics::{Action, Request};

/// The moment at which a referred run opens, in microseconds. Rates need a whole second before it.
const FIRST_US: u64 = 2_000_000;

/// Returns the time axis of the charts.
pub(crate) fn axis(model: &Model) -> Window {
    metrics::axis(&model.run, model.per_run.branches.other(), model.per_run.timeline.window)
}

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let window = axis(model);
    match metrics::update::update(&mut model.per_run.metrics, &model.run, window, action) {
        Some(Request::Seek(time_us)) => playing::play(model, Play::Seek(time_us)),
        Some(Request::Refer) => open_referred(model),
        None => Vec::new(),
    }
}

/// Opens the run that one of the figures refers to, in the laboratory. The charts stay open.
fn open_referred(model: &mut Model) -> Vec<Effect> {
    let Some(referral) = figures(&model.run).iter().find_map(|figure| figure.referral) else {
        return Vec::new();
    };
    let scenario =
        Scenario { config: (referral.config)(), until_us: FIRST_US, ..Scenario::default() };
    let mut effects = super::story::visit_laboratory(model);
    effects.extend(open::install(model, &scenario, Origin::Own));
    model.per_run.metrics.is_open = true;
    effects.extend(playing::play(model, Play::Seek(FIRST_US)));
    effects
}
