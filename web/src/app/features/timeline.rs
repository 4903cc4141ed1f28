//! The timeline on the page: its inputs from other features, and its requests.

use crate::app::effect::Effect;
use crate::app::features::steps;
use crate::app::model::Model;
use crate::app::update::{playing, select};
use crate::player::timeline;
use crate::player::timeline::{Action, Frame, Input, Request};
use crate::shared::run::Play;

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let is_compared = model.per_run.branches.compared.is_some();
    let mut effects = match timeline::update::update(
        &mut model.per_run.timeline,
        &mut model.run,
        is_compared,
        action,
    ) {
        // Marking flags equal irregular times, which equal screens would give.
        Some(Request::Seek(time_us)) if model.per_run.exercise.is_some() => {
            playing::play(model, Play::Seek(time_us / 1_000 * 1_000))
        }
        Some(Request::Seek(time_us)) => playing::play(model, Play::Seek(time_us)),
        Some(Request::Select(selection)) => select(model, Some(selection)),
        None => Vec::new(),
    };
    if let (Action::Unfold(unfolds), false) = (action, model.run.is_told()) {
        model.preferences.lanes = unfolds;
        effects.push(Effect::Prefer(model.preferences, model.theme()));
        // A phone has the lanes below its screen, and the focus scrolls to them.
        effects
            .extend((unfolds && model.has_sheet()).then_some(Effect::Focus(timeline::SLIDER_ID)));
    }
    effects
}

/// Unfolds the timeline if it has a new result to show, after every action.
pub(crate) fn reveal(model: &mut Model) {
    let results = results(model);
    model.per_run.timeline.is_unfolded |= results > model.per_run.timeline.results;
    model.per_run.timeline.results = results;
}

/// Counts the results that only the unfolded timeline shows: a comparison, a curve of futures, and
/// the causes of an event.
fn results(model: &Model) -> u8 {
    let has_curve =
        model.per_run.futures.asked.as_ref().is_some_and(|asked| asked.course().is_some());
    let shown =
        [model.per_run.branches.compared.is_some(), has_curve, model.per_run.search.cone.is_some()];
    if model.story.is_some() { 0 } else { shown.map(u8::from).iter().sum() }
}

/// Reads a slice of the run for the timeline, after every action. Returns `true` if there is more.
pub(crate) fn keep_up(model: &mut Model) -> bool {
    model.per_run.timeline.has_steps = steps::are_shown(model);
    // A story draws the lanes only when the reader unfolds them.
    let is_drawn = model.story.is_none() || model.per_run.timeline.is_asked_for;
    let is_compared = model.per_run.branches.compared.is_some();
    let cone = model.per_run.search.cone.as_deref();
    let goes_on = is_drawn
        && timeline::update::look(&mut model.per_run.timeline, &model.run, is_compared, cone);
    timeline::update::find(&mut model.per_run.timeline, &mut model.run);
    goes_on
}

/// Returns the time range and the size of the lanes.
pub(crate) fn frame(model: &Model) -> Frame {
    model.per_run.timeline.frame(&model.run, model.per_run.branches.compared.is_some())
}

/// Collects the data from which the lanes are drawn.
pub(crate) fn input(model: &Model) -> Input<'_> {
    model.per_run.timeline.input(&model.run, frame(model), model.per_run.search.cone.as_deref())
}
