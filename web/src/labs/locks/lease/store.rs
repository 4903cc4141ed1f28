//! The store's row: its highest token as a staircase, and the clients' accesses as arrows.

use lockstep_core::labs::locks::leases::{AccessInFlight, JudgedAccess};
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::{Access, Verdict};

use crate::labs::locks::lease::canvas::{Canvas, Ticket};
use crate::labs::locks::lease::chart::{BAD, Chart, QUIET, Row};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::Font;
use crate::shared::words::number::{fraction, real};
use crate::shared::words::{Language, tr};

/// The height of the lowest stair, as a fraction of the row.
const LOWEST_STAIR: f64 = 0.58;
/// The radius of the sign of a refusal.
const SIGN: f64 = 11.0;
/// The greatest distance between like accesses that share a ticket.
const MAX_SPREAD: f64 = 40.0;

/// A period in which the store's highest token stays the same.
struct Stair {
    token: u64,
    hue: &'static str,
    area: Area,
}

fn stairs(chart: &Chart<'_>) -> Vec<Stair> {
    let mut rises: Vec<&JudgedAccess> = Vec::new();
    for access in &chart.accesses {
        if access.highest > rises.last().map_or(0, |last| last.highest) {
            rises.push(access);
        }
    }
    let (row, last) = (chart.places.store, real(rises.len().max(2) as u64 - 1));
    let stair = |(nth, rise): (usize, &&JudgedAccess)| {
        let height = row.height * (LOWEST_STAIR + (1.0 - LOWEST_STAIR) * real(nth as u64) / last);
        let left = chart.x(rise.at_us);
        let right = chart.x(rises.get(nth + 1).map_or(chart.now_us, |next| next.at_us));
        Stair {
            token: rise.highest,
            hue: chart.row_of(rise.client).map_or(QUIET, |row| row.hue),
            area: Area::new(left, row.bottom() - height, right - left, height),
        }
    };
    rises.iter().enumerate().map(stair).collect()
}

/// Tells whether an accepted access is drawn. A writer's reads would only crowd its writes.
fn is_drawn(access: &Access) -> bool {
    access.writes.is_some() || access.mode == Mode::Shared
}

/// Tells whether the store has accepted a write although it had seen a higher token.
pub(super) fn is_let_in(judged: &JudgedAccess) -> bool {
    judged.verdict == Verdict::Wrote && judged.access.token < judged.highest
}

/// Tells whether a write has been overwritten by a `later` one that did not build on it. Each
/// writer adds one to the value that it has read.
pub(super) fn is_overwritten(judged: &JudgedAccess, later: &JudgedAccess) -> bool {
    [judged.verdict, later.verdict] == [Verdict::Wrote; 2]
        && later.access.writes <= judged.access.writes
}

/// An access that is drawn.
struct Arrow<'a> {
    row: &'a Row<'a>,
    judged: &'a JudgedAccess,
    x: f64,
    is_bad: bool,
    is_overwritten: bool,
}

fn arrows<'a>(chart: &'a Chart<'a>) -> Vec<Arrow<'a>> {
    let arrow = |(nth, judged): (usize, &&'a JudgedAccess)| {
        let is_refused = !judged.verdict.is_accepted();
        let row = chart.row_of(judged.client)?;
        // A writer's read is drawn until another access or the release follows it.
        let is_last = nth + 1 == chart.accesses.len()
            && !row.client.holds.is_empty()
            && in_flight(chart).next().is_none();
        let is_shown =
            judged.at_us >= chart.from_us && (is_refused || is_last || is_drawn(&judged.access));
        is_shown.then(|| Arrow {
            row,
            judged,
            x: chart.x(judged.at_us),
            is_bad: is_refused || is_let_in(judged),
            is_overwritten: chart.accesses[nth + 1..].iter().any(|it| is_overwritten(judged, it)),
        })
    };
    chart.accesses.iter().enumerate().filter_map(arrow).collect()
}

fn in_flight<'a>(chart: &'a Chart<'a>) -> impl Iterator<Item = (&'a Row<'a>, &'a AccessInFlight)> {
    let flights = chart.locks.leases.in_flight.iter();
    let own = flights.filter(|it| it.access.resource == chart.log.resource && is_drawn(&it.access));
    own.filter_map(|flight| Some((chart.row_of(flight.client)?, flight)))
}

/// Draws the staircase and the arrows.
pub(super) fn draw(chart: &Chart<'_>, canvas: &mut Canvas) {
    let (stairs, row, mut edge) = (stairs(chart), chart.places.store, String::new());
    for Stair { hue, area, .. } in &stairs {
        canvas.rectangle(("lease-pale", hue), *area);
        if edge.is_empty() {
            strokes::go(&mut edge, area.left, row.bottom());
        }
        strokes::step(&mut edge, [area.left, area.right()], area.top, true);
    }
    canvas.path(("lease-stairs", ""), edge);
    for Arrow { row: Row { area, hue, .. }, judged, x, is_bad, .. } in arrows(chart) {
        let stair = stairs.iter().find(|stair| stair.token == judged.highest);
        let top = stair.map_or(row.bottom() - SIGN, |stair| stair.area.top);
        let is_refused = !judged.verdict.is_accepted();
        // A write that should have been refused breaks through the staircase.
        let end = match (is_refused, is_bad) {
            (true, _) => top - SIGN - 1.0,
            (false, true) => row.bottom() - 6.0,
            (false, false) => top - 2.0,
        };
        canvas.arrow(("lease-line", if is_bad { BAD } else { hue }), x, [area.bottom(), end]);
        if is_refused {
            no_entry(canvas, Point::new(x, top));
        }
    }
    for (Row { area, hue, .. }, flight) in in_flight(chart) {
        // The arrow stops short of the store until the verdict.
        let flown = fraction(flight.sent_us, flight.due_us, chart.now_us);
        let start = area.bottom() + 0.7 * chart.places.gap;
        let end = start + (row.top - 4.0 - start) * flown;
        canvas.arrow(("lease-line", hue), chart.x(flight.sent_us), [area.bottom(), end]);
    }
}

fn no_entry(canvas: &mut Canvas, at: Point) {
    let mut disc = String::new();
    strokes::mark(&mut disc, (at.x - SIGN, at.y), "a11 11 0 1 0 22 0a11 11 0 1 0-22 0z");
    canvas.path(("lease-solid no-entry", BAD), disc);
    canvas.rectangle(("lease-slot", ""), Area::around(at, (13.0, 4.0)));
    canvas.reserve(Area::around(at, (2.0 * SIGN, SIGN)));
}

fn verb(language: Language, access: &Access) -> &'static str {
    if access.writes.is_some() { tr!(language, "write") } else { tr!(language, "read") }
}

/// Labels the arrows, the faulty and the latest first, and the stairs.
pub(super) fn label(chart: &Chart<'_>, canvas: &mut Canvas) {
    let language = chart.language;
    for (Row { area, hue, .. }, AccessInFlight { access, sent_us, .. }) in in_flight(chart) {
        let (word, pen) = (verb(language, access), (Font::BOLD, *hue));
        let ticket = Ticket { token: access.token, hue, word, pen, is_struck_out: false };
        let y = area.bottom() + chart.places.gap / 2.0;
        if !canvas.ticket(&ticket, [chart.x(*sent_us); 2], y) {
            canvas.miss(word);
        }
    }
    let arrows = arrows(chart);
    let kind = |it: &Arrow<'_>| {
        let access = &it.judged.access;
        (it.judged.client, access.token, access.writes.is_some(), it.is_bad, it.is_overwritten)
    };
    let is_like =
        |one: &Arrow<'_>, next: &Arrow<'_>| kind(one) == kind(next) && next.x - one.x < MAX_SPREAD;
    for is_bad in [true, false] {
        for group in arrows.chunk_by(is_like).rev().filter(|group| group[0].is_bad == is_bad) {
            label_arrows(chart, canvas, group);
        }
    }
    // Before a refusal the rule would answer a story's question, and with a bug it may be false.
    let is_fenced = arrows.iter().any(|it| matches!(it.judged.verdict, Verdict::Stale { .. }));
    let words =
        [tr!(language, "or higher gets in"), tr!(language, "seen", context = "highest token"), ""];
    let mut stairs = stairs(chart);
    let Some(last) = stairs.pop() else { return };
    let own = if is_fenced && chart.locks.vault.fencing { &words[..] } else { &words[1..] };
    let beside =
        Stair { area: Area { left: last.area.right(), width: 400.0, ..last.area }, ..last };
    if !label_stair(canvas, &last, own) && !label_stair(canvas, &beside, own) {
        canvas.miss(&last.token.to_string());
    }
    for stair in &stairs {
        label_stair(canvas, stair, &words[1..]);
    }
}

/// Draws one ticket for a group of like arrows.
fn label_arrows(chart: &Chart<'_>, canvas: &mut Canvas, group: &[Arrow<'_>]) {
    let Arrow { row, judged, x, is_bad, is_overwritten } = group[0];
    let word = if is_overwritten {
        tr!(chart.language, "overwritten")
    } else {
        verb(chart.language, &judged.access)
    };
    let word = if group.len() > 1 { format!("{word} ×{}", group.len()) } else { word.to_owned() };
    let ticket = Ticket {
        token: judged.access.token,
        hue: row.hue,
        word: &word,
        pen: (Font::BOLD, if is_bad || is_overwritten { BAD } else { row.hue }),
        is_struck_out: is_overwritten,
    };
    let span = [x, group[group.len() - 1].x];
    // With low rows the no-entry sign takes this place, so the ticket stays below its client.
    let levels =
        [chart.above(chart.places.store) - 2.0, row.area.bottom() + chart.places.gap / 2.0];
    if !levels.into_iter().any(|y| canvas.ticket(&ticket, span, y)) {
        canvas.miss(&word);
    }
}

/// Writes a stair's token with the first of `words` that fits, and tells whether one did.
fn label_stair(canvas: &mut Canvas, stair: &Stair, words: &[&str]) -> bool {
    let number = stair.token.to_string();
    let font = Font::BOLD.sized(18.0);
    let own = font.width(&number);
    let room = Area { left: stair.area.left + 5.0, width: stair.area.width - 7.0, ..stair.area };
    for word in words {
        let word_width = if word.is_empty() { 0.0 } else { Font::PLAIN.width(word) + 3.0 };
        let Some(area) = canvas.find(room, (own + word_width, 16.0), &[0.0, 0.5, 1.0]) else {
            continue;
        };
        let y = area.centre().y + 1.0;
        canvas.text((font, stair.hue), Point::new(area.left + own / 2.0, y), &number);
        if word_width > 0.0 {
            canvas.text((Font::PLAIN.start(), QUIET), Point::new(area.left + own + 3.0, y), word);
        }
        return true;
    }
    false
}
