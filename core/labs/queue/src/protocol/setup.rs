//! The roles of a run's nodes, and each node's settings.
//!
//! The *keeper* decides which brokers are on the ring. The *ledger* is a database in which
//! consumers record the effects of processing.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;

use super::bug::{Bug, Bugs};
use super::ring::Ring;
use super::setting::{Setting, SettingValues};

/// The time between two heartbeats of a broker, in microseconds.
pub const HEARTBEAT_US: u64 = 100 * MILLISECOND_US;
/// The delay before an unanswered packet is resent, in microseconds.
pub const RETRY_US: u64 = 100 * MILLISECOND_US;

/// The role of each node: brokers come first, then consumers, producers, the keeper and the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    /// The number of brokers.
    pub brokers: u8,
    /// The number of brokers on the initial ring. With 3, the first three brokers are on it.
    pub members: u8,
    /// The number of consumers.
    pub consumers: u8,
    /// The number of producers.
    pub producers: u8,
    /// Whether there is a ledger.
    pub ledger: bool,
}

impl Layout {
    /// Returns the brokers.
    pub fn brokers(self) -> impl Iterator<Item = NodeId> {
        (0..self.brokers).map(NodeId)
    }

    /// Lists the producers.
    pub fn producers(self) -> impl Iterator<Item = NodeId> {
        (self.brokers + self.consumers..self.keeper().0).map(NodeId)
    }

    /// Returns the keeper of the ring.
    #[must_use]
    pub const fn keeper(self) -> NodeId {
        NodeId(self.brokers + self.consumers + self.producers)
    }

    /// Returns the ledger, if there is one.
    #[must_use]
    pub const fn ledger(self) -> Option<NodeId> {
        if self.ledger { Some(NodeId(self.keeper().0 + 1)) } else { None }
    }
}

/// A node's identity and current settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NodeConfig {
    /// The node.
    pub node: NodeId,
    /// The role of each node.
    pub layout: Layout,
    /// The settings.
    pub features: SettingValues,
    /// The settings from which the node last computed its derived values and timers.
    pub followed: SettingValues,
    /// The planted bugs.
    pub bugs: Bugs,
}

impl NodeConfig {
    /// Tells whether `bug` is planted.
    #[must_use]
    pub fn has(&self, bug: Bug) -> bool {
        self.bugs.has(bug)
    }

    pub(super) fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = picked(&Setting::ALL, setting) {
            self.features.set(setting, value);
        }
    }

    pub(super) fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = picked(&Bug::ALL, bug) {
            self.bugs.set(bug, planted);
        }
    }

    /// Returns a ring of `members` with the current settings.
    #[must_use]
    pub const fn ring(&self, epoch: u32, members: NodeSet) -> Ring {
        let SettingValues { placement, points, copies, confirm, .. } = self.features;
        let (fresh, outside) = (NodeSet::EMPTY, NodeSet::EMPTY);
        Ring { epoch, members, fresh, outside, placement, points, copies, confirm }
    }

    /// Returns the ring that a run begins with.
    #[must_use]
    pub const fn first_ring(&self) -> Ring {
        let members = NodeSet::first(self.layout.members);
        let outside = NodeSet::first(self.layout.brokers).minus(members);
        Ring { outside, ..self.ring(1, members) }
    }
}
