//! The picture, as a table of protocols and phases in one of two arrangements.

use yew::prelude::*;

use crate::screens::comparison::scale::Scale;
use crate::screens::comparison::view::cell::cell;
use crate::screens::comparison::view::{machines, percent};
use crate::screens::comparison::{Action, Board, heading, words};
use crate::shared::ui::Page;
use crate::shared::words::{Language, say, tr};

/// The width of the column of names, in percent. The style sheet indents the clock by as much.
const NAMES_WIDTH: f64 = 14.0;

/// Draws a row for each protocol, with time running to the right.
pub(super) fn wide(board: &Board, scale: &Scale, page: &Page<Action>) -> Html {
    let (language, runs) = (page.language, &board.comparison.runs);
    let phases = 0..runs[0].phases.len();
    let widths = scale.widths().map(|width| width * (100.0 - NAMES_WIDTH) / 100.0);
    let column = |(key, width): (usize, f64)| html! { <col {key} width={percent(width)} /> };
    let heading = |phase: usize| {
        html! { <th key={phase} scope="col">{ phase_heading(board, phase, language) }</th> }
    };
    let corner = html! { <td key="legend">{ legend(language) }</td> };
    let row = |run: usize| {
        let name = html! { <th key="name" scope="row">{ protocol(board, run, page) }</th> };
        let cells = phases.clone().map(|phase| cell(board, run, phase, language));
        html! { <tr key={run}>{ for [name].into_iter().chain(cells) }</tr> }
    };
    html! {
        <table key="wide" aria-label={label(language)}>
            <colgroup>
                { for [NAMES_WIDTH].into_iter().chain(widths).enumerate().map(column) }
            </colgroup>
            <thead><tr>{ for [corner].into_iter().chain(phases.clone().map(heading)) }</tr></thead>
            <tbody>{ for (0..runs.len()).map(row) }</tbody>
        </table>
    }
}

/// Draws a column for each protocol, with the phases one below the other.
pub(super) fn stacked(board: &Board, page: &Page<Action>) -> Html {
    let (language, runs) = (page.language, &board.comparison.runs);
    let name = |run: usize| html! { <th key={run} scope="col">{ protocol(board, run, page) }</th> };
    let rows = |phase: usize| {
        html! {
            <tbody key={phase}>
                <tr>
                    <th scope="rowgroup" colspan={runs.len().to_string()}>
                        { phase_heading(board, phase, language) }
                    </th>
                </tr>
                <tr>{ for (0..runs.len()).map(|run| cell(board, run, phase, language)) }</tr>
            </tbody>
        }
    };
    let head = html! { <thead key="head"><tr>{ for (0..runs.len()).map(name) }</tr></thead> };
    html! {
        <div key="stacked">
            <table aria-label={label(language)}>
                { for [head].into_iter().chain((0..runs[0].phases.len()).map(rows)) }
            </table>
            { legend(language) }
        </div>
    }
}

fn label(language: Language) -> &'static str {
    tr!(language, "Each protocol in each phase")
}

fn legend(language: Language) -> Html {
    let text = tr!(language, "one write answered");
    html! { <p class="tick-legend" aria-hidden="true">{ text }</p> }
}

/// Draws a protocol's name and the button that opens its run.
fn protocol(board: &Board, run: usize, page: &Page<Action>) -> Html {
    let title = board.comparison.runs[run].contender.title;
    let open = tr!(page.language, "Open this run");
    let label = say!(page.language, "Open this run: {title}");
    html! {
        <>
            <b>{ title }</b>
            <button
                class="open-run"
                aria-label={label}
                onclick={page.on::<MouseEvent>(Action::OpenRun(run))}
            >
                { open }
            </button>
        </>
    }
}

/// Draws a phase's faults and times, and the machines if they are alike in all runs.
fn phase_heading(board: &Board, phase: usize, language: Language) -> Html {
    let comparison = &board.comparison;
    let (names, window) = (comparison.script.names(), comparison.runs[0].phases[phase].window);
    let servers = || words::machines_of_all(language, comparison, phase);
    html! {
        <div class="phase-heading">
            <b>{ heading::heading(language, comparison, phase) }</b>
            <small>{ words::window(language, window) }</small>
            if let Some(shared) = machines::shared(comparison, phase) {
                { machines::row(names, &shared, servers()) }
            }
        </div>
    }
}
