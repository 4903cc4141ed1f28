//! The layout of Raft's strips, one for each cluster.

use lockstep_core::scenario::show::Element;

use crate::labs::locks::geometry::Cast;
use crate::player::stage::view::BEAD_RADIUS;
use crate::shared::geometry::{Area, Body, Lane, Layout, OFF_STAGE, Point, RING_GAP, Room};

/// The places of one cluster's strip.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Strip {
    pub(crate) area: Area,
    /// The room for the summary, in the strip's first line.
    pub(crate) summary: Area,
}

const FOLDED_HEIGHT: f64 = 40.0;
/// The height of an open strip's first line.
const HEAD: f64 = 26.0;
/// The least width and the height of a server in an open strip, with its role and its log.
const SERVER: (f64, f64) = (68.0, 88.0);
/// The width of the word "Raft", and that of the arrow that opens the strip.
const ENDS: (f64, f64) = (44.0, 30.0);
const GAP: f64 = 4.0;
const COLLECTOR: (f64, f64) = (84.0, 38.0);

/// Returns the width that the collector leaves to the strips.
fn strip_width(cast: Cast, width: f64) -> f64 {
    if cast.groups > 1 { width - COLLECTOR.0 - 16.0 } else { width }
}

/// Returns the number of servers in each row of an open strip, and the number of its rows.
fn grid(cast: Cast, width: f64) -> (u8, u8) {
    let servers = cast.servers / cast.groups;
    let fits = |rows: &u8| f64::from(servers.div_ceil(*rows)) * SERVER.0 <= width;
    let rows = (1..servers).find(fits).unwrap_or(servers);
    (servers.div_ceil(rows), rows)
}

fn strip_height(cast: Cast, width: f64) -> f64 {
    let (_, rows) = grid(cast, strip_width(cast, width));
    if cast.is_open { HEAD + SERVER.1 * f64::from(rows) } else { FOLDED_HEIGHT }
}

/// Returns the height of all strips in an area of this width.
pub(super) fn height(cast: Cast, room: Room, width: f64) -> f64 {
    if room.without.contains(Element::Servers) {
        return 0.0;
    }
    (strip_height(cast, width) + GAP) * f64::from(cast.groups) - GAP
}

/// Places the servers and the collector in `area`, unless they are left out. Returns the strips.
pub(super) fn lay_out(layout: &mut Layout, cast: Cast, room: Room, area: Area) -> Vec<Strip> {
    if !room.without.contains(Element::Servers) {
        return place(layout, cast, area);
    }
    layout.servers = vec![OFF_STAGE.centre(); cast.servers.into()];
    layout.others.extend((cast.groups > 1).then_some(OFF_STAGE));
    Vec::new()
}

/// Places them from the top of `room` down.
fn place(layout: &mut Layout, cast: Cast, room: Area) -> Vec<Strip> {
    (layout.radius, layout.entries) = if cast.is_open { (18.0, 8) } else { (BEAD_RADIUS, 0) };
    let (width, height) = (strip_width(cast, room.width), strip_height(cast, room.width));
    let (servers, (columns, _)) = (cast.servers / cast.groups, grid(cast, width));
    let between = Area::new(room.left + ENDS.0, 0.0, width - ENDS.0 - ENDS.1, 0.0);
    let pitch = (between.width / f64::from(servers)).min(34.0);
    let mut strips = Vec::new();
    for group in 0..cast.groups {
        let area =
            Area::new(room.left, room.top + (height + GAP) * f64::from(group), width, height);
        let place = |nth: u8| {
            if !cast.is_open {
                return Point::new(between.left + pitch * (f64::from(nth) + 0.5), area.centre().y);
            }
            let top = area.top + HEAD + SERVER.1 * f64::from(nth / columns);
            Point::new(area.column(nth % columns, columns).middle(), top + 18.0 + RING_GAP)
        };
        layout.servers.extend((0..servers).map(place));
        let (taken, height) =
            if cast.is_open { (0.0, HEAD) } else { (pitch * f64::from(servers) + 6.0, height) };
        let summary = Area::new(between.left + taken, area.top, between.width - taken, height);
        strips.push(Strip { area, summary });
    }
    if cast.groups > 1 {
        let x = room.left + room.width - COLLECTOR.0 / 2.0;
        let middle = Point::new(x, room.top + height + GAP / 2.0);
        layout.others.push(Area::around(middle, COLLECTOR).card());
    }
    strips
}

/// Returns an arc from a server past the others of its row, to another server or the collector.
/// The line to a client is straight, unless it would seem to start at a server that it crosses.
pub(super) fn lane(layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
    layout.locks()?;
    let (low, high) = (from.min(to), from.max(to));
    let servers = layout.server_count();
    let (start, end) = (layout.place(from), layout.place(to));
    let is_collector = high > servers + layout.clients.len();
    let passes_server = high < servers && high - low > 1 && (start.y - end.y).abs() < 1.0;
    let straight = Lane::straight(start, end);
    let is_crossed = |server: usize| {
        let centre = layout.place(server);
        server != low && straight.at(straight.nearest(centre)).distance(centre) < layout.radius
    };
    let crosses_server = high >= servers && (0..servers).any(is_crossed);
    if low >= servers || !is_collector && !passes_server && !crosses_server {
        return None;
    }
    let rise = if is_collector { 60.0 } else { 46.0 } + beside * if from < to { -5.0 } else { 5.0 };
    let (server, other) = (layout.place(low), layout.place(high));
    let via = match crosses_server && !is_collector {
        true => Point::new(server.x, (server.y - 2.0 * rise).min(other.y)),
        false => Point::new(f64::midpoint(start.x, end.x), server.y - rise),
    };
    let edge = |node: usize| match layout.body(node) {
        Body::Disc { centre, radius } => Body::Disc { centre, radius: radius + RING_GAP }.edge(via),
        card @ Body::Card { .. } => card.edge(via),
    };
    Some(Lane { from: edge(from), to: edge(to), via: Some(via) })
}
