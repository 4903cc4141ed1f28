//! The layout: servers on a ring, with the callout and the clients beside or below it.

use lockstep_core::lab::Names;

use crate::shared::geometry::rows::{in_a_row, rows};
use crate::shared::geometry::{Area, Form, LOWEST, Layout, Point, RING_GAP, Room};
use crate::shared::table::Own;

/// The height of a line of text.
pub(super) const LINE: f64 = 16.0;
/// The number of lines below a server's disc.
pub(super) const LINES: u8 = 3;
/// The number of lines of the callout, with its title.
pub(super) const CALLOUT_LINES: u8 = 5;
/// The distance from a disc's edge to the outside of its halo.
pub(super) const HALO: f64 = RING_GAP + 6.0;

const MARGIN: f64 = 4.0;
const CALLOUT: (f64, f64) = (200.0, 90.0);
const CLIENT: (f64, f64) = (170.0, 42.0);
/// The least and the greatest width of the lines below a server's disc.
const SERVER_WIDTH: (f64, f64) = (104.0, 168.0);
/// The height of the ring on a phone.
const NARROW_RING: f64 = 300.0;

/// The parts of the picture other than nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Places {
    /// The room for the callout about the latest event.
    pub(super) callout: Area,
    /// The width of the lines below a server's disc.
    pub(super) server_width: f64,
}

/// The servers' places: each disc with the lines below it.
struct Ring {
    radius: f64,
    slots: Vec<Area>,
}

impl Ring {
    fn new(servers: u8, area: Area) -> Self {
        let below = LINE * f64::from(LINES) + 2.0 * HALO;
        let radius = ((area.height / 2.0 - below) / 2.0).min(if servers > 3 { 31.0 } else { 38.0 });
        let width = (area.width / f64::from(in_a_row(servers)) - MARGIN).min(SERVER_WIDTH.1);
        let size = (width, 2.0 * radius + below);
        let slots = rows(servers, area, size).into_iter().map(|it| Area::around(it, size));
        Self { radius, slots: slots.collect() }
    }
}

pub(super) fn layout(names: Names, room: Room) -> Layout {
    let frame = Layout::frame(names.servers, room.form);
    let ((width, height), ring, callout, clients) = match room.form {
        Form::Wide => side_by_side(names, room),
        Form::Narrow => above_each_other(names, frame.width),
    };
    let centre = |slot: &Area| Point::new(slot.middle(), slot.top + HALO + ring.radius);
    Layout {
        width,
        height,
        radius: ring.radius,
        servers: ring.slots.iter().map(centre).collect(),
        others: clients.into_iter().map(Area::card).collect(),
        own: Some(Own::new(Places { callout, server_width: ring.slots[0].width })),
        ..frame
    }
}

/// The size of the picture, the servers, the callout and the clients.
type Arranged = ((f64, f64), Ring, Area, Vec<Area>);

fn side_by_side(names: Names, room: Room) -> Arranged {
    let (columns, beside) = (f64::from(in_a_row(names.servers)), CALLOUT.0 + 4.0 * MARGIN);
    let (width, height) = room.filled(columns * (SERVER_WIDTH.0 + MARGIN) + beside, LOWEST);
    // In a very wide room, the picture keeps together in the middle.
    let used = width.min(columns * 260.0 + beside) - 2.0 * MARGIN;
    let (left, right) = ((width - used) / 2.0, f64::midpoint(width, used));
    let callout = Area::new(right - CALLOUT.0, MARGIN, CALLOUT.0, CALLOUT.1);
    let ring = |width| Ring::new(names.servers, Area::new(left, 0.0, width, height));
    // Without clients, the ring may reach below the callout.
    let whole = ring(used);
    let is_clear = names.clients == 0 && !whole.slots.iter().any(|it| it.overlaps(callout));
    let pitch = (height - callout.bottom()) / f64::from(names.clients.max(1));
    let client = |index: u8| {
        let y = callout.bottom() + pitch * (f64::from(index) + 0.5);
        Area::around(Point::new(right - CLIENT.0 / 2.0, y), CLIENT)
    };
    let ring = if is_clear { whole } else { ring(used - CALLOUT.0 - 2.0 * MARGIN) };
    ((width, height), ring, callout, (0..names.clients).map(client).collect())
}

fn above_each_other(names: Names, width: f64) -> Arranged {
    let ring_height = if names.servers > 2 { NARROW_RING } else { LOWEST };
    let ring = Ring::new(names.servers, Area::new(0.0, 0.0, width, ring_height));
    let row = Area::new(0.0, ring_height + 2.0 * MARGIN, width, CLIENT.1);
    let client = |index| {
        let column = row.column(index, names.clients);
        let size = ((column.width - MARGIN).min(CLIENT.0), CLIENT.1);
        Area::around(Point::new(column.middle(), row.top + CLIENT.1 / 2.0), size)
    };
    let top = if names.clients == 0 { row.top } else { row.bottom() + 2.0 * MARGIN };
    let callout = Area::new(MARGIN, top, width - 2.0 * MARGIN, CALLOUT.1);
    ((width, callout.bottom() + MARGIN), ring, callout, (0..names.clients).map(client).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::area::assert_apart;

    #[test]
    fn nothing_overlaps_and_nothing_leaves_the_stage() {
        let counts = (1..=7).flat_map(|servers| (0..=3).map(move |clients| (servers, clients)));
        for (servers, clients) in counts {
            for room in Room::samples() {
                let names = Names { servers, clients, ..Names::default() };
                let (size, ring, callout, clients) = match room.form {
                    Form::Wide => side_by_side(names, room),
                    Form::Narrow => above_each_other(names, 366.0),
                };
                let all = [ring.slots, clients, vec![callout]].concat();
                assert_apart(&all, size, &format!("{names:?} {room:?}"));
            }
        }
    }
}
