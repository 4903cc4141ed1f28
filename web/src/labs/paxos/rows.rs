//! The layout for the manual mode. Each node is a row: its waiting messages, the node with its
//! button, and then its part in each ballot, or its log.

use lockstep_core::lab::Names;
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::canvas::{Canvas, SLOT_GAP};
use crate::labs::declared::shapes::SMALL;
use crate::labs::paxos::geometry::Table;
use crate::shared::geometry::inbox::{Button, Direction, Inbox, Inboxes, Purpose};
use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::geometry::{Area, Form, Layout, Point, Room};
use crate::shared::table::Own;
use crate::shared::words::{Language, tr};

/// The height of a row with one line of slots, in a wide picture.
const LOW_ROW: f64 = 25.0;
/// The least height of a row whose button stands below its node.
const STACKED_ROW: f64 = 68.0;
/// The least height of such a row in a low room.
const LOW_STACKED_ROW: f64 = 56.0;
/// The width of the lines from the messages to their node.
const WIRES: f64 = 16.0;
/// The width of the column that shows who has learned the value.
const LEARNERS: f64 = 56.0;

/// The measures of a wide or a narrow picture.
struct Measures {
    /// The heights of the lines above and below the rows.
    head: f64,
    foot: f64,
    /// The least and the greatest height of a server's row.
    rows: (f64, f64),
    /// The widths of a node and of its button.
    node: f64,
    button: f64,
    /// The least width of a ballot's column, or of a log's slot.
    column: f64,
}

const WIDE: Measures = Measures {
    head: 33.0,
    foot: 32.0,
    rows: (LOW_ROW, 104.0),
    node: 64.0,
    button: 90.0,
    column: 70.0,
};
const NARROW: Measures = Measures {
    head: 37.0,
    foot: 53.0,
    rows: (76.0, 138.0),
    node: 62.0,
    button: 62.0,
    column: 42.0,
};
/// A low card has its state beside its name.
const LOW: Measures = Measures { node: 84.0, button: 84.0, ..NARROW };
const LOG: Measures = Measures { foot: 0.0, node: 96.0, column: 62.0, ..WIDE };

/// The parts of the picture.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Rows {
    /// The line above the rows, as wide as the picture.
    pub(super) head: Area,
    /// The servers' rows, as wide as the picture.
    pub(super) body: Area,
    /// The line below them.
    pub(super) foot: Area,
    /// The columns of the ballots, or the logs.
    pub(super) table: Table,
    /// The column that shows who has learned the value, if there is room for it.
    pub(super) learners: Option<Area>,
    pub(super) inboxes: Inboxes,
}

impl Rows {
    /// Returns the parts of a layout for the manual mode.
    pub(super) fn of(layout: &Layout) -> Option<&Self> {
        layout.own.as_ref()?.get()
    }

    /// Returns a server's row.
    pub(super) fn row(&self, server: u8) -> Area {
        let height = self.body.height / f64::from(self.table.servers);
        Area { top: self.body.top + height * f64::from(server), height, ..self.body }
    }

    /// Places the number of servers above the nodes, and the quorums below them.
    pub(super) fn steppers(&self, language: Language, layout: &Layout) -> [Stepper; 3] {
        let is_wide = layout.form == Form::Wide;
        // The logs have their captions above and below the nodes.
        let has_log = layout.bodies() > self.table.servers.into();
        let width = if has_log { layout.card(0).left } else { self.table.rows.left } - 6.0;
        let line =
            |area: Area, height: f64| Area::new(0.0, area.centre().y - height / 2.0, width, height);
        let quorum = |column, name, label| {
            let counted = Counted::Named(name);
            if is_wide {
                Stepper::beside(counted, label, line(self.foot, 22.0).column(column, 2), SMALL)
            } else {
                Stepper::below(counted, label, line(self.foot, 52.5).column(column, 2), SMALL)
            }
        };
        let servers = line(self.head, if is_wide { 23.0 } else { 36.0 });
        [
            Stepper::beside(Counted::Servers, tr!(language, "Servers"), servers, SMALL),
            quorum(0, "phase1_quorum", tr!(language, "Promises needed")),
            quorum(1, "phase2_quorum", tr!(language, "Votes needed")),
        ]
    }
}

/// Lays out the rows. With a log, the chosen values and the clients follow the servers.
pub(super) fn layout(names: Names, room: Room) -> Layout {
    let (has_log, is_wide) = (names.clients > 0, room.form == Form::Wide);
    let measures = match (has_log, is_wide) {
        (true, _) => &LOG,
        (_, true) => &WIDE,
        _ => &NARROW,
    };
    let lines = f64::from(names.servers + u8::from(has_log));
    let fixed = measures.head + measures.foot + LOW_ROW * f64::from(names.clients);
    let canvas = Canvas::low(room, fixed + LOW_STACKED_ROW * lines)
        .unwrap_or_else(|| Canvas::new(room, (0.0, fixed + measures.rows.0 * lines)));
    let measures = if canvas.is_low { &LOW } else { measures };
    let pitch = ((canvas.height - fixed) / lines).min(measures.rows.1);
    let head = Area::new(0.0, 0.0, canvas.width, measures.head);
    let body = Area { top: head.bottom(), height: pitch * f64::from(names.servers), ..head };
    let foot =
        Area { top: body.bottom(), height: if has_log { pitch } else { measures.foot }, ..head };

    let state_width = canvas.width
        * if has_log {
            0.32
        } else if is_wide {
            0.42
        } else {
            0.35
        };
    let state = Area { left: canvas.width - state_width, width: state_width, ..body };
    let learners = Area { left: canvas.width - LEARNERS, width: LEARNERS, ..body };
    let learners = (is_wide && !has_log).then_some(learners);
    let width = state.width - learners.map_or(0.0, |it| it.width);
    let slots = (1..=12).rfind(|it| f64::from(*it) * measures.column <= width).unwrap_or(1);
    let height = pitch * lines;
    let table = Table { rows: Area { width, height, ..state }, slots, servers: names.servers };

    let is_stacked = !has_log && (canvas.is_low || pitch >= STACKED_ROW);
    let place = |node: u8| {
        let (top, height) = match node.checked_sub(names.servers) {
            Some(client) => (foot.bottom() + LOW_ROW * f64::from(client), LOW_ROW),
            None => (body.top + pitch * f64::from(node), pitch),
        };
        let row = Area::new(1.0, top, state.left - 5.0, height);
        places(canvas, measures, NodeId(node), row, is_stacked)
    };
    let (mut cards, mut inboxes, mut buttons) = (Vec::new(), Vec::new(), Vec::new());
    for (card, inbox, area) in (0..names.count()).map(place) {
        let node = inbox.node;
        buttons.push(Button { node, area, purpose: Purpose::Timer });
        // A server of a log has a request only through a client.
        if !has_log || node.0 >= names.servers {
            buttons.push(Button { node, area, purpose: Purpose::Verb(0) });
        }
        cards.push(card.card());
        inboxes.push(inbox);
    }
    let rest = Area::new(1.0, 0.0, 44.0, canvas.button());
    let inboxes = Inboxes { text_size: SMALL, inboxes, buttons, rest };
    Layout {
        width: canvas.width,
        height: fixed + pitch * lines,
        others: cards,
        speakers: Some(names.servers.into()),
        has_own_clients: true,
        own: Some(Own::new(Rows { head, body, foot, table, learners, inboxes })),
        ..Layout::frame(names.servers, room.form)
    }
}

/// Divides the left part of a row into the node's card, its inbox and its button.
fn places(
    canvas: Canvas,
    measures: &Measures,
    node: NodeId,
    row: Area,
    is_stacked: bool,
) -> (Area, Inbox, Area) {
    let row = row.inset(0.0, if canvas.is_wide { 1.9 } else { SLOT_GAP / 2.0 });
    let (right, button_height) = (row.left + row.width, canvas.button().min(row.height));
    let button = |y| {
        Area::around(Point::new(right - measures.button / 2.0, y), (measures.button, button_height))
    };
    let (card, button) = if is_stacked {
        let height = (row.height - button_height - SLOT_GAP).min(measures.node - 8.0);
        let top = row.centre().y - (height + SLOT_GAP + button_height) / 2.0;
        let button = button(top + height + SLOT_GAP + button_height / 2.0);
        (Area::new(button.middle() - measures.node / 2.0, top, measures.node, height), button)
    } else {
        let button = button(row.centre().y);
        let middle = Point::new(button.left - 4.0 - measures.node / 2.0, row.centre().y);
        (Area::around(middle, (measures.node, row.height.min(48.0))), button)
    };
    let end = (card.left - if canvas.is_wide { WIRES } else { 3.0 }).min(button.left - 3.0);
    let grid = [if canvas.is_wide { 2 } else { 1 }, 3];
    let slots = canvas.slots(Area { width: end - row.left, ..row }, grid, Direction::Right);
    let wire_to = canvas.is_wide.then(|| Point::new(card.left - 1.0, card.centre().y));
    (card, Inbox { wire_to, ..Inbox::new(node, slots, Direction::Right) }, button)
}
