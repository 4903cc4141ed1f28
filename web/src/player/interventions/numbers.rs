//! Number fields, each with its unit and its error message.

use lockstep_core::sim::disk::DiskSpeed;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::interventions::Action;
use crate::player::interventions::view::cancel;
use crate::shared::run::Run;
use crate::shared::ui::form::{Asked, Blank, Fault, NumberForm};
use crate::shared::ui::inputs;
use crate::shared::ui::{ENTER, Page};
use crate::shared::words::Language;

/// The preset delays, in microseconds.
const DELAYS: [i64; 4] = [5_000, 20_000, 100_000, 500_000];

/// Draws the row of number fields below the stage.
pub(crate) fn bar(page: &Page<Action>, run: &Run, form: &NumberForm) -> Html {
    let names = run.session.names();
    let onsubmit = page.submit(Action::Confirm);
    let read = form.read();
    let faults = read.iter().map(|read| read.err());
    let blanks = form.asked.blanks().iter().zip(faults).enumerate();
    let input = |(place, (blank, fault)): (usize, (&Blank, Option<Fault>))| {
        let (dispatch, form) = (page.dispatch.clone(), form.clone());
        let text = form.texts[place].clone();
        let oninput = Callback::from(move |text: String| {
            let mut form = form.clone();
            form.texts[place] = text;
            dispatch.emit(Action::Numbers(form));
        });
        html! {
            <label key={place} class="labelled">
                <span>{ page.language.blank(*blank) }</span>
                { number(page.language, *blank, &text, fault, None, oninput) }
            </label>
        }
    };
    let found = form.asked.blanks().iter().zip(&read);
    let mut faults = found.filter_map(|(blank, read)| Some((read.err()?, blank.measure())));
    let fault = faults.next().map(|(fault, measure)| page.language.fault(fault, measure));
    let (title, buttons) = match form.asked {
        Asked::Delay(message) => (names.message(message).to_string(), presets(page, form)),
        Asked::Clock(node) => (names.name(node).to_string(), Html::default()),
        Asked::Disk(node) => (format!("{} · Disk", names.name(node)), speeds(page, run, node)),
        Asked::Link { from, to, both_ways } => {
            let arrow = if both_ways { "↔" } else { "→" };
            (format!("{} {arrow} {}", names.name(from), names.name(to)), Html::default())
        }
        Asked::Network => (page.language.all_links().to_owned(), Html::default()),
    };
    html! {
        <form class="tools asking" aria-label={title.clone()} {onsubmit}>
            <strong class="ask">{ title }</strong>
            <span class="pair">{ buttons }</span>
            <span class="pair numbers">{ for blanks.map(input) }</span>
            <span class="wrong" role="alert">
                { fault.clone().unwrap_or_default() }
            </span>
            <button
                class="button strong"
                type="submit"
                aria-disabled={fault.is_some().to_string()}
            >
                { page.language.apply() }
                <kbd>{ ENTER }</kbd>
            </button>
            { cancel(page) }
        </form>
    }
}

/// Draws the buttons that hang a disk or let it recover, except the one for its current speed.
fn speeds(page: &Page<Action>, run: &Run, node: NodeId) -> Html {
    let button = |speed: DiskSpeed| {
        let onclick = page.on::<MouseEvent>(Action::Disk(node, speed));
        let label = page.language.disk_button(speed);
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    };
    let speeds = [DiskSpeed::Hung, DiskSpeed::Normal].into_iter();
    html! { <>{ for speeds.filter(|speed| *speed != run.session.disk_speed(node)).map(button) }</> }
}

/// Draws a button for each preset delay.
fn presets(page: &Page<Action>, form: &NumberForm) -> Html {
    let choose = |delay: i64| {
        let text = Blank::DelayBy.write(delay);
        let pressed = form.texts.first() == Some(&text);
        let label = format!("{text} ms");
        let form = NumberForm { texts: vec![text], ..form.clone() };
        html! {
            <button
                key={delay.unsigned_abs()}
                type="button"
                class="button"
                aria-pressed={pressed.to_string()}
                onclick={page.on::<MouseEvent>(Action::Numbers(form))}
            >
                { label }
            </button>
        }
    };
    html! { <>{ for DELAYS.into_iter().map(choose) }</> }
}

/// Draws a number field with its unit. In a large form, `named` gives its name and the id of its
/// description.
pub(crate) fn number(
    language: Language,
    blank: Blank,
    text: &str,
    fault: Option<Fault>,
    named: Option<(String, String)>,
    change: Callback<String>,
) -> Html {
    let (name, described_by) = named.unzip();
    let oninput = inputs::typed(change);
    html! {
        <span class="measure">
            <input
                class="field"
                {name}
                inputmode="decimal"
                size="6"
                maxlength="12"
                aria-invalid={fault.is_some().to_string()}
                aria-describedby={described_by}
                value={language.decimal(text)}
                {oninput}
            />
            { blank.measure().unit() }
        </span>
    }
}
