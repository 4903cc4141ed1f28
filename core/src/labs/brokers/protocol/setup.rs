//! Who is who in a run, and how nodes are set.

use super::bug::{Bug, Bugs};
use super::ring::Ring;
use super::setting::{Features, Setting};
use crate::sim::node_set::NodeSet;
use crate::sim::numbers::picked;
use crate::sim::process::NodeId;
use crate::sim::time::MILLISECOND_US;

/// The time between two heartbeats of a broker, in microseconds.
pub const HEARTBEAT_US: u64 = 100 * MILLISECOND_US;
/// After what time anybody sends again what was not answered, in microseconds.
pub const RETRY_US: u64 = 100 * MILLISECOND_US;

/// Who is who: brokers come first, then consumers, producers, the keeper, and the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    /// How many brokers there are.
    pub brokers: u8,
    /// How many of them, from the first on, belong to the ring at first.
    pub members: u8,
    /// How many consumers there are.
    pub consumers: u8,
    /// How many producers there are.
    pub producers: u8,
    /// Whether there is a ledger.
    pub ledger: bool,
}

impl Layout {
    /// The brokers.
    pub fn brokers(self) -> impl Iterator<Item = NodeId> {
        (0..self.brokers).map(NodeId)
    }

    /// Lists the producers.
    pub fn producers(self) -> impl Iterator<Item = NodeId> {
        (self.brokers + self.consumers..self.keeper().0).map(NodeId)
    }

    /// The keeper of the ring.
    #[must_use]
    pub const fn keeper(self) -> NodeId {
        NodeId(self.brokers + self.consumers + self.producers)
    }

    /// The ledger, if there is one.
    #[must_use]
    pub const fn ledger(self) -> Option<NodeId> {
        if self.ledger { Some(NodeId(self.keeper().0 + 1)) } else { None }
    }
}

/// What a node knows from the beginning, and what was set since.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Setup {
    /// The node.
    pub node: NodeId,
    /// Who is who.
    pub layout: Layout,
    /// What is switched on.
    pub features: Features,
    /// How it was set when the node last worked out what follows from that.
    pub followed: Features,
    /// Which rules are broken.
    pub bugs: Bugs,
}

impl Setup {
    /// Whether a rule is broken.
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

    /// The ring of these members, by the settings.
    #[must_use]
    pub const fn ring(&self, epoch: u32, members: NodeSet) -> Ring {
        let Features { placement, points, copies, confirm, .. } = self.features;
        let (fresh, outside) = (NodeSet::EMPTY, NodeSet::EMPTY);
        Ring { epoch, members, fresh, outside, placement, points, copies, confirm }
    }

    /// The ring that a run begins with.
    #[must_use]
    pub const fn first_ring(&self) -> Ring {
        let members = NodeSet::first(self.layout.members);
        let outside = NodeSet::first(self.layout.brokers).minus(members);
        Ring { outside, ..self.ring(1, members) }
    }
}
