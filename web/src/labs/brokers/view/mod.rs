//! The queue lab: what it has on the stage besides messages on their way, and its pages of the side
//! panel.
//!
//! - `ring`: which part of the circle belongs to whom, and where messages lie on it;
//! - `cards`: brokers with what they store, consumers with what they have, and all others;
//! - `stored`: a broker's messages, in memory and on disk;
//! - `chips`: messages as small tiles;
//! - `table`: the messages, and the one that is followed;
//! - `figures`: how well it goes, and what is promised and what not;
//! - `inspect`: a node from the inside;
//! - `put`: what a producer is to put.

pub(crate) mod cards;
pub(crate) mod chips;
pub(crate) mod figures;
pub(crate) mod inspect;
pub(crate) mod put;
pub(crate) mod ring;
pub(crate) mod stored;
pub(crate) mod table;

use lockstep_core::lab::Names;
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

pub(super) use crate::labs::brokers::view::cards::cast;
pub(super) use crate::labs::brokers::view::figures::{all_figures, figures, promises};
pub(super) use crate::labs::brokers::view::inspect::of_node;
pub(super) use crate::labs::brokers::view::put::bar as put_bar;
pub(super) use crate::labs::brokers::view::ring::ring;
pub(super) use crate::labs::brokers::view::table::{followed, messages};

use crate::labs::Action;
use crate::labs::brokers::update::Deal;
use crate::labs::brokers::view::chips::tile;
use crate::shared::ui::Page;
use crate::shared::words::{Text, text, tr};

/// Shortens a message's name to its number if there is only one producer. The whole system keeps
/// full names, which its other layers use too.
pub(super) fn short(names: Names, name: &str) -> String {
    let number = name.split_once('-').filter(|_| names.producers == 1 && !names.is_shared());
    number.map_or(name, |(_, number)| number).to_owned()
}

/// What the tiles mean.
pub(super) fn legend(page: &Page<Action>) -> Html {
    let item = |(class, word): (&'static str, Text)| {
        let text = page.language.translate(word);
        html! {
            <li key={class}>
                <svg class="mark" viewBox="0 0 22 16" aria-hidden="true">
                    { tile(class, if class == "done" { "✓" } else { "1" }, 22.0) }
                </svg>
                { text }
            </li>
        }
    };
    let items = [
        ("own", text!("waiting here")),
        ("out", text!("with a consumer")),
        ("copy", text!("copy", context = "noun")),
        ("dead", text!("dead letter")),
        ("done", text!("done")),
    ];
    html! {
        <ul class="legend queue-legend" aria-label={tr!(page.language, "Legend")}>
            { for items.map(item) }
        </ul>
    }
}

/// What points at a message, or at none: all that belongs to it stands out meanwhile.
fn point(page: &Page<Action>, message: Option<Transaction>) -> Callback<PointerEvent> {
    page.on(Action::from(Deal::Point(message)))
}
