//! The layout of a cluster whose servers stand in a row, each above its disk.

use crate::shared::geometry::{Area, Form, Lane, Layout, Point, Room};
use crate::shared::table::Own;

/// The least and the greatest distance between two servers.
const PITCHES: (f64, f64) = (66.0, 150.0);
/// The height that the picture needs.
const HEIGHT: f64 = 312.0;
/// The space left and right of the row, for the outlines of majorities.
const MARGIN: f64 = 8.0;
/// The height by which the curve of a link rises over a server between its ends.
const RISE: f64 = 104.0;

/// The places of the servers with their disks.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct DiskRow {
    /// The column of the first server, from above its disc to below its disk.
    first: Area,
}

impl DiskRow {
    /// Returns the area of a server with its disk.
    pub(crate) fn column(&self, server: usize) -> Area {
        let nth = f64::from(u8::try_from(server).unwrap_or(u8::MAX));
        self.first.shifted(self.first.width * nth, 0.0)
    }

    /// Returns the area of a server's disk.
    pub(crate) fn disk(&self, server: usize) -> Area {
        let column = self.column(server);
        let size = ((column.width - 26.0).clamp(56.0, 112.0), 68.0);
        Area::around(Point::new(column.middle(), column.bottom() - 36.0), size)
    }
}

impl Layout {
    /// Returns the places of the disks, if this layout has them.
    pub(crate) fn disk_row(&self) -> Option<&DiskRow> {
        self.own.as_ref()?.get()
    }

    /// Lays out the same nodes in a row, with the clients above it.
    pub(crate) fn with_disks(&self, room: Room) -> Self {
        let [servers, clients] = [&self.servers, &self.clients]
            .map(|places| u8::try_from(places.len()).unwrap_or(u8::MAX));
        let count = f64::from(servers);
        let least_width = (PITCHES.0 * count + 2.0 * MARGIN).max(90.0 * f64::from(clients));
        let (width, height) = match room.form {
            Form::Wide => room.filled_by_few(least_width.max(420.0), HEIGHT),
            Form::Narrow => room.upright(),
        };
        let (width, height) = (width.max(least_width), height.max(HEIGHT));
        let pitch = ((width - 2.0 * MARGIN) / count).min(PITCHES.1);
        let used = (pitch * count + 2.0 * MARGIN).max(least_width).max(330.0);
        let area = Area::around(Point::new(width / 2.0, height / 2.0), (used, HEIGHT));
        let first = Area::new((width - pitch * count) / 2.0, area.top + 84.0, pitch, 178.0);
        let row = DiskRow { first };
        let place = |nth| Point::new(row.column(nth).middle(), first.top + 42.0);
        let mut layout = Self {
            width,
            height,
            told: self.told,
            radius: (pitch / 2.0 - 9.0).min(34.0),
            servers: (0..self.servers.len()).map(place).collect(),
            own: Some(Own::new(row)),
            ..Self::frame(servers, room.form)
        };
        layout.place_clients(clients, area);
        layout
    }

    /// Returns the curve between two servers of the row that are no neighbours.
    pub(crate) fn over_row(&self, from: usize, to: usize, beside: f64) -> Option<Lane> {
        let passes_server = from.abs_diff(to) > 1 && from.max(to) < self.server_count();
        self.disk_row().filter(|_| passes_server)?;
        let rise = RISE + beside * if from < to { -8.0 } else { 8.0 };
        let via = self.place(from).towards(self.place(to), 0.5).shifted(0.0, -rise);
        Some(Lane { from: self.body(from).edge(via), to: self.body(to).edge(via), via: Some(via) })
    }
}

#[test]
fn no_disk_covers_a_node_or_leaves_the_drawing_in_any_cluster() {
    for room in Room::samples() {
        for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |two| (one, two))) {
            let layout = Layout::told(servers, clients, room).with_disks(room);
            let (mut areas, row) = (layout.drawn(), layout.disk_row().unwrap());
            areas.extend((0..servers.into()).map(|server| row.disk(server)));
            let what = format!("{servers} + {clients}, {room:?}");
            super::area::assert_apart(&areas, (layout.width, layout.height), &what);
        }
    }
}
