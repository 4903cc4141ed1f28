//! The page of the exercise editor: the laboratory's picture and timeline beside its steps.
//!
//! Its bar has no button to share the run, because that link would hold the solution.

use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::model::{Dialog, Model};
use crate::app::view::{Context, dialogs, doors, header, spoken, stage_card, timeline_card};
use crate::exercise_editor::{self, Editor, view, words};
use crate::words::Word;

/// Draws the page.
pub(crate) fn page(model: &Model, editor: &Editor, page: &Context) -> Html {
    let own = page.of(Action::ExerciseEditor);
    let new_run = page.on::<MouseEvent>(Action::Page(Page::Dialog(Dialog::NewRun)));
    let close = own.on::<MouseEvent>(exercise_editor::Action::Close);
    html! {
        <div class="page">
            <header class="bar laboratory-bar editor-bar">
                { header::logo() }
                <h1>{ words::MAKE.of(page.language) }</h1>
                { doors::chooser(page, model.run.scene.lab) }
                <button class="button" onclick={new_run}>{ page.word(Word::NewRun) }</button>
                <div class="page-tools">
                    { header::language(page) }
                    <button class="button" onclick={close}>
                        { words::CLOSE.of(page.language) }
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
