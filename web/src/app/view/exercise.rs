//! The student's page, with the parts that other features add to it.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::{Context, by_hand, dialogs, header, notice, spoken, stage_card};
use crate::screens::catalogue;
use crate::screens::exercise::Solving;
use crate::screens::exercise::view::{self, Additions};
use crate::screens::screen::Screen;
use crate::shared::words::tr;

/// Draws the whole page.
pub(crate) fn page(model: &Model, solving: &Solving, page: &Context) -> Html {
    let run = &model.run;
    let step = match solving.shown_tap(run.scene.moment) {
        Some(at) => run.step_of_tap(page.language, at),
        None => run.last_step(page.language),
    };
    let step = step.map(|step| step.sentence);
    let tray = by_hand::tray(model, page).filter(|_| solving.takes_taps(run.scene.moment));
    let deliver_all = crate::tools::by_hand::view::deliver_all(run, &page.of(Action::ByHand));
    let added = Additions {
        tray: tray.map(|tray| html! { <>{ deliver_all }{ tray }</> }),
        way_back: way_back(model, page),
        picture: stage_card::drawing(model, page),
        last_step: stage_card::last_step(&step.unwrap_or_default()),
        notice: notice::shown(model, page),
    };
    html! {
        <div class="page told solving">
            { header::bar(model, page) }
            { view::page(solving, run, &page.of(Action::Exercise), added) }
            { spoken(model) }
            { dialogs::open(model, page) }
        </div>
    }
}

/// Draws the button that returns to marking, if a hand-in has been opened from there.
pub(super) fn way_back(model: &Model, page: &Context) -> Html {
    let is_watching = model.marking.as_ref().is_some_and(|marking| marking.has_watched());
    let onclick = page.click(|| Action::Find(catalogue::Action::Show(Screen::Marking)));
    let label = tr!(page.language, "Back to marking");
    html! { if is_watching { <button class="button" {onclick}>{ label }</button> } }
}
