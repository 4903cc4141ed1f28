//! The wait-for graph: its arrows, and the circle of a deadlock.
//!
//! An arrow is solid if the other client holds the lock (a hard edge), dashed if it is only ahead
//! in the line (a soft edge), and dotted if only the collector believes in it. A thin arrow with a
//! hollow head is a request for a held lock that has not reached the table yet, or a next step that
//! would close a cycle.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::view::EdgeView;

use crate::labs::locks::picture::index;
use crate::labs::locks::route::Route;
use crate::labs::locks::view::card::next_lock;
use crate::labs::locks::view::{Drawing, deadlock, reasons};
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, Item, Role, disc, group, list, path, text};
use crate::shared::words::{say, tr};

/// The most edges of which all are drawn. With more, a waiter points only to the one just ahead.
const MAX_UNFOLDED: usize = 10;

/// A drawn edge, with the class of its kind.
pub(super) type Arrow<'a> = (&'a EdgeView, &'static str, Route);

/// Draws the graph without its clients.
pub(super) fn graph(drawing: &Drawing<'_>) -> Item {
    let Drawing { locks, places, page, circle, .. } = *drawing;
    let requests = requests(locks);
    let real = |is_lit: bool| {
        let edges = locks.edges.iter().filter(move |edge| edge.on_cycle == is_lit);
        edges.map(|edge| (edge, if edge.soft { "soft" } else { "hard" }))
    };
    let mut edges: Vec<_> = real(true).chain(real(false)).collect();
    if edges.len() > MAX_UNFOLDED {
        edges.retain(|(edge, _)| !edge.soft || edge.on_cycle || is_next(locks, edge));
    }
    edges.extend(requests.iter().map(|edge| (edge, "requested")));
    edges.extend(ghosts(locks).into_iter().map(|edge| (edge, "ghost")));

    let (inscription, inscribed) = circle.map(|it| deadlock::inscription(drawing, it)).unzip();
    let mut arrows = Vec::new();
    for (nth, (edge, kind)) in edges.iter().copied().enumerate() {
        // A client can wait for another both as a holder and as a waiter ahead of it.
        let is_drawn = |(other, _): &(&EdgeView, _)| (other.from, other.to) == (edge.from, edge.to);
        let is_opposite = |(it, _): &(&EdgeView, _)| (it.to, it.from) == (edge.from, edge.to);
        let route = route(drawing, edge, edges.iter().any(is_opposite));
        let Some(route) = route.filter(|_| !edges[..nth].iter().any(is_drawn)) else { continue };
        arrows.push((edge, kind, route));
    }
    let title = |at| text("quiet", at, Font::BOLD.start(), tr!(page.language, "Wait-for graph"));
    let parts = [
        places.title.map(title).into(),
        circle.map(|it| disc("deadlock", it.centre, it.radius).role(Role::Hollow)).into(),
        list(arrows.iter().rev().map(|it| arrow(drawing, *it))),
        reasons::labels(drawing, &arrows, inscribed),
        inscription.into(),
    ];
    group("graph", parts)
}

/// Tells whether an edge joins two neighbours in a line.
fn is_next(locks: &LocksView, edge: &EdgeView) -> bool {
    let mut neighbours = locks.resources.iter().flat_map(|lock| lock.queue.windows(2));
    neighbours.any(|two| (two[0].client, two[1].client) == (edge.to, edge.from))
}

fn route(drawing: &Drawing<'_>, edge: &EdgeView, has_opposite: bool) -> Option<Route> {
    let seat = |name| drawing.seats.get(index(drawing.locks, name)?).copied();
    let (from, to) = (seat(edge.from)?, seat(edge.to)?);
    let others = (&drawing.seats[usize::from(drawing.places.cast.hidden())..], drawing.circle);
    Some(match drawing.circle {
        Some(circle) if edge.on_cycle => Route::along(circle, from, to),
        _ => Route::between(&drawing.places.seating, others, [from, to], has_opposite),
    })
}

fn arrow(drawing: &Drawing<'_>, (edge, kind, route): Arrow<'_>) -> Item {
    let EdgeView { from, to, on_cycle, soft } = *edge;
    let radius = drawing.places.seating.radius;
    let (line, head) = route.paths(radius + 4.0, if on_cycle { radius * 0.75 } else { 11.0 });
    let language = drawing.page.language;
    let label = match kind {
        "hard" => Some(say!(language, "{from} waits for {to}")),
        _ if soft => Some(say!(language, "{from} is queued behind {to}")),
        _ => None,
    };
    let way = path("way", line).with_some("pathLength", (kind == "hard").then_some("1"));
    let tip = Area::around(route.before_end(radius + 10.0), (8.0, 8.0));
    group(["wait", kind], [way, path("head", head).filling(tip).role(Role::Icon)])
        .class(on_cycle.then_some("lit"))
        .key(format!("{from}-{to}-{kind}"))
        .with("data-edge", format!("{from}>{to}"))
        .with_some("role", label.is_some().then_some("img"))
        .with_some("aria-label", label)
}

/// Lists the waits that have ended but are still in the collector's graph, each once.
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
