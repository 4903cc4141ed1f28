//! The page of the exercise editor: the laboratory's picture and timeline beside its steps.
//!
//! Its bar has no button to share the run, because that link would hold the solution.

use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::{
    Context, dialogs, header, language_menu, spoken, stage_card, timeline_card,
};
use crate::screens::exercise_editor::{self, Editor, view, words};

/// Draws the page.
pub(crate) fn page(model: &Model, editor: &Editor, page: &Context) -> Html {
    let own = page.of(Action::ExerciseEditor);
    let close = own.on::<MouseEvent>(exercise_editor::Action::Close);
    html! {
        <div class="page">
            <header class="bar editor-bar">
                { header::home(page) }
                <h1>{ page.language.translate(words::MAKE) }</h1>
                <div class="page-tools">
                    { language_menu::menu(model, page) }
                    <button class="button" onclick={close}>
                        { page.language.translate(words::CLOSE) }
                    </button>
                </div>
            </header>
            <main class="layout editing">
                { stage_card::card(model, page) }
                { timeline_card::card(model, page) }
                { view::panel(editor, &model.saved.address, &own) }
            </main>
            { spoken(model) }
            { dialogs::open(model, page) }
        </div>
    }
}
