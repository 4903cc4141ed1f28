//! The arcs on which messages cross the map. Each bends so that it passes other nodes by.

use crate::player::map::layout::{Chart, Site};
use crate::shared::geometry::{Area, Body, Lane, Layout, Point, RING_GAP};

/// The bends that are tried, as shares of a link's length. Positive ones lead away from the map's
/// centre.
const BENDS: [f64; 6] = [0.1, -0.1, 0.24, -0.24, 0.4, -0.4];
/// The number of points at which an arc is tested.
const SAMPLES: u8 = 16;
/// The largest distance of a direction's control point from that of its link.
const MAX_SPREAD: f64 = 26.0;

/// Chooses the bend of each link. That from `low` to `high` is at `low * nodes + high`, and is
/// positive to the right.
pub(super) fn bends(layout: &Layout, sites: &[Site], area: Area) -> Vec<f64> {
    let count = layout.bodies();
    let mut bends = vec![0.0; count * count];
    for (low, high) in (0..count).flat_map(|low| (low + 1..count).map(move |high| (low, high))) {
        let others = (0..count).filter(|node| *node != low && *node != high);
        let titles = sites.iter().filter_map(|site| site.title);
        let obstacles: Vec<Area> = others.map(|node| layout.card(node)).chain(titles).collect();
        let collisions = |bend: &f64| {
            let lane = arc(layout, low, high, *bend, 0.0);
            let points = (1..SAMPLES).map(|it| lane.at(f64::from(it) / f64::from(SAMPLES)));
            let collides = |point: &Point| {
                let near = Area::around(*point, (MAX_SPREAD, MAX_SPREAD));
                !area.contains(near) || obstacles.iter().any(|it| it.overlaps(near))
            };
            points.filter(collides).count()
        };
        let straight = Lane::straight(layout.place(low), layout.place(high));
        let outwards = -straight.side(area.card().centre()).signum();
        let best = BENDS.map(|bend| bend * outwards).into_iter().min_by_key(collisions);
        bends[low * count + high] = best.unwrap_or(0.0);
    }
    bends
}

/// Returns the link between two nodes if `beside` is 0, and the lane of this direction if it is 1.
pub(super) fn route(layout: &Layout, from: usize, to: usize, beside: f64) -> Lane {
    let index = from.min(to) * layout.bodies() + from.max(to);
    let bend = Chart::of(layout).and_then(|chart| chart.bends.get(index)).map_or(0.0, |it| *it);
    arc(layout, from, to, if from < to { bend } else { -bend }, beside)
}

fn arc(layout: &Layout, from: usize, to: usize, bend: f64, beside: f64) -> Lane {
    let (start, end) = (layout.place(from), layout.place(to));
    let length = start.distance(end).max(1.0);
    let right = |point: Point, by: f64| {
        let share = by / length;
        Point::new(point.x - (end.y - start.y) * share, point.y + (end.x - start.x) * share)
    };
    let middle = right(start.towards(end, 0.5), bend * length);
    let edge = |node: usize| {
        let body = match layout.body(node) {
            Body::Disc { centre, radius } => Body::Disc { centre, radius: radius + RING_GAP + 4.0 },
            Body::Card { centre, half_width, half_height } => {
                Body::Card { centre, half_width: half_width + 3.0, half_height: half_height + 3.0 }
            }
        };
        right(body.edge(middle), 7.0 * beside)
    };
    let (from, to) = (edge(from), edge(to));
    let between = from.distance(to);
    let via = right(from.towards(to, 0.5), bend * between + beside * MAX_SPREAD.min(between / 4.0));
    Lane { from, to, via: Some(via) }
}
