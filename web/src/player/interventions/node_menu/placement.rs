//! The place of a node's menu in the drawing: beside its node, and over no node if possible.

use crate::shared::geometry::{Area, Layout};
use crate::shared::words::number::real;

/// The least distance between the menu and a node, in units of the drawing.
const GAP: f64 = 8.0;
/// The number of steps in which the menu is moved across and down the room.
const STEPS: (u64, u64) = (40, 24);
/// The weight of covering the menu's own node. A second tap there would press a button.
const OWN_WEIGHT: f64 = 20.0;
/// The gap to its node beyond which the menu would rather hide a part of the picture, and the cost
/// of each further unit.
const FAR: (f64, f64) = (60.0, 400.0);

/// Returns the room in units of the drawing, which it surrounds, and the pixels per unit.
pub(super) fn room(layout: &Layout, size_px: Option<[u32; 2]>) -> (Area, f64) {
    let drawing = Area::new(0.0, 0.0, layout.width, layout.height);
    let Some([width_px, height_px]) = size_px.map(|size| size.map(f64::from)) else {
        return (drawing, 1.0);
    };
    let scale = (width_px / layout.width).min(height_px / layout.height);
    // A drawing that would shrink may scroll instead, and then fills its pane.
    if scale < 1.0 {
        return (drawing, 1.0);
    }
    let (width, height) = (width_px / scale, height_px / scale);
    (Area::new((layout.width - width) / 2.0, (layout.height - height) / 2.0, width, height), scale)
}

/// Returns the area in `room`, of this `size`, that hides least and is nearest to `node`.
pub(super) fn place(layout: &Layout, room: Area, node: usize, size: (f64, f64)) -> Area {
    let padded = |Area { left, top, width, height }| {
        Area::new(left - GAP, top - GAP, width + 2.0 * GAP, height + 2.0 * GAP)
    };
    let cards: Vec<Area> = (0..layout.bodies()).map(|body| padded(layout.card(body))).collect();
    let centre = layout.place(node);
    let cost = |area: Area| {
        let weight = |other| if other == node { OWN_WEIGHT } else { 1.0 };
        let cards = cards.iter().enumerate();
        let hidden: f64 = cards.map(|(other, card)| weight(other) * overlap(area, *card)).sum();
        let outside = area.width * area.height - overlap(area, room);
        let across = (area.left + area.width / 2.0 - centre.x).abs();
        let down = (area.top + area.height / 2.0 - centre.y).abs();
        let far = (gap(area, layout.card(node)) - FAR.0).max(0.0);
        // A node that is not drawn is selected on the timeline, and has no place to be near.
        let distance = if layout.shows(node) { across + down + FAR.1 * far } else { 0.0 };
        hidden + OWN_WEIGHT * outside + distance
    };
    let mut best = (f64::INFINITY, room);
    let (width, height) = size;
    for (column, row) in (0..=STEPS.0).flat_map(|x| (0..=STEPS.1).map(move |y| (x, y))) {
        let left = room.left + (room.width - width) * real(column) / real(STEPS.0);
        let top = room.top + (room.height - height) * real(row) / real(STEPS.1);
        let area = Area::new(left, top, width, height);
        let cost = cost(area);
        if cost < best.0 {
            best = (cost, area);
        }
    }
    best.1
}

/// Returns the distance between two areas, across or down, whichever is greater.
pub(super) fn gap(one: Area, other: Area) -> f64 {
    let across = (one.left - other.left - other.width).max(other.left - one.left - one.width);
    across.max(one.top - other.bottom()).max(other.top - one.bottom())
}

/// Returns the surface that two areas share.
pub(super) fn overlap(one: Area, other: Area) -> f64 {
    let right = (one.left + one.width).min(other.left + other.width);
    let across = right - one.left.max(other.left);
    let along = one.bottom().min(other.bottom()) - one.top.max(other.top);
    across.max(0.0) * along.max(0.0)
}
