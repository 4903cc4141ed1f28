//! Rectangles in the drawing.

use crate::shared::geometry::{Body, Point};

/// A rectangle, in units of the drawing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub(crate) const fn new(left: f64, top: f64, width: f64, height: f64) -> Self {
        Self { left, top, width, height }
    }

    #[must_use]
    pub fn bottom(self) -> f64 {
        self.top + self.height
    }

    pub(crate) const fn right(self) -> f64 {
        self.left + self.width
    }

    pub(crate) const fn shifted(self, across: f64, down: f64) -> Self {
        Self { left: self.left + across, top: self.top + down, ..self }
    }

    /// Returns the area without a margin of `x` at its sides and `y` above and below.
    pub(crate) const fn inset(self, x: f64, y: f64) -> Self {
        Self::new(self.left + x, self.top + y, self.width - 2.0 * x, self.height - 2.0 * y)
    }

    /// Returns the `x` of its centre.
    #[must_use]
    pub fn middle(self) -> f64 {
        self.left + self.width / 2.0
    }

    pub(crate) fn centre(self) -> Point {
        Point::new(self.middle(), self.top + self.height / 2.0)
    }

    /// Returns the smallest area that contains both.
    pub(crate) fn union(self, other: Self) -> Self {
        let (left, top) = (self.left.min(other.left), self.top.min(other.top));
        let right = (self.left + self.width).max(other.left + other.width);
        Self::new(left, top, right - left, self.bottom().max(other.bottom()) - top)
    }

    /// Returns whether all of another area lies within it.
    pub(crate) fn contains(self, other: Self) -> bool {
        self.left <= other.left
            && other.left + other.width <= self.left + self.width
            && self.top <= other.top
            && other.bottom() <= self.bottom()
    }

    /// Creates an area of this size, centred on a point.
    pub(crate) fn around(middle: Point, (width, height): (f64, f64)) -> Self {
        Self::new(middle.x - width / 2.0, middle.y - height / 2.0, width, height)
    }

    /// Returns whether two areas have a part in common.
    pub(crate) fn overlaps(self, other: Self) -> bool {
        self.left < other.left + other.width
            && other.left < self.left + self.width
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    pub(crate) fn card(self) -> Body {
        let centre = Point::new(self.middle(), f64::midpoint(self.top, self.bottom()));
        Body::Card { centre, half_width: self.width / 2.0, half_height: self.height / 2.0 }
    }

    /// Divides the area into `of` columns, and returns the `nth`.
    pub(crate) fn column(self, nth: u8, of: u8) -> Self {
        let width = self.width / f64::from(of);
        Self { left: self.left + width * f64::from(nth), width, ..self }
    }
}

/// Asserts that the areas lie within a drawing of this size and do not overlap.
#[cfg(test)]
pub(crate) fn assert_apart(areas: &[Area], (width, height): (f64, f64), what: &str) {
    const HAIR: f64 = 0.01;
    let right = |area: &Area| area.left + area.width;
    for (nth, one) in areas.iter().enumerate() {
        let is_inside = one.left.min(one.top) >= -HAIR
            && right(one) <= width + HAIR
            && one.bottom() <= height + HAIR;
        assert!(is_inside, "{what}: {one:?} sticks out");
        for other in &areas[nth + 1..] {
            let across = right(one).min(right(other)) - one.left.max(other.left);
            let along = one.bottom().min(other.bottom()) - one.top.max(other.top);
            assert!(across.min(along) <= HAIR, "{what}: {one:?} overlaps {other:?}");
        }
    }
}

/// Asserts that a lane passes through none of the areas between its ends. It may graze an edge.
#[cfg(test)]
pub(crate) fn assert_clear(lane: crate::shared::geometry::Lane, areas: &[Area], what: &str) {
    const GRAZE: f64 = 5.0;
    let inside = |area: Area| {
        let (left, top) = (area.left + GRAZE, area.top + GRAZE);
        Area::new(left, top, area.width - 2.0 * GRAZE, area.height - 2.0 * GRAZE)
    };
    for point in (1..40).map(|step| lane.at(f64::from(step) / 40.0)) {
        let crossed =
            areas.iter().find(|area| inside(**area).overlaps(Area::around(point, (0.0, 0.0))));
        assert_eq!(crossed, None, "{what}: {point:?}");
    }
}
