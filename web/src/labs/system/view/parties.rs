//! The nodes around the machines: shops, workers, the store and the post.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::figure::{Outage, rounded};
use crate::labs::system::plan::{FIGURE, Spot};
use crate::labs::system::view::picture::{Picture, shape};
use crate::labs::system::words::Toned;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::{say, tr};

/// The number of accesses from which a shop's hit rate is shown.
const MIN_ACCESSES: u64 = 10;
/// The most parcels on the van's roof.
const MAX_PARCELS: u8 = 3;

// The figures, each relative to the middle of its base.
const SHOP: &str = "M-32-38v38h64v-38z";
const DOOR: &str = "M9 0v-26h15v26";
const AWNING: &str = "M-37-56h74v12a7.4 7.4 0 0 1-14.8 0a7.4 7.4 0 0 1-14.8 0a7.4 7.4 0 0 1-14.8 0\
    a7.4 7.4 0 0 1-14.8 0a7.4 7.4 0 0 1-14.8 0z";
const STRIPES: &str = "M-37-56h14.8v12a7.4 7.4 0 0 1-14.8 0zM-7.4-56h14.8v12a7.4 7.4 0 0 1-14.8 0z\
    M22.2-56h14.8v12a7.4 7.4 0 0 1-14.8 0z";
const WORKER: &str = "M-20 0v-15a20 19 0 0 1 40 0v15zM-9-46a9 9 0 1 0 18 0a9 9 0 1 0-18 0";
const OPEN_BOX: &str = "M26 0v-19h23v19zM26-19l-4-8M49-19l4-8";
const STORE: &str = "M-30-32v25a30 7 0 0 0 60 0v-25a30 7 0 0 0-60 0a30 7 0 0 0 60 0";
const VAN: &str = "M-42-8v-38q0-4 4-4h50q4 0 4 4v38zM16-38h14l11 15v15h-25z";
const WINDOW: &str = "M21-33h7l6 9h-13z";
const WHEELS: &str = "M-31-6a5 5 0 1 0 10 0a5 5 0 1 0-10 0M22-6a5 5 0 1 0 10 0a5 5 0 1 0-10 0";
/// A parcel around the origin.
pub(super) const PARCEL: &str = "M-9-8h18v16h-18zM-2-8v6h4v-6";

impl Picture<'_> {
    /// Draws a node that is not a machine. `how` is its condition.
    pub(super) fn party(&self, node: NodeId, (name, how): (NodeName, &str), spot: &Spot) -> Html {
        let Spot { base, zoom, card, .. } = *spot;
        let (figure, is_active, name_at) = match name {
            NodeName::Client(_) => self.shop(node, name, spot),
            NodeName::Worker(_) => self.worker(node, spot),
            NodeName::Store => (self.store(spot, how), true, (0.0, -12.0, 54.0)),
            _ => (self.post(spot), true, (-13.0, -29.0, 54.0)),
        };
        let at = Point::new(base.x + zoom * name_at.0, base.y + zoom * name_at.1 + 4.5);
        let is_short = matches!(name, NodeName::Client(_) | NodeName::Worker(_));
        let class = if zoom > 0.85 && is_short { "is-large" } else { "is-bold" };
        let (tone, note) = self.note(node, name, how);
        let (anchor, x) =
            if self.is_upright() { ("at-start", spot.note.left) } else { ("", spot.note.middle()) };
        let note_at = Point::new(x, spot.note.top);
        let outage = Outage::of(how != "down", how == "paused");
        let outage =
            outage.filter(|_| !self.is_upright() || spot.note.width <= 0.0 || how != "down");
        let corner = Point::new(base.x - 24.0 * zoom, card.top + 10.0);
        html! {
            <g class={classes!("party", is_active.then_some("is-active"))}>
                { rounded("outline", card, 8.0) }
                { figure }
                { self.text(class, at, &self.language.node_label(name), zoom * name_at.2) }
                if name != NodeName::Store {
                    { self.text(&format!("{anchor} {tone}"), note_at, &note, spot.note.width) }
                }
                { for outage.map(|outage| outage.badge(corner, 8.5)) }
            </g>
        }
    }

    /// Returns the most urgent fact about a node: a lock, a fault, or else a shop's hit rate.
    fn note(&self, node: NodeId, name: NodeName, how: &str) -> Toned {
        let Self { language, view, system, .. } = *self;
        let client = system.locks.clients.iter().find(|client| client.node == node && client.up);
        let is_worker = matches!(name, NodeName::Worker(_));
        if let Some(held) = client.and_then(|it| it.holds.iter().find(|it| is_worker || !it.valid))
        {
            let (resource, (tone, sign)) =
                (language.item(&held.resource), if held.valid { ("", '✓') } else { ("bad", '×') });
            // Translators: {sign} is ✓ or ×.
            return (tone, say!(language, "lock {resource} {sign}"));
        }
        if how != "up" {
            return ("is-bold bad", language.outage(how).to_owned());
        }
        if let Some((from, to)) = view.cuts.iter().find(|(from, to)| name == *from || name == *to) {
            let peers = if name == *from { to } else { from };
            let is_only = |link: &(NodeName, NodeName)| {
                (link.0 != name || link.1 == *peers) && (link.1 != name || link.0 == *peers)
            };
            if view.cuts.iter().all(is_only) {
                let peers = language.node_label(*peers);
                return ("is-bold bad", say!(language, "cut: {peers}"));
            }
        }
        if name == NodeName::Post && self.is_refused() {
            return ("is-bold bad", tr!(language, "duplicate", context = "a parcel").to_owned());
        }
        let route = self.order.map(|order| &order.route);
        if let Some(route) =
            route.filter(|it| it.deliveries > 1 && it.node(Stage::Worker) == Some(node))
        {
            let number = route.deliveries;
            return (
                "is-bold busy",
                say!(language, "delivery {number}", context = "of one message"),
            );
        }
        match system.cache.caches.get(node.index()).map(|it| (it.hits, it.hits + it.misses)) {
            Some((hits, accesses @ MIN_ACCESSES..)) => {
                let percent = 100 * hits / accesses;
                ("minor", say!(language, "{percent}% hits"))
            }
            _ => ("", String::new()),
        }
    }

    /// Tells whether the post has refused a parcel of the order, which it had shipped before.
    pub(super) fn is_refused(&self) -> bool {
        let is_at_post = self.journey.as_ref().is_some_and(|journey| journey.reach.is_none());
        is_at_post && self.order.is_some_and(|order| order.route.handovers > order.parcels)
    }

    /// Returns a shop's figure, whether it is active, and the centre and the width of its name.
    /// Its own copy of the order's price hangs on its door, or on a phone beside it.
    fn shop(&self, node: NodeId, name: NodeName, spot: &Spot) -> (Html, bool, (f64, f64, f64)) {
        let Spot { base, zoom, note, .. } = *spot;
        let place = if self.is_upright() {
            (note.width > 0.0).then(|| Area::new(note.left, base.y - 20.0, 36.0, 21.0))
        } else {
            (zoom > 0.8)
                .then(|| Area::new(base.x - 2.0, base.y - 31.0 * zoom, 32.0 * zoom, 28.0 * zoom))
        };
        let tag = self.copy(node.index(), self.item).zip(place);
        let door = if tag.is_some() && !self.is_upright() { "" } else { DOOR };
        let mut open = self.system.shop.under_way.iter();
        let is_active = self.order.is_none_or(|order| order.shop == name)
            || open.any(|it| NodeName::Client(it.id.shop) == name);
        let parts =
            [("figure", SHOP), ("shop-door", door), ("figure", AWNING), ("stripes", STRIPES)];
        let figure = html! {
            <>
                { for parts.map(|(class, path)| shape(class, base, zoom, path)) }
                { for tag.map(|(copy, place)| self.tag(Some(copy), place)) }
            </>
        };
        (figure, is_active, (-16.0 + if zoom > 0.8 { 0.0 } else { 4.0 }, -17.0, 32.0))
    }

    /// Returns a worker's figure like [`Self::shop`]. It has an open box while it packs.
    fn worker(&self, node: NodeId, spot: &Spot) -> (Html, bool, (f64, f64, f64)) {
        let mut workers = self.system.queue.consumers.iter();
        let packs = workers.any(|it| it.node == node && it.up && !it.pocket.is_empty());
        let has_served = self.order.is_some_and(|it| it.route.node(Stage::Worker) == Some(node));
        let figure = html! {
            <>
                { shape("figure", spot.base, spot.zoom, WORKER) }
                if packs {
                    { shape("parcel", spot.base, spot.zoom, OPEN_BOX) }
                }
            </>
        };
        (figure, packs || has_served, (0.0, -13.0, 37.0))
    }

    /// Draws the store, with its sales and the stock of the order's item.
    fn store(&self, spot: &Spot, how: &str) -> Html {
        let (language, stock) = (self.language, &self.system.shop.stock);
        let sold: u32 = stock.iter().map(|item| item.sold).sum();
        let (sold, item) = (say!(language, "{sold} sold"), &stock[self.item]);
        let (name, left) =
            (language.item(&item.name), i64::from(item.pieces) - i64::from(item.sold));
        let stock = say!(language, "{name}: {left} left", context = "items in stock");
        let (tone, said) = match self.system.locks.vault.refused {
            _ if how != "up" => ("bad", language.outage(how).to_owned()),
            0 => (if left < 0 { "bad" } else { "minor" }, stock),
            refused => ("bad", say!(language, "{stock} · {refused} refused")),
        };
        let Area { left, top, width, .. } = spot.note;
        let (at, below) = (Point::new(left, top), Point::new(left, top + 16.0));
        let beside = format!(" · {said}");
        html! {
            <>
                { shape("figure", spot.base, spot.zoom, STORE) }
                if self.is_upright() {
                    { self.two_tones("at-start is-bold", at, (&sold, tone, &beside), width) }
                } else {
                    { self.text("at-start is-large", at, &sold, width) }
                    { self.text(&format!("at-start {tone}"), below, &said, width) }
                }
            </>
        }
    }

    /// Draws the van with the last parcels. A parcel that it has refused is crossed out.
    fn post(&self, spot: &Spot) -> Html {
        let Spot { base, zoom, .. } = *spot;
        let slot = |nth: u8| {
            Point::new(
                base.x + zoom * (19.0 * f64::from(nth) - 32.0),
                base.y - zoom * (FIGURE + 3.0),
            )
        };
        let loaded = (0..MAX_PARCELS).take_while(|nth| u64::from(*nth) < self.system.shop.shipped);
        let beside = Point::new(base.x + 30.0 * zoom, slot(0).y + 4.0 * zoom);
        let parts = [("figure", VAN), ("shop-door", WINDOW), ("wheels", WHEELS)];
        html! {
            <>
                { for parts.map(|(class, path)| shape(class, base, zoom, path)) }
                <g>{ for loaded.map(|nth| shape("parcel", slot(nth), zoom, PARCEL)) }</g>
                if self.is_refused() {
                    { shape("parcel is-refused", beside, zoom, PARCEL) }
                    { shape("refusal", beside, zoom, "M-11-11l22 22m0-22l-22 22") }
                }
            </>
        }
    }
}
