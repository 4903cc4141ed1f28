//! The configuration of the two generals lab, and its encoding in links.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

use crate::format::{ConfigProblem, Constraint};
use crate::lab::LabConfig;
use crate::labs::generals::protocol::rules::{Bug, Setting};
use crate::registry::AnyConfig;
use crate::registry::facts::LinkField;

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
        Self { hour_us: SECOND_US, confirmations: 2, bugs: Vec::new() }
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

    /// Returns the values that differ from the defaults, for a link. Links encode settings and bugs
    /// separately, in the same way for all labs.
    pub(crate) fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        if self.hour_us == defaults.hour_us {
            Vec::new()
        } else {
            vec![LinkField::Hour(self.hour_us)]
        }
    }

    /// Applies a fact from a link. Returns `false` if it does not belong to this lab.
    pub(crate) const fn set_fact(&mut self, fact: &LinkField) -> bool {
        let LinkField::Hour(hour_us) = fact else { return false };
        self.hour_us = *hour_us;
        true
    }
}

impl LabConfig {
    /// Returns this lab's default configuration. Messengers are slow, but the last one arrives
    /// before the hour even with the maximum number of confirmations. The defaults must never
    /// change, because links omit default values.
    #[must_use]
    pub fn of_generals() -> Self {
        Self {
            network: LinkSettings {
                delay_min_us: 60 * MILLISECOND_US,
                delay_max_us: 100 * MILLISECOND_US,
                ..LinkSettings::default()
            },
            own: AnyConfig::Generals(GeneralsConfig::default()),
            ..Self::default()
        }
    }

    /// Returns the generals' configuration, or `None` in another lab.
    #[must_use]
    pub const fn generals(&self) -> Option<&GeneralsConfig> {
        if let AnyConfig::Generals(generals) = &self.own { Some(generals) } else { None }
    }

    /// Returns the generals' configuration mutably, or `None` in another lab.
    pub const fn generals_mut(&mut self) -> Option<&mut GeneralsConfig> {
        if let AnyConfig::Generals(generals) = &mut self.own { Some(generals) } else { None }
    }
}
