//! Places on a lane where a mark or a label covers no node.

use crate::shared::geometry::{Area, Body, LABEL_DROP, LOG_DROP, Lane, Layout, Point, RING_GAP};

/// The number of places that are tried on each half of a lane.
const PLACES: u8 = 12;
/// The space that the mark of a cut needs. It is tall, so that it is not directly below a card.
const MARK_SIZE: (f64, f64) = (28.0, 34.0);
/// The width of a short role below a server.
const ROLE_WIDTH: f64 = 64.0;
/// The distance between two lines of a server's label.
const LABEL_LINE: f64 = 14.0;

impl Layout {
    /// Returns whether an area covers part of a node, including a server's role and log.
    pub(crate) fn covers(&self, node: usize, area: Area) -> bool {
        self.harm(node, area) > 0
    }

    /// Rates how much of a node an area hides. A server's log counts less than its disc or role.
    fn harm(&self, node: usize, area: Area) -> u32 {
        let Body::Disc { centre, radius } = self.body(node) else {
            return 2 * u32::from(self.card(node).overlaps(area));
        };
        let below = |drop: f64, width: f64, height: f64| {
            let part = Area::new(centre.x - width / 2.0, centre.y + radius + drop, width, height);
            u32::from(width > 0.0 && part.overlaps(area))
        };
        let nearest = Point::new(
            centre.x.max(area.left).min(area.left + area.width),
            centre.y.max(area.top).min(area.bottom()),
        );
        2 * u32::from(nearest.distance(centre) < radius + RING_GAP)
            + 2 * below(LABEL_DROP - 12.0, ROLE_WIDTH, 15.0)
            + below(LOG_DROP, self.strip_width(), self.entry_height)
    }

    /// Returns the room for a line of a server's label, which ends at the next node or halfway to
    /// the next label. A second line that would leave the nodes' area or cover a node has none.
    pub(crate) fn label_room(&self, server: usize, line: u8) -> Area {
        let (centre, bounds) = (self.place(server), self.beside_table());
        let top = centre.y + self.radius + LABEL_DROP - 11.0 + LABEL_LINE * f64::from(line);
        let (mut left, mut right) = (bounds.left + 2.0, bounds.right() - 2.0);
        let mut is_blocked = top + LABEL_LINE > bounds.bottom() || self.entries > 0;
        for other in (0..self.bodies()).filter(|other| *other != server) {
            let (card, at) = (self.card(other), self.place(other));
            let is_level =
                other < self.server_count() && (at.y - centre.y).abs() < 2.0 * LABEL_LINE;
            let reach = match is_level {
                true => (at.x - centre.x).abs() / 2.0,
                false if card.top < top + LABEL_LINE && top < card.bottom() => card.width / 2.0,
                false => continue,
            } + 3.0;
            if at.x + reach < centre.x {
                left = left.max(at.x + reach);
            } else if at.x - reach > centre.x {
                right = right.min(at.x - reach);
            } else {
                is_blocked = true;
            }
        }
        Area::new(left, top, if is_blocked && line > 0 { 0.0 } else { right - left }, LABEL_LINE)
    }

    /// Returns the place of a note: an upper corner that is free, or else the middle of the ring.
    pub(crate) fn note_area(&self, size: (f64, f64)) -> Area {
        self.free_corner(size, &[])
            .unwrap_or_else(|| Area::around(self.beside_table().centre(), size))
    }

    /// Returns an area of this size in an upper corner, if one covers no node and nothing `taken`.
    pub(crate) fn free_corner(&self, size: (f64, f64), taken: &[Area]) -> Option<Area> {
        let bounds = self.beside_table();
        let corners =
            [2.0, bounds.right() - size.0 - 2.0].map(|x| Area::new(x, 2.0, size.0, size.1));
        let is_free = |area: &Area| (0..self.bodies()).all(|node| !self.covers(node, *area));
        corners.into_iter().filter(is_free).find(|area| !taken.iter().any(|it| it.overlaps(*area)))
    }

    /// Returns how far a label is moved to the right to hide the least of all nodes. It stays
    /// within the drawing, and one of its ends still touches its place.
    pub(crate) fn label_shift(&self, at: Point, size: (f64, f64)) -> f64 {
        let half = size.0 / 2.0;
        let inside = |share: f64| (at.x + half * share).max(half).min(self.width - half) - at.x;
        let harm = |shift: &f64| {
            let label = Area::around(Point::new(at.x + shift, at.y), size);
            (0..self.bodies()).map(|node| self.harm(node, label)).sum::<u32>()
        };
        [0.0, 0.5, -0.5, 1.0, -1.0].map(inside).into_iter().min_by_key(harm).unwrap_or(0.0).round()
    }

    /// Returns the fraction of a lane at which a cut is marked and messages are lost: the one
    /// nearest to the middle that is clear of all other nodes. Both directions use the same place.
    pub(crate) fn cut_fraction(&self, lane: Lane, from: usize, to: usize) -> f64 {
        let step = if from < to { 0.48 } else { -0.48 } / f64::from(PLACES);
        let offsets = (0..=PLACES).flat_map(|nth| [-step, step].map(|step| step * f64::from(nth)));
        let is_clear = |fraction: &f64| {
            let mark = Area::around(lane.at(*fraction), MARK_SIZE);
            (0..self.bodies()).all(|node| node == from || node == to || !self.covers(node, mark))
        };
        offsets.map(|offset| 0.5 + offset).find(is_clear).unwrap_or(0.5)
    }

    /// Returns the fraction of a lane at which a label of this size is drawn, for a message that
    /// has flown `flown` of its way. The label starts clear of the sender, passes the middle on
    /// time, and stops clear of the receiver.
    pub(crate) fn label_fraction(
        &self,
        lane: Lane,
        [from, to]: [usize; 2],
        size: (f64, f64),
        flown: f64,
    ) -> f64 {
        let (node, end) = if flown < 0.5 { (from, -0.5) } else { (to, 0.5) };
        let is_clear =
            |scale: &f64| !self.covers(node, Area::around(lane.at(0.5 + end * scale), size));
        let mut scales = (1..=PLACES).rev().map(|nth| f64::from(nth) / f64::from(PLACES));
        0.5 + (flown - 0.5) * scales.find(is_clear).unwrap_or(0.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::Room;

    fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
        (0..count).flat_map(move |from| (from + 1..count).map(move |to| (from, to)))
    }

    #[test]
    fn a_cut_is_marked_clear_of_other_nodes_and_at_one_place_for_both_directions() {
        for room in Room::samples() {
            let layout = Layout::told(5, 1, room);
            for (from, to) in pairs(6) {
                let [mark, back] = [(from, to), (to, from)].map(|(from, to)| {
                    let lane = layout.link(from, to);
                    lane.at(layout.cut_fraction(lane, from, to))
                });
                assert!(mark.distance(back) < 0.01, "{from}-{to}, {room:?}");
                let mark = Area::around(mark, (20.0, 20.0));
                let mut others = (0..6).filter(|node| ![from, to].contains(node));
                assert!(others.all(|node| !layout.covers(node, mark)), "{from}-{to}, {room:?}");
            }
        }
    }

    #[test]
    fn a_label_moves_aside_from_a_node_that_it_passes() {
        let layout = Layout::told(3, 0, Room::default());
        let Point { x, y } = layout.place(0);
        let beside = layout.radius + RING_GAP + 20.0;
        assert!(layout.label_shift(Point::new(x + beside, y), (70.0, 20.0)) >= 15.0);
        assert!(layout.label_shift(Point::new(x - beside, y), (70.0, 20.0)) <= -15.0);
    }

    #[test]
    fn a_label_covers_neither_its_sender_nor_its_receiver() {
        let (layout, size) = (Layout::told(3, 1, Room::default()), (70.0, 20.0));
        for ends in [[0, 1], [1, 2], [3, 0], [2, 3]] {
            let lane = layout.lane(ends[0], ends[1]);
            for (node, flown) in [(ends[0], 0.0), (ends[1], 1.0)] {
                let at = lane.at(layout.label_fraction(lane, ends, size, flown));
                assert!(!layout.covers(node, Area::around(at, size)), "{ends:?} at {flown}");
            }
        }
    }
}
