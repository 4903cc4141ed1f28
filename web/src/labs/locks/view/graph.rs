//! The wait-for graph: its arrows, and the circle of a deadlock.
//!
//! An arrow is solid if the other client holds the lock (a hard edge), dashed if it is only ahead
//! in the line (a soft edge), and dotted if only the collector believes in it. A thin arrow with a
//! hollow head is a request for a held lock that has not reached the table yet, or a next step that
//! would close a cycle.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::view::EdgeView;
use yew::prelude::*;

use crate::labs::figure::rounded;
use crate::labs::locks::picture::index;
use crate::labs::locks::route::Route;
use crate::labs::locks::view::card::next_lock;
use crate::labs::locks::view::text::{bold, bold_width, plain};
use crate::labs::locks::view::{Drawing, deadlock};
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::tenths;
use crate::shared::words::{say, tr};

/// The most arrows outside a deadlock that have labels.
const MAX_LABELLED: usize = 4;
/// The least radius of the ring at which a label has more than the resource's name.
const MIN_WORDY_RADIUS: f64 = 84.0;
/// The most edges of which all are drawn. With more, a waiter points only to the one just ahead.
const MAX_UNFOLDED: usize = 10;

/// Draws the graph without its clients.
pub(super) fn graph(drawing: &Drawing<'_>) -> Html {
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
    let size = 2.0 * places.seating.radius - 4.0;
    let discs = drawing.seats.iter().map(|seat| Area::around(*seat, (size, size)));
    let mut taken: Vec<Area> = discs.chain(inscribed).collect();
    let are_few = edges.len() <= locks.cycle.len() + MAX_LABELLED;
    let (mut arrows, mut labels, mut heads) = (Vec::new(), Vec::new(), Vec::new());
    for (nth, (edge, kind)) in edges.iter().copied().enumerate() {
        // A client can wait for another both as a holder and as a waiter ahead of it.
        let is_drawn = |(other, _): &(&EdgeView, _)| (other.from, other.to) == (edge.from, edge.to);
        let is_opposite = |(it, _): &(&EdgeView, _)| (it.to, it.from) == (edge.from, edge.to);
        let route = route(drawing, edge, edges.iter().any(is_opposite));
        let Some(route) = route.filter(|_| !edges[..nth].iter().any(is_drawn)) else { continue };
        arrows.push(arrow(drawing, edge, kind, route));
        if edge.on_cycle {
            heads.push(Area::around(route.before_end(size * 0.75), (size * 0.4, size * 0.4)));
        } else {
            // The deadlock's edges come first, and their heads must stay visible.
            taken.append(&mut heads);
        }
        if (edge.on_cycle || are_few)
            && let Some(text) = reason(drawing, edge, kind)
        {
            labels.extend(label(drawing, edge, &text, route, &mut taken));
        }
    }
    let title = places.title.map(|at| {
        bold("column-head start", at, tr!(page.language, "Wait-for graph"), f64::INFINITY)
    });
    let disc = circle.map(|circle| {
        let [cx, cy, r] = [circle.centre.x, circle.centre.y, circle.radius].map(tenths);
        html! { <circle class="deadlock" {cx} {cy} {r} /> }
    });
    html! {
        <g class="graph">
            <g>{ for title }</g>
            <g>{ for disc }</g>
            <g>{ for arrows.into_iter().rev() }</g>
            <g aria-hidden="true">{ for labels }</g>
            <g>{ for inscription }</g>
        </g>
    }
}

/// Tells whether an edge joins two neighbours in a line.
fn is_next(locks: &LocksView, edge: &EdgeView) -> bool {
    let mut neighbours = locks.resources.iter().flat_map(|lock| lock.queue.windows(2));
    neighbours.any(|two| (two[0].client, two[1].client) == (edge.to, edge.from))
}

fn route(drawing: &Drawing<'_>, edge: &EdgeView, has_opposite: bool) -> Option<Route> {
    let seat = |name| drawing.seats.get(index(drawing.locks, name)?).copied();
    let (from, to) = (seat(edge.from)?, seat(edge.to)?);
    let others = (drawing.seats, drawing.circle);
    Some(match drawing.circle {
        Some(circle) if edge.on_cycle => Route::along(circle, from, to),
        _ => Route::between(&drawing.places.seating, others, [from, to], has_opposite),
    })
}

fn arrow(drawing: &Drawing<'_>, edge: &EdgeView, kind: &'static str, route: Route) -> Html {
    let EdgeView { from, to, on_cycle, soft } = *edge;
    let radius = drawing.places.seating.radius;
    let (line, head) = route.paths(radius + 4.0, if on_cycle { radius * 0.75 } else { 11.0 });
    let language = drawing.page.language;
    let label = match kind {
        "hard" => Some(say!(language, "{from} waits for {to}")),
        _ if soft => Some(say!(language, "{from} is queued behind {to}")),
        _ => None,
    };
    html! {
        <g
            key={format!("{from}-{to}-{kind}")}
            class={classes!("wait", kind, on_cycle.then_some("lit"))}
            data-edge={format!("{from}>{to}")}
            role={label.is_some().then_some("img")}
            aria-label={label}
        >
            <path class="way" d={line} pathLength={(kind == "hard").then_some("1")} />
            <path class="head" d={head} />
        </g>
    }
}

/// Says why a client waits.
fn reason(drawing: &Drawing<'_>, edge: &EdgeView, kind: &str) -> Option<String> {
    let (Drawing { locks, places, .. }, language) = (*drawing, drawing.page.language);
    if kind == "ghost" {
        return Some(say!(language, "outdated", context = "an edge of a wait-for graph"));
    }
    let (client, ahead) = (&locks.clients[index(locks, edge.from)?], edge.to);
    let mut locks = locks.resources.iter();
    let queued = locks.find(|lock| lock.queue.iter().any(|it| it.client == edge.from));
    let asked = || client.waits.as_ref().map(|wait| wait.resource.as_str());
    let next = || next_lock(client)?.split(' ').next();
    let resource = queued.map(|it| it.name.as_str()).or_else(asked).or_else(next)?;
    Some(match queued {
        _ if edge.soft => say!(language, "behind {ahead}"),
        _ if places.seating.ring.radius < MIN_WORDY_RADIUS => resource.to_owned(),
        None if client.waits.is_none() => say!(language, "will want {resource}"),
        _ => say!(language, "wants {resource}"),
    })
}

/// Draws a text on an arrow, at the first place that is not `taken`.
fn label(
    drawing: &Drawing<'_>,
    edge: &EdgeView,
    text: &str,
    route: Route,
    taken: &mut Vec<Area>,
) -> Option<Html> {
    let (zone, size) = (drawing.places.seating.zone, (bold_width(text) + 12.0, 20.0));
    let around = |at: Point| {
        let x = at.x.min(zone.left + zone.width - size.0 / 2.0).max(zone.left + size.0 / 2.0);
        Area::around(Point::new(x, at.y.min(zone.bottom() - 10.0).max(zone.top + 10.0)), size)
    };
    let is_free = |area: &Area| !taken.iter().any(|other| other.overlaps(*area));
    let area = route.points().into_iter().take(5).map(around).find(is_free)?;
    taken.push(area);
    let draw = if edge.on_cycle { bold } else { plain };
    Some(html! {
        <g class={classes!("reason", edge.on_cycle.then_some("lit"))}>
            { rounded("", area, 10.0) }
            { draw("", area.centre(), text, area.width) }
        </g>
    })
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
