//! The layout of a Raft cluster: a ring of servers, with the clients in the corners above it.

use crate::shared::geometry::rows::{in_a_row, rows};
use crate::shared::geometry::{Area, Form, LOWEST, LOWEST_NARROW, Layout, Point, RING_GAP, Room};

/// The height of a client's card, which is a target for a finger.
const CARD_HEIGHT: f64 = 46.0;
/// The space round a node for its halo.
const MARGIN: f64 = RING_GAP + 1.0;
/// The radius of the smallest disc that has room for its term.
const LEAST_RADIUS: f64 = 24.0;
/// The height of a row of clients and two rows of the smallest servers.
pub(super) const LEAST_HEIGHT: f64 = 206.0;
/// The height at the bottom of a story on a phone that stays free for a label's second line.
const SPARE_HEIGHT: f64 = 18.0;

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
            Form::Narrow if told => (room.upright(), SPARE_HEIGHT),
            Form::Narrow => ((frame.width, LOWEST_NARROW), 0.0),
        };
        let area = Area::new(0.0, 0.0, width, height - free);
        Self { width, height, told, entries, ..frame }.with_ring(servers, clients, area)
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
    fn place_clients(&mut self, count: u8, area: Area) {
        let row = area.inset(MARGIN, MARGIN);
        let share = row.width / f64::from(count.max(1)) - 4.0;
        self.card_width = (0.25 * area.width).clamp(114.0, 150.0).min(share);
        self.card_height = CARD_HEIGHT;
        let pitch = (row.width - self.card_width) / f64::from(count.max(2) - 1);
        let first = Point::new(row.left + self.card_width / 2.0, row.top + CARD_HEIGHT / 2.0);
        self.clients = (0..count).map(|nth| first.shifted(pitch * f64::from(nth), 0.0)).collect();
    }
}
