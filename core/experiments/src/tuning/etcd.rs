//! The settings that etcd accepts, and its flags for them.
//!
//! etcd takes one election timeout, counts it in whole heartbeat intervals, and draws each timer
//! between that and twice that. It refuses to start if the timeout is below five heartbeats or
//! above 50 s (`Config.Validate` in its package `embed`). Check quorum is always on.

use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::config::Like;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

use super::setting::Setting;
use super::timeouts::Timeouts;

/// The fewest heartbeat intervals in an election timeout.
pub(super) const MIN_HEARTBEATS: u64 = 5;
/// The longest election timeout.
const LONGEST_TIMEOUT_US: u64 = 50 * SECOND_US;

/// Tells whether a configuration was made with [`Like::Etcd`]. Links hold only a preset's values,
/// so this compares those that etcd has no flag for.
pub(super) fn is_modelled_by(config: &LabConfig) -> bool {
    let mut preset = config.clone();
    Like::Etcd.apply(&mut preset);
    let fixed = |LabConfig { transport, features, .. }: &LabConfig| {
        (*transport, features.check_quorum, features.blank_entry, features.pipeline)
    };
    fixed(config) == fixed(&preset)
}

/// Returns etcd's timeouts for a heartbeat interval and an election timeout of at least `min_us`.
pub(super) fn timeouts(min_us: u64, heartbeat_us: u64) -> Timeouts {
    let election_min_us = min_us.div_ceil(heartbeat_us).max(MIN_HEARTBEATS) * heartbeat_us;
    Timeouts { election_min_us, election_max_us: 2 * election_min_us, heartbeat_us }
}

/// Tells whether etcd can run with exactly these timeouts.
pub(super) fn accepts(wanted: Timeouts) -> bool {
    wanted == timeouts(wanted.election_min_us, wanted.heartbeat_us)
        && wanted.heartbeat_us.is_multiple_of(MILLISECOND_US)
        && wanted.election_min_us <= LONGEST_TIMEOUT_US
}

/// Writes a setting as etcd's flags, if etcd accepts it.
pub(super) fn flags(Setting { timeouts, switches }: Setting) -> Option<String> {
    let [heartbeat_ms, election_ms] =
        [timeouts.heartbeat_us, timeouts.election_min_us].map(|time_us| time_us / MILLISECOND_US);
    let pre_vote = if switches.pre_vote { " --pre-vote=true" } else { "" };
    accepts(timeouts).then(|| {
        format!("--heartbeat-interval={heartbeat_ms} --election-timeout={election_ms}{pre_vote}")
    })
}
