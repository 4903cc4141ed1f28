//! A problem's picture. It is plain HTML, so its rows and boxes are real controls, and its text has
//! the reader's own size.

use lockstep_core::problems::{Board, Cell, Part, Row};
use yew::prelude::*;

use super::{Action, Posed};
use crate::player::stage::server::term_class;
use crate::shared::ui::Page;
use crate::shared::words;

/// The widest name that fits the narrow first column, in Latin letters.
const MAX_SHORT_NAME: usize = 3;

pub(super) fn board(posed: &Posed, page: &Page<Action>) -> Html {
    let Board { rows, columns } = &posed.deal.sheet.board;
    let is_long =
        |row: &Row| row.part != Part::Heading && words::columns(&row.name) > MAX_SHORT_NAME;
    let class = classes!(
        "problem-board",
        rows.iter().any(is_long).then_some("has-long-names"),
        rows.iter().any(|row| row.pick.is_some()).then_some("has-ends"),
    );
    let row = |(key, it): (usize, &Row)| row(key, it, *columns, posed, page);
    html! { <div {class}>{ for rows.iter().enumerate().map(row) }</div> }
}

fn row(key: usize, row: &Row, columns: u8, posed: &Posed, page: &Page<Action>) -> Html {
    // An empty box fills each column that no cell has.
    let slot = |column: u8| match row
        .cells
        .iter()
        .find(|it| (it.column..it.column + it.span).contains(&column))
    {
        Some(it) => (it.column == column).then(|| cell(it, posed, page)),
        None => Some(html! { <span key={column} /> }),
    };
    let end = if posed.is_answered && !row.result.is_empty() { &row.result } else { &row.note };
    let content = html! {
        <>
            <b>{ &row.name }{ " " }</b>
            <span class="problem-cells">{ for (0..columns).filter_map(slot) }</span>
            <span class="problem-end">{ end }</span>
        </>
    };
    let class = classes!(
        "problem-row",
        match row.part {
            Part::Heading if row.cells.is_empty() => "is-heading is-title",
            Part::Heading => "is-heading",
            Part::Subject => "is-subject",
            Part::Silent => "is-silent",
            Part::Choice => "is-choice",
            Part::Plain => "",
        }
    );
    control(key, (class, None), row.pick, content, (posed, page))
}

fn cell(cell: &Cell, posed: &Posed, page: &Page<Action>) -> Html {
    let class = classes!(
        "problem-cell",
        format!("span-{}", cell.span),
        cell.tint.map(term_class),
        cell.is_open.then_some("is-open"),
        (cell.is_deciding && posed.is_answered).then_some("is-deciding"),
    );
    let name = cell.pick.map(|pick| &posed.deal.sheet.picks[usize::from(pick)]);
    // A box that only shows a term or a letter needs its pick's name.
    let label = name.filter(|_| cell.detail.is_empty()).map(|name| {
        match name.ends_with(&cell.text) && cell.tint.is_none() {
            true => name.clone(),
            false => page.language.with_label(name, &cell.text),
        }
    });
    let content = html! { <>{ &cell.text }{ " " }<small>{ &cell.detail }</small></> };
    control(cell.column.into(), (class, label), cell.pick, content, (posed, page))
}

/// Draws a row or a box. If it has a pick, it is a button, or a checkbox where an answer is a set.
fn control(
    key: usize,
    (mut class, label): (Classes, Option<String>),
    pick: Option<u8>,
    content: Html,
    (posed, page): (&Posed, &Page<Action>),
) -> Html {
    let Some(pick) = pick else { return html! { <span {key} {class}>{ content }</span> } };
    let (is_picked, is_right) = (posed.picked.has(pick), posed.deal.right.has(pick));
    let is_set = posed.deal.sheet.nothing.is_some();
    class.push(match (is_picked, is_right) {
        _ if !posed.is_answered => None,
        (true, false) => Some("is-wrong"),
        (false, true) => Some("is-missed"),
        (true, true) => Some("is-right"),
        (false, false) => None,
    });
    html! {
        <button
            {key}
            {class}
            role={is_set.then_some("checkbox")}
            aria-checked={is_set.then(|| is_picked.to_string())}
            aria-label={label}
            disabled={posed.is_answered}
            onclick={page.on::<MouseEvent>(Action::Pick(pick))}
        >
            { content }
        </button>
    }
}
