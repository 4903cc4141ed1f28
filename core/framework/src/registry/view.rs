//! The lab-specific part of a view.
//!
//! The labs' views import none of the registry's enums, so that this enum can hold them all.

use lockstep_kernel::process::NodeId;
use serde::Serialize;

use crate::lab::{NodeName, declared};
use crate::labs::cache::CacheView;
use crate::labs::detectors::DetectorsView;
use crate::labs::generals::GeneralView;
use crate::labs::locks::LocksView;
use crate::labs::queue::QueueView;
use crate::labs::system::SystemView;

/// The lab-specific part of a view. Its key in results is the variant's name.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[allow(clippy::large_enum_variant, reason = "there is one for each view")]
pub enum AnyView {
    /// The lock manager that the cluster replicates.
    Locks(LocksView),
    /// The cache.
    Cache(CacheView),
    /// The two generals.
    Generals(Vec<GeneralView>),
    /// The queue.
    Queue(QueueView),
    /// Failure detectors.
    Detectors(DetectorsView),
    /// All layers of the whole system, and the shop.
    System(Box<SystemView>),
    /// A declared lab. Its fields stand in results without a key of their own.
    #[serde(untagged)]
    Declared(declared::View),
}

impl AnyView {
    /// Returns the leader of a server's cluster, if the lab has several clusters.
    #[must_use]
    pub fn leader_of(&self, server: NodeName) -> Option<Option<NodeName>> {
        match self {
            Self::Locks(locks) => locks.leader_of(server),
            Self::System(system) => system.locks.leader_of(server),
            _ => None,
        }
    }

    /// Returns the lab-specific nodes as (node, is up, is paused).
    #[must_use]
    pub fn nodes(&self) -> Vec<(NodeId, bool, bool)> {
        match self {
            Self::Locks(locks) => locks.nodes().collect(),
            Self::Cache(cache) => cache.nodes().collect(),
            Self::Generals(generals) => generals.iter().map(GeneralView::condition).collect(),
            Self::Queue(queue) => queue.nodes().collect(),
            Self::Detectors(detectors) => detectors.nodes().collect(),
            // Every node takes part in the queue.
            Self::System(system) => system.queue.nodes().collect(),
            Self::Declared(view) => {
                view.nodes.iter().map(|it| (it.node, it.up, it.paused)).collect()
            }
        }
    }
}
