//! The editor's panel: four numbered steps, one of which is open.

mod goal;
mod solution;
mod task;
mod trial;

use yew::prelude::*;

use super::{Action, Draft, Editor, Number, Step, Work, words};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::Text;

/// Draws the panel. `address` is the page's address as students can open it.
pub(crate) fn panel(editor: &Editor, address: &str, page: &Page<Action>) -> Html {
    let language = page.language;
    let done = language.translate(words::FINISHED);
    let step = |(index, step): (usize, Step)| {
        let is_open = step == editor.step;
        let is_done = match step {
            Step::Trial => matches!(editor.trial, Work::Done(Ok(_))),
            _ => editor.draft.has_finished(step),
        };
        let body = || match step {
            Step::Solution => solution::body(editor, page),
            Step::Goal => goal::body(editor, page),
            Step::Task => task::body(editor, page),
            Step::Trial => trial::body(editor, address, page),
        };
        let next = Step::ALL.get(index + 1).map(|next| page.on::<MouseEvent>(Action::Show(*next)));
        html! {
            <li key={step.id()} class={classes!(is_open.then_some("open"))}>
                <h2>
                    <button
                        id={step.id()}
                        aria-expanded={is_open.to_string()}
                        onclick={page.on::<MouseEvent>(Action::Show(step))}
                    >
                        <span class="editor-ordinal">{ index + 1 }</span>
                        { language.translate(words::step(step)) }
                        if is_done {
                            <span class="editor-tick" role="img" aria-label={done}>{ "✓" }</span>
                        }
                    </button>
                </h2>
                if is_open {
                    <div class="editor-body">{ body() }</div>
                    if let Some(onclick) = next {
                        <button class="primary editor-next" {onclick}>
                            { language.translate(words::NEXT) }
                        </button>
                    }
                }
            </li>
        }
    };
    html! {
        <aside class="card editor" aria-label={language.translate(words::MAKE)}>
            <ol>{ for Step::ALL.into_iter().enumerate().map(step) }</ol>
        </aside>
    }
}

/// Makes a callback that sends an input field's text.
fn typed(page: &Page<Action>, action: impl Fn(String) -> Action + 'static) -> Callback<InputEvent> {
    inputs::typed(page.dispatch.reform(action))
}

/// Draws the field of a number, and its bounds while the typed text is outside them.
fn number_field(editor: &Editor, number: Number, page: &Page<Action>) -> Html {
    let draft = &editor.draft;
    let text = editor.number.as_ref().filter(|(other, _)| *other == number).map(|(_, text)| text);
    let is_wrong = text.is_some_and(|text| draft.parse_number(number, text).is_none());
    html! {
        <div>
            <label class="editor-number">
                { page.language.translate(words::number(number)) }
                <input
                    class="field"
                    inputmode="numeric"
                    aria-invalid={is_wrong.to_string()}
                    value={text.cloned().unwrap_or_else(|| draft.number(number).to_string())}
                    oninput={typed(page, move |text| Action::TypeNumber(number, text))}
                    onblur={page.on::<FocusEvent>(Action::LeaveNumber)}
                />
            </label>
            if is_wrong {
                { problem(&words::bounds(page.language, draft.bounds(number))) }
            }
        </div>
    }
}

fn hint(text: &str) -> Html {
    html! { <p class="editor-hint">{ text }</p> }
}

fn problem(text: &str) -> Html {
    html! { <p class="editor-problem" role="alert">{ text }</p> }
}

fn button(label: Text, action: Action, page: &Page<Action>) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button class="button" {onclick}>{ page.language.translate(label) }</button> }
}

/// Says what an earlier step lacks, with a button that opens it.
fn missing(draft: &Draft, step: Step, page: &Page<Action>) -> Html {
    html! {
        <>
            { hint(&words::missing(page.language, step, draft.most_allowed())) }
            { button(words::step(step), Action::Show(step), page) }
        </>
    }
}

fn worker_failed(page: &Page<Action>) -> Html {
    html! {
        <>
            { problem(page.language.translate(words::WORKER_FAILED)) }
            { button(words::RETRY, Action::Retry, page) }
        </>
    }
}
