//! The layout of a declared lab: servers on a ring, and the other nodes beside or below it.

use lockstep_core::lab::Names;

use crate::shared::geometry::rows::{in_a_row, rows};
use crate::shared::geometry::{Area, Form, LOWEST, Layout, Point, Room};

/// The height of a card's title.
pub(super) const TITLE: f64 = 27.0;
/// The height of a field on a card.
pub(super) const LINE: f64 = 16.0;
/// The most fields on a card. The inspector shows all.
pub(super) const MAX_FIELDS: u8 = 3;
/// The space around the cards.
const MARGIN: f64 = 4.0;
/// The least space between the upper and the lower row of a wide ring.
const ROW_GAP: f64 = 36.0;
/// The most cards in a column beside the ring.
const MAX_IN_COLUMN: u8 = 4;

/// Lays out a lab whose nodes have at most `fields` fields.
pub(super) fn layout(names: Names, fields: usize, room: Room) -> Layout {
    let lines = u8::try_from(fields).map_or(MAX_FIELDS, |fields| fields.min(MAX_FIELDS));
    let card_height = TITLE + LINE * f64::from(lines) + 5.0;
    let (size, cards) = match room.form {
        Form::Wide => side_by_side(names, card_height, room),
        Form::Narrow => above_each_other(names, card_height, room),
    };
    Layout {
        width: size.0,
        height: size.1,
        // The store's clients draw their own cards, in this width.
        card_width: cards[0].width,
        others: cards.into_iter().map(Area::card).collect(),
        speakers: Some(names.count().into()),
        ..Layout::frame(names.servers, room.form)
    }
}

fn side_by_side(names: Names, card_height: f64, room: Room) -> ((f64, f64), Vec<Area>) {
    let (columns, others) = (f64::from(in_a_row(names.servers)), names.count() - names.servers);
    let in_column = others.min(MAX_IN_COLUMN);
    let (card_width, gap) = if names.servers > 6 { (132.0, 10.0) } else { (150.0, 40.0) };
    let beside = f64::from(others.div_ceil(MAX_IN_COLUMN)) * (card_width + gap);
    let least_width = (columns * (card_width + gap) - gap + beside + 2.0 * MARGIN).max(480.0);
    let least_height = LOWEST.max(f64::from(in_column) * (card_height + MARGIN) + MARGIN);
    let (width, height) = room.filled(least_width, least_height);
    // Part of any spare width keeps the other nodes apart from the ring.
    let beside = if others > 0 { beside + (width - least_width) / 3.0 } else { 0.0 };
    let ring_width = (width - beside - 2.0 * MARGIN).min(columns * 300.0);
    let left = (width - beside - ring_width) / 2.0;
    // Each card is placed with space above and below it, so that the two rows never touch.
    let ring = Area::new(left, MARGIN - ROW_GAP / 2.0, ring_width, height - 2.0 * MARGIN + ROW_GAP);
    let servers = rows(names.servers, ring, (card_width, card_height + ROW_GAP));
    let card = (card_width, card_height);
    let other = |index: u8| {
        let y = height * (f64::from(index % in_column) + 0.5) / f64::from(in_column);
        let inset = f64::from(index / in_column) * (card_width + gap) + card_width / 2.0;
        Point::new(width - left - inset, y)
    };
    let middles = servers.into_iter().chain((0..others).map(other));
    ((width, height), middles.map(|middle| Area::around(middle, card)).collect())
}

/// Places the servers clockwise in two columns, with an odd one on top, and the other nodes below.
fn above_each_other(names: Names, card_height: f64, room: Room) -> ((f64, f64), Vec<Area>) {
    let ((width, height), card) = (room.upright(), (134.0, card_height));
    let (on_top, in_column) = (names.servers % 2, names.servers / 2);
    let others = names.count() - names.servers;
    let lines = f64::from(on_top + in_column + others.div_ceil(2));
    let gap = 22.0;
    let height = (lines * (card_height + gap) - gap + 2.0 * MARGIN).max(height);
    let pitch = (height - 2.0 * MARGIN - card_height) / (lines - 1.0).max(1.0);
    let (left, right) = (MARGIN + card.0 / 2.0, width - MARGIN - card.0 / 2.0);
    let server = |index: u8| match index.checked_sub(on_top) {
        None => (width / 2.0, 0),
        Some(index) if index < in_column => (right, on_top + index),
        Some(index) => (left, on_top + 2 * in_column - 1 - index),
    };
    // Without a server on top, n1 takes the upper left place, where reading starts.
    let server = |index: u8| server((index + names.servers - 1 + on_top) % names.servers);
    let other = |index: u8| {
        let is_alone = index + 1 == others && others % 2 == 1;
        let x = if is_alone { width / 2.0 } else { [left, right][usize::from(index % 2)] };
        (x, on_top + in_column + index / 2)
    };
    let places = (0..names.servers).map(server).chain((0..others).map(other));
    let middle = |(x, line)| Point::new(x, MARGIN + card_height / 2.0 + pitch * f64::from(line));
    ((width, height), places.map(|place| Area::around(middle(place), card)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::area::assert_apart;

    #[test]
    fn on_a_phone_the_first_server_comes_first_in_reading_order() {
        for servers in 2..=9 {
            let (_, cards) =
                above_each_other(Names { servers, ..Names::default() }, TITLE, Room::default());
            let place = |card: &Area| (card.top, card.left);
            assert!(cards[1..].iter().all(|card| place(&cards[0]) < place(card)), "{servers}");
        }
    }

    #[test]
    fn no_two_cards_overlap_and_none_leaves_the_stage() {
        for (servers, others) in (1..=9).flat_map(|one| (0..=8_u8).map(move |other| (one, other))) {
            for (room, fields) in Room::samples().flat_map(|room| [(room, 0), (room, 9)]) {
                let (clients, coordinator) = (others.min(4), others > 4);
                let acceptors = others - clients - u8::from(coordinator);
                let names = Names { servers, clients, coordinator, acceptors, ..Names::default() };
                let layout = layout(names, fields, room);
                let what = format!("{servers} {others} {fields} {room:?}");
                assert_eq!(layout.drawn().len(), usize::from(servers + others), "{what}");
                assert_apart(&layout.drawn(), (layout.width, layout.height), &what);
            }
        }
    }
}
