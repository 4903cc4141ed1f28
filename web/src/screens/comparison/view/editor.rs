//! The editor: the machines, the duration, and a row for each fault.

use lockstep_core::comparison::{Comparison, MACHINES, Target};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::screens::comparison::draft::{Draft, Mistake, Row};
use crate::screens::comparison::view::{ADD, EDITOR};
use crate::screens::comparison::{Action, Edit, Kind, words};
use crate::shared::ui::file::read;
use crate::shared::ui::icons::{icon, icon_button, paths};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, say, sentences, tr};

/// The id of the error message.
const ERROR: &str = "fault-error";

pub(super) fn editor(draft: &Draft, comparison: &Comparison, page: &Page<Action>) -> Html {
    let (language, edit) = (page.language, &page.of(Action::Edit));
    let machines = tr!(language, "Machines");
    let duration = tr!(language, "Duration");
    let counts = (MACHINES.low..=MACHINES.high).filter_map(|count| u8::try_from(count).ok());
    let counts = counts.map(|it| (it.to_string(), it == draft.machines, Edit::Machines(it)));
    let is_wrong = draft.mistake == Some(Mistake::Duration);
    let rows = (0..draft.rows.len()).map(|index| row(draft, index, comparison, edit));
    let hint = tr!(
        language,
        "Each protocol has its own leader; in PBFT it is the primary. A liar splits into twins, \
         which each talk to half of the servers and to one client.",
    );
    let close = tr!(page.language, "Close");
    html! {
        <section class="fault-editor" aria-labelledby={EDITOR}>
            <header>
                <h2 id={EDITOR} tabindex="-1">{ tr!(language, "Faults") }</h2>
                { icon_button(page, close, paths::CLOSE, Action::ToggleEditor) }
            </header>
            <div class="fault-fields">
                <label>{ machines }{ select(edit, "machines", machines, counts.collect()) }</label>
                <label>
                    { duration }
                    { number(edit, duration, &draft.duration, is_wrong, Edit::Duration) }
                    { "s" }
                </label>
            </div>
            { error(draft, None, language) }
            <ol>{ for rows }</ol>
            <button
                id={ADD}
                class="button"
                disabled={draft.is_full()}
                onclick={edit.click(|| Edit::Add)}
            >
                { icon(paths::PLUS) }{ tr!(language, "Add a fault") }
            </button>
            <p class="hint">{ hint }</p>
            { files(draft, page) }
        </section>
    }
}

fn row(draft: &Draft, index: usize, comparison: &Comparison, page: &Page<Edit>) -> Html {
    let (language, row, place) = (page.language, &draft.rows[index], index + 1);
    let at = tr!(language, "Time in seconds");
    let kind = tr!(language, "Kind", context = "kind of fault");
    let by = tr!(language, "Extra delay in milliseconds");
    let remove = tr!(language, "Remove");
    let option = |it| (words::kind(language, it).to_owned(), it == row.kind, Edit::Kind(index, it));
    let at_is_wrong = matches!(draft.mistake, Some(Mistake::At(row, _)) if row == index);
    let by_is_wrong = draft.mistake == Some(Mistake::By(index));
    let name = say!(language, "Fault {place}");
    html! {
        <li key={row.key}>
            <div class="fault-row" role="group" aria-label={name}>
                <label>
                    { number(page, at, &row.at, at_is_wrong, move |text| Edit::At(index, text)) }
                    { "s" }
                </label>
                <div class="fault-fields">
                    <span>{ select(page, "kind", kind, Kind::ALL.map(option).into()) }</span>
                    <span class="fault-targets">{ targets(row, index, draft.machines, page) }</span>
                    if row.kind.is_slowdown() {
                        <label>
                            { "+" }
                            { number(page, by, &row.by, by_is_wrong, move |it| {
                                Edit::By(index, it)
                            }) }
                            { "ms" }
                        </label>
                    }
                </div>
                { icon_button(page, remove, paths::CLOSE, Edit::Remove(index)) }
            </div>
            { error(draft, Some(index), language) }
            { without_effect(draft, index, comparison, language) }
        </li>
    }
}

/// Draws a `select` for each target. For a partition, draws a row of toggles for each group.
fn targets(row: &Row, index: usize, machines: u8, page: &Page<Edit>) -> Html {
    let (language, choices) = (page.language, row.choices(machines));
    if row.kind != Kind::Partition {
        let labels = [tr!(language, "Target"), tr!(language, "Other end")];
        let list = |(end, chosen): (usize, &Target)| {
            let option = |it: &Target| {
                (words::target(language, *it), it == chosen, Edit::Target(index, end, *it))
            };
            // Key by kind: a reused `select` would keep the user's choice for the previous kind.
            let key = format!("{} {end}", words::kind(language, row.kind));
            select(page, &key, labels[end], choices.iter().map(option).collect())
        };
        return row.groups[0].iter().enumerate().map(list).collect();
    }
    let group = |(group, members): (usize, &Vec<Target>)| {
        let switch = |target: &Target| {
            let name = words::target(language, *target);
            html! {
                <button
                    key={name.clone()}
                    class="button"
                    aria-pressed={members.contains(target).to_string()}
                    onclick={page.on::<MouseEvent>(Edit::Toggle(index, group, *target))}
                >
                    { name }
                </button>
            }
        };
        let label = tr!(language, "Cut off from the rest");
        html! {
            <span key={group} role="group" aria-label={label}>
                { for choices.iter().map(switch) }
            </span>
        }
    };
    row.groups.iter().enumerate().map(group).collect()
}

/// Draws a `select`. Each option is its text, whether it is selected, and the edit that it sends.
fn select(
    page: &Page<Edit>,
    key: &str,
    label: &'static str,
    options: Vec<(String, bool, Edit)>,
) -> Html {
    let option = |(index, (text, selected, _)): (usize, &(String, bool, Edit))| {
        let value = index.to_string();
        html! { <option key={text.clone()} {value} selected={*selected}>{ text }</option> }
    };
    let drawn: Html = options.iter().enumerate().map(option).collect();
    let onchange = page.dispatch.filter_reform(move |value: String| {
        options.get(value.parse::<usize>().ok()?).map(|(.., edit)| edit.clone())
    });
    let list = html! { <select {key} class="field" aria-label={label}>{ drawn }</select> };
    inputs::select(onchange, list)
}

fn number(
    page: &Page<Edit>,
    label: &'static str,
    text: &str,
    is_wrong: bool,
    edit: impl Fn(String) -> Edit + 'static,
) -> Html {
    let oninput = inputs::typed(page.dispatch.reform(edit));
    html! {
        <input
            class="field"
            inputmode="decimal"
            autocomplete="off"
            aria-label={label}
            aria-invalid={is_wrong.to_string()}
            aria-describedby={is_wrong.then_some(ERROR)}
            value={text.to_owned()}
            {oninput}
        />
    }
}

/// Draws the draft's error if it belongs to `row`. `None` stands for errors outside the rows.
fn error(draft: &Draft, row: Option<usize>, language: Language) -> Html {
    let stale = tr!(language, "The picture shows the last valid faults.");
    html! {
        if let Some(mistake) = draft.mistake.as_ref().filter(|mistake| mistake.row() == row) {
            <p id={ERROR} class="protocols-error" role="alert">
                { sentences([words::mistake(language, mistake).as_str(), stale]) }
            </p>
        }
    }
}

/// Names the runs in which a row's fault found no target, such as a server to restart.
fn without_effect(
    draft: &Draft,
    index: usize,
    comparison: &Comparison,
    language: Language,
) -> Html {
    let fault = draft.order().iter().position(|row| *row == index);
    let Some(fault) = fault.filter(|_| draft.mistake.is_none()) else { return Html::default() };
    let missed = comparison.runs.iter().filter(|run| run.hits[fault].is_empty());
    let names = language.enumerated(missed.map(|run| run.contender.title));
    let text =
        say!(language, "No effect in {names}: at that time there is nothing for it to act on.");
    html! { if !names.is_empty() { <p class="no-effect" role="status">{ text }</p> } }
}

/// Draws the buttons that save and open a script file.
fn files(draft: &Draft, page: &Page<Action>) -> Html {
    let open = page.dispatch.reform(Action::Read);
    let onchange = Callback::from(move |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            read(&file, open.clone());
        }
        // Reset the input, so that the same file can be chosen again after a correction.
        input.set_value("");
    });
    html! {
        <footer>
            <button
                class="button"
                disabled={draft.mistake.is_some()}
                onclick={page.click(|| Action::Save)}
            >
                { tr!(page.language, "Save as a file") }
            </button>
            <label class="button file-button">
                { tr!(page.language, "Open a file") }
                <input type="file" accept=".json,.json5,.jsonc,.txt,application/json" {onchange} />
            </label>
        </footer>
    }
}
