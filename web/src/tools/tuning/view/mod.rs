//! The dialog of the search for better settings, and the buttons that open it.

mod plot;
mod table;

use lockstep_core::tuning::Report;
use yew::prelude::*;

use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Text, tr};
use crate::tools::tuning::{Action, DEFAULT_TRAFFIC, Status, TRAFFIC, Tuning, words};

/// Draws the button that opens the search for the current run.
pub(crate) fn way_in(page: &Page<Action>) -> Html {
    html! {
        <button class="button" onclick={page.on::<MouseEvent>(Action::Show)}>
            { tr!(page.language, "Find better settings") }
        </button>
    }
}

/// Draws the button that leads from an opened run back to the results.
pub(crate) fn way_back(page: &Page<Action>) -> Html {
    button(page, "button", words::BACK, Action::Return)
}

fn button(page: &Page<Action>, class: &'static str, text: Text, action: Action) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button {class} {onclick}>{ page.language.translate(text) }</button> }
}

pub(crate) fn dialog(tuning: &Tuning, page: &Page<Action>) -> Html {
    if let Some(Err(why)) = tuning.finding {
        return html! { <p role="status">{ page.language.translate(words::unsearchable(why)) }</p> };
    }
    let (headline, sentences) = words::status(page.language, tuning.status, tuning.report());
    html! {
        <>
            <div class="tuning-head">
                <div role="status">
                    <h3>{ headline }</h3>
                    { for sentences.into_iter().map(|text| html! { <p>{ text }</p> }) }
                </div>
                { controls(tuning, page) }
            </div>
            { for tuning.report().map(|report| results(tuning, report, page)) }
        </>
    }
}

/// Draws the limit on heartbeat traffic, the progress, and Stop.
fn controls(tuning: &Tuning, page: &Page<Action>) -> Html {
    let language = page.language;
    let onchange = page
        .dispatch
        .reform(|value: String| Action::Search(value.parse().unwrap_or(DEFAULT_TRAFFIC)));
    let option = |factor: u64| {
        html! {
            <option value={factor.to_string()} selected={factor == tuning.traffic}>
                { words::traffic(language, factor) }
            </option>
        }
    };
    // One button serves all states, so that it keeps the focus.
    let (text, action) = match tuning.status {
        Status::Running => (words::STOP, Action::Stop),
        _ => (words::AGAIN, Action::Search(tuning.traffic)),
    };
    let percent = tuning.report().map_or(0, |report| report.percent).to_string();
    let progress = language.translate(words::PROGRESS);
    html! {
        <div class="tuning-controls">
            <label>
                { language.translate(words::TRAFFIC) }
                { inputs::select(onchange, html! {
                    <select class="field">{ for TRAFFIC.map(option) }</select>
                }) }
            </label>
            { button(page, "button", text, action) }
            if tuning.status == Status::Running {
                <progress max="100" value={percent} aria-label={progress} />
            }
        </div>
    }
}

fn results(tuning: &Tuning, report: &Report, page: &Page<Action>) -> Html {
    let Some((selected, _)) = tuning.selection() else { return Html::default() };
    let language = page.language;
    let paragraph = |text: String| html! { <p>{ text }</p> };
    html! {
        <div class="tuning-results">
            { plot::plot(report, selected, page) }
            <section class="tuning-selected" aria-label={language.translate(words::SELECTED)}>
                <div>
                    <code>{ tuning.selected_text() }</code>
                    <p>{ words::remarks(language, report, selected) }</p>
                </div>
                <div class="tuning-actions">
                    if selected > 0 {
                        { button(page, "primary", words::APPLY, Action::Apply) }
                    }
                    { button(page, "button", words::OPEN_RUN, Action::OpenRun) }
                    { button(page, "button", words::COPY, Action::Copy) }
                </div>
            </section>
            { table::table(report, selected, tuning.shows_all, page) }
            <div class="tuning-method">
                <p>{ language.translate(words::CAVEAT) }</p>
                <details>
                    <summary>{ language.translate(words::METHOD) }</summary>
                    { for words::method(language, report).map(paragraph) }
                    { for words::script(language, &report.plan).map(paragraph) }
                </details>
            </div>
        </div>
    }
}
