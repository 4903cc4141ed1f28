//! The layout: the participants in a row, and all other nodes in a row above them.
//!
//! Messages fly in the band between the two rows. Those within a row take an arc through it.
//! On a phone, more than three participants stand in two columns, with an aisle for the messages.

use lockstep_core::lab::Names;
use lockstep_core::scenario::show::Element;

use crate::labs::commit::by_hand::{Wiring, wiring};
use crate::shared::geometry::lane::shifted;
use crate::shared::geometry::{Area, Form, LANE_GAP, LANE_OFFSET, Lane, Layout, Point, Room};
use crate::shared::table::Own;

/// The least height of a participant's card. Its lines are placed for this height, and spread in a
/// higher one.
pub(super) const CARD_HEIGHT: f64 = 102.0;
/// The height that a card without its records saves.
const RECORDS_HEIGHT: f64 = 24.0;
/// The height of the row of refused transactions below a participant.
pub(super) const REFUSED_HEIGHT: f64 = 23.0;
/// The least width of a card that has its long texts.
pub(super) const WIDE_CARD: f64 = 224.0;
const LEAST_CARD_WIDTH: f64 = 116.0;
pub(super) const TOP_HEIGHT: f64 = 65.0;
/// The height of the line with the money, and of the one above the acceptors.
pub(super) const LINE: f64 = 16.0;
pub(super) const CHOICE_HEIGHT: f64 = 18.0;
/// The least width of an explanation.
const LEAST_NOTE_WIDTH: f64 = 150.0;
/// The space around the drawing, which a partition's fence needs.
pub(super) const MARGIN: f64 = 3.0;
/// The height of the lowest wide drawing, and of one that has room to spare.
const LOWEST: f64 = 260.0;
const AMPLE: f64 = 300.0;
/// The least height of a room, in pixels, in which the ample drawing has large text.
const HIGH_ROOM_PX: u32 = 380;
/// The most participants in a row on a phone.
const MAX_IN_NARROW_ROW: u8 = 3;

/// The places of everything that is not a node.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Places {
    /// The height of the band between the rows.
    pub(super) band: f64,
    /// Whether the participants stand in two columns.
    pub(super) has_aisle: bool,
    /// The areas for explanations.
    pub(super) notes: Vec<Area>,
    /// Both areas placed right of the coordinator, clear of a partition on its left. Empty if there
    /// is no room.
    pub(super) notes_aside: Vec<Area>,
    /// The line above the acceptors, if there are any.
    pub(super) choice: Option<Area>,
    /// The line for the money.
    pub(super) money: Area,
    /// The parts of the manual mode, in a layout for it.
    pub(super) wiring: Option<Wiring>,
}

impl Places {
    /// Creates places with nothing but a line for the money.
    pub(super) const fn with_money(money: Area) -> Self {
        Self {
            band: 0.0,
            has_aisle: false,
            notes: Vec::new(),
            notes_aside: Vec::new(),
            choice: None,
            money,
            wiring: None,
        }
    }
}

/// Returns the places of a layout of this lab.
pub(super) fn places(layout: &Layout) -> Option<&Places> {
    layout.own.as_ref()?.get()
}

/// Lays out the nodes for a room.
pub(super) fn layout(names: Names, room: Room) -> Layout {
    let frame = Layout::frame(names.servers, room.form);
    let is_wide = room.form == Form::Wide;
    let has_aisle = !is_wide && names.servers > MAX_IN_NARROW_ROW;
    // A phone's acceptors need a second line for their ballots, and have one wide explanation.
    let (top_height, note_count, note_height) = match names.acceptors {
        1.. if !is_wide => (TOP_HEIGHT + 14.0, 1, 36.0),
        _ => (TOP_HEIGHT, 2, 50.0),
    };
    let (width, card_height, band) = if is_wide {
        let is_low = room.size_px.is_some_and(|[_, height]| height < HIGH_ROOM_PX);
        let (least_height, card_height) =
            if is_low { (LOWEST, CARD_HEIGHT) } else { (AMPLE, 114.0) };
        let least_width = (f64::from(names.servers) * (LEAST_CARD_WIDTH + 8.0)).max(540.0);
        let (width, height) = room.filled_by_few(least_width, least_height);
        let band = height - MARGIN - TOP_HEIGHT - card_height - REFUSED_HEIGHT - LINE;
        (width, card_height, band.min(130.0))
    } else if has_aisle {
        (room.upright().0, CARD_HEIGHT, 72.0)
    } else {
        let (width, height) = room.upright();
        let free = height - MARGIN - top_height - REFUSED_HEIGHT - LINE - 2.0 - note_height;
        let card_height = (0.55 * free).clamp(CARD_HEIGHT, 140.0).round();
        (width, card_height, free - card_height)
    };
    let saved = if room.without.contains(Element::Records) { RECORDS_HEIGHT } else { 0.0 };
    let (card_height, band) = (card_height - saved, band + saved);
    let top = Area::new(MARGIN, MARGIN, width - 2.0 * MARGIN, top_height);
    let first_row = Area { top: top.bottom() + band, height: card_height, ..top };
    let place = if has_aisle { in_two_columns } else { in_a_row };
    let mut cards = place(names.servers, first_row);
    let end = cards.last().map_or(0.0, |card| card.bottom()) + REFUSED_HEIGHT;
    let money = Area { top: end, height: LINE, ..top };
    let (upper, choice) = upper_row(names, top, is_wide);
    let notes = if is_wide {
        beside_coordinator(names, top, &upper)
    } else {
        let row = Area { top: money.bottom() + 2.0, height: note_height, ..top };
        (0..note_count).map(|index| row.column(index, note_count)).collect()
    };
    let left = upper.iter().map(|card| card.left + card.width).fold(0.0, f64::max) + 6.0;
    let aside = [0, 1].map(|index| Area { left, width: width - left, ..top }.column(index, 2));
    let notes_aside = aside.into_iter().filter(|area| area.width >= LEAST_NOTE_WIDTH).collect();
    cards.extend(upper);
    Layout {
        width,
        height: notes.iter().map(|note| note.bottom()).fold(money.bottom(), f64::max),
        others: cards.into_iter().map(Area::card).collect(),
        speakers: Some(names.count().into()),
        own: Some(Own::new(Places {
            band,
            has_aisle,
            notes,
            notes_aside,
            choice,
            money,
            wiring: None,
        })),
        ..frame
    }
}

/// Places the participants in a centred row.
fn in_a_row(count: u8, row: Area) -> Vec<Area> {
    let columns = f64::from(count);
    let gap = (row.width / columns - WIDE_CARD - 12.0).clamp(6.0, 40.0);
    let width = ((row.width + gap) / columns - gap).min(260.0);
    let card = |index: u8| {
        let left = row.middle() + (f64::from(index) - columns / 2.0) * (width + gap) + gap / 2.0;
        Area { left, width, ..row }
    };
    (0..count).map(card).collect()
}

/// Places the participants on both sides of an aisle, from the first `row` downwards.
fn in_two_columns(count: u8, row: Area) -> Vec<Area> {
    let card = |index: u8| {
        let left = row.left + f64::from(index % 2) * (row.width - LEAST_CARD_WIDTH);
        let top = row.top + f64::from(index / 2) * (row.height + REFUSED_HEIGHT);
        Area::new(left, top, LEAST_CARD_WIDTH, row.height)
    };
    (0..count).map(card).collect()
}

/// Places the clients, the coordinator and the acceptors, and the line above the acceptors.
fn upper_row(names: Names, row: Area, is_wide: bool) -> (Vec<Area>, Option<Area>) {
    let (client_width, coordinator_width, acceptor_width, gap) = match (is_wide, names.acceptors) {
        (true, _) => {
            (112.0, (row.width / 4.5).clamp(146.0, 160.0), (row.width / 7.5).min(104.0), 10.0)
        }
        (false, 0) => (101.0, 146.0, 0.0, 0.0),
        (false, _) => (52.0, 118.0, (row.width - 186.0) / 3.0, 4.0),
    };
    let height = (row.height + 3.0) / f64::from(names.clients) - 3.0;
    let client = |index: u8| {
        Area::new(row.left, row.top + f64::from(index) * (height + 3.0), client_width, height)
    };
    let span = f64::from(names.acceptors) * (acceptor_width + gap) - gap;
    let choice = Area::new(row.left + row.width - span, row.top, span, CHOICE_HEIGHT);
    let acceptor = |index: u8| {
        let left = choice.left + f64::from(index) * (acceptor_width + gap);
        Area::new(left, choice.bottom(), acceptor_width, row.height - CHOICE_HEIGHT)
    };
    let left = (row.middle() - coordinator_width / 2.0).min(choice.left - gap - coordinator_width);
    let coordinator = Area { left, width: coordinator_width, ..row };
    let cards = (0..names.clients).map(client).chain([coordinator]);
    let cards = cards.chain((0..names.acceptors).map(acceptor));
    (cards.collect(), (names.acceptors > 0).then_some(choice))
}

/// Returns the areas left and right of the coordinator, if they are free and wide enough to read.
fn beside_coordinator(names: Names, row: Area, upper: &[Area]) -> Vec<Area> {
    let (client, coordinator) = (upper[0], upper[usize::from(names.clients)]);
    let width = (coordinator.left - client.left - client.width - 20.0).min(230.0);
    let lefts = [coordinator.left - 10.0 - width, coordinator.left + coordinator.width + 10.0];
    let count = if names.acceptors > 0 { 1 } else { 2 };
    let areas = lefts.into_iter().take(count).map(|left| Area { left, width, ..row });
    areas.filter(|area| area.width >= LEAST_NOTE_WIDTH).collect()
}

/// Returns the line between two nodes, through the band or the aisle.
pub(super) fn lane(layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
    let (&Places { band, has_aisle, .. }, cards) =
        (places(layout)?, [from, to].map(|it| layout.card(it)));
    let wiring = wiring(layout);
    if wiring.is_some_and(|it| !it.has_wires) {
        return None;
    }
    let has_bar = wiring.is_some() && places(layout)?.choice.is_none();
    let is_upper = cards.map(|card| card.top < MARGIN + TOP_HEIGHT);
    let [start, end] = [0, 1].map(|index| {
        let (card, reach) = (cards[index], cards[index].width * 0.3);
        let apart = cards[1 - index].middle() - card.middle();
        let lean = match (has_bar, is_upper[index]) {
            // A wire from the coordinator's bar is upright.
            (true, true) => apart.clamp(-card.width / 2.0, card.width / 2.0),
            (true, false) => 0.0,
            (false, _) => (apart * 0.15).clamp(-reach, reach),
        };
        Point::new(card.middle() + lean, if is_upper[index] { card.bottom() } else { card.top })
    });
    let aside = beside * if from < to { LANE_GAP } else { -LANE_GAP };
    if has_aisle && is_upper != [true; 2] {
        let aisle = layout.width / 2.0;
        let inner_edge = |card: Area| {
            let x = if card.middle() < aisle { card.left + card.width } else { card.left };
            Point::new(x, card.top + card.height / 2.0 + aside)
        };
        let from = if is_upper[0] { start } else { inner_edge(cards[0]) };
        let to = if is_upper[1] { end } else { inner_edge(cards[1]) };
        let y =
            if is_upper.contains(&true) { from.y.min(to.y) } else { f64::midpoint(from.y, to.y) };
        return Some(Lane { from, to, via: Some(Point::new(aisle + aside, y)) });
    }
    if is_upper[0] != is_upper[1] {
        return Some(shifted(Lane::straight(start, end), LANE_OFFSET * beside, LANE_GAP * beside));
    }
    // Longer arcs reach further into the band, and so does one direction of each pair.
    let reach = band * (0.55 + 0.8 * (end.x - start.x).abs() / layout.width) + aside;
    let middle = start.towards(end, 0.5);
    let via = Point::new(middle.x, middle.y + if is_upper[0] { reach } else { -reach });
    Some(Lane { from: start, to: end, via: Some(via) })
}
