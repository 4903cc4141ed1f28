//! What only one lab's configuration has.
//!
//! All labs share a [`LabConfig`]: the network, the disks, the servers if there are any. The rest
//! is here, a variant for each lab. A lab gets at its own by functions in its own folder.

use super::Lab;
use crate::lab::LabConfig;
use crate::lab::declared;
use crate::labs::brokers::BrokerConfig;
use crate::labs::cache::CacheConfig;
use crate::labs::detectors::DetectorConfig;
use crate::labs::generals::GeneralsConfig;
use crate::labs::locks::LockConfig;
use crate::labs::system::SystemConfig;

/// What is of one lab alone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum OwnConfig {
    /// The Raft lab has nothing more.
    #[default]
    Raft,
    /// The lock lab.
    Locks(LockConfig),
    /// The cache lab. There are no servers and no clients in it, and what is said of them has no
    /// meaning: it stays as it is where nothing is said.
    Cache(CacheConfig),
    /// The lab of the two generals, without servers and clients too.
    Generals(GeneralsConfig),
    /// The queue lab, without servers and clients too.
    Brokers(BrokerConfig),
    /// The lab of failure detectors, without servers and clients too.
    Detectors(DetectorConfig),
    /// The whole system: what each of its layers has, and the shop.
    System(Box<SystemConfig>),
    /// A declared lab.
    Declared(declared::Config),
}

impl LabConfig {
    /// Which lab it is.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self.own {
            OwnConfig::Raft => Lab::Raft,
            OwnConfig::Locks(_) => Lab::Locks,
            OwnConfig::Cache(_) => Lab::Cache,
            OwnConfig::Generals(_) => Lab::Generals,
            OwnConfig::Brokers(_) => Lab::Brokers,
            OwnConfig::Detectors(_) => Lab::Detectors,
            OwnConfig::System(_) => Lab::System,
            OwnConfig::Declared(declared::Config { lab, .. }) => lab,
        }
    }
}
