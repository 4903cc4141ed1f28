//! Suspicion timeouts: how long a suspect has to refute a suspicion.
//!
//! SWIM waits for a fixed time (SWIM §4.2). Lifeguard starts with six times as long, because a lone
//! accuser may itself be unhealthy. Each further node that suspects the same member shortens the
//! wait. The formulas are those of the memberlist library.

use lockstep_kernel::node_set::NodeSet;

use super::bug::Bug;
use super::normal::log2;
use super::setup::NodeConfig;

/// The ratio of Lifeguard's maximum suspicion timeout to its minimum.
const MAX_FACTOR: u64 = 6;

/// The parameters of a suspicion timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Patience {
    /// The minimum timeout, in microseconds.
    pub low_us: u64,
    /// The maximum timeout, in microseconds. It applies while there is only one accuser.
    pub high_us: u64,
    /// The number of additional accusers that reduce the timeout to the minimum.
    pub accusers: u8,
}

/// Returns the minimum suspicion timeout: `periods` protocol periods. Above ten nodes it is scaled
/// by log₁₀ of the cluster size, because gossip takes longer to spread.
#[must_use]
pub const fn least_us(periods: u8, nodes: u64, period_us: u64) -> u64 {
    let periods = periods as u64;
    if nodes <= 10 {
        return periods * period_us;
    }
    // log₁₀ of the cluster size, in thousandths.
    let scale = log2(nodes) * 1_000 / log2(10);
    periods * period_us * scale / 1_000
}

impl Patience {
    /// Returns the parameters for SWIM or Lifeguard in a cluster of `nodes` members.
    #[must_use]
    pub fn of(setup: &NodeConfig, is_lifeguard: bool, nodes: u64) -> Self {
        let low_us = least_us(setup.features.suspicion, nodes, setup.features.period_us);
        if !is_lifeguard {
            return Self { low_us, high_us: low_us, accusers: 0 };
        }
        let accusers = setup.features.suspicion.saturating_sub(2);
        // Wait for additional accusers only if there are enough members besides the suspect and its
        // first accuser (memberlist).
        let enough = nodes >= 2 + u64::from(accusers) || setup.has(Bug::MaxWithoutAccusers);
        let accusers = if enough { accusers } else { 0 };
        let high_us = if accusers == 0 { low_us } else { MAX_FACTOR * low_us };
        Self { low_us, high_us, accusers }
    }

    /// Returns the total length of a suspicion with `further` additional accusers, in microseconds.
    /// It falls logarithmically from the maximum to the minimum (Lifeguard).
    #[must_use]
    pub const fn lasts_us(&self, further: u8) -> u64 {
        let Self { low_us, high_us, accusers } = *self;
        if accusers == 0 || further >= accusers {
            return low_us;
        }
        let (part, whole) = (log2(further as u64 + 1), log2(accusers as u64 + 1));
        // Round down to whole milliseconds (memberlist).
        let lasts_us = high_us - (high_us - low_us) * part / whole;
        lasts_us / 1_000 * 1_000
    }
}

/// A running suspicion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Suspicion {
    /// The start time, on the suspecting node's steady (monotonic) clock, in microseconds.
    pub since_us: u64,
    /// The time at which the suspicion times out, unless more accusers appear.
    pub until_us: u64,
    /// The accusers counted so far.
    pub accusers: NodeSet,
    /// The number of accusers counted after the first.
    pub further: u8,
    /// The parameters of the timeout.
    pub patience: Patience,
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_kernel::time::SECOND_US;

    #[test]
    fn the_suspicion_timeout_matches_memberlist() {
        // suspicion_test.go: 30, 14, 4.81 and −2 s are left after 0, 2, 3 and 4 s.
        let patience = Patience { low_us: 2 * SECOND_US, high_us: 30 * SECOND_US, accusers: 3 };
        let lasts_ms = [0, 1, 2, 3].map(|further| patience.lasts_us(further) / 1_000);
        assert_eq!(lasts_ms, [30_000, 16_000, 7_810, 2_000]);
    }

    #[test]
    fn timeout_scaling_matches_memberlist() {
        // util_test.go, for a multiplier and a period of one second.
        let scaled =
            [5, 10, 50, 100, 500, 1_000].map(|nodes| least_us(1, nodes, SECOND_US) / 1_000);
        assert_eq!(scaled, [1_000, 1_000, 1_698, 2_000, 2_698, 3_000]);
    }
}
