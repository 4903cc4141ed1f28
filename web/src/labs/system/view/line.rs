//! The line of the followed order with its ticket, and the dots of the other orders.

use lockstep_core::labs::system::route::{FailedTry, Setback};
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::OrderView;
use lockstep_core::scenario::show::Element;

use crate::labs::system::geometry::LINE;
use crate::labs::system::journey::{self, Journey};
use crate::labs::system::plan::Shape;
use crate::labs::system::view::log::LOCK_ICON;
use crate::labs::system::view::parties::PARCEL;
use crate::labs::system::view::picture::{Picture, shape};
use crate::labs::system::view::texts::two_tones;
use crate::player::stage::node::Outline;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, disc, group, list, path, rect};
use crate::shared::words::number::{real, tenths};
use crate::shared::words::tr;

/// The most dots at one station.
const MAX_DOTS: usize = 4;
/// The greatest width of the ticket's text.
const MAX_TICKET: f64 = 66.0;
const TICK: &str = "M-4 0l3 3 5-6";
const TAG_ICON: &str = "M-5 6v-8l3-4h4l3 4v8z";
const COIN_ICON: &str = "M-6-3v6a6 2.5 0 0 0 12 0v-6a6 2.5 0 0 0-12 0a6 2.5 0 0 0 12 0";
const ENVELOPE_ICON: &str = "M-7-5h14v10h-14zM-7-5l7 6 7-6";

impl Picture<'_> {
    /// Draws everything that belongs to orders. It lets taps through to the nodes below it.
    pub(super) fn line(&self) -> Item {
        let has_ended = |it: &OrderView| it.route.is_lock_only && it.timing.stage.is_none();
        let followed = self.order.filter(|order| !has_ended(order)).zip(self.journey.as_ref());
        let line = |(_, journey): (_, &Journey)| {
            let stubs: String =
                journey.stubs.iter().map(|(_, corners)| journey::path(corners)).collect();
            let errands: String = journey.errands.iter().map(|it| journey::path(it)).collect();
            let ends = journey.errands.iter().map(|[.., end]| disc("order-start", *end, 3.5));
            // In columns, the line runs through the machines' badges, which must stay on top.
            let machines = self.view.servers.iter().zip(&self.plan.machines);
            let badges = machines.filter(|_| self.is_upright()).filter_map(|(server, place)| {
                Some(
                    Outage::of(server.up, server.paused)?
                        .badge(Outline::Board(place.front).corner()),
                )
            });
            list([
                path("order-stub", stubs),
                path("order-line is-errand", errands),
                list(ends),
                path("order-line", journey::path(&journey.line)),
                disc("order-start", journey.line[0], 5.5),
                list(badges),
            ])
        };
        let status = || self.order.map_or_else(|| self.hint(), |order| self.status(order));
        let marks = |(order, journey): (&OrderView, &Journey)| {
            let ticket = self.ticket(order, journey);
            let pill = ticket.placed()[0].area;
            // A wide ticket takes the place of the number beside it.
            let passed = journey
                .passed
                .iter()
                .filter(|(_, at)| !pill.contains(Area::around(*at, (0.0, 0.0))));
            let passed = passed.map(|(stage, at)| self.passed(*stage, *at));
            let failed = journey.stubs.iter().map(|(failed, [.., end])| self.failed(*failed, *end));
            list([list(passed), list(failed), ticket])
        };
        let parts = [
            followed.map(line).into(),
            path("order-dots", self.dots()),
            followed.map(marks).into(),
            group("order-status", (self.plan.shape != Shape::Miniature).then(status)),
        ];
        group("order", parts)
    }

    /// Marks a station that the order has passed: with the number of its heading, or else a tick.
    fn passed(&self, stage: Stage, at: Point) -> Item {
        if self.shown.run.draws(Element::Times) {
            return self.number(stage, at, "is-done");
        }
        let parts = [disc("", Point::ORIGIN, 9.0).role(Role::Sign), path("passed-tick", TICK)];
        group("stage-number is-done", parts).at(at)
    }

    /// Draws the number of a stage on a disc.
    pub(super) fn number(&self, stage: Stage, at: Point, class: &'static str) -> Item {
        if !self.shown.run.draws(Element::Times) {
            return Item::default();
        }
        let radius = match self.plan.shape {
            Shape::Rows => 9.5,
            Shape::Columns => 8.5,
            Shape::Miniature => 6.0,
        };
        let number = self.word("", at, Font::BOLD, &(stage as usize + 1).to_string());
        group("stage-number", [disc("", at, radius).role(Role::Sign), number]).class(class)
    }

    /// Returns the path of the other orders' dots, which queue up before their stations.
    fn dots(&self) -> String {
        let (plan, mut stations, mut path) = (self.plan, Vec::new(), String::new());
        let followed = self.order.map(|order| &order.name);
        for order in &self.system.shop.under_way {
            let station = match (order.stage, order.node) {
                (stage, _) if let Some(junction) = plan.junction(stage) => junction,
                (Stage::Sale, _) => plan.store().port,
                (stage, Some(node)) => plan.station(stage, node.index()),
                (_, None) => continue,
            };
            let ahead = stations.iter().filter(|other| **other == station).count();
            if ahead < MAX_DOTS && followed != Some(&order.id.to_string()) {
                stations.push(station);
                let ((along, across), back) =
                    (plan.split(station), 17.0 + 11.0 * real(ahead as u64));
                // Before the store, the line runs across the flow.
                let at = match order.stage {
                    _ if plan.spine == Some(across) => plan.point(along - back, across),
                    Stage::Sale if self.is_upright() => plan.point(plan.turns[2], across + back),
                    Stage::Sale => plan.point(plan.turns[2], across - back),
                    _ => plan.point(along - back, across),
                };
                path += &format!("M{} {}h0", tenths(at.x), tenths(at.y));
            }
        }
        path
    }

    /// Marks the end of a failed try with a cross, and in rows with the reason.
    fn failed(&self, failed: FailedTry, end: Point) -> Item {
        let said = self.language.setback(failed.why);
        let cross = |at| path("failed-cross", "M-3.5-3.5l7 7m0-7l-7 7").at(at);
        let is_on_station =
            self.order.is_some_and(|it| it.route.node(failed.stage) == Some(failed.node));
        if self.plan.shape != Shape::Rows || is_on_station && failed.stage != Stage::Lock {
            return group(
                "failed-try",
                [disc("failed-pill", end, 8.0).role(Role::Sign), cross(end)],
            );
        }
        let pill = Area::around(end, (Font::BOLD.width(said) + 28.0, 19.0));
        let parts = [
            rect("failed-pill", pill, 9.5).role(Role::Sign),
            cross(Point::new(pill.left + 11.0, end.y)),
            self.word("bad", Point::new(pill.left + 21.0, end.y), Font::BOLD.start(), said),
        ];
        group("failed-try", parts)
    }

    /// Draws the ticket at the end of the line. Its icon tells the stage. Only rows have room for
    /// its item and price.
    fn ticket(&self, order: &OrderView, journey: &Journey) -> Item {
        let (zoom, icon) = match journey.reach {
            Some(Stage::Lock) => (1.0, LOCK_ICON),
            Some(Stage::Price) => (1.0, TAG_ICON),
            Some(Stage::Sale) => (1.0, COIN_ICON),
            Some(Stage::Queue | Stage::Worker) => (1.0, ENVELOPE_ICON),
            None => (0.7, PARCEL),
        };
        let item = self.language.item(order.item.as_deref().unwrap_or(&order.name));
        let said = match order.price {
            _ if self.is_refused() => {
                tr!(self.language, "refused", context = "a parcel, by the post").to_owned()
            }
            Some(price) => format!("{item}, {price}"),
            None => item.to_owned(),
        };
        let is_wide = self.plan.shape == Shape::Rows;
        let room = if is_wide { Font::BOLD.width(&said).min(MAX_TICKET) } else { 0.0 };
        let width = if is_wide { room + 36.0 } else { 20.0 };
        let end = journey.end();
        let x = end.x.max(width / 2.0).min(self.plan.size.0 - width / 2.0);
        let pill = Area::around(
            Point::new(x, end.y),
            (width, if is_wide && self.plan.has_labels { 23.0 } else { 20.0 }),
        );
        let is_bad = self.is_refused() || self.language.order_state(order).0 == "bad";
        let icon_at = Point::new(if is_wide { pill.left + 15.0 } else { x }, end.y);
        let line = Area::new(pill.left + 27.0, end.y, room, 0.0);
        let parts = [
            rect("", pill, pill.height / 2.0).role(Role::Sign),
            shape("ticket-icon", icon_at, zoom, icon),
            self.text("on-dark", line, Font::BOLD.start(), &[&said, item]),
        ];
        group("order-ticket", parts).class(is_bad.then_some("is-bad"))
    }

    /// Invites the laboratory's user to place the first order.
    fn hint(&self) -> Item {
        let hint = tr!(self.language, "Place an order to see where its time goes.");
        let hint = || self.text("minor", self.plan.status, Font::PLAIN.start(), &[hint]);
        (!self.shown.run.is_told() && self.shown.run.draws(Element::Times)).then(hint).into()
    }

    /// Says what the order waits for, and why. On a phone the reason has a line of its own, which
    /// otherwise names the last failed try.
    fn status(&self, order: &OrderView) -> Item {
        let (language, area) = (self.language, self.plan.status);
        let [title, name] = [&language.order_title(order), &order.name].map(|it| format!("{it} ·"));
        let ((tone, state), cause) = language.order_status(self.view, order);
        let first =
            |said: &str| two_tones(["", tone], area, Font::BOLD, &[[&title, said], [&name, said]]);
        if !self.is_upright() {
            let said = cause.map(|cause| language.with_label(&state, &cause)).unwrap_or(state);
            return first(&said);
        }
        // A node that runs again is no longer silent.
        let is_current = |it: &&FailedTry| {
            it.why != Setback::NoAnswer || self.system.shop.nodes[it.node.index()].1 != "up"
        };
        let failed = order.route.failed.last().filter(is_current).map(|failed| {
            let name = self.system.shop.nodes[failed.node.index()].0;
            ("bad", language.with_label(&name, language.setback(failed.why)))
        });
        let (below_tone, below) = cause.map(|cause| (tone, cause)).or(failed).unwrap_or_default();
        let second = Area { width: self.plan.headings[8].left - 4.0, ..area.shifted(0.0, LINE) };
        list([first(&state), self.text(below_tone, second, Font::PLAIN.start(), &[&below])])
    }
}
