//! Leading by hand on the page: a tap becomes a move, and the switch takes a story into the
//! laboratory.

use crate::app::effect::Effect;
use crate::app::features::{script, story};
use crate::app::model::{Model, Notice};
use crate::app::update::{playing, say};
use crate::shared::run::Play;
use crate::tools::by_hand::{self, Action};

/// Applies an input to the tray or the switch.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let is_switch = action == Action::Switch;
    if is_switch && script::is_owned(model) {
        return Vec::new();
    }
    let is_tap = matches!(action, Action::Tap(_));
    let choices = match by_hand::update(&mut model.per_run.tray, &model.run, action) {
        Ok(choices) if choices.is_empty() => return Vec::new(),
        Ok(choices) => choices,
        Err(reason) => return say(model, Notice::CannotDo(reason)),
    };
    let mut effects = Vec::new();
    if is_switch {
        effects = story::visit_laboratory(model);
        model.run.player.playing = false;
    }
    (model.run.focus.lit, model.per_run.interventions.node_menu) = (None, None);
    effects.extend(script::make_move(model, choices));
    if is_switch && !model.run.session.is_manual() {
        effects.extend(playing::play(model, Play::Start));
    }
    effects.extend(is_tap.then_some(Effect::Focus(by_hand::view::TRAY)));
    effects
}
