//! The cache lab's picture and its tabs in the side panel.
//!
//! - `card`, `values`: the frame, the rows and the words of any card;
//! - `node`: a cache's card, with a lettered tile for each line;
//! - `lease`: the bars below a cache;
//! - `home`: the card of a home, or of the memory on a bus;
//! - `bus`: the line of a snooping bus;
//! - `key`: the text below the cards;
//! - `bar`: the switches for the line and the picture;
//! - `mesi`: the four stable states of the chosen line, with a token for each cache;
//! - `diagram`: all states of the chosen line, and their transitions;
//! - `transactions`: the open and the recently finished transactions;
//! - `trail`: the messages of the followed transaction;
//! - `table`: the protocol's transition tables;
//! - `inspect`: the inspector of a cache, a home or the bus;
//! - `figures`: the metrics.

pub(crate) mod access;
mod bar;
pub(crate) mod bus;
mod card;
pub(crate) mod diagram;
pub(crate) mod figures;
pub(crate) mod home;
pub(crate) mod inspect;
mod key;
pub(crate) mod lease;
pub(crate) mod legend;
pub(crate) mod mesi;
pub(crate) mod node;
pub(crate) mod table;
#[cfg(test)]
mod tests;
pub(crate) mod text;
pub(crate) mod trail;
pub(crate) mod transactions;
mod values;

use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::address::{Line, Word};
use lockstep_core::labs::cache::protocol::message::Transaction;
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::labs::system::ext::*;
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

pub(crate) use crate::labs::cache::view::figures::{all as all_figures, panel};
pub(crate) use crate::labs::cache::view::inspect::of_node;
pub(crate) use crate::labs::cache::view::legend::legend;
pub(crate) use crate::labs::cache::view::table::{dialog as table_dialog, panel as table};
pub(crate) use crate::labs::cache::view::trail::followed;

use crate::labs::cache::coherence::{LineState, Move};
use crate::labs::cache::moves_of;
use crate::labs::cache::view::card::Card;
use crate::labs::cache::words::bus::message_name;
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, group, line, list, rect, text};
use crate::shared::run::{Run, Selection};
use crate::shared::ui::Page;
use crate::shared::words::{Language, tr};

/// Draws the cards, the state diagram and the list of transactions.
pub(crate) fn cast(shown: &Shown<'_>, page: &Page<Action>, view: &CacheView) -> Option<Item> {
    let (run, layout) = (shown.run, &shown.run.scene.layout);
    let (places, chosen) = (layout.cache()?, chosen_node(shown, view));
    // The lanes of the highlighted transaction's messages are drawn.
    let lit = shown.lit_transaction();
    let messages = run.scene.view.messages.iter();
    let of_lit = messages.filter(|message| lit.is_some() && transaction(run, message) == lit);
    let lines = view.lines.iter().filter(|it| places.folding.shows_line(it.line));
    let name_width =
        lines.map(|it| Font::BOLD.width(&line_name(shown, it.line))).fold(0.0, f64::max);
    let card =
        |node, area, outage| Card { shown, page, view, places, node, area, outage, name_width };
    let caches = view.caches.iter().filter(|it| layout.shows(it.node.index())).map(|it| {
        let card = card(it.node, layout.card(it.node.index()), Outage::of(it.up, it.paused));
        node::draw(&card, it, it.node == chosen)
    });
    let home = |node, up, paused| card(node, layout.home_card(node), Outage::of(up, paused));
    let homes = view.homes.iter().filter(|it| !places.folding.homes.contains(&it.node.0));
    let homes = homes.map(|it| home::draw(&home(it.node, it.up, it.paused), Some(it)));
    let memory = view.bus.iter().map(|it| home::draw(&home(it.node, it.up, it.paused), None));
    let within =
        |area: Area, draw: &dyn Fn(Area) -> Item| (area.height > 0.0).then(|| draw(area)).into();
    let bar = || bar::bar(shown, page, view, places);
    let parts = [
        within(places.bar, &|_| run.draws(Element::Switches).then(bar).into()),
        places.switches.map(|areas| bar::beside_home(shown, page, view, areas)).into(),
        within(places.states, &|area| mesi::diagram(shown, page, view, area)),
        list(of_lit.map(|message| line("way-of", layout.way(message)))),
        list(caches),
        list(homes.chain(memory)),
        within(places.key, &|_| {
            run.draws(Element::Key).then(|| key::key(shown, view, places)).into()
        }),
        within(places.diagram, &|area| diagram::diagram(shown, page, view, chosen, area)),
        within(places.transactions, &|area| transactions::draw(shown, page, view, area)),
    ];
    Some(group("coherence", parts))
}

/// Names a line. A story of the shop calls it by the item whose price it holds.
fn line_name(shown: &Shown<'_>, line: u8) -> String {
    let system = shown.run.scene.view.system().filter(|_| shown.run.is_told());
    let item = system.and_then(|system| system.shop.stock.get(usize::from(line)));
    item.map_or_else(|| Line(line).to_string(), |item| shown.language.item(&item.name).into())
}

/// The most messages that all have labels. Beyond it, only the highlighted transaction's do.
const MAX_SAYING: usize = 14;
/// The most words in a message's label.
const MAX_WORDS_SAID: u8 = 2;
/// The greatest width of a message's label, without its receiver.
const MAX_LABEL: f64 = 150.0;
/// The card width from which neighbouring messages have room to name their receivers.
const ROOMY_CARD: f64 = 200.0;
/// The card width below which a story's messages have room only for their kind and line.
const TIGHT_CARD: f64 = 100.0;

/// Returns the transaction that a message belongs to.
pub(crate) fn transaction(run: &Run, message: &MessageView) -> Option<Transaction> {
    let about = message.coherence()?;
    let requester = run.session.names().id(about.requester)?;
    Some(Transaction { requester, number: about.number })
}

/// Returns a message's label.
pub(crate) fn says(
    shown: &Shown<'_>,
    message: &MessageView,
    lit: Option<Transaction>,
) -> Option<AttrValue> {
    let (view, layout) = (&shown.run.scene.view, &shown.run.scene.layout);
    let many = view.messages.len() > MAX_SAYING;
    if many && (lit.is_none() || transaction(shown.run, message) != lit) {
        return None;
    }
    let card_width = layout.card_width;
    let is_roomy = layout.told && card_width >= ROOMY_CARD;
    let Some(about) = message.coherence() else {
        // With several homes, renewals are too many to label.
        let is_named = is_roomy && shown.run.session.names().homes == 1;
        let is_named = is_named && message.kind == MessageKind::Lease;
        return is_named.then(|| tr!(shown.language, "renewal").into());
    };
    let is_tight = layout.told && card_width < TIGHT_CARD;
    let is_short = !is_tight && view.cache().is_some_and(|cache| cache.words <= MAX_WORDS_SAID);
    let says = message_name(about.says, about.words.is_some(), shown.run.session.names().bus);
    let name = line_name(shown, about.line);
    let mut text = match &about.words {
        // More words would cover the neighbouring messages. The inspector has them all.
        Some(words) if is_short => format!("{says} {name}={words}"),
        _ => format!("{says} {name}"),
    };
    if layout.told && !is_tight && about.acks > 0 {
        let acks = shown.language.awaited(CacheState::SM_A, Some(about.acks));
        text = shown.language.with_clause(&if is_roomy { &text } else { says }, &acks);
    }
    text = Font::PLAIN.fit(&[&text, says], MAX_LABEL, 1).concat();
    if is_roomy || shown.run.is_plain() && view.messages.len() <= 2 {
        text = format!("{text} → {}", message.to);
    }
    Some(text.into())
}

/// Returns the cache that the state diagram is about: the selected one, or else the one with the
/// latest transition of the chosen line.
fn chosen_node(shown: &Shown<'_>, cache: &CacheView) -> NodeId {
    let nodes = || cache.caches.iter().map(|one| one.node);
    if let Some(Selection::Node(node)) = shown.run.selection
        && nodes().any(|other| other == node)
    {
        return node;
    }
    let line = shown.run.focus.line;
    let is_here = |one: &Move| one.line == line && matches!(one.from, LineState::Cache(_));
    let last = moves_of(shown.run).iter().rev().find(|one| is_here(one));
    last.map(|one| one.node).or_else(|| nodes().next()).unwrap_or(NodeId(0))
}

/// Returns the classes of a state's tile. A transient state has the colour of its origin, in a
/// dashed frame with the colour of its destination.
fn state_class(state: &str) -> Classes {
    let mut letters = state.chars().filter(|letter| "MESI".contains(*letter));
    let class = |letter: char| match letter {
        'M' => "st-m",
        'E' => "st-e",
        'S' => "st-s",
        _ => "st-i",
    };
    let from = class(letters.next().unwrap_or('I'));
    let to = state.contains('_').then(|| match letters.next() {
        Some('M') => "transient to-m",
        Some('E') => "transient to-e",
        Some('S') => "transient to-s",
        // A directory in `S_D` is headed for S.
        None | Some(_) if state == "S_D" => "transient to-s",
        _ => "transient to-i",
    });
    classes!("tile", from, to)
}

/// Draws a state as a lettered tile round a point.
fn tile(state: &str, at: Point) -> Item {
    let face = rect("", Area::around(at, (18.0, 18.0)), 4.0).role(Role::Sign);
    group(state_class(state), [face, text("", at, Font::BOLD, state.get(..1).unwrap_or("I"))])
}

/// Draws a state's tile within a text.
fn state_text(state: &str, label: &str) -> Html {
    html! { <code class={classes!(state_class(state), "text")}>{ label }</code> }
}

/// Returns a line's words as plain text, with "(stale)" after each stale one.
fn words_said(language: Language, words: &[Word], stale: &[bool]) -> String {
    let word = |(nth, word): (usize, &Word)| {
        let is_stale = stale.get(nth).copied().unwrap_or(false);
        let sign =
            if is_stale { language.with_aside("", &tr!(language, "stale")) } else { String::new() };
        format!("{word}{sign}")
    };
    words.iter().enumerate().map(word).collect::<Vec<_>>().join(" ")
}
