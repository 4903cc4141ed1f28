//! The geometry of the four states: their boxes, the arrows between them, and the tokens' seats.
//!
//! M and E are at the top, S and I at the bottom. Each cache has the same seat in every box. In a
//! row, the boxes are small, and the arrows are arcs below them.

use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};

use crate::shared::geometry::lane::shifted;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::words::number::{real, whole};

/// The arrows of the diagram. Evictions use those that lead to I.
pub(crate) const ARROWS: [(CacheState, CacheState); 10] =
    [(I, E), (I, S), (I, M), (E, M), (S, M), (E, S), (M, S), (S, I), (E, I), (M, I)];

/// The least width of a box that has its explanation beside its letter.
const ROOMY_BOX: f64 = 160.0;
/// The height of a box's letter, name and explanation.
const HEAD: f64 = 38.0;
/// The least distance between two seats.
const LEAST_PITCH: f64 = 22.0;
/// The gap between a box and the end of an arrow.
const GAP: f64 = 4.0;

/// The order of the boxes in a row, in which most arrows join neighbours.
const ROW: [CacheState; 4] = [E, M, S, I];
/// The height of a box's name in a row, and that of the arcs below it.
const ROW_HEAD: f64 = 23.0;
const ARCS: f64 = 36.0;

/// The places of a diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Plan {
    pub(super) area: Area,
    /// The number of caches.
    pub(super) seats: usize,
    pub(super) is_row: bool,
}

impl Plan {
    /// Tells whether there is room for all labels in their long form.
    pub(super) fn is_roomy(self) -> bool {
        self.state(M).width >= ROOMY_BOX
    }

    /// Returns the box of a stable state.
    pub(super) fn state(self, state: CacheState) -> Area {
        if self.is_row {
            let column = (0..).zip(ROW).find(|(_, it)| *it == state).map_or(0, |(nth, _)| nth);
            let row = Area { height: self.area.height - ARCS, ..self.area.inset(-3.0, 0.0) };
            return row.column(column, 4).inset(3.0, 0.0);
        }
        let Area { left, top, width, height } = self.area;
        // A low diagram keeps room for two lines of labels between its boxes.
        let highest = (height / 2.0 - 25.0).clamp(HEAD + 25.0, 100.0);
        let widest = (width * 0.33).clamp(128.0, 190.0);
        let size = ((width * 0.36).clamp(116.0, widest), (height * 0.3).max(76.0).min(highest));
        // Two rows of seats need a higher box.
        let has_two_rows = real(self.seats as u64) * LEAST_PITCH > size.0 - 6.0;
        let size = (size.0, if has_two_rows { size.1.max(HEAD + 46.0) } else { size.1 });
        let left = if matches!(state, M | S) { left } else { left + width - size.0 };
        let top = if matches!(state, M | E) { top } else { top + height - size.1 };
        Area::new(left, top, size.0, size.1)
    }

    /// Returns the centre of a cache's seat in a state, and the radius of a token.
    pub(super) fn seat(self, state: CacheState, cache: usize) -> (Point, f64) {
        let area = self.state(state);
        let head = if self.is_row { ROW_HEAD } else { HEAD };
        let (width, height) = (area.width - 6.0, area.height - head - 3.0);
        let fitting = usize::try_from(whole((width / LEAST_PITCH).floor())).unwrap_or(1);
        let rows = self.seats.div_ceil(fitting.max(1)).max(1);
        let columns = self.seats.div_ceil(rows).max(1);
        let [rows, columns, row, column] =
            [rows, columns, cache / columns, cache % columns].map(|count| real(count as u64));
        let (across, down) = ((width / columns).min(44.0), height / rows);
        let x = area.middle() + across * (column + 0.5 - columns / 2.0);
        let radius = (across.min(down) / 2.0 - 3.0).clamp(10.5, 16.0);
        (Point::new(x, area.top + head + down * (row + 0.5)), radius)
    }

    /// Returns the line of an arrow.
    pub(super) fn arrow(self, from: CacheState, to: CacheState) -> Lane {
        let (one, other) = (self.state(from), self.state(to));
        if self.is_row {
            // An arc leaves and enters a box on the side of the other. A hit returns to its own.
            let apart = other.middle() - one.middle();
            let lean = if from == to { -14.0 } else { 14_f64.copysign(apart) };
            let [from, to] = [(one, lean), (other, -lean)]
                .map(|(area, lean)| Point::new(area.middle() + lean, area.bottom() + GAP / 2.0));
            let depth = ARCS * (0.85 + 0.3 * apart.abs() / self.area.width);
            return Lane { from, to, via: Some(from.towards(to, 0.5).shifted(0.0, depth)) };
        }
        let (is_rightwards, is_downwards) = (one.left < other.left, one.top < other.top);
        let xs = match is_rightwards {
            true => [one.left + one.width, other.left],
            false => [one.left, other.left + other.width],
        };
        let ys = if is_downwards { [one.bottom(), other.top] } else { [one.top, other.bottom()] };
        let level = |share: f64, least: f64| [one.top + (one.height * share).max(least); 2];
        // The outer arrows leave room for their labels at the diagram's edge.
        let (outer, inner) = if self.is_roomy() { (68.0, 104.0) } else { (60.0, 80.0) };
        let (xs, ys, aside) = match (from, to) {
            (E, M) => (xs, level(0.5, 0.0), 0.0),
            // The label above this arrow has two lines, which stay below the diagonals' heads.
            (I, S) => (xs, level(0.4, 29.0), 0.0),
            (S, I) => (xs, level(0.6, 40.0), 0.0),
            (M, S) => ([one.left + outer; 2], ys, 0.0),
            (S, M) => ([one.left + inner; 2], ys, 0.0),
            (E, I) => ([one.left + one.width - outer; 2], ys, 0.0),
            (I, E) => ([one.left + one.width - inner; 2], ys, 0.0),
            (E, S) => (xs, ys, 0.0),
            _ => (xs, ys, 6.0),
        };
        let [from, to] = [0, 1].map(|end| Point::new(xs[end], ys[end]));
        shifted(Lane::straight(from, to), aside, GAP)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::area::{assert_apart, assert_clear};

    #[test]
    fn seats_stay_in_their_box_and_arrows_cross_no_box() {
        for (width, height) in [(319.0, 215.0), (352.0, 220.0), (520.0, 310.0), (660.0, 360.0)] {
            for seats in 2..=8 {
                let plan = Plan { area: Area::new(0.0, 0.0, width, height), seats, is_row: false };
                let (boxes, what) = ([M, E, S, I].map(|it| plan.state(it)), format!("{plan:?}"));
                assert_apart(&boxes, (width, height), &what);
                let token = |cache| {
                    let (centre, radius) = plan.seat(M, cache);
                    Area::around(centre, (2.0 * radius, 2.0 * radius))
                };
                let tokens: Vec<Area> = (0..seats).map(token).collect();
                assert_apart(&tokens, (boxes[0].width, boxes[0].height), &what);
                for (from, to) in ARROWS {
                    assert_clear(plan.arrow(from, to), &boxes, &what);
                }
            }
        }
    }
}
