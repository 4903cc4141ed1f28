//! The warning that a run's timeouts are too short for its distances.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{LabConfig, NodeName};
use lockstep_core::sim::time::MILLISECOND_US;

use crate::new_run::places::pairs;

/// A timeout that is too short. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Advice {
    /// Even the best placed server hears from a majority only after the longest election timeout.
    NoElection { majority_us: u64 },
    /// This server hears from a majority only after the shortest election timeout.
    SlowElection { server: NodeName, majority_us: u64 },
    /// A timeout of the lab is shorter than the longest round trip.
    ShortSetting { setting: AnySetting, round_trip_us: u64 },
}

/// Returns the most serious warning about a valid configuration.
pub(super) fn advice(config: &LabConfig) -> Option<Advice> {
    elections(config).or_else(|| short_setting(config))
}

fn elections(config: &LabConfig) -> Option<Advice> {
    let voters = if config.voters == 0 { config.servers } else { config.voters };
    let servers = || (1..=voters).map(NodeName::Server).filter(|_| config.lab().has_raft());
    let trip_us = |one, other| {
        let places = config.places.of(one).zip(config.places.of(other));
        places.and_then(|(one, other)| config.places.round_trip_us(one, other)).unwrap_or(0)
    };
    // The shortest round trip within which a server reaches more than half of the voters.
    let majority_us = |server| {
        let trips_us = || servers().map(move |peer| trip_us(server, peer));
        let reached = |limit_us: u64| trips_us().filter(|it| *it <= limit_us).count();
        trips_us().filter(|it| 2 * reached(*it) > usize::from(voters)).min().unwrap_or(0)
    };
    let best_us = servers().map(majority_us).min()?;
    let server = servers().max_by_key(|server| majority_us(*server))?;
    if best_us >= config.election_max_us {
        return Some(Advice::NoElection { majority_us: best_us });
    }
    let majority_us = majority_us(server);
    (majority_us >= config.election_min_us).then_some(Advice::SlowElection { server, majority_us })
}

fn short_setting(config: &LabConfig) -> Option<Advice> {
    let trips = pairs(&config.places).into_iter();
    let round_trip_us = trips.filter_map(|[one, other]| config.places.round_trip_us(one, other));
    let round_trip_us = round_trip_us.max()?;
    let is_short = |setting: &AnySetting| {
        let time_us = config.setting(*setting).unwrap_or(0) * MILLISECOND_US;
        // 0 switches a timeout off.
        setting.is_time() && setting.name().contains("timeout") && (1..round_trip_us).contains(&time_us)
    };
    let setting = AnySetting::of_lab(config.lab()).find(is_short)?;
    Some(Advice::ShortSetting { setting, round_trip_us })
}
