//! Draws Multi-Paxos: each server's log, slot under slot, and the chosen values below them.

use lockstep_core::labs::paxos::picture::{Cell, Log, SlotColumn};
use lockstep_core::labs::paxos::protocol::{Command, Slot};

use crate::labs::declared::shapes::{centred, plate, two_lines};
use crate::labs::paxos::cells::value_box;
use crate::labs::paxos::geometry::{SLOT_NUMBERS, Table};
use crate::player::stage::server::short_operation;
use crate::shared::geometry::{Area, Layout};
use crate::shared::picture::{Font, Item, group, list, rect};
use crate::shared::words::number::real;
use crate::shared::words::{Language, tr};

/// Draws everything but the servers and the clients.
pub(super) fn draw(language: Language, layout: &Layout, table: Table, log: &Log) -> Item {
    let Table { rows, slots, servers } = table;
    let shown = &log.slots[log.slots.len().saturating_sub(slots.into())..];
    let first = shown.first().map_or(1, |column| column.slot);
    let card = layout.card(0);
    let pitch = rows.height / real(u64::from(servers) + 1);
    let line = |index: u8| Area { top: card.top + pitch * f64::from(index), ..card };
    let header = Area { top: card.top - SLOT_NUMBERS, height: SLOT_NUMBERS, ..card };
    let column = |index: u8| {
        let Area { left, width, .. } = rows.column(index, slots).inset(2.0, 0.0);
        let place = |line: Area| Area { left, width, ..line };
        let (column, later) = shown.get(index.into()..).and_then(<[_]>::split_first).unzip();
        let of_server = |server: u8| {
            let cell = |column: &SlotColumn| holds(&column.cells[usize::from(server)]);
            let area = place(line(server));
            match column.filter(|column| cell(column)) {
                Some(column) => entry(area, column, &column.cells[usize::from(server)]),
                None => vacant(language, area, later.is_some_and(|later| later.iter().any(cell))),
            }
        };
        let is_gap = later.is_some_and(|later| later.iter().any(|it| !it.chosen.is_empty()));
        let (slot, last) = ((first + Slot::from(index)).to_string(), place(line(servers)));
        let chosen = column.and_then(|column| chosen(last, column));
        list([
            centred("quiet", place(header), Font::PLAIN, &slot),
            list((0..servers).map(of_server)),
            chosen.unwrap_or_else(|| vacant(language, last, is_gap)),
        ])
        .with("data-slot", slot)
    };
    let rule = Area::new(card.left, rows.bottom() - pitch, rows.right() - card.left, 1.0);
    list([
        centred("quiet", header, Font::PLAIN, tr!(language, "slot")),
        rect("rule", rule, 0.0),
        centred("good", line(servers), Font::BOLD.sized(15.0), tr!(language, "Chosen")),
        list((0..slots).map(column)),
    ])
}

/// Tells whether a server has anything in a slot.
const fn holds(cell: &Cell) -> bool {
    cell.vote.is_some() || cell.learned.is_some()
}

/// Formats a command in a few letters.
pub(super) fn short(command: &Command) -> String {
    match command {
        Command::Request(request) => short_operation(&request.operation),
        _ => command.to_string(),
    }
}

/// Draws a server's learned value, or else its vote, with the ballot of that vote.
fn entry(area: Area, column: &SlotColumn, cell: &Cell) -> Item {
    let voted = cell.vote.as_ref().map(|vote| &vote.value);
    let Some(value) = cell.learned.as_ref().or(voted) else { return Item::default() };
    let is_chosen = column.chosen.contains(value);
    let vote = cell.vote.as_ref().filter(|vote| vote.value == *value);
    let ballot = vote.map(|vote| vote.ballot.to_string()).unwrap_or_default();
    let (class, below) = match (&cell.learned, is_chosen) {
        (Some(_), true) => ("learned", format!("✓ {ballot}")),
        (Some(_), false) => ("learned", format!("✗ {ballot}")),
        (None, true) => ("chosen", ballot),
        (None, false) => ("vote", ballot),
    };
    let wrong = (cell.learned.is_some() && !is_chosen).then_some("wrong");
    value_box(class, area, two_lines(area, &short(value), ("", &below))).class(wrong)
}

/// Draws the value that is chosen in a slot, if there is one.
fn chosen(area: Area, column: &SlotColumn) -> Option<Item> {
    let (first, others) = column.chosen.split_first()?;
    let second = others.first().map(short);
    let values = two_lines(area, &short(first), ("", second.as_deref().unwrap_or_default()));
    Some(value_box("chosen", area, values).class(second.map(|_| "wrong")))
}

/// Draws an empty slot. It is a gap if a later slot is filled.
fn vacant(language: Language, area: Area, is_gap: bool) -> Item {
    if is_gap {
        plate("gap", area, 5.0, centred("quiet", area, Font::PLAIN, tr!(language, "gap")))
    } else {
        group("empty", [rect("cell", area, 5.0)])
    }
}
