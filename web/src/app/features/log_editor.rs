//! Typed logs on the page: where they can be typed, and the run that starts from them.

use lockstep_core::lab::{Choice, Session};
use yew::Html;

use crate::app::action::Action as PageAction;
use crate::app::effect::Effect;
use crate::app::features::settings;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::screens::screen::Screen;
use crate::tools::log_editor::view::{FIELD, button_id, editor};
use crate::tools::log_editor::{self, Action, Outcome, TypedLog};

/// Tells whether logs can be typed: only in the laboratory, and not in a hunt for a planted bug.
fn is_offered(model: &Model) -> bool {
    let window = &model.run.window;
    model.screen == Screen::Laboratory
        && model.per_run.quiz.is_none()
        && window.embed.is_none()
        && !window.has_columns
        && !window.prints
}

/// Draws the buttons over the logs and the open field, where logs can be typed.
pub(crate) fn view(model: &Model, page: &Context) -> Html {
    if !is_offered(model) || model.per_run.film.taking.is_some() {
        return Html::default();
    }
    editor(model.per_run.typed_log.as_ref(), &model.run, &page.of(PageAction::LogEditor))
}

/// Applies an input to the field. A changed log starts a new run in the manual mode.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    if !is_offered(model) {
        return Vec::new();
    }
    let is_key = matches!(action, Action::Type(_));
    let before = model.per_run.typed_log.take();
    let server = before.as_ref().map(TypedLog::server);
    let Outcome { typed, config } = log_editor::update(before, &model.run, action);
    model.run.player.pause();
    model.per_run.interventions.node_menu = None;
    let mut effects = Vec::new();
    if let Some(config) = config {
        let mut session = Session::open(&config, model.run.session.seed(), Vec::new());
        session.make_move(&[Choice::Manual(true)]);
        effects = settings::restart(model, session);
    }
    let focus = if typed.is_some() { Some(FIELD) } else { server.map(button_id) };
    effects.extend(focus.filter(|_| !is_key).map(Effect::Focus));
    model.per_run.typed_log = typed;
    effects
}
