//! Fault families: the groups of faults that the user can allow in their own run.

use lockstep_kernel::enums::{variant_name, variants};
use serde::{Deserialize, Serialize};
use strum::VariantArray;

use super::fault::Fault;
use crate::lab::Lab;

/// A group of fault kinds that are allowed or forbidden together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum Family {
    /// Nodes crash, and restart.
    Crashes,
    /// Nodes pause for a while.
    Pauses,
    /// Links are cut.
    Cuts,
    /// Messages are lost, duplicated, delayed or reordered.
    Messages,
    /// Clocks drift and jump, and timers expire early.
    Clocks,
    /// Membership changes, and leaders transfer leadership.
    Members,
    /// Clients make extra requests.
    Requests,
    /// Disks are destroyed.
    Disks,
    /// Single disks slow down or hang for a while.
    SlowDisks,
}

impl Family {
    /// Every family, in the order in which they are offered.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the family's name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// A set of families.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Families(u16);

impl Families {
    /// Tells whether the set contains `family`.
    #[must_use]
    pub const fn has(self, family: Family) -> bool {
        self.0 & 1 << family as u8 != 0
    }

    /// Returns the set with `family` added if it was absent, or removed if it was present.
    #[must_use]
    pub const fn toggled(self, family: Family) -> Self {
        Self(self.0 ^ 1 << family as u8)
    }

    /// Returns the families in the set, in order.
    pub fn iter(self) -> impl Iterator<Item = Family> {
        Family::ALL.into_iter().filter(move |family| self.has(*family))
    }

    /// Tells whether the set contains every family that `fault` needs. Changing a setting, lying
    /// and leading by hand are never allowed.
    pub(super) fn allow(self, lab: Lab, fault: Fault) -> bool {
        let needs: &[Family] = match fault {
            Fault::Crash | Fault::CrashUnsynced | Fault::CrashLeader | Fault::PowerFailure => {
                &[Family::Crashes]
            }
            Fault::Pause => &[Family::Pauses],
            Fault::Cut | Fault::Partition | Fault::Ring | Fault::Isolate => &[Family::Cuts],
            Fault::Clog
            | Fault::Storm
            | Fault::Lose
            | Fault::Duplicate
            | Fault::Delay
            | Fault::Deliver => &[Family::Messages],
            Fault::Campaign | Fault::Fire | Fault::Drift | Fault::Jump => &[Family::Clocks],
            Fault::Operate => &[Family::Requests],
            Fault::Transfer | Fault::Reconfigure => &[Family::Members],
            Fault::SlowTransfer => &[Family::Members, Family::Messages],
            Fault::SplitChange => &[Family::Members, Family::Cuts],
            Fault::ForgetLeader => &[Family::Crashes, Family::Cuts, Family::Clocks],
            Fault::DestroyDisk => &[Family::Disks],
            Fault::SlowDisk => &[Family::SlowDisks],
            Fault::Set | Fault::Lie | Fault::Manual => return false,
            Fault::Own(own) => return lab.fault_model().family(own).is_some_and(|it| self.has(it)),
        };
        needs.iter().all(|family| self.has(*family))
    }
}

impl FromIterator<Family> for Families {
    fn from_iter<I: IntoIterator<Item = Family>>(families: I) -> Self {
        Self(families.into_iter().fold(0, |set, family| set | 1 << family as u8))
    }
}
