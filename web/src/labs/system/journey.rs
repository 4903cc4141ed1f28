//! The line of an order through the picture: its stations, its failed tries and its ticket.

use lockstep_core::labs::system::SystemView;
use lockstep_core::labs::system::route::{FailedTry, Setback};
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::OrderView;

use crate::labs::system::plan::Plan;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::tenths;

/// The radius of the line's corners.
const CORNER: f64 = 11.0;
/// The distance between an errand and the stub of a failed try.
const STUB_DROP: f64 = 5.0;

/// The way of an order, in the units of a plan.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Journey {
    /// The stage that the ticket is at, or `None` at the post.
    pub(super) reach: Option<Stage>,
    /// The corners of the line, from the shop to the ticket.
    pub(super) line: Vec<Point>,
    /// The stations that the order has passed.
    pub(super) passed: Vec<(Stage, Point)>,
    /// The corners of each errand from a [spine](Plan::spine) to the node that has served it.
    pub(super) errands: Vec<[Point; 3]>,
    /// Each failed try, with the corners of its stub.
    pub(super) stubs: Vec<(FailedTry, [Point; 4])>,
}

/// Returns the furthest stage of an order, or `None` if it has reached the post. An order that
/// has shipped is with a worker again while that worker packs a redelivery.
pub(super) fn reach(system: &SystemView, order: &OrderView) -> Option<Stage> {
    let route = &order.route;
    let is_packed = || {
        let mut workers = system.queue.consumers.iter();
        let worker = workers.find(|it| it.up && Some(it.node) == route.node(Stage::Worker));
        let mut held = worker.into_iter().flat_map(|worker| &worker.pocket);
        held.any(|held| held.body.split(' ').next() == Some(&order.name))
    };
    match order.timing.stage {
        Some(stage) => Some(stage),
        None if route.deliveries > route.handovers.max(order.parcels) && is_packed() => {
            Some(Stage::Worker)
        }
        None if order.parcels > 0 => None,
        None => {
            let spent_us = order.timing.spent_us(0);
            let last = Stage::ALL.into_iter().rfind(|stage| spent_us[*stage as usize] > 0);
            last.or(Some(Stage::Lock))
        }
    }
}

/// Returns the centre of the tag of an order's item, among the `tags` of a machine.
fn tag_of(system: &SystemView, order: &OrderView, tags: Area) -> Point {
    let mut items = (0..3).zip(&system.shop.stock);
    let nth = items.find(|(_, item)| Some(&item.name) == order.item.as_ref()).map_or(2, |it| it.0);
    tags.column(nth, if system.shop.stock.len() > 2 { 3 } else { 2 }).centre()
}

/// Returns the point at which a node serves a stage of an order that has come so far. A hit visits
/// no machine, and neither does a price from another shop's cache.
fn served(
    plan: &Plan,
    (system, order): (&SystemView, &OrderView),
    stage: Stage,
    reach: Option<Stage>,
) -> Option<Point> {
    if stage == Stage::Sale {
        let has_begun = reach == Some(stage) || order.timing.spent_us(0)[stage as usize] > 0;
        return has_begun.then_some(plan.store().port);
    }
    let node = order.route.node(stage)?.index();
    match (plan.machines.get(node), stage) {
        (Some(machine), Stage::Price) => {
            let tag = tag_of(system, order, machine.tags);
            Some(match plan.spine {
                Some(_) => Point::new(tag.x, plan.station(stage, node).y),
                None => plan.point(plan.split(tag).0, machine.rail),
            })
        }
        (Some(_), _) | (None, Stage::Worker) => Some(plan.station(stage, node)),
        (None, _) => None,
    }
}

/// Returns the corners of the way to a point, which crosses the flow at the `turn` with this index.
fn leg(plan: &Plan, from: Point, turn: usize, to: Point) -> [Point; 3] {
    let corner = |end: Point| plan.point(plan.turns[turn], plan.split(end).1);
    [corner(from), corner(to), to]
}

/// Returns the corners of a failed try's stub, which leaves the line at or after `from`.
fn stub(plan: &Plan, from: Point, failed: FailedTry) -> [Point; 4] {
    let (stage, machine) = (failed.stage, plan.machines.get(failed.node.index()));
    let mut end = plan.station(stage, failed.node.index());
    if let Some(junction) = plan.junction(stage) {
        // It runs just below the errand that went on to another node.
        let start = junction.shifted(0.0, STUB_DROP);
        end.y = end.y.max(start.y) + if machine.is_some() { 2.0 * STUB_DROP } else { 0.0 };
        return [start, start, Point::new(end.x, start.y), end];
    }
    if let (Stage::Lock, Some(machine)) = (stage, machine) {
        let [ring, pulses] = [machine.ring, machine.pulses].map(|it| plan.split(it.centre()).0);
        end = plan.point(ring.max(pulses), machine.rail);
    }
    let [first, second, _] = leg(plan, from, stage as usize, end);
    [from, first, second, end]
}

impl Journey {
    /// Traces the order of the shop on node `shop`. The ticket has covered the fraction `progress`
    /// of the way to its present station.
    pub(super) fn of(
        plan: &Plan,
        (system, order): (&SystemView, &OrderView),
        shop: usize,
        progress: f64,
    ) -> Self {
        let (reach, route) = (reach(system, order), &order.route);
        let mut line = vec![plan.station(Stage::Lock, shop)];
        line.extend(plan.spine.map(|across| plan.point(plan.split(line[0]).0, across)));
        let mut journey =
            Self { reach, line, passed: Vec::new(), errands: Vec::new(), stubs: Vec::new() };
        let mut last_leg = 0;
        for stage in Stage::ALL {
            // The ticket stands for a node that is being asked again.
            let asked = route.node(stage).filter(|_| reach == Some(stage));
            let is_over = |it: &&FailedTry| it.why != Setback::NoAnswer || Some(it.node) != asked;
            for failed in route.failed.iter().filter(|it| it.stage == stage).filter(is_over) {
                journey.stubs.push((*failed, stub(plan, journey.end(), *failed)));
            }
            let served = served(plan, (system, order), stage, reach);
            let is_hit = stage == Stage::Price && route.is_hit;
            let junction = plan.junction(stage).filter(|_| served.is_some() || is_hit);
            if let Some(station) = junction.or(served) {
                last_leg = if journey.passed.is_empty() { 0 } else { journey.line.len() - 1 };
                journey.line.extend(leg(plan, journey.end(), stage as usize, station));
                journey.passed.push((stage, station));
            }
            // The errand leaves once the ticket has reached its junction.
            let ends = junction.zip(served).filter(|_| reach != Some(stage) || progress >= 1.0);
            let errand = |(from, to): (Point, Point)| [from, Point::new(to.x, from.y), to];
            journey.errands.extend(ends.map(errand));
            if reach == Some(stage) {
                break;
            }
        }
        if reach.is_none() {
            last_leg = journey.line.len() - 1;
            journey.line.extend(leg(plan, journey.end(), Stage::ALL.len(), plan.post().port));
        } else {
            journey.passed.pop();
        }
        journey.shorten(last_leg, progress);
        journey
    }

    /// Returns the place of the ticket.
    pub(super) fn end(&self) -> Point {
        self.line[self.line.len() - 1]
    }

    /// Cuts the line after the fraction `progress` of its part from the corner `first` on.
    fn shorten(&mut self, first: usize, progress: f64) {
        let length: f64 = self.line[first..].windows(2).map(|it| it[0].distance(it[1])).sum();
        let mut excess = length * (1.0 - progress);
        while let [.., before, end] = self.line[first..]
            && excess > 0.0
        {
            let length = before.distance(end);
            self.line.pop();
            if length > excess {
                self.line.push(end.towards(before, excess / length));
            }
            excess -= length;
        }
    }
}

/// Returns the SVG path through `corners`, with each corner rounded.
pub(super) fn path(corners: &[Point]) -> String {
    let pair = |point: Point| format!("{} {}", tenths(point.x), tenths(point.y));
    let mut points = corners.to_vec();
    points.dedup();
    let [first, .., last] = points[..] else { return String::new() };
    let mut path = format!("M{}", pair(first));
    for three in points.windows(3) {
        let corner = three[1];
        let near = |other: Point| corner.towards(other, (CORNER / corner.distance(other)).min(0.5));
        path += &format!("L{}Q{} {}", pair(near(three[0])), pair(corner), pair(near(three[2])));
    }
    path + "L" + &pair(last)
}
