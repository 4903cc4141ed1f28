//! The search for a free spot for each group of nodes, near its place's dot.

use std::iter::{repeat, successors};

use crate::shared::geometry::{Area, Point, length};
use crate::shared::words::number::real;

/// The distance between the spots that are tried.
const STEP: f64 = 8.0;
/// The least distance between two groups.
const MIN_GAP: f64 = 4.0;
/// The cost of a group that stands between another one and its dot, as a distance.
const CROSSING_COST: f64 = 90.0;
/// The distance from its target at which a group's cost has doubled, so that none strays far.
const FAR: f64 = 90.0;
/// The share of the wanted gap in each round. Groups first get near their targets, then move apart.
const ROUNDS: [f64; 4] = [0.0, 0.5, 1.0, 1.0];
/// The most groups for which each gets a try at choosing first.
const MAX_COMPARED: usize = 6;

/// A group of nodes that stand in a grid.
#[derive(Clone, Debug)]
pub(super) struct Group {
    pub(super) nodes: Vec<usize>,
    /// The point that its line leads to.
    pub(super) anchor: Point,
    /// The point to stand near.
    pub(super) target: Point,
    /// The width and height of a node's cell.
    pub(super) cell: (f64, f64),
    /// The width and height of the name above the grid.
    pub(super) title: (f64, f64),
}

/// The spot of a group.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spot {
    pub(super) area: Area,
    pub(super) columns: usize,
}

impl Group {
    fn size(&self, columns: usize) -> (f64, f64) {
        let rows = self.nodes.len().div_ceil(columns);
        let width = (self.cell.0 * real(columns as u64)).max(self.title.0);
        (width, self.title.1 + self.cell.1 * real(rows as u64))
    }

    /// Tells whether the group's name or its grid would cover an area.
    fn covers(&self, Spot { area, columns }: Spot, other: Area) -> bool {
        let grid = area.inset((area.width - self.cell.0 * real(columns as u64)) / 2.0, 0.0);
        grid.overlaps(other) || Area { height: self.title.1, ..area }.overlaps(other)
    }

    /// Returns the cell of the group's `index`th node. Each row is centred.
    pub(super) fn cell_at(&self, spot: Spot, index: usize) -> Area {
        let (row, column) = (index / spot.columns, index % spot.columns);
        let in_row = spot.columns.min(self.nodes.len() - row * spot.columns);
        let left = self.cell.0 * (real(column as u64) - real(in_row as u64) / 2.0);
        let top = self.title.1 + self.cell.1 * real(row as u64);
        Area::new(spot.area.middle() + left, spot.area.top + top, self.cell.0, self.cell.1)
    }
}

/// Finds a spot in `area` for each group, clear of the other groups and of `reserved`. Groups keep
/// `wanted_gap` apart where they can, so that messages between them are seen. Returns `None` if a
/// group finds no room.
pub(super) fn pack(
    groups: &[Group],
    area: Area,
    reserved: &[Area],
    wanted_gap: f64,
) -> Option<Vec<Spot>> {
    let straying = |spots: &[Spot]| -> f64 {
        let far = spots.iter().zip(groups).map(|(it, of)| it.area.centre().distance(of.target));
        far.map(|far| far * far).sum()
    };
    let tries = if groups.len() <= MAX_COMPARED { groups.len() } else { 1 };
    (0..tries)
        .map_while(|first| pack_from(first, groups, area, reserved, wanted_gap))
        .min_by(|one, other| straying(one).total_cmp(&straying(other)))
}

/// Lets the groups choose their spots in turn, beginning with the group `first`.
fn pack_from(
    first: usize,
    groups: &[Group],
    area: Area,
    reserved: &[Area],
    wanted_gap: f64,
) -> Option<Vec<Spot>> {
    let mut order: Vec<usize> = (first..groups.len()).chain(0..first).collect();
    'attempts: for _ in 0..groups.len() {
        let mut spots: Vec<Option<Spot>> = vec![None; groups.len()];
        let gaps = ROUNDS.map(|share| share * wanted_gap).into_iter();
        for (gap, turn) in gaps.flat_map(|gap| repeat(gap).zip(0..groups.len())) {
            let index = order[turn];
            spots[index] = None;
            let placed = spots.iter().zip(groups);
            let others = placed.filter_map(|(it, of)| Some(((*it)?.area, of.anchor)));
            let others: Vec<_> = others.collect();
            spots[index] = best_spot(&groups[index], area, reserved, &others, gap);
            if spots[index].is_none() {
                // The group that found no room chooses first in the next attempt.
                order[..=turn].rotate_right(1);
                continue 'attempts;
            }
        }
        return spots.into_iter().collect();
    }
    None
}

/// Returns the free spot with the lowest cost. `others` are the placed groups with their anchors.
fn best_spot(
    group: &Group,
    area: Area,
    reserved: &[Area],
    others: &[(Area, Point)],
    wanted_gap: f64,
) -> Option<Spot> {
    let steps = |from: f64, to: f64| {
        successors(Some(from), |at| Some(at + STEP)).take_while(move |at| *at <= to)
    };
    let (mut best, mut best_cost, count) = (None, f64::MAX, group.nodes.len());
    // Among grids with the same number of rows, try only the narrowest.
    for columns in (1..=count).filter(|it| count.div_ceil(count.div_ceil(*it)) == *it) {
        let (width, height) = group.size(columns);
        for top in steps(area.top, area.bottom() - height) {
            for left in steps(area.left, area.left + area.width - width) {
                let spot = Area::new(left, top, width, height);
                let centre = Point::new(left + width / 2.0, top + height / 2.0);
                let far = centre.distance(group.target);
                let distance = far * (1.0 + far / FAR) + width.max(height) / 2.0;
                let is_covered = |it: &Area| {
                    it.overlaps(spot) && group.covers(Spot { area: spot, columns }, *it)
                };
                if distance >= best_cost || reserved.iter().any(is_covered) {
                    continue;
                }
                let nuisance = |(other, anchor): &(Area, Point)| {
                    let crossings = u8::from(crosses(centre, group.anchor, *other))
                        + u8::from(crosses(other.card().centre(), *anchor, spot));
                    // A line that passes a group of its own place misleads nobody.
                    let crossings = if *anchor == group.anchor { 0 } else { crossings };
                    let gap = gap(spot, *other);
                    let crowding = 3.0 * (wanted_gap - gap).max(0.0);
                    (gap >= MIN_GAP).then(|| crowding + CROSSING_COST * f64::from(crossings))
                };
                let Some(nuisance) = others.iter().map(nuisance).sum::<Option<f64>>() else {
                    continue;
                };
                if distance + nuisance < best_cost {
                    (best, best_cost) = (Some(Spot { area: spot, columns }), distance + nuisance);
                }
            }
        }
    }
    best
}

/// Returns the distance between two areas.
fn gap(one: Area, other: Area) -> f64 {
    let across = (one.middle() - other.middle()).abs() - f64::midpoint(one.width, other.width);
    let along = (one.top - other.bottom()).max(other.top - one.bottom());
    length(across.max(0.0), along.max(0.0))
}

/// Tells whether the straight line between two points passes through an area.
fn crosses(from: Point, to: Point, area: Area) -> bool {
    let within = |start: f64, end: f64, low: f64, high: f64| {
        let (one, other) = ((low - start) / (end - start), (high - start) / (end - start));
        (one.min(other), one.max(other))
    };
    let across = within(from.x, to.x, area.left, area.left + area.width);
    let along = within(from.y, to.y, area.top, area.bottom());
    across.0.max(along.0).max(0.0) < across.1.min(along.1).min(1.0)
}
