//! The places of everything in the whole system's picture.
//!
//! An order flows from left to right through rows of machines, or on a phone downwards through
//! columns. Code that serves both measures *along* the flow and *across* it.

mod columns;
mod rows;
mod spine;
#[cfg(test)]
mod tests;

use lockstep_core::lab::Names;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::scenario::show::Element;

use crate::shared::geometry::{Area, Form, Point, Room};

/// The widest room that gets the miniature, in pixels.
const MAX_MINIATURE_PX: u32 = 420;
/// The highest room that gets the miniature on a phone, in pixels.
const MAX_STRIP_PX: u32 = 170;
/// The narrowest upright room on a desk that gets columns, in pixels.
const MIN_COLUMNS_PX: u32 = 350;
/// The narrowest room that gets rows whatever its form, in pixels.
const MIN_LANDSCAPE_PX: u32 = 600;
/// The height of a shop, a worker or the van at zoom 1.
pub(super) const FIGURE: f64 = 56.0;

/// The arrangement of the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    Rows,
    Columns,
    /// Rows without small text, logs and heartbeats.
    Miniature,
}

/// The places of a machine's parts. The label of a part stands below its area.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Machine {
    /// The card with Raft, the locks and the cache.
    pub(super) front: Area,
    /// The card with the queue. The order leaves the machine for the store between the two.
    pub(super) back: Area,
    pub(super) ring: Area,
    /// The line of the role. If it has a height, the term stands that far below.
    pub(super) role: Area,
    pub(super) pulses: Area,
    pub(super) log: Area,
    pub(super) locks: Area,
    pub(super) tags: Area,
    pub(super) queue: Area,
    /// The position across the flow at which the order's line passes through the machine.
    pub(super) rail: f64,
}

/// The place of a shop, a worker, the store or the post.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Spot {
    /// The middle of the figure's base.
    pub(super) base: Point,
    pub(super) zoom: f64,
    /// The point at which the order's line touches it.
    pub(super) port: Point,
    /// The room for a line of text, whose middle is the top. It is empty if there is none.
    pub(super) note: Area,
    /// The area that takes taps.
    pub(super) card: Area,
}

/// The places in a picture.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Plan {
    pub(super) shape: Shape,
    pub(super) size: (f64, f64),
    /// Whether the parts of a machine have room for labels.
    pub(super) has_labels: bool,
    /// The position across the flow of a line that passes beside the machines. Without one, the
    /// line runs through each machine that serves the order.
    pub(super) spine: Option<f64>,
    pub(super) machines: Vec<Machine>,
    /// The other nodes in the kernel's order: workers, shops, the store and the post.
    pub(super) spots: Vec<Spot>,
    /// For each stage and then the post, the position along the flow at which the line turns
    /// towards it.
    pub(super) turns: [f64; 6],
    /// The headings of shops, machines, heartbeats, the five stages and the post.
    pub(super) headings: [Area; 9],
    /// The room for the order's status, whose top is the middle of its first line.
    pub(super) status: Area,
}

/// Tells whether the machines need no room for heartbeats and logs.
fn is_plain(room: Room) -> bool {
    [Element::Heartbeats, Element::Logs].iter().all(|it| room.without.contains(*it))
}

impl Plan {
    /// Lays out the picture of a story, which `is_told`, or of the laboratory.
    pub(super) fn new(names: Names, room: Room, is_told: bool) -> Self {
        // A story's pictures have one scale. A figure, which has no key, has only plain ones.
        let keeps_scale = is_told && !room.without.contains(Element::Key);
        let columns = |names, room| match (is_plain(room), keeps_scale) {
            (true, false) => spine::plan(names, room.upright()),
            (true, true) => spine::plan(names, columns::size(room)),
            (false, _) => columns::plan(names, columns::size(room)),
        };
        match (room.form, room.size_px) {
            (Form::Wide, Some([width, _])) if width >= MIN_COLUMNS_PX && !room.is_flat() => {
                columns(names, room)
            }
            (Form::Wide, Some(size @ [..=MAX_MINIATURE_PX, _]))
            | (Form::Narrow, Some(size @ [300..=MAX_MINIATURE_PX, ..=MAX_STRIP_PX])) => {
                rows::miniature(names, size)
            }
            (Form::Wide, _) => rows::plan(names, room),
            (Form::Narrow, Some([width, _])) if width >= MIN_LANDSCAPE_PX && room.is_flat() => {
                rows::plan(names, room)
            }
            (Form::Narrow, _) => columns(names, room),
        }
    }

    /// Returns the point at these positions along the flow and across it.
    pub(super) fn point(&self, along: f64, across: f64) -> Point {
        if self.shape == Shape::Columns {
            Point::new(across, along)
        } else {
            Point::new(along, across)
        }
    }

    /// Returns a point's positions along the flow and across it.
    pub(super) fn split(&self, point: Point) -> (f64, f64) {
        let Point { x, y } = self.point(point.x, point.y);
        (x, y)
    }

    /// Returns the point on the spine from which the errand of a stage leaves, if it has one.
    pub(super) fn junction(&self, stage: Stage) -> Option<Point> {
        let is_errand = matches!(stage, Stage::Lock | Stage::Price | Stage::Sale);
        Some(self.point(self.turns[stage as usize], self.spine.filter(|_| is_errand)?))
    }

    /// Returns the place of a node that is not a machine.
    pub(super) fn spot(&self, node: usize) -> Option<&Spot> {
        self.spots.get(node.checked_sub(self.machines.len())?)
    }

    pub(super) fn store(&self) -> &Spot {
        &self.spots[self.spots.len() - 2]
    }

    pub(super) fn post(&self) -> &Spot {
        &self.spots[self.spots.len() - 1]
    }

    /// Returns the point at which `node` serves `stage`.
    pub(super) fn station(&self, stage: Stage, node: usize) -> Point {
        let Some(machine) = self.machines.get(node) else {
            return self.spot(node).unwrap_or_else(|| self.store()).port;
        };
        let part = match stage {
            Stage::Lock => Area { width: machine.locks.width.min(40.0), ..machine.locks },
            Stage::Price | Stage::Sale => machine.tags,
            Stage::Queue | Stage::Worker => machine.queue,
        };
        match (self.spine, stage) {
            (Some(_), Stage::Lock) => Point::new(part.left + 16.5, part.top - 4.0),
            (Some(_), Stage::Price) => Point::new(part.middle(), part.top - 1.0),
            _ => self.point(self.split(part.centre()).0, machine.rail),
        }
    }

    /// Lists the area of each node, in the kernel's order.
    pub(super) fn cards(&self) -> impl Iterator<Item = Area> {
        // In columns, a fence round both cards would enclose the store.
        let area = |it: &Machine| {
            if self.shape == Shape::Columns { it.front } else { it.front.union(it.back) }
        };
        let machines = self.machines.iter().map(area);
        machines.chain(self.spots.iter().map(|spot| spot.card))
    }
}
