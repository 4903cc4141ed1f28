//! All logs side by side: a row for each server, a column for each index.

use lockstep_core::lab::LabView;
use yew::prelude::*;

use crate::player::stage::server::{Cell, Sign, cell, term_class};
use crate::shared::ui::Page;
use crate::shared::words::{text, tr};
use crate::tools::inspect::Action;

/// The number of log indexes that fit in the panel.
const COLUMNS: u64 = 12;

/// Draws the last entries of every server's log.
pub(crate) fn matrix(page: &Page<Action>, view: &LabView) -> Html {
    if view.last_index == 0 {
        return html! {
            <p class="nothing">{ tr!(page.language, "No server has an entry yet.") }</p>
        };
    }
    let first = (view.last_index + 1).saturating_sub(COLUMNS).max(1);
    let indexes: Vec<u64> = (first..=view.last_index).collect();
    let rows = view.servers.iter().map(|server| Row {
        name: server.name.to_string(),
        cells: indexes.iter().map(|index| cell(server, *index)).collect(),
        newest: server.log.last().map(|entry| (entry.index, entry.operation.to_string())),
    });
    table(page, &indexes, &rows.collect::<Vec<_>>())
}

struct Row {
    name: String,
    cells: Vec<Cell>,
    newest: Option<(u64, String)>,
}

/// Draws the table and its legend. Each cell shows the term of its entry.
fn table(page: &Page<Action>, indexes: &[u64], rows: &[Row]) -> Html {
    let column = |index: &u64| html! { <th key={*index} scope="col">{ index }</th> };
    let row = |row: &Row| {
        html! {
            <tr key={row.name.clone()}>
                <th scope="row">{ &row.name }</th>
                { for row.cells.iter().map(|cell| entry(page, cell)) }
            </tr>
        }
    };
    let newest = rows.iter().filter_map(|row| {
        let (index, operation) = row.newest.as_ref()?;
        Some(html! {
            <li key={row.name.clone()}>
                <b>{ &row.name }</b>{ format!(" {index}: {operation}") }
            </li>
        })
    });
    let all = rows.iter().flat_map(|row| &row.cells);
    let seen: Vec<Sign> = all.filter_map(|cell| cell.sign).collect();
    let signs = Sign::ALL.into_iter().filter(|sign| seen.contains(sign)).map(|sign| {
        let word = page.language.translate(sign.word());
        html! { <li key={word}><span class="sample">{ sign.letter() }</span>{ word }</li> }
    });
    html! {
        <div class="logs">
            <div class="matrix-box">
                <table class="matrix">
                    <thead>
                        <tr>
                            <td></td>
                            { for indexes.iter().map(column) }
                        </tr>
                    </thead>
                    <tbody>{ for rows.iter().map(row) }</tbody>
                </table>
            </div>
            <ul class="entry-legend">
                <li>
                    <span class="sample committed term-1"></span>
                    { tr!(page.language, "committed") }
                </li>
                <li>
                    <span class="sample stored term-1"></span>
                    { tr!(page.language, "not committed") }
                </li>
                <li><span class="sample missing"></span>{ tr!(page.language, "missing") }</li>
                { for signs }
            </ul>
            <h3 class="section">{ tr!(page.language, "last") }</h3>
            <ul class="newest">{ for newest }</ul>
        </div>
    }
}

fn entry(page: &Page<Action>, cell: &Cell) -> Html {
    let (class, mut term, state) = match cell.entry {
        None if cell.sign.is_some() => (classes!("compacted"), String::new(), text!("snapshot")),
        None => (classes!("missing"), String::new(), text!("missing")),
        Some((term, true)) => {
            (classes!("committed", term_class(term)), term.to_string(), text!("committed"))
        }
        Some((term, false)) => {
            (classes!("stored", term_class(term)), term.to_string(), text!("not committed"))
        }
    };
    let mut title = page.language.translate(state).to_owned();
    if let Some(sign) = cell.sign {
        term.push_str(sign.letter());
        if cell.entry.is_some() {
            title = page.language.with_clause(&page.language.translate(sign.word()), &title);
        }
    }
    html! {
        <td key={cell.index}>
            <span class={classes!("sample", class)} {title}>{ term }</span>
        </td>
    }
}
