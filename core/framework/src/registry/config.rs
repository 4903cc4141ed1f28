//! The lab-specific part of a configuration.
//!
//! All labs share a [`LabConfig`], which covers the network, the disks and any servers. The rest is
//! here, with a variant per typed lab and one for all declared labs. Each lab's accessors for its
//! variant are in its own folder.

use super::Lab;
use crate::lab::{LabConfig, declared};
use crate::labs::cache::CacheConfig;
use crate::labs::detectors::DetectorConfig;
use crate::labs::generals::GeneralsConfig;
use crate::labs::locks::LockConfig;
use crate::labs::queue::QueueConfig;
use crate::labs::system::SystemConfig;

/// The lab-specific part of a configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum AnyConfig {
    /// The Raft lab, which needs nothing more.
    #[default]
    Raft,
    /// The lock lab.
    Locks(LockConfig),
    /// The cache lab. It has no servers or clients, so the shared fields for them are unused and
    /// keep their defaults.
    Cache(CacheConfig),
    /// The two generals lab, also without servers or clients.
    Generals(GeneralsConfig),
    /// The queue lab, also without servers or clients.
    Queue(QueueConfig),
    /// The failure detector lab, also without servers or clients.
    Detectors(DetectorConfig),
    /// The whole system: the configurations of its layers and of the shop.
    System(Box<SystemConfig>),
    /// A declared lab.
    Declared(declared::Config),
}

impl LabConfig {
    /// Returns the lab that the configuration belongs to.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self.own {
            AnyConfig::Raft => Lab::Raft,
            AnyConfig::Locks(_) => Lab::Locks,
            AnyConfig::Cache(_) => Lab::Cache,
            AnyConfig::Generals(_) => Lab::Generals,
            AnyConfig::Queue(_) => Lab::Queue,
            AnyConfig::Detectors(_) => Lab::Detectors,
            AnyConfig::System(_) => Lab::System,
            AnyConfig::Declared(declared::Config { lab, .. }) => lab,
        }
    }
}
