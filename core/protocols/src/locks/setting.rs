//! The lock manager's settings.
//!
//! As in Raft, a setting is a number, given in the configuration or changed during a run. All
//! servers must apply a log entry under the same deadlock policy, or their tables would diverge. So
//! the leader writes its policy into each entry: see [`Directives`].

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::enums::{variant_name, variants};
use lockstep_kernel::numbers::of_place;
use lockstep_kernel::time::MILLISECOND_US;
use strum::VariantArray;

use super::bug::Bugs;
use super::policy::{Policy, Victim};

/// A setting of the lock manager.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum Setting {
    /// The deadlock policy, as the number of a [`Policy`].
    Policy,
    /// The rule that chooses a deadlock's victim, as the number of a [`Victim`].
    Victim,
    /// The interval between searches for cycles, in milliseconds. With 0, the leader searches
    /// whenever a client begins to wait.
    DetectEvery,
    /// Whether the leader may break a deadlock by moving a waiting reader ahead of a waiting
    /// writer, instead of aborting a transaction.
    Overtaking,
    /// Whether the vault (the store that the locks protect) rejects stale fencing tokens.
    Fencing,
    /// The time that a session lasts without renewal, in milliseconds.
    Lease,
    /// The maximum wait under [`Policy::TimeOut`], in milliseconds.
    LongestWait,
}

impl Setting {
    /// Every setting, in the order of its number.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the setting's index in [`Setting::ALL`]. Numbers are never reused.
    #[must_use]
    pub const fn number(self) -> u16 {
        of_place(self as u8)
    }

    /// Returns the name used in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }

    /// Tells whether the value is a time in milliseconds.
    #[must_use]
    pub const fn is_time(self) -> bool {
        matches!(self, Self::DetectEvery | Self::Lease | Self::LongestWait)
    }

    /// Returns the names of the values in numeric order, or nothing if they have no names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        match self {
            Self::Policy => Policy::ALL.map(Policy::name).to_vec(),
            Self::Victim => Victim::ALL.map(Victim::name).to_vec(),
            _ => Vec::new(),
        }
    }

    /// Returns the lowest and highest allowed value.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::Policy => Bounds::new(0, Policy::ALL.len() as u64 - 1),
            Self::Victim => Bounds::new(0, Victim::ALL.len() as u64 - 1),
            Self::DetectEvery => Bounds::new(0, 60_000),
            Self::Overtaking | Self::Fencing => Bounds::SWITCH,
            Self::Lease => Bounds::new(100, 600_000),
            Self::LongestWait => Bounds::new(1, 600_000),
        }
    }
}

/// The values of the lock manager's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SettingValues {
    /// [`Setting::Policy`].
    pub policy: Policy,
    /// [`Setting::Victim`].
    pub victim: Victim,
    /// [`Setting::DetectEvery`], in microseconds. 0 searches at every wait.
    pub detect_every_us: u64,
    /// [`Setting::Overtaking`].
    pub overtaking: bool,
    /// [`Setting::Fencing`].
    pub fencing: bool,
    /// [`Setting::Lease`], in microseconds.
    pub lease_us: u64,
    /// [`Setting::LongestWait`], in microseconds.
    pub longest_wait_us: u64,
}

impl Default for SettingValues {
    /// Returns the defaults. They must never change, because shared URLs of runs omit default
    /// values.
    fn default() -> Self {
        Self {
            policy: Policy::Detect,
            victim: Victim::Youngest,
            detect_every_us: 0,
            overtaking: true,
            fencing: true,
            lease_us: 2_000 * MILLISECOND_US,
            longest_wait_us: 500 * MILLISECOND_US,
        }
    }
}

impl SettingValues {
    /// Returns the value of `setting` as a number.
    #[must_use]
    pub const fn get(&self, setting: Setting) -> u64 {
        match setting {
            Setting::Policy => self.policy as u64,
            Setting::Victim => self.victim as u64,
            Setting::DetectEvery => self.detect_every_us / MILLISECOND_US,
            Setting::Overtaking => self.overtaking as u64,
            Setting::Fencing => self.fencing as u64,
            Setting::Lease => self.lease_us / MILLISECOND_US,
            Setting::LongestWait => self.longest_wait_us / MILLISECOND_US,
        }
    }

    /// Sets `setting` to `value`, clamped to its bounds.
    pub fn set(&mut self, setting: Setting, value: u64) {
        let value = setting.bounds().clamp(value);
        let index = usize::try_from(value).unwrap_or(usize::MAX);
        match setting {
            Setting::Policy => self.policy = Policy::ALL[index],
            Setting::Victim => self.victim = Victim::ALL[index],
            Setting::DetectEvery => self.detect_every_us = value * MILLISECOND_US,
            Setting::Overtaking => self.overtaking = value != 0,
            Setting::Fencing => self.fencing = value != 0,
            Setting::Lease => self.lease_us = value * MILLISECOND_US,
            Setting::LongestWait => self.longest_wait_us = value * MILLISECOND_US,
        }
    }
}

/// The rules by which one entry of the log is applied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Directives {
    /// The deadlock policy.
    pub policy: Policy,
    /// The planted bugs.
    pub bugs: Bugs,
}

impl Encode for Directives {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.policy as u64 | self.bugs.bits() << 8);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_kernel::settable::assert_settable;

    #[test]
    fn what_is_set_is_what_is_there_and_nothing_else_changes() {
        let numbered = |setting: Setting| (setting.number(), setting.bounds());
        assert_settable(&Setting::ALL, numbered, SettingValues::get, SettingValues::set);
    }
}
