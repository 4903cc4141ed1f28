//! What the shapes of the lock lab mean.

use yew::prelude::*;

use crate::labs::Action;
use crate::shared::ui::Page;
use crate::shared::words::{text, tr};

/// The legend.
pub(crate) fn legend(page: &Page<Action>) -> Html {
    let pill = |class: &'static str| {
        html! { <rect class={classes!("pill", class)} x="1" y="3" width="20" height="10" rx="5" /> }
    };
    let line = |class: &'static str| {
        html! {
            <g class={classes!("wait", class)}>
                <path class="way" d="M1 8H15" />
                <path class="head" d="M22 8l-8-4v8z" />
            </g>
        }
    };
    let items = [
        (text!("holds", context = "legend of locks"), pill("holds")),
        (text!("waits", context = "legend of locks"), pill("waits")),
        (text!("waits for a holder"), line("hard")),
        (text!("queued behind"), line("soft")),
        (text!("deadlock"), line("hard lit")),
    ];
    html! {
        <ul class="legend lock-legend" aria-label={tr!(page.language, "Legend")}>
            { for items.into_iter().map(|(word, mark)| html! {
                <li key={page.language.translate(word)}>
                    <svg class="swatch" viewBox="0 0 23 16" aria-hidden="true">{ mark }</svg>
                    { page.language.translate(word) }
                </li>
            }) }
        </ul>
    }
}
