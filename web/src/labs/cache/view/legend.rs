//! What the letters and colours of the cache lab mean.

use lockstep_core::scenario::show::Picture;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::cache::coherence::Look;
use crate::labs::cache::folding;
use crate::labs::cache::view::tile;
use crate::shared::geometry::Point;
use crate::shared::picture::svg;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{text, tr};

/// Draws the switch for the whole diagram, where the states may be one row.
pub(crate) fn whole_switch(run: &Run, page: &Page<Action>) -> Html {
    let is_whole = run.focus.picture == Some(Picture::States);
    let onclick = page.on::<MouseEvent>(Look::Whole(!is_whole).into());
    html! {
        if folding::has_row(run) {
            <button class="button" aria-pressed={is_whole.to_string()} {onclick}>
                { tr!(page.language, "Whole state diagram") }
            </button>
        }
    }
}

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
