//! The layout of the quorums lab: clients above a row of servers, with the operations below.
//! Messages between servers fly in arcs above the row.

use lockstep_core::lab::Names;
use lockstep_core::scenario::show::Element;

use crate::labs::quorums::by_hand::Parts;
use crate::shared::geometry::{Area, Form, LOWEST, Lane, Layout, Point, Room};
use crate::shared::table::Own;

const CLIENT_HEIGHT: f64 = 26.0;
/// The height of the line that names the key and the quorums, in a narrow picture.
pub(super) const HEADING: f64 = 19.0;

/// The parts of the picture. Both have the width of the row of servers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Grid {
    /// The row of servers.
    pub(super) servers: Area,
    /// The rows of operations.
    pub(super) rows: Area,
    /// The number of servers.
    pub(super) columns: u8,
}

/// Returns the parts of a layout of this lab.
pub(super) fn grid(layout: &Layout) -> Option<Grid> {
    layout.own.as_ref()?.get().copied()
}

/// Works like [`grid`], but also for a layout for the manual mode.
pub(super) fn any_grid(layout: &Layout) -> Option<Grid> {
    Parts::of(layout).map(|parts| parts.grid).or_else(|| grid(layout))
}

/// Lays the picture out. A wide one has its texts on both sides, and a narrow one above each row.
pub(super) fn layout(names: Names, room: Room) -> Layout {
    let (count, is_wide) = (f64::from(names.servers), room.form == Form::Wide);
    let (width, height) =
        if is_wide { room.filled(440.0 + 56.0 * count, LOWEST + 20.0) } else { room.upright() };
    let (left, free) = if is_wide { (0.19 * width, 0.53 * width) } else { (1.0, width - 2.0) };
    let row_width = free.min(180.0 * count);
    let row = |top, height| Area::new(left + (free - row_width) / 2.0, top, row_width, height);
    let has_heading = !is_wide && !room.without.contains(Element::Readings);
    let clients = row(if has_heading { HEADING + 2.0 } else { 2.0 }, CLIENT_HEIGHT);
    let arcs = if is_wide { (0.14 * height).min(60.0) } else { 0.11 * height };
    let servers = row(
        clients.bottom() + arcs,
        if is_wide { (0.21 * height).clamp(60.0, 80.0) } else { 62.0 },
    );
    let rows = row(servers.bottom() + 5.0, height - servers.bottom() - 7.0);
    let margin = (0.08 * row_width / count - 2.0).max(2.0);
    let server = |index| servers.column(index, names.servers).inset(margin, 0.0);
    let client = |index| {
        let column = clients.column(index, names.clients);
        column.inset(((column.width - 92.0) / 2.0).max(2.0), 0.0)
    };
    let cards = (0..names.servers).map(server).chain((0..names.clients).map(client));
    Layout {
        width,
        height,
        others: cards.map(Area::card).collect(),
        speakers: Some(names.servers.into()),
        has_own_clients: true,
        own: Some(Own::new(Grid { servers, rows, columns: names.servers })),
        ..Layout::frame(names.servers, room.form)
    }
}

/// Returns the line between two nodes. With `beside` at 1, the two directions lie apart.
pub(super) fn lane(layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
    let Grid { servers: row, columns, .. } = any_grid(layout)?;
    let (servers, way) = (usize::from(columns), if from < to { beside } else { -beside });
    let end = |node: usize| {
        let card = layout.card(node);
        Point::new(card.middle(), if node < servers { card.top } else { card.bottom() })
    };
    let (start, end) = (end(from), end(to));
    if from.max(to) >= servers {
        let [from, to] = [start, end].map(|it| Point::new(it.x + 4.0 * way, it.y));
        return Some(Lane { from, to, via: None });
    }
    // Arcs between distant servers pass outside those between neighbours.
    let room = row.top - layout.card(servers).bottom() - 10.0;
    let share = (start.x - end.x).abs() / (row.width - row.width / f64::from(columns));
    let height = room * (0.25 + 0.75 * share) + 3.0 * way;
    let via = Point::new(f64::midpoint(start.x, end.x), row.top - 2.0 * height);
    Some(Lane { from: start, to: end, via: Some(via) })
}
