//! The queue lab's picture of lines, and its pages of the side panel.
//!
//! - `picture`: the parts that all nodes share, the keeper and the ledger;
//! - `broker`, `clients`: the other nodes;
//! - `items`, `line`: a broker's messages as envelopes, and their places;
//! - `rates`: the numbers that replace envelopes which are too many to follow;
//! - `routes`: the arrows between the nodes, and the key;
//! - `shapes`: envelopes and timers;
//! - `text`: the picture for screen readers;
//! - `table`: the list of messages, and the followed one;
//! - `figures`: the metrics, and the glossary;
//! - `inspect`: the inspector of a node;
//! - `put`: the form for a producer's message.

mod broker;
mod clients;
pub(crate) mod figures;
pub(crate) mod inspect;
mod items;
mod line;
mod picture;
pub(crate) mod put;
mod rates;
mod routes;
pub(crate) mod shapes;
pub(crate) mod table;
#[cfg(test)]
mod tests;
mod text;

use lockstep_core::lab::Names;
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

pub(super) use crate::labs::queue::view::figures::{all_figures, figures, promises};
pub(super) use crate::labs::queue::view::inspect::of_node;
pub(super) use crate::labs::queue::view::picture::cast;
pub(super) use crate::labs::queue::view::put::bar as put_bar;
pub(super) use crate::labs::queue::view::routes::backdrop;
pub(super) use crate::labs::queue::view::table::{followed, messages};
pub(super) use crate::labs::queue::view::text::lines;

use crate::labs::Action;
use crate::labs::queue::update::Deal;
use crate::labs::queue::view::shapes::{Look, envelope};
use crate::shared::picture::svg;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Shortens a message's name to its number if there is only one producer. The whole system keeps
/// full names, which its other layers use too.
pub(super) fn short(names: Names, name: &str) -> String {
    let number = name.split_once('-').filter(|_| names.producers == 1 && !names.is_shared());
    number.map_or(name, |(_, number)| number).to_owned()
}

/// Draws the legend of the envelopes.
pub(super) fn legend(page: &Page<Action>) -> Html {
    let item = |look: Look| {
        let text = look.name(page.language);
        html! {
            <li key={look.class()}>
                <svg class="mark" viewBox="-12 -9 24 18" aria-hidden="true">
                    <g class={classes!("envelope", look.class())}>
                        { svg(envelope("", (22.0, 16.0), false)) }
                    </g>
                </svg>
                { text }
            </li>
        }
    };
    let items = [Look::Waiting, Look::Ghost, Look::Held, Look::Copy, Look::Dead, Look::Done];
    html! {
        <ul class="legend queue-legend" aria-label={tr!(page.language, "Legend")}>
            { for items.map(item) }
        </ul>
    }
}

/// Returns the handler that highlights a message, or none.
fn point(page: &Page<Action>, message: Option<Transaction>) -> Callback<PointerEvent> {
    page.on(Action::from(Deal::Point(message)))
}
