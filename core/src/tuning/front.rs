//! The Pareto front, and the settings that compete for the recommendation.

use super::plan::Plan;
use super::search::Point;

/// The most settings that compete for the recommendation besides the front.
const CONTENDERS: usize = 4;

/// Returns a point's outage and rate of needless elections on the search's seeds, unless it failed.
fn costs(point: &Point) -> Option<(u64, u64)> {
    Some((point.searched.outage_us?, point.searched.needless_per_hour()))
}

/// Marks the points that no other point beats in outage or needless elections without being worse
/// in the other. Of equal points, the one with the fewest heartbeats wins, then the first.
pub(super) fn mark(points: &mut [Point]) {
    points.iter_mut().for_each(|point| point.on_front = false);
    let mut below = u64::MAX;
    // Walk along the front: each next point is the fastest that is quieter than the last.
    loop {
        let quieter = points.iter_mut().filter(|it| costs(it).is_some_and(|it| it.1 < below));
        let next = quieter.min_by_key(|it| (costs(it), u64::MAX - it.timeouts.heartbeat_us));
        let Some(next) = next else { return };
        (next.on_front, below) = (true, next.searched.needless_per_hour());
    }
}

/// Returns the indices of the settings that are most likely to be recommended.
///
/// The first is the quietest with a margin that is no slower than the present setting. Its lead may
/// be luck, so each further one is the best with a timeout that is at least a fifth longer.
pub(super) fn contenders(plan: &Plan, points: &[Point]) -> Vec<usize> {
    let best = |shortest_us: u64, slowest_us: u64| {
        let eligible = points.iter().enumerate().skip(1).filter_map(|(index, point)| {
            let (outage_us, needless) = costs(point)?;
            let is_long = point.timeouts.election_min_us >= shortest_us;
            let is_eligible = plan.has_margin(point.timeouts) && is_long && outage_us <= slowest_us;
            is_eligible.then_some((needless, outage_us, index))
        });
        eligible.min().map(|(.., index)| index)
    };
    let present_us = points.first().and_then(|present| present.searched.outage_us);
    let slowest_us = present_us.unwrap_or(u64::MAX);
    let first = best(0, slowest_us).or_else(|| best(0, u64::MAX));
    let next = |last: &usize| best(points[*last].timeouts.election_min_us * 6 / 5, slowest_us);
    std::iter::successors(first, next).take(CONTENDERS).collect()
}
