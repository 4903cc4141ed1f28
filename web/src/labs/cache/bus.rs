//! The geometry of a snooping bus: a line, on which the caches and the memory hang.
//!
//! The bus's node has the memory's card. Messages travel along the line, between a cache's tap and
//! the memory's. On a phone, a second row of caches hangs on a branch below the memory.

use crate::shared::geometry::{Area, Lane, Layout, Point};

/// The least and the greatest distance between the caches and the memory.
pub(super) const FLIGHTS: [f64; 2] = [60.0, 88.0];
/// The room for the label between the line and the memory.
const LABEL_ROOM: f64 = 35.0;
/// The longest distance between a cache and the line.
const LONGEST_STUB: f64 = 40.0;
/// The width of the memory's card.
const MEMORY_WIDTH: f64 = 250.0;
/// The distance between the line's middle and the lane of each direction.
const OFFSET: f64 = 3.5;

/// The place of a bus.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BusPlace {
    /// The left end of the line.
    pub left: f64,
    /// The right end of the line.
    pub right: f64,
    /// The positions of the memory's taps on the line, and on its branch.
    pub taps: [f64; 2],
    /// The memory's card.
    pub memory: Area,
}

impl BusPlace {
    /// Places the line along `row` and the memory within `room`, between so many `caches` above and
    /// below it. Its taps lie between two caches, so that every message travels along the line.
    pub(super) fn new(row: Area, room: Area, caches: [u8; 2]) -> Self {
        let between = |count: u8| f64::from(count.div_ceil(2)) / f64::from(count.max(1));
        let [upper, lower] = caches.map(|count| row.left + row.width * between(count));
        let width = room.width.min(MEMORY_WIDTH);
        let memory = Area {
            left: (upper - width / 2.0).max(room.left).min(room.right() - width),
            width,
            ..row
        };
        let taps = [upper, lower.min(memory.left + width * 0.9)];
        Self { left: row.left, right: row.right(), taps, memory }
    }

    /// Returns the stub from a cache's card to the line.
    pub(crate) fn stub(self, card: Area) -> Lane {
        let (edge, line) = if card.top < self.memory.top {
            (card.bottom(), (self.memory.top - LABEL_ROOM).min(card.bottom() + LONGEST_STUB))
        } else {
            (card.top, f64::midpoint(self.memory.bottom(), card.top))
        };
        Lane::straight(Point::new(card.middle(), edge), Point::new(card.middle(), line))
    }

    /// Returns the way of a message between a cache and the memory's tap.
    pub(super) fn way(self, card: Area, is_from_cache: bool) -> Lane {
        let Lane { from: edge, to: joint, .. } = self.stub(card);
        let y = joint.y + if is_from_cache { OFFSET } else { -OFFSET };
        let tap = Point::new(self.taps[usize::from(card.top > self.memory.top)], y);
        let near = edge.towards(joint, 0.45);
        let (from, to) = if is_from_cache { (near, tap) } else { (tap, near) };
        Lane { from, to, via: Some(Point::new(joint.x, y)) }
    }
}

impl Layout {
    /// Returns the place of the bus, if one is drawn.
    pub(crate) fn bus(&self) -> Option<BusPlace> {
        self.cache()?.bus
    }
}
