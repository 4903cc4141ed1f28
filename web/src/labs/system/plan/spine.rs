//! The plain plan of a phone. The order runs down beside the machines, with an errand to the node
//! that serves each stage, and enters only the machine whose queue carries it on.

use lockstep_core::lab::Names;

use super::{FIGURE, Machine, Plan, Shape, Spot};
use crate::shared::geometry::{Area, Point};

/// The height for which the positions in this file are written.
const HEIGHT: f64 = 351.0;
/// The `x` of the order's line, and that at which the machines begin.
const SPINE: f64 = 68.0;
const LEFT: f64 = 84.0;
/// The gap between two columns.
const GAP: f64 = 4.0;
/// The zoom of figures.
const ZOOM: f64 = 0.62;
/// The least width of a worker's or a shop's note.
const MIN_NOTE: f64 = 50.0;
/// The diameter of a server's ring.
const RING: f64 = 26.0;
/// The `y` of the errands to the lock and the price, of the store, and of the turns towards the
/// queue, a worker and the post.
const TURNS: [f64; 6] = [94.0, 143.0, 207.0, 228.0, 276.0, 321.0];

/// Lays out the picture in a size.
pub(super) fn plan(names: Names, (width, height): (f64, f64)) -> Plan {
    let Names { servers, clients, producers: shops, .. } = names;
    let y = |y: f64| y * height / HEIGHT;
    let columns = Area::new(LEFT, 0.0, width - LEFT - 3.0 + GAP, 0.0);
    let figure = |base: Point, width: f64, port: Point, note: Area| {
        let height = FIGURE * ZOOM;
        let card = Area::new(base.x - width / 2.0, base.y - height - 1.0, width, height + 3.0);
        Spot { base, zoom: ZOOM, port, note, card }
    };
    let note = |slot: Area, left: f64, top: f64| {
        let room = slot.right() + 2.0 - left;
        Area::new(left, top, if room < MIN_NOTE { 0.0 } else { room }, 0.0)
    };
    let workers = clients - shops;
    let worker = |nth: u8| {
        let slot = Area::new(SPINE - 8.0, 0.0, width - SPINE - 50.0, 0.0).column(nth, workers);
        let base = Point::new(slot.left + 30.0_f64.min(slot.width - 20.0), y(314.0));
        figure(
            base,
            34.0,
            base.shifted(-22.0, -12.0),
            note(slot.shifted(2.0, 0.0), base.x + 13.0, base.y - 18.0),
        )
    };
    let shop = |nth: u8| {
        let slot = Area::new(SPINE - 26.0, 0.0, width - SPINE + 24.0, 0.0).column(nth, shops);
        let base = Point::new(slot.left + 26.0, y(37.0).max(FIGURE * ZOOM + 2.0));
        // The shop's price tag stands before its note.
        figure(base, 52.0, base.shifted(0.0, 3.0), note(slot, base.x + 60.0, base.y - 23.0))
    };
    let mut spots: Vec<Spot> = (0..workers).map(worker).chain((0..shops).map(shop)).collect();
    let (sale, base) = (y(TURNS[2]), Point::new(LEFT + 36.0, y(TURNS[2]) + 14.0));
    spots.push(Spot {
        base,
        zoom: 0.7,
        port: Point::new(base.x - 22.0, sale),
        note: Area::new(base.x + 41.0, sale, width - base.x - 42.0, 0.0),
        card: Area::new(base.x - 25.0, base.y - 23.0, 56.0, 25.0),
    });
    let base = Point::new(width - 32.0, y(314.0));
    spots.push(figure(base, 56.0, Point::new(base.x, y(TURNS[5])), Area::new(0.0, 0.0, 0.0, 0.0)));
    // A title stands 11 below the top of its heading.
    let heading = |middle: f64| Area::new(2.0, y(middle) - 11.0, SPINE - 12.0, y(34.0));
    Plan {
        shape: Shape::Columns,
        size: (width, height),
        has_labels: true,
        spine: Some(SPINE),
        machines: (0..servers).map(|nth| machine(columns.column(nth, servers), &y)).collect(),
        spots,
        turns: TURNS.map(y),
        headings: [
            Area { width: SPINE - 28.0, ..heading(20.0) },
            Area { height: y(22.0), ..heading(60.0) },
            Area::new(0.0, 0.0, 0.0, 0.0),
            heading(TURNS[0] + 2.0),
            heading(TURNS[1]),
            heading(TURNS[2]),
            heading(248.0),
            heading(298.0),
            Area::new(width - 84.0, height - 7.0, 82.0, 0.0),
        ],
        status: Area::new(2.0, height - 21.0, width - 48.0, 0.0),
    }
}

fn machine(column: Area, y: &dyn Fn(f64) -> f64) -> Machine {
    let width = column.width - GAP;
    let card = |top: f64, bottom: f64| Area::new(column.left, y(top), width, y(bottom) - y(top));
    let part = |top: f64, bottom: f64| card(top, bottom).inset(4.0, 0.0);
    let ring = Area::around(Point::new(column.left + 17.0, y(46.0) + 15.0), (RING, RING));
    let queue = part(235.0, 255.0);
    let none = Area::new(column.left, y(46.0), 0.0, 0.0);
    Machine {
        front: card(46.0, 187.0),
        back: card(234.0, 270.0),
        ring,
        role: Area::new(column.left + 4.0, ring.bottom() + 6.0, width - 6.0, 0.0),
        pulses: none,
        log: none,
        locks: part(102.0, 124.0),
        tags: part(149.0, 171.0),
        // The line runs through the queue's left end.
        queue: Area { left: queue.left + 7.0, width: queue.width - 7.0, ..queue },
        rail: column.left + 5.0,
    }
}
