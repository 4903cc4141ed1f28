//! The rows and columns of the lease picture.
//!
//! From the top: the first client, the lease, the other clients and the store. Names stand at the
//! left, and in a wide room each row's present state at the right.

use lockstep_core::lab::{Lab, Names};
use lockstep_core::scenario::show::{Element, Elements};

use crate::shared::geometry::{Area, Body, Form, Layout, OFF_STAGE, Point, Room};
use crate::shared::table::Own;
use crate::shared::words::number::real;

/// The most clients that get a row.
pub(super) const MAX_ROWS: usize = 3;
/// The most servers that are drawn.
const MAX_SERVERS: u8 = 5;
/// The radius of a server's disc.
pub(super) const SERVER_RADIUS: f64 = 13.0;
/// The distance from one server to the next.
const SERVER_PITCH: f64 = 34.0;
/// The height of the time axis.
const AXIS: f64 = 21.0;
/// The greatest height of a node's card.
const CARD: f64 = 42.0;
/// The heights of the lease's row and the store's, and of a gap, relative to a client's row.
const SHARES: (f64, f64, f64) = (1.3, 1.4, 0.95);

/// The lock and the clients that the picture shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Subject {
    /// The index of the resource.
    pub(super) lock: usize,
    /// The indexes of the clients, in order.
    pub(super) clients: Vec<usize>,
}

/// The areas of the lease picture. Rows are as wide as the time axis.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct LeasePlaces {
    pub(super) subject: Subject,
    /// The rows of the subject's clients.
    pub(super) clients: Vec<Area>,
    pub(super) lease: Area,
    pub(super) store: Area,
    /// The height of the gap between two rows.
    pub(super) gap: f64,
    /// The area in which labels may stand.
    pub(super) bounds: Area,
    /// The column of names.
    pub(super) names: Area,
    /// The column of present states. A phone has none.
    pub(super) states: Option<Area>,
}

impl LeasePlaces {
    /// Returns the areas, if the layout is that of this picture.
    pub(super) fn of(layout: &Layout) -> Option<&Self> {
        layout.own.as_ref()?.get()
    }

    /// Divides the plot into rows. `names` is the column to its left.
    fn new(
        subject: Subject,
        plot: Area,
        names: Area,
        states: Option<Area>,
        has_store: bool,
    ) -> Self {
        let count = real(subject.clients.len() as u64);
        let (lease_share, store_share, gap_share) = SHARES;
        let store_share = if has_store { store_share } else { 0.0 };
        let unit = plot.height / (count + lease_share + store_share + (count + 1.0) * gap_share);
        let (gap, mut top) = (unit * gap_share, plot.top);
        let mut row = |share: f64| {
            let area = Area { top, height: unit * share, ..plot };
            top = area.bottom() + gap;
            area
        };
        let mut clients = vec![row(1.0)];
        let lease = row(lease_share);
        clients.extend(subject.clients.iter().skip(1).map(|_| row(1.0)));
        let store = row(store_share);
        let bounds =
            Area::new(plot.left - 4.0, plot.top - 26.0, plot.width + 14.0, plot.height + 50.0);
        Self { subject, clients, lease, store, gap, bounds, names, states }
    }

    /// Returns the card that names a row.
    pub(super) fn card(&self, row: Area) -> Area {
        let height = CARD.min(row.height + self.gap - 6.0);
        Area { top: row.centre().y - height / 2.0, height, ..self.names }
    }
}

/// Lays out the picture of `subject`.
pub(super) fn layout(names: Names, subject: Subject, room: Room, told: bool) -> Layout {
    let mut layout = Layout { told, lab: Lab::Locks, ..Layout::frame(names.servers, room.form) };
    // The store's row and card are about tokens alone.
    let has_store = !room.without.contains(Element::Tokens);
    let (places, store, last_server) = if room.form == Form::Wide {
        (layout.width, layout.height) = room.filled(700.0, 280.0);
        let Layout { width, height, .. } = layout;
        let states = Area::new(width - 186.0, 0.0, 184.0, height);
        let plot = Area::new(166.0, 40.0, states.left - 190.0, height - 40.0 - AXIS);
        let places = LeasePlaces::new(
            subject,
            plot,
            Area::new(14.0, 0.0, 142.0, height),
            Some(states),
            has_store,
        );
        let store = places.card(places.store);
        (places, store, Point::new(width - 22.0, 21.0))
    } else {
        (layout.width, layout.height) = room.upright();
        let store = Area::new(8.0, layout.height - CARD - 3.0, layout.width - 16.0, CARD + 2.0);
        let is_headless = [Element::Servers, Element::Switches].map(|it| room.without.contains(it));
        let top = if is_headless == [true; 2] { 28.0 } else { 62.0 };
        let bottom = if has_store { store.top } else { layout.height };
        let plot = Area::new(72.0, top, layout.width - 86.0, bottom - top - AXIS - 3.0);
        let column = Area::new(12.0, 0.0, 56.0, bottom);
        let places = LeasePlaces::new(subject, plot, column, None, has_store);
        (places, store, Point::new(layout.width - 22.0, 21.0))
    };
    let server = |nth: u8| {
        let x = last_server.x - SERVER_PITCH * f64::from(names.servers - 1 - nth);
        let disc = Body::Disc { centre: Point::new(x, last_server.y), radius: SERVER_RADIUS };
        if has_servers(names, room.without) { disc } else { OFF_STAGE }
    };
    let client = |nth: usize| {
        let row = places.subject.clients.iter().position(|client| *client == nth);
        row.map_or(OFF_STAGE, |row| places.card(places.clients[row]).card())
    };
    // The shared stage draws neither these nodes nor links between them.
    layout.others.extend((0..names.servers).map(server));
    layout.others.extend((0..names.clients.into()).map(client));
    layout.others.push(if has_store { store.card() } else { OFF_STAGE });
    layout.others.extend(names.collector.then_some(OFF_STAGE));
    Layout { own: Some(Own::new(places)), ..layout }
}

/// Tells whether the servers are drawn: one cluster, if it is small.
pub(super) const fn has_servers(names: Names, without: Elements) -> bool {
    names.servers <= MAX_SERVERS && !names.collector && !without.contains(Element::Servers)
}
