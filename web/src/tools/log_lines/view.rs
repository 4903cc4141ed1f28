//! The panel of log lines: its title, its filters and the list, whose newest line stays in sight.

use lockstep_core::lab::Names;
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, say, tr};
use crate::tools::log_lines::tail::Row;
use crate::tools::log_lines::{Action, LIST, LogLines};
use crate::tools::search::events::{key, marked, toggle};

pub(crate) fn panel(lines: &LogLines, run: &Run, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, run.session.names());
    let node = language.node_label(names.name(lines.node));
    let title = if lines.of_all {
        say!(language, "Log lines of all nodes")
    } else {
        say!(language, "Log lines of {node}")
    };
    let (rows, is_cut) = lines.shown();
    let remark = match (rows.is_empty(), is_cut) {
        (true, _) if lines.lags(&run.session) => Some(tr!(language, "Looking…")),
        (_, true) => Some(tr!(language, "“All events” has the earlier ones.")),
        (true, false) => Some(tr!(language, "No matching lines so far.")),
        (false, false) => None,
    };
    let rows = rows.into_iter().map(|one| row(one, lines.of_all, names, language));
    html! {
        <aside class="panel log-lines" aria-label={tr!(language, "Log lines")}>
            <div class="panel-head">
                <h2>{ title.clone() }</h2>
                { icon_button(page, tr!(language, "Close log lines"), paths::CLOSE, Action::Close) }
            </div>
            { filters(lines, page) }
            <div id={LIST} class="log-tail" role="group" aria-label={title} tabindex="0">
                <div>
                    <p class="nothing">{ remark.unwrap_or_default() }</p>
                    <ol>{ for rows }</ol>
                </div>
            </div>
        </aside>
    }
}

fn filters(lines: &LogLines, page: &Page<Action>) -> Html {
    let (language, tail, of_all) = (page.language, &lines.tail, lines.of_all);
    let wrong = tail.mistake.as_ref().map(|why| language.wrong_expression(why));
    let packets = Action::Packets(!tail.has_packets);
    html! {
        <div class="log-filters">
            <input
                class="field"
                type="search"
                aria-label={tr!(language, "Search")}
                placeholder={tr!(language, "Search")}
                aria-invalid={tail.mistake.is_some().then_some("true")}
                value={tail.text.clone()}
                oninput={inputs::typed(page.dispatch.reform(Action::Search))}
            />
            { toggle(page, tr!(language, "All nodes"), of_all, Action::AllNodes(!of_all)) }
            { toggle(page, tr!(language, "Packets"), tail.has_packets, packets) }
            <button class="button" onclick={page.on::<MouseEvent>(Action::Events)}>
                { tr!(language, "All events") }
            </button>
            <p class="wrong" role="status">{ wrong }</p>
        </div>
    }
}

/// Draws a line. It names its writer, unless that is the node of the title.
fn row(row: &Row, of_all: bool, names: Names, language: Language) -> Html {
    let Row { line, found: Some([words, fields, sentence]), .. } = row else {
        return Html::default();
    };
    let writer = if line.by_simulator {
        // Translators: The writer of a log line about something that no node can know.
        Some(say!(language, "simulator"))
    } else {
        of_all.then(|| language.node_label(names.name(line.event.node)))
    };
    let class =
        classes!(line.by_simulator.then_some("by-simulator"), line.is_routine.then_some("routine"));
    html! {
        <li key={key(line.event.id)} {class}>
            <span class="log-time">{ language.seconds(line.event.time_us) }</span>
            <span class="log-text">
                if let Some(writer) = writer {
                    <b>{ format!("{writer}: ") }</b>
                }
                <span lang="en">{ marked(words) }</span>
                if !fields.is_empty() {
                    <small lang="en">{ " " }{ marked(fields) }</small>
                }
                if !sentence.is_empty() {
                    <small class="translated">{ marked(sentence) }</small>
                }
            </span>
        </li>
    }
}
