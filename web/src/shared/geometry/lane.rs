//! The lines on which messages fly: straight ones, and arcs between cards of one row.

use crate::shared::geometry::Point;

/// A line on which messages of one direction fly.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lane {
    pub from: Point,
    pub to: Point,
    /// The control point of a curved line. `None` if it is straight.
    pub via: Option<Point>,
}

impl Lane {
    #[must_use]
    pub const fn straight(from: Point, to: Point) -> Self {
        Self { from, to, via: None }
    }

    /// Returns the point at a share of the way.
    #[must_use]
    pub fn at(self, share: f64) -> Point {
        match self.via {
            None => self.from.towards(self.to, share),
            Some(via) => self.from.towards(via, share).towards(via.towards(self.to, share), share),
        }
    }

    /// Returns the line up to a fraction of its way. A fraction above 1 extends it.
    #[must_use]
    pub fn until(self, fraction: f64) -> Self {
        let via = self.via.map(|via| self.from.towards(via, fraction));
        Self { to: self.at(fraction), via, ..self }
    }

    /// Returns the share of the way, from 0 to 1, that is nearest to a point.
    #[must_use]
    pub fn nearest(self, place: Point) -> f64 {
        if self.via.is_some() {
            let far = |nth: &u8| self.at(f64::from(*nth) / 40.0).distance(place);
            let near = (0..=40_u8).min_by(|one, other| far(one).total_cmp(&far(other)));
            return f64::from(near.unwrap_or(0)) / 40.0;
        }
        let (x, y) = (self.to.x - self.from.x, self.to.y - self.from.y);
        let along = (place.x - self.from.x) * x + (place.y - self.from.y) * y;
        (along / (x * x + y * y).max(1.0)).clamp(0.0, 1.0)
    }

    /// Returns a positive number if a point is to the right of the line, seen from its start.
    #[must_use]
    pub fn side(self, place: Point) -> f64 {
        (self.to.x - self.from.x) * (place.y - self.from.y)
            - (self.to.y - self.from.y) * (place.x - self.from.x)
    }

    /// Returns the ends of a stroke across the line. It is `ahead` units past `share`, and extends
    /// `reach` to each side.
    #[must_use]
    pub fn across(self, share: f64, ahead: f64, reach: f64) -> [Point; 2] {
        let whole = self.from.distance(self.to).max(1.0);
        let middle = self.at(share + ahead / whole);
        let (start, end) = match self.via {
            None => (self.from, self.to),
            Some(_) => (self.at(share - 0.01), self.at(share + 0.01)),
        };
        let length = start.distance(end).max(0.001);
        let (x, y) = ((end.x - start.x) / length, (end.y - start.y) / length);
        [-reach, reach].map(|side| Point::new(middle.x - y * side, middle.y + x * side))
    }

    /// Returns the point `length` before `share`, where a message's trail begins.
    #[must_use]
    pub fn behind(self, share: f64, length: f64) -> Point {
        let whole = self.from.distance(self.to).max(1.0);
        self.at((share - length / whole).max(0.0))
    }
}

/// Moves a straight line to its right by `offset`, and shortens each end by `gap`.
pub(crate) fn shifted(lane: Lane, offset: f64, gap: f64) -> Lane {
    let Lane { from, to, .. } = lane;
    let length = from.distance(to).max(1.0);
    let (ahead_x, ahead_y) = ((to.x - from.x) / length, (to.y - from.y) / length);
    let gap = gap.min(length / 4.0);
    let beside = |point: Point, forward: f64| {
        Point::new(
            point.x + ahead_x * forward - ahead_y * offset,
            point.y + ahead_y * forward + ahead_x * offset,
        )
    };
    Lane::straight(beside(from, gap), beside(to, -gap))
}
