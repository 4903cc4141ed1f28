//! The user's moves as the steps of the bottom bar.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features::steps::begun;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::player::steps::{self, Steps};
use crate::tools::moves::words;

/// Draws the moves of the current branch.
pub(crate) fn of_moves(model: &Model, page: &Context) -> Html {
    let (run, language, made) = (&model.run, page.language, model.run.session.moves());
    let name = |index: usize| words::name(language, &run.session, &made[index].choices);
    let send = page.dispatch.reform(Action::Steps);
    Steps { count: made.len(), begun: begun(run), name: &name, caption: None, send, language }
        .draw(run)
}

/// Draws the button that tells all steps.
pub(crate) fn from_the_start(page: &Context, class: &'static str) -> Html {
    let onclick = page.click(|| Action::Steps(steps::Action::Tell));
    html! { <button {class} {onclick}>{ steps::tell_label(page.language) }</button> }
}
