//! The outlines and texts of waiting messages and of buttons. Each is drawn from its own origin,
//! its upper left corner, and `em` is the text size.

use lockstep_core::lab::view::MessageKind;

use crate::shared::geometry::inbox::Direction;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::emblems::emblem;
use crate::shared::picture::{Font, Item, Role, group, list, paragraph, path, rect, text};
use crate::shared::ui::kinds::look;
use crate::shared::words::number::tenths;
use crate::tools::by_hand::label::{self, Span};

/// A stopwatch, in a box of 20 × 20 round the origin.
pub(super) const STOPWATCH: &str = "M-2.5-8.5h5M0-2.5v4M0-5.5a7 7 0 1 0 .01 0";
/// A pulse, in the same box.
pub(super) const PULSE: &str = "M-9 1h4l3-8 4 14 3-6h4";
/// A cross, in the same box.
pub(super) const CROSS: &str = "M-5-5 5 5M5-5-5 5";

/// The length of a tip to the left or right, in text sizes.
const TIP: f64 = 0.7;
/// The width of the icon of a message's kind, with its gap, in text sizes.
const ICON: f64 = 1.3;

/// The outline of a message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tag {
    pub(super) width: f64,
    pub(super) height: f64,
    pub(super) em: f64,
    /// The direction of its tip, if it has one.
    pub(super) points: Option<Direction>,
    /// The `x` of a tip that points upwards or downwards.
    pub(super) tip_x: f64,
    /// Whether its blunt end has the button that drops it.
    pub(super) has_cross: bool,
}

impl Tag {
    /// Returns the part that drops the message. It is square where a finger needs that.
    pub(super) fn cross(self) -> Area {
        let width = if self.has_cross { (self.height * 0.95).min(self.width / 3.5) } else { 0.0 };
        let left = if self.points == Some(Direction::Right) { 0.0 } else { self.width - width };
        Area::new(left, 0.0, width, self.height)
    }

    /// Returns the part that delivers the message.
    pub(super) fn body(self) -> Area {
        let cross = self.cross().width;
        let left = if self.points == Some(Direction::Right) { cross } else { 0.0 };
        Area::new(left, 0.0, self.width - cross, self.height)
    }

    /// Returns the end of the tip.
    pub(super) fn tip(self) -> Point {
        match self.points {
            Some(Direction::Left) => Point::new(0.0, self.height / 2.0),
            Some(Direction::Up) => Point::new(self.tip_x, -self.em / 2.0),
            Some(Direction::Down) => Point::new(self.tip_x, self.height + self.em / 2.0),
            _ => Point::new(self.width, self.height / 2.0),
        }
    }

    /// Returns the path of the outline, clockwise from the upper left corner.
    pub(super) fn outline(self) -> String {
        let Self { width, height, em, points, tip_x, .. } = self;
        let (round, tip) = (0.35 * em, pair(self.tip().x, self.tip().y));
        let corner = |x: f64, y: f64, from: (f64, f64), to: (f64, f64)| {
            let near = |(dx, dy): (f64, f64)| pair(x + dx * round, y + dy * round);
            format!("L{}Q{} {}", near(from), pair(x, y), near(to))
        };
        let spike = |from: (f64, f64), to: (f64, f64)| {
            format!("L{}L{tip}L{}", pair(from.0, from.1), pair(to.0, to.1))
        };
        let (inset, half) = (TIP * em, 0.55 * em);
        let mut path = format!("M{}", pair(inset, 0.0));
        if points == Some(Direction::Up) {
            path += &spike((tip_x - half, 0.0), (tip_x + half, 0.0));
        }
        if points == Some(Direction::Right) {
            path += &spike((width - inset, 0.0), (width - inset, height));
        } else {
            path += &corner(width, 0.0, (-1.0, 0.0), (0.0, 1.0));
            path += &corner(width, height, (0.0, -1.0), (-1.0, 0.0));
        }
        if points == Some(Direction::Down) {
            path += &spike((tip_x + half, height), (tip_x - half, height));
        }
        if points == Some(Direction::Left) {
            path += &spike((inset, height), (inset, 0.0));
        } else {
            path += &corner(0.0, height, (1.0, 0.0), (0.0, -1.0));
            path += &corner(0.0, 0.0, (0.0, 1.0), (1.0, 0.0));
        }
        path + "z"
    }

    /// Returns the room for the icon and the label.
    pub(super) fn room(self) -> Area {
        let inset = |side| self.em * if self.points == Some(side) { 0.6 } else { 0.25 };
        let (body, left, right) = (self.body(), inset(Direction::Left), inset(Direction::Right));
        Area { left: body.left + left, width: body.width - left - right, ..body }
    }

    /// Draws a label, behind the icon of the message's kind if that fits too.
    pub(super) fn face(self, kind: MessageKind, spans: &[Span]) -> Vec<Item> {
        let (room, em) = (self.room(), self.em);
        let mut at = Point::new(room.left, self.height / 2.0);
        let mut face = vec![rect("tap-area", self.body(), 0.35 * em).role(Role::Hollow)];
        if label::width(spans) + ICON * em <= room.width {
            let icon = scaled(emblem(kind, 0), at.shifted(0.55 * em, 0.0), em);
            face.push(group("message", [icon]).class(look(kind).class));
            at.x += ICON * em;
        }
        for (class, font, words) in spans {
            face.push(text(*class, at, *font, words.trim_end()));
            at.x += font.width(words);
        }
        face
    }

    /// Draws the cross, and the line that parts it from the label.
    pub(super) fn cross_face(self) -> Vec<Item> {
        let cross = self.cross();
        let x = if cross.left > 0.0 { cross.left } else { cross.width };
        let line = format!("M{}v{}", pair(x, 0.22 * self.height), tenths(0.56 * self.height));
        vec![
            rect("tap-area", cross, 0.35 * self.em).role(Role::Hollow),
            path("parting", line),
            scaled(path("glyph", CROSS), cross.centre(), self.em),
        ]
    }

    /// Returns the path of an arrow from the tip to `to`, or `None` if that is too near.
    pub(super) fn wire(self, origin: Point, to: Point) -> Option<String> {
        let from = Point::new(origin.x + self.tip().x, origin.y + self.tip().y);
        let middle = from.towards(to, 0.5);
        let ((x, y), bends) = match self.points? {
            Direction::Left => ((-1.0, 0.0), [(middle.x, from.y), (middle.x, to.y)]),
            Direction::Right => ((1.0, 0.0), [(middle.x, from.y), (middle.x, to.y)]),
            Direction::Up => ((0.0, -1.0), [(from.x, middle.y), (to.x, middle.y)]),
            Direction::Down => ((0.0, 1.0), [(from.x, middle.y), (to.x, middle.y)]),
        };
        let (size, end) = (0.32 * self.em, pair(to.x, to.y));
        let barb = |side: f64| pair(to.x - size * (x + side * y), to.y - size * (y + side * x));
        let [one, other] = bends.map(|(x, y)| pair(x, y));
        let start = pair(from.x, from.y);
        (from.distance(to) > self.em)
            .then(|| format!("M{start}C{one} {other} {end}M{}L{end}L{}", barb(1.0), barb(-1.0)))
    }
}

/// Draws a round button. It drops its icon if both do not fit, and its text if that does not.
pub(super) fn button(size: Area, font: Font, icon: Option<&'static str>, words: &str) -> Vec<Item> {
    let (area, em) = (Area { left: 0.0, top: 0.0, ..size }, font.size);
    let (needed, room) = (font.width(words), area.inset(0.15 * em, 0.0));
    let has_text = icon.is_none() || size.width >= 2.0 * size.height && needed <= room.width;
    let icon = icon.filter(|_| !has_text || needed + 2.0 * em <= room.width);
    let room = room.shifted(if icon.is_some() { 0.75 * em } else { 0.0 }, 0.0);
    let at = area.centre().shifted(if has_text { -needed / 2.0 - 0.2 * em } else { 0.0 }, 0.0);
    let radius = (size.height / 2.0).min(if has_text { em } else { size.width });
    vec![
        rect("button-face", area, radius).role(Role::Sign),
        icon.map(|icon| scaled(path("glyph", icon), at, 1.1 * em)).into(),
        has_text.then(|| paragraph("", room, font, &[words])).into(),
    ]
}

/// Gives a shape of 20 × 20 this centre and size.
fn scaled(shape: Item, centre: Point, size: f64) -> Item {
    list([shape.with("transform", format!("scale({}e-1)", tenths(size / 2.0)))]).at(centre)
}

pub(super) fn pair(x: f64, y: f64) -> String {
    format!("{} {}", tenths(x), tenths(y))
}
