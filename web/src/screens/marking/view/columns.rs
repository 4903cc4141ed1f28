//! The columns that were read from each table, and the controls that correct them.

use lockstep_core::marking::read::{Basis, Layout, Pick, Role, Taken};
use yew::prelude::*;

use crate::screens::marking::{Action, Kept, Marking, words};
use crate::shared::ui::slots::{SLOT, filled};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::say;

/// The maximum number of tables that are listed without folding.
const MAX_LISTED: usize = 3;
/// The value of the option for "no column".
const NOTHING: &str = "none";

/// Draws a line for each table, which expands to show the controls.
pub(super) fn columns(marking: &Marking, page: &Page<Action>, is_printed: bool) -> Html {
    let kept = marking.inputs.iter().filter_map(|input| input.kept.as_ref());
    let tables =
        Vec::from_iter(kept.flat_map(|it| it.settled.iter().map(move |table| (it, table))));
    let one = |(key, (kept, layout)): (usize, &(&Kept, &Layout))| {
        let is_named =
            |it: &&Taken| !it.columns.is_empty() || !matches!(it.role, Role::Id | Role::Email);
        let named = layout.taken.iter().filter(is_named).map(|taken| named(layout, taken, page));
        let fields = layout.taken.iter().map(|taken| field(kept.file, layout, taken, page));
        let source = SLOT;
        let title = say!(page.language, "Columns of {source}");
        html! {
            <details {key} class="marking-columns">
                <summary>
                    <b>{ filled(&title, [html! { <bdi>{ &layout.source }</bdi> }]) }</b>
                    { for named }
                    { " " }<u>{ page.language.translate(words::CORRECT) }</u>
                </summary>
                if kept.bytes.is_empty() {
                    <p>{ page.language.translate(words::ADD_AGAIN) }</p>
                } else {
                    <div>{ for fields }</div>
                }
            </details>
        }
    };
    let list = html! { <div>{ for tables.iter().enumerate().map(one) }</div> };
    html! {
        if tables.len() > MAX_LISTED && !is_printed {
            <details class="marking-columns">
                <summary>{ words::tables(page.language, tables.len()) }</summary>
                { list }
            </details>
        } else {
            { list }
        }
    }
}

/// Draws a role with the headings of its columns.
fn named(layout: &Layout, taken: &Taken, page: &Page<Action>) -> Html {
    let (language, is_guessed) = (page.language, taken.basis == Basis::Guessed);
    let (role, columns) = (words::role(language, taken.role), SLOT);
    let text = if is_guessed {
        // Translators: the role is what a table's columns hold, such as "Name".
        say!(language, "{role}: {columns} (guessed)")
    } else {
        say!(language, "{role}: {columns}")
    };
    html! {
        <>
            { " " }
            <span class={classes!(is_guessed.then_some("mark-flag"))}>
                { filled(&text, [html! { <bdi>{ labels(layout, taken, page) }</bdi> }]) }
            </span>
        </>
    }
}

fn labels(layout: &Layout, taken: &Taken, page: &Page<Action>) -> String {
    let labels = Vec::from_iter(taken.columns.iter().map(|column| layout.label(*column)));
    if labels.is_empty() {
        page.language.translate(words::NONE).to_owned()
    } else {
        labels.join(" + ")
    }
}

/// Draws the field that chooses a role's column.
fn field(file: usize, layout: &Layout, taken: &Taken, page: &Page<Action>) -> Html {
    let (language, table, role) = (page.language, layout.source.clone(), taken.role);
    let onchange = page.dispatch.reform(move |value: String| {
        let pick =
            value.parse().ok().map(Pick::Index).or((value == NOTHING).then_some(Pick::Nothing));
        Action::Correct { file, table: table.clone(), role, pick }
    });
    let chosen = match (taken.basis, taken.columns.first()) {
        (Basis::Chosen, Some(column)) => column.to_string(),
        (Basis::Chosen, None) => NOTHING.to_owned(),
        _ => String::new(),
    };
    let fixed = [("", words::AUTOMATIC), (NOTHING, words::NO_COLUMN)];
    let fixed =
        fixed.map(|(value, label)| (value.to_owned(), language.translate(label).to_owned()));
    let columns = layout.headings.iter().map(|(at, _)| (at.to_string(), layout.label(*at)));
    let option = |(value, label): (String, String)| {
        let selected = value == chosen;
        html! { <option {value} {selected}>{ label }</option> }
    };
    html! {
        <label>
            { words::role(language, role) }
            { inputs::select(onchange, html! {
                <select class="field">
                    { for fixed.into_iter().chain(columns).map(option) }
                </select>
            }) }
        </label>
    }
}
