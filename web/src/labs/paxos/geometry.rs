//! The layouts of the Paxos lab.
//!
//! For a single decree the servers stand in a row, above a grid of ballots. With a log they stand
//! in a column, each beside its log. Messages between servers fly in arcs on the free side.

use lockstep_core::lab::Names;
use lockstep_core::scenario::show::Element;

use crate::labs::paxos::rows::Rows;
use crate::shared::geometry::room::UPRIGHT;
use crate::shared::geometry::{Area, Form, LOWEST, Lane, Layout, Point, Room};
use crate::shared::table::Own;

/// The height of a client's card.
const CLIENT_HEIGHT: f64 = 44.0;
/// The height of the slot numbers above the logs.
pub(super) const SLOT_NUMBERS: f64 = 20.0;

/// The parts of the picture of a single decree. All have the width of the row of servers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Grid {
    /// The row of servers, with room for the outlines of quorums.
    pub(super) servers: Area,
    /// The rows of ballots.
    pub(super) ballots: Area,
    /// The row that shows who has learned the value, unless it is left out.
    pub(super) learners: Option<Area>,
    /// The number of servers.
    pub(super) columns: u8,
}

/// The parts of the picture of a log.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Table {
    /// The servers' logs and, as a last row, the chosen values.
    pub(super) rows: Area,
    /// The number of slots that fit in a row.
    pub(super) slots: u8,
    /// The number of logs.
    pub(super) servers: u8,
}

/// Returns a layout with a card for each node, and the lab's own `parts`.
fn with_cards(names: Names, room: Room, size: (f64, f64), cards: Vec<Area>, parts: Own) -> Layout {
    Layout {
        width: size.0,
        height: size.1,
        has_own_clients: true,
        others: cards.into_iter().map(Area::card).collect(),
        speakers: Some(names.servers.into()),
        own: Some(parts),
        ..Layout::frame(names.servers, room.form)
    }
}

/// Lays out a single decree.
pub(super) fn decree(names: Names, room: Room) -> Layout {
    let count = f64::from(names.servers);
    let is_wide = room.form == Form::Wide;
    let (width, height) =
        if is_wide { room.filled(380.0 + 46.0 * count, LOWEST) } else { room.upright() };
    // A wide picture has its explanations on both sides, and a narrow one between the rows.
    let (left, free) = if is_wide { (0.18 * width, 0.52 * width) } else { (2.0, width - 4.0) };
    let row_width = free.min(160.0 * count);
    let row = |top, height| Area::new(left + (free - row_width) / 2.0, top, row_width, height);
    let band = (0.24 * height).min(row_width / count + 4.0).min(if is_wide { 84.0 } else { 68.0 });
    // The arcs and the names of the quorums need their room in a plain picture too.
    let servers = row(if is_wide { 0.14 * height } else { 0.17 * height.max(UPRIGHT.1) }, band);
    let learners_height = if is_wide { (0.13 * height).min(48.0) } else { 44.0 };
    let has_learners = !room.without.contains(Element::Learners);
    let learners = has_learners.then(|| row(height - learners_height, learners_height));
    let end = learners.map_or(height, |it| it.top);
    let ballots = row(servers.bottom() + 5.0, end - servers.bottom() - 5.0);
    let disc = |index| {
        let middle =
            Point::new(servers.column(index, names.servers).middle(), servers.top + band / 2.0);
        // A small disc becomes a card, to have room for the server's state.
        let stretched = if band < 68.0 { (row_width / count - 14.0).min(72.0) } else { 0.0 };
        Area::around(middle, (stretched.max(0.85 * band), 0.85 * band))
    };
    let parts = Own::new(Grid { servers, ballots, learners, columns: names.servers });
    with_cards(names, room, (width, height), (0..names.servers).map(disc).collect(), parts)
}

/// Lays out the logs. Clients stand to the left of the servers, or below them on a phone.
pub(super) fn log(names: Names, room: Room) -> Layout {
    let (lines, clients) = (f64::from(names.servers) + 1.0, f64::from(names.clients));
    let is_wide = room.form == Form::Wide;
    let below = if is_wide { 0.0 } else { (CLIENT_HEIGHT + 6.0) * (clients / 2.0).ceil() + 20.0 };
    let least_height = SLOT_NUMBERS + 22.5 * lines + below;
    let (width, height) = match room.form {
        Form::Wide => room.filled(560.0, least_height.max(LOWEST)),
        Form::Narrow => (room.upright().0, least_height.max(room.upright().1)),
    };
    let (left, card_width) = if is_wide { ((0.3 * width).max(205.0), 112.0) } else { (56.0, 94.0) };
    let pitch = ((height - SLOT_NUMBERS - below) / lines).min(68.0);
    let top = SLOT_NUMBERS + (height - SLOT_NUMBERS - below - pitch * lines) / 2.0;
    let start = left + card_width + 6.0;
    let rows = Area::new(start, top, width - start - 2.0, pitch * lines);
    let least_cell = if is_wide { 66.0 } else { 52.0 };
    let slots = (1..=12).rev().find(|it| f64::from(*it) * least_cell <= rows.width).unwrap_or(1);
    let server = |index: u8| {
        let middle = Point::new(left + card_width / 2.0, top + pitch * (f64::from(index) + 0.5));
        Area::around(middle, (card_width, (0.86 * pitch).min(48.0)))
    };
    let client = |index: u8| {
        if is_wide {
            let y = height * (f64::from(index) + 0.5) / clients;
            return Area::around(Point::new(70.0, y), (136.0, CLIENT_HEIGHT));
        }
        let top = height - below + 24.0 + (CLIENT_HEIGHT + 6.0) * f64::from(index / 2);
        Area::new(0.0, top, width, CLIENT_HEIGHT).column(index % 2, 2).inset(3.0, 0.0)
    };
    let cards = (0..names.servers).map(server).chain((0..names.clients).map(client));
    let parts = Own::new(Table { rows, slots, servers: names.servers });
    with_cards(names, room, (width, height), cards.collect(), parts)
}

/// Returns the line between two nodes. With `beside` at 1, the two directions lie apart.
pub(super) fn lane(layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
    let servers = layout.speakers?;
    let ends = [from, to].map(|node| layout.card(node));
    let way = if from < to { beside } else { -beside };
    // Arcs between distant servers pass outside those between neighbours.
    let reach = |room: f64, along: fn(Point) -> f64| {
        let span = |one, other| (along(layout.place(one)) - along(layout.place(other))).abs();
        let share = span(from, to) / span(0, servers - 1).max(1.0);
        2.0 * ((room - 14.0) * (0.15 + 0.85 * share) + 3.0 * way)
    };
    if layout.own.as_ref()?.get::<Grid>().is_some() {
        let [from, to] = ends.map(|card| Point::new(card.middle(), card.top));
        // On a phone the names of the quorums stand above the arcs.
        let top_room = if layout.form == Form::Wide { 70.0 } else { from.y - 24.0 };
        let via = Point::new(
            f64::midpoint(from.x, to.x),
            from.y - reach(from.y.min(top_room), |it| it.x),
        );
        return Some(Lane { from, to, via: Some(via) });
    }
    let left_edge = |card: Area| Point::new(card.left, card.top + card.height / 2.0 + 4.0 * way);
    let [start, end] = ends.map(left_edge);
    if from.max(to) < servers || Rows::of(layout).is_some() {
        let via = start.x - reach(start.x.min(110.0), |it| it.y);
        let via = Point::new(via, f64::midpoint(start.y, end.y));
        return Some(Lane { from: start, to: end, via: Some(via) });
    }
    let (server, client) = (left_edge(layout.card(from.min(to))), layout.card(from.max(to)));
    let (client, via) = match layout.form {
        Form::Wide => (Point::new(client.left + client.width, left_edge(client).y), None),
        Form::Narrow => {
            // The line runs left below the logs, and then up beside the servers.
            let via = Point::new(4.0 + 4.0 * way - 0.5 * client.left, client.top);
            (Point::new(client.left + 14.0, client.top), Some(via))
        }
    };
    let (from, to) = if from < to { (server, client) } else { (client, server) };
    Some(Lane { from, to, via })
}
