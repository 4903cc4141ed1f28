//! The first step: the run's choices, each a part of the set-up or of the solution.

use lockstep_core::lab::Timed;
use yew::prelude::*;

use super::{hint, number_field};
use crate::screens::exercise::words::a_move;
use crate::screens::exercise_editor::{Action, Editor, Number, words};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Text, say};

pub(super) fn body(editor: &Editor, page: &Page<Action>) -> Html {
    let choices = editor.draft.choices();
    let has_moves = choices.iter().any(|(_, is_move)| *is_move);
    let advice = if has_moves { words::WHO_SEES } else { words::HOW_TO_PLAY };
    let rows = choices.iter().enumerate();
    let rows = rows.map(|(index, (timed, is_move))| row(editor, index, timed, *is_move, page));
    html! {
        <>
            { hint(page.language.translate(advice)) }
            <ul class="editor-choices">{ for rows }</ul>
            { number_field(editor, Number::End, page) }
        </>
    }
}

fn row(editor: &Editor, index: usize, timed: &Timed, is_move: bool, page: &Page<Action>) -> Html {
    let language = page.language;
    let text = a_move(language, editor.draft.solved.config.names(), timed);
    let side = |label: Text, as_move: bool| {
        html! {
            <button
                aria-pressed={(is_move == as_move).to_string()}
                onclick={page.on::<MouseEvent>(Action::Classify(index, as_move))}
            >
                { language.translate(label) }
            </button>
        }
    };
    html! {
        <li key={index} class={classes!(is_move.then_some("chosen"))}>
            <p>{ &text }</p>
            if editor.draft.kind(&timed.1).is_some() {
                <div class="editor-switch" role="group" aria-label={text.clone()}>
                    { side(words::SET_UP, false) }
                    { side(words::SOLUTION, true) }
                </div>
            } else {
                { hint(language.translate(words::NO_MOVE)) }
            }
            <button
                class="icon-button"
                aria-label={say!(language, "Remove: {text}")}
                title={language.translate(words::REMOVE)}
                onclick={page.on::<MouseEvent>(Action::Remove(index))}
            >
                { icon(paths::CLOSE) }
            </button>
        </li>
    }
}
