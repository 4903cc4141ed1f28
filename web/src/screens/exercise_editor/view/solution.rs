//! The first step: the run's choices, each a part of the set-up or of the solution.

use std::ops::Range;

use yew::prelude::*;

use super::{hint, number_field};
use crate::screens::exercise::words::going_on;
use crate::screens::exercise_editor::by_hand::GOING_ON_US;
use crate::screens::exercise_editor::{Action, Draft, Editor, Number, words};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Text, say};

pub(super) fn body(editor: &Editor, page: &Page<Action>) -> Html {
    let draft = &editor.draft;
    let advice = match (draft.solved.by_hand.is_empty(), draft.is_by_hand()) {
        (true, false) => words::HOW_TO_PLAY,
        (true, true) => words::HOW_TO_TAP,
        (false, false) => words::WHO_SEES,
        (false, true) => words::WHO_TAPS,
    };
    let earliest = draft.earliest_move();
    let rows = draft.rows.iter().map(|it| row(draft, it, earliest, page));
    html! {
        <>
            { hint(page.language.translate(advice)) }
            <ul class="editor-choices">{ for rows }</ul>
            if draft.is_by_hand() {
                <label class="editor-going-on">
                    <input
                        type="checkbox"
                        checked={draft.goes_on()}
                        onchange={page.on::<Event>(Action::GoOn(!draft.goes_on()))}
                    />
                    { going_on(page.language, GOING_ON_US) }
                </label>
            } else {
                { number_field(editor, Number::End, page) }
            }
        </>
    }
}

/// Draws a choice or a tap. No choice before the one with the index `earliest` can become a move.
fn row(draft: &Draft, row: &Range<usize>, earliest: usize, page: &Page<Action>) -> Html {
    let (language, index, is_move) = (page.language, row.start, draft.is_move(row.start));
    let text = words::tap(language, draft, &draft.solved.choices[row.clone()]);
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
            if is_move || index >= earliest && draft.can_be_move(index) {
                <div class="editor-switch" role="group" aria-label={text.clone()}>
                    { side(words::SET_UP, false) }
                    { side(words::SOLUTION, true) }
                </div>
            } else if draft.is_by_hand() {
                { hint(language.translate(words::SET_UP)) }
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
