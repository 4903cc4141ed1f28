//! The buttons that put a lock client's script together.

use lockstep_core::lab::LabConfig;
use yew::prelude::*;

use crate::labs;
use crate::screens::exercise::form::has_script_keys;
use crate::screens::exercise::{Action, MoveForm};
use crate::shared::ui::Page;

/// Draws a button for each lock. The chosen ones are numbered in the order of the script.
pub(super) fn keys(form: &MoveForm, config: &LabConfig, page: &Page<Action>) -> Option<Html> {
    if !has_script_keys(&form.permission.kind, config) {
        return None;
    }
    let parts = labs::page(config.lab()).script_parts(page.language, config);
    let keys = parts.into_iter().map(|(label, steps)| {
        let number = form.text.find(&steps).map(|at| form.text[..at].matches("lock ").count() + 1);
        let onclick = page.on::<MouseEvent>(Action::Form(Some(form.with_steps_toggled(&steps))));
        let pressed = number.is_some().to_string();
        html! {
            <li key={steps} data-number={number.map(|it| it.to_string())}>
                <button type="button" class="button strong" aria-pressed={pressed} {onclick}>
                    { label }
                </button>
            </li>
        }
    });
    Some(html! { <ul class="script-keys">{ for keys }</ul> })
}
