//! The blocks in a margin. Each has one node's name, timers and slots.

use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;

use super::{COLUMN, HEAD, SLOT, TEXT, count, fitting};
use crate::shared::geometry::inbox::{Button, Direction, Inbox, Inboxes, Purpose};
use crate::shared::geometry::{Area, Font, Form, Point};
use crate::shared::run::Run;
use crate::shared::words::events::called;
use crate::shared::words::number::microseconds;

const GAP: f64 = 3.0;
/// The greatest width of a column.
const WIDE_COLUMN: f64 = 230.0;
/// The width of a button that unfolds.
const MORE: f64 = 32.0;
/// The most lines of a row.
const MAX_LINES: usize = 4;

/// A node that gets a block.
#[derive(Clone, Copy, Debug)]
pub(super) struct Node {
    id: NodeId,
    /// Its place, if the picture shows it.
    pub(super) at: Option<Point>,
    /// The width of its name's button.
    name_width: f64,
}

/// Lists a run's nodes, the servers first. `scale` is the length of one of the picture's units.
pub(super) fn nodes(run: &Run, scale: f64) -> Vec<Node> {
    let (layout, names) = (&run.scene.layout, run.session.names());
    let is_phone = layout.form == Form::Narrow;
    // A picture that leaves servers out may show others after the next tap.
    let is_placed = !is_phone && (0..names.servers).all(|it| layout.shows(it.into()));
    let node = |(id, name): (NodeId, _)| {
        let at = layout.place(id.index());
        let width = Font::BOLD.width(&called(name).to_string()) + 0.8 * TEXT;
        Node {
            id,
            at: (is_placed && layout.shows(id.index()))
                .then(|| Point::new(at.x * scale, at.y * scale)),
            name_width: width.max(if is_phone { 39.0 } else { 30.0 }),
        }
    };
    names.nodes().map(node).collect()
}

/// A margin that is being filled.
#[derive(Debug)]
pub(super) struct Plan {
    pub(super) places: Inboxes,
    /// The distance between lines.
    line: f64,
}

impl Plan {
    pub(super) const fn new(line: f64) -> Self {
        let rest = Area::new(0.0, 0.0, 0.0, 0.0);
        let places = Inboxes { text_size: TEXT, inboxes: Vec::new(), buttons: Vec::new(), rest };
        Self { places, line }
    }

    fn button(&mut self, node: Node, purpose: Purpose, area: Area) {
        self.places.buttons.push(Button { node: node.id, area, purpose });
    }

    /// Fills `area` with a block for each node, level with the node. Its slots stand at the left of
    /// its name, or below it if the area `is_narrow`.
    pub(super) fn rows(&mut self, nodes: &[Node], area: Area, is_narrow: bool) {
        let heights = nodes.iter().filter_map(|node| node.at).map(|at| at.y);
        let span = heights.clone().fold(0.0, f64::max) - heights.fold(area.height, f64::min);
        // Fewer lines keep the blocks level with nodes that are close together.
        let level = fitting(span / count(nodes.len().max(2) - 1), self.line).max(3);
        let lines =
            fitting(area.height / count(nodes.len()), self.line).min(level).clamp(1, MAX_LINES);
        let height = count(lines) * self.line + if lines > 1 { GAP } else { 0.0 };
        let height = height.min(area.height / count(nodes.len()));
        let wishes: Vec<_> = nodes.iter().map(|node| node.at.map(|at| at.y)).collect();
        for (node, top) in nodes.iter().zip(spread(&wishes, height, area.top, area.bottom())) {
            let first = Area { top: top + GAP / 2.0, height: self.line - GAP, ..area };
            if is_narrow {
                self.column(*node, first, lines - 1, Direction::Right);
            } else {
                self.row(*node, first, lines, 1);
            }
        }
    }

    /// Places a node's name and buttons at the right end of its `first` line, and the slots before.
    pub(super) fn row(&mut self, node: Node, first: Area, lines: usize, columns: usize) {
        let pitch = self.line;
        let small = if lines == 1 { first.height } else { MORE.max(first.height) };
        let head = (node.name_width + GAP + small).max(if lines == 1 { 0.0 } else { HEAD });
        let name = Area { left: first.left + first.width - head, width: node.name_width, ..first };
        let beside = Area { left: name.left + name.width + GAP, width: small, ..first };
        self.button(node, Purpose::Name, name);
        self.button(node, if lines == 1 { Purpose::Timer } else { Purpose::More }, beside);
        for line in 1..lines {
            let top = first.top + pitch * count(line);
            self.button(node, Purpose::Timer, Area { top, width: head, ..name });
        }
        let width = (first.width - head) / count(columns);
        let slot = |index: usize| {
            let left = name.left - width * count(index / lines + 1);
            Area::new(left, first.top + pitch * count(index % lines), width - GAP, first.height)
        };
        let slots = (0..lines * columns).map(slot).collect();
        self.places.inboxes.push(Inbox::new(node.id, slots, Direction::Right));
    }

    /// Fills `area` with a column for each node, whose messages `point` to the picture.
    pub(super) fn columns(&mut self, nodes: &[Node], area: Area, lines: usize, points: Direction) {
        let wishes: Vec<_> = nodes.iter().map(|node| node.at.map(|at| at.x)).collect();
        let across = || wishes.iter().flatten().copied();
        let span = across().fold(0.0, f64::max) - across().fold(area.width, f64::min);
        let width = (span / count(nodes.len().max(2) - 1)).clamp(COLUMN + 20.0, WIDE_COLUMN);
        let (width, height) = (width.min(area.width / count(nodes.len())), self.line - GAP);
        let top = if points == Direction::Up { area.top } else { area.bottom() - height };
        for (node, left) in
            nodes.iter().zip(spread(&wishes, width, area.left, area.left + area.width))
        {
            let head = Area::new(left + GAP, top, width - 2.0 * GAP, height);
            self.column(*node, head, lines - 1, points);
            if node.at.is_some_and(|at| at.x > head.middle() + TEXT) {
                self.mirror(*node, head);
            }
        }
    }

    /// Places a node's name and buttons in `head`, and a slot in each of the lines that follow it.
    fn column(&mut self, node: Node, head: Area, slots: usize, points: Direction) {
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
        // The first message's tip touches the name.
        let (pitch, tip, y) = match points {
            Direction::Up => (self.line, GAP, Some(name.bottom())),
            Direction::Down => (-self.line, -GAP, Some(name.top)),
            _ => (self.line, 0.0, None),
        };
        let slots = (1..=slots).map(|it| Area { top: head.top + tip + pitch * count(it), ..head });
        let wire_to = y.map(|y| Point::new(name.middle(), y));
        self.places.inboxes.push(Inbox { wire_to, ..Inbox::new(node.id, slots.collect(), points) });
    }

    /// Swaps left and right in the node's `block`, which is the last one.
    fn mirror(&mut self, node: Node, block: Area) {
        let flip = |area: &mut Area| area.left = 2.0 * block.middle() - area.left - area.width;
        let buttons = self.places.buttons.iter_mut().filter(|button| button.node == node.id);
        buttons.for_each(|button| flip(&mut button.area));
        let Some(inbox) = self.places.inboxes.last_mut() else { return };
        inbox.slots.iter_mut().for_each(flip);
        inbox.wire_to = inbox.wire_to.map(|to| Point::new(2.0 * block.middle() - to.x, to.y));
        if inbox.points == Direction::Right {
            inbox.points = Direction::Left;
        }
    }

    /// Fills the `lines` of `area` with blocks of one line. Nodes beyond them share one button.
    pub(super) fn strip(&mut self, nodes: &[Node], mut area: Area, lines: usize) {
        let (most, height) = (in_a_line(area.width), self.line - GAP);
        if nodes.len() > most * lines {
            area.width -= MORE + GAP;
            self.places.rest = Area::new(area.left + area.width + GAP, area.top, MORE, height);
        }
        // The lines take the nodes in turn, from the left, so that each can be near its node.
        let mut sorted: Vec<Node> = nodes.iter().take(most * lines).copied().collect();
        arrange(&mut sorted, |it| (microseconds(it.at.map_or(0.0, |at| at.x)), it.id.0.into()));
        let each = sorted.len().div_ceil(lines.max(1)).max(1);
        for line in 0..lines {
            let nodes: Vec<Node> = sorted.iter().skip(line).step_by(lines).copied().collect();
            let width = (area.width / count(each)).min(2.0 * SLOT + HEAD + 24.0);
            // The name is at the end that is nearer to the picture's edge. Aim it at the node.
            let is_left = |node: &Node| node.at.is_some_and(|at| at.x < area.middle());
            let aside =
                |node: &Node| if is_left(node) { width / 2.0 - HEAD } else { HEAD - width / 2.0 };
            let wishes: Vec<_> = nodes.iter().map(|it| it.at.map(|at| at.x + aside(it))).collect();
            let (top, end) = (area.top + self.line * count(line), area.left + area.width);
            let columns = fitting(width - HEAD, 0.8 * SLOT).max(1);
            for (node, left) in nodes.iter().zip(spread(&wishes, width, area.left, end)) {
                let block = Area::new(left + 2.0 * GAP, top, width - 4.0 * GAP, height);
                self.row(*node, block, 1, columns);
                if is_left(node) {
                    self.mirror(*node, block);
                }
            }
        }
    }
}

/// Returns the most blocks in one line of a strip.
pub(super) fn in_a_line(width: f64) -> usize {
    fitting(width, SLOT + HEAD).max(1)
}

/// Returns the start of each block between `start` and `end`. All blocks have this `length`, and
/// each may wish for a centre.
fn spread(wishes: &[Option<f64>], length: f64, start: f64, end: f64) -> Vec<f64> {
    let evenly = |index: usize| start + (end - start) * (count(index) + 0.5) / count(wishes.len());
    let wish = |index: usize| wishes[index].unwrap_or_else(|| evenly(index)) - length / 2.0;
    let mut order: Vec<usize> = (0..wishes.len()).collect();
    arrange(&mut order, |it| (microseconds((wish(*it) + length - start).max(0.0)), *it as u64));
    // Push overlapping blocks forwards, and then backwards. The mean moves both ways alike.
    let (mut starts, mut edge) = (vec![0.0; wishes.len()], f64::MIN);
    for index in &order {
        starts[*index] = edge.max(wish(*index));
        edge = starts[*index] + length;
    }
    edge = f64::MAX;
    for (rank, index) in order.iter().enumerate().rev() {
        edge = wish(*index).min(edge - length);
        let (least, most) =
            (start + length * count(rank), end - length * count(order.len() - rank));
        starts[*index] = f64::midpoint(starts[*index], edge).min(most).max(least);
    }
    starts
}
