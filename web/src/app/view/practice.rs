//! Practice, with the picture and the notice that the page draws for it.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::{Context, notice, stage_card};
use crate::labs::Shown;
use crate::player::interventions::Interventions;
use crate::screens::catalogue;
use crate::screens::practice::{self, Stage};
use crate::screens::screen::Screen;

/// Draws everything below the bar, if practice is shown.
pub(crate) fn view(model: &Model, page: &Context) -> Option<Html> {
    let is_shown = model.screen == Screen::Practice;
    let practice = model.practice.as_ref().filter(|_| is_shown)?;
    let draw = |Stage { run, telling }: &Stage| {
        let step = telling.step(run).map(|step| telling.steps(run)[step]);
        let interventions = &Interventions::default();
        let shown = Shown { run, step, interventions, timeline_data: None, ..model.shown() };
        stage_card::picture(&shown, page)
    };
    let (picture, notice) = (practice.stage.as_ref().map(draw), notice::shown(model, page));
    let own = page.of(Action::Practice);
    Some(practice::view::view(practice, &model.find.progress, &own, picture, notice))
}

/// Draws the way back to the round, in a story that was opened from it.
pub(crate) fn way_back(model: &Model, page: &Context) -> Option<Html> {
    model.practice.as_ref()?.watched?;
    let show = page.click(|| Action::Find(catalogue::Action::Show(Screen::Practice)));
    Some(practice::view::way_back(page.language, show))
}
