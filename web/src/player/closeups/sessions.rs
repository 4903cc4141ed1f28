//! Client sessions: each client's request lands on its session in the leader, above that server's
//! log and state.

use lockstep_core::lab::view::{
    ClientView, EntryView, OperationView, OutcomeView, RoleView, ServerView,
};

use super::Closeup;
use super::sheet::{CLIENT, Sheet, arrow, band, cards, chip, write};
use crate::player::stage::server::command;
use crate::shared::geometry::{Area, Body, OFF_STAGE, Point};
use crate::shared::picture::{Font, Item, Role, group, list, rect};
use crate::shared::run::Run;
use crate::shared::words::{say, tr};

pub(super) const CLOSEUP: Closeup = Closeup { height: |_| 0.0, places, draw };

/// The width of the column with the server's disc.
const MARGIN: f64 = 72.0;
/// The distances from the top to the server's board, to its sessions and to its log.
const BOARD: f64 = 116.0;
const SESSIONS: f64 = 140.0;
const LOG: f64 = 216.0;
/// The number of entries that are drawn.
const ENTRIES: u8 = 3;

/// Returns the newest leader, or else the running server with the longest log.
fn shown(run: &Run) -> Option<&ServerView> {
    let rank =
        |it: &&ServerView| (it.up, it.role == RoleView::Leader, it.current_term, it.last_index);
    run.scene.view.servers.iter().rev().max_by_key(rank)
}

fn places(run: &Run, area: Area) -> Vec<Body> {
    let centre = Point::new(area.left + MARGIN / 2.0, area.top + BOARD);
    let server = |it: &ServerView| match shown(run).is_some_and(|shown| shown.node == it.node) {
        true => Body::Disc { centre, radius: 22.0 },
        false => OFF_STAGE,
    };
    let row = Area::new(area.left + MARGIN, area.top + 8.0, area.width - MARGIN - 4.0, CLIENT);
    let clients = cards(row, run.session.names().clients);
    run.scene.view.servers.iter().map(server).chain(clients).collect()
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let Sheet { run, language, area, .. } = *sheet;
    let Some(server) = shown(run) else { return Vec::new() };
    let board = band(area, BOARD, area.height - BOARD - 4.0);
    let heading = Area::new(area.left + 8.0, area.top + SESSIONS + 16.0, MARGIN - 6.0, 16.0);
    let mut parts = vec![
        sheet.clients(),
        list([rect("board", board, 14.0).role(Role::Hollow), sheet.server(server)]),
        write("", heading, Font::BOLD.start(), &[tr!(language, "Sessions")]),
    ];
    parts.extend(run.scene.view.clients.iter().map(|client| session(sheet, server, client)));
    let lower = band(area.inset(8.0, 0.0), LOG, 80.0);
    let log = Area { width: 0.72 * lower.width, ..lower };
    let state = Area { left: log.right() + 4.0, width: lower.width - log.width - 4.0, ..lower };
    parts.extend([entries(sheet, server, log), values(sheet, server, state)]);
    parts
}

/// Tells whether a client has waited past its timeout, and so has sent its request again.
fn is_repeated(run: &Run, request: &OperationView) -> bool {
    let config = run.session.config();
    let waited_us = request.completed_us.unwrap_or(run.scene.view.time_us) - request.invoked_us;
    config.features.retries && waited_us > config.request_timeout_us
}

/// Draws a client's session. If the client's latest request is the one in it, arrows join the two.
fn session(sheet: &Sheet<'_>, server: &ServerView, client: &ClientView) -> Item {
    let (language, card) = (sheet.language, sheet.place(client.node));
    let cell = Area { top: sheet.area.top + SESSIONS, height: 50.0, ..card };
    let Some(saved) = server.sessions.iter().find(|it| it.client == client.name) else {
        return chip("is-empty", cell, 12.0, &[tr!(language, "no session"), "–"]);
    };
    let (number, answer) = (saved.request, saved.answer.to_string());
    let (has_run, short) = (say!(language, "#{number} has run"), format!("#{number}"));
    let request =
        client.last.as_ref().filter(|it| it.request == number && client.target == server.name);
    let is_repeat = request.is_some_and(|request| is_repeated(sheet.run, request));
    let inner = cell.inset(3.0, 0.0);
    let content = group(
        yew::classes!("small-box", is_repeat.then_some("is-marked")),
        [
            rect("", cell, 8.0).role(Role::Sign),
            write("", band(inner, 7.0, 18.0), Font::BOLD.sized(15.0), &[&has_run, &short]),
            write(
                "",
                band(inner, 27.0, 16.0),
                Font::PLAIN.sized(13.0),
                &[&say!(language, "saved: {answer}"), &answer],
            ),
        ],
    );
    let way = Area { top: card.bottom() + 3.0, height: cell.top - card.bottom() - 6.0, ..card };
    let tagged = |class, column: Area, [from, to]: [f64; 2], forms: &[&str]| {
        let tag =
            Area::around(Point::new(column.middle(), way.top + 32.0), (column.width - 2.0, 24.0));
        let [from, to] = [from, to].map(|y| Point::new(column.middle(), y));
        list([arrow(class, from, to), chip(class, tag, 13.0, forms)])
    };
    let again = say!(language, "#{number} again");
    let left = Area { width: 0.62 * way.width, ..way };
    let right = Area { left: left.right(), width: way.width - left.width, ..way };
    let sent = if is_repeat { &again } else { &short };
    let down = request.map(|_| tagged("is-second", left, [way.top, way.bottom()], &[sent, &short]));
    let answered = request.filter(|it| it.outcome == OutcomeView::Ok);
    let up = answered.map(|_| tagged("is-good", right, [way.bottom(), way.top], &[&answer, "✓"]));
    list([down.into(), content, up.into()])
}

/// Draws the end of a server's log, with the request behind each entry.
fn entries(sheet: &Sheet<'_>, server: &ServerView, area: Area) -> Item {
    let language = sheet.language;
    let last = &server.log[server.log.len().saturating_sub(ENTRIES.into())..];
    let entry = |(nth, entry): (u8, &EntryView)| {
        let cell = band(area.column(nth, ENTRIES).inset(2.0, 0.0), 22.0, 32.0);
        let class = if entry.committed { "is-entry is-solid" } else { "is-entry" };
        let asked = entry.asked.map(|(client, number)| format!("{client} #{number}"));
        list([
            chip(class, cell, 15.0, &[&command(language, entry).unwrap_or_default()]),
            asked.map(|it| write("quiet", band(cell, 35.0, 16.0), Font::PLAIN, &[&it])).into(),
        ])
    };
    let heading = write("", band(area, 0.0, 16.0), Font::BOLD.start(), &[tr!(language, "Log")]);
    list([heading, list((0..).zip(last).map(entry))])
}

/// Draws a server's first two values.
fn values(sheet: &Sheet<'_>, server: &ServerView, area: Area) -> Item {
    let value = |(nth, (key, value)): (u8, &(String, String))| {
        let line = band(area, 24.0 + 28.0 * f64::from(nth), 28.0);
        write("", line, Font::BOLD.sized(22.0).end(), &[&format!("{key}={value}")])
    };
    let heading =
        write("", band(area, 0.0, 16.0), Font::BOLD.end(), &[tr!(sheet.language, "State")]);
    list([heading, list((0..2).zip(&server.store).map(value))])
}
