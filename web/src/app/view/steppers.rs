//! The steppers that a run's picture has room for.

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::labs::{self, Shown};
use crate::player::stage::log_table;
use crate::screens::screen::Screen;
use crate::shared::geometry::stepper::Stepper;
use crate::shared::picture::{Item, group};
use crate::shared::run::embed::{Control, shows};
use crate::tools::settings::stepper;

/// Draws the steppers of the open run. They have buttons only in the laboratory.
pub(crate) fn of_model(model: &Model, page: &Context) -> Item {
    let (window, film) = (&model.run.window, &model.per_run.film);
    let is_recorded = window.prints || film.taking.is_some();
    let may_step = model.screen == Screen::Laboratory && shows(window.embed, Control::Act);
    draw(&model.shown(), page, may_step && !is_recorded)
}

/// Draws the steppers of any run.
pub(crate) fn draw(shown: &Shown<'_>, page: &Context, has_buttons: bool) -> Item {
    let own = has_buttons.then(|| page.of(Action::Settings));
    let draw = |it: &Stepper| stepper::draw(it, &shown.run.session, page.language, own.as_ref());
    group("steppers", places(shown).iter().filter_map(draw))
}

/// Lists the steppers of the picture that is shown.
pub(crate) fn places(shown: &Shown<'_>) -> Vec<Stepper> {
    if let Some(stepper) = log_table::rows::stepper(shown.run, shown.language) {
        return vec![stepper];
    }
    let layout = &shown.run.scene.layout;
    if layout.is_map() || layout.closeup.is_some() {
        Vec::new()
    } else {
        labs::page(layout.lab).steppers(shown)
    }
}
