//! The bugs and settings of all protocols, each with a unique number and name.

use lockstep_kernel::bounds::Bounds;

use super::Lab;
use crate::lab::declared::{Named, Number};
use crate::raft;
use crate::registry::numbering::of_all_protocols;

of_all_protocols! {
    /// A bug of any protocol.
    AnyBug: raft::bug::Bug, Named in bugs
}

of_all_protocols! {
    /// A setting of any protocol.
    AnySetting: raft::setting::Setting, Number in settings
}

impl AnyBug {
    /// Tells whether the bug can be planted in `lab`. A lab also has the bugs of its layers, and
    /// Raft's if it runs Raft.
    #[must_use]
    pub fn is_of(self, lab: Lab) -> bool {
        is_in(self.lab(), lab)
    }

    /// Lists the bugs that can make a check fail in `lab`: its own, and those of its layers.
    /// Bugs in Raft's reads and client sessions need the clients of the key-value store.
    pub fn of_lab(lab: Lab) -> impl Iterator<Item = Self> {
        use raft::bug::Bug;
        let needs_store = |bug: Self| {
            matches!(
                bug,
                Self::Raft(
                    Bug::ReadWithoutQuorum
                        | Bug::ReadBeforeCommit
                        | Bug::LeaseAfterTransfer
                        | Bug::OneReadWaits
                        | Bug::SnapshotForgetsSessions
                )
            )
        };
        Self::all().filter(move |bug| bug.is_of(lab) && (lab.has_store() || !needs_store(*bug)))
    }
}

impl AnySetting {
    /// Finds the setting that files of `lab` may also call `name`. Full names are unique among
    /// all labs, because the whole system has the settings of several.
    pub fn with_short_name(name: &str, lab: Lab) -> Option<Self> {
        let mut names = lab.schema().table().short_names.iter();
        Self::named(names.find(|(short, _)| *short == name)?.1)
    }

    /// Returns the setting's minimum and maximum.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::Raft(setting) => setting.bounds(),
            Self::Listed(setting) => setting.row.bounds,
        }
    }

    /// Tells whether the setting is a duration, in milliseconds.
    #[must_use]
    pub const fn is_time(self) -> bool {
        match self {
            Self::Raft(_) => false,
            Self::Listed(setting) => setting.row.is_time,
        }
    }

    /// Tells whether the setting is a duration, in microseconds.
    #[must_use]
    pub const fn is_fine_time(self) -> bool {
        matches!(self, Self::Listed(setting) if setting.row.is_fine_time)
    }

    /// Returns the names of the setting's values in numeric order; empty if they have no names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        match self {
            Self::Raft(setting) => setting.options(),
            Self::Listed(setting) => setting.row.options.to_vec(),
        }
    }

    /// Tells whether `lab` has the setting. A lab also has the settings of its layers, and Raft's
    /// if it runs Raft.
    #[must_use]
    pub fn is_of(self, lab: Lab) -> bool {
        is_in(self.lab(), lab)
    }

    /// Lists the settings that have an effect in `lab`, the lab's own first. Raft's settings for
    /// sessions, retries and reads affect only the clients of the key-value store.
    pub fn of_lab(lab: Lab) -> impl Iterator<Item = Self> {
        use raft::setting::Setting::{Reads, Retries, Sessions};
        let is_of_store =
            |setting: &Self| matches!(setting, Self::Raft(Reads | Retries | Sessions));
        let own = Self::all().filter(move |setting| setting.lab() == lab);
        let of_raft = Self::all().filter(move |setting| {
            setting.lab() != lab && setting.is_of(lab) && (lab.has_store() || !is_of_store(setting))
        });
        let unused = lab.schema().table().unused_settings;
        own.chain(of_raft.filter(move |setting| !unused.contains(setting)))
    }
}

fn is_in(whose: Lab, lab: Lab) -> bool {
    whose == lab || whose == Lab::Raft && lab.has_raft() || lab.layers().contains(&whose)
}
