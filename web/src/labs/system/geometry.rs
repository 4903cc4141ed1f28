//! Where things stand: a card for each machine, and a row through all cards for each layer.
//!
//! Shops stand left of the machines; workers, store and post right of them, and on a phone all of
//! these below. An open row takes its room from the others, and from the order's bars.

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, Names, Session};

use crate::labs::brokers::ring;
use crate::labs::system::layers;
use crate::labs::system::layers::ROWS;
use crate::shared::geometry::{Area, Form, Lane, Layout, Logs, Point, Room, STAGES};
use crate::shared::table::Own;
use crate::shared::words::number::whole;

/// The height of a card's head.
pub(super) const HEAD: f64 = 26.0;
/// From one line of a card to the next.
pub(super) const LINE: f64 = 17.0;
/// The height of a row while another one is open.
const FOLDED: f64 = 25.0;
/// The room below the table, where cut links are drawn.
const FOOT: f64 = 14.0;
/// The least height of a row with two lines.
const TIGHT_ROW: f64 = 35.0;
/// Between cards that stand close.
const GAP: f64 = 4.0;
/// The width of a row's name that is written upwards, to leave a phone room for many machines.
pub(super) const UPRIGHT: f64 = 26.0;

/// What stands on the stage besides cards.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Places {
    /// The rows, in the order of [`ROWS`].
    pub(super) rows: [Area; 5],
    /// The width of their names.
    pub(super) label: f64,
    /// The one that is open.
    pub(super) open: Option<Lab>,
}

impl Places {
    fn bottom(&self) -> f64 {
        self.rows[ROWS.len() - 1].bottom()
    }

    /// Whether a card goes through all rows.
    pub(super) fn spans(&self, card: Area) -> bool {
        card.top < HEAD && card.bottom() > self.bottom() - 1.0
    }
}

/// The table's places; nothing while a layer is alone.
pub(super) fn places(layout: &Layout) -> Option<&Places> {
    layout.own.as_ref()?.get()
}

/// The row that is open.
pub(super) fn open(layout: &Layout) -> Option<Lab> {
    places(layout)?.open
}

/// The table of machines and layers.
pub(super) fn table(names: Names, room: Room, told: bool, open: Option<Lab>) -> Layout {
    let form = room.form;
    // An open row takes the room of the order's bars.
    let footer = if open.is_some() { 0.0 } else { footer_height(form, Lab::System) };
    let spare = room.size_px.map_or(f64::MAX, |[_, px]| f64::from(px) - HEAD - FOOT - footer);
    let (width, label, row) = match form {
        Form::Wide if told => (1_000.0, 92.0, 50.0),
        Form::Wide if open.is_some() => (900.0, 92.0, 41.0),
        Form::Wide => (900.0, 92.0, (spare / 5.0).floor().clamp(TIGHT_ROW, 41.0)),
        Form::Narrow if names.servers > 3 => (378.0, UPRIGHT, 64.0),
        Form::Narrow => (378.0, 80.0, 42.0),
    };
    // Where there is room, the marks of cut links stay clear of the footer's text.
    let clearance = if told { 8.0 } else { (spare - 5.0 * row).clamp(0.0, 8.0) };
    let footer = if form == Form::Wide && open.is_none() { footer + clearance } else { footer };
    let mut bottom = HEAD + 1.0;
    let rows = ROWS.map(|lab| {
        let height = match open {
            Some(open) if open == lab => row + 4.0 * (row - FOLDED),
            // A finger needs the whole row.
            Some(_) if form == Form::Wide => FOLDED,
            _ => row,
        };
        bottom += height;
        Area::new(0.0, bottom - height, width, height)
    });
    let room = Area::new(label, 1.0, width - label - 2.0, bottom - 1.0);
    let (frame, cards) = match form {
        Form::Wide => (Layout::wide_frame(names.servers), side_by_side(names, room)),
        Form::Narrow => (Layout::narrow_frame(names.servers), machines_first(names, room)),
    };
    Layout {
        width,
        height: cards.iter().map(|card| card.bottom() + 1.0).fold(bottom + FOOT, f64::max) + footer,
        told,
        others: cards.iter().map(|card| card.card()).collect(),
        speakers: Some(cards.len()),
        lab: Lab::System,
        own: Some(Own::new(Places { rows, label, open })),
        ..frame
    }
}

/// Returns the height of the footer below the picture of `lab`.
const fn footer_height(form: Form, lab: Lab) -> f64 {
    match (form, lab) {
        (Form::Wide, Lab::System) => 2.0 * LINE + 10.0,
        (Form::Narrow, Lab::System) => 4.0 * LINE + 14.0,
        (Form::Wide, _) => 2.0 * LINE + 4.0,
        (Form::Narrow, _) => 3.0 * LINE + 4.0,
    }
}

/// Returns the place of the footer. It stands below the closed table, and below a story's layer.
pub(super) fn footer(layout: &Layout) -> Option<Area> {
    let is_table = layout.lab == Lab::System;
    let has_footer = if is_table { open(layout).is_none() } else { layout.told };
    let gap = if is_table && layout.form == Form::Wide { 0.0 } else { 4.0 };
    let height = footer_height(layout.form, layout.lab) - gap;
    let left = places(layout).filter(|_| layout.form == Form::Wide).map_or(2.0, |it| it.label);
    has_footer.then(|| Area::new(left, layout.height - height, layout.width - left - 2.0, height))
}

/// The nth of so many columns, with gaps between them.
fn column(room: Area, nth: u8, of: u8, gap: f64) -> Area {
    let column = Area { width: room.width + gap, ..room }.column(nth, of);
    Area { width: column.width - gap, ..column }
}

/// So many cards above each other.
fn stack(room: Area, count: u8) -> impl Iterator<Item = Area> {
    let pitch = (room.height + GAP) / f64::from(count);
    (0..count).map(move |nth| Area {
        top: room.top + pitch * f64::from(nth),
        height: pitch - GAP,
        ..room
    })
}

fn side_by_side(names: Names, room: Area) -> Vec<Area> {
    let Names { servers, clients, producers: shops, .. } = names;
    let gap = if servers > 3 { GAP } else { room.width / 50.0 };
    let nth = |nth| column(room, nth, servers + 3, gap);
    let mut cards: Vec<Area> = (1..=servers).map(nth).collect();
    for (place, count) in [(servers + 1, clients - shops), (0, shops), (servers + 2, 2)] {
        cards.extend(stack(nth(place), count));
    }
    cards
}

fn machines_first(names: Names, room: Area) -> Vec<Area> {
    let Names { servers, clients, producers: shops, .. } = names;
    let (width, height) = (room.left + room.width - 2.0, HEAD + LINE + GAP);
    let below = |nth: u8| {
        // The marks of links to the small cards need a gap too.
        let gap = if nth >= shops { 2.0 * FOOT - GAP } else { FOOT };
        Area::new(2.0, room.bottom() + gap + f64::from(nth) * (height + GAP), width, height)
    };
    let (workers, in_row) = (clients - shops, (clients - shops + 2).min(4));
    let small = |nth: u8| column(below(shops + nth / in_row), nth % in_row, in_row, GAP);
    let gap = if servers > 4 { GAP / 2.0 } else { GAP };
    let mut cards: Vec<Area> = (0..servers).map(|nth| column(room, nth, servers, gap)).collect();
    cards.extend((0..workers).map(small));
    cards.extend((0..shops).map(below));
    cards.extend((workers..workers + 2).map(small));
    cards
}

/// Lays out a layer as in its own lab. In a story, it leaves room for the footer. `shown` is
/// the layer's present layout, whose picture is kept.
pub(super) fn alone(
    session: &Session,
    room: Room,
    told: bool,
    lab: Lab,
    shown: Option<&Layout>,
) -> Layout {
    let names = session.names();
    let footer = if told { footer_height(room.form, lab) } else { 0.0 };
    // A story's unit is about 5/4 of a pixel.
    let footer_px = u32::try_from(whole(footer * 1.25)).unwrap_or(0);
    let size_px = room.size_px.map(|[width, height]| [width, height.saturating_sub(footer_px)]);
    let (room, stage) = (Room { size_px, ..room }, STAGES.of(lab));
    let layout = match lab {
        Lab::Raft if told => Layout::told(names.servers, 0, room, Logs::Empty),
        Lab::Raft => Layout::new(names.servers, 0, room),
        Lab::Brokers if !shown.is_some_and(ring::is_shown) => Layout::of_queue(
            Names { clients: names.clients - names.producers, ..names },
            room,
            told,
        ),
        _ if let Some(shown) = shown => stage.resized(session, shown, room),
        _ if told => stage.told_layout(session, room),
        _ => stage.layout(session, room),
    };
    let homes = usize::from(names.homes).min(layout.bodies());
    let colocated = if lab == Lab::Cache { homes } else { layout.colocated };
    Layout { height: layout.height + footer, colocated, ..layout }
}

/// A message flies along the foot of its row, where it covers no words. It leaves the row only
/// for a card that the row does not go through.
pub(super) fn way(layout: &Layout, message: &MessageView) -> Option<Lane> {
    let row = ROWS.iter().position(|lab| *lab == layers::of(message))?;
    let y = places(layout)?.rows[row].bottom() - 2.0;
    let [from, to] = [message.id.from, message.id.to].map(|node| {
        let card = layout.card(node.index());
        Point::new(card.middle(), y.max(card.top).min(card.bottom()))
    });
    Some(Lane { from, to, via: Some(Point::new(f64::midpoint(from.x, to.x), y)) })
}

/// Returns a link, which is that of all layers. It is an arc below the table, or a short line down
/// to a card that stands below the other one.
pub(super) fn link(layout: &Layout, from: usize, to: usize) -> Option<Lane> {
    let y = places(layout)?.bottom();
    let (start, end) = (layout.card(from), layout.card(to));
    let (upper, lower) = if start.top < end.top { (start, end) } else { (end, start) };
    if lower.top > y {
        let left = upper.left.max(lower.left);
        let right = (upper.left + upper.width).min(lower.left + lower.width);
        let x = if left < right { f64::midpoint(left, right) } else { lower.middle() };
        let [above, edge] = [lower.top - FOOT, lower.top].map(|y| Point::new(x, y));
        let goes_down = start.top < end.top;
        return Some(if goes_down {
            Lane::straight(above, edge)
        } else {
            Lane::straight(edge, above)
        });
    }
    let [from, to] = [from, to].map(|node| Point::new(layout.place(node).x, y));
    Some(Lane { from, to, via: Some(Point::new(f64::midpoint(from.x, to.x), y + FOOT * 1.3)) })
}
