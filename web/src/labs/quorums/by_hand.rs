//! The layout for the manual mode. Messages wait above their server, or beside their client.
//!
//! A slot is wider than a server's usual column. Many servers therefore take the whole width, and
//! the texts stand above their rows.

use lockstep_core::lab::Names;
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::canvas::{Canvas, SLOT_GAP, TIP};
use crate::labs::declared::shapes::SMALL;
use crate::labs::quorums::geometry::Grid;
use crate::shared::geometry::inbox::{Button, Direction, Inbox, Inboxes, Purpose};
use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::geometry::{Area, Form, Layout, Room};
use crate::shared::table::Own;
use crate::shared::words::{Language, tr};

/// The most servers whose slots fit a narrow picture.
const MAX_NARROW_SERVERS: u8 = 3;
/// The least width of a server's column.
const COLUMN: f64 = 112.0;
/// The widths of the texts to the left and to the right of the rows.
const SIDES: (f64, f64) = (150.0, 240.0);
/// The width of a stepper with its letter, in a wide picture.
const STEPPER: f64 = 88.0;

/// The parts of the picture.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Parts {
    pub(super) grid: Grid,
    /// Whether the texts stand beside the rows.
    pub(super) has_sides: bool,
    /// The place of the steppers of N, R and W.
    quorums: Area,
    /// The place of the number of servers. A narrow picture has none, and letters above the rest.
    servers: Option<Area>,
    pub(super) inboxes: Inboxes,
}

impl Parts {
    /// Returns the parts of a layout for the manual mode.
    pub(super) fn of(layout: &Layout) -> Option<&Self> {
        layout.own.as_ref()?.get()
    }

    /// Lists the steppers.
    pub(super) fn steppers(&self, language: Language) -> Vec<Stepper> {
        let servers =
            |area| Stepper::beside(Counted::Servers, tr!(language, "Servers"), area, SMALL);
        let quorum = |(index, (name, letter))| {
            let place = if self.servers.is_some() { Stepper::beside } else { Stepper::below };
            place(Counted::Named(name), letter, self.quorums.column(index, 3), SMALL)
        };
        let quorums = (0..).zip([("replicas", "N"), ("read_replies", "R"), ("write_acks", "W")]);
        self.servers.map(servers).into_iter().chain(quorums.map(quorum)).collect()
    }
}

/// Lays the picture out. Returns `None` if a narrow one has too many servers.
pub(super) fn layout(names: Names, room: Room) -> Option<Layout> {
    let (count, is_wide) = (f64::from(names.servers), room.form == Form::Wide);
    if !is_wide && names.servers > MAX_NARROW_SERVERS {
        return None;
    }
    let client_lines = names.clients.div_ceil(2);
    let least_height = if is_wide { 0.0 } else { 430.0 + 40.0 * f64::from(client_lines) };
    let canvas = Canvas::new(room, (COLUMN * count, least_height));
    let line = Area::new(1.0, 1.0, canvas.width - 2.0, canvas.button());
    let (quorums, counter, clients) = if is_wide {
        let quorums = Area { left: line.width - 3.0 * STEPPER, width: 3.0 * STEPPER, ..line };
        let counter = Area { left: quorums.left - STEPPER - 32.0, width: STEPPER + 32.0, ..line };
        (quorums, Some(counter), Area { width: counter.left - 1.0, ..line })
    } else {
        let quorums = Area { height: line.height + 16.5, ..line };
        (quorums, None, Area { top: quorums.bottom() + 4.0, ..line })
    };

    let between = canvas.width - SIDES.0 - SIDES.1;
    let has_sides = is_wide && between >= (COLUMN + 15.0) * count;
    let (left, width) = if has_sides { (SIDES.0, between) } else { (line.left, line.width) };
    let top = clients.top + (clients.height + 4.0) * f64::from(client_lines) + 2.0;
    // A second line of clients takes the room of a slot, and so do captions in a low picture.
    let is_crowded = client_lines > 1 || !has_sides && canvas.height < 305.0;
    let lines: u8 = if is_wide && is_crowded { 2 } else { 3 };
    let height = f64::from(lines) * (canvas.button() + SLOT_GAP) - SLOT_GAP;
    let slots = Area::new(left, top, width, height);
    let servers = Area { top: slots.bottom() + TIP, height: 60.0, ..slots };
    let rows = Area {
        top: servers.bottom() + 4.0,
        height: canvas.height - servers.bottom() - 6.0,
        ..slots
    };

    // Every node has an inbox, so nothing needs this place.
    let rest = Area::new(line.width - 40.0, rows.bottom() - line.height, 40.0, line.height);
    let mut inboxes = Inboxes { text_size: SMALL, inboxes: Vec::new(), buttons: Vec::new(), rest };
    let mut cards = Vec::new();
    for node in (0..names.servers).map(NodeId) {
        let [slots, card] = [slots, servers].map(|row| row.column(node.0, names.servers));
        let slots = slots.inset(((slots.width - 170.0) / 2.0).max(2.0), 0.0);
        inboxes.inboxes.push(Inbox::new(
            node,
            canvas.slots(slots, [1, 3], Direction::Down),
            Direction::Down,
        ));
        // On a phone a timer takes a free slot.
        let margin =
            if is_wide { ((card.width - 130.0) / 2.0).max(line.height + 4.0) } else { 4.0 };
        let card = card.inset(margin, 0.0);
        let area = Area::new(card.left + card.width + 2.0, card.top, line.height, line.height);
        inboxes.buttons.extend(is_wide.then_some(Button { node, area, purpose: Purpose::Timer }));
        cards.push(card);
    }
    cards.extend(place_clients(names, clients, &mut inboxes));
    let grid = Grid { servers, rows, columns: names.servers };
    Some(Layout {
        width: canvas.width,
        height: canvas.height,
        others: cards.into_iter().map(Area::card).collect(),
        speakers: Some(names.servers.into()),
        has_own_clients: true,
        own: Some(Own::new(Parts { grid, has_sides, quorums, servers: counter, inboxes })),
        ..Layout::frame(names.servers, room.form)
    })
}

/// Places each client with its slot and its timer, from the first `line` downwards. Returns their
/// cards.
fn place_clients(names: Names, line: Area, all: &mut Inboxes) -> Vec<Area> {
    let per_line = names.clients.min(2);
    let pitch = (line.width / f64::from(per_line)).min(222.0);
    let place = |index: u8| {
        let node = NodeId(names.servers + index);
        let left = line.left + pitch * f64::from(index % per_line);
        let top = line.top + (line.height + 4.0) * f64::from(index / per_line);
        let card = Area::new(left, top, 38.0, line.height);
        let mut slot =
            Area { left: left + card.width + 2.0, width: pitch - card.width - 7.0, ..card };
        // Without a button, the timer shares the slot.
        if slot.width > 125.0 {
            let area = Area { left: slot.left, width: line.height, ..slot };
            all.buttons.push(Button { node, area, purpose: Purpose::Timer });
            slot = Area {
                left: slot.left + area.width + 2.0,
                width: slot.width - area.width - 2.0,
                ..slot
            };
        }
        all.inboxes
            .push(Inbox { names_sender: false, ..Inbox::new(node, vec![slot], Direction::Left) });
        card
    };
    (0..names.clients).map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::declared::canvas::checks::{PHONE, PROJECTOR, rooms, scale, targets};
    use crate::shared::geometry::area::assert_apart;

    #[test]
    fn nothing_overlaps_and_five_servers_have_large_text_on_a_projector() {
        for (servers, clients) in (3..=7).flat_map(|one| (1..=4).map(move |other| (one, other))) {
            for room in rooms() {
                let what = format!("{servers} + {clients}, {room:?}");
                let Some(layout) = layout(Names { servers, clients, ..Names::default() }, room)
                else {
                    assert!(room.form == Form::Narrow && servers > 3, "{what}");
                    continue;
                };
                let parts = Parts::of(&layout).expect("it has parts");
                let mut areas =
                    [layout.drawn(), targets(&parts.inboxes), vec![parts.grid.rows]].concat();
                let steppers = parts.steppers(Language::ENGLISH);
                areas.extend(steppers.iter().flat_map(|it| [it.pill, it.label_area]));
                assert_apart(&areas, (layout.width, layout.height), &what);
                assert!(room != PROJECTOR || servers > 5 || scale(&layout, room) >= 1.5, "{what}");
                assert!(room != PHONE || clients > 2 || scale(&layout, room) >= 1.0, "{what}");
            }
        }
    }
}
