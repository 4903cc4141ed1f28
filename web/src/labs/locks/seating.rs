//! The clients' places in the wait-for graph.
//!
//! A deadlock is drawn as a circle through its clients. Up to three clients never move, because any
//! two or three points have a circle. More clients stand in two columns, and those of a deadlock
//! step onto a circle between the columns. Of four clients, the first two rest on a circle of their
//! own, and leave it only for a deadlock of others.

use crate::shared::geometry::directions::directions;
use crate::shared::geometry::{Area, Point};

/// The circle of a deadlock.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Circle {
    pub(crate) centre: Point,
    pub(crate) radius: f64,
}

/// The room of the graph, and the clients' places in it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Seating {
    pub(crate) zone: Area,
    /// The radius of a client's disc.
    pub(crate) radius: f64,
    /// The clients' places while there is no deadlock.
    pub(crate) homes: Vec<Point>,
    /// The places of the clients that are not part of a deadlock.
    outside: Vec<Point>,
    /// The circle through all of up to three clients, or the one between the columns.
    pub(crate) ring: Circle,
    /// The circle on which the first two of four clients rest.
    pair: Option<Circle>,
    /// The radius of the ring for two clients, which need no room above or below it.
    level_radius: f64,
}

/// The sine of 60°.
const SINE: f64 = 0.866_025_403_784;
/// The reach of the circle through two of three clients, in radii of their ring.
const REACH: f64 = 0.5 + SINE;
/// The space that the label on an arc needs.
const MARGIN: f64 = 13.0;

impl Seating {
    pub(crate) fn new(clients: u8, zone: Area) -> Self {
        let size = zone.width.min(zone.height);
        let radius = match clients {
            ..=2 => (size * 0.125).clamp(21.0, 36.0),
            3 | 4 => (size * 0.095).clamp(20.0, 31.0),
            5 | 6 => (size * 0.07).clamp(20.0, 24.0),
            _ => (size * 0.07).clamp(19.0, 24.0),
        };
        let (across, down) = (zone.width / 2.0 - radius - 5.0, zone.height / 2.0 - radius - 3.0);
        let mut ring = Circle { centre: zone.centre(), radius: 0.0 };
        let mut level_radius = 0.0;
        let offsets = match clients {
            ..=2 => {
                ring.radius = (across + 3.0).min(zone.height / 2.0 - MARGIN).min(135.0);
                vec![(-ring.radius, 0.0), (ring.radius, 0.0)]
            }
            3 => {
                let high = (zone.height - MARGIN - radius - 2.0) / (1.0 + REACH);
                let size = high.min((zone.width / 2.0 - 4.0) / REACH).min(across / SINE);
                ring.radius = size;
                ring.centre.y += (size * (REACH - 1.0) + MARGIN - radius) / 2.0;
                vec![(-SINE * size, -size / 2.0), (SINE * size, -size / 2.0), (0.0, size)]
            }
            _ => {
                let last = f64::from(clients.div_ceil(2) - 1);

                let offset = |nth: u8| {
                    let y = 2.0 * f64::from(nth / 2) / last - 1.0;
                    let x = if clients > 4 { across * (1.0 - 0.2 * y * y) } else { across };
                    (if nth.is_multiple_of(2) { -x } else { x }, y * down)
                };

                let offsets: Vec<_> = (0..clients).map(offset).collect();
                let gap = if clients == 4 { 20.0 } else { 12.0 };
                let largest = (zone.height / 2.0 - 7.0).min(across).min(115.0);
                let free = |(x, y): &(f64, f64)| (x * x + y * y).sqrt() - 2.0 * radius - gap;
                level_radius = offsets.iter().map(free).fold(largest, f64::min);
                ring.radius = level_radius.min(down);
                offsets
            }
        };
        let home = |(x, y): (f64, f64)| Point::new(ring.centre.x + x, ring.centre.y + y);
        let outside: Vec<Point> = offsets.into_iter().take(clients.into()).map(home).collect();
        let mut homes = outside.clone();
        let pair = (clients == 4).then(|| {
            let size = across.min(zone.height / 2.0 - MARGIN).min(ring.radius + 26.0);
            let centre = Point::new(zone.middle(), zone.top + MARGIN + size);
            (homes[0], homes[1]) =
                (Point::new(centre.x - size, centre.y), Point::new(centre.x + size, centre.y));
            Circle { centre, radius: size }
        });
        Self { zone, radius, homes, outside, ring, pair, level_radius }
    }

    /// Gives the first client the last place, and each other one that of its predecessor.
    pub(crate) fn shift(&mut self) {
        for places in [&mut self.homes, &mut self.outside] {
            if let Some(last) = places.pop() {
                places.insert(0, last);
            }
        }
    }

    /// Returns the circle of the first two of four clients, if these are their homes.
    pub(crate) fn pair(&self, [one, other]: [Point; 2]) -> Option<Circle> {
        self.pair.filter(|pair| one.towards(other, 0.5).distance(pair.centre) < 0.01)
    }

    /// Returns each client's place, and the circle of `cycle`, which lists clients by their index.
    pub(crate) fn seats(&self, cycle: &[usize]) -> (Vec<Point>, Option<Circle>) {
        let mut seats = self.homes.clone();
        if let [one, other] = *cycle
            && let Some(pair) = self.pair([seats[one], seats[other]])
        {
            return (seats, Some(pair));
        }
        let circle = match *cycle {
            [] | [_] => None,
            [one, other] if seats.len() == 3 => {
                let (one, other) = (seats[one], seats[other]);
                Some(Circle { centre: one.towards(other, 0.5), radius: one.distance(other) / 2.0 })
            }
            [_, _] if seats.len() > 3 => Some(Circle { radius: self.level_radius, ..self.ring }),
            _ => Some(self.ring),
        };
        if let Some(circle) = circle.filter(|_| seats.len() > 3) {
            seats.clone_from(&self.outside);
            for (client, seat) in cycle.iter().zip(self.on_ring(circle, cycle)) {
                seats[*client] = seat;
            }
        }
        (seats, circle)
    }

    /// Spreads a cycle over the ring, with the start and the direction that move its clients least.
    fn on_ring(&self, Circle { centre, radius }: Circle, cycle: &[usize]) -> Vec<Point> {
        let place = |(x, y): (f64, f64)| Point::new(centre.x + radius * x, centre.y + radius * y);
        let count = u8::try_from(cycle.len()).unwrap_or(u8::MAX);
        let mut seats: Vec<Point> = directions(count).into_iter().map(place).collect();
        let mut best = (f64::MAX, Vec::new());
        for turn in 0..2 * cycle.len() {
            let ways = cycle.iter().zip(&seats).map(|(nth, seat)| self.homes[*nth].distance(*seat));
            let way: f64 = ways.sum();
            if way < best.0 {
                best = (way, seats.clone());
            }
            if turn + 1 == cycle.len() {
                seats.reverse();
            } else {
                let first = seats.remove(0);
                seats.push(first);
            }
        }
        best.1
    }
}
