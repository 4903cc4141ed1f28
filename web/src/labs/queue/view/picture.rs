//! The picture of the lines: its parts that all nodes share, the keeper and the ledger.

use lockstep_core::lab::Names;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::view::LedgerView;
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;
use yew::classes;

use crate::labs::queue::geometry::{QueuePlaces, TEXT};
use crate::labs::queue::update::Deal;
use crate::labs::queue::view::line::{Placed, WATCH};
use crate::labs::queue::view::point;
use crate::labs::queue::view::shapes::{Look, drain, envelope, stopwatch};
use crate::labs::{Action, Shown};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Layout, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Handlers, Item, Role, fitted, group, list, path, text};
use crate::shared::ui::Page;
use crate::shared::words::{Language, plural, tr};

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
pub(in crate::labs::queue) fn cast(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &QueueView,
) -> Item {
    let layout = &*shown.run.scene.layout;
    let Some(places) = layout.queue() else { return Item::default() };
    let (language, names, lit) =
        (page.language, shown.run.session.names(), shown.lit_transaction());
    let picture = Picture { shown, page, view, layout, places, language, names, lit };
    group(
        "queue-lines",
        [
            list(view.producers.iter().filter_map(|one| picture.producer(one))),
            list(view.brokers.iter().map(|one| picture.broker(one))),
            list(view.consumers.iter().filter_map(|one| picture.consumer(one))),
            shown.run.draws(Element::Keeper).then(|| picture.keeper()).into(),
            view.ledger.as_ref().map(|one| picture.ledger(one)).into(),
        ],
    )
}

/// Returns the type of a node's status: bold if it has a `tone` and the room for that.
pub(super) fn status_font(tone: &str, status: &str, room: f64) -> Font {
    if !tone.is_empty() && Font::BOLD.fits(status, room) { Font::BOLD } else { Font::PLAIN }
}

impl Picture<'_> {
    pub(super) fn node(&self, node: Node, content: impl IntoIterator<Item = Item>) -> Item {
        self.shown.node(self.page, node, content).class("queue-node")
    }

    /// Draws envelopes, which glide when their places change. A tap follows a message.
    pub(super) fn envelopes(&self, mut placed: Vec<Placed>) -> Item {
        // The order in the document must not depend on the places.
        arrange(&mut placed, |placed| {
            placed.item.message.map_or((0, 0), |it| (it.number.into(), it.requester.0.into()))
        });
        list(placed.iter().map(|placed| self.envelope(placed)))
    }

    fn envelope(&self, Placed { item, area, note }: &Placed) -> Item {
        let centre = area.centre();
        let is_lit = item.message.is_some() && item.message == self.lit;
        let class = classes!(
            "glides",
            "envelope",
            item.look.class(),
            item.floats.then_some("in-memory"),
            is_lit.then_some("is-lit"),
            (item.look == Look::Ghost && item.left == Some(0.0)).then_some("is-overdue"),
            item.name.is_none().then_some("is-stack"),
        );
        let timer = match (note, &item.note) {
            _ if item.left.is_some() && !self.shown.run.draws(Element::Timers) => Item::default(),
            (Some(note), Some(words)) => {
                let watch = if item.left.is_some() { WATCH } else { 0.0 };
                let half = f64::midpoint(Font::PLAIN.width(words), watch);
                let start = note.centre().shifted(-centre.x - half, -centre.y);
                list([
                    item.left.map(|share| stopwatch(start.shifted(7.5, 0.0), share)).into(),
                    text("envelope-note", start.shifted(watch, 0.0), Font::PLAIN.start(), words),
                ])
            }
            _ => {
                let y = area.height / 2.0 + if item.look == Look::Held { 3.5 } else { 0.0 };
                item.left.map(|left| drain(y, area.width - 6.0, left)).unwrap_or_default()
            }
        };
        let click = item.message.map(|it| self.page.on(Action::from(Deal::Follow(it))));
        let [over, out] = [item.message, None].map(|it| Some(point(self.page, it)));
        let stack = || [item.look.class(), if item.floats { " floats" } else { "" }].concat();
        group(class, [envelope(&item.text, (area.width, area.height), item.name.is_none()), timer])
            .on(Handlers { click, over, out, ..Handlers::default() })
            .with_some("data-letter", item.name.clone())
            .key(item.name.clone().unwrap_or_else(stack))
            .at(centre)
    }

    fn keeper(&self) -> Item {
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
        self.service(who, ("ring-icon", RING_ICON), &status, !keeper.missing.is_empty())
    }

    fn ledger(&self, ledger: &LedgerView) -> Item {
        let status = self.language.queue_effects(ledger.effects, ledger.messages);
        let who = (ledger.node, ledger.up, ledger.paused);
        self.service(who, ("book-icon", BOOK_ICON), &status, ledger.effects > ledger.messages)
    }

    /// Draws the keeper or the ledger: an icon if there is room, its name and its status.
    fn service(
        &self,
        (node, up, paused): (NodeId, bool, bool),
        (class, icon): (&'static str, &'static str),
        status: &str,
        is_alarming: bool,
    ) -> Item {
        let card = self.layout.card(node.index());
        let outage = Outage::of(up, paused);
        let (tone, status) = match outage {
            Some(outage) => ("state", outage.word(self.language)),
            None => (if is_alarming { "is-alarm" } else { "" }, status),
        };
        let has_icon = card.width > 130.0 && Font::PLAIN.fits(status, card.width - 37.0);
        let indent = if has_icon { 36.0 } else { 4.0 };
        let (at, room) = (Point::new(card.left + indent, card.top + 12.0), card.width - indent);
        let icon = path(class, icon).filling(Area::around(Point::ORIGIN, (28.0, 28.0)));
        let name = self.language.node_label(self.names.name(node));
        let font = status_font(tone, status, room).start();
        // The keeper's short form only names the brokers that it misses.
        let missing = self.language.enumerated(&self.view.keeper.missing) + "?";
        let forms =
            [status, if node == self.view.keeper.node && is_alarming { &missing } else { status }];
        let content = [
            has_icon.then(|| icon.role(Role::Icon).at(at.shifted(-19.0, 8.0))).into(),
            text("service-name", at, Font::BOLD.start(), &name),
            fitted(tone, at.shifted(0.0, TEXT), font, &forms, room),
        ];
        self.node(Node::new(node, Outline::Card(card), outage), content).class("service")
    }
}
