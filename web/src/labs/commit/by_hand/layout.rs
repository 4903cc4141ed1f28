//! The layout for the manual mode.
//!
//! The coordinator is a bar above the participants, with a wire down to each. A wide picture has
//! its clients in a column at the left. A narrow one has them below, and has room for only two
//! wires: with more participants, or with acceptors, each node is a row.

use lockstep_core::lab::Names;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::labs::commit::by_hand::card::FACE;
use crate::labs::commit::geometry::{CHOICE_HEIGHT, LINE, MARGIN, Places, TOP_HEIGHT};
use crate::labs::declared::canvas::{Canvas, SLOT_GAP, TIP};
use crate::labs::declared::shapes::SMALL;
use crate::shared::geometry::inbox::{Button, Direction, Inbox, Inboxes, Purpose};
use crate::shared::geometry::{Area, Form, Layout, Room};
use crate::shared::table::Own;

/// The width of the clients' column in a wide picture.
const CLIENTS: f64 = 138.0;
/// The least and the greatest width of a participant's column in a wide picture.
const COLUMNS: (f64, f64) = (130.0, 230.0);
/// The height of the wires that hold two messages at each end, in a wide picture.
const LEAST_BAND: f64 = 98.5;
/// The height of a row with two slots, and that of a row with one.
const ROW: f64 = 79.0;
const LOW_ROW: f64 = 40.0;
/// The least height of a narrow picture with wires, without its clients.
const LOW_HEIGHT: f64 = 330.0;
/// The width of the button for the messages to idle servers.
const REST: f64 = 40.0;

/// The parts that only the manual mode has.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::labs::commit) struct Wiring {
    /// The participants that have a full card.
    pub involved: NodeSet,
    pub inboxes: Inboxes,
    /// Whether wires join the coordinator to the participants.
    pub has_wires: bool,
    /// The height of a participant's card, and the width of the coordinator's, without buttons.
    pub face: f64,
    pub coordinator_face: f64,
    /// The place of the words beside the idle servers, if there are any.
    pub idle: Option<Area>,
    /// The place of the number of servers, if there is room.
    pub stepper: Option<Area>,
}

/// A layout in the making.
struct Plan {
    canvas: Canvas,
    names: Names,
    cards: Vec<Area>,
    wiring: Wiring,
    places: Places,
}

/// Lays out the nodes, with a full card for each participant that is `involved`.
pub(in crate::labs::commit) fn layout(names: Names, involved: NodeSet, room: Room) -> Layout {
    let least_width = CLIENTS + 4.0 * MARGIN + COLUMNS.0 * f64::from(involved.len());
    let is_wide = room.form == Form::Wide;
    let nothing = Area::new(0.0, 0.0, 0.0, 0.0);
    let has_wires = is_wide || involved.len() <= 2 && names.acceptors == 0;
    let low = Canvas::low(room, LOW_HEIGHT + LOW_ROW * f64::from(names.clients));
    let canvas = low.filter(|_| has_wires).unwrap_or_else(|| Canvas::new(room, (least_width, 0.0)));
    let text_size = if has_wires && !is_wide { 13.0 } else { SMALL };
    let inboxes = Inboxes { text_size, inboxes: Vec::new(), buttons: Vec::new(), rest: nothing };
    let (face, coordinator_face, idle, stepper) = (FACE, 0.0, None, None);
    let mut plan = Plan {
        canvas,
        names,
        cards: vec![nothing; names.count().into()],
        wiring: Wiring { involved, inboxes, has_wires, face, coordinator_face, idle, stepper },
        places: Places::with_money(nothing),
    };
    match (is_wide, has_wires) {
        (true, _) => plan.wide(),
        (false, true) => plan.narrow(),
        (false, false) => plan.rows(),
    }
    Layout {
        width: canvas.width,
        height: plan.places.money.bottom(),
        others: plan.cards.into_iter().map(Area::card).collect(),
        speakers: Some(names.count().into()),
        own: Some(Own::new(Places { wiring: Some(plan.wiring), ..plan.places })),
        ..Layout::frame(names.servers, room.form)
    }
}

/// Cuts a part of this width off the right of an area. Returns the rest and that part.
fn split(area: Area, width: f64) -> (Area, Area) {
    let part = Area { left: area.left + area.width - width, width, ..area };
    (Area { width: area.width - width - 4.0, ..area }, part)
}

impl Plan {
    fn coordinator(&self) -> NodeId {
        NodeId(self.names.servers + self.names.clients)
    }

    fn clients(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.names.servers..self.coordinator().0).map(NodeId)
    }

    fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.coordinator().0 + 1..self.names.count()).map(NodeId)
    }

    /// Adds an inbox for the messages from one node to another, or for all others.
    fn inbox(&mut self, (node, from): (NodeId, Option<NodeId>), area: Area, points: Direction) {
        let columns = if area.width > 2.0 * COLUMNS.0 - 10.0 { 2 } else { 1 };
        let slots = self.canvas.slots(area, [columns, 3], points);
        let inbox = Inbox { from, names_sender: false, ..Inbox::new(node, slots, points) };
        self.wiring.inboxes.inboxes.push(inbox);
    }

    fn button(&mut self, node: NodeId, purpose: Purpose, area: Area) {
        self.wiring.inboxes.buttons.push(Button { node, area, purpose });
    }

    /// Adds a node's two buttons side by side.
    fn buttons(&mut self, node: NodeId, line: Area) {
        let (timer, crash) = split(line, (0.4 * line.width).min(76.0));
        self.button(node, Purpose::Timer, timer);
        self.button(node, Purpose::Crash, crash);
    }

    /// Lays out a wide picture.
    fn wide(&mut self) {
        let Canvas { width, height, .. } = self.canvas;
        let left = CLIENTS + 3.0 * MARGIN;
        let area = Area::new(left, MARGIN, width - left - MARGIN, (height - 28.0).min(340.0));
        // In a low room the cards lose their last line, before the wires lose a slot.
        self.wires(area, (area.height - TOP_HEIGHT - LEAST_BAND).min(FACE + 27.0));
        let line = Area { top: area.bottom() + 3.0, height: 22.0, ..area };
        self.wiring.stepper = Some(Area { left: MARGIN, width: CLIENTS, ..line });
        let (rest, money) = split(line, 390.0);
        self.places.money = if self.idle(rest) { money } else { line };

        let (card, rows) = if self.names.clients == 1 { (44.0, 2.0) } else { (32.0, 1.0) };
        let mut top = MARGIN;
        for client in self.clients() {
            let card = Area::new(MARGIN, top, CLIENTS, card);
            let inbox = Area { top: card.bottom() + TIP, height: 23.5 * rows - SLOT_GAP, ..card };
            self.cards[client.index()] = card;
            self.inbox((client, None), inbox, Direction::Up);
            top = inbox.bottom() + 5.0;
        }
        if let (1, Some(client)) = (self.names.clients, self.clients().next()) {
            let button = Area::new(MARGIN + 20.0, top, CLIENTS - 40.0, self.canvas.button());
            self.button(client, Purpose::Verb(0), button);
            top = button.bottom() + 3.0;
        }
        let height = (line.top - top) / 2.0;
        let note = |index| Area::new(0.0, top + height * index, left - MARGIN, height);
        self.places.notes = vec![note(0.0), note(1.0)];
    }

    /// Lays out a narrow picture with one or two wires.
    fn narrow(&mut self) {
        let Canvas { width, height, .. } = self.canvas;
        let lines =
            self.names.clients + u8::from(self.wiring.involved.len() < self.names.servers.into());
        let height = height - MARGIN - LOW_ROW * f64::from(lines) - LINE;
        let area = Area::new(MARGIN, MARGIN, width - 2.0 * MARGIN, height);
        self.wires(area, FACE + self.canvas.button() + 14.0);
        let mut line = Area { top: area.bottom() + 4.0, height: 36.0, ..area };
        for client in self.clients() {
            let (rest, button) = split(line, 84.0);
            let (card, inbox) = split(rest, 160.0);
            self.cards[client.index()] = card;
            self.inbox((client, None), inbox, Direction::Left);
            self.button(client, Purpose::Verb(0), button);
            line.top += LOW_ROW;
        }
        self.last_lines(line);
    }

    /// Fills an area with the coordinator and the acceptors, the wires, and the participants.
    fn wires(&mut self, area: Area, card_height: f64) {
        let (coordinator, is_wide) = (self.coordinator(), self.canvas.is_wide);
        let bar = Area { height: TOP_HEIGHT, ..area };
        let band = area.height - TOP_HEIGHT - card_height;
        let upper = Area { top: bar.bottom() + TIP, height: band / 2.0 - TIP - 1.0, ..bar };
        let lower = Area { top: upper.bottom() + 2.0, ..upper };
        let cards = Area { top: bar.bottom() + band, height: card_height, ..bar };
        let button_height = self.canvas.button() + if is_wide { 0.0 } else { 4.0 };
        let count = u8::try_from(self.wiring.involved.len()).unwrap_or(1);
        for (index, node) in (0..).zip(self.wiring.involved.iter()) {
            let column = |row: Area| {
                let column = row.inset(-3.0, 0.0).column(index, count);
                column.inset(((column.width - COLUMNS.1) / 2.0).max(3.0), 0.0)
            };
            let (card, margin) = (column(cards), ((column(cards).width - 180.0) / 2.0).max(0.0));
            self.cards[node.index()] = card;
            self.inbox((node, None), column(lower).inset(margin, 0.0), Direction::Down);
            if self.names.acceptors == 0 {
                self.inbox(
                    (coordinator, Some(node)),
                    column(upper).inset(margin, 0.0),
                    Direction::Up,
                );
            }
            let line = card.inset(margin + 4.0, 0.0);
            let top = card.bottom() - button_height - 4.0;
            self.buttons(node, Area { top, height: button_height, ..line });
        }
        self.places.band = band;
        self.wiring.face = card_height - button_height - 5.0;

        let pitch = bar.width / 5.0;
        let (own, acceptors) = split(bar, pitch * f64::from(self.names.acceptors) - 4.0);
        self.cards[coordinator.index()] = own;
        for (index, node) in (0..).zip(self.acceptors()) {
            let column = |row: Area| Area {
                left: acceptors.left + pitch * f64::from(index),
                width: pitch - 4.0,
                ..row
            };
            let (top, height) = (bar.top + CHOICE_HEIGHT, TOP_HEIGHT - CHOICE_HEIGHT);
            self.cards[node.index()] = column(Area { top, height, ..bar });
            self.inbox((node, None), column(upper), Direction::Up);
        }
        if self.names.acceptors == 0 {
            let (face, line) = split(own.inset(6.0, (TOP_HEIGHT - button_height) / 2.0), 170.0);
            self.buttons(coordinator, line);
            self.wiring.coordinator_face = if is_wide { own.width } else { face.width };
        } else {
            self.places.choice = Some(Area { height: CHOICE_HEIGHT, ..acceptors });
            self.inbox((coordinator, None), Area { width: own.width, ..upper }, Direction::Up);
            let (face, buttons) = split(own.inset(6.0, 8.0), 96.0);
            self.stacked_buttons(coordinator, buttons);
            self.wiring.coordinator_face = face.width;
        }
    }

    /// Adds a node's two buttons one above the other.
    fn stacked_buttons(&mut self, node: NodeId, area: Area) {
        let height = self.canvas.button();
        self.button(node, Purpose::Timer, Area { height, ..area });
        self.button(node, Purpose::Crash, Area { top: area.bottom() - height, height, ..area });
    }

    /// Lays out a narrow picture with a row for each node.
    fn rows(&mut self) {
        let coordinator = self.coordinator();
        let mut row = Area::new(MARGIN, MARGIN, self.canvas.width - 2.0 * MARGIN, 0.0);
        let upper = self.clients().chain([coordinator]).chain(self.acceptors());
        for node in upper.chain(self.wiring.involved.iter()) {
            let is_client = (self.names.servers..coordinator.0).contains(&node.0);
            let pitch = match node {
                _ if is_client => LOW_ROW,
                _ if node == coordinator => ROW + 38.0,
                _ if node > coordinator => LOW_ROW + 11.0,
                _ => ROW,
            };
            row.height = pitch - 4.0;
            let (rest, buttons) = split(row, 62.0);
            let (inbox, card) = split(rest, 146.0);
            if node.0 == coordinator.0 + 1 {
                self.places.choice =
                    Some(Area { top: row.top - CHOICE_HEIGHT, height: CHOICE_HEIGHT, ..card });
            }
            let lower = |area: Area| Area { height: area.height.min(ROW - 4.0), ..area };
            self.cards[node.index()] = lower(card);
            self.inbox((node, None), inbox, Direction::Right);
            match node {
                _ if is_client => self.button(node, Purpose::Verb(0), buttons),
                _ if node > coordinator => self.button(node, Purpose::Crash, buttons),
                _ => self.stacked_buttons(node, lower(buttons)),
            }
            row.top += pitch;
        }
        (self.wiring.face, self.wiring.coordinator_face) = (ROW - 4.0, 146.0);
        self.last_lines(Area { height: 36.0, ..row });
    }

    /// Ends a narrow picture with the idle servers, if there are any, and the money.
    fn last_lines(&mut self, line: Area) {
        let top = if self.idle(line) { line.bottom() } else { line.top - 2.0 };
        self.places.money = Area { top, height: LINE, ..line };
    }

    /// Places the servers that are not involved in a line. Returns whether there are any.
    fn idle(&mut self, line: Area) -> bool {
        let (mut free, rest) = split(line, REST);
        self.wiring.inboxes.rest = rest;
        let idle = NodeSet::first(self.names.servers).minus(self.wiring.involved);
        let width = if self.canvas.is_wide { 36.0 } else { 40.0 };
        for node in idle.iter() {
            self.cards[node.index()] = Area { width, ..free };
            free = Area { left: free.left + width + 4.0, width: free.width - width - 4.0, ..free };
        }
        self.wiring.idle = (!idle.is_empty() && free.width > 95.0).then_some(free);
        !idle.is_empty()
    }
}
