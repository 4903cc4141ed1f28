//! The positions of nodes and links on the stage.
//!
//! Lengths are in units of the drawing, which the browser scales to its [`Room`].
//! All functions are pure: a cluster always has the same layout in the same room, and a message's
//! position follows from its send time, its due time and the current time.

pub(crate) mod area;
mod clearance;
pub(crate) mod directions;
pub(crate) mod disk_row;
pub mod flight;
pub(crate) mod font;
pub mod inbox;
pub(crate) mod lab;
pub(crate) mod lane;
pub(crate) mod log_rows;
pub(crate) mod log_table;
pub(crate) mod placement;
mod ring;
pub(crate) mod room;
pub(crate) mod rows;
pub mod stepper;

pub use crate::shared::geometry::area::Area;
pub(crate) use crate::shared::geometry::font::Font;
pub use crate::shared::geometry::lab::{LabStage, STAGES};
pub use crate::shared::geometry::lane::Lane;
pub use crate::shared::geometry::room::Room;
use crate::shared::table::Own;

use crate::shared::geometry::lane::shifted;

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::MessageView;
use lockstep_core::scenario::show::Picture;

use crate::shared::words::number::real;

/// A point in the drawing. `y` grows downwards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub(crate) const ORIGIN: Self = Self::new(0.0, 0.0);

    #[must_use]
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    pub(crate) const fn shifted(self, across: f64, down: f64) -> Self {
        Self::new(self.x + across, self.y + down)
    }

    /// Returns the point at a share of the way to another.
    #[must_use]
    pub fn towards(self, other: Self, share: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * share, self.y + (other.y - self.y) * share)
    }

    #[must_use]
    pub fn distance(self, other: Self) -> f64 {
        length(other.x - self.x, other.y - self.y)
    }
}

/// The form of the drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Form {
    /// For a desk, or a phone that is turned sideways.
    #[default]
    Wide,
    /// For an upright phone.
    Narrow,
}

/// The outline of a node, at which its links end.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Body {
    Disc { centre: Point, radius: f64 },
    Card { centre: Point, half_width: f64, half_height: f64 },
}

impl Body {
    pub(crate) const fn centre(self) -> Point {
        match self {
            Self::Disc { centre, .. } | Self::Card { centre, .. } => centre,
        }
    }

    /// Returns the point where a line from the centre to `target` leaves the body.
    pub(crate) fn edge(self, target: Point) -> Point {
        let centre = self.centre();
        let (dx, dy) = (target.x - centre.x, target.y - centre.y);
        let share = match self {
            Self::Disc { radius, .. } => radius / length(dx, dy).max(1.0),
            Self::Card { half_width, half_height, .. } => {
                let across = half_width / dx.abs().max(0.001);
                let along = half_height / dy.abs().max(0.001);
                across.min(along)
            }
        };
        centre.towards(target, share.min(1.0))
    }
}

/// The body of a node that the picture does not show.
pub(crate) const OFF_STAGE: Body =
    Body::Disc { centre: Point::new(-9_999.0, -9_999.0), radius: 0.0 };

/// The positions and sizes of a run's nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub form: Form,
    pub width: f64,
    pub height: f64,
    /// The radius of a server's disc.
    pub radius: f64,
    /// The number of log entries shown below a server, in a lab that stands on Raft.
    pub entries: usize,
    /// The distance from one entry to the next.
    pub entry_pitch: f64,
    pub entry_height: f64,
    /// Whether this is a story's layout.
    pub told: bool,
    pub card_width: f64,
    pub card_height: f64,
    pub(crate) servers: Vec<Point>,
    pub(crate) clients: Vec<Point>,
    /// The cards of nodes that are neither servers nor clients.
    pub(crate) others: Vec<Body>,
    /// The number of servers per cluster. Servers of different clusters have no links.
    pub(crate) cluster: usize,
    /// The number of leading nodes that start exchanges, if only some do. Every link has one of
    /// them.
    pub(crate) speakers: Option<usize>,
    /// The number of cards, at the end, that show parts of nodes that already have a card.
    pub(crate) colocated: usize,
    /// Whether the lab draws the store's clients itself.
    pub(crate) has_own_clients: bool,
    pub(crate) lab: Lab,
    /// Further geometry, whose type only its owner knows: the lab, the log table or the map.
    pub own: Option<Own>,
    /// The close-up that it is for, which replaces the lab's own picture.
    pub(crate) closeup: Option<Picture>,
    /// The routes of a map, which replace the lab's lanes.
    pub(crate) router: Option<Router>,
}

/// A function that returns a map's lanes, with the arguments of [`LabStage::lane`]. It is a pointer
/// so that its code stays out of the first chunk.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Router(pub(crate) fn(&Layout, usize, usize, f64) -> Lane);

impl PartialEq for Router {
    /// Treats all routers as equal, because the page has only one.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// The space round a disc that its timer and its signs need.
pub const RING_GAP: f64 = 6.0;
/// The distance from a disc's edge to the baseline of its label.
pub const LABEL_DROP: f64 = 17.5;
/// The distance from a disc's edge to the top of its log.
pub const LOG_DROP: f64 = 24.0;
/// The least height of a wide drawing. It fits the laboratory at 1280 × 720.
pub(crate) const LOWEST: f64 = 246.0;
/// The distance between a link and the lane of each of its directions.
pub(crate) const LANE_OFFSET: f64 = 4.5;
/// The gap between a node and the start of a lane.
pub(crate) const LANE_GAP: f64 = 11.0;

impl Layout {
    /// Returns the area of the whole drawing.
    pub(crate) const fn bounds(&self) -> Area {
        Area::new(0.0, 0.0, self.width, self.height)
    }

    /// Returns an empty layout, sized for this many servers.
    pub(crate) fn frame(servers: u8, form: Form) -> Self {
        match form {
            Form::Wide => Self::wide_frame(servers),
            Form::Narrow => Self::narrow_frame(servers),
        }
    }

    pub(crate) fn wide_frame(servers: u8) -> Self {
        Self {
            form: Form::Wide,
            width: 976.0,
            height: 412.0,
            radius: if servers <= 5 { 38.0 } else { 30.0 },
            entries: 0,
            entry_pitch: 10.5,
            entry_height: 12.0,
            told: false,
            card_width: 144.0,
            card_height: 58.0,
            servers: Vec::new(),
            clients: Vec::new(),
            others: Vec::new(),
            cluster: usize::MAX,
            speakers: None,
            colocated: 0,
            has_own_clients: false,
            lab: Lab::Raft,
            own: None,
            closeup: None,
            router: None,
        }
    }

    pub(crate) fn narrow_frame(servers: u8) -> Self {
        let (radius, height) = match servers {
            0..=5 => (29.0, 364.0),
            6..=7 => (24.0, 416.0),
            _ => (21.0, 474.0),
        };
        Self {
            form: Form::Narrow,
            width: 366.0,
            height,
            radius,
            entry_pitch: 9.5,
            card_width: 172.0,
            ..Self::wide_frame(servers)
        }
    }

    /// Returns half the width of a server, including its ring and its log.
    pub(crate) fn half_width(&self) -> f64 {
        let log = self.strip_width() / 2.0;
        log.max(self.radius + RING_GAP + 2.0)
    }

    /// Returns the distance from a server's centre to the bottom of its label or its log.
    pub(crate) fn depth(&self) -> f64 {
        self.radius + if self.entries > 0 { LOG_DROP + self.entry_height } else { LABEL_DROP + 3.5 }
    }

    #[must_use]
    pub fn strip_width(&self) -> f64 {
        self.entry_pitch * real(self.entries as u64)
    }

    #[must_use]
    pub const fn server_count(&self) -> usize {
        self.servers.len()
    }

    /// Returns a node's centre. Nodes are numbered as in the kernel: servers, then clients.
    #[must_use]
    pub fn place(&self, node: usize) -> Point {
        self.body(node).centre()
    }

    /// Returns the number of discs and cards.
    pub(crate) const fn bodies(&self) -> usize {
        self.servers.len() + self.clients.len() + self.others.len()
    }

    /// Returns the node at a point. A server includes its ring.
    #[must_use]
    pub fn node_at(&self, place: Point) -> Option<usize> {
        (0..self.bodies() - self.colocated).find(|node| match self.body(*node) {
            Body::Disc { centre, radius } => centre.distance(place) <= radius.max(22.0) + RING_GAP,
            Body::Card { centre, half_width, half_height } => {
                (centre.x - place.x).abs() <= half_width
                    && (centre.y - place.y).abs() <= half_height
            }
        })
    }

    /// Returns a node's upper left corner, which for a disc is on its ring.
    #[must_use]
    pub fn corner(&self, node: usize) -> Point {
        let (centre, across, along) = match self.body(node) {
            Body::Disc { centre, radius } => {
                let side = (radius + RING_GAP) * std::f64::consts::FRAC_1_SQRT_2;
                (centre, side, side)
            }
            Body::Card { centre, half_width, half_height } => (centre, half_width, half_height),
        };
        Point::new(centre.x - across, centre.y - along)
    }

    /// Returns a node's card, or the square round its disc.
    #[must_use]
    pub fn card(&self, node: usize) -> Area {
        match self.body(node) {
            Body::Card { centre, half_width, half_height } => {
                Area::around(centre, (half_width * 2.0, half_height * 2.0))
            }
            Body::Disc { centre, radius } => Area::around(centre, (radius * 2.0, radius * 2.0)),
        }
    }

    pub(crate) fn body(&self, node: usize) -> Body {
        let servers = self.servers.len();
        match self.servers.get(node) {
            Some(centre) => Body::Disc { centre: *centre, radius: self.radius },
            None => match self.clients.get(node - servers) {
                Some(centre) => Body::Card {
                    centre: *centre,
                    half_width: self.card_width / 2.0,
                    half_height: self.card_height / 2.0,
                },
                None => *self.others.get(node - servers - self.clients.len()).unwrap_or(&OFF_STAGE),
            },
        }
    }

    /// Tells whether the picture shows a node.
    pub(crate) fn shows(&self, node: usize) -> bool {
        self.place(node).x > OFF_STAGE.centre().x
    }

    /// Returns whether two nodes exchange messages. Clients talk only to servers and the vault.
    #[must_use]
    pub fn talk(&self, one: usize, other: usize) -> bool {
        let (low, high) = if one < other { (one, other) } else { (other, one) };
        if let Some(speakers) = self.speakers {
            return low < speakers && self.shows(low) && self.shows(high);
        }
        let servers = self.servers.len();
        let clients = servers + self.clients.len();
        if high < servers {
            low / self.cluster == high / self.cluster
        } else {
            low < servers || low < clients && high == clients
        }
    }

    /// Tells whether the nodes stand on a map, and not in their lab's picture.
    pub(crate) const fn is_map(&self) -> bool {
        self.router.is_some()
    }

    /// Returns the line between two nodes, if the map or the lab has its own.
    fn own_lane(&self, from: usize, to: usize, beside: f64) -> Option<Lane> {
        match self.router {
            Some(Router(route)) => Some(route(self, from, to, beside)),
            None => STAGES.of(self.lab).lane(self, from, to, beside),
        }
    }

    /// Returns the line between the edges of two nodes.
    #[must_use]
    pub fn link(&self, from: usize, to: usize) -> Lane {
        if let Some(own) = self.own_lane(from, to, 0.0) {
            return own;
        }
        let (from, to) = (self.body(from), self.body(to));
        Lane::straight(from.edge(to.centre()), to.edge(from.centre()))
    }

    /// Returns a message's lane.
    #[must_use]
    pub fn way(&self, message: &MessageView) -> Lane {
        let usual = || self.lane(message.id.from.index(), message.id.to.index());
        let own = if self.is_map() { None } else { STAGES.of(self.lab).way(self, message) };
        own.unwrap_or_else(usual)
    }

    /// Returns the lane of one direction. It runs to the right of the link, so that opposite
    /// messages do not collide.
    #[must_use]
    pub fn lane(&self, from: usize, to: usize) -> Lane {
        if let Some(own) = self.own_lane(from, to, 1.0) {
            return own;
        }
        shifted(self.link(from, to), LANE_OFFSET, LANE_GAP)
    }
}

pub(crate) fn length(x: f64, y: f64) -> f64 {
    (x * x + y * y).sqrt()
}

#[cfg(test)]
impl Layout {
    /// Lists the areas of all nodes: cards, discs with their rings, labels and logs.
    pub(crate) fn drawn(&self) -> Vec<Area> {
        let of_node = |node: usize| match self.body(node) {
            Body::Disc { centre, radius } => {
                let word = Point::new(centre.x, centre.y + radius + LABEL_DROP - 4.0);
                let log = Point::new(centre.x, word.y + 11.0 + self.entry_height / 2.0);
                vec![
                    Area::around(centre, (2.0 * (radius + RING_GAP), 2.0 * (radius + RING_GAP))),
                    Area::around(word, (50.0, 13.0)),
                    Area::around(log, (self.strip_width(), self.entry_height)),
                ]
            }
            Body::Card { .. } => vec![self.card(node)],
        };
        (0..self.bodies()).flat_map(of_node).filter(|area| area.width > 0.0).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::area::assert_apart;

    #[test]
    fn nothing_overlaps_and_nothing_leaves_the_drawing_in_any_cluster() {
        for room in Room::samples() {
            for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |two| (one, two))) {
                for layout in [Layout::told, Layout::new].map(|new| new(servers, clients, room)) {
                    let what = format!("{servers} + {clients}, {room:?}, told: {}", layout.told);
                    assert_apart(&layout.drawn(), (layout.width, layout.height), &what);
                }
            }
        }
    }

    #[test]
    fn the_lanes_of_two_directions_run_side_by_side() {
        let layout = Layout::new(5, 1, Form::Wide.into());
        let (out, back) = (layout.lane(0, 2), layout.lane(2, 0));
        let apart = out.at(0.5).distance(back.at(0.5));
        assert!((apart - 2.0 * LANE_OFFSET).abs() < 0.01, "{apart}");
    }

    #[test]
    fn a_lane_ends_outside_both_bodies() {
        let layout = Layout::new(5, 1, Form::Wide.into());
        for (from, to) in [(0, 3), (2, 0), (5, 1), (1, 5)] {
            let Lane { from: start, to: end, .. } = layout.lane(from, to);
            for (node, point) in [(from, start), (to, end)] {
                let edge = layout.body(node).edge(point);
                let centre = layout.place(node);
                assert!(centre.distance(point) > centre.distance(edge), "{from} to {to}");
            }
        }
    }

    #[test]
    fn a_message_flies_from_its_sender_to_its_receiver() {
        let lane = Layout::new(3, 0, Form::Wide.into()).lane(0, 1);
        assert_eq!(lane.at(0.0), lane.from);
        assert_eq!(lane.at(1.0), lane.to);
        assert_eq!(lane.behind(0.0, 14.0), lane.from);
    }
}
