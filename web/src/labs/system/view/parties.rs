//! The nodes around the machines: shops, workers, the store and the post.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::sim::process::NodeId;

use crate::labs::system::geometry::LINE;
use crate::labs::system::plan::{FIGURE, Spot};
use crate::labs::system::view::picture::{Picture, shape};
use crate::labs::system::view::texts::{LARGE, two_tones};
use crate::labs::system::words::Toned;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, group, list};
use crate::shared::words::number::percent;
use crate::shared::words::{say, tr};

/// The number of accesses of a shop from which it shows the hit rate.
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
    pub(super) fn party(&self, node: NodeId, (name, how): (NodeName, &str), spot: &Spot) -> Item {
        let Spot { base, zoom, .. } = *spot;
        let (figure, is_active, name_at) = match name {
            NodeName::Client(_) => self.shop(node, name, spot),
            NodeName::Worker(_) => self.worker(node, spot),
            NodeName::Store => (self.store(node, spot, how), true, (0.0, -12.0)),
            _ => (self.post(spot), true, (-13.0, -29.0)),
        };
        let at = base.shifted(zoom * name_at.0, zoom * name_at.1);
        let is_short = matches!(name, NodeName::Client(_) | NodeName::Worker(_));
        let font = if zoom > 0.85 && is_short { LARGE } else { Font::BOLD };
        let label = self.word("", at, font, &self.language.node_label(name));
        let (tone, note) = self.note(node, name, how);
        let font = if matches!(tone, "" | "minor") { Font::PLAIN } else { Font::BOLD };
        let font = if self.is_upright() { font.start() } else { font };
        let note = (name != NodeName::Store).then(|| self.text(tone, spot.note, font, &[&note]));
        group("party", [figure, label, note.into()]).class(is_active.then_some("is-active"))
    }

    /// Returns the most urgent fact about a node: a lock, a fault, or else, at a shop, the hit rate
    /// of all caches.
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
            return ("bad state", language.node_condition(how).to_owned());
        }
        if let Some((from, to)) = view.cuts.iter().find(|(from, to)| name == *from || name == *to) {
            let peers = if name == *from { to } else { from };
            let is_only = |link: &(NodeName, NodeName)| {
                (link.0 != name || link.1 == *peers) && (link.1 != name || link.0 == *peers)
            };
            if view.cuts.iter().all(is_only) {
                let peers = language.node_label(*peers);
                return ("bad", say!(language, "cut: {peers}"));
            }
        }
        if name == NodeName::Post && self.is_refused() {
            return ("bad", tr!(language, "duplicate", context = "a parcel").to_owned());
        }
        let route = self.order.map(|order| &order.route);
        if let Some(route) =
            route.filter(|it| it.deliveries > 1 && it.node(Stage::Worker) == Some(node))
        {
            let number = route.deliveries;
            return ("busy", say!(language, "delivery {number}", context = "of one message"));
        }
        if self.shown.has_restarted(node) {
            return ("busy", say!(language, "restarted"));
        }
        match system.cache.caches.get(node.index()).map(|it| it.hits + it.misses) {
            Some(MIN_ACCESSES..) => {
                let percent = percent(system.cache.metrics.hits, system.cache.metrics.accesses);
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

    /// Returns a shop's figure, whether it is active, and the centre of its name.
    /// Its own copy of the order's price hangs on its door, or on a phone beside it.
    fn shop(&self, node: NodeId, name: NodeName, spot: &Spot) -> (Item, bool, (f64, f64)) {
        let Spot { base, zoom, note, .. } = *spot;
        let place = if self.is_upright() {
            (note.width > 0.0).then(|| Area::new(base.x + 29.0, base.y - 30.0, 27.0, 29.0))
        } else {
            (zoom > 0.8).then(|| Area::new(base.x - 2.0, base.y - 30.0, 32.0 * zoom, 28.0))
        };
        // Once the shop has read the price, a missing copy is an invalid one.
        let copy = self.copy(node.index(), self.item);
        let has_read = self.order.is_some_and(|it| it.shop == name && it.price.is_some());
        let tag = place.filter(|_| copy.is_some() || has_read);
        let door = if tag.is_some() && !self.is_upright() { "" } else { DOOR };
        let mut open = self.system.shop.under_way.iter();
        let is_active = self.order.is_none_or(|order| order.shop == name)
            || open.any(|it| NodeName::Client(it.id.shop) == name);
        let parts =
            [("figure", SHOP), ("shop-door", door), ("figure", AWNING), ("stripes", STRIPES)];
        let about = tag
            .and(copy)
            .filter(|_| self.is_upright())
            .and_then(|copy| self.validity(node.index(), copy, note.shifted(0.0, LINE)));
        let figure = list([
            list(parts.map(|(class, path)| shape(class, base, zoom, path))),
            tag.map(|place| self.tag(copy, place)).into(),
            about.into(),
        ]);
        (figure, is_active, (-16.0 + if zoom > 0.8 { 0.0 } else { 4.0 }, -17.0))
    }

    /// Returns a worker's figure like [`Self::shop`]. It has an open box while it packs.
    fn worker(&self, node: NodeId, spot: &Spot) -> (Item, bool, (f64, f64)) {
        let mut workers = self.system.queue.consumers.iter();
        let packs = workers.any(|it| it.node == node && it.up && !it.pocket.is_empty());
        let has_served = self.order.is_some_and(|it| it.route.node(Stage::Worker) == Some(node));
        let parcel = packs.then(|| shape("parcel", spot.base, spot.zoom, OPEN_BOX));
        let figure = list([shape("figure", spot.base, spot.zoom, WORKER), parcel.into()]);
        (figure, packs || has_served, (0.0, -13.0))
    }

    /// Draws the store, with its sales and the stock of the order's item.
    fn store(&self, node: NodeId, spot: &Spot, how: &str) -> Item {
        let (language, stock) = (self.language, &self.system.shop.stock);
        let sold: u32 = stock.iter().map(|item| item.sold).sum();
        let (sold, item) = (say!(language, "{sold} sold"), &stock[self.item]);
        let (name, left) =
            (language.item(&item.name), i64::from(item.pieces) - i64::from(item.sold));
        let stock = say!(language, "{name}: {left} left", context = "items in stock");
        let (tone, said) = match self.system.locks.vault.refused {
            _ if how != "up" => ("bad state", language.node_condition(how).to_owned()),
            0 if left >= 0 && self.shown.has_restarted(node) => {
                ("busy", say!(language, "restarted"))
            }
            0 if left >= 0 && self.system.locks.vault.has_seen_repeat => {
                ("busy", say!(language, "a repeat was recognized"))
            }
            0 => (if left < 0 { "bad" } else { "minor" }, stock),
            refused => ("bad", say!(language, "{stock} · {refused} refused")),
        };
        let note = if self.is_upright() {
            two_tones(
                ["", tone],
                spot.note,
                Font::BOLD,
                &[[&format!("{sold} ·"), &said], ["", &said]],
            )
        } else {
            let below =
                self.text(tone, spot.note.shifted(0.0, 17.0), Font::PLAIN.start(), &[&said]);
            list([self.text("", spot.note, LARGE.start(), &[&sold]), below])
        };
        list([shape("figure", spot.base, spot.zoom, STORE), note])
    }

    /// Draws the van with the last parcels. A parcel that it has refused is crossed out.
    fn post(&self, spot: &Spot) -> Item {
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
        let refusal = [("parcel is-refused", PARCEL), ("refusal", "M-11-11l22 22m0-22l-22 22")];
        let refusal = || list(refusal.map(|(class, path)| shape(class, beside, zoom, path)));
        list([
            list(parts.map(|(class, path)| shape(class, base, zoom, path))),
            list(loaded.map(|nth| shape("parcel", slot(nth), zoom, PARCEL))),
            self.is_refused().then(refusal).into(),
        ])
    }
}
