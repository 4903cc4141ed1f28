//! The map on the page: its requests, and where its places have menus.

use crate::app::effect::Effect;
use crate::app::features::interventions;
use crate::app::model::Model;
use crate::player::map::{self, Action, Request};
use crate::screens::screen::Screen;
use crate::shared::run::embed::{Control, shows};

/// Applies an input to the map.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let requests = map::update::update(&mut model.run, action);
    let carry_out = |request| match request {
        Request::Make(choice) => interventions::make(model, choice),
        Request::Focus(id) => vec![Effect::Focus(id)],
    };
    requests.into_iter().flat_map(carry_out).collect()
}

/// Chooses the run's picture after an action. A student makes moves only with the exercise's forms.
pub(crate) fn keep_up(model: &mut Model) {
    map::arrange(&mut model.run);
    let may_act =
        !matches!(model.screen, Screen::Exercise) && shows(model.run.window.embed, Control::Act);
    map::update::offer_menus(&mut model.run, may_act);
}
