//! An axis of time, and the bars on it.

use super::sheet::{arrow, chip, write};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, list, rect};

/// A stretch of time, drawn from left to right.
#[derive(Clone, Copy, Debug)]
pub(super) struct Axis {
    /// The area that its bars lie in.
    pub(super) area: Area,
    pub(super) from: f64,
    pub(super) to: f64,
}

impl Axis {
    /// Returns the place of a time. Those beyond the axis are at its ends.
    pub(super) fn x(self, time: f64) -> f64 {
        let share = (time - self.from) / (self.to - self.from);
        self.area.left + self.area.width * share.clamp(0.0, 1.0)
    }

    /// Returns the part of a row that lies between two times.
    pub(super) fn span(self, row: Area, from: f64, to: f64) -> Area {
        Area { left: self.x(from), width: self.x(to) - self.x(from), ..row }
    }

    /// Draws the axis as an arrow at the height `y`, with its name below its left end.
    pub(super) fn draw(self, y: f64, name: &str) -> Item {
        let [from, to] = [self.area.left, self.area.right()].map(|x| Point::new(x, y));
        let below = Area::new(from.x, y + 3.0, 0.36 * self.area.width, 15.0);
        list([arrow("quiet", from, to), write("quiet", below, Font::PLAIN.start(), &[name])])
    }
}

/// Draws a bar with the first of its `forms` that fits on it. Returns whether one does.
pub(super) fn bar(class: &'static str, area: Area, forms: &[&str]) -> (Item, bool) {
    match forms.iter().find(|form| Font::BOLD.fits(form, area.width - 7.0)) {
        Some(form) => (chip(class, area, 13.0, &[form]), true),
        None => (list([rect("", area, 4.0)]).class("small-box").class(class), false),
    }
}
