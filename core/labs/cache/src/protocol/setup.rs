//! The identity and settings that every controller has.

use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::NodeId;

use super::bug::{Bug, Bugs};
use super::placement::Placement;
use super::setting::{Setting, SettingValues};
use super::table::Variant;

/// A controller's identity and settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NodeConfig {
    /// The controller's node.
    pub node: NodeId,
    /// The roles of all nodes.
    pub placement: Placement,
    /// The settings.
    pub features: SettingValues,
    /// The planted bugs.
    pub bugs: Bugs,
    /// The shortest lease duration since the node last checked its leases, in microseconds. Suppose
    /// that leases get shorter and then longer again while the node is paused. Its lease may have
    /// expired in between, so the node must judge it by the shorter duration.
    pub(super) shortest_lease_us: u64,
}

impl NodeConfig {
    /// Creates the setup of `node`, with no planted bugs.
    #[must_use]
    pub fn new(node: NodeId, placement: Placement, features: SettingValues) -> Self {
        let shortest_lease_us = features.lease_us;
        Self { node, placement, features, bugs: Bugs::default(), shortest_lease_us }
    }

    /// Returns the protocol variant in use.
    #[must_use]
    pub const fn variant(&self) -> Variant {
        self.features.variant(self.placement.interconnect)
    }

    /// Plants or removes the bug with this number. Ignores an unknown number.
    pub(super) fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = picked(&Bug::ALL, bug) {
            self.bugs.set(bug, planted);
        }
    }

    /// Sets the setting with this number. Ignores an unknown number.
    pub fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = picked(&Setting::ALL, setting) {
            self.features.set(setting, value);
            self.shortest_lease_us = self.shortest_lease_us.min(self.features.lease_us);
        }
    }
}
