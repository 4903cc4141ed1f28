//! The lanes between the nodes in the picture of the lines.

use crate::labs::queue::geometry::{GUTTER, QueuePlaces};
use crate::shared::geometry::{Area, Form, Lane, Layout, Point};

/// The distance between a route and the lane of its replies.
const REPLY_OFFSET: f64 = 9.0;

impl QueuePlaces {
    /// Returns the line between two nodes. With `beside`, a reply flies next to the route.
    pub(super) fn lane(
        &self,
        layout: &Layout,
        [from, to]: [usize; 2],
        beside: f64,
    ) -> Option<Lane> {
        let (low, high) = (from.min(to), from.max(to));
        let is_consumer = |node| (self.brokers..self.brokers + self.consumers).contains(&node);
        let (one, other) = (layout.card(low), layout.card(high));
        let ends = match (self.client(low), self.client(high)) {
            (Some(client), None) if is_consumer(low) => Ends::Ledger(client.beside),
            _ if low >= self.brokers => return None,
            (_, Some(client)) if is_consumer(high) => Ends::Consumer(client.beside),
            (_, Some(client)) => Ends::Producer(client.disc),
            _ if high < self.brokers => Ends::Brokers,
            _ => Ends::Keeper,
        };
        let (route, across) = match layout.form {
            Form::Wide => (ends.wide(one, other), 0.0),
            Form::Narrow => (ends.narrow(one, other, self.brokers)?, 1.0),
        };
        let is_forward = (from == high) == matches!(ends, Ends::Producer(_) | Ends::Keeper);
        let offset = if is_forward { 0.0 } else { beside * REPLY_OFFSET };
        let [start, via, end] =
            route.map(|at| at.shifted(across * offset, (1.0 - across) * offset));
        let (from, to) = if is_forward { (start, end) } else { (end, start) };
        Some(Lane { from, to, via: Some(via) })
    }
}

/// The nodes that a route joins.
#[derive(Clone, Copy)]
enum Ends {
    /// A producer, with its disc, and a broker.
    Producer(Area),
    /// A broker and a consumer, with its tray.
    Consumer(Area),
    /// A consumer, with its tray, and the ledger.
    Ledger(Area),
    Keeper,
    Brokers,
}

fn entry(area: Area) -> Point {
    Point::new(area.left - 2.0, area.centre().y)
}

fn exit(area: Area) -> Point {
    Point::new(area.right() + 2.0, area.centre().y)
}

/// Returns a route between two entries that bulges to the left.
fn bulging(start: Point, end: Point, bulge: f64) -> [Point; 3] {
    [start, Point::new(start.x - bulge, f64::midpoint(start.y, end.y)), end]
}

impl Ends {
    /// Returns the route's start, control point and end. The cards are in the kernel's order.
    fn wide(self, one: Area, other: Area) -> [Point; 3] {
        let aside = |area| entry(area).shifted(0.0, 14.0);
        let (start, end) = match self {
            Self::Ledger(tray) => return bulging(aside(tray), entry(other), 70.0),
            Self::Brokers => return bulging(aside(one), aside(other), 56.0),
            Self::Consumer(tray) => (exit(one), entry(tray)),
            Self::Producer(disc) => (exit(disc), entry(one)),
            Self::Keeper => (Point::new(other.middle(), other.top), aside(one)),
        };
        [start, Point::new(start.towards(end, 0.3).x, end.y), end]
    }

    /// Returns the same on a phone, or `None` for the straight line between the cards.
    fn narrow(self, one: Area, other: Area, brokers: usize) -> Option<[Point; 3]> {
        let top = |area: Area| Point::new(area.middle(), area.top - 2.0);
        let bottom = |area: Area| Point::new(area.middle(), area.bottom() + 2.0);
        let down = |from: Point, to: Point| [from, Point::new(to.x, from.towards(to, 0.3).y), to];
        Some(match (self, brokers) {
            (Self::Ledger(_), _) | (Self::Keeper, 1) | (Self::Brokers, 2) => return None,
            (Self::Brokers, _) => bulging(entry(one), entry(other), GUTTER),
            (Self::Consumer(tray), 1) => down(bottom(one), top(tray)),
            (Self::Consumer(tray), _) => {
                [exit(one), Point::new(one.right() + 2.0 * GUTTER, tray.top - 6.0), top(tray)]
            }
            (Self::Producer(disc), 1) => down(bottom(disc), top(one)),
            (Self::Producer(disc), _) if disc.left < GUTTER => {
                let start = Point::new(disc.left + 6.0, disc.bottom() - 3.0);
                [start, Point::new(-4.0, one.centre().y), entry(one)]
            }
            _ => [bottom(other), Point::new(-GUTTER, other.bottom()), entry(one)],
        })
    }
}
