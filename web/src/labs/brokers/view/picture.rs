//! The picture of the lines: its parts that all nodes share, the keeper and the ledger.

use lockstep_core::lab::Names;
use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::view::LedgerView;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

use crate::labs::brokers::geometry::{QueuePlaces, TEXT};
use crate::labs::brokers::update::Deal;
use crate::labs::brokers::view::line::Placed;
use crate::labs::brokers::view::point;
use crate::labs::brokers::view::shapes::{Look, drain, envelope, label, stopwatch, text_width};
use crate::labs::figure::{self, Outage, rounded};
use crate::labs::{Action, Shown};
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Layout, Point};
use crate::shared::ui::Page;
use crate::shared::words::{Language, plural, tr};

/// The distance from the top of a line of text to its baseline.
pub(super) const BASELINE: f64 = 12.5;
const RING_ICON: &str = "M3-12.6A13 13 0 0 1 12.4 3.7M9.4 9A13 13 0 0 1-9.4 9M-12.4 3.7\
                         A13 13 0 0 1-3-12.6";
const BOOK_ICON: &str = "M-10-13h20v26h-20zM-5-6h10M-5 0h10M-5 6h6";

/// The inputs of the picture.
pub(super) struct Picture<'a> {
    pub(super) shown: &'a Shown<'a>,
    pub(super) page: &'a Page<Action>,
    pub(super) view: &'a QueueView,
    pub(super) layout: &'a Layout,
    pub(super) places: &'a QueuePlaces,
    pub(super) language: Language,
    pub(super) names: Names,
    /// The highlighted message.
    pub(super) lit: Option<Transaction>,
}

/// Draws all nodes with their messages.
pub(in crate::labs::brokers) fn cast(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &QueueView,
) -> Html {
    let layout = &*shown.run.scene.layout;
    let Some(places) = layout.queue() else { return Html::default() };
    let (language, names, lit) =
        (page.language, shown.run.session.names(), shown.lit_transaction());
    let picture = Picture { shown, page, view, layout, places, language, names, lit };
    html! {
        <g class="queue-lines">
            <g>{ for view.producers.iter().filter_map(|one| picture.producer(one)) }</g>
            <g>{ for view.brokers.iter().map(|one| picture.broker(one)) }</g>
            <g>{ for view.consumers.iter().filter_map(|one| picture.consumer(one)) }</g>
            <g>{ picture.keeper() }</g>
            <g>{ for view.ledger.iter().map(|one| picture.ledger(one)) }</g>
        </g>
    }
}

/// Draws a text in the first line of an area, from its left.
pub(super) fn words(class: &'static str, area: Area, text: &str) -> Html {
    label(class, Point::new(area.left, area.top + BASELINE), text, area.width)
}

impl Picture<'_> {
    /// Makes a drawing the button of a node. A node that does not run gets a badge at `corner`.
    pub(super) fn node(
        &self,
        (node, up, paused): (NodeId, bool, bool),
        class: Classes,
        corner: Point,
        content: Html,
    ) -> Html {
        let state = (!up).then_some("is-down").or(paused.then_some("is-paused"));
        let badge = Outage::of(up, paused).map(|outage| outage.badge(corner, 8.5));
        let content = html! { <>{ content }{ badge.unwrap_or_default() }</> };
        let class = classes!("queue-node", class, state);
        figure::node(self.shown, self.page, node, (class, Point::new(0.0, 0.0)), content)
    }

    /// Returns the word for a node that does not run.
    pub(super) fn outage(&self, up: bool, paused: bool) -> Option<String> {
        let word = if up { tr!(self.language, "paused") } else { tr!(self.language, "crashed") };
        (!up || paused).then(|| word.to_owned())
    }

    /// Draws envelopes, which glide when their places change. A tap follows a message.
    pub(super) fn envelopes(&self, mut placed: Vec<Placed>) -> Html {
        // The order in the document must not depend on the places.
        arrange(&mut placed, |placed| {
            placed.item.message.map_or((0, 0), |it| (it.number.into(), it.requester.0.into()))
        });
        html! { <g>{ for placed.iter().map(|placed| self.envelope(placed)) }</g> }
    }

    fn envelope(&self, Placed { item, area, note }: &Placed) -> Html {
        let centre = area.centre();
        let is_lit = item.message.is_some() && item.message == self.lit;
        let class = classes!(
            "envelope",
            item.look.class(),
            item.floats.then_some("in-memory"),
            is_lit.then_some("is-lit"),
            (item.look == Look::Ghost && item.left == Some(0.0)).then_some("is-overdue"),
            item.name.is_none().then_some("is-stack"),
        );
        let timer = match (note, &item.note) {
            (Some(note), Some(text)) => {
                let watch = if item.left.is_some() { 18.0 } else { 0.0 };
                let width = text_width(text).min(note.width - watch);
                let left = note.middle() - centre.x - f64::midpoint(width, watch);
                let top = note.top - centre.y;
                html! {
                    <>
                        if let Some(share) = item.left {
                            { stopwatch(Point::new(left + 7.5, top + 8.0), share) }
                        }
                        { words("envelope-note", Area::new(left + watch, top, width, TEXT), text) }
                    </>
                }
            }
            _ => {
                let y = area.height / 2.0 + if item.look == Look::Held { 3.5 } else { 0.0 };
                item.left.map(|left| drain(y, area.width - 6.0, left)).unwrap_or_default()
            }
        };
        let follow =
            item.message.map(|it| self.page.on::<MouseEvent>(Action::from(Deal::Follow(it))));
        let text = if item.look == Look::Done && item.name.is_some() {
            format!("✓{}", item.text)
        } else {
            item.text.clone()
        };
        let content = html! {
            <g
                data-letter={item.name.clone()}
                onclick={follow}
                onpointerover={point(self.page, item.message)}
                onpointerout={point(self.page, None)}
            >
                { envelope(&text, (area.width, area.height), item.name.is_none()) }
                { timer }
            </g>
        };
        let stack = || [item.look.class(), if item.floats { " floats" } else { "" }].concat();
        figure::gliding(item.name.clone().unwrap_or_else(stack), class, centre, content)
    }

    fn keeper(&self) -> Html {
        let keeper = &self.view.keeper;
        let members = self.view.ring.shares.len();
        let is_removed = !keeper.missing.is_empty()
            && self.view.ring.shares.iter().all(|(name, _)| !keeper.missing.contains(name));
        let status = if is_removed {
            let names = self.language.enumerated(&keeper.missing);
            self.language.with_label(&names, tr!(self.language, "not in ring"))
        } else if keeper.missing.is_empty() && self.view.brokers.len() > 1 {
            plural!(self.language, members, "ring: {members} broker", "ring: {members} brokers")
        } else {
            self.language.queue_missing(&keeper.missing)
        };
        let who = (keeper.node, keeper.up, keeper.paused);
        self.service(who, ("ring-icon", RING_ICON), status, !keeper.missing.is_empty())
    }

    fn ledger(&self, ledger: &LedgerView) -> Html {
        let status = self.language.queue_effects(ledger.effects, ledger.messages);
        let who = (ledger.node, ledger.up, ledger.paused);
        self.service(who, ("book-icon", BOOK_ICON), status, ledger.effects > ledger.messages)
    }

    /// Draws the keeper or the ledger: an icon if there is room, its name and its status.
    fn service(
        &self,
        who @ (node, up, paused): (NodeId, bool, bool),
        (class, icon): (&'static str, &'static str),
        status: String,
        is_alarming: bool,
    ) -> Html {
        let card = self.layout.card(node.index());
        let indent = if card.width > 130.0 { 38.0 } else { 6.0 };
        let first = Area::new(card.left + indent, card.top + 4.0, card.width - indent - 3.0, TEXT);
        let status = self.outage(up, paused).unwrap_or(status);
        let tone = if is_alarming || !up { "is-alarm" } else { "" };
        let content = html! {
            <>
                { rounded("body", card, 8.0) }
                if indent > TEXT {
                    <g transform={translate(Point::new(card.left + 18.0, card.centre().y))}>
                        <path {class} d={icon} />
                    </g>
                }
                { words("service-name", first, &self.language.node_label(self.names.name(node))) }
                { words(tone, Area { top: first.bottom(), ..first }, &status) }
            </>
        };
        let corner = Point::new(card.left + card.width - 11.0, card.top + 11.0);
        self.node(who, classes!("service"), corner, content)
    }
}
