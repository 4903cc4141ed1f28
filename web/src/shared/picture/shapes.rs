//! The groups and shapes of a picture.

use yew::prelude::*;

use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::item::{Item, Role, Shape};
use crate::shared::words::number::tenths;

/// Groups items. The later ones lie above the earlier ones.
pub(crate) fn group(class: impl Into<Classes>, items: impl IntoIterator<Item = Item>) -> Item {
    Item::new(class.into(), Shape::Group(items.into_iter().collect()))
}

/// Groups items without a class.
pub(crate) fn list(items: impl IntoIterator<Item = Item>) -> Item {
    group(Classes::new(), items)
}

/// Draws a box with corners of this radius. A negative size counts as zero.
pub(crate) fn rect(class: impl Into<Classes>, area: Area, radius: f64) -> Item {
    let area = Area { width: area.width.max(0.0), height: area.height.max(0.0), ..area };
    Item::new(class.into(), Shape::Rect(area, radius))
}

pub(crate) fn disc(class: impl Into<Classes>, centre: Point, radius: f64) -> Item {
    Item::new(class.into(), Shape::Disc(centre, radius.max(0.0)))
}

/// Draws SVG path data.
pub(crate) fn path(class: impl Into<Classes>, data: impl Into<AttrValue>) -> Item {
    Item::new(class.into(), Shape::Path(data.into(), None))
}

/// Draws a straight or a curved line.
pub(crate) fn line(class: impl Into<Classes>, lane: Lane) -> Item {
    let pair = |point: Point| format!("{} {}", tenths(point.x), tenths(point.y));
    let (from, to) = (pair(lane.from), pair(lane.to));
    match lane.via {
        Some(via) => path(class, format!("M{from}Q{} {to}", pair(via))).with("fill", "none"),
        None => path(class, format!("M{from}L{to}")),
    }
}

/// Draws an invisible box that takes taps.
pub(crate) fn hit(area: Area) -> Item {
    rect("hit", area, 0.0).role(Role::Hollow)
}

/// Returns the tooltip of the group that it is put into.
pub(crate) fn title(text: impl Into<String>) -> Item {
    Item::new(Classes::new(), Shape::Title(text.into()))
}

/// Includes markup that has no bounds, such as a clip path or a menu.
pub(crate) fn raw(markup: Html) -> Item {
    Item::new(Classes::new(), Shape::Raw(markup))
}
