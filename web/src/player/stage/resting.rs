//! Moves messages and loose labels off all text while the run stands still.

use crate::shared::geometry::placement::{Obstacle, place};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::placed::Placed;
use crate::shared::picture::{Item, Role};

/// The costs of covering these, as distances.
const TEXT_COST: f64 = 400.0;
const BODY_COST: f64 = 150.0;
const ICON_COST: f64 = 30.0;
/// The depth to which an item may reach into a card or a disc.
const GRAZE: f64 = 2.0;

/// A message or a loose label.
#[derive(Clone, Copy, Default)]
struct Mover {
    /// The area of a message without its label.
    bare: Option<Area>,
    /// The area of all of it, if it is or has a label.
    labelled: Option<Area>,
    lane: Option<Lane>,
    is_pinned: bool,
    /// The way to its place, once it has one.
    offset: Option<Point>,
    /// Whether its label has found no free place.
    is_folded: bool,
}

impl Mover {
    /// Finds a place for one of its areas, and returns that place.
    fn settle(&mut self, area: Area, obstacles: &[Obstacle], bounds: Area) -> Area {
        let placed = place(area, self.lane, obstacles, bounds);
        self.offset = Some(Point::new(placed.left - area.left, placed.top - area.top));
        placed
    }
}

/// Moves the items that cover something. A message whose label finds no free place loses it.
pub(crate) fn arrange(picture: &mut Item, bounds: Area) {
    let parts = picture.placed();
    let mut movers = movers(&parts);
    let (mut obstacles, bodies) = obstacles(&parts);
    // Loose labels choose first, because they cannot be folded.
    for is_message in [false, true] {
        for mover in movers.iter_mut().filter(|it| it.lane.is_some() == is_message) {
            let Some(area) = mover.labelled else { continue };
            let first = if mover.is_pinned { bodies } else { 0 };
            let area = mover.settle(area, &obstacles[first..], bounds);
            let is_harmed = |it: &Obstacle| it.cost >= BODY_COST && it.is_covered_by(area);
            mover.is_folded = is_message && obstacles.iter().any(is_harmed);
            if !mover.is_folded {
                obstacles.push(Obstacle { area, is_round: false, cost: TEXT_COST });
            }
        }
    }
    // A message without a label hides nothing on an empty part of a card.
    obstacles[..bodies].iter_mut().for_each(|body| body.cost = ICON_COST);
    for mover in movers.iter_mut().filter(|it| it.is_folded || it.labelled.is_none()) {
        if let Some(area) = mover.bare {
            mover.settle(area, &obstacles, bounds);
        }
    }
    let mut movers = movers.into_iter();
    picture.visit(&mut |item| {
        if item.is_mover() {
            apply(movers.next().unwrap_or_default(), item);
        }
    });
}

/// Lists the movers in the order of drawing.
fn movers(parts: &[Placed<'_>]) -> Vec<Mover> {
    let mut movers = Vec::new();
    for part in parts {
        let Some((nth, role)) = part.within.mover else { continue };
        movers.resize(movers.len().max(nth + 1), Mover::default());
        let mover = &mut movers[nth];
        mover.is_pinned = *role == Role::Pinned;
        if let Role::Message(lane) = role {
            mover.lane = Some(**lane);
        }
        let grown = |area: Option<Area>| Some(area.map_or(part.area, |it| it.union(part.area)));
        if part.within.is_label || part.text().is_some() || mover.lane.is_none() {
            mover.labelled = grown(mover.labelled.or(mover.bare));
        } else {
            mover.labelled = mover.labelled.and_then(|area| grown(Some(area)));
        }
        if !part.within.is_label {
            mover.bare = grown(mover.bare);
        }
    }
    movers
}

/// Lists the parts that should stay visible, and counts the bodies, which come first.
fn obstacles(parts: &[Placed<'_>]) -> (Vec<Obstacle>, usize) {
    let (mut bodies, mut others) = (Vec::new(), Vec::new());
    for part in parts.iter().filter(|part| part.within.mover.is_none()) {
        match part.item.role {
            Role::Body | Role::Replacement => bodies.push(part.obstacle(GRAZE, BODY_COST)),
            Role::Sign => others.push(part.obstacle(0.0, BODY_COST)),
            Role::Icon => others.push(part.obstacle(0.0, ICON_COST)),
            _ if part.text().is_some() => others.push(part.obstacle(0.0, TEXT_COST)),
            _ => {}
        }
    }
    let count = bodies.len();
    bodies.extend(others);
    (bodies, count)
}

fn apply(mover: Mover, item: &mut Item) {
    if let Some(offset) = mover.offset.filter(|offset| *offset != Point::ORIGIN) {
        item.shift(offset);
    }
    if mover.is_folded {
        *item = std::mem::take(item).with("data-folded", "");
        item.visit(&mut |part| {
            if part.role == Role::Label {
                *part = Item::default();
            }
        });
    }
}
