//! What the letters and colours of the cache lab mean.

use yew::prelude::*;

use crate::labs::Action;
use crate::labs::cache::view::tile;
use crate::shared::geometry::Point;
use crate::shared::picture::svg;
use crate::shared::ui::Page;
use crate::shared::words::{text, tr};

/// The legend.
pub(crate) fn legend(page: &Page<Action>) -> Html {
    let items = [
        ("M", text!("modified", context = "MESI state")),
        ("E", text!("exclusive", context = "MESI state")),
        ("S", text!("shared", context = "MESI state")),
        ("I", text!("invalid", context = "MESI state")),
        ("IS_D", text!("transient")),
    ];
    html! {
        <ul class="legend cache-legend" aria-label={tr!(page.language, "Legend")}>
            { for items.into_iter().map(|(state, word)| html! {
                <li key={state}>
                    <svg class="swatch" viewBox="0 0 20 20" aria-hidden="true">
                        { svg(tile(state, Point::new(10.0, 10.0))) }
                    </svg>
                    { page.language.translate(word) }
                </li>
            }) }
        </ul>
    }
}
