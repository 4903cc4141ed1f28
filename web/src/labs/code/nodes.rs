//! Draws the servers and the clients.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Lab;
use lockstep_core::lab::declared::{NodeView, Value};
use lockstep_core::labs::code::{Picture, ServerPicture};
use yew::prelude::*;

use crate::labs::code::geometry::{HALO, LINE, LINES, Places};
use crate::labs::code::sentences::plain;
use crate::labs::declared::node::{card_of, clear_of_badge, tone};
use crate::labs::declared::shapes::{centred, strip, write};
use crate::labs::declared::state;
use crate::labs::{Action, Shown};
use crate::player::stage::node::{Node, Outline};
use crate::player::stage::server::term_class;
use crate::shared::geometry::{Area, Point, RING_GAP};
use crate::shared::picture::signs::{self, Lead, timer};
use crate::shared::picture::{Font, Item, Role, disc, group, list, rect, text};
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, real};
use crate::shared::words::{Language, say, tr};

/// The distance from one cell of a log to the next, for terms of one digit and of two.
const PITCHES: [f64; 2] = [17.0, 23.0];

/// Returns the word below a server: why it does not run, or else the role that it shows.
fn role(language: Language, node: &NodeView, server: Option<&ServerPicture>) -> Option<String> {
    let label = state(language, Lab::Code, node).1;
    let Some(server) = server else {
        return Some(tr!(language, "built-in server").to_owned());
    };
    match server.halt.as_ref().map(|halt| halt.line) {
        _ if !node.up || node.paused => Some(label.to_owned()),
        Some(Some(line)) => Some(say!(language, "✕ stopped: line {line}")),
        Some(None) => Some(format!("✕ {label}")),
        None => node.fields.get("role").map(plain),
    }
}

/// Lists a server's fields, except those that have a place of their own.
fn fields(node: &NodeView, has_log: bool) -> impl Iterator<Item = String> {
    let is_drawn = move |name: &str, value: &Value| match name {
        "role" => true,
        "term" => matches!(value, Value::Number(_)),
        "log" | "commit" => has_log,
        _ => false,
    };
    let others = node.fields.iter().filter(move |(name, value)| !is_drawn(name, value));
    others.map(|(name, value)| format!("{name} {}", plain(value)))
}

/// Lists the last values that a server has delivered, as far as they fit.
fn delivered(server: &ServerPicture, width: f64) -> Option<String> {
    let mut values = server.delivered.iter().rev().map(|value| value.trim_matches('"'));
    let mut text = values.next()?.to_owned();
    for value in values {
        if !Font::PLAIN.fits(&format!("✓ … {value} {text}"), width) {
            return Some(format!("✓ … {text}"));
        }
        text = format!("{value} {text}");
    }
    Some(format!("✓ {text}"))
}

/// Draws the end of a server's log, up to the index `last` that the longest log has.
fn log(picture: &Picture, server: &ServerPicture, last: usize, top: f64, width: f64) -> Item {
    let mut entries = picture.servers.iter().flat_map(|it| &it.log);
    let pitch = PITCHES[usize::from(entries.any(|(_, entry)| entry.term >= 10))];
    let room = (1..).take_while(|count| real(*count) * pitch <= width).count();
    let indexes = last.saturating_sub(room) + 1..=last;
    let left = -real(indexes.clone().count() as u64) * pitch / 2.0;
    let cell = |(place, index): (u64, usize)| {
        let area = Area::new(left + real(place) * pitch + 1.0, top, pitch - 2.0, LINE - 1.0);
        let Some((_, entry)) = server.log.iter().find(|(own, _)| *own == index) else {
            return rect("entry missing", area, 3.0).role(Role::Hollow);
        };
        let term = text("", area.centre(), Font::PLAIN, &(entry.term % 100).to_string());
        signs::entry(area, index <= server.commit, term).class(term_class(entry.term))
    };
    list((0..).zip(indexes).map(cell))
}

/// Returns the term that a server shows, if that is a number.
fn term_of(node: &NodeView) -> Option<u64> {
    if let Some(Value::Number(term)) = node.fields.get("term") { Some(*term) } else { None }
}

pub(super) fn server(
    shown: &Shown<'_>,
    page: &Page<Action>,
    (picture, places): (&Picture, &Places),
    node: &NodeView,
) -> Item {
    let (run, language, width) = (shown.run, page.language, places.server_width);
    let (at, radius) = (run.scene.layout.place(node.node.index()), run.scene.layout.radius);
    let own = picture.servers.iter().find(|server| server.node == node.node);
    let last = picture.servers.iter().filter_map(|it| Some(it.log.last()?.0)).max();
    let delivered = own.and_then(|server| delivered(server, width));

    let role = role(language, node, own).map(|role| ("state", role));
    let fields = fields(node, last.is_some()).map(|field| ("quiet", field));
    let room = usize::from(LINES) - usize::from(last.is_some()) - usize::from(delivered.is_some());
    // The cells are only the end of the longest log, so each server's own numbers stand above them.
    let lengths = own.filter(|_| last.is_some()).map(|server| {
        let length = format!("log {}", server.log.last().map_or(0, |(index, _)| *index));
        let commit = node.fields.get("commit").map(|it| format!(", commit {}", plain(it)));
        ("quiet", length + &commit.unwrap_or_default())
    });
    let lines = role.into_iter().chain(lengths).chain(fields).take(room);
    let lines: Vec<_> = lines.chain(delivered.map(|text| ("delivered", text))).collect();
    let top = |line: usize| radius + HALO + LINE * real(line as u64);
    let row = |(index, (class, words)): (usize, &(&'static str, String))| {
        let font = if *class == "state" { Font::BOLD.sized(13.0) } else { Font::PLAIN };
        write(class, Area::new(-width / 2.0, top(index) - 1.0, width, LINE), font, &[words])
    };

    let name = node.name.to_string();
    let term = term_of(node).map(|term| format!("term {term}"));
    let spoken = [&name].into_iter().chain(&term).chain(lines.iter().map(|(_, text)| text));
    let spoken = spoken.map(String::as_str).collect::<Vec<_>>().join(" ");

    let timers = run.session.timers(node.node).into_iter().map(|(_, countdown)| countdown);
    let next = timers.min_by_key(|countdown| countdown.due_us);
    let left = next.map(|it| 1.0 - fraction(it.set_us, it.due_us, run.scene.view.time_us));
    let look = |node| state(language, Lab::Code, node).0;
    let is_later = |other| look(other) == LaneState::Leader && term_of(other) > term_of(node);
    let is_stale = run.scene.view.declared_nodes().iter().any(is_later);
    let lead = (look(node) == LaneState::Leader).then_some(if is_stale {
        Lead::Stale
    } else {
        Lead::Current
    });
    let figure = Node { outline: Outline::Disc(radius), lead, ..card_of(shown, node.node).0 };
    let is_latest = picture.latest().is_some_and(|it| it.node == node.node);
    let across = |y| Area::around(Point::new(0.0, y), (2.0 * radius, 0.0));
    let font = Font::BOLD.sized(if radius >= 30.0 { 17.0 } else { 14.0 });
    let content = [
        disc("hit", Point::ORIGIN, radius + HALO - 1.0).role(Role::Hollow),
        left.map(|left| timer(radius + RING_GAP, left)).into(),
        centred("on-body", across(if term.is_some() { -8.0 } else { 0.0 }), font, &name),
        term.map(|term| centred("on-body", across(8.5), Font::PLAIN, &term)).into(),
        group("variables", lines.iter().enumerate().map(row)),
        own.zip(last).map(|(own, last)| log(picture, own, last, top(lines.len()), width)).into(),
    ];
    let class = classes!("coded", tone(look(node)), is_latest.then_some("latest"));
    shown.node(page, figure, content).class(class).named(spoken).at(at)
}

/// Draws a client with its latest request, and the answer to it.
pub(super) fn client(shown: &Shown<'_>, page: &Page<Action>, node: &NodeView) -> Item {
    let (card, area) = card_of(shown, node.node);
    let (look, label) = state(page.language, Lab::Code, node);
    let field = |name| node.fields.get(name).and_then(|it| it.text(Default::default()));
    let asked = format!("{} {}", node.name, field("request").unwrap_or_default());
    let outcome = match field("answer") {
        Some(answer) if look == LaneState::Idle => format!("→ {answer}"),
        None if look == LaneState::Idle => String::new(),
        _ => label.to_owned(),
    };
    let row = |down| strip(area.inset(8.0, 0.0), down);
    let asked =
        write("", clear_of_badge(card, row(13.0)), Font::BOLD.sized(13.0).start(), &[&asked]);
    let outcome = write("state", row(30.0), Font::PLAIN.start(), &[&outcome]);
    shown.node(page, card, [asked, outcome]).class(tone(look))
}
