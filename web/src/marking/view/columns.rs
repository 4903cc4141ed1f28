//! The columns that were taken of each table, and the fields that correct them.

use lockstep_core::marking::read::{Basis, Layout, Pick, Role, Taken};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::marking::words::{self, text};
use crate::marking::{Action, Marking};
use crate::ui::Page;

/// The most tables that are listed without folding.
const MAX_LISTED: usize = 3;
/// The value of the option that takes no column.
const NOTHING: &str = "none";

/// Draws a line for each table, which opens to show the fields.
pub(super) fn columns(marking: &Marking, page: &Page<Action>, is_printed: bool) -> Html {
    let kept = marking.inputs.iter().filter_map(|input| input.kept.as_ref());
    let tables =
        Vec::from_iter(kept.flat_map(|it| it.layouts.iter().map(|table| (it.file, table))));
    let one = |(key, (file, layout)): (usize, &(usize, &Layout))| {
        let is_named =
            |it: &&Taken| !it.columns.is_empty() || !matches!(it.role, Role::Id | Role::Email);
        let named = layout.taken.iter().filter(is_named).map(|taken| named(layout, taken, page));
        let fields = layout.taken.iter().map(|taken| field(*file, layout, taken, page));
        html! {
            <details {key} class="marking-columns">
                <summary>
                    <b>{ text(page.language, words::COLUMNS) }<bdi>{ &layout.source }</bdi></b>
                    { for named }
                    { " " }<u>{ text(page.language, words::CORRECT) }</u>
                </summary>
                <div>{ for fields }</div>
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

/// Names a role and its columns.
fn named(layout: &Layout, taken: &Taken, page: &Page<Action>) -> Html {
    let is_guessed = taken.basis == Basis::Guessed;
    html! {
        <>
            { " " }
            <span class={classes!(is_guessed.then_some("mark-flag"))}>
                { words::role(page.language, taken.role) }{ ": " }
                <bdi>{ labels(layout, taken, page) }</bdi>
                if is_guessed {
                    { text(page.language, words::GUESSED) }
                }
            </span>
        </>
    }
}

fn labels(layout: &Layout, taken: &Taken, page: &Page<Action>) -> String {
    let labels = Vec::from_iter(taken.columns.iter().map(|column| layout.label(*column)));
    if labels.is_empty() { text(page.language, words::NONE).to_owned() } else { labels.join(" + ") }
}

/// Draws the field that chooses a role's column.
fn field(file: usize, layout: &Layout, taken: &Taken, page: &Page<Action>) -> Html {
    let (language, table, role) = (page.language, layout.source.clone(), taken.role);
    let onchange = page.dispatch.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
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
    let fixed = fixed.map(|(value, label)| (value.to_owned(), text(language, label).to_owned()));
    let columns = layout.headings.iter().map(|(at, _)| (at.to_string(), layout.label(*at)));
    let option = |(value, label): (String, String)| {
        let selected = value == chosen;
        html! { <option {value} {selected}>{ label }</option> }
    };
    html! {
        <label>
            { words::role(language, role) }
            <select class="field" {onchange}>
                { for fixed.into_iter().chain(columns).map(option) }
            </select>
        </label>
    }
}
