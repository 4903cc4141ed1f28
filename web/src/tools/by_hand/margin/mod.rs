//! The inboxes of a picture that reserves no places for them.
//!
//! The picture gives up a margin of its room. Each node has a block there, as near to the node as
//! the others allow: its name, its timers and its slots. Servers get a side of the picture, and the
//! other nodes a strip above or below it. Lengths are given for text of size 12.

mod blocks;

use lockstep_core::lab::Lab;

use crate::shared::geometry::inbox::{Button, Direction, Inboxes, Purpose};
use crate::shared::geometry::room::LEAST_SCALE;
use crate::shared::geometry::{Area, Form, Layout, Point};
use crate::shared::run::Run;
use crate::shared::words::number::{real, whole};
use crate::tools::by_hand::margin::blocks::{Node, Plan, in_a_line, nodes};
use crate::tools::by_hand::queue::Queue;
use crate::tools::by_hand::shapes::pair;

const TEXT: f64 = 12.0;
/// The distance between lines, for a pointer and for a finger.
const LINES: [f64; 2] = [25.0, 42.0];
/// The width of a slot in a row, with its gap.
const SLOT: f64 = 176.0;
/// The width of a row's name and buttons.
const HEAD: f64 = 76.0;
/// The least width of a column.
const COLUMN: f64 = 154.0;
/// The most lines of the strip.
const STRIP_LINES: usize = 2;
/// The distance between a margin and the picture.
const APART: f64 = 6.0;
/// The most lines below a phone's picture, unless it has more nodes.
const PHONE_LINES: usize = 8;
/// The size of a room in which text keeps its size. A larger room enlarges it.
const PLAIN_ROOM: [f64; 2] = [1_060.0, 416.0];
/// The room that is assumed until it has been measured.
const USUAL_PX: [u32; 2] = [1_248, 490];

/// The arrangement of the servers' blocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Shape {
    /// Rows at the left of the picture.
    Rows,
    /// One narrow column at the left of the picture.
    Stack,
    /// Columns above or below the picture, with this many lines.
    Columns(usize),
    /// Rows for a finger below a narrow picture, for all nodes.
    Phone,
}

impl Shape {
    /// Returns the width and the height that it takes from the room.
    fn size(self) -> [f64; 2] {
        match self {
            Self::Rows => [SLOT + HEAD + APART, 0.0],
            Self::Stack => [COLUMN + APART, 0.0],
            Self::Columns(lines) => [0.0, count(lines) * LINES[0] + APART + 1.0],
            Self::Phone => [0.0; 2],
        }
    }

    /// Returns the most servers that it has room for.
    fn capacity(self, [width, height]: [f64; 2]) -> usize {
        match self {
            Self::Rows => fitting(height, LINES[0]),
            Self::Stack => fitting(height, 2.0 * LINES[0]),
            Self::Columns(_) => fitting(width, COLUMN + APART),
            Self::Phone => usize::MAX,
        }
    }
}

/// The shape and the size of a margin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Margin {
    shape: Shape,
    /// The number of nodes that `shape` has. The others are in the strip.
    servers: usize,
    strip_lines: usize,
}

/// The facts from which the choice of a margin follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Circumstances {
    form: Form,
    stage_px: Option<[u32; 2]>,
    /// The picture's lab, unless it is a map.
    lab: Option<Lab>,
    /// Whether the servers stand above each other.
    is_stacked: bool,
}

impl Circumstances {
    pub(crate) fn of(run: &Run) -> Self {
        let layout = &run.scene.layout;
        let servers = (0..usize::from(run.session.names().servers)).filter(|it| layout.shows(*it));
        let across: Vec<f64> = servers.map(|server| layout.place(server).x).collect();
        Self {
            form: layout.form,
            stage_px: run.window.stage_px,
            lab: (!layout.is_map()).then_some(layout.lab),
            is_stacked: across.len() > 1 && across.iter().all(|x| (x - across[0]).abs() < 1.0),
        }
    }
}

/// Returns the stage's room as if the margin's text had 12 pixels.
fn room(run: &Run) -> [f64; 2] {
    let [width, height] = run.window.stage_px.unwrap_or(USUAL_PX).map(f64::from);
    let zoom = (width / PLAIN_ROOM[0]).min(height / PLAIN_ROOM[1]).max(1.0);
    [width / zoom, height / zoom]
}

const fn strip_height(lines: usize) -> f64 {
    if lines == 0 { 0.0 } else { count(lines) * LINES[0] + APART - 2.0 }
}

impl Margin {
    /// Lists the margins to try, the best first.
    pub(crate) fn choices(run: &Run) -> Vec<Self> {
        use Shape::{Columns, Phone, Rows, Stack};
        let (names, [width, height]) = (run.session.names(), room(run));
        let (servers, all) = (usize::from(names.servers), usize::from(names.count()));
        let shapes: &[Shape] = match Circumstances::of(run) {
            Circumstances { form: Form::Narrow, .. } => {
                return vec![Self { shape: Phone, servers, strip_lines: 0 }];
            }
            Circumstances { is_stacked: true, .. } => &[Rows, Stack, Columns(3), Columns(2)],
            _ => &[Columns(4), Columns(3), Rows, Stack, Columns(2)],
        };
        let mut margins = Vec::new();
        for most_lines in [STRIP_LINES, 1] {
            let lines = |servers: usize| (all - servers).div_ceil(in_a_line(width)).min(most_lines);
            let room = [width, height - strip_height(lines(servers))];
            let fitting = shapes.iter().filter(|shape| shape.capacity(room) >= servers);
            margins.extend(fitting.map(|it| Self {
                shape: *it,
                servers,
                strip_lines: lines(servers),
            }));
        }
        if margins.is_empty() {
            let servers = Rows.capacity([width, height - strip_height(1)]).min(servers);
            margins.push(Self { shape: Rows, servers, strip_lines: 1 });
        }
        margins
    }

    /// Returns the room that is left for the picture, as if the margin's text had 12 pixels. A
    /// picture that fits it has no smaller text. A phone's picture keeps its room.
    pub(crate) fn picture_px(self, run: &Run) -> Option<[u32; 2]> {
        let ([width, height], [across, down]) = (room(run), self.shape.size());
        let left = [width - across, height - down - strip_height(self.strip_lines)];
        let pixels = |px: f64| u32::try_from(whole(px)).unwrap_or(0).max(1);
        (self.shape != Shape::Phone).then(|| left.map(pixels))
    }

    /// Returns the factor by which the picture's text is larger than the margin's.
    pub(crate) fn scale(self, run: &Run) -> f64 {
        let layout = &run.scene.layout;
        self.picture_px(run).map_or(366.0 / layout.width, |[width, height]| {
            (f64::from(width) / layout.width).min(f64::from(height) / layout.height)
        })
    }

    /// Returns the places in the margin, and the frame round it and the picture.
    pub(crate) fn lay_out(self, run: &Run, scrolls: bool) -> (Inboxes, Area) {
        let layout = &*run.scene.layout;
        let scale = if scrolls { self.scale(run).max(LEAST_SCALE) } else { self.scale(run) };
        let picture = Area::new(0.0, 0.0, layout.width * scale, layout.height * scale);
        let nodes = nodes(run, scale);
        let (plan, frame) = match self.picture_px(run).map(|px| px.map(f64::from)) {
            Some([width, height]) => {
                self.round(&nodes, picture, Area::around(picture.centre(), (width, height)))
            }
            None => self.below(&nodes, picture),
        };
        (scaled(plan.places, 1.0 / scale), times(frame, 1.0 / scale))
    }

    /// Places the blocks round a wide picture, which stands in the middle of `room`.
    fn round(self, nodes: &[Node], picture: Area, room: Area) -> (Plan, Area) {
        let ((servers, others), mut plan) = (nodes.split_at(self.servers), Plan::new(LINES[0]));
        let ([across, down], room) = (self.shape.size(), room.union(picture));
        let is_low = |nodes: &[Node]| {
            let depths = nodes.iter().filter_map(|it| it.at).map(|at| at.y - picture.centre().y);
            depths.sum::<f64>() >= 0.0
        };
        let (frame, is_strip_below) = if let Shape::Columns(lines) = self.shape {
            let (top, points) = match is_low(servers) {
                true => (picture.bottom() + APART, Direction::Up),
                false => (-down, Direction::Down),
            };
            let area = Area::new(room.left, top, room.width, down - APART);
            plan.columns(servers, area, lines, points);
            (area.union(picture), points == Direction::Down)
        } else {
            let area = Area::new(1.0 - across, room.top, across - APART - 1.0, room.height);
            plan.rows(servers, area, self.shape == Shape::Stack);
            (Area { left: -across, ..area }.union(picture), true)
        };
        let height = strip_height(self.strip_lines);
        let top = if is_strip_below { frame.bottom() } else { frame.top - height };
        let strip =
            Area { top, height, ..Area::around(frame.centre(), (room.width + across, 0.0)) };
        let inset = if is_strip_below { APART - 2.0 } else { 1.0 };
        plan.strip(others, Area { top: top + inset, ..strip }, self.strip_lines);
        (plan, frame.union(strip))
    }

    /// Places a row for each node below a phone's picture.
    fn below(self, nodes: &[Node], picture: Area) -> (Plan, Area) {
        let (mut plan, mut top) = (Plan::new(LINES[1]), picture.bottom() + APART);
        let doubled = if nodes.len() + self.servers <= PHONE_LINES { self.servers } else { 0 };
        for (index, node) in nodes.iter().enumerate() {
            let lines = 1 + usize::from(index < doubled);
            plan.row(*node, Area::new(2.0, top, picture.width - 4.0, LINES[1] - 3.0), lines, 2);
            top += count(lines) * LINES[1] + 2.0;
        }
        (plan, Area { height: top, ..picture })
    }
}

/// Returns the path of the lines from the names in a margin to their nodes, where messages wait. A
/// long line is left out, because it would cross much of the picture.
pub(super) fn leads(layout: &Layout, places: &Inboxes, queue: &Queue) -> String {
    let lead = |name: &Button| {
        let (node, centre) = (name.node.index(), name.area.centre());
        let waits = queue.waiting.iter().any(|it| it.message.id.to == name.node);
        let is_shown = name.purpose == Purpose::Name && layout.form == Form::Wide && waits;
        let from =
            Point::new(centre.x.clamp(0.0, layout.width), centre.y.clamp(0.0, layout.height));
        let to = layout.body(node).edge(from);
        let is_near = layout.is_map() || from.distance(to) < 14.0 * places.text_size;
        (is_shown && is_near && layout.shows(node)).then(|| {
            format!("M{}L{}L{}", pair(centre.x, centre.y), pair(from.x, from.y), pair(to.x, to.y))
        })
    };
    places.buttons.iter().filter_map(lead).collect()
}

fn scaled(mut places: Inboxes, factor: f64) -> Inboxes {
    for inbox in &mut places.inboxes {
        inbox.slots.iter_mut().for_each(|slot| *slot = times(*slot, factor));
        inbox.wire_to = inbox.wire_to.map(|to| Point::new(to.x * factor, to.y * factor));
    }
    places.buttons.iter_mut().for_each(|button| button.area = times(button.area, factor));
    Inboxes { text_size: places.text_size * factor, rest: times(places.rest, factor), ..places }
}

fn times(area: Area, factor: f64) -> Area {
    Area::new(area.left * factor, area.top * factor, area.width * factor, area.height * factor)
}

/// Returns how many things of the length `pitch` fit into `length`.
pub(super) fn fitting(length: f64, pitch: f64) -> usize {
    usize::try_from(whole((length / pitch).floor())).unwrap_or(0)
}

pub(super) const fn count(number: usize) -> f64 {
    real(number as u64)
}
