//! The lock lab: what it has on the stage besides servers and messages, and its pages of the side
//! panel.
//!
//! - `table`: what is locked, who holds it and who waits, in order;
//! - `graph`: who waits for whom, with the clients as its nodes;
//! - `card`, `badge`: a client's card, and the label on its edge;
//! - `vault`: what the locks protect, and the collector;
//! - `inspect`: a client, the vault, the collector or a table from the inside;
//! - `figures`: what became of transactions, and how long things take.

pub(crate) mod badge;
pub(crate) mod card;
pub(crate) mod figures;
pub(crate) mod graph;
pub(crate) mod inspect;
pub(crate) mod legend;
pub(crate) mod script;
pub(crate) mod table;
pub(crate) mod vault;

use std::fmt::Display;
use std::rc::Rc;

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::view::LockerView;
use yew::prelude::*;

pub(crate) use crate::labs::locks::view::figures::panel;
pub(crate) use crate::labs::locks::view::inspect::{of_node, of_table};
pub(crate) use crate::labs::locks::view::legend::legend;

use crate::labs::{Action, Shown};
use crate::shared::run::Selection;
use crate::shared::ui::Page;
use crate::shared::words::{Language, say, tr};
use lockstep_core::sim::process::NodeId;

/// What lies below servers and messages: the table, and who waits for whom.
pub(crate) fn backdrop(shown: &Shown<'_>, page: &Page<Action>, locks: &LocksView) -> Html {
    let Some(places) = shown.run.scene.layout.locks() else { return Html::default() };
    html! {
        <g class="locks">
            { table::table(shown, page, locks, places) }
            { graph::edges(shown, page, locks, places) }
        </g>
    }
}

/// Clients, the vault and the collector.
pub(crate) fn cast(shown: &Shown<'_>, page: &Page<Action>, locks: &LocksView) -> Html {
    let layout = &shown.run.scene.layout;
    let flags = |node: NodeId| {
        let selected = shown.run.selection == Some(Selection::Node(node));
        (selected, shown.interventions.concerns(shown.run, node))
    };
    let locker = |(nth, client): (usize, &LockerView)| {
        card::card(page, locks, nth, Rc::clone(layout), flags(client.node))
    };
    let (collector, vault) = (locks.collector.as_ref(), &locks.vault);
    let counts_sales = shown.run.scene.lab != shown.run.scene.layout.lab;
    html! {
        <>
            <g>{ for locks.clients.iter().enumerate().map(locker) }</g>
            <g>{ vault::card(page, vault, Rc::clone(layout), counts_sales, flags(vault.node)) }</g>
            <g>
                { for collector.map(|one| {
                    vault::collector(page, one, Rc::clone(layout), flags(one.node))
                }) }
            </g>
        </>
    }
}

/// Returns the name of a mode.
pub(crate) fn mode_name(language: Language, mode: &str) -> &'static str {
    match mode {
        "x" => tr!(language, "exclusive", context = "lock mode"),
        _ => tr!(language, "shared", context = "lock mode"),
    }
}

/// Describes a lock that is held, after the name of its holder or of its resource.
pub(crate) fn held_lock(language: Language, name: impl Display, mode: &str, token: u64) -> String {
    let mode = mode_name(language, mode);
    // Translators: {name} is a client or a resource, and {mode} is "shared" or "exclusive".
    say!(language, "{name} {mode}, token {token}")
}
