//! The three numbers that the search varies.

use lockstep_framework::format::text::duration;
use lockstep_framework::lab::LabConfig;
use lockstep_kernel::time::Moment;
use lockstep_scenario::{Cursor, Scenario};
use serde::{Deserialize, Serialize};

/// The range of election timeouts and the heartbeat interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeouts {
    /// The shortest election timeout, in microseconds.
    pub election_min_us: u64,
    /// The longest election timeout, in microseconds.
    pub election_max_us: u64,
    /// The time between heartbeats, in microseconds.
    pub heartbeat_us: u64,
}

impl Timeouts {
    /// Returns the setting of a configuration.
    #[must_use]
    pub const fn of(config: &LabConfig) -> Self {
        let LabConfig { election_min_us, election_max_us, heartbeat_us, .. } = *config;
        Self { election_min_us, election_max_us, heartbeat_us }
    }

    /// Returns a copy of `config` with this setting.
    pub(super) fn configure(self, config: &LabConfig) -> LabConfig {
        let Self { election_min_us, election_max_us, heartbeat_us } = self;
        LabConfig { election_min_us, election_max_us, heartbeat_us, ..config.clone() }
    }

    /// Returns `scenario` with this setting, opened at its start. Captions, bookmarks, expectations
    /// and the digest describe the old run, so they are dropped.
    #[must_use]
    pub fn apply(self, scenario: &Scenario) -> Scenario {
        Scenario {
            config: self.configure(&scenario.config),
            cursor: scenario.cursor.map(|cursor| Cursor { at: Moment::START, ..cursor }),
            digest: None,
            captions: Vec::new(),
            bookmarks: Vec::new(),
            expect: Vec::new(),
            exercise: None,
            hand_in: None,
            screen: None,
            ..scenario.clone()
        }
    }

    /// Writes the setting as fields of a scenario file's `config`.
    #[must_use]
    pub fn fields(self) -> String {
        let [min, max, heartbeat] =
            [self.election_min_us, self.election_max_us, self.heartbeat_us].map(duration);
        format!(r#""election_timeout": ["{min}", "{max}"], "heartbeat": "{heartbeat}""#)
    }

    /// Returns the number of whole heartbeat intervals in the shortest election timeout.
    #[must_use]
    pub const fn heartbeats_per_timeout(self) -> u64 {
        self.election_min_us / self.heartbeat_us
    }
}
