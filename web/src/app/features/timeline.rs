//! The timeline on the page: what it needs of the other features, and what it asks for, done.

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::{playing, select};
use crate::player::timeline;
use crate::player::timeline::{Action, Frame, Input, Request};
use crate::shared::run::Play;

/// Something that happens to the timeline.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let is_compared = model.branches.compared.is_some();
    let mut effects =
        match timeline::update::update(&mut model.timeline, &mut model.run, is_compared, action) {
            Some(Request::Seek(time_us)) => playing::play(model, Play::Seek(time_us)),
            Some(Request::Select(selection)) => select(model, Some(selection)),
            None => Vec::new(),
        };
    if let Action::Unfold(unfolds) = action {
        model.preferences.lanes = unfolds;
        effects.push(Effect::Prefer(model.preferences, model.theme()));
    }
    effects
}

/// Unfolds the timeline if it has a new result to show, after every action.
pub(crate) fn reveal(model: &mut Model) {
    let results = results(model);
    model.timeline.is_unfolded |= results > model.timeline.results;
    model.timeline.results = results;
}

/// Counts the results that only the unfolded timeline shows: a comparison, a curve of futures, and
/// the causes of an event.
fn results(model: &Model) -> u8 {
    let has_curve = model.futures.asked.as_ref().is_some_and(|asked| asked.course().is_some());
    let shown = [model.branches.compared.is_some(), has_curve, model.search.cone.is_some()];
    if model.story.is_some() { 0 } else { shown.map(u8::from).iter().sum() }
}

/// Reads a slice of the run for the timeline, after every action. Returns `true` if there is more.
pub(crate) fn keep_up(model: &mut Model) -> bool {
    // A story does without the timeline, unless somebody pulls it up.
    let is_drawn = model.story.as_ref().is_none_or(|telling| telling.is_tall);
    let is_compared = model.branches.compared.is_some();
    let cone = model.search.cone.as_deref();
    let goes_on =
        is_drawn && timeline::update::look(&mut model.timeline, &model.run, is_compared, cone);
    timeline::update::find(&mut model.timeline, &mut model.run);
    goes_on
}

/// The part of time that the lanes show, and how large.
pub(crate) fn frame(model: &Model) -> Frame {
    model.timeline.frame(&model.run, model.branches.compared.is_some())
}

/// What the picture of the lanes is made of.
pub(crate) fn input(model: &Model) -> Input<'_> {
    model.timeline.input(&model.run, frame(model), model.search.cone.as_deref())
}
