//! The texts of a picture. A text's position is level with the middle of its line.

use yew::prelude::*;

use crate::shared::geometry::font::Anchor;
use crate::shared::geometry::{Area, Font, Point};
use crate::shared::picture::item::{Item, Role, Shape};
use crate::shared::picture::list;
use crate::shared::words::number::{real, whole};

/// Writes a line of text.
pub(crate) fn text(class: impl Into<Classes>, at: Point, font: Font, line: &str) -> Item {
    Item::new(class.into(), Shape::Text(line.to_owned(), at, font))
}

/// Writes the first of a line's `forms` that fits the width `room`, or else cuts the last.
pub(crate) fn fitted(
    class: impl Into<Classes>,
    at: Point,
    font: Font,
    forms: &[&str],
    room: f64,
) -> Item {
    text(class, at, font, &font.fit(forms, room, 1).concat())
}

/// [Fits](Font::fit) a text into an area, halfway between its top and its bottom.
pub(crate) fn paragraph(class: &'static str, area: Area, font: Font, forms: &[&str]) -> Item {
    let pitch = font.line_height();
    let max_lines = usize::try_from(whole((area.height / pitch + 0.1).floor())).unwrap_or(0);
    let lines = font.fit(forms, area.width, max_lines);
    let x = match font.anchor {
        Anchor::Start => area.left,
        Anchor::Middle => area.middle(),
        Anchor::End => area.right(),
    };
    let first = Point::new(x, area.centre().y - pitch * (real(lines.len() as u64) - 1.0) / 2.0);
    let at = |nth: u32| first.shifted(0.0, pitch * f64::from(nth));
    list((0..).zip(&lines).map(|(nth, line)| text(class, at(nth), font, line)))
}

/// Records that a label has found no room, so that hiding it cannot pass the test of the stories.
pub(crate) fn left_out(label: &str) -> Item {
    text("", Point::ORIGIN, Font::PLAIN, label).role(Role::LeftOut)
}
