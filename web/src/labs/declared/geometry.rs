//! The layout of a declared lab: servers on a ring, and clients beside or below it.

use lockstep_core::lab::{Lab, Names};

use crate::geometry::rows::{in_a_row, rows};
use crate::geometry::{Area, Form, LOWEST, LOWEST_NARROW, Layout, Point, Room};

/// The height of a card's title.
pub(super) const TITLE: f64 = 27.0;
/// The height of a field on a card.
pub(super) const LINE: f64 = 16.0;
/// The most fields on a card. The inspector shows all.
pub(super) const MAX_FIELDS: u8 = 3;
/// The space around the cards.
const MARGIN: f64 = 4.0;

/// Lays out a lab whose nodes have at most `fields` fields.
pub(super) fn layout(lab: Lab, names: Names, fields: usize, room: Room) -> Layout {
    let lines = u8::try_from(fields).map_or(MAX_FIELDS, |fields| fields.min(MAX_FIELDS));
    let card_height = TITLE + LINE * f64::from(lines) + 5.0;
    let (size, cards) = match room.form {
        Form::Wide => side_by_side(names, card_height, room),
        Form::Narrow => above_each_other(names, card_height),
    };
    Layout {
        width: size.0,
        height: size.1,
        others: cards.into_iter().map(Area::card).collect(),
        speakers: Some(names.servers.into()),
        lab,
        ..Layout::frame(names.servers, room.form)
    }
}

fn side_by_side(names: Names, card_height: f64, room: Room) -> ((f64, f64), Vec<Area>) {
    let (columns, clients) = (f64::from(in_a_row(names.servers)), f64::from(names.clients));
    let (card_width, gap) = if names.servers > 6 { (132.0, 10.0) } else { (150.0, 40.0) };
    let beside = if names.clients > 0 { card_width + gap } else { 0.0 };
    let least_width = (columns * (card_width + gap) - gap + beside + 2.0 * MARGIN).max(480.0);
    let least_height = LOWEST.max(clients * (card_height + MARGIN) + MARGIN);
    let (width, height) = room.filled(least_width, least_height);
    // Part of any spare width keeps the clients apart from the ring.
    let beside = if names.clients > 0 { beside + (width - least_width) / 3.0 } else { 0.0 };
    let ring_width = (width - beside - 2.0 * MARGIN).min(columns * 300.0);
    let left = (width - beside - ring_width) / 2.0;
    let ring = Area::new(left, MARGIN, ring_width, height - 2.0 * MARGIN);
    let card = (card_width, card_height);
    let client = |index: u8| {
        let y = height * (f64::from(index) + 0.5) / clients;
        Point::new(width - left - card_width / 2.0, y)
    };
    let middles = rows(names.servers, ring, card).into_iter().chain((0..names.clients).map(client));
    ((width, height), middles.map(|middle| Area::around(middle, card)).collect())
}

fn above_each_other(names: Names, card_height: f64) -> ((f64, f64), Vec<Area>) {
    let (width, card) = (Layout::frame(names.servers, Form::Narrow).width, (140.0, card_height));
    let gap = if names.servers > 6 { 14.0 } else { 50.0 };
    let (pitch, lines) = (card_height + gap, f64::from(in_a_row(names.servers)));
    let below = f64::from(names.clients.div_ceil(2)) * pitch;
    let height = (lines * pitch - gap + below + 2.0 * MARGIN).max(LOWEST_NARROW);
    // The ring of a wide room, with its axes swapped.
    let ring = Area::new(MARGIN, MARGIN, height - below - 2.0 * MARGIN, width - 2.0 * MARGIN);
    let servers = rows(names.servers, ring, (card.1, card.0)).into_iter();
    let client = |index: u8| {
        let in_row = (names.clients - index / 2 * 2).min(2);
        let x = width * (f64::from(index % 2) + 0.5) / f64::from(in_row);
        let bottom = height - MARGIN - below + f64::from(index / 2 + 1) * pitch;
        Point::new(x, bottom - card_height / 2.0)
    };
    let middles = servers.map(|it| Point::new(it.y, it.x)).chain((0..names.clients).map(client));
    ((width, height), middles.map(|middle| Area::around(middle, card)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::area::assert_apart;

    #[test]
    fn no_two_cards_overlap_and_none_leaves_the_stage() {
        for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |other| (one, other))) {
            for (room, fields) in Room::samples().flat_map(|room| [(room, 0), (room, 9)]) {
                let names = Names { servers, clients, ..Names::default() };
                let layout = layout(Lab::Example, names, fields, room);
                let what = format!("{servers} {clients} {fields} {room:?}");
                assert_eq!(layout.drawn().len(), usize::from(servers + clients), "{what}");
                assert_apart(&layout.drawn(), (layout.width, layout.height), &what);
            }
        }
    }
}
