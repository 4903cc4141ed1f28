//! Leases, which let a home take a line back from a silent cache. A line's *home* is the node that
//! tracks which caches have a copy of the line.
//!
//! Without leases, a home waits for ever for a crashed cache. It cannot simply take the line back,
//! because the cache may only be cut off and still be using its copy. So a cache uses lines from a
//! home only while it holds a *lease* from that home, which it renews periodically (Gray and
//! Cheriton, "Leases: an efficient fault-tolerant mechanism for distributed file cache
//! consistency", SOSP 1989).
//!
//! The lease always expires at the cache before it expires at the home. The cache counts from when
//! it *sent* the renewal, and the home from when it *received* the renewal. The home also adds a
//! margin for clock drift. If the cache's clock is 5% slow and the home's 5% fast, the home must
//! wait 1.05/0.95 times the lease: about 111 ms for a lease of 100 ms.
//!
//! A cache talks to a home within a *session*. An expired lease, a crash or a broken connection
//! ends the session, and the next one has a higher number. Each message between the two carries its
//! session number, and messages of other sessions are ignored.
//!
//! Sessions, and the home's [`recovery`](super::home) when one ends, are Lockstep's own design: the
//! textbook that the protocol follows (see the `cache` module) does not cover failures.

use lockstep_kernel::clock::{MAX_DRIFT_PPM, TRUE_RATE_PPM};

use super::setting::SettingValues;

/// The maximum number of homes.
pub const MAX_HOMES: usize = 4;

/// The maximum error from rounding both clocks to whole microseconds.
const ROUNDING_ERROR_US: u64 = 4;

/// Returns how long a home waits before it gives up on a silent cache, in microseconds.
#[must_use]
pub const fn patience_us(features: &SettingValues) -> u64 {
    let fastest_us = features.lease_us * (TRUE_RATE_PPM + MAX_DRIFT_PPM);
    fastest_us.div_ceil(TRUE_RATE_PPM - MAX_DRIFT_PPM) + ROUNDING_ERROR_US
}

/// Returns the interval between a cache's renewals, and between a home's lease checks, in
/// microseconds.
#[must_use]
pub const fn renewal_us(features: &SettingValues) -> u64 {
    let third = features.lease_us / 3;
    if third == 0 { 1 } else { third }
}

/// A cache's session with one home.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The session number, from 1.
    pub number: u32,
    /// The time at which the cache requested its current lease, in microseconds of its own clock.
    pub renewed_us: Option<u64>,
    /// The number of unanswered requests for the session's first lease.
    pub in_vain: u8,
}

/// The limit on unanswered requests for a session's first lease. Beyond it, the cache assumes that
/// the home has given up on the session, and begins a new one.
pub(super) const MAX_UNANSWERED_REQUESTS: u8 = 4;

impl Default for Session {
    fn default() -> Self {
        Self { number: 1, renewed_us: None, in_vain: 0 }
    }
}

impl Session {
    /// Returns the next session.
    pub(super) const fn next_session(self) -> Self {
        Self { number: self.number + 1, renewed_us: None, in_vain: 0 }
    }
}

/// A home's session with one cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Tenancy {
    /// The latest session number that the home has seen.
    pub number: u32,
    /// The time of the cache's last renewal, in microseconds of the home's clock. `None` if the
    /// session has ended or leases are off.
    pub heard_us: Option<u64>,
}

impl Default for Tenancy {
    fn default() -> Self {
        Self { number: Session::default().number, heard_us: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_kernel::clock::Clock;

    #[test]
    fn a_lease_expires_at_the_cache_first_under_any_allowed_drift() {
        let rates = [TRUE_RATE_PPM - MAX_DRIFT_PPM, TRUE_RATE_PPM, TRUE_RATE_PPM + MAX_DRIFT_PPM];
        for (cache_ppm, home_ppm) in rates.iter().flat_map(|one| rates.map(|other| (*one, other))) {
            let running = |rate_ppm| {
                let mut clock = Clock::default();
                clock.set_rate(rate_ppm, 0);
                clock
            };
            let (cache, home) = (running(cache_ppm), running(home_ppm));
            for lease_us in [1_000, 60_000, 100_000, 300_000, 600_000_000] {
                let features = SettingValues { lease_us, ..SettingValues::default() };
                for asked_us in (0..100).map(|index| 777_777 + index) {
                    // Worst case: the request reaches the home with no delay.
                    let over_us = cache.reaches_us(cache.shows_us(asked_us) + lease_us, asked_us);
                    let patience_us = patience_us(&features);
                    let given_up_us =
                        home.reaches_us(home.shows_us(asked_us) + patience_us, asked_us);
                    assert!(over_us <= given_up_us, "{cache_ppm} {home_ppm} {lease_us}");
                }
            }
        }
    }
}
