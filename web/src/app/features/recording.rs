//! Recordings on the page: their requests.

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::screens::recording::{self, Action, Request};
use crate::shared::worker::Errand;
use crate::shared::worker::futures::pack;

/// The width of the lanes before they have been measured, in pixels.
const UNMEASURED: u32 = 1_000;

/// Applies an action of recordings.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let (width, language) = (width(model), model.preferences.language);
    let request = recording::update::update(model.recording.get_or_insert_default(), action, width);
    let effect = request.map(|request| match request {
        Request::Ask(question, files) => {
            Effect::Ask(Errand::Recording { question: pack(&question), files }, language)
        }
        Request::Stop => Effect::StopReading,
        Request::Download(name, text) => Effect::Download { name: name.to_owned(), text },
        Request::Focus(id) => Effect::Focus(id),
    });
    effect.into_iter().collect()
}

/// Draws the recording again if its lanes have changed.
pub(crate) fn keep_up(model: &mut Model) {
    let (width, language) = (width(model), model.preferences.language);
    recording::update::keep_up(model.recording.get_or_insert_default(), width, language);
}

const fn width(model: &Model) -> u32 {
    if model.run.window.line_px == 0 { UNMEASURED } else { model.run.window.line_px }
}
