//! The story editor's page: a form in place of the sentence, the picture, and the timeline.

use lockstep_core::lab::Choice;
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::parts::lazy_ui;
use crate::app::view::{Context, header, node_menu, notice, stage_card};
use crate::screens::story::{Telling, row};
use crate::screens::story_editor::{course, panel, view};
use crate::shared::words::tr;

/// Draws the whole page.
pub(crate) fn page(model: &Model, telling: &Telling, page: &Context) -> Html {
    let (author, run, own) = (&model.per_run.author, &model.run, page.of(Action::Author));
    let (names, language) = (run.session.names(), page.language);
    let say = |choice: &Choice| Some(language.choice_label(names, choice));
    let command = page.dispatch.reform(Action::from);
    let selected = || row::selected(run, &page.of(Action::Story), &command);
    let faults = node_menu::tool(model, page).or_else(selected);
    let questions = author.asking.as_ref().map(|asking| panel::panel(author, asking, run, &own));
    let asks = questions.is_some().then_some("asks-class");
    let is_open = author.hides_answers() && telling.asked(run).is_some();
    let title = telling.has_sheet(run).then(|| tr!(language, "Story editor").to_owned());
    html! {
        <div class={classes!("page", "told", is_open.then_some("asking"))}>
            { header::titled(model, page, title) }
            <main class={classes!("telling", "writing", asks)}>
                { view::strip(author, run, &own) }
                <div class="picture">{ stage_card::drawing(model, page) }</div>
                { for questions }
                { view::foot(author, run, &own, faults) }
                { course::course(author, run, &own, &say) }
                { notice::shown(model, page) }
            </main>
            { lazy_ui().map(|lazy_ui| lazy_ui.dialog(model, page)).unwrap_or_default() }
        </div>
    }
}
