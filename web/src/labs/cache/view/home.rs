//! The card of a home, with its directory and memory, or that of the memory on a bus.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::view::{HomeView, LineView};
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::order::arrange;

use crate::labs::cache::geometry::{COLUMNS_FROM, FLAT_ROW, HOME_HEAD};
use crate::labs::cache::view::card::{BOLD, Card, NAME, PLAIN};
use crate::labs::cache::view::line_name;
use crate::labs::cache::view::values::Values;
use crate::shared::geometry::Point;
use crate::shared::picture::{Item, fitted, list, text};
use crate::shared::words::{Language, say, tr};

/// Draws the card of a home, or without one that of the memory on the bus.
pub(super) fn draw(card: &Card<'_>, home: Option<&HomeView>) -> Item {
    let (places, name) = (card.places, home.map_or(NodeName::Bus, |home| home.name));
    let is_here = |it: &&LineView| {
        places.folding.shows_line(it.line) && (home.is_none() || it.home == Some(name))
    };
    let mut lines: Vec<&LineView> = card.view.lines.iter().filter(is_here).collect();
    let mut parts = head(card, home, lines.is_empty());
    parts.push(card.more(lines.len().saturating_sub(places.home_rows)));
    // If not all lines fit, the chosen one is preferred, then those that are busy, cached or stale.
    arrange(&mut lines, |line| {
        let busy = !line.stalled.is_empty() || line.state == Some("S_D");
        let used = line.state.is_some_and(|state| state != "I");
        let weights =
            [line.line == card.shown.run.focus.line, busy, used, line.stale.contains(&true)];
        (weights.into_iter().fold(0, |sum, has| sum << 1 | u64::from(!has)), 0)
    });
    lines.truncate(places.home_rows);
    arrange(&mut lines, |line| (line.line.into(), 0));
    let row = |(nth, line): (u8, &LineView)| {
        let texts = if home.is_some() { texts(card, line) } else { bus_texts(card, line) };
        card.row(line.line, line.state, places.home_row, true, texts)
            .at(Point::new(0.0, HOME_HEAD + places.home_row * (f64::from(nth) + 0.5)))
    };
    card.draw(name.to_string(), parts, list((0..).zip(lines).map(row))).class("home-card")
}

/// Tells whether the card uses the words of the shop's stories.
fn is_of_shop(card: &Card<'_>) -> bool {
    card.shown.run.is_told() && card.shown.run.scene.layout.colocated > 0
}

/// Writes the card's name, its role, and its outage or the lines that it reports as possibly lost.
fn head(card: &Card<'_>, home: Option<&HomeView>, is_empty: bool) -> Vec<Item> {
    let (language, machine) = (card.shown.language, card.shown.run.session.names().name(card.node));
    let has_moved = is_empty && card.places.folding.has_nodes();
    let (name, role) = match home {
        None => (tr!(language, "memory").to_owned(), String::new()),
        Some(_) if has_moved => (machine.to_string(), say!(language, "old home")),
        Some(_) if is_of_shop(card) => {
            (machine.to_string(), tr!(language, "home", context = "of a cache line").to_owned())
        }
        Some(home) if home.name == machine => (home.name.to_string(), say!(language, "directory")),
        Some(home) => (home.name.to_string(), say!(language, "directory on {machine}")),
    };
    let losses = home.map_or(&[][..], |home| &home.losses);
    let lines = language.enumerated(losses.iter().map(|loss| {
        let line = card.view.lines.iter().find(|it| it.name == loss.line).map_or(0, |it| it.line);
        language.with_aside(&line_name(card.shown, line), &loss.node)
    }));
    let (class, trouble) = match card.outage {
        Some(outage) => ("state", outage.word(language).to_owned()),
        None if losses.is_empty() => ("", String::new()),
        None => ("losses", say!(language, "possibly lost: {lines}")),
    };
    let (at, end) = (Point::new(card.padding(), 13.0), Point::new(card.head_end(), 13.0));
    let beside = at.shifted(NAME.width(&name) + 5.0, 0.0);
    let room = end.x - beside.x;
    let brief = trouble.split([':', '：']).next().unwrap_or(&trouble);
    // Trouble takes the place of the role if both do not fit.
    let has_role = trouble.is_empty() || PLAIN.fits(&role, room - BOLD.width(&trouble) - 6.0);
    vec![
        text("name", at, NAME, &name),
        has_role.then(|| fitted("aside", beside, PLAIN, &[&role], room)).into(),
        fitted(class, end, BOLD.end(), &[&trouble, brief], room),
    ]
}

/// Names the caches that have a copy, according to the directory.
pub(crate) fn holders(language: Language, line: &LineView) -> String {
    let sharers = line.sharers.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    match line.owner {
        Some(owner) if sharers.is_empty() => language.line_owner(owner),
        Some(owner) => say!(language, "owner {owner}, shared by {sharers}"),
        None if sharers.is_empty() => sharers,
        None => say!(language, "shared by {sharers}"),
    }
}

/// Writes a row of the memory on a bus: the line's words and its owner.
fn bus_texts(card: &Card<'_>, line: &LineView) -> Item {
    let (language, end) = (card.shown.language, card.area.width - card.padding());
    let (owner, x) = (holders(language, line), card.indent() - 14.0);
    let words =
        Values::of(language, &line.memory, &line.stale, end - x - PLAIN.width(&owner) - 6.0);
    list([words.draw(Point::new(x, 0.0)), text("aside", Point::new(end, 0.0), PLAIN.end(), &owner)])
}

/// Says whose data the home awaits for a line, and which requests it stalls. Either may be empty.
pub(super) fn waits(language: Language, line: &LineView) -> [String; 2] {
    let awaited = match line.supplier {
        _ if !line.awaits_data || line.is_supplied => String::new(),
        Some(bare) => say!(language, "awaits {bare}"),
        None => say!(language, "awaits data"),
    };
    let stalled =
        language.enumerated(line.stalled.iter().map(|(who, what)| format!("{who} {what}")));
    let waiting = tr!(language, "waiting");
    [awaited, if stalled.is_empty() { stalled } else { language.with_label(waiting, &stalled) }]
}

/// Writes a directory's row: the line's holders, its stalled requests and its words in memory.
fn texts(card: &Card<'_>, line: &LineView) -> Item {
    let (language, width) = (card.shown.language, card.area.width);
    let (x, end) = (card.indent() + 2.0, width - 4.0);
    let waits = card.shown.run.draws(Element::Awaited).then(|| waits(language, line));
    let (holders, [awaited, stalled]) = (holders(language, line), waits.unwrap_or_default());
    let names: Vec<_> = line.owner.iter().chain(&line.sharers).map(ToString::to_string).collect();
    let (names, is_flat) = (names.join(" "), card.places.home_row <= FLAT_ROW);
    let both =
        language.with_semicolons([&awaited, &stalled].into_iter().filter(|it| !it.is_empty()));
    let counted = language.with_label(tr!(language, "waiting"), &line.stalled.len());
    let forms: &[&str] = if stalled.is_empty() { &[&both] } else { &[&both, &stalled, &counted] };
    let column = if width >= COLUMNS_FROM { (0.6 * width).min(380.0) } else { 0.5 * width };
    let (at, room, memory_at) = match is_flat {
        true => (Point::new(x, 0.0), column - x - 6.0, Point::new(column, 0.0)),
        false if names.is_empty() && both.is_empty() => {
            return memory(card, line, Point::new(x, 0.0));
        }
        false => (Point::new(x, -7.0), end - x, Point::new(x, 7.0)),
    };
    // Stalled requests matter more than holders.
    let waits = PLAIN.fit(forms, room, 1).concat();
    let free = if waits.is_empty() { room } else { room - PLAIN.width(&waits) - 12.0 };
    let has_holders = waits.is_empty() || PLAIN.fits(&names, free);
    let who =
        if has_holders { PLAIN.fit(&[&holders, &names], free, 1).concat() } else { String::new() };
    let indent = if who.is_empty() { 0.0 } else { PLAIN.width(&who) + 12.0 };
    list([
        text("who", at, PLAIN, &who),
        text("waits", at.shifted(indent, 0.0), PLAIN, &waits),
        memory(card, line, memory_at),
    ])
}

/// Writes a line's words in memory, after a label if that leaves them room.
fn memory(card: &Card<'_>, line: &LineView, at: Point) -> Item {
    let (language, room) = (card.shown.language, card.area.width - 4.0 - at.x);
    let label = if is_of_shop(card) { tr!(language, "price") } else { tr!(language, "memory") };
    let indent = Some(PLAIN.width(label) + 5.0).filter(|indent| room - indent >= 26.0);
    let start = indent.unwrap_or(0.0);
    let words = Values::of(language, &line.memory, &line.stale, room - start);
    list([
        indent.map(|_| text("aside", at, PLAIN, label)).into(),
        words.draw(at.shifted(start, 0.0)),
    ])
}
