//! Draws the servers and the clients.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Lab;
use lockstep_core::lab::declared::{NodeView, Value};
use lockstep_core::labs::code::{Picture, ServerPicture};
use yew::prelude::*;

use crate::labs::code::geometry::{HALO, LINE, LINES, Places};
use crate::labs::code::sentences::plain;
use crate::labs::declared::shapes::rounded;
use crate::labs::declared::{selectable, state};
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, letters, word};
use crate::player::stage::server::{Share, ring, term_class};
use crate::shared::geometry::{Area, Point};
use crate::shared::run::{self, Selection};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_class;
use crate::shared::words::number::{fraction, real, tenths};
use crate::shared::words::{Language, columns, say, tr};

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
        if columns(&text) + columns(value) + 5 > letters(width) {
            return Some(format!("✓ … {text}"));
        }
        text = format!("{value} {text}");
    }
    Some(format!("✓ {text}"))
}

/// Draws the end of a server's log, up to the index `last` that the longest log has.
fn log(picture: &Picture, server: &ServerPicture, last: usize, top: f64, width: f64) -> Html {
    let mut entries = picture.servers.iter().flat_map(|it| &it.log);
    let pitch = PITCHES[usize::from(entries.any(|(_, entry)| entry.term >= 10))];
    let room = (1..).take_while(|count| real(*count) * pitch <= width).count();
    let indexes = last.saturating_sub(room) + 1..=last;
    let left = -real(indexes.clone().count() as u64) * pitch / 2.0;
    let cell = |(place, index): (u64, usize)| {
        let area = Area::new(left + real(place) * pitch + 1.0, top, pitch - 2.0, LINE - 1.0);
        let Some((_, entry)) = server.log.iter().find(|(own, _)| *own == index) else {
            return html! { <g key={place}>{ rounded("entry missing", area, 3.0) }</g> };
        };
        let class = if index <= server.commit { "entry committed" } else { "entry stored" };
        let at = Point::new(area.middle(), top + 12.0);
        html! {
            <g key={place} class={term_class(entry.term)}>
                { rounded(class, area, 3.0) }
                { word("cell-term", at, &(entry.term % 100).to_string()) }
            </g>
        }
    };
    html! { <g>{ for (0..).zip(indexes).map(cell) }</g> }
}

pub(super) fn server(
    shown: &Shown<'_>,
    page: &Page<Action>,
    (picture, places): (&Picture, &Places),
    node: &NodeView,
) -> Html {
    let (run, language, width) = (shown.run, page.language, places.server_width);
    let (at, radius) = (run.scene.layout.place(node.node.index()), run.scene.layout.radius);
    let own = picture.servers.iter().find(|server| server.node == node.node);
    let last = picture.servers.iter().filter_map(|it| Some(it.log.last()?.0)).max();
    let delivered = own.and_then(|server| delivered(server, width));

    let role = role(language, node, own).map(|role| ("role", role));
    let fields = fields(node, last.is_some()).map(|field| ("variable", field));
    let room = usize::from(LINES) - usize::from(last.is_some()) - usize::from(delivered.is_some());
    // The cells are only the end of the longest log, so each server's own numbers stand above them.
    let lengths = own.filter(|_| last.is_some()).map(|server| {
        let length = format!("log {}", server.log.last().map_or(0, |(index, _)| *index));
        let commit = node.fields.get("commit").map(|it| format!(", commit {}", plain(it)));
        ("variable", length + &commit.unwrap_or_default())
    });
    let lines = role.into_iter().chain(lengths).chain(fields).take(room);
    let lines: Vec<_> = lines.chain(delivered.map(|text| ("delivered", text))).collect();
    let top = |line: usize| radius + HALO + LINE * real(line as u64);
    let line = |(index, (class, text)): (usize, &(&'static str, String))| {
        let at = Point::new(0.0, top(index) + 11.0);
        html! { <g key={index}>{ fitted(class, at, text, width) }</g> }
    };

    let name = node.name.to_string();
    let term = node.fields.get("term").filter(|term| matches!(term, Value::Number(_)));
    let term = term.map(|term| format!("term {}", plain(term)));
    let spoken = [&name].into_iter().chain(&term).chain(lines.iter().map(|(_, text)| text));
    let spoken = spoken.map(String::as_str).collect::<Vec<_>>().join(" ");

    let timers = run.session.timers(node.node).into_iter().map(|(_, countdown)| countdown);
    let next = timers.min_by_key(|countdown| countdown.due_us);
    let left = next.map(|it| 1.0 - fraction(it.set_us, it.due_us, run.scene.view.time_us));
    let look = match state(language, Lab::Code, node).0 {
        LaneState::Idle => "roleless",
        look => state_class(look),
    };
    let selected = run.selection == Some(Selection::Node(node.node));
    let flags = classes!(
        picture.latest().is_some_and(|it| it.node == node.node).then_some("latest"),
        selected.then_some("selected"),
        shown.interventions.concerns(run, node.node).then_some("armed"),
    );
    let touch = run::Action::Touch(node.node);
    html! {
        <g
            key={name.clone()}
            class={classes!("server", "coded", look, flags)}
            transform={format!("translate({} {})", tenths(at.x), tenths(at.y))}
            role="button"
            tabindex="0"
            aria-label={spoken}
            aria-pressed={selected.to_string()}
            data-node={name.clone()}
            onclick={page.act::<MouseEvent>(touch)}
            onkeydown={page.act_on_key(touch)}
        >
            <circle class="hit" r={tenths(radius + HALO)} />
            <circle class="halo" r={tenths(radius + HALO - 1.0)} />
            <circle class="disc" r={tenths(radius)} />
            { ring(radius, left.map(Share::of)) }
            <g class={if radius >= 30.0 { "large" } else { "medium" }}>
                { word("name", Point::new(0.0, if term.is_some() { -2.0 } else { 5.0 }), &name) }
                if let Some(term) = &term {
                    { fitted("term", Point::new(0.0, 13.0), term, 1.8 * radius) }
                }
            </g>
            <g>{ for lines.iter().enumerate().map(line) }</g>
            if let Some((own, last)) = own.zip(last) {
                { log(picture, own, last, top(lines.len()), width) }
            }
        </g>
    }
}

/// Draws a client with its latest request, and the answer to it.
pub(super) fn client(shown: &Shown<'_>, page: &Page<Action>, node: &NodeView) -> Html {
    let area = shown.run.scene.layout.card(node.node.index());
    let (look, label) = state(page.language, Lab::Code, node);
    let field = |name| node.fields.get(name).and_then(|it| it.text(Default::default()));
    let asked = format!("{} {}", node.name, field("request").unwrap_or_default());
    let outcome = match field("answer") {
        Some(answer) if look == LaneState::Idle => format!("→ {answer}"),
        None if look == LaneState::Idle => String::new(),
        _ => label.to_owned(),
    };
    let line = |class, y, text: &str| fitted(class, Point::new(8.0, y), text, area.width - 16.0);
    let content = html! {
        <g class={classes!("toned", state_class(look))}>
            { rounded("body", Area { left: 0.0, top: 0.0, ..area }, 9.0) }
            { line("name", 17.0, &asked) }
            { line("status", 34.0, &outcome) }
        </g>
    };
    selectable(shown, page, node, content)
}
