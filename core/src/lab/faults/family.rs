//! Families of faults: what a person allows to happen to a run of their own.

use serde::{Deserialize, Serialize};

use super::fault::Fault;
use crate::lab::Lab;

/// Some kinds of faults that are allowed or forbidden together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    /// Nodes crash, and restart.
    Crashes,
    /// Nodes freeze for a while.
    Pauses,
    /// Links are cut.
    Cuts,
    /// Messages are lost, doubled or late.
    Messages,
    /// Clocks drift and jump, and timers run out early.
    Clocks,
    /// Members come and go, and leaders hand over.
    Members,
    /// Clients ask for more.
    Requests,
    /// Disks are destroyed.
    Disks,
}

impl Family {
    /// Every family, in the order in which they are offered.
    pub const ALL: [Self; 8] = [
        Self::Crashes,
        Self::Pauses,
        Self::Cuts,
        Self::Messages,
        Self::Clocks,
        Self::Members,
        Self::Requests,
        Self::Disks,
    ];

    /// Its name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Crashes => "crashes",
            Self::Pauses => "pauses",
            Self::Cuts => "cuts",
            Self::Messages => "messages",
            Self::Clocks => "clocks",
            Self::Members => "members",
            Self::Requests => "requests",
            Self::Disks => "disks",
        }
    }
}

/// A set of families.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Families(u8);

impl Families {
    /// Whether a family is among them.
    #[must_use]
    pub const fn has(self, family: Family) -> bool {
        self.0 & 1 << family as u8 != 0
    }

    /// The same with a family that was not among them, or without one that was.
    #[must_use]
    pub const fn toggled(self, family: Family) -> Self {
        Self(self.0 ^ 1 << family as u8)
    }

    /// Each of them, in order.
    pub fn iter(self) -> impl Iterator<Item = Family> {
        Family::ALL.into_iter().filter(move |family| self.has(*family))
    }

    /// Whether all is allowed that a kind of fault comes to. No setting is ever changed.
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
            Fault::Set => return false,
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
