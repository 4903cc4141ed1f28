//! The configuration of the two generals lab, and its encoding in links.

use lockstep_framework::format::{ConfigProblem, Constraint};
use lockstep_framework::lab::{Lab, LabConfig};
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

use crate::protocol::rules::{Bug, Setting};

/// The earliest and the latest hour that can be set, in microseconds.
pub const HOUR_US: Bounds = Bounds::new(MILLISECOND_US, 60 * SECOND_US);

/// The part of a configuration that is specific to this lab.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GeneralsConfig {
    /// The time of the attack, in microseconds.
    pub hour_us: u64,
    /// [`Setting::Confirmations`].
    pub confirmations: u8,
    /// The bugs planted from the start, sorted.
    pub bugs: Vec<Bug>,
}

impl Default for GeneralsConfig {
    /// Returns the defaults. They must never change, because links omit default values.
    fn default() -> Self {
        Self {
            hour_us: SECOND_US,
            confirmations: Setting::Confirmations.row().default_as(),
            bugs: Vec::new(),
        }
    }
}

impl GeneralsConfig {
    /// Validates the configuration.
    ///
    /// # Errors
    /// Returns the first field that is out of bounds.
    pub fn check(&self) -> Result<(), ConfigProblem> {
        let Bounds { low, high } = HOUR_US;
        if !(low..=high).contains(&self.hour_us) {
            return Err(ConfigProblem { field: "hour", must: Constraint::LastBetween(low, high) });
        }
        let Bounds { low, high } = Setting::Confirmations.bounds();
        if !(low..=high).contains(&self.confirmations.into()) {
            return Err(ConfigProblem {
                field: "features",
                must: Constraint::LieBetween(low, high),
            });
        }
        if !self.bugs.is_sorted_by(|one, other| one < other) {
            return Err(ConfigProblem { field: "bugs", must: Constraint::NameEachOnce });
        }
        Ok(())
    }
}

/// The lab's methods for a `LabConfig`.
#[easy_ext::ext(ConfigExt)]
pub impl LabConfig {
    /// Returns this lab's default configuration. Messengers are slow, but the last one arrives
    /// before the hour even with the maximum number of confirmations. The defaults must never
    /// change, because links omit default values.
    fn of_generals() -> Self {
        Self {
            network: LinkSettings {
                delay_min_us: 60 * MILLISECOND_US,
                delay_max_us: 100 * MILLISECOND_US,
                ..LinkSettings::default()
            },
            own: AnyConfig::from(GeneralsConfig::default()),
            ..Self::default()
        }
    }

    /// Returns the generals' configuration, or `None` in another lab.
    fn generals(&self) -> Option<&GeneralsConfig> {
        self.own.of(Lab::Generals)
    }

    /// Returns the generals' configuration mutably, or `None` in another lab.
    fn generals_mut(&mut self) -> Option<&mut GeneralsConfig> {
        self.own.of_mut(Lab::Generals)
    }
}
