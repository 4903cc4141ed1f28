//! For how long a suspect may object.
//!
//! SWIM waits for a fixed time. Lifeguard begins with six times as long, and waits less the more
//! others accuse the same node on their own account: whoever is the only one to accuse may be sick
//! itself. The formulas are memberlist's.

use super::bug::Bug;
use super::normal::log2;
use super::setup::Setup;
use crate::sim::node_set::NodeSet;

/// How many times as long as at least a suspicion lasts that nobody shares.
const LONGEST: u64 = 6;

/// How long a suspicion lasts, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Patience {
    /// At least.
    pub low_us: u64,
    /// At most: as long as nobody else accuses.
    pub high_us: u64,
    /// How many further accusers bring it down to the least.
    pub accusers: u8,
}

/// The least time in which a suspect may object: a few periods, and more in large clusters, where a
/// word takes longer to get round.
#[must_use]
pub const fn least_us(periods: u8, nodes: u64, period_us: u64) -> u64 {
    let periods = periods as u64;
    if nodes <= 10 {
        return periods * period_us;
    }
    // In thousandths of the decimal logarithm.
    let scale = log2(nodes) * 1_000 / log2(10);
    periods * period_us * scale / 1_000
}

impl Patience {
    /// With suspects of SWIM, or of Lifeguard, in a cluster of so many nodes.
    #[must_use]
    pub fn of(setup: &Setup, is_lifeguard: bool, nodes: u64) -> Self {
        let low_us = least_us(setup.features.suspicion, nodes, setup.features.period_us);
        if !is_lifeguard {
            return Self { low_us, high_us: low_us, accusers: 0 };
        }
        let accusers = setup.features.suspicion.saturating_sub(2);
        // The suspect and who accuses it first are no further accusers.
        let enough = nodes >= 2 + u64::from(accusers) || setup.has(Bug::MaxWithoutAccusers);
        let accusers = if enough { accusers } else { 0 };
        let high_us = if accusers == 0 { low_us } else { LONGEST * low_us };
        Self { low_us, high_us, accusers }
    }

    /// How long a suspicion lasts in all that so many others share.
    #[must_use]
    pub const fn lasts_us(&self, further: u8) -> u64 {
        let Self { low_us, high_us, accusers } = *self;
        if accusers == 0 || further >= accusers {
            return low_us;
        }
        let (part, whole) = (log2(further as u64 + 1), log2(accusers as u64 + 1));
        // Whole milliseconds, as memberlist has it.
        let lasts_us = high_us - (high_us - low_us) * part / whole;
        lasts_us / 1_000 * 1_000
    }
}

/// A suspicion that is not decided yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Suspicion {
    /// When it began, on the steady clock of the node that has it, in microseconds.
    pub since_us: u64,
    /// When it is over, if nobody else accuses.
    pub until_us: u64,
    /// Who accuses.
    pub accusers: NodeSet,
    /// How many further accusers were counted.
    pub further: u8,
    /// By what it lasts.
    pub patience: Patience,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::time::SECOND_US;

    #[test]
    fn memberlist_waits_as_long_for_as_many_accusers() {
        // suspicion_test.go: 30, 14, 4.81 and −2 s are left after 0, 2, 3 and 4 s.
        let patience = Patience { low_us: 2 * SECOND_US, high_us: 30 * SECOND_US, accusers: 3 };
        let lasts_ms = [0, 1, 2, 3].map(|further| patience.lasts_us(further) / 1_000);
        assert_eq!(lasts_ms, [30_000, 16_000, 7_810, 2_000]);
    }

    #[test]
    fn memberlist_scales_by_the_same_logarithm() {
        // util_test.go, for a multiplier and a period of one second.
        let scaled =
            [5, 10, 50, 100, 500, 1_000].map(|nodes| least_us(1, nodes, SECOND_US) / 1_000);
        assert_eq!(scaled, [1_000, 1_000, 1_698, 2_000, 2_698, 3_000]);
    }
}
