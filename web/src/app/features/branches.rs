//! Branches and notes on the page: what they ask for, done.

use crate::app::effect::Effect;
use crate::app::features::story_editor as writing;
use crate::app::model::{Model, Notice};
use crate::app::update::{playing, say};
use crate::screens::story_editor;
use crate::shared::run::Play;
use crate::tools::branches;
use crate::tools::branches::{Action, ENTRY_FIELD, Request};

/// Something about names, notes and comparisons.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let language = model.preferences.language;
    let asked = branches::update::update(&mut model.branches, &mut model.run, language, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

/// After every action: the comparison is one of the run as it is now. `true`: there is more to
/// compare.
pub(crate) fn keep_up(model: &mut Model) -> bool {
    let window = model.timeline.filter.messages.then(|| model.timeline.window_us(&model.run));
    let more = branches::update::keep_up(&mut model.branches, &model.run, window);
    branches::update::draw(&mut model.branches, &model.run, &model.timeline);
    let compared = model.branches.compared.as_mut().filter(|_| !model.run.is_told());
    more | compared.is_some_and(|compared| branches::figures::follow(compared, &model.run))
}

/// After every action: the branch that has become the current one is to be seen.
pub(crate) fn reveal(model: &mut Model) -> Vec<Effect> {
    let asked = branches::update::reveal(&mut model.branches, &model.run);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Focus => vec![Effect::Focus(ENTRY_FIELD)],
        Request::Write => writing::update(model, story_editor::Action::Write(true)),
        Request::Drop(nth) => writing::update(model, story_editor::Action::Drop(nth)),
        Request::CannotDo(reason) => say(model, Notice::CannotDo(reason)),
        Request::Seek(time_us) => playing::play(model, Play::Seek(time_us)),
        Request::CloseDialog => {
            model.dialog = None;
            Vec::new()
        }
        Request::Scroll(pixels) => {
            vec![Effect::ScrollTree(i32::try_from(pixels).unwrap_or(i32::MAX))]
        }
    }
}
