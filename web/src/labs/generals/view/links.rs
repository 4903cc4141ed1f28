//! The chain of confirmations. Each link is an arrow from its sender's line to its receiver's. The
//! badge at its start says whether the sender knows that it has arrived.

use yew::prelude::*;

use crate::labs::Shown;
use crate::labs::figure::{gliding, rounded};
use crate::labs::generals::chain::{Chain, Delivery, Knowledge, Row, sender};
use crate::labs::generals::layout::Valley;
use crate::labs::generals::view::{SIDES, arrowhead, bold};
use crate::player::stage::drawn::{BOLD, width, word};
use crate::player::stage::links::line;
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::words::number::tenths;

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
pub(super) fn chain(shown: &Shown<'_>, valley: Valley, chain: &Chain<'_>) -> Html {
    let rows = valley.rows(chain.last.max(chain.length));
    let first = valley.row(0, rows);
    let size = (if valley.is_wide { 244.0 } else { 116.0 }, (first.height - 9.0).min(28.0));
    let outline = Area::around(Point::new(0.0, 0.0), size);
    let shape = Shape { valley, pitch: first.height, outline };
    let lifeline = |general: usize| {
        let x = valley.inset(general, valley.side);
        let lane = Lane::straight(Point::new(x, first.top), Point::new(x, valley.plateau));
        line("camp-line", lane, general.to_string())
    };
    let row = |row: u8| {
        let (key, class, content) = match chain.row(row, rows) {
            Row::Link(number) => {
                let class = classes!("chain-link", look(chain, number));
                (i16::from(number), class, link(shown, shape, chain, number))
            }
            Row::More(count) => {
                let text = word("", Point::new(0.0, 4.3), &shown.language.generals_more(count));
                (0, classes!("chain-fold"), html! { <>{ pill(outline) }{ ring(shape) }{ text }</> })
            }
            // The note on a lost link stands in the row below it.
            Row::Unsent if is_lost(chain.newest) => return None,
            Row::Unsent => (-i16::from(row), classes!("chain-gap"), pill(outline)),
        };
        Some(gliding(key, class, valley.row(row, rows).centre(), content))
    };
    html! {
        <g>
            <g>{ for [0, 1].map(lifeline) }</g>
            <g>{ for (0..rows).filter_map(row) }</g>
        </g>
    }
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

fn pill(area: Area) -> Html {
    rounded("link-body", area, area.height / 2.0)
}

/// Draws the ring that joins a link to the one above it.
fn ring(Shape { pitch, outline, .. }: Shape) -> Html {
    let [y, height] = [-pitch - outline.top - 3.0, pitch - outline.height + 6.0].map(tenths);
    html! { <rect class="link-ring" x="-4" {y} width="8" {height} rx="4" /> }
}

/// Draws a link: its arrow, its text, its sender's knowledge, and a note if it ends the chain.
fn link(shown: &Shown<'_>, shape: Shape, chain: &Chain<'_>, number: u8) -> Html {
    let Shape { valley, pitch, outline } = shape;
    let (language, delivery) = (shown.language, chain.delivery(number));
    let knowledge = chain.knowledge(number);
    let start = valley.inset(sender(number), valley.side) - valley.middle();
    let drop = (0.3 * pitch).min(pitch - BADGE - 12.0).max(0.0);
    let lane = Lane::straight(Point::new(start, -drop), Point::new(-start, drop));
    let text = match valley.is_wide {
        true => language.generals_quoted(number),
        false => language.generals_message(number),
    };
    let note = match is_lost(delivery) {
        true => Some(language.generals_lost(number)),
        false => (knowledge == Knowledge::Unknowable).then(|| language.generals_last().to_owned()),
    };
    let meaning = language.generals_knowledge(knowledge, valley.is_wide);
    let below = Point::new(0.0, outline.bottom() + 15.0);
    let between = 2.0 * start.abs() - 8.0;
    let note = note.map(|note| bold("link-note", below, &note, between));
    html! {
        <>
            { arrow(lane, delivery, outline) }
            { pill(outline) }
            <g>{ for (number > 1).then(|| ring(shape)) }</g>
            { bold("link-text", Point::new(0.0, 4.3), &text, outline.width - 12.0) }
            { badge(lane.from, knowledge, meaning, valley) }
            <g>{ for note }</g>
        </>
    }
}

/// Draws an arrow that is solid as far as its message has come. A lost one ends in a cross.
fn arrow(lane: Lane, delivery: Delivery, outline: Area) -> Html {
    let whole = lane.from.distance(lane.to);
    let beyond_link = 0.75 + outline.width / whole / 4.0;
    let (solid, end) = match delivery {
        Delivery::Arrived => (1.0, 1.0),
        Delivery::UnderWay(flown) => (flown, 1.0),
        Delivery::Captured | Delivery::Missed => (beyond_link, beyond_link),
    };
    let shaft = |fraction: f64| lane.until(fraction.min(1.0 - 8.0 / whole));
    html! {
        <g>
            { line("route-left", shaft(end), "ahead".to_owned()) }
            { line("route-gone", shaft(solid), "covered".to_owned()) }
            if is_lost(delivery) {
                <path class="struck" d="M-7-7 7 7M-7 7 7-7" transform={translate(lane.at(end))} />
            } else {
                { arrowhead(lane) }
            }
        </g>
    }
}

/// Draws a tick or a question mark on the sender's line, with its meaning on the outer side.
fn badge(at: Point, knowledge: Knowledge, text: &str, valley: Valley) -> Html {
    let room = valley.side - BADGE - 8.0;
    let (anchor, x) =
        if at.x < 0.0 { ("to-left", -BADGE - 5.0) } else { ("to-right", BADGE + 5.0) };
    let lines = match halves(text).filter(|_| BOLD * width(text) > room) {
        Some((first, second)) => vec![(first, -3.0), (second, 11.0)],
        None => vec![(text, 4.3)],
    };
    let label = |(text, y)| bold(anchor, Point::new(x, y), text, room);
    let class = match knowledge {
        Knowledge::Confirmed => "knowledge confirmed",
        Knowledge::Unconfirmed => "knowledge",
        Knowledge::Unknowable => "knowledge unknowable",
    };
    html! {
        <g {class} transform={translate(at)}>
            <circle r={tenths(BADGE)} />
            if knowledge == Knowledge::Confirmed {
                <path d="M-4.5 0l3 3.5 6-7" />
            } else {
                { word("query", Point::new(0.0, 4.7), "?") }
            }
            <g>{ for lines.into_iter().map(label) }</g>
        </g>
    }
}

/// Splits a text at the space that is nearest to its middle.
fn halves(text: &str) -> Option<(&str, &str)> {
    let spaces = text.match_indices(' ').map(|(at, _)| at);
    let at = spaces.min_by_key(|at| at.abs_diff(text.len() / 2))?;
    Some((&text[..at], &text[at + 1..]))
}
