//! Warnings about a configuration that is valid but will work badly.
//!
//! Raft requires *broadcastTime ≪ electionTimeout ≪ MTBF* (§5.6), where the broadcast time is a
//! round trip to all servers, including their disk writes. The thresholds here come from
//! experiments: `core/labs/raft/tests/advice.rs` runs clusters on both sides of each.
//!
//! All arithmetic uses integers. It uses mean delays where a single slow message does no harm.

use lockstep_framework::lab::config::fields::Field;
use lockstep_framework::lab::{LabConfig, NodeName};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::place::delay_us;
use lockstep_kernel::time::SECOND_US;
use lockstep_raft::client::MAX_TRIES;
use lockstep_raft::setting::{Reads, Setting, SettingValues};

/// A warning about a configuration. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Warning {
    /// Votes arrive about when the candidate times out, so elections take several tries
    /// (Raft §5.6).
    SlowBroadcast {
        /// The mean time from a vote request to its reply.
        round_trip_us: u64,
    },
    /// The gap between heartbeats can exceed the election timeout (Raft §5.2).
    RareHeartbeats {
        /// The longest time between the arrivals of two consecutive heartbeats.
        gap_us: u64,
    },
    /// The range of election timeouts is so narrow that votes split (Raft §9.3).
    NarrowTimeouts {
        /// A sufficient width for the range.
        enough_us: u64,
    },
    /// So many consecutive heartbeats are lost that followers start needless elections.
    LossyLinks {
        /// The expected number of such timeouts per minute.
        a_minute: u64,
    },
    /// A cluster with one server fewer would tolerate as many failures.
    EvenServers {
        /// The number of failures tolerated.
        tolerated: u8,
    },
    /// Clients time out before an answer can arrive, so their outcomes stay unknown.
    ShortRequests {
        /// The time that an answer may take.
        answer_us: u64,
    },
    /// Without sessions, a request that the network duplicates is executed twice (Raft §8).
    DoubledRequests,
    /// Without sessions, a retried request may be executed twice (Raft §8).
    RepeatedRequests,
    /// Leases are unsafe without check quorum: followers must not vote while they hear from a
    /// leader (dissertation §6.4.1).
    UnguardedLease,
}

impl Warning {
    /// Returns the numeric field to change, if that fixes the warning.
    #[must_use]
    pub const fn field(self) -> Option<Field> {
        match self {
            Self::SlowBroadcast { .. } => Some(Field::ElectionMin),
            Self::NarrowTimeouts { .. } => Some(Field::ElectionMax),
            Self::RareHeartbeats { .. } => Some(Field::Heartbeat),
            Self::LossyLinks { .. } => Some(Field::Loss),
            Self::EvenServers { .. } => Some(Field::Servers),
            Self::ShortRequests { .. } => Some(Field::RequestTimeout),
            Self::DoubledRequests => Some(Field::Duplicate),
            Self::RepeatedRequests | Self::UnguardedLease => None,
        }
    }

    /// Returns the setting to change, if that fixes the warning.
    #[must_use]
    pub const fn setting(self) -> Option<Setting> {
        match self {
            Self::RepeatedRequests => Some(Setting::Sessions),
            Self::UnguardedLease => Some(Setting::CheckQuorum),
            _ => None,
        }
    }
}

/// Returns the mean message delay, in microseconds.
fn mean_delay_us(network: &LinkSettings) -> u64 {
    let LinkSettings { delay_min_us, delay_max_us, reorder, .. } = *network;
    // A reordered message is delayed by up to four times the longest delay, so twice on average.
    let held_up = (u128::from(delay_max_us) * 2 * u128::from(reorder.parts())) >> 32;
    u64::midpoint(delay_min_us, delay_max_us) + u64::try_from(held_up).unwrap_or(u64::MAX)
}

/// Lists the round trips from a node to the servers, in microseconds; `None` within a place.
fn trips_us(config: &LabConfig, from: NodeName) -> impl Iterator<Item = Option<u64>> {
    let places = &config.places;
    let trip_us = move |to| places.round_trip_us(places.of(from)?, places.of(to)?);
    (1..=config.servers).map(NodeName::Server).map(trip_us)
}

/// Returns the longest round trip that any server needs to reach a majority, in microseconds.
fn majority_trip_us(config: &LabConfig) -> Option<u64> {
    let of_server = |number| {
        let mut trips_us: Vec<_> = trips_us(config, NodeName::Server(number)).collect();
        trips_us.sort_unstable();
        trips_us[trips_us.len() / 2]
    };
    (1..=config.servers).filter_map(of_server).max()
}

/// Returns the longest round trip between a client and a server, in microseconds.
fn client_trip_us(config: &LabConfig) -> Option<u64> {
    (1..=config.clients).flat_map(|it| trips_us(config, NodeName::Client(it))).flatten().max()
}

/// Returns the settings of a link with this round trip; `None` stands for a link within a place.
fn over(config: &LabConfig, trip_us: Option<u64>) -> LinkSettings {
    let Some(Bounds { low, high }) = trip_us.map(delay_us) else { return config.network };
    LinkSettings { delay_min_us: low, delay_max_us: high, ..config.network }
}

/// Returns how often per minute a follower loses enough consecutive heartbeats to time out.
fn false_alarms_a_minute(config: &LabConfig) -> u64 {
    let in_a_row = config.election_min_us / config.heartbeat_us.max(1);
    let loss = u128::from(config.network.loss.parts());
    // After 64 factors the product is negligible, unless loss is almost certain.
    let all_lost = (0..in_a_row.min(64)).fold(1_u128 << 32, |parts, _| (parts * loss) >> 32);
    let chances = u128::from(config.servers - 1) * u128::from(60 * SECOND_US);
    let alarms = chances * all_lost / u128::from(config.heartbeat_us.max(1));
    u64::try_from(alarms >> 32).unwrap_or(u64::MAX)
}

/// Returns the warnings for a configuration, which must already be validated.
#[must_use]
pub fn warnings(config: &LabConfig) -> Vec<Warning> {
    let network = &over(config, majority_trip_us(config));
    let mut found = Vec::new();
    let delay_us = mean_delay_us(network);
    let sync_us = u64::midpoint(config.sync_min_us, config.sync_max_us);
    // A single server needs no other votes.
    if config.servers > 1 {
        // The candidate persists its vote and sends requests; each voter persists its vote and
        // replies.
        let round_trip_us = 2 * (delay_us + sync_us);
        if round_trip_us * 3 >= config.election_min_us * 2 {
            found.push(Warning::SlowBroadcast { round_trip_us });
        }
        let gap_us = config.heartbeat_us + network.delay_max_us - network.delay_min_us;
        if gap_us > config.election_min_us {
            found.push(Warning::RareHeartbeats { gap_us });
        }
        let enough_us = 4 * (delay_us + sync_us);
        if config.election_max_us - config.election_min_us < enough_us {
            found.push(Warning::NarrowTimeouts { enough_us });
        }
        let a_minute = false_alarms_a_minute(config);
        if a_minute >= 6 && gap_us <= config.election_min_us {
            found.push(Warning::LossyLinks { a_minute });
        }
    }
    // If the servers form several clusters, count the members of one.
    let share = config.servers / config.groups();
    let members = if config.voters == 0 { share } else { config.voters.min(share) };
    if members.is_multiple_of(2) {
        found.push(Warning::EvenServers { tolerated: (members - 1) / 2 });
    }
    if config.clients > 0 {
        // Client to leader, a round trip to the followers with one disk write, and back to the
        // client.
        let to_leader_us = over(config, client_trip_us(config)).delay_max_us;
        let answer_us = 2 * (to_leader_us + network.delay_max_us) + config.sync_max_us;
        // Clients of other state machines always retry, and those machines detect duplicates.
        let own = !config.lab().has_store();
        let tries = if config.features.retries || own { MAX_TRIES } else { 1 };
        if config.request_timeout_us.saturating_mul(tries.into()) < answer_us {
            found.push(Warning::ShortRequests { answer_us });
        }
        if network.duplicate.parts() > 0 && !config.features.sessions && !own {
            found.push(Warning::DoubledRequests);
        }
    }
    found.extend(of_features(config));
    found
}

/// Lists the warnings about combinations of features.
fn of_features(config: &LabConfig) -> impl Iterator<Item = Warning> {
    let SettingValues { check_quorum, reads, sessions, retries, .. } = config.features;
    let asked = config.clients > 0 && config.lab().has_store();
    let others = config.servers > 1;
    let found = [
        (asked && retries && !sessions, Warning::RepeatedRequests),
        (asked && others && reads == Reads::Lease && !check_quorum, Warning::UnguardedLease),
    ];
    found.into_iter().filter(|(unwise, _)| *unwise).map(|(_, warning)| warning)
}
