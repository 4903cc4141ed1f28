//! The nodes of the lease picture: the cards that name its rows, and the servers.

use lockstep_core::lab::view::ServerView;
use yew::prelude::*;

use crate::labs::figure::node;
use crate::labs::locks::lease::chart::{Chart, Row};
use crate::labs::locks::lease::geometry::{SERVER_RADIUS, has_servers};
use crate::labs::locks::lease::status::{self, title};
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, word};
use crate::player::stage::message::translate;
use crate::player::stage::server;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_class;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, tr};

/// The width of the name on the store's card on a phone, where its state stands beside it.
const STORE_NAME: f64 = 128.0;

/// Returns the word for a node that does not run.
fn condition(language: Language, is_up: bool, is_paused: bool) -> Option<&'static str> {
    match (is_up, is_paused) {
        (false, _) => Some(tr!(language, "down")),
        (_, true) => Some(tr!(language, "paused")),
        _ => None,
    }
}

/// Draws a name above its role, for a card around the origin.
fn name_and_role(card: Area, name: &str, role: &str) -> Html {
    let inset = if card.width < 100.0 { 5.0 } else { 12.0 };
    let (x, room) = (inset - card.width / 2.0, (card.width - inset - 3.0).min(STORE_NAME));
    // A question's badge covers the corner of a client's card.
    let indent = if card.width < 100.0 && name.len() <= 2 { 12.0 } else { 0.0 };
    html! {
        <>
            { title("lease-title", Point::new(x + indent, -3.0), name, room - indent) }
            { fitted("lease-detail", Point::new(x, 13.0), role, room) }
        </>
    }
}

/// Draws a node's card around the origin.
fn card(area: Area, name: &str, role: &str) -> Html {
    let Area { left, top, width, height } =
        Area::around(Point::new(0.0, 0.0), (area.width, area.height));
    let [x, y, width, height] = [left, top, width, height].map(tenths);
    html! {
        <>
            <rect class="body" {x} {y} {width} {height} rx="8" />
            { name_and_role(area, name, role) }
        </>
    }
}

/// Draws the cards of the clients and the store, and the name of the lock.
pub(super) fn cards(shown: &Shown<'_>, page: &Page<Action>, chart: &Chart<'_>) -> Html {
    let (language, scene, places) = (chart.language, &shown.run.scene, chart.places);
    let client = |Row { client, hue, .. }: &Row<'_>| {
        let is_cut = scene.view.cuts.iter().any(|cut| [cut.0, cut.1].contains(&client.name));
        let fault = condition(language, client.up, client.paused)
            .or_else(|| is_cut.then(|| tr!(language, "cut off")));
        let role = fault.unwrap_or_else(|| tr!(language, "client"));
        let area = scene.layout.card(client.node.index());
        let class = classes!("lease-node", *hue, fault.map(|_| "is-stopped"));
        let content = card(area, &client.name.to_string(), role);
        node(shown, page, client.node, (class, area.centre()), content)
    };
    let lock = places.card(places.lease);
    let role = match places.states {
        Some(_) => tr!(language, "the lock’s lease"),
        None => tr!(language, "lease"),
    };
    html! {
        <g>
            <g>{ for chart.rows.iter().map(client) }</g>
            <g transform={translate(lock.centre())}>
                { name_and_role(lock, &chart.log.resource, role) }
            </g>
            <g>{ store(shown, page, chart) }</g>
        </g>
    }
}

/// Draws the store's card. On a phone it lies below the axis, and has the store's state.
fn store(shown: &Shown<'_>, page: &Page<Action>, chart: &Chart<'_>) -> Html {
    let (language, vault, places) = (chart.language, &chart.locks.vault, chart.places);
    let area = shown.run.scene.layout.card(vault.node.index());
    let name = tr!(language, "Store", context = "noun: the fenced store");
    let fault = condition(language, vault.up, vault.paused);
    let class = classes!("lease-node", fault.map(|_| "is-stopped"));
    let highest = tr!(language, "highest token");
    let content = if places.states.is_some() {
        card(area, name, fault.unwrap_or(highest))
    } else {
        let role = fault.map_or_else(|| status::value(chart), str::to_owned);
        let at = Point::new(STORE_NAME + 18.0 - area.width / 2.0, 0.0);
        let status = status::of_store(chart).draw(at, area.width - STORE_NAME - 24.0);
        html! { <>{ card(area, name, &role) }{ status }</> }
    };
    let (first, second) = highest.split_once(' ').unwrap_or((highest, ""));
    let line = |text, y: f64| {
        let at = Point::new(places.names.left + 5.0, places.store.centre().y + y);
        fitted("lease-detail", at, text, places.names.width - 4.0)
    };
    html! {
        <>
            <g>{ node(shown, page, vault.node, (class, area.centre()), content) }</g>
            if places.states.is_none() {
                <g>{ line(first, 0.0) }{ line(second, 15.0) }</g>
            }
        </>
    }
}

/// Draws the servers as small discs. The leader's is filled.
pub(super) fn servers(shown: &Shown<'_>, page: &Page<Action>, chart: &Chart<'_>) -> Html {
    let scene = &shown.run.scene;
    if !has_servers(shown.run.session.names()) {
        return Html::default();
    }
    let disc = |one: &ServerView| {
        let state = server::state(one);
        let content = html! {
            <>
                <title>{ chart.language.lane_state(state) }</title>
                <circle class="body" r={tenths(SERVER_RADIUS)} />
                { word("lease-strong", Point::new(0.0, 4.5), &one.name.to_string()) }
            </>
        };
        let class = classes!("lease-node", "lease-server", state_class(state));
        node(shown, page, one.node, (class, scene.layout.place(one.node.index())), content)
    };
    let first = scene.layout.place(0);
    html! {
        <g>
            { word("lease-note hue-quiet", Point::new(first.x - 32.0, first.y + 4.5), "Raft") }
            <g>{ for scene.view.servers.iter().map(disc) }</g>
        </g>
    }
}
