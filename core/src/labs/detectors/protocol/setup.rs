//! What a node knows from the beginning, and what was set since.

use super::bug::{Bug, Bugs};
use super::setting::{Features, Setting};
use crate::sim::numbers::picked;
use crate::sim::process::NodeId;

/// What a node knows from the beginning, and what was set since.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Setup {
    /// The node.
    pub node: NodeId,
    /// How many nodes there are.
    pub nodes: u8,
    /// Whether messages travel on streams: then a connection says something.
    pub streams: bool,
    /// How often it asks another one for work, in microseconds, if it does by itself.
    pub load_us: Option<u64>,
    /// What is switched on.
    pub features: Features,
    /// Which rules are broken.
    pub bugs: Bugs,
}

impl Setup {
    /// Whether a rule is broken.
    #[must_use]
    pub fn has(&self, bug: Bug) -> bool {
        self.bugs.has(bug)
    }

    /// All other nodes.
    pub fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let own = self.node;
        (0..self.nodes).map(NodeId).filter(move |node| *node != own)
    }

    /// The next of all other nodes, in turn.
    #[must_use]
    pub fn next_after(&self, last: NodeId) -> Option<NodeId> {
        let next = self.others().find(|node| *node > last);
        next.or_else(|| self.others().next())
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
}
