//! The lanes between the cards of the cache lab.
//!
//! Messages between two caches fly in an arc, so that they cross no card.

use crate::labs::cache::geometry::{FLIGHT, GAP};
use crate::shared::geometry::lane::shifted;
use crate::shared::geometry::{Area, Form, LANE_GAP, Lane, Layout, Point};

/// The distance between the link of a cache and a home, and the lane of each direction.
const OFFSET: f64 = 7.0;

impl Layout {
    /// Returns the line between two nodes. `beside` is 0 for their link, and 1 for the lane of this
    /// direction. On a bus, a cache's link is its stub.
    pub(crate) fn cache_lane(&self, from: usize, to: usize, beside: f64) -> Lane {
        let caches = self.cache().map_or(0, |places| places.caches);
        let (one, other) = (self.card(from), self.card(to));
        if from < caches && to < caches && is_level(one, other) {
            return self.arc(one, other, beside);
        }
        if let Some(bus) = self.bus().filter(|_| from.max(to) == caches) {
            let stub = bus.stub(self.card(from.min(to)));
            let stub = if from < to { stub } else { Lane::straight(stub.to, stub.from) };
            return shifted(stub, beside * OFFSET, 0.0);
        }
        // A cache's end is below its middle, or above it; a home's is spread over its whole width,
        // so that lines to several caches do not meet there.
        let spread = |cache: Area, home: Area| {
            let (left, right) = self.row_ends();
            let share = (cache.middle() - left) / (right - left);
            home.left + 16.0 + share.clamp(0.0, 1.0) * (home.width - 32.0)
        };
        let (from_x, to_x) = match (from < caches, to < caches) {
            (true, false) => (one.middle(), spread(one, other)),
            (false, true) => (spread(other, one), other.middle()),
            _ => (one.middle(), other.middle()),
        };
        let (from_y, to_y) = if one.bottom() <= other.top {
            (one.bottom(), other.top)
        } else {
            (one.top, other.bottom())
        };
        let (from, to) = (Point::new(from_x, from_y), Point::new(to_x, to_y));
        let gap = if beside > 0.0 { LANE_GAP } else { 0.0 };
        shifted(Lane::straight(from, to), beside * OFFSET, gap)
    }

    /// Returns the arc between two cards of a row, on the side of the homes.
    fn arc(&self, one: Area, other: Area, beside: f64) -> Lane {
        let homes = self.card((0..self.bodies()).rfind(|card| self.shows(*card)).unwrap_or(0));
        let flight = self.cache().map_or(FLIGHT, |places| places.flight);
        let below = one.top < homes.top;
        let (y, down) = if below { (one.bottom(), 1.0) } else { (one.top, -1.0) };
        let ahead = if one.left < other.left { 1.0 } else { -1.0 };
        let far = (one.left - other.left).abs() / (one.width + GAP);
        // The lane to the right hangs lower than the lane to the left.
        let lower = if ahead > 0.0 { 9.0 } else { 0.0 };
        let sag = (36.0 + 9.0 * far).min(flight * 0.55) + lower * beside;
        let reach = (one.width * 0.22).min(24.0) * ahead;
        let gap = LANE_GAP * beside * down;
        let from = Point::new(one.middle() + reach, y + gap);
        let to = Point::new(other.middle() - reach, y + gap);
        // A curve reaches only halfway to its control point.
        let via = Point::new(f64::midpoint(from.x, to.x), y + down * sag * 2.0 - gap);
        Lane { from, to, via: Some(via) }
    }

    /// Returns the left and the right end of the row of caches.
    fn row_ends(&self) -> (f64, f64) {
        match self.form {
            Form::Narrow => (0.0, self.width),
            Form::Wide => {
                let caches = self.cache().map_or(1, |places| places.caches);
                let cards = (0..caches).filter(|it| self.shows(*it)).map(|it| self.card(it));
                let row = cards.reduce(Area::union).unwrap_or(self.bounds());
                (row.left, row.right())
            }
        }
    }
}

fn is_level(one: Area, other: Area) -> bool {
    (one.top - other.top).abs() < 1.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::cache::geometry::tests::layouts;

    #[test]
    fn messages_between_caches_stay_between_the_rows() {
        for (cast, layout) in layouts() {
            for from in 0..usize::from(cast.caches) {
                for to in (0..usize::from(cast.caches)).filter(|to| *to != from) {
                    let (one, other) = (layout.card(from), layout.card(to));
                    if !is_level(one, other) {
                        continue;
                    }
                    let middle = layout.lane(from, to).at(0.5);
                    let off = if middle.y > one.bottom() {
                        middle.y - one.bottom()
                    } else {
                        one.top - middle.y
                    };
                    let flight = layout.cache().expect("it is a cache lab").flight;
                    assert!((20.0..flight - 8.0).contains(&off), "{cast:?}: {off}");
                }
            }
        }
    }

    #[test]
    fn the_two_directions_between_any_two_nodes_are_apart() {
        for (cast, layout) in layouts() {
            let (caches, nodes) =
                (usize::from(cast.caches), usize::from(cast.caches + cast.homes.max(1)));
            for from in 0..caches {
                for to in (0..nodes).filter(|to| *to != from) {
                    let (out, back) = (layout.lane(from, to), layout.lane(to, from));
                    let apart = out.at(0.5).distance(back.at(0.5));
                    assert!(apart > 6.0, "{cast:?} {from} {to}: {apart}");
                }
            }
        }
    }

    #[test]
    fn messages_travel_along_the_bus_and_cross_no_card() {
        for (cast, layout) in layouts().filter(|(cast, _)| cast.homes == 0) {
            let bus = layout.bus().expect("it has a bus");
            for cache in 0..usize::from(cast.caches) {
                let card = layout.card(cache);
                let joint = bus.stub(card).to;
                let tap = bus.way(card, true).to;
                assert!((joint.x - tap.x).abs() > 30.0, "{cast:?}: {cache} is at the tap");
                for way in [true, false].map(|is_from_cache| bus.way(card, is_from_cache)) {
                    assert!((way.at(0.5).y - joint.y).abs() < 10.0, "{cast:?}: off the line");
                    let label = |share| Area::around(way.at(share), (80.0, 20.0));
                    let is_clear = |area| !card.overlaps(area) && !bus.memory.overlaps(area);
                    assert!([0.0, 0.5, 1.0].map(label).into_iter().all(is_clear), "{cast:?}");
                }
            }
        }
    }
}
