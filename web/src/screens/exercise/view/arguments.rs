//! The arguments of a declared lab's request: buttons for named options, and a field for a number.

use lockstep_core::lab::declared::Number;
use lockstep_core::lab::{Lab, LabConfig};
use yew::prelude::*;

use crate::screens::exercise::{Action, MoveForm};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::words;

/// Draws a control for each argument. Returns `None` unless the move is a declared lab's request.
pub(super) fn controls(form: &MoveForm, config: &LabConfig, page: &Page<Action>) -> Option<Html> {
    let arguments = form.arguments(config)?;
    let control = |(index, (row, text)): (usize, &(Number, &str))| match row.options {
        [] => number(form, (index, row, text), config.lab(), page),
        _ => options(form, (index, row, text), config.lab(), page),
    };
    Some(html! { <div class="move-text">{ for arguments.iter().enumerate().map(control) }</div> })
}

/// An argument's index, its row and its present text.
type Argument<'a> = (usize, &'a Number, &'a str);

fn options(
    form: &MoveForm,
    (index, row, text): Argument<'_>,
    lab: Lab,
    page: &Page<Action>,
) -> Html {
    let term = |name| words(lab).term(page.language, name);
    let option = |name: &&'static str| {
        let pressed = (*name == text).to_string();
        let onclick = page.on::<MouseEvent>(Action::Form(Some(form.with_argument(index, name))));
        html! {
            <li key={*name}>
                <button type="button" class="button node-chip" aria-pressed={pressed} {onclick}>
                    { term(*name) }
                </button>
            </li>
        }
    };
    html! {
        <div key={row.name} class="move-text" role="group" aria-label={term(row.name)}>
            { term(row.name) }
            <ul>{ for row.options.iter().map(option) }</ul>
        </div>
    }
}

fn number(
    form: &MoveForm,
    (index, row, text): Argument<'_>,
    lab: Lab,
    page: &Page<Action>,
) -> Html {
    let (name, before) = (words(lab).term(page.language, row.name), form.clone());
    let oninput = inputs::typed(
        page.dispatch
            .reform(move |text: String| Action::Form(Some(before.with_argument(index, &text)))),
    );
    html! {
        <label key={row.name} class="move-text">
            { page.language.with_aside(&name, &format!("{}–{}", row.bounds.low, row.bounds.high)) }
            <input
                class="field"
                inputmode="numeric"
                autocomplete="off"
                value={text.to_owned()}
                {oninput}
            />
        </label>
    }
}
