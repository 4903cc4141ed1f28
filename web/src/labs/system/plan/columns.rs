//! The plan of a phone, in which machines are columns and the order flows downwards.

use lockstep_core::lab::Names;

use super::{FIGURE, Machine, Plan, Shape, Spot};
use crate::shared::geometry::{Area, Point, Room};

/// The height for which the positions in this file are written.
const HEIGHT: f64 = 480.0;
/// The least and the greatest width.
const WIDTHS: (f64, f64) = (384.0, 424.0);
/// The heights of higher pictures. A room may take its size from the picture, and fixed heights
/// keep the two from chasing each other.
const HIGHER: [f64; 3] = [588.0, 545.0, 505.0];
/// The width of the headings.
const LEFT: f64 = 68.0;
/// The gap between two columns.
const GAP: f64 = 4.0;
/// The zoom of figures.
const ZOOM: f64 = 0.64;
/// The least width of a worker's or a shop's place that has a note.
const NOTED: f64 = 104.0;

pub(super) fn plan(names: Names, room: Room, told: bool) -> Plan {
    let Names { servers, clients, producers: shops, .. } = names;
    let [px, high_px] =
        room.size_px.filter(|_| told).map_or([390.0, 456.0], |it| it.map(f64::from));
    let scale = (px / WIDTHS.0).min(high_px / HEIGHT).max(0.1);
    let width = (px / scale).clamp(WIDTHS.0, WIDTHS.1);
    let height = HIGHER.into_iter().find(|it| *it <= high_px / scale + 2.0).unwrap_or(HEIGHT);
    let stretch = height / HEIGHT;
    let y = |y: f64| y * stretch;
    let columns = Area::new(LEFT, 0.0, width - LEFT - 2.0 + GAP, 0.0);
    let workers = clients - shops;
    let card = |base: Point, width: f64| {
        Area::new(base.x - width / 2.0, base.y - FIGURE * ZOOM - 4.0, width, FIGURE * ZOOM + 8.0)
    };
    let note = |slot: Area, left: f64, top: f64| {
        let room = if slot.width >= NOTED { slot.left + slot.width - left - 2.0 } else { 0.0 };
        Area::new(left, top, room.min(104.0), 0.0)
    };
    let worker = |nth: u8| {
        let slot = Area { width: columns.width - 76.0, ..columns }.column(nth, workers);
        let base = Point::new(slot.left + 34.0, y(432.0));
        let port = Point::new(base.x - 25.0, base.y - 14.0);
        let note = note(slot, base.x + 12.0, base.y - 24.0);
        Spot { base, zoom: ZOOM, port, note, card: card(base, 44.0) }
    };
    let shop = |nth: u8| {
        let slot = columns.column(nth, shops);
        let base = Point::new(slot.left + 28.0, y(41.0));
        let port = Point::new(base.x, base.y + 6.0);
        let note = note(slot, base.x + 32.0, base.y - 24.0);
        Spot { base, zoom: ZOOM, port, note, card: card(base, 52.0) }
    };
    let mut spots: Vec<Spot> = (0..workers).map(worker).chain((0..shops).map(shop)).collect();
    let base = Point::new(LEFT + 66.0, y(311.0) + 17.0);
    spots.push(Spot {
        base,
        zoom: 0.84,
        port: Point::new(base.x + 39.0, y(311.0)),
        note: Area::new(base.x + 56.0, y(311.0) + 4.5, width - base.x - 58.0, 0.0),
        card: Area::new(base.x - 26.0, base.y - 35.0, 52.0, 36.0),
    });
    let base = Point::new(width - 34.0, y(432.0));
    let (port, note) = (Point::new(base.x, y(443.0)), Area::new(0.0, 0.0, 0.0, 0.0));
    spots.push(Spot { base, zoom: ZOOM, port, note, card: card(base, 58.0) });
    let heading = |top: f64, height: f64| Area::new(4.0, y(top), LEFT - 7.0, y(height));
    Plan {
        shape: Shape::Columns,
        size: (width, height),
        has_labels: true,
        machines: (0..servers).map(|nth| machine(columns.column(nth, servers), stretch)).collect(),
        spots,
        turns: [58.0, 238.0, 297.0, 325.0, 389.0, 443.0].map(y),
        headings: [
            heading(8.0, 40.0),
            heading(72.0, 44.0),
            heading(120.0, 44.0),
            heading(176.0, 48.0),
            heading(238.0, 46.0),
            heading(290.0, 42.0),
            heading(338.0, 46.0),
            heading(396.0, 42.0),
            Area::new(width - 78.0, y(465.0), 76.0, 0.0),
        ],
        status: Area::new(4.0, y(461.0), width - 8.0, 0.0),
    }
}

fn machine(column: Area, stretch: f64) -> Machine {
    let width = column.width - GAP;
    // The line runs down the right edge.
    let margin = if width < 90.0 { 7.0 } else { 10.0 };
    let card = |top: f64, bottom: f64| {
        Area::new(column.left, top * stretch, width, (bottom - top) * stretch)
    };
    let part = |top: f64, bottom: f64| Area {
        left: column.left + 4.0,
        width: width - 2.0 * margin - 4.0,
        ..card(top, bottom)
    };
    let ring = part(70.0, 104.0);
    Machine {
        front: card(66.0, 289.0),
        back: card(333.0, 381.0),
        ring: Area { width: ring.height, ..ring },
        role: part(117.0, 117.0),
        pulses: part(122.0, 150.0),
        log: part(153.0, 173.0),
        locks: part(191.0, 219.0),
        tags: part(244.0, 271.0),
        queue: part(337.0, 361.0),
        rail: column.left + width - margin,
    }
}
