//! The full plan of a phone, in which machines are columns and the order flows downwards.

use lockstep_core::lab::Names;
use lockstep_core::scenario::show::Elements;

use super::{FIGURE, Machine, Plan, Shape, Spot};
use crate::labs::system::geometry::ENLARGED;
use crate::shared::geometry::{Area, Point, Room};

/// The height for which the positions in this file are written.
const HEIGHT: f64 = 403.0;
/// The width of the headings.
const LEFT: f64 = 66.0;
/// The gap between two columns.
const GAP: f64 = 4.0;
/// The zoom of figures.
const ZOOM: f64 = 0.62;
/// The least width of a worker's or a shop's note.
const MIN_NOTE: f64 = 50.0;
/// The diameter of a server's ring.
const RING: f64 = 31.0;

/// Returns the size that gives the picture the scale of the layers' own.
pub(super) fn size(room: Room) -> (f64, f64) {
    let (width, height) = Room { without: Elements::NONE, ..room }.upright();
    (width * ENLARGED, (height * ENLARGED).max(HEIGHT))
}

pub(super) fn plan(names: Names, (width, height): (f64, f64)) -> Plan {
    let Names { servers, clients, producers: shops, .. } = names;
    let y = |y: f64| y * height / HEIGHT;
    let columns = Area::new(LEFT, 0.0, width - LEFT - 7.0 + GAP, 0.0);
    let workers = clients - shops;
    let card = |base: Point, width: f64| {
        Area::new(base.x - width / 2.0, base.y - FIGURE * ZOOM - 1.0, width, FIGURE * ZOOM + 3.0)
    };
    let note = |slot: Area, left: f64, top: f64| {
        let room = slot.right() + 2.0 - left;
        Area::new(left, top, if room < MIN_NOTE { 0.0 } else { room }, 0.0)
    };
    let worker = |nth: u8| {
        let slot = Area { width: columns.width - 60.0, ..columns }.column(nth, workers);
        let base = Point::new(slot.left + 34.0, y(365.0));
        let note = note(slot, base.x + 20.0, base.y - 25.0);
        Spot { base, zoom: ZOOM, port: base.shifted(-25.0, -14.0), note, card: card(base, 34.0) }
    };
    let shop = |nth: u8| {
        let slot = columns.column(nth, shops);
        let base = Point::new(slot.left + 26.0, y(39.0).max(FIGURE * ZOOM + 2.0));
        // The shop's price tag stands before its note.
        let note = note(slot, base.x + 60.0, base.y - 23.0);
        Spot { base, zoom: ZOOM, port: Point::new(base.x, y(46.0)), note, card: card(base, 52.0) }
    };
    let mut spots: Vec<Spot> = (0..workers).map(worker).chain((0..shops).map(shop)).collect();
    let base = Point::new(LEFT + 66.0, y(262.0) + 14.0);
    spots.push(Spot {
        base,
        zoom: 0.7,
        port: Point::new(base.x + 36.0, y(262.0)),
        note: Area::new(base.x + 50.0, y(262.0), width - base.x - 51.0, 0.0),
        card: Area::new(base.x - 25.0, base.y - 30.0, 50.0, 32.0),
    });
    let base = Point::new(width - 32.0, y(365.0));
    let (port, note) = (Point::new(base.x, y(372.0)), Area::new(0.0, 0.0, 0.0, 0.0));
    spots.push(Spot { base, zoom: ZOOM, port, note, card: card(base, 56.0) });
    let heading = |top: f64, height: f64| Area::new(2.0, y(top), LEFT - 3.0, y(height));
    Plan {
        shape: Shape::Columns,
        size: (width, height),
        has_labels: true,
        spine: None,
        machines: (0..servers).map(|nth| machine(columns.column(nth, servers), &y)).collect(),
        spots,
        turns: [46.0, 190.0, 243.0, 279.0, 326.0, 372.0].map(y),
        headings: [
            heading(6.0, 40.0),
            heading(59.0, 29.0),
            heading(89.0, 32.0),
            heading(136.0, 46.0),
            heading(190.0, 46.0),
            heading(242.0, 40.0),
            heading(283.0, 42.0),
            heading(329.0, 40.0),
            Area::new(width - 84.0, height - 7.0, 82.0, 0.0),
        ],
        status: Area::new(2.0, height - 21.0, width - 48.0, 0.0),
    }
}

fn machine(column: Area, y: &dyn Fn(f64) -> f64) -> Machine {
    let width = column.width - GAP;
    let card = |top: f64, bottom: f64| Area::new(column.left, y(top), width, y(bottom) - y(top));
    // The line and its stations run down the right edge.
    let part = |top: f64, bottom: f64| card(top, bottom).inset(8.0, 0.0).shifted(-4.0, 0.0);
    let ring = Area::around(Point::new(column.left + 19.0, y(70.0)), (RING, RING));
    let (role, pulses) = if width > 100.0 {
        (
            Area::new(ring.right() + 3.0, ring.top + 9.0, width - RING - 11.0, 13.0),
            part(86.0, 113.0),
        )
    } else {
        (card(93.0, 93.0).inset(4.0, 0.0), part(100.0, 113.0))
    };
    Machine {
        front: card(52.0, 237.0),
        back: card(285.0, 321.0),
        ring,
        role,
        pulses,
        log: part(115.0, 132.0),
        locks: part(148.0, 173.0),
        tags: part(194.0, 221.0),
        queue: part(286.0, 306.0),
        rail: column.left + width - 3.0,
    }
}
