//! The settings and the faults that excuse a violation, or that bound what a check expects.

use lockstep_framework::check::MAX_DRIFT_PPM;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::world::World;

use crate::protocol::old::OldRule;
use crate::protocol::setting::{SettingValues, Sync};

/// The settings and the faults of the run so far, which decide what the checks may demand.
#[derive(Clone, Debug)]
pub(super) struct Conditions {
    pub(super) features: SettingValues,
    /// The shortest deduplication window so far, in microseconds.
    pub(super) window_us: u64,
    /// The shortest visibility timeout so far, in microseconds.
    pub(super) visibility_us: u64,
    /// The shortest requeue delay so far, in microseconds.
    pub(super) rest_us: u64,
    /// The highest and the lowest delivery limit so far.
    pub(super) max_deliveries: u32,
    pub(super) fewest_deliveries: u32,
    /// The fewest disks that a producer could rely on.
    pub(super) confirm: u32,
    pub(super) destroyed: u32,
    /// The nodes that are up.
    pub(super) running: NodeSet,
    /// Whether `sync` was ever delayed, and whether a broker was ever down.
    pub(super) is_late: bool,
    pub(super) has_crashed: bool,
    pub(super) was_ordered: bool,
    pub(super) was_unordered: bool,
    pub(super) was_bounded: bool,
    pub(super) has_strayed: bool,
    /// Whether the run follows the old rule that returning brokers trust their old ring.
    pub(super) trusts_old_rings: bool,
    /// Whether the run follows the old rule that timed-out deliveries use no credit.
    pub(super) lends_to_silent: bool,
}

impl Default for Conditions {
    fn default() -> Self {
        Self {
            features: SettingValues::default(),
            window_us: u64::MAX,
            visibility_us: u64::MAX,
            rest_us: u64::MAX,
            max_deliveries: 0,
            fewest_deliveries: u32::MAX,
            confirm: u32::MAX,
            destroyed: 0,
            running: NodeSet::EMPTY,
            is_late: false,
            has_crashed: false,
            was_ordered: false,
            was_unordered: false,
            was_bounded: false,
            has_strayed: false,
            trusts_old_rings: false,
            lends_to_silent: false,
        }
    }
}

impl Conditions {
    /// Records the faults that are in force, and the old rules that the run follows.
    pub(super) fn record_faults<P: Process>(
        &mut self,
        world: &World<P>,
        is_broker: impl Fn(&P) -> bool,
    ) {
        let nodes = world.nodes();
        let brokers = || nodes.iter().filter(|node| is_broker(&node.process));
        self.destroyed = brokers().map(|node| node.disk.destroyed()).sum();
        self.has_crashed |= brokers().any(|node| !node.up);
        self.running =
            (0..).map(NodeId).zip(nodes).filter(|(_, node)| node.up).map(|(id, _)| id).collect();
        self.has_strayed |= nodes.iter().any(|node| node.clock.strays(MAX_DRIFT_PPM));
        self.lends_to_silent = world.surroundings().rules.has(OldRule::SilentConsumersHaveRoom);
        self.trusts_old_rings = world.surroundings().rules.has(OldRule::OldRingTrusted);
    }

    /// Records the present settings, and returns those before.
    pub(super) fn record_settings(&mut self, features: SettingValues) -> SettingValues {
        self.rest_us = self.rest_us.min(features.rest_us);
        self.visibility_us = self.visibility_us.min(features.visibility_us);
        self.is_late |= features.sync != Sync::Always;
        self.was_ordered |= features.ordered;
        self.was_unordered |= !features.ordered;
        self.window_us = self.window_us.min(features.dedup_us);
        let limit = features.max_deliveries;
        let limit = if limit == 0 { u32::MAX } else { limit };
        self.max_deliveries = self.max_deliveries.max(limit);
        self.fewest_deliveries = self.fewest_deliveries.min(limit);
        self.confirm = self.confirm.min(features.confirm.min(features.copies).into());
        std::mem::replace(&mut self.features, features)
    }
}
