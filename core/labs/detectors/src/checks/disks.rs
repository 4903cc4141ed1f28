//! How slow disks can delay the detectors' messages.
//!
//! A node sends nothing until its last write is on disk. It writes when it starts, which only
//! postpones a fault-free period, and with `kept_number` whenever it refutes a suspicion. If that
//! write makes it miss a probe, it is suspected again, refutes again, and the group may never
//! settle. The checks that this can break are then void.

use lockstep_framework::check::Assumption;

use crate::protocol::opinion::Detector;
use crate::protocol::setting::SettingValues;

/// The delays that a message can meet, and the last write that can have caused one.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Stalls {
    /// The longest delay of the network, in microseconds.
    pub delay_us: u64,
    /// The longest wait for a write, in microseconds.
    pub write_us: u64,
    /// When a node last wrote a raised incarnation, in microseconds of true time.
    pub raised_us: Option<u64>,
}

impl Stalls {
    /// Returns the broken assumption if a write since `since_us` can have made the detector `by`
    /// declare a directly reachable node failed.
    pub(super) fn excuse_silence(
        self,
        by: Detector,
        features: &SettingValues,
        since_us: u64,
    ) -> Option<Assumption> {
        let hop_us = self.delay_us + self.write_us;
        let is_too_slow = match by {
            // A ping and its ack can each wait for a write.
            Detector::Swim | Detector::Lifeguard => exceeds(2 * hop_us, features.period_us),
            Detector::Timeout => exceeds(features.beat_us + hop_us, features.timeout_us),
            _ => false,
        };
        self.excuse(is_too_slow, since_us)
    }

    /// Returns the broken assumption if a write since `since_us` can have made an indirect probe,
    /// which takes four messages, outlast its period.
    pub(super) fn excuse_detour(
        self,
        features: &SettingValues,
        since_us: u64,
    ) -> Option<Assumption> {
        let probe_us = features.ping_timeout_us + 4 * (self.delay_us + self.write_us);
        // A helper gives up after the ping timeout.
        let errand_us = 2 * (self.delay_us + self.write_us);
        let is_too_slow =
            exceeds(probe_us, features.period_us) || exceeds(errand_us, features.ping_timeout_us);
        self.excuse(is_too_slow, since_us)
    }

    fn excuse(self, is_too_slow: bool, since_us: u64) -> Option<Assumption> {
        let has_waited = self.raised_us.is_some_and(|at_us| at_us + self.write_us >= since_us);
        (is_too_slow && has_waited).then_some(Assumption::DisksSlow)
    }
}

/// Tells whether `takes_us` can outlast a timeout on a clock that runs 5 % fast.
const fn exceeds(takes_us: u64, timeout_us: u64) -> bool {
    takes_us * 21 >= timeout_us * 20
}
