//! The values that one tap compares the run with.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{LabConfig, Session};
use lockstep_core::registry::numbering::Listed;
use yew::prelude::*;

use crate::player::interventions::Action;
use crate::shared::ui::Page;
use crate::shared::words::{Language, capitalised, say, words};
use crate::tools::settings::edit::{bounds, in_force};

/// The most values of a declared setting that are all offered.
const MAX_OFFERED: u64 = 7;

/// A button that starts a comparison.
pub(crate) struct Offer {
    pub(crate) text: String,
    /// The accessible name, without the name of the value.
    pub(crate) label: String,
    pub(crate) onclick: Callback<MouseEvent>,
}

impl Offer {
    /// Creates the button for one other value.
    pub(crate) fn of(language: Language, value: String, onclick: Callback<MouseEvent>) -> Self {
        Self { label: say!(language, "Compare with “{value}”"), text: value, onclick }
    }
}

/// Draws a line with the name of a value, the value in force, and the offers.
pub(crate) fn row(language: Language, name: &str, now: &str, offers: Vec<Offer>) -> Html {
    let button = |Offer { text, label, onclick }| {
        let (key, label) = (label.clone(), language.with_label(&name, &label));
        html! { <button {key} class="button small" aria-label={label} {onclick}>{ text }</button> }
    };
    html! {
        <li key={name}>
            <p><strong>{ name }</strong>{ language.with_label("", &now) }</p>
            <div class="dialog-tools">{ for offers.into_iter().map(button) }</div>
        </li>
    }
}

/// Draws a line for each setting. Its offers grow a branch that has the other value from the start.
pub(crate) fn settings(session: &Session, page: &Page<Action>) -> Vec<Html> {
    let (config, language) = (session.config(), page.language);
    let line = |setting: AnySetting| {
        let (now, name) = (in_force(session, setting)?, capitalised(language.setting(setting)));
        // Name the layer, because several layers have a lease or a timeout.
        let name = if config.lab().layers().is_empty() {
            name
        } else {
            format!("{} · {name}", language.lab(setting.lab()))
        };
        let offer = |value| {
            let onclick = page.on(Action::Compare(setting, value));
            Offer::of(language, language.setting_value(setting, value), onclick)
        };
        let others = offered(config, setting).into_iter().filter(|value| *value != now);
        let now = language.setting_value(setting, now);
        Some(row(language, &name, &now, others.map(offer).collect()))
    };
    AnySetting::of_lab(config.lab()).filter_map(line).collect()
}

/// Lists the values that are offered for a setting. A declared lab offers all that are possible if
/// they are few, and else half, once and twice the default.
fn offered(config: &LabConfig, setting: AnySetting) -> Vec<u64> {
    let AnySetting::Listed(Listed { row, .. }) = setting else {
        return words(setting.lab()).offered(setting).to_vec();
    };
    let bounds = bounds(config, setting);
    if bounds.high - bounds.low < MAX_OFFERED || !row.options.is_empty() {
        return (bounds.low..=bounds.high).collect();
    }
    let around = [row.default / 2, row.default, (2 * row.default).max(1)];
    let mut values = around.map(|value| bounds.clamp(value)).to_vec();
    values.dedup();
    values
}
