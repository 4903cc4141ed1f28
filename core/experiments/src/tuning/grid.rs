//! The settings to try: a coarse grid, and the neighbours of good settings.
//!
//! All times are whole milliseconds with two significant digits, as a person would configure them.
//! For etcd, a timeout is a whole number of heartbeat intervals instead.

use std::iter::successors;

use lockstep_kernel::time::MILLISECOND_US;

use super::etcd;
use super::plan::{LONGEST_TIME_US, Plan};
use super::timeouts::Timeouts;

/// The most values of the shortest election timeout in the coarse grid's geometric series.
const LEVELS: usize = 7;
/// The spreads of the coarse grid, in percent of the shortest election timeout.
const SPREADS: [u64; 3] = [100, 50, 25];
/// The narrowest spread that is tried, in percent of the shortest election timeout.
const MIN_SPREAD: u64 = 20;
/// Further timeouts for the longest stall, in percent of the shortest that outlasts it. A server
/// can stay silent after a stall, for example until its streams have reconnected.
const LONGER: [u64; 2] = [130, 200];

/// Returns the coarse grid. It spans timeouts from little more than one heartbeat to well beyond
/// the longest round trip, and includes the present one and some that outlast the stalls.
pub(super) fn coarse(plan: &Plan) -> Vec<Timeouts> {
    let floor_us = plan.min_heartbeat_us;
    let high_us = (4 * plan.round_trip_us).max(10 * floor_us).max(plan.present.election_min_us);
    let low_us = if plan.is_etcd { etcd::MIN_HEARTBEATS * floor_us } else { floor_us * 3 / 2 };
    let series = |percent: u64| {
        let times = successors(Some(high_us), move |time_us| Some(time_us * 100 / percent));
        times.take_while(move |time_us| *time_us > low_us)
    };
    let percent = (140..).step_by(10).find(|percent| series(*percent).count() <= LEVELS);
    // The last two are the shortest timeout that can be recommended, and the shortest of all.
    let safe_us = (plan.margin * floor_us).max(plan.round_trip_us);
    let levels = series(percent.unwrap_or(200)).chain([safe_us, floor_us * 5 / 4]);
    let mut grid = Vec::new();
    // Each pass covers the whole range, so the first results already show its shape.
    for spread in SPREADS {
        for min_us in levels.clone() {
            for heartbeat_us in [min_us / plan.margin, floor_us] {
                grid.push(setting(plan, min_us, min_us * spread / 100, heartbeat_us));
            }
        }
    }
    grid.extend(outlasting(plan, plan.survived_stall_us, &[]));
    grid.extend(plan.risky_stall().iter().flat_map(|it| outlasting(plan, it.length_us, &LONGER)));
    grid
}

/// Returns the shortest settings that outlast a stall, and some that are `longer`, in percent.
/// There are none for a stall that is too long, or that every setting with a margin outlasts.
fn outlasting(plan: &Plan, stall_us: u64, longer: &[u64]) -> Vec<Timeouts> {
    let (floor_us, silence_us) = (plan.min_heartbeat_us, stall_us + plan.round_trip_us);
    if !(1..=LONGEST_TIME_US).contains(&stall_us) || silence_us <= (plan.margin - 1) * floor_us {
        return Vec::new();
    }
    let above = |heartbeat_us: u64, percent: u64, spread: u64| {
        let min_us = (silence_us + heartbeat_us).max(plan.margin * heartbeat_us) * percent / 100;
        setting(plan, min_us, min_us * spread / 100, heartbeat_us)
    };
    let present_us = plan.present.heartbeat_us.max(floor_us);
    let shortest = [present_us, floor_us].map(|it| [above(it, 100, 100), above(it, 100, 25)]);
    let longer = longer.iter().map(|percent| above(present_us, *percent, 50));
    shortest.into_iter().flatten().chain(longer).collect()
}

/// Returns the settings that differ from `centre` by one notch.
pub(super) fn neighbours(plan: &Plan, centre: Timeouts) -> [Timeouts; 6] {
    let Timeouts { election_min_us: min_us, election_max_us, heartbeat_us } = centre;
    let spread_us = election_max_us - min_us;
    [
        setting(plan, min_us * 5 / 6, spread_us, heartbeat_us * 5 / 6),
        setting(plan, min_us * 6 / 5, spread_us, heartbeat_us),
        setting(plan, min_us, spread_us * 3 / 2, heartbeat_us),
        setting(plan, min_us, spread_us * 2 / 3, heartbeat_us),
        setting(plan, min_us, spread_us, heartbeat_us * 3 / 2),
        setting(plan, min_us, spread_us, heartbeat_us * 2 / 3),
    ]
}

/// Returns settings with longer timeouts than `longest_us`, for a grid that had no quiet setting.
pub(super) fn beyond(plan: &Plan, longest_us: u64) -> [Timeouts; 3] {
    [2, 4, 8].map(|factor| {
        setting(plan, factor * longest_us, factor * longest_us / 2, longest_us / plan.margin)
    })
}

/// Rounds a setting and brings it within the plan's bounds. The timeout is rounded up and the
/// heartbeat interval down, which keeps the margin between them.
fn setting(plan: &Plan, min_us: u64, spread_us: u64, heartbeat_us: u64) -> Timeouts {
    let up = |time_us: u64| time_us.next_multiple_of(unit_us(time_us));
    let min_us = up(min_us.min(2 * LONGEST_TIME_US).max(plan.min_heartbeat_us * 5 / 4));
    let longest_us = if plan.is_etcd { min_us / etcd::MIN_HEARTBEATS } else { min_us * 4 / 5 };
    let heartbeat_us = heartbeat_us.min(longest_us);
    let heartbeat_us =
        (heartbeat_us - heartbeat_us % unit_us(heartbeat_us)).max(plan.min_heartbeat_us);
    if plan.is_etcd {
        return etcd::timeouts(min_us, heartbeat_us);
    }
    Timeouts {
        election_min_us: min_us,
        election_max_us: up(min_us + spread_us.clamp(min_us * MIN_SPREAD / 100, 4 * min_us)),
        heartbeat_us,
    }
}

/// Returns the value of a time's second significant digit, and at least a millisecond.
fn unit_us(time_us: u64) -> u64 {
    10_u64.pow(time_us.max(10 * MILLISECOND_US).ilog10() - 1)
}
