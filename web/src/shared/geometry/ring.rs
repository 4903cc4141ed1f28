//! The layout of a Raft cluster: a ring of servers, with the clients in the corners above it.

use crate::shared::geometry::rows::{in_a_row, rows};
use crate::shared::geometry::{Area, Form, LOWEST, Layout, OFF_STAGE, Point, RING_GAP, Room};

/// The height of a client's card, which is a target for a finger.
const CARD_HEIGHT: f64 = 46.0;
/// The space round a node for its halo.
const MARGIN: f64 = RING_GAP + 1.0;
/// The radius of the smallest disc that has room for its term.
const LEAST_RADIUS: f64 = 24.0;
/// The height of a row of clients and two rows of the smallest servers.
pub(super) const LEAST_HEIGHT: f64 = 206.0;
/// The height at the bottom of a picture on a phone that stays free for a label's second line.
const SPARE_HEIGHT: f64 = 18.0;
/// The width of a client's card in a corner.
const SEAT_WIDTH: f64 = 114.0;
/// The greatest distance between the outer servers of five, as a share of the height, at which the
/// lower corners are free too.
const ROUND_SPREAD: f64 = 0.86;

/// Returns the width that a cluster needs.
pub(super) fn least_width(servers: u8, clients: u8) -> f64 {
    (72.0 * f64::from(in_a_row(servers))).max(90.0 * f64::from(clients)).max(320.0)
}

impl Layout {
    /// Lays out a cluster for the laboratory.
    #[must_use]
    pub fn new(servers: u8, clients: u8, room: Room) -> Self {
        Self::of_ring(servers, clients, room, false, 0)
    }

    /// Lays out a cluster for a story.
    #[must_use]
    pub fn told(servers: u8, clients: u8, room: Room) -> Self {
        Self::of_ring(servers, clients, room, true, 0)
    }

    /// Lays out the Raft layer of another lab. It has no table, so its logs lie below the servers.
    pub(crate) fn of_raft_layer(servers: u8, room: Room, told: bool) -> Self {
        Self::of_ring(servers, 0, room, told, 7)
    }

    fn of_ring(servers: u8, clients: u8, room: Room, told: bool, entries: usize) -> Self {
        let frame = Self::frame(servers, room.form);
        let ((width, height), free) = match room.form {
            Form::Wide => (room.filled(420.0, LOWEST), 0.0),
            // The first page has so low a room that an upright picture's text would be too small.
            Form::Narrow if told && room.is_too_low_for_upright() => {
                (room.filled(least_width(servers, clients), LOWEST), 0.0)
            }
            Form::Narrow => (room.upright(), SPARE_HEIGHT),
        };
        let area = Area::new(0.0, 0.0, width, height - free);
        Self { width, height, told, entries, ..frame }.with_ring(servers, clients, area)
    }

    /// Lays out the same servers again, with room for this many clients.
    fn with_clients(&self, clients: usize) -> Self {
        let [servers, clients] =
            [self.servers.len(), clients].map(|count| u8::try_from(count).unwrap_or(u8::MAX));
        Self { radius: Self::frame(servers, self.form).radius, ..self.clone() }.with_ring(
            servers,
            clients,
            self.beside_table(),
        )
    }

    /// Lays out the same nodes with all clients above the ring.
    pub(crate) fn with_row_of_clients(&self) -> Self {
        self.with_clients(self.clients.len())
    }

    /// Lays out the same nodes with all clients off the stage. Also returns the corners that have
    /// room for a client.
    pub(crate) fn with_seats(&self) -> (Self, Vec<Point>) {
        let (mut layout, area) = (self.with_clients(2), self.beside_table());
        let outwards = (layout.card_width - SEAT_WIDTH) / 2.0;
        let upper =
            [layout.clients[0].shifted(-outwards, 0.0), layout.clients[1].shifted(outwards, 0.0)];
        layout.card_width = SEAT_WIDTH;
        layout.clients = vec![OFF_STAGE.centre(); self.clients.len()];
        let mut seats = upper.to_vec();
        if let (Form::Wide, &[top, right, bottom, _, left]) = (self.form, &layout.servers[..]) {
            let share =
                (ROUND_SPREAD * area.height.min(0.62 * area.width) / (right.x - left.x)).min(1.0);
            layout.servers.iter_mut().for_each(|it| it.x = top.x + (it.x - top.x) * share);
            // The two lower servers close up if that frees the seats beside them.
            let room = top.x - upper[0].x - SEAT_WIDTH / 2.0 - layout.radius - 2.0 * MARGIN;
            if room >= layout.radius + 2.0 * MARGIN {
                let closer = |it: &mut Point| it.x = it.x.clamp(top.x - room, top.x + room);
                layout.servers[2..4].iter_mut().for_each(closer);
            }
            let is_free = |seat: &Point| {
                let card = Area::around(*seat, (SEAT_WIDTH, CARD_HEIGHT)).inset(-MARGIN, 0.0);
                (0..layout.server_count()).all(|server| !layout.covers(server, card))
            };
            seats.extend(upper.map(|it| Point::new(it.x, bottom.y)).into_iter().filter(is_free));
        }
        (layout, seats)
    }

    /// Places the servers and the clients in an area.
    pub(super) fn with_ring(mut self, servers: u8, clients: u8, area: Area) -> Self {
        let size = (area.width.min(2.6 * area.height), area.height.min(1.1 * area.width));
        let area = Area::around(area.centre(), size);
        self.place_clients(clients, area);
        let below_cards = area.top + MARGIN + CARD_HEIGHT;
        let mut ring = area.inset((area.width / 2.0 - area.height).max(0.0), 0.0);
        // The corners are free only if one server stands at the top.
        if clients > 2 || clients > 0 && matches!(servers, 4 | 8..) {
            ring = Area { top: below_cards, height: area.bottom() - below_cards, ..ring };
        } else if (servers, clients) == (3, 1) {
            // The first server usually leads, so its link to the client needs room for messages.
            ring = ring.inset(25.0, 0.0).shifted(25.0, 0.0);
        }
        let pitch = ring.width / f64::from(in_a_row(servers));
        let fitting = (ring.height / 9.0).min(area.width / 12.0).min(pitch / 2.0 - 12.0);
        self.radius = self.radius.min(fitting).max(LEAST_RADIUS);
        let (above, below) = (self.radius + MARGIN, self.depth());
        let size = ((2.0 * above + 32.0).min(pitch), above + below);
        let (first_row, last_row) = (below_cards + above, ring.bottom() - below);
        let disc = |middle: Point| {
            let y = middle.y - size.1 / 2.0 + above;
            let is_lower = middle.y > ring.centre().y + 1.0;
            let highest = if is_lower { (first_row + size.1).min(last_row) } else { first_row };
            let is_below_card = clients > 0 && (middle.x - ring.middle()).abs() > 1.0;
            Point::new(middle.x, if is_below_card { y.max(highest) } else { y })
        };
        self.servers = rows(servers, ring, size).into_iter().map(disc).collect();
        self
    }

    /// Spreads the clients along the top of an area, from its left corner to its right one.
    pub(super) fn place_clients(&mut self, count: u8, area: Area) {
        let row = area.inset(MARGIN, MARGIN);
        let share = row.width / f64::from(count.max(1)) - 4.0;
        self.card_width = (0.25 * area.width).clamp(SEAT_WIDTH, 150.0).min(share);
        self.card_height = CARD_HEIGHT;
        let pitch = (row.width - self.card_width) / f64::from(count.max(2) - 1);
        let first = Point::new(row.left + self.card_width / 2.0, row.top + CARD_HEIGHT / 2.0);
        self.clients = (0..count).map(|nth| first.shifted(pitch * f64::from(nth), 0.0)).collect();
    }
}
