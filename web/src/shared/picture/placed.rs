//! The texts and filled shapes of a picture, each with its place in the whole.

use lockstep_core::lab::NodeName;

use crate::shared::geometry::font::Anchor;
use crate::shared::geometry::placement::Obstacle;
use crate::shared::geometry::{Area, Font, Point};
use crate::shared::picture::item::{Item, Role, Shape};

/// The height of a line's letters, without the space above and below them.
const LETTERS_EM: f64 = 0.86;

/// A text or a filled shape.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Placed<'a> {
    pub(crate) item: &'a Item,
    pub(crate) area: Area,
    pub(crate) within: Within<'a>,
}

/// The groups that an item is part of.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Within<'a> {
    pub(crate) node: Option<NodeName>,
    /// The message or the loose item, and its number among those in the order of drawing.
    pub(crate) mover: Option<(usize, &'a Role)>,
    /// Whether it is part of a message's label.
    pub(crate) is_label: bool,
}

impl<'a> Placed<'a> {
    /// Returns its line and its font, if it is a text.
    pub(crate) fn text(&self) -> Option<(&'a str, Font)> {
        match &self.item.shape {
            Shape::Text(line, _, font) => Some((line, *font)),
            _ => None,
        }
    }

    /// Returns it as an obstacle, without a margin that may be covered.
    pub(crate) fn obstacle(&self, margin: f64, cost: f64) -> Obstacle {
        let is_round = matches!(self.item.shape, Shape::Disc(..));
        Obstacle { area: self.area.inset(margin, margin), is_round, cost }
    }
}

impl Item {
    /// Lists the texts and filled shapes in the order of drawing.
    pub(crate) fn placed(&self) -> Vec<Placed<'_>> {
        let mut walk = Walk { found: Vec::new(), movers: 0 };
        walk.enter(self, Point::ORIGIN, Within::default());
        walk.found
    }

    /// Tells whether the item looks for a free place while the run stands still.
    pub(crate) const fn is_mover(&self) -> bool {
        matches!(self.role, Role::Message(_) | Role::Loose | Role::Pinned)
    }

    /// Returns the area that the item itself covers, in its own coordinates.
    fn area(&self) -> Option<Area> {
        match &self.shape {
            _ if matches!(self.role, Role::Hollow | Role::LeftOut) => None,
            Shape::Rect(area, _) => Some(*area),
            Shape::Disc(centre, radius) => {
                Some(Area::around(*centre, (2.0 * radius, 2.0 * radius)))
            }
            Shape::Path(_, area) => *area,
            Shape::Text(line, at, font) => {
                let width = font.width(line.trim());
                let across = match font.anchor {
                    Anchor::Start => width / 2.0,
                    Anchor::Middle => 0.0,
                    Anchor::End => -width / 2.0,
                };
                Some(Area::around(at.shifted(across, 0.0), (width, LETTERS_EM * font.size)))
            }
            Shape::Nothing | Shape::Group(_) | Shape::Title(_) | Shape::Raw(_) => None,
        }
    }
}

struct Walk<'a> {
    found: Vec<Placed<'a>>,
    movers: usize,
}

impl<'a> Walk<'a> {
    fn enter(&mut self, item: &'a Item, origin: Point, mut within: Within<'a>) {
        let origin = item.origin.map_or(origin, |own| origin.shifted(own.x, own.y));
        match item.role {
            Role::Node(name) => within.node = Some(name),
            Role::Label => within.is_label = true,
            _ if item.is_mover() => {
                within.mover = Some((self.movers, &item.role));
                self.movers += 1;
            }
            _ => {}
        }
        if let Shape::Group(items) = &item.shape {
            items.iter().for_each(|item| self.enter(item, origin, within));
        } else if let Some(area) = item.area().filter(|it| it.width > 0.0 && it.height > 0.0) {
            self.found.push(Placed { item, area: area.shifted(origin.x, origin.y), within });
        }
    }
}
