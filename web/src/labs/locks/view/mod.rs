//! The lock lab's picture, and its pages of the side panel.
//!
//! - `table`: the padlocks with their holders and lines;
//! - `graph`, `reasons`, `deadlock`, `client`: the parts of the wait-for graph;
//! - `card`, `badge`, `buttons`: the texts and the buttons of a client;
//! - `vault`, `strip`: the store, and Raft with the collector;
//! - `label`: the labels of messages;
//! - `shapes`: the parts that all of these are made of;
//! - `inspect`: a client, the vault, the collector or a table from the inside;
//! - `figures`: the outcomes of transactions, and their durations.

pub(crate) mod badge;
mod buttons;
pub(crate) mod card;
mod client;
mod deadlock;
pub(crate) mod figures;
pub(crate) mod graph;
pub(crate) mod inspect;
pub(crate) mod label;
pub(crate) mod legend;
mod reasons;
pub(crate) mod script;
pub(crate) mod shapes;
mod strip;
pub(crate) mod table;
pub(crate) mod vault;

use std::fmt::Display;

use lockstep_core::labs::locks::LocksView;
use lockstep_core::scenario::show::Element;

pub(crate) use crate::labs::locks::view::figures::panel;
pub(crate) use crate::labs::locks::view::inspect::{of_node, of_table};
pub(crate) use crate::labs::locks::view::legend::legend;

use crate::labs::locks::geometry::LockPlaces;
use crate::labs::locks::picture::cycle;
use crate::labs::locks::seating::Circle;
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Item, group, list};
use crate::shared::run::Selection;
use crate::shared::ui::Page;
use crate::shared::words::{Language, say, tr};

/// The inputs of the picture's parts.
#[derive(Clone, Copy)]
struct Drawing<'a> {
    shown: &'a Shown<'a>,
    page: &'a Page<Action>,
    locks: &'a LocksView,
    places: &'a LockPlaces,
    /// The clients' places at this moment.
    seats: &'a [Point],
    /// The circle of the deadlock, if there is one.
    circle: Option<Circle>,
}

impl Drawing<'_> {
    /// Pairs rooms with the indexes of their clients. A single room goes to the selected client.
    fn owners<'b>(&self, rooms: &'b [Area]) -> impl Iterator<Item = (usize, Area)> + use<'b> {
        let (clients, hidden) = (&self.locks.clients, usize::from(self.places.cast.hidden()));
        let selection = self.shown.run.selection.filter(|_| hidden + rooms.len() < clients.len());
        let first = clients.iter().position(|it| selection == Some(Selection::Node(it.node)));
        (first.unwrap_or(hidden)..clients.len()).zip(rooms.iter().copied())
    }
}

/// Tells whether the step has a question, whose answer the picture must not show.
fn is_asking(shown: &Shown<'_>) -> bool {
    shown.step.is_some_and(|step| step.ask.is_some())
}

/// Tells whether this is a story of the shop, whose reader has seen no script.
fn is_shop_story(shown: &Shown<'_>) -> bool {
    shown.run.is_told() && shown.run.scene.lab != shown.run.scene.layout.lab
}

/// Names a resource. A story of the shop translates its items, as the captions do.
pub(super) fn resource_name<'a>(shown: &Shown<'_>, name: &'a str) -> &'a str {
    if is_shop_story(shown) { shown.language.item(name) } else { name }
}

fn draw(
    shown: &Shown<'_>,
    page: &Page<Action>,
    locks: &LocksView,
    part: fn(&Drawing<'_>) -> Item,
) -> Item {
    let Some(places) = shown.run.scene.layout.locks() else { return Item::default() };
    let (seats, circle) = places.seats(&cycle(locks));
    let drawing = Drawing { shown, page, locks, places, seats: &seats, circle };
    group("locks", [part(&drawing)])
}

/// Draws the parts below servers and messages: the table, Raft's strips and the graph's arrows.
pub(crate) fn backdrop(shown: &Shown<'_>, page: &Page<Action>, locks: &LocksView) -> Item {
    draw(shown, page, locks, |drawing| {
        let graph = drawing.shown.run.draws(Element::Graph).then(|| graph::graph(drawing));
        list([table::table(drawing), strip::strips(drawing), graph.into()])
    })
}

/// Draws the clients with their cards and buttons, the store and the collector.
pub(crate) fn cast(shown: &Shown<'_>, page: &Page<Action>, locks: &LocksView) -> Item {
    draw(shown, page, locks, |drawing| {
        let LockPlaces { cast, cards, buttons, .. } = drawing.places;
        let card = |(place, (nth, room)): (usize, (usize, Area))| {
            card::card(drawing, nth, room, buttons.get(place).copied())
        };
        let clients = usize::from(cast.hidden())..drawing.seats.len();
        let vault = drawing.shown.run.draws(Element::Store).then(|| vault::vault(drawing));
        let collector =
            drawing.shown.run.draws(Element::Servers).then(|| strip::collector(drawing));
        list([
            list(drawing.owners(cards).enumerate().map(card)),
            list(clients.filter_map(|nth| client::disc(drawing, nth))),
            buttons::buttons(drawing),
            list([vault.into(), collector.flatten().into()]),
        ])
    })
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
