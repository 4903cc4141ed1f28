//! The tray of a run that is led by hand, and the buttons that a story has for moves.

use lockstep_core::lab::view::MessageView;
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::{Context, lab_page};
use crate::shared::run::embed::{Control, shows};
use crate::tools::by_hand;
use crate::tools::moves;

/// Draws the tray, if the run is led by hand and the user may act.
pub(crate) fn tray(model: &Model, page: &Context) -> Option<Html> {
    let (run, shown) = (&model.run, model.shown());
    (run.scene.view.manual && shows(run.window.embed, Control::Act)).then(|| {
        let says = |message: &MessageView| lab_page(model).list_text(&shown, message);
        let may_drop = model.per_run.exercise.as_ref().is_none_or(|solving| solving.may_drop());
        by_hand::view::tray(model.per_run.tray, run, &page.of(Action::ByHand), (&says, may_drop))
    })
}

/// Draws the switch for a story, and Undo once the reader has made a move.
pub(crate) fn in_story(model: &Model, page: &Context) -> Html {
    let run = &model.run;
    html! {
        if run.window.embed.is_none() {
            if model.per_run.moves.can_undo(run) {
                { moves::view::undo(true, &page.of(Action::Moves)) }
            }
            { by_hand::view::switch(run, &page.of(Action::ByHand)) }
        }
    }
}
