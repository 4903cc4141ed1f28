//! The chain of confirmations. Each link is an arrow from its sender's line to its receiver's. The
//! badge at its start says whether the sender knows that it has arrived.

use yew::classes;

use crate::labs::Shown;
use crate::labs::generals::chain::{Chain, Delivery, Knowledge, Row, sender};
use crate::labs::generals::layout::Valley;
use crate::labs::generals::view::{SIDES, arrowhead};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{
    Font, Item, Role, disc, fitted, group, line, list, paragraph, path, rect, text,
};

/// The radius of a badge.
const BADGE: f64 = 10.0;

/// The dimensions of a row. Its parts are drawn around its centre.
#[derive(Clone, Copy)]
struct Shape {
    valley: Valley,
    /// The distance to the next row.
    pitch: f64,
    /// The link's outline.
    outline: Area,
}

/// Draws the generals' lines and the chain between them.
pub(super) fn chain(shown: &Shown<'_>, valley: Valley, chain: &Chain<'_>) -> Item {
    let rows = valley.rows(chain.last.max(chain.length));
    let first = valley.row(0, rows);
    let size = (if valley.is_wide { 256.0 } else { 116.0 }, (first.height - 9.0).min(28.0));
    let outline = Area::around(Point::new(0.0, 0.0), size);
    let shape = Shape { valley, pitch: first.height, outline };
    let lifeline = |general: usize| {
        let x = valley.inset(general, valley.side);
        let lane = Lane::straight(Point::new(x, first.top), Point::new(x, valley.plateau));
        line("camp-line", lane)
    };
    let row = |row: u8| {
        let (key, class, content) = match chain.row(row, rows) {
            Row::Link(number) => {
                let class = classes!("chain-link", look(chain, number));
                (i16::from(number), class, link(shown, shape, chain, number))
            }
            Row::More(count) => {
                let more =
                    text("", Point::ORIGIN, Font::PLAIN, &shown.language.generals_more(count));
                (0, classes!("chain-fold"), list([pill(outline), ring(shape), more]))
            }
            // The note on a lost link stands in the row below it.
            Row::Unsent if is_lost(chain.newest) => return None,
            Row::Unsent => {
                (-i16::from(row), classes!("chain-gap"), pill(outline).role(Role::Hollow))
            }
        };
        Some(group("glides", [content]).class(class).key(key).at(valley.row(row, rows).centre()))
    };
    list([list([0, 1].map(lifeline)), list((0..rows).filter_map(row))])
}

const fn is_lost(delivery: Delivery) -> bool {
    matches!(delivery, Delivery::Captured | Delivery::Missed)
}

/// Returns the class that colours a link.
fn look(chain: &Chain<'_>, number: u8) -> &'static str {
    if is_lost(chain.delivery(number)) {
        "severed"
    } else if chain.knowledge(number) == Knowledge::Unknowable {
        "unsure"
    } else {
        SIDES[sender(number)]
    }
}

fn pill(area: Area) -> Item {
    rect("link-body", area, area.height / 2.0).role(Role::Sign)
}

/// Draws the ring that joins a link to the one above it.
fn ring(Shape { pitch, outline, .. }: Shape) -> Item {
    let area = Area::new(-4.0, -pitch - outline.top - 3.0, 8.0, pitch - outline.height + 6.0);
    rect("link-ring", area, 4.0).role(Role::Hollow)
}

/// Draws a link: its arrow, its text, its sender's knowledge, and a note if it ends the chain.
fn link(shown: &Shown<'_>, shape: Shape, chain: &Chain<'_>, number: u8) -> Item {
    let Shape { valley, pitch, outline } = shape;
    let (language, delivery) = (shown.language, chain.delivery(number));
    let knowledge = chain.knowledge(number);
    let start = valley.inset(sender(number), valley.side) - valley.middle();
    let drop = (0.3 * pitch).min(pitch - BADGE - 12.0).max(0.0);
    let lane = Lane::straight(Point::new(start, -drop), Point::new(-start, drop));
    let (long, short) = (language.generals_quoted(number), language.generals_message(number));
    let forms = [if valley.is_wide { &long } else { &short }.as_str(), &short];
    let note = match is_lost(delivery) {
        true => Some(language.generals_lost(number)),
        false => (knowledge == Knowledge::Unknowable).then(|| language.generals_last().to_owned()),
    };
    let meaning = language.generals_knowledge(knowledge, valley.is_wide);
    let below = Point::new(0.0, outline.bottom() + 11.0);
    list([
        arrow(lane, delivery, outline),
        pill(outline),
        (number > 1).then(|| ring(shape)).into(),
        fitted("link-text", Point::ORIGIN, Font::BOLD, &forms, outline.width - 10.0),
        badge(lane.from, knowledge, meaning, valley),
        note.map(|note| text("link-note", below, Font::BOLD, &note)).into(),
    ])
}

/// Draws an arrow that is solid as far as its message has come. A lost one ends in a cross.
fn arrow(lane: Lane, delivery: Delivery, outline: Area) -> Item {
    let whole = lane.from.distance(lane.to);
    let beyond_link = 0.75 + outline.width / whole / 4.0;
    let (solid, end) = match delivery {
        Delivery::Arrived => (1.0, 1.0),
        Delivery::UnderWay(flown) => (flown, 1.0),
        Delivery::Captured | Delivery::Missed => (beyond_link, beyond_link),
    };
    let shaft = |fraction: f64| lane.until(fraction.min(1.0 - 8.0 / whole));
    let head = match is_lost(delivery) {
        true => path("struck", "M-7-7 7 7M-7 7 7-7").at(lane.at(end)),
        false => arrowhead(lane),
    };
    list([line("route-left", shaft(end)), line("route-gone", shaft(solid)), head])
}

/// Draws a tick or a question mark on the sender's line, with its meaning on the outer side.
fn badge(at: Point, knowledge: Knowledge, meaning: &str, valley: Valley) -> Item {
    let room = valley.side - BADGE - 8.0;
    let font = if knowledge == Knowledge::Unknowable { Font::BOLD } else { Font::PLAIN };
    let (font, left) =
        if at.x < 0.0 { (font.end(), -BADGE - 5.0 - room) } else { (font.start(), BADGE + 5.0) };
    let meaning = paragraph("", Area::new(left, -15.0, room, 30.0), font, &[meaning]);
    let class = match knowledge {
        Knowledge::Confirmed => "knowledge confirmed",
        Knowledge::Unconfirmed => "knowledge",
        Knowledge::Unknowable => "knowledge unknowable",
    };
    let sign = match knowledge {
        Knowledge::Confirmed => path("", "M-4.5 0l3 3.5 6-7"),
        _ => text("query", Point::ORIGIN, Font::BOLD.sized(13.0), "?"),
    };
    group(class, [disc("", Point::ORIGIN, BADGE).role(Role::Sign), sign, meaning]).at(at)
}
