//! The bugs and settings of all protocols, each with a unique number and name.

use lockstep_kernel::bounds::Bounds;

use super::Lab;
use crate::check::{Check, First};
use crate::lab::declared::{Named, Number};
use crate::labs::cache::protocol as cache;
use crate::labs::detectors::protocol as detector;
use crate::labs::generals::protocol as generals;
use crate::labs::locks::protocol as lock;
use crate::labs::queue::protocol as broker;
use crate::labs::system::protocol as shop;
use crate::raft;
use crate::registry::numbering::of_all_protocols;

of_all_protocols! {
    /// A bug of any protocol.
    AnyBug, declared as Named by all_bugs {
        /// A bug of Raft.
        Raft(raft::bug::Bug) in First::RAFT,
        /// A bug of the lock manager.
        Lock(lock::bug::Bug) in First::LOCK,
        /// A bug of the cache.
        Cache(cache::bug::Bug) in First::CACHE,
        /// A bug of the two generals.
        Generals(generals::rules::Bug) in First::GENERALS,
        /// A bug of the queue.
        Queue(broker::bug::Bug) in First::QUEUE,
        /// A bug of the failure detectors.
        Detector(detector::bug::Bug) in First::DETECTOR,
        /// A bug of the shop.
        Shop(shop::rules::Bug) in First::SHOP,
    }
}

of_all_protocols! {
    /// A setting of any protocol.
    AnySetting, declared as Number by all_settings {
        /// A setting of Raft.
        Raft(raft::setting::Setting) in First::RAFT,
        /// A setting of the lock manager.
        Lock(lock::setting::Setting) in First::LOCK,
        /// A setting of the cache.
        Cache(cache::setting::Setting) in First::CACHE,
        /// A setting of the two generals.
        Generals(generals::rules::Setting) in First::GENERALS,
        /// A setting of the queue.
        Queue(broker::setting::Setting) in First::QUEUE,
        /// A setting of the failure detectors.
        Detector(detector::setting::Setting) in First::DETECTOR,
        /// A setting of the shop.
        Shop(shop::rules::Setting) in First::SHOP,
    }
}

/// Implements `lab` for enums that have a variant per protocol.
macro_rules! of_labs {
    ($($sum:ident)+) => { $(
        impl $sum {
            /// Returns the lab that defines its protocol.
            #[must_use]
            pub const fn lab(self) -> Lab {
                match self {
                    Self::Raft(_) => Lab::Raft,
                    Self::Lock(_) => Lab::Locks,
                    Self::Cache(_) => Lab::Cache,
                    Self::Generals(_) => Lab::Generals,
                    Self::Queue(_) => Lab::Queue,
                    Self::Detector(_) => Lab::Detectors,
                    Self::Shop(_) => Lab::System,
                    Self::Declared(one) => one.lab,
                }
            }
        }
    )+ };
}

of_labs! { AnyBug AnySetting Check }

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
        match (lab, name) {
            (Lab::Queue, "window") => Some(Self::Queue(broker::setting::Setting::Window)),
            _ => None,
        }
    }

    /// Returns the setting's minimum and maximum.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::Raft(setting) => setting.bounds(),
            Self::Lock(setting) => setting.bounds(),
            Self::Cache(setting) => setting.bounds(),
            Self::Generals(setting) => setting.bounds(),
            Self::Queue(setting) => setting.bounds(),
            Self::Detector(setting) => setting.bounds(),
            Self::Shop(setting) => setting.bounds(),
            Self::Declared(setting) => setting.row.bounds,
        }
    }

    /// Tells whether the setting is a duration, in milliseconds.
    #[must_use]
    pub const fn is_time(self) -> bool {
        match self {
            Self::Raft(_) | Self::Generals(_) | Self::Shop(_) => false,
            Self::Lock(setting) => setting.is_time(),
            Self::Cache(setting) => setting.is_time(),
            Self::Queue(setting) => setting.is_time(),
            Self::Detector(setting) => setting.is_time(),
            Self::Declared(setting) => setting.row.is_time,
        }
    }

    /// Tells whether the setting is a duration, in microseconds.
    #[must_use]
    pub const fn is_fine_time(self) -> bool {
        matches!(self, Self::Queue(setting) if setting.is_fine_time())
    }

    /// Returns the names of the setting's values in numeric order; empty if they have no names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        match self {
            Self::Raft(setting) => setting.options(),
            Self::Lock(setting) => setting.options(),
            Self::Queue(setting) => setting.options(),
            Self::Detector(setting) => setting.options(),
            Self::Shop(setting) => setting.options(),
            Self::Declared(setting) => setting.row.options.to_vec(),
            Self::Cache(_) | Self::Generals(_) => Vec::new(),
        }
    }

    /// Tells whether `lab` has the setting. A lab also has the settings of its layers, and Raft's
    /// if it runs Raft.
    #[must_use]
    pub fn is_of(self, lab: Lab) -> bool {
        is_in(self.lab(), lab)
    }

    /// Lists the settings that have an effect in `lab`, the lab's own first. Raft's settings for
    /// sessions, retries and reads affect only the clients of the key-value store. The whole
    /// system's queue has no load setting, because only the shops send to it.
    pub fn of_lab(lab: Lab) -> impl Iterator<Item = Self> {
        use raft::setting::Setting::{Reads, Retries, Sessions};
        let is_of_store =
            |setting: &Self| matches!(setting, Self::Raft(Reads | Retries | Sessions));
        let own = Self::all().filter(move |setting| setting.lab() == lab);
        let of_raft = Self::all().filter(move |setting| {
            setting.lab() != lab && setting.is_of(lab) && (lab.has_store() || !is_of_store(setting))
        });
        let load = Self::Queue(broker::setting::Setting::LoadPercent);
        own.chain(of_raft.filter(move |setting| *setting != load))
    }
}

fn is_in(whose: Lab, lab: Lab) -> bool {
    whose == lab || whose == Lab::Raft && lab.has_raft() || lab.layers().contains(&whose)
}
