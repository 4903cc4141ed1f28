//! Who waits for whom. Clients are the nodes and stand still; lines come and go.
//!
//! A line says that somebody waits for somebody: drawn through where the other holds what it wants
//! (a hard edge), dashed where the other only stands before it in a queue (a soft one), dotted
//! where only the collector believes so. A thin line with a hollow head is a request for a held
//! lock that has not reached the table yet, or a next step that would close a cycle.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::view::EdgeView;
use yew::prelude::*;

use crate::labs::locks::geometry::LockPlaces;
use crate::labs::locks::route::route;
use crate::labs::locks::view::card::next_lock;
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::arrow;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;
use crate::shared::words::tr;

/// How far a line keeps from the centre line between two cards.
const ASIDE: f64 = 7.0;
/// How long the head of an arrow is, and half its width.
const HEAD: (f64, f64) = (9.0, 4.2);

/// The lines, and their head line.
pub(crate) fn edges(
    shown: &Shown<'_>,
    page: &Page<Action>,
    locks: &LocksView,
    places: &LockPlaces,
) -> Html {
    let names = shown.run.session.names();
    let layout = &shown.run.scene.layout;
    let place = |name: NodeName| names.id(name).map(|node| layout.place(node.index()));
    let edge = |(edge, kind): (&EdgeView, &'static str)| {
        let aside = if edge.soft { ASIDE * 2.0 } else { ASIDE };
        let (line, head) = arrow(route(layout, place(edge.from)?, place(edge.to)?, aside), HEAD);
        let lit = edge.on_cycle.then_some("lit");
        Some(html! {
            <g
                key={format!("{}-{}-{kind}", edge.from, edge.to)}
                class={classes!("wait", kind, lit)}
                data-edge={format!("{}>{}", edge.from, edge.to)}
            >
                <path class="way" d={line} />
                <path class="head" d={head} />
            </g>
        })
    };
    let real = locks.edges.iter().map(|edge| (edge, if edge.soft { "soft" } else { "hard" }));
    let requests = requests(locks);
    let ghosts = ghosts(locks).into_iter().map(|edge| (edge, "ghost"));
    let all = ghosts.chain(requests.iter().map(|edge| (edge, "requested"))).chain(real);
    let text = tr!(page.language, "Wait-for graph");
    html! {
        <g class="graph">
            <text
                class="column-head"
                x={tenths(places.graph.left)}
                y={tenths(places.graph.top - 14.0)}
            >
                { format!("{text} ") }
            </text>
            <g>{ for all.filter_map(edge) }</g>
        </g>
    }
}

/// What the collector still believes, and is no more: each once.
fn ghosts(locks: &LocksView) -> Vec<&EdgeView> {
    let gathered = locks.collector.iter().flat_map(|one| &one.gathered);
    let same = |one: &EdgeView, other: &EdgeView| (one.from, one.to) == (other.from, other.to);
    let gone = |edge: &&EdgeView| !locks.edges.iter().any(|other| same(edge, other));
    let mut ghosts: Vec<&EdgeView> = Vec::new();
    for edge in gathered.flat_map(|(_, edges)| edges).filter(gone) {
        if !ghosts.iter().any(|other| same(edge, other)) {
            ghosts.push(edge);
        }
    }
    ghosts
}

/// Lists the waits that are about to begin, by the table as it is now. A deadlock is shown alone.
pub(crate) fn requests(locks: &LocksView) -> Vec<EdgeView> {
    let mut edges = Vec::new();
    for client in locks.clients.iter().filter(|client| client.up && locks.cycle.is_empty()) {
        let sent = client.waits.as_ref().filter(|wait| wait.ahead.is_none());
        let next = || next_lock(client)?.split_once(' ');
        let wanted = sent.map(|wait| (wait.resource.as_str(), wait.mode)).or_else(next);
        let Some((name, mode)) = wanted else { continue };
        let Some(lock) = locks.resources.iter().find(|lock| lock.name == name) else { continue };
        let from = client.name;
        // The table has already queued this request, or has answered it with an abort.
        let is_aborted = locks.tables.iter().filter_map(|table| table.victim.as_ref()).any(|it| {
            (it.client, it.transaction, it.attempt) == (from, client.transaction, client.attempt)
        });
        if is_aborted || lock.queue.iter().any(|waiter| waiter.client == from) {
            continue;
        }
        for holder in &lock.holders {
            let to = holder.client;
            let conflicts = to != from && (holder.mode == "x" || mode.starts_with('x'));
            let closes_cycle = locks.edges.iter().any(|edge| (edge.from, edge.to) == (to, from));
            if conflicts && (sent.is_some() || closes_cycle) {
                edges.push(EdgeView { from, to, soft: false, on_cycle: false });
            }
        }
    }
    edges
}
