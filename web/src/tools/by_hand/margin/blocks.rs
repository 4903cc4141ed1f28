//! The blocks in a margin: a row or a column for each node.

use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;

use super::{APART, HEAD, TEXT, count, fitting};
use crate::shared::geometry::inbox::{Button, Direction, Inbox, Inboxes, Purpose};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::run::Run;
use crate::shared::words::events::called;
use crate::shared::words::number::microseconds;
use crate::tools::by_hand::label::bold_width;

const GAP: f64 = 3.0;
/// The least and the greatest width of a column.
const COLUMNS: [f64; 2] = [168.0, 230.0];
/// The width of a button that unfolds.
const MORE: f64 = 32.0;

/// A node that gets a block.
#[derive(Clone, Copy)]
pub(super) struct Node {
    id: NodeId,
    pub(super) is_server: bool,
    /// Its place, if the picture shows it.
    pub(super) at: Option<Point>,
    /// The width of its name's button.
    name_width: f64,
}

/// A margin that is being filled.
pub(super) struct Plan<'a> {
    pub(super) places: Inboxes,
    pub(super) run: &'a Run,
    /// The length of one of the picture's units.
    pub(super) scale: f64,
    /// The distance between lines.
    pub(super) line: f64,
}

impl Plan<'_> {
    pub(super) fn nodes(&self) -> Vec<Node> {
        let (layout, names) = (&self.run.scene.layout, self.run.session.names());
        let is_phone = layout.form == Form::Narrow;
        // A picture that leaves servers out may show others after the next tap.
        let is_placed = !is_phone && (0..names.servers).all(|it| layout.shows(it.into()));
        let node = |(id, name): (NodeId, _)| {
            let at = layout.place(id.index());
            let at = Point::new(at.x * self.scale, at.y * self.scale);
            let width = TEXT * (bold_width(&called(name).to_string()) + 0.8);
            Node {
                id,
                is_server: id.0 < names.servers,
                at: Some(at).filter(|_| is_placed && layout.shows(id.index())),
                name_width: width.max(self.line - GAP).max(30.0),
            }
        };
        names.nodes().map(node).collect()
    }

    fn button(&mut self, node: Node, purpose: Purpose, area: Area) {
        self.places.buttons.push(Button { node: node.id, area, purpose });
    }

    /// Fills `area` with a row for each node, and returns it. Servers get spare lines first.
    pub(super) fn rows(&mut self, area: Area, columns: usize) -> Area {
        let (mut nodes, mut spare) = (self.nodes(), fitting(area.height, self.line).max(2));
        let mut end = area.bottom();
        if nodes.len() > spare {
            (spare, end) = (spare - 1, end - self.line);
            nodes.truncate(spare);
            self.places.rest = Area::new(area.left + area.width - HEAD, end, HEAD, self.line - GAP);
        }
        spare -= nodes.len();
        let mut lines = vec![1; nodes.len()];
        for is_server in [true, false, true] {
            let group = || nodes.iter().map(move |node| usize::from(node.is_server == is_server));
            if let Some(left) = spare.checked_sub(group().sum()) {
                spare = left;
                lines.iter_mut().zip(group()).for_each(|(lines, more)| *lines += more);
            }
        }
        let wishes = nodes.iter().zip(&lines);
        let wishes =
            wishes.map(|(node, lines)| (node.at.map(|at| at.y), count(*lines) * self.line));
        let tops = spread(&wishes.collect::<Vec<_>>(), area.top, end, 3.0 * GAP);
        for ((node, lines), top) in nodes.into_iter().zip(lines).zip(tops) {
            self.row(
                node,
                Area { top: top + GAP / 2.0, height: self.line - GAP, ..area },
                lines,
                columns,
            );
        }
        area
    }

    /// Places a node's name and buttons at the right end of its `first` line, and the slots before.
    fn row(&mut self, node: Node, first: Area, lines: usize, columns: usize) {
        let (pitch, small) =
            (self.line, if lines == 1 { first.height } else { MORE.max(first.height) });
        let head = (node.name_width + GAP + small).max(HEAD);
        let name = Area { left: first.left + first.width - head, width: node.name_width, ..first };
        let beside = Area { left: name.left + name.width + GAP, width: small, ..first };
        self.button(node, Purpose::Name, name);
        if lines == 1 {
            self.button(node, Purpose::Timer, beside);
        } else {
            self.button(node, Purpose::More, beside);
            self.button(node, Purpose::Timer, Area { top: first.top + pitch, width: head, ..name });
        }
        let width = (first.width - head) / count(columns);
        let slot = |index: usize| {
            let left = name.left - width * count(index / lines + 1);
            Area::new(left, first.top + pitch * count(index % lines), width - GAP, first.height)
        };
        let slots = (0..lines * columns).map(slot).collect();
        self.places.inboxes.push(Inbox::new(node.id, slots, Direction::Right));
    }

    /// Fills `area` with a column for each node, and returns it. The last nodes share columns if
    /// there are too many.
    pub(super) fn columns(&mut self, area: Area, lines: usize, is_below: bool) -> Area {
        let nodes = self.nodes();
        let (most, sharing) = (fitting(area.width - MORE, COLUMNS[0]).max(1), lines / 2);
        let needed = |alone: usize| alone + (nodes.len() - alone).div_ceil(sharing);
        let servers = nodes.iter().filter(|node| node.is_server).count();
        let alone = (0..=nodes.len()).rfind(|alone| needed(*alone) <= most);
        let alone =
            alone.filter(|it| *it >= servers || servers >= most).unwrap_or(servers.min(most - 1));
        let groups = nodes[..alone].chunks(1).chain(nodes[alone..].chunks(sharing));
        let groups: Vec<_> = groups.take(most).collect();
        let end = area.left + area.width - if needed(alone) > most { MORE + GAP } else { 0.0 };
        let (height, pitch) = (self.line - GAP, if is_below { self.line } else { -self.line });
        let top = if is_below { area.top + APART } else { area.bottom() - APART - height };
        self.places.rest = Area::new(end, top, MORE, height);
        let width = ((end - area.left) / count(groups.len())).min(COLUMNS[1]);
        let wishes: Vec<_> = groups.iter().map(|it| (it[0].at.map(|at| at.x), width)).collect();
        for (group, left) in groups.iter().zip(spread(&wishes, area.left, end, 0.0)) {
            let own = lines / group.len();
            for (index, node) in group.iter().enumerate() {
                let top = top + pitch * count(index * own);
                let head = Area::new(left + GAP, top, width - 2.0 * GAP, height);
                self.column(*node, head, (own - 1, pitch), group.len() == 1);
            }
        }
        area
    }

    /// Places a node's name and buttons in `head`, and its slots in the lines that follow it.
    fn column(&mut self, node: Node, head: Area, (slots, pitch): (usize, f64), is_alone: bool) {
        let name = Area { width: node.name_width, ..head };
        let width = (head.width - name.width - MORE - 2.0 * GAP).min(110.0);
        let timer = Area { left: name.left + name.width + GAP, width, ..head };
        self.button(node, Purpose::Name, name);
        self.button(node, Purpose::Timer, timer);
        self.button(
            node,
            Purpose::More,
            Area { left: timer.left + width + GAP, width: MORE, ..head },
        );
        // Leave room for the first message's tip.
        let first = head.top + pitch.signum() * if is_alone { GAP } else { 0.0 };
        let slots = (1..=slots).map(|it| Area { top: first + pitch * count(it), ..head }).collect();
        let (points, y) =
            if pitch > 0.0 { (Direction::Up, name.bottom()) } else { (Direction::Down, name.top) };
        let wire_to = Some(Point::new(name.middle(), y));
        self.places.inboxes.push(Inbox { wire_to, ..Inbox::new(node.id, slots, points) });
    }
}

/// Returns the start of each block between `start` and `end`. A block has a length, and may wish
/// for a centre. Blocks are kept `apart` if there is room.
fn spread(blocks: &[(Option<f64>, f64)], start: f64, end: f64, apart: f64) -> Vec<f64> {
    let spare = end - start - blocks.iter().map(|it| it.1).sum::<f64>();
    let apart = apart.min(spare / count(blocks.len())).max(0.0);
    let evenly = |index: usize| start + (end - start) * (count(index) + 0.5) / count(blocks.len());
    let is_free = blocks.iter().all(|it| it.0.is_none());
    let wish = |index: usize| blocks[index].0.unwrap_or(if is_free { evenly(index) } else { end });
    let mut order: Vec<usize> = (0..blocks.len()).collect();
    arrange(&mut order, |index| (microseconds((wish(*index) - start).max(0.0)), *index as u64));
    let (mut starts, mut edge) = (vec![0.0; blocks.len()], start);
    for index in &order {
        starts[*index] = edge.max(wish(*index) - blocks[*index].1 / 2.0);
        edge = starts[*index] + blocks[*index].1 + apart;
    }
    edge = end;
    for index in order.iter().rev() {
        starts[*index] = starts[*index].min(edge - blocks[*index].1);
        edge = starts[*index] - apart;
    }
    starts
}
