//! The question, the current caption, and the buttons that step through the captions.

use std::cmp::Ordering;

use yew::prelude::*;

use crate::screens::comparison::view::{EDIT, TOP};
use crate::screens::comparison::{Action, Board, words};
use crate::screens::story::strip::LONG;
use crate::shared::ui::Page;
use crate::shared::words::{columns, text, tr};

pub(super) fn strip(board: &Board, page: &Page<Action>) -> Html {
    let language = page.language;
    let sentence = match board.caption() {
        Some(caption) => language.text(&caption.text).to_owned(),
        None => words::summary(language, &board.comparison),
    };
    let is_unmet = board.caption().is_some_and(|it| board.comparison.unmet(it).next().is_some());
    let unmet = tr!(language, "The runs do not confirm this sentence.");
    let warning = is_unmet.then_some(unmet).or(words::replay(language, board.replay));
    let is_past = board.has_next_step() && board.cursor.destination_us().is_some();
    let is_long = columns(&sentence) > LONG;
    let class = classes!("sentence", is_long.then_some("long"), is_past.then_some("past"));
    html! {
        <section class="strip" aria-labelledby={TOP}>
            <div class="saying">
                <h2 id={TOP} class="asked" tabindex="-1">
                    { words::title(language, board.script()) }
                </h2>
                <p {class} aria-live="polite">{ sentence }</p>
                if let Some(warning) = warning {
                    <p class="protocols-error" role="alert">{ warning }</p>
                }
            </div>
            if !board.is_editing() {
                <div class="ways">{ dots(board, page) }{ buttons(board, page) }</div>
            }
        </section>
    }
}

/// Draws a dot for each caption.
fn dots(board: &Board, page: &Page<Action>) -> Html {
    let dot = |step: usize| {
        let class = match step.cmp(&board.step) {
            Ordering::Less => "dot past",
            Ordering::Equal => "dot now",
            Ordering::Greater => "dot",
        };
        html! {
            <li key={step}>
                <button
                    {class}
                    aria-label={(step + 1).to_string()}
                    aria-current={(step == board.step).then_some("step")}
                    onclick={page.on::<MouseEvent>(Action::Step(step))}
                />
            </li>
        }
    };
    let steps = board.script().captions.len();
    html! {
        if steps > 1 {
            <ol class="dots" aria-label={tr!(page.language, "Steps")}>
                { for (0..steps).map(dot) }
            </ol>
        }
    }
}

/// Draws Back, Next and the editor's button, which is the primary button at the last caption.
fn buttons(board: &Board, page: &Page<Action>) -> Html {
    let language = page.language;
    let (next, next_class, edit_class) = match board.has_next_step() {
        true => (text!("Next", context = "button in a story"), "primary next", "button"),
        false => (text!("Next story"), "button next", "primary"),
    };
    html! {
        <div class="on">
            if board.script().captions.len() > 1 {
                <button
                    class="button back"
                    aria-disabled={(board.step == 0).to_string()}
                    aria-keyshortcuts="ArrowLeft PageUp"
                    onclick={page.on::<MouseEvent>(Action::Step(board.step.saturating_sub(1)))}
                >
                    { tr!(language, "Back", context = "button in a story") }
                </button>
            }
            <button id={EDIT} class={edit_class} onclick={page.click(|| Action::ToggleEditor)}>
                { tr!(language, "Change the faults") }
            </button>
            if board.has_next_step() || board.next_story().is_some() {
                <button
                    class={next_class}
                    aria-keyshortcuts="ArrowRight PageDown"
                    onclick={page.click(|| Action::Next)}
                >
                    { language.translate(next) }
                </button>
            }
        </div>
    }
}
