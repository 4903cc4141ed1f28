//! The arrows of the wait-for graph, which are arcs of circles.

use crate::labs::locks::seating::{Circle, Seating};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::words::number::tenths;

/// An arc of at most half a circle, from one client's centre to another's.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Route {
    from: Point,
    to: Point,
    radius: f64,
    /// 1 for clockwise, and −1 for the other direction.
    turn: f64,
}

/// The radii that an arrow tries, in lengths of its chord. A negative one turns the other way.
const BENDS: [f64; 6] = [1.9, -1.9, 0.85, -0.85, 0.58, -0.58];

impl Route {
    /// Returns the shorter arc of a circle through both points. Half a circle runs clockwise.
    pub(crate) fn along(circle: Circle, from: Point, to: Point) -> Self {
        let turn = if Lane::straight(from, to).side(circle.centre) < -1.0 { -1.0 } else { 1.0 };
        Self { from, to, radius: circle.radius, turn }
    }

    /// Returns the route of a wait that is not part of the deadlock, if there is one. With
    /// `has_opposite` it runs clockwise, so that the opposite arrow is another line.
    pub(crate) fn between(
        seating: &Seating,
        (seats, deadlock): (&[Point], Option<Circle>),
        [from, to]: [Point; 2],
        has_opposite: bool,
    ) -> Self {
        let chord = from.distance(to);
        // Few clients wait along the circle that a deadlock would close.
        match seats.len() {
            ..=3 if deadlock.is_none() && has_opposite => {
                return Self { from, to, radius: chord / 2.0, turn: 1.0 };
            }
            ..=3 if deadlock != Some(seating.ring) => return Self::along(seating.ring, from, to),
            4 if deadlock.is_none() && seating.pair([from, to]).is_some() => {
                // A single arrow takes the upper half, where it crosses no other.
                let turn = if has_opposite { 1.0 } else { (to.x - from.x).signum() };
                return Self { from, to, radius: chord / 2.0, turn };
            }
            _ => {}
        }
        let harm = |point: Point| {
            let others = seats.iter().filter(|seat| ![from, to].contains(seat));
            let depth = |seat: &Point| (seating.radius + 10.0 - seat.distance(point)).max(0.0);
            let inside = deadlock.map_or(0.0, |it| it.radius - it.centre.distance(point));
            let is_outside = !seating.zone.contains(Area::around(point, (0.0, 0.0)));
            others.map(depth).sum::<f64>()
                + inside.max(0.0) / 8.0
                + if is_outside { 30.0 } else { 0.0 }
        };
        let mut best = (f64::MAX, Self { from, to, radius: chord, turn: 1.0 });
        for bend in BENDS.into_iter().filter(|bend| *bend > 0.0 || !has_opposite) {
            let route = Self { from, to, radius: chord * bend.abs(), turn: bend.signum() };
            let harm: f64 = route.points().into_iter().map(harm).sum();
            if harm < best.0 {
                best = (harm, route);
            }
        }
        best.1
    }

    /// Returns the point that is `depth` from the middle of the chord, towards the centre.
    fn inwards(self, depth: f64) -> Point {
        let Self { from, to, turn, .. } = self;
        let (middle, share) = (from.towards(to, 0.5), turn * depth / from.distance(to).max(1.0));
        Point::new(middle.x - (to.y - from.y) * share, middle.y + (to.x - from.x) * share)
    }

    /// Returns the distance from the chord to the centre.
    fn depth(self) -> f64 {
        let half = self.from.distance(self.to) / 2.0;
        (self.radius * self.radius - half * half).max(0.0).sqrt()
    }

    fn middle(self) -> Point {
        self.beside(0.0)
    }

    /// Returns the point at this distance outside the arc's middle.
    pub(crate) fn beside(self, distance: f64) -> Point {
        self.inwards(self.depth() - self.radius - distance)
    }

    /// Returns about the arc's length.
    pub(crate) fn length(self) -> f64 {
        2.0 * self.from.distance(self.middle())
    }

    /// Returns the points that divide the arc into eighths, from the coarsest division on.
    pub(crate) fn points(self) -> [Point; 7] {
        let Self { from, to, .. } = self;
        let split = |from, to| Self { from, to, ..self }.middle();
        let half = self.middle();
        let (early, late) = (split(from, half), split(half, to));
        let (before, after) = (split(early, half), split(half, late));
        [half, early, late, before, after, split(from, early), split(late, to)]
    }

    /// Moves a point along the circle by a chord of this length, or backwards if it is negative.
    fn moved(self, point: Point, chord: f64) -> Point {
        let centre = self.inwards(self.depth());
        let cosine = 1.0 - chord * chord / (2.0 * self.radius * self.radius);
        let sine = (1.0 - cosine * cosine).max(0.0).sqrt() * self.turn * chord.signum();
        let (x, y) = (point.x - centre.x, point.y - centre.y);
        Point::new(centre.x + x * cosine - y * sine, centre.y + x * sine + y * cosine)
    }

    /// Returns the point of the arc at this distance from its end.
    pub(crate) fn before_end(self, distance: f64) -> Point {
        self.moved(self.to, -distance)
    }

    /// Returns the paths of the line and of its head, which end `gap` from the clients' centres.
    pub(crate) fn paths(self, gap: f64, head: f64) -> (String, String) {
        let pair = |point: Point| format!("{} {}", tenths(point.x), tenths(point.y));
        let head = head.min(self.from.distance(self.to) - 2.0 * gap).max(4.0);
        let (start, tip) = (self.moved(self.from, gap), self.before_end(gap));
        let base = self.moved(tip, -head);
        let (x, y) = ((tip.x - base.x) * 0.55, (tip.y - base.y) * 0.55);
        let [tip, left, right] =
            [tip, Point::new(base.x + y, base.y - x), Point::new(base.x - y, base.y + x)].map(pair);
        let (radius, sweep) = (tenths(self.radius), u8::from(self.turn > 0.0));
        let line = format!("M{}A{radius} {radius} 0 0 {sweep} {}", pair(start), pair(base));
        (line, format!("M{tip}L{left}L{right}z"))
    }
}
