//! The nodes of the lease picture: the cards that name its rows, and the servers.

use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::scenario::show::Element;

use crate::labs::locks::lease::chart::{Chart, QUIET, Row};
use crate::labs::locks::lease::geometry::{SERVER_RADIUS, has_servers};
use crate::labs::locks::lease::status::{self, TITLE};
use crate::labs::locks::view::shapes::heading;
use crate::labs::{Action, Shown};
use crate::player::stage::node::{Node, Outline};
use crate::player::stage::server;
use crate::shared::geometry::font::Anchor;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::{Lead, Outage};
use crate::shared::picture::{Font, Item, list, paragraph, text, title};
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// The width of the name on the store's card on a phone, where its state stands beside it.
const STORE_NAME: f64 = 128.0;

/// Writes a name above its role. A narrow card centres them, clear of the marks on its corners.
fn name_and_role(card: Area, name: &str, role: &str) -> Item {
    let (x, anchor, room) = match card.width < 100.0 {
        true => (card.middle(), Anchor::Middle, card.width - 2.0),
        false => (card.left + 12.0, Anchor::Start, STORE_NAME),
    };
    let line = |class, down: f64, font, line| {
        heading(class, Point::new(x, card.centre().y + down), Font { anchor, ..font }, line, room)
    };
    list([line("on-body", -8.0, TITLE, name), line("state hue-quiet", 9.0, Font::PLAIN, role)])
}

/// Draws the cards of the clients and the store, and the name of the lock.
pub(super) fn cards(shown: &Shown<'_>, page: &Page<Action>, chart: &Chart<'_>) -> Item {
    let (language, scene, places) = (chart.language, &shown.run.scene, chart.places);
    let client = |Row { client, hue, .. }: &Row<'_>| {
        let is_cut = scene.view.cuts.iter().any(|cut| [cut.0, cut.1].contains(&client.name));
        let outage = Outage::of(client.up, client.paused);
        let role = match outage {
            Some(outage) => outage.word(language),
            None if is_cut => tr!(language, "cut off"),
            None => tr!(language, "client"),
        };
        let area = scene.layout.card(client.node.index());
        let content = [name_and_role(area, &client.name.to_string(), role)];
        shown.node(page, Node::new(client.node, Outline::Card(area), outage), content).class(*hue)
    };
    let role = match places.states {
        Some(_) => tr!(language, "the lock’s lease"),
        None => tr!(language, "lease"),
    };
    let lock = name_and_role(places.card(places.lease), &chart.log.resource, role);
    let store = chart.draws(Element::Tokens).then(|| store(shown, page, chart));
    list([list(chart.rows.iter().map(client)), lock, store.into()])
}

/// Draws the store's card. On a phone it lies below the axis, and has the store's state.
fn store(shown: &Shown<'_>, page: &Page<Action>, chart: &Chart<'_>) -> Item {
    let (language, vault, places) = (chart.language, &chart.locks.vault, chart.places);
    let area = shown.run.scene.layout.card(vault.node.index());
    let name = tr!(language, "Store", context = "noun: the fenced store");
    let node = Node::new(vault.node, Outline::Card(area), Outage::of(vault.up, vault.paused));
    let head =
        |role: &str| name_and_role(area, name, node.outage.map_or(role, |it| it.word(language)));
    let highest = tr!(language, "highest token");
    if places.states.is_some() {
        return list([shown.node(page, node, [head(highest)])]);
    }
    let at = Point::new(area.left + STORE_NAME + 18.0, area.centre().y);
    let state = status::of_store(chart).draw(at, area.right() - at.x - 6.0);
    let row = paragraph(QUIET, places.card(places.store), Font::PLAIN, &[highest]);
    list([list([shown.node(page, node, [head(&status::value(chart)), state])]), row])
}

/// Draws the servers as small discs.
pub(super) fn servers(shown: &Shown<'_>, page: &Page<Action>, chart: &Chart<'_>) -> Item {
    let (servers, layout) = (&shown.run.scene.view.servers, &shown.run.scene.layout);
    if !has_servers(shown.run.session.names(), shown.run.window.without) {
        return Item::default();
    }
    let term = |it: &ServerView| (it.up && it.role == RoleView::Leader).then_some(it.current_term);
    let latest = servers.iter().filter_map(term).max();
    let disc = |one: &ServerView| {
        let lead = term(one).map(|it| if Some(it) == latest { Lead::Current } else { Lead::Stale });
        let (outline, outage) = (Outline::Disc(SERVER_RADIUS), Outage::of(one.up, one.paused));
        let name = text("on-body", Point::ORIGIN, Font::BOLD, &one.name.to_string());
        let content = [title(chart.language.lane_state(server::state(one))), name];
        let node = Node { id: one.node, outline, outage, lead };
        shown.node(page, node, content).at(layout.place(one.node.index()))
    };
    let name = text(QUIET, layout.place(0).shifted(-22.0, 0.0), Font::PLAIN.end(), "Raft");
    list([name, list(servers.iter().map(disc))])
}
