//! The Pareto front, and the settings that compete for the recommendation.

use super::plan::Plan;
use super::search::Point;
use super::verdict::{Objection, weighted};

/// The most settings that compete for the recommendation by their outage, besides the front.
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
/// The first is the quietest that could be recommended and is no slower than the present setting.
/// Its lead may be luck, so each further one is the best with a timeout that is at least a fifth
/// longer.
pub(super) fn contenders(plan: &Plan, points: &[Point]) -> Vec<usize> {
    let best = |shortest_us: u64, slowest_us: u64| {
        let eligible = sound(plan, points, slowest_us).filter(|(_, point, _)| {
            point.objection.is_none() && point.timeouts.election_min_us >= shortest_us
        });
        let best = eligible.min_by_key(|(_, it, speed)| (it.searched.needless_per_hour(), *speed));
        best.map(|(index, ..)| index)
    };
    let slowest_us = present_outage_us(points);
    let first = best(0, slowest_us).or_else(|| best(0, u64::MAX));
    let next = |last: &usize| best(points[*last].timeouts.election_min_us * 6 / 5, slowest_us);
    std::iter::successors(first, next).take(CONTENDERS).collect()
}

/// Returns the indices of the settings that do best on the whole script: in elections and in
/// requests, with the present outage and with any. An index may occur several times.
pub(super) fn steadiest(plan: &Plan, points: &[Point]) -> Vec<usize> {
    let best = |(slowest_us, by_requests): (u64, bool)| {
        let best = sound(plan, points, slowest_us).min_by_key(|(_, point, speed)| {
            let (metrics, script) = (&point.searched, point.searched.script.unwrap_or_default());
            let first = if by_requests { script.timed_out } else { metrics.needless_per_hour() };
            (script.stuck_runs, first, script.elections, metrics.needless, *speed)
        });
        best.map(|(index, ..)| index)
    };
    let aims = [false, true].map(|it| [(present_outage_us(points), it), (u64::MAX, it)]);
    aims.into_iter().flatten().filter_map(best).collect()
}

/// Returns the index of the quietest and then fastest sound setting, however it does on the script.
pub(super) fn fastest(plan: &Plan, points: &[Point]) -> Option<usize> {
    let all = sound(plan, points, u64::MAX);
    all.min_by_key(|(_, it, speed)| (it.searched.needless_per_hour(), *speed)).map(|it| it.0)
}

/// Returns the indices of settings that may cure the present one, whatever their outage: two that
/// kept a stalled leader in all their runs, and three if its slowest majority failed to elect.
pub(super) fn cures(plan: &Plan, points: &[Point]) -> Vec<usize> {
    let keeps_leader = |it: &Point| it.searched.kept_leader_runs == Some(it.searched.runs);
    let mut cures: Vec<_> = ladder(plan, points, keeps_leader).take(2).collect();
    if points.first().is_some_and(|present| present.searched.majority_failed_runs > 0) {
        cures.extend(ladder(plan, points, |_| true).take(3));
    }
    cures
}

/// Lists the index of the quietest and then fastest sound setting that is eligible. Its success may
/// be luck, so each further one is the best with a timeout that is at least a fifth longer.
fn ladder(
    plan: &Plan,
    points: &[Point],
    is_eligible: fn(&Point) -> bool,
) -> impl Iterator<Item = usize> {
    let best = move |shortest_us: u64| {
        let eligible = sound(plan, points, u64::MAX).filter(|(_, point, _)| {
            is_eligible(point) && point.timeouts.election_min_us >= shortest_us
        });
        let best = eligible.min_by_key(|(_, it, speed)| (it.searched.needless_per_hour(), *speed));
        best.map(|(index, ..)| index)
    };
    std::iter::successors(best(0), move |last| best(points[*last].timeouts.election_min_us * 6 / 5))
}

fn present_outage_us(points: &[Point]) -> u64 {
    points.first().and_then(|present| present.searched.outage_us).unwrap_or(u64::MAX)
}

/// Lists the other settings that have a margin, let every majority elect, and have an outage of at
/// most `slowest_us`. Each comes with its index and its outage for ranking.
fn sound<'a>(
    plan: &'a Plan,
    points: &'a [Point],
    slowest_us: u64,
) -> impl Iterator<Item = (usize, &'a Point, u64)> {
    points.iter().enumerate().skip(1).filter_map(move |(index, point)| {
        let outage_us = point.searched.outage_us.filter(|it| *it <= slowest_us)?;
        let is_sound =
            plan.has_margin(point.timeouts) && point.objection != Some(Objection::Majority);
        is_sound.then(|| (index, point, weighted(outage_us, point.switches)))
    })
}
