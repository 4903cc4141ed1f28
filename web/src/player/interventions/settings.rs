//! The settings dialog of a running simulation. Each setting can be changed from the cursor on, or
//! compared with a run that has another value from the start.

use lockstep_core::lab::Lab;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::registry::numbering::Listed;
use yew::prelude::*;

use crate::player::interventions::Action;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{sentences, words};

/// The most values of a declared setting that are all offered.
const MAX_OFFERED: u64 = 5;

/// Draws the contents of the dialog.
pub(crate) fn dialog(run: &Run, page: &Page<Action>) -> Html {
    let lab = run.session.config().lab();
    let settings = AnySetting::of_lab(lab)
        .filter_map(|setting| Some(row(page, lab, setting, run.session.setting(setting)?)));
    html! {
        <>
            <h3>{ page.language.changing_settings() }</h3>
            <p class="hint">{ page.language.settings_intro() }</p>
            <ul class="switches">{ for settings }</ul>
        </>
    }
}

/// Lists the values that are offered for a setting. A declared lab offers all if they are few, and
/// else half, once and twice the default.
fn offered(setting: AnySetting) -> Vec<u64> {
    let AnySetting::Declared(Listed { row, .. }) = setting else {
        return words(setting.lab()).offered(setting).to_vec();
    };
    if row.bounds.high - row.bounds.low < MAX_OFFERED || !row.options.is_empty() {
        return (row.bounds.low..=row.bounds.high).collect();
    }
    let around = [row.default / 2, row.default, (2 * row.default).max(1)];
    let mut values = around.map(|value| row.bounds.clamp(value)).to_vec();
    values.dedup();
    values
}

fn row(page: &Page<Action>, lab: Lab, setting: AnySetting, now: u64) -> Html {
    let language = page.language;
    let name = language.setting(setting);
    // Name the layer, because several layers have a lease or a timeout.
    let name = if lab.layers().is_empty() {
        name.to_owned()
    } else {
        format!("{} · {name}", language.lab(setting.lab()))
    };
    let button = |value: u64, compares: bool| {
        let action = if compares { Action::Compare } else { Action::Set };
        let text = language.set_to(&language.setting_value(setting, value), compares);
        html! {
            <button
                key={text.clone()}
                class="button small"
                aria-label={language.with_label(&name, &text)}
                onclick={page.on::<MouseEvent>(action(setting, value))}
            >
                { text }
            </button>
        }
    };
    let offered = offered(setting);
    let others = || offered.iter().filter(|value| **value != now);
    let buttons = |compares: bool| -> Html {
        html! { <>{ for others().map(|value| button(*value, compares)) }</> }
    };
    // With many values, comparing and changing each get their own row.
    let rows = match others().count() {
        0..=2 => vec![html! { <>{ buttons(true) }{ buttons(false) }</> }],
        _ => vec![buttons(true), buttons(false)],
    };
    let rows = rows.into_iter().map(|row| html! { <div class="dialog-tools">{ row }</div> });
    html! {
        <li key={setting.name()}>
            <p>
                <strong>{ name }</strong>
                { language.with_label("", &language.setting_value(setting, now)) }
            </p>
            <small class="effect">
                { sentences([language.setting_effect(setting), language.voids(setting, now)]) }
            </small>
            { for rows }
        </li>
    }
}
