//! Draws the servers and the clients.

use lockstep_core::lab::Lab;
use lockstep_core::lab::declared::NodeView;
use lockstep_core::lab::view::ClientView;
use lockstep_core::labs::paxos::State;
use lockstep_core::labs::paxos::picture::{Board, Decree, Log};

use crate::labs::declared::node::{card_of, clear_of_badge, tone};
use crate::labs::declared::shapes::{heading, two_lines, write};
use crate::labs::declared::state;
use crate::labs::paxos::rows::Rows;
use crate::labs::{Action, Shown};
use crate::player::stage::client::lines;
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Lead;
use crate::shared::picture::{Font, Item, left_out, list};
use crate::shared::ui::Page;
use crate::shared::words::{say, tr};

/// Draws every node.
pub(super) fn all(shown: &Shown<'_>, page: &Page<Action>) -> Item {
    let view = &shown.run.scene.view;
    let server = |node| match view.picture() {
        Some(Board::Decree(decree)) => of_decree(shown, page, decree, node),
        Some(Board::Log(log)) => of_log(shown, page, log, node),
        None => Item::default(),
    };
    let clients = view.clients.iter().map(|it| client(shown, page, it));
    list(view.declared_nodes().iter().map(server).chain(clients))
}

/// Draws a server of a single decree. It is a disc if its place is square.
fn of_decree(shown: &Shown<'_>, page: &Page<Action>, decree: &Decree, node: &NodeView) -> Item {
    let (look, label) = state(shown.language, Lab::Paxos, node);
    let (card, place) = card_of(shown, node.node);
    // Rows without a column of learners show the learned value at the node.
    let is_crowded = Rows::of(&shown.run.scene.layout).is_some_and(|it| it.learners.is_none());
    let below = match &decree.learned[node.node.index()] {
        _ if card.outage.is_some() => label,
        Some(value) if is_crowded => &format!("✓ {value}"),
        _ if decree.overlap().contains(node.node) => {
            tr!(shown.language, "in both", context = "in both quorums")
        }
        _ if node.state == State::Idle.row() => "",
        _ => label,
    };
    let area = Area::around(Point::ORIGIN, (place.width, place.height));
    let is_round = area.width < area.height + 1.0;
    let outline = if is_round { Outline::Disc(area.width / 2.0) } else { Outline::Card(area) };
    let face = two_lines(area, &node.name.to_string(), ("state", below));
    shown.node(page, Node { outline, ..card }, [face]).class(tone(look)).at(place.centre())
}

/// Draws a server beside its log, with its promise.
fn of_log(shown: &Shown<'_>, page: &Page<Action>, log: &Log, node: &NodeView) -> Item {
    let (language, index) = (shown.language, node.node.index());
    let (look, label) = state(language, Lab::Paxos, node);
    let (card, area) = card_of(shown, node.node);
    let is_latest = log.leader.is_some_and(|ballot| ballot.server == node.node);
    let lead = if is_latest { Lead::Current } else { Lead::Stale };
    let lead = (node.state == State::Leading.row()).then_some(lead);
    let role = match lead {
        _ if card.outage.is_some() => label,
        Some(_) => language.lane_state(look),
        None if node.state == State::Idle.row() => "",
        None => label,
    };
    let promised = node.fields.get("promised").and_then(|it| it.text(shown.run.session.names()));
    let below = match (log.diverged.get(index), log.promises[index]) {
        (Some(Some(value)), _) => say!(language, "store: {value}"),
        (_, Some((count, needed))) => say!(language, "promises: {count}/{needed}"),
        _ => promised.map(|ballot| say!(language, "promised {ballot}")).unwrap_or_default(),
    };
    let face = face(card, area, [&node.name.to_string(), role, &below]);
    shown.node(page, Node { lead, ..card }, face).class(tone(look))
}

/// Draws a client. In the manual mode, its operation stands in its row instead.
fn client(shown: &Shown<'_>, page: &Page<Action>, client: &ClientView) -> Item {
    let (card, area) = card_of(shown, client.node);
    let [operation, answer] = match Rows::of(&shown.run.scene.layout) {
        Some(_) => Default::default(),
        None => lines(shown.language, client),
    };
    shown.node(page, card, face(card, area, [&client.name.to_string(), &operation, &answer]))
}

/// Writes a card's name and state, and a second line if the card is high enough.
fn face(card: Node, area: Area, [name, state, below]: [&str; 3]) -> [Item; 2] {
    let area = Area { left: area.left + 6.0, width: area.width - 7.0, ..area };
    let up = if below.is_empty() || area.height < 30.0 { 0.0 } else { 7.5 };
    let title = heading(clear_of_badge(card, area.shifted(0.0, -up)), 14.0, name, &[state]);
    let second = match below {
        "" => Item::default(),
        _ if up == 0.0 => left_out(below),
        _ => write("", area.shifted(0.0, up + 0.5), Font::PLAIN.start(), &[below]),
    };
    [title, second]
}
