//! A node's configuration.

use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::NodeId;

use super::bug::{Bug, Bugs};
use super::setting::{Setting, SettingValues};

/// A node's identity, with its current settings and planted bugs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NodeConfig {
    /// The node's own id.
    pub node: NodeId,
    /// The number of nodes.
    pub nodes: u8,
    /// Whether messages travel on streams (connections, as in TCP). The connection detector needs
    /// them.
    pub streams: bool,
    /// The interval between automatic job requests, in microseconds, or `None` for no load.
    pub load_us: Option<u64>,
    /// The settings.
    pub features: SettingValues,
    /// The planted bugs.
    pub bugs: Bugs,
}

impl NodeConfig {
    /// Tells whether `bug` is planted.
    #[must_use]
    pub fn has(&self, bug: Bug) -> bool {
        self.bugs.has(bug)
    }

    /// Returns all other nodes.
    pub fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let own = self.node;
        (0..self.nodes).map(NodeId).filter(move |node| *node != own)
    }

    /// Returns the other node that follows `last` in round-robin order.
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
