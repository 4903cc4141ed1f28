//! What can be set in the lab of the two generals, and what links say of it.

use crate::format::{ConfigProblem, Must};
use crate::lab::LabConfig;
use crate::labs::generals::protocol::rules::{Bug, Setting};
use crate::registry::OwnConfig;
use crate::registry::facts::Fact;
use crate::sim::bounds::Bounds;
use crate::sim::network::LinkSettings;
use crate::sim::time::{MILLISECOND_US, SECOND_US};

/// The earliest and the latest hour that can be set, in microseconds.
pub const HOUR_US: Bounds = Bounds::new(MILLISECOND_US, 60 * SECOND_US);

/// What makes a configuration one of this lab.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GeneralsConfig {
    /// When the generals are to attack, in microseconds.
    pub hour_us: u64,
    /// [`Setting::Confirmations`].
    pub confirmations: u8,
    /// Bugs that are planted from the beginning, in order.
    pub bugs: Vec<Bug>,
}

impl Default for GeneralsConfig {
    /// Never changes: links leave out what is as here.
    fn default() -> Self {
        Self { hour_us: SECOND_US, confirmations: 2, bugs: Vec::new() }
    }
}

impl GeneralsConfig {
    /// Whether a lab can be made of it.
    ///
    /// # Errors
    /// The first field that is out of bounds.
    pub fn check(&self) -> Result<(), ConfigProblem> {
        let Bounds { low, high } = HOUR_US;
        if !(low..=high).contains(&self.hour_us) {
            return Err(ConfigProblem { field: "hour", must: Must::LastBetween(low, high) });
        }
        let Bounds { low, high } = Setting::Confirmations.bounds();
        if !(low..=high).contains(&self.confirmations.into()) {
            return Err(ConfigProblem { field: "features", must: Must::LieBetween(low, high) });
        }
        if !self.bugs.is_sorted_by(|one, other| one < other) {
            return Err(ConfigProblem { field: "bugs", must: Must::NameEachOnce });
        }
        Ok(())
    }

    /// What links say of it where it differs from what is usual. (They say settings and bugs of
    /// every lab by themselves.)
    pub(crate) fn facts(&self, usual: &Self) -> Vec<Fact> {
        if self.hour_us == usual.hour_us { Vec::new() } else { vec![Fact::Hour(self.hour_us)] }
    }

    /// Sets what a fact says. `false`: it says nothing of this lab.
    pub(crate) const fn set_fact(&mut self, fact: &Fact) -> bool {
        let Fact::Hour(hour_us) = fact else { return false };
        self.hour_us = *hour_us;
        true
    }
}

impl LabConfig {
    /// What this lab is where nothing else is said: messengers are slow, yet with the most
    /// confirmations the last one still comes before the hour. Never changes: links leave out what
    /// is as here.
    #[must_use]
    pub fn of_generals() -> Self {
        Self {
            network: LinkSettings {
                delay_min_us: 60 * MILLISECOND_US,
                delay_max_us: 100 * MILLISECOND_US,
                ..LinkSettings::default()
            },
            own: OwnConfig::Generals(GeneralsConfig::default()),
            ..Self::default()
        }
    }

    /// What makes it one of this lab, if it is one.
    #[must_use]
    pub const fn generals(&self) -> Option<&GeneralsConfig> {
        if let OwnConfig::Generals(generals) = &self.own { Some(generals) } else { None }
    }

    /// The same, to be changed.
    pub const fn generals_mut(&mut self) -> Option<&mut GeneralsConfig> {
        if let OwnConfig::Generals(generals) = &mut self.own { Some(generals) } else { None }
    }
}
