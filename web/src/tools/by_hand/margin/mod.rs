//! The inboxes of a picture that reserves no places for them.
//!
//! The picture gives up a margin of its room. Each node has a block there, as near to the node as
//! the others allow: its name, its timer and its slots. Lengths are given for text of size 12.

mod blocks;

use lockstep_core::lab::Lab;

use crate::shared::geometry::inbox::{Button, Inboxes, Purpose};
use crate::shared::geometry::room::LEAST_SCALE;
use crate::shared::geometry::{Area, Form, Layout, Point};
use crate::shared::run::Run;
use crate::shared::words::number::{real, whole};
use crate::tools::by_hand::margin::blocks::Plan;
use crate::tools::by_hand::queue::Queue;
use crate::tools::by_hand::shapes::pair;

const TEXT: f64 = 12.0;
/// The distance between lines, for a pointer and for a finger.
const LINES: [f64; 2] = [25.0, 42.0];
/// The width of a slot in a row, with its gap.
const SLOT: f64 = 164.0;
/// The width of a row's name and buttons.
const HEAD: f64 = 76.0;
/// The distance between a margin and the picture.
const APART: f64 = 6.0;
/// The most lines below a phone's picture, unless it has more nodes.
const PHONE_LINES: usize = 8;
/// The size of a room in which text keeps its size. A larger room enlarges it.
const PLAIN_ROOM: [f64; 2] = [1_060.0, 416.0];
/// The room that is assumed until it has been measured.
const USUAL_PX: [u32; 2] = [1_248, 490];

/// The side and the size of a margin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Margin {
    /// Rows at the left of the picture, with this many slots side by side.
    Rows(usize),
    /// Columns above or below the picture, with this many lines.
    Columns(usize),
    /// Rows for a finger, below a narrow picture.
    Phone,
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

    /// Lists the margins to try, the best first.
    pub(crate) const fn margins(self) -> &'static [Margin] {
        use Margin::{Columns, Phone, Rows};
        match (self.form, self.is_stacked) {
            (Form::Narrow, _) => &[Phone],
            (Form::Wide, true) => &[Rows(2), Rows(1), Columns(4), Columns(3), Columns(2)],
            (Form::Wide, false) => &[Columns(4), Columns(3), Rows(1), Columns(2)],
        }
    }
}

impl Margin {
    /// Returns the width and the height that it takes from the room.
    fn size(self) -> [f64; 2] {
        match self {
            Self::Rows(slots) => [count(slots) * SLOT + HEAD + APART, 0.0],
            Self::Columns(lines) => [0.0, count(lines) * LINES[0] + 2.0 * APART],
            Self::Phone => [0.0; 2],
        }
    }

    /// Returns the room that is left for the picture, as if the margin's text had 12 pixels. A
    /// picture that fits it has no smaller text. A phone's picture keeps its room.
    pub(crate) fn picture_px(self, run: &Run) -> Option<[u32; 2]> {
        let [width, height] = run.window.stage_px.unwrap_or(USUAL_PX).map(f64::from);
        let zoom = (width / PLAIN_ROOM[0]).min(height / PLAIN_ROOM[1]).max(1.0);
        let [across, down] = self.size();
        let left = [width / zoom - across, height / zoom - down];
        (self != Self::Phone).then(|| left.map(|px| u32::try_from(whole(px)).unwrap_or(0).max(1)))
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
        let [width, height] = self.picture_px(run).unwrap_or_default().map(f64::from);
        let room = Area::around(picture.centre(), (width, height)).union(picture);
        let rest = Area::new(0.0, 0.0, 0.0, 0.0);
        let places = Inboxes { text_size: TEXT, inboxes: Vec::new(), buttons: Vec::new(), rest };
        let mut plan = Plan { places, run, scale, line: LINES[usize::from(self == Self::Phone)] };
        let [across, down] = self.size();
        let area = match self {
            Self::Rows(slots) => plan
                .rows(Area::new(1.0 - across, room.top, across - APART - 1.0, room.height), slots),
            Self::Columns(lines) => {
                let servers = plan.nodes().into_iter().filter(|it| it.is_server);
                let below = servers.filter_map(|it| it.at).map(|at| at.y - picture.centre().y);
                let is_below = below.sum::<f64>() > 0.0;
                let top = if is_below { picture.bottom() } else { -down };
                plan.columns(Area::new(room.left, top, room.width, down), lines, is_below)
            }
            Self::Phone => {
                let nodes = plan.nodes();
                let doubled = nodes.len() + nodes.iter().filter(|it| it.is_server).count();
                let lines = if doubled <= PHONE_LINES { doubled } else { nodes.len() };
                let height = count(lines) * plan.line + 0.5;
                plan.rows(Area::new(2.0, picture.bottom() + APART, picture.width - 4.0, height), 2)
            }
        };
        let frame = Area { left: area.left - 1.0, width: area.width + 2.0, ..area }.union(picture);
        (scaled(plan.places, 1.0 / scale), times(frame, 1.0 / scale))
    }
}

/// Returns the path of the lines from the names in a margin to their nodes, where messages wait.
pub(super) fn leads(layout: &Layout, places: &Inboxes, queue: &Queue) -> String {
    let lead = |name: &Button| {
        let (node, centre) = (name.node.index(), name.area.centre());
        let waits = queue.waiting.iter().any(|it| it.message.id.to == name.node);
        let is_shown = name.purpose == Purpose::Name && layout.form == Form::Wide && waits;
        let from =
            Point::new(centre.x.clamp(0.0, layout.width), centre.y.clamp(0.0, layout.height));
        let to = layout.body(node).edge(from);
        (is_shown && layout.shows(node)).then(|| {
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
