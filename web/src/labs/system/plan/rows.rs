//! The plans in which machines are rows: that of a desk, and the miniature.

use lockstep_core::lab::Names;

use super::{FIGURE, Machine, Plan, Shape, Spot, is_plain};
use crate::shared::geometry::room::LEAST_SCALE;
use crate::shared::geometry::{Area, Point, Room};

/// The size at which the smallest text has 14 pixels in a story at 1280 × 720.
const FULL: (f64, f64) = (1_069.0, 372.0);
const MIN_WIDTH: f64 = 900.0;
const MAX_WIDTH: f64 = 1_280.0;
/// The heights of the headings, and of the store and the status below the rows.
const HEAD: f64 = 42.0;
const FOOT: f64 = 64.0;
/// The gap between two rows.
const GAP: f64 = 7.0;
/// The least and the greatest distance from one row to the next.
const PITCHES: (f64, f64) = (53.0, 128.0);
/// The least height of a row with labels.
const LABELLED: f64 = 80.0;
/// The least height of the place of a shop or a worker.
const MIN_SLOT: f64 = 46.0;
/// The least height in which a figure has a note above it.
const NOTED: f64 = 74.0;

/// The `x` of each part, from the left. Pairs are the two edges.
struct Grid {
    shop: f64,
    front: [f64; 2],
    ring: f64,
    role: [f64; 2],
    log: [f64; 2],
    locks: [f64; 2],
    tags: [f64; 2],
    back: [f64; 2],
    worker: f64,
    post: f64,
    turns: [f64; 6],
    /// The edges of the headings of the machines, the lock, the price, the sale and the queue.
    headings: [f64; 6],
    /// The greatest zoom of figures.
    zoom: f64,
    /// The width that the positions add up to.
    width: f64,
}

const DESK: Grid = Grid {
    shop: 52.0,
    front: [122.0, 682.0],
    ring: 157.0,
    role: [192.0, 304.0],
    log: [308.0, 408.0],
    locks: [415.0, 547.0],
    tags: [556.0, 676.0],
    back: [734.0, 858.0],
    worker: 916.0,
    post: 1_022.0,
    turns: [108.0, 550.0, 697.0, 719.0, 868.0, 972.0],
    headings: [132.0, 308.0, 544.0, 682.0, 776.0, 876.0],
    zoom: 1.0,
    width: FULL.0,
};

/// The desk's grid without heartbeats and logs.
const PLAIN: Grid = Grid {
    front: [122.0, 610.0],
    log: [0.0; 2],
    locks: [312.0, 452.0],
    tags: [472.0, 600.0],
    back: [710.0, 858.0],
    turns: [108.0, 462.0, 640.0, 684.0, 868.0, 972.0],
    headings: [132.0, 312.0, 476.0, 632.0, 740.0, 886.0],
    ..DESK
};

const MINIATURE: Grid = Grid {
    shop: 29.0,
    front: [64.0, 244.0],
    ring: 94.0,
    role: [0.0; 2],
    log: [0.0; 2],
    locks: [126.0, 162.0],
    tags: [170.0, 238.0],
    back: [272.0, 319.0],
    worker: 349.0,
    post: 408.0,
    turns: [58.0, 165.0, 252.0, 264.0, 325.0, 377.0],
    headings: [0.0; 6],
    zoom: 0.64,
    width: 438.0,
};

/// Lays out the picture so that it fills `room`. In a small room, parts move together and rows
/// lose their labels before text shrinks.
pub(super) fn plan(names: Names, room: Room) -> Plan {
    let [width, height] = room.size_px.map_or([FULL.0, FULL.1], |size| size.map(f64::from));
    let [least, most] =
        [PITCHES.0, PITCHES.1].map(|it| HEAD + FOOT + it * f64::from(names.servers));
    let stack = names.producers.max(names.clients - names.producers);
    let least = least.max(HEAD + FOOT + MIN_SLOT * f64::from(stack));
    let legible = (width / MIN_WIDTH).min(height / least).clamp(LEAST_SCALE, 1.0);
    let scale = (width / FULL.0).min(height / FULL.1).max(legible);
    let size = ((width / scale).clamp(MIN_WIDTH, MAX_WIDTH), (height / scale).max(least).min(most));
    arrange(names, if is_plain(room) { &PLAIN } else { &DESK }, Shape::Rows, size, HEAD)
}

/// Lays out the miniature for a room of this size in pixels.
pub(super) fn miniature(names: Names, size_px: [u32; 2]) -> Plan {
    let [width, height] = size_px.map(|px| f64::from(px.max(1)));
    let [least, most] = [52.0, 110.0].map(|pitch| FOOT + pitch * f64::from(names.servers.max(4)));
    let size = (MINIATURE.width, (MINIATURE.width * height / width).max(least).min(most));
    arrange(names, &MINIATURE, Shape::Miniature, size, 4.0)
}

fn arrange(names: Names, grid: &Grid, shape: Shape, size: (f64, f64), top: f64) -> Plan {
    let Names { servers, clients, producers: shops, .. } = names;
    let stretch = size.0 / grid.width;
    let rows = Area::new(0.0, top, size.0, size.1 - FOOT - top);
    let pitch = (rows.height + GAP) / f64::from(servers);
    let has_labels = shape == Shape::Rows && pitch - GAP >= LABELLED;
    let row = |nth: u8| Area { top: top + pitch * f64::from(nth), height: pitch - GAP, ..rows };
    let figure = |x: f64, base: f64, zoom: f64, has_note: bool| {
        let (base, height) = (Point::new(x * stretch, base), FIGURE * zoom);
        let width = 88.0 * zoom;
        let room = if has_note { 100.0 * stretch.min(1.0) } else { 0.0 };
        Spot {
            base,
            zoom,
            port: Point::new(base.x, base.y + 17.0 * zoom),
            note: Area::new(base.x - room / 2.0, base.y - height - 15.0, room, 0.0),
            card: Area::new(base.x - width / 2.0, base.y - height - 2.0, width, height + 4.0),
        }
    };
    let stacked = |x: f64, nth: u8, count: u8| {
        let slot = rows.height / f64::from(count);
        let zoom = ((slot - 48.0) / FIGURE).max(0.6).min(grid.zoom * stretch.min(1.1));
        let middle = top + slot * (f64::from(nth) + 0.5);
        figure(x, middle + FIGURE * zoom / 2.0 - 4.0, zoom, slot >= NOTED)
    };
    let workers = clients - shops;
    let mut spots: Vec<Spot> = (0..workers).map(|nth| stacked(grid.worker, nth, workers)).collect();
    spots.extend((0..shops).map(|nth| stacked(grid.shop, nth, shops)));
    // The parcels on the van's roof stand between it and its note.
    let zoom = grid.zoom * stretch.min(1.0);
    let mut post = figure(grid.post, spots[0].base.y.max(top + 92.0 * zoom), zoom, true);
    post.note = Area::new(post.base.x - 46.0 * stretch, post.note.top - 14.0, 92.0 * stretch, 0.0);
    let base = Point::new(f64::midpoint(grid.front[1], grid.back[0]) * stretch, size.1 - 2.0);
    let store = Spot {
        base,
        zoom: 1.0,
        port: Point::new(base.x, rows.bottom() + 12.0),
        note: Area::new(base.x + 42.0, base.y - 25.0, 250.0, 0.0),
        card: Area::new(base.x - 32.0, base.y - 42.0, 64.0, 43.0),
    };
    spots.extend([store, post]);
    let heading = |[left, right]: [f64; 2], top: f64, height: f64| {
        Area::new(left * stretch, top, (right - left) * stretch, height)
    };
    let title = |edges| heading(edges, 0.0, HEAD - 2.0);
    let [machines, lock, price, sale, queue, worker] = grid.headings;
    Plan {
        shape,
        size,
        has_labels,
        spine: None,
        machines: (0..servers).map(|nth| machine(grid, row(nth), stretch, has_labels)).collect(),
        spots,
        turns: grid.turns.map(|x| x * stretch),
        headings: [
            title([16.0, 118.0]),
            heading([machines, lock - 6.0], 0.0, 21.0),
            heading([machines, lock - 6.0], 21.0, 19.0),
            title([lock, price - 8.0]),
            title([price, sale - 4.0]),
            title([sale, queue - 4.0]),
            title([queue, worker - 6.0]),
            title([worker, 974.0]),
            title([982.0, 1_067.0]),
        ],
        status: Area::new(16.0 * stretch, rows.bottom() + 17.0, base.x - 80.0, 0.0),
    }
}

fn machine(grid: &Grid, row: Area, stretch: f64, has_labels: bool) -> Machine {
    let (top, height, rail) = if has_labels {
        let spare = row.height - LABELLED;
        (row.top + 6.0 + 0.3 * spare, 37.0 + 0.22 * spare, row.bottom() - 10.0 - 0.16 * spare)
    } else {
        let height = (row.height - 17.0).min(42.0);
        (row.top + (row.height - height - 11.0) / 2.0, height, row.bottom() - 6.0)
    };
    let part = |[left, right]: [f64; 2], top: f64, height: f64| {
        Area::new(left * stretch, top, (right - left) * stretch, height)
    };
    let ring = (height + if has_labels { 15.0 } else { 5.0 }).min(58.0 * stretch);
    let ring_top = if has_labels { top } else { top - 2.0 };
    let back = part(grid.back, row.top, row.height);
    Machine {
        front: part(grid.front, row.top, row.height),
        back,
        ring: Area::new(grid.ring * stretch - ring / 2.0, ring_top, ring, ring),
        role: part(grid.role, top + 8.0, 0.0),
        pulses: part(grid.role, top + 17.0, if has_labels { height - 1.0 } else { 15.0 }),
        log: part(grid.log, top, height),
        locks: part(grid.locks, top, height),
        tags: part(grid.tags, top, height),
        queue: Area::new(back.left + 9.0, top, back.width - 18.0, height),
        rail,
    }
}
