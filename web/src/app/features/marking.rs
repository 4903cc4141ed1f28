//! Marking on the page: its requests, and its place instead of the run.

use yew::Html;

use crate::app;
use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::Model;
use crate::app::screen;
use crate::app::view::{Context, notice};
use crate::screens::marking::{self, Action, Marking, Request};
use crate::screens::screen::Screen;
use crate::shared::worker::Errand;

/// Applies an action of marking.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let language = model.preferences.language;
    let asked = marking::update::update(model.marking.get_or_insert_default(), language, action);
    asked.into_iter().flat_map(|request| carry_out(model, request)).collect()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Show => screen::cover(model, Screen::Marking),
        Request::Work(job) => vec![Effect::Ask(Errand::Marking(job), model.preferences.language)],
        Request::Choose(link) => {
            app::update::update(model, app::action::Action::Marking(Action::Choose(link)))
        }
        Request::DrawSeed(challenge) => vec![Effect::DrawMarkingSeed(challenge)],
        Request::Save { name, text } => vec![Effect::Download { name, text }],
        Request::Print => features::paper::print(model),
        Request::Focus(id) => vec![Effect::Focus(id)],
    }
}

/// Returns the focus to the row that was watched, when the table is shown again.
pub(crate) fn keep_up(model: &mut Model) -> Option<Effect> {
    let is_shown = model.screen == Screen::Marking;
    marking::update::focus_on_return(model.marking.as_mut()?, is_shown).map(Effect::Focus)
}

/// Draws everything below the bar.
pub(crate) fn view(model: &Model, page: &Context) -> Html {
    let (empty, own) = (Marking::default(), page.of(app::action::Action::Marking));
    let marking = model.marking.as_deref().unwrap_or(&empty);
    let notice = notice::shown(model, page);
    marking::view::marking(marking, model.lists.own(), &own, model.run.window.prints, notice)
}
