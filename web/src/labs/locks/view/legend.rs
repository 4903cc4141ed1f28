//! The legend of the lock lab's shapes.

use yew::prelude::*;

use crate::labs::Action;
use crate::labs::locks::view::shapes::padlock;
use crate::shared::geometry::Area;
use crate::shared::picture::svg;
use crate::shared::ui::Page;
use crate::shared::words::{text, tr};

/// Draws the legend.
pub(crate) fn legend(page: &Page<Action>) -> Html {
    let lock = |class: &'static str| svg(padlock(class, Area::new(4.0, 7.0, 11.0, 9.0), 6.0));
    let waiter = html! { <g class="lock-seat waits"><circle cx="11" cy="8" r="6.5" /></g> };
    let line = |class: &'static str| {
        html! {
            <g class={classes!("wait", class)}>
                <path class="way" d="M1 8H15" />
                <path class="head" d="M22 8l-8-4v8z" />
            </g>
        }
    };
    let items = [
        (text!("exclusive", context = "lock mode"), lock("exclusive")),
        (text!("shared", context = "lock mode"), lock("shared")),
        (text!("waits", context = "legend of locks"), waiter),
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
