//! The form for a request to a node: a row of fields and a button that sends it.

use yew::prelude::*;

use crate::player::interventions::Action;
use crate::player::interventions::view::cancel;
use crate::shared::ui::inputs;
use crate::shared::ui::{ENTER, Page};
use crate::shared::words::tr;

/// Draws the row. `fault` explains why its input is invalid.
pub(crate) fn bar(page: &Page<Action>, fields: Html, fault: Option<&'static str>) -> Html {
    let onsubmit = page.submit(Action::Confirm);
    html! {
        <form class="tools asking" aria-label={tr!(page.language, "Operation")} {onsubmit}>
            { fields }
            if let Some(fault) = fault {
                <small class="effect wrong" role="status">{ fault }</small>
            }
            <button class="button strong" type="submit" aria-disabled={fault.is_some().to_string()}>
                { tr!(page.language, "Send") }
                <kbd>{ ENTER }</kbd>
            </button>
            { cancel(page) }
        </form>
    }
}

/// Draws a drop-down list of numbered options.
pub(crate) fn choice(
    label: &'static str,
    now: u8,
    options: impl Iterator<Item = (u8, String)>,
    choose: Callback<u8>,
) -> Html {
    let onchange = choose.reform(|value: String| value.parse().unwrap_or(0));
    let option = |(number, text): (u8, String)| {
        let value = number.to_string();
        html! { <option key={number} {value} selected={number == now}>{ text }</option> }
    };
    html! {
        <label class="labelled">
            <span>{ label }</span>
            { inputs::select(onchange, html! {
                <select class="field">{ for options.map(option) }</select>
            }) }
        </label>
    }
}

/// Draws a text field that is `size` characters wide and accepts `most` characters.
pub(crate) fn text(
    label: &'static str,
    text: &str,
    (size, most): (usize, usize),
    change: Callback<String>,
) -> Html {
    let oninput = inputs::typed(change);
    html! {
        <label class="labelled">
            <span>{ label }</span>
            <input
                class="field"
                size={size.to_string()}
                maxlength={most.to_string()}
                value={text.to_owned()}
                {oninput}
            />
        </label>
    }
}
