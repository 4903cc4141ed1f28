//! The lab-specific part of fault injection.

use lockstep_kernel::process::NodeId;

use super::coverage::prefixed;
use super::nemesis::{Nemesis, Run};
use super::profile::FaultProfile;
use super::rng::Rng;
use super::shrink::Shrinker;
use super::{AnyBug, Family, RandomOptions};
use crate::lab::LabConfig;
use crate::lab::machine::{AnyStateMachine, AnyTraceEvent, Payload};
use crate::raft::ClusterNode;

/// A lab's additions to the fault injection that all labs share.
pub trait FaultModel: Sync {
    /// Draws the whole fault profile, for a lab without a Raft cluster. Other labs return `None`.
    fn draw(&self, _: &mut Rng, _: RandomOptions) -> Option<FaultProfile> {
        None
    }

    /// Adapts a Raft cluster's fault profile to this lab.
    fn add(&self, _: &mut FaultProfile, _: &mut Rng) {}

    /// Biases a fault profile towards exposing one of this lab's bugs.
    fn lean(&self, _: AnyBug, _: &mut FaultProfile, _: &mut Rng) {}

    /// Disables the faults and settings that would violate the assumptions of this lab's checks.
    fn keep_assumptions(&self, _: &mut FaultProfile) {}

    /// Puts the run under the lab's heaviest workload, if it has a rush.
    fn add_rush(&self, _: &mut FaultProfile, _: &mut Rng) {}

    /// Tells whether a node may stay down during the fault-free period. By default only clients
    /// may, which are numbered after all other named nodes.
    fn spares(&self, config: &LabConfig, node: NodeId) -> bool {
        node.0 >= config.names().servers
    }

    /// Tells whether a node is in a short-lived state that a randomly timed fault would seldom hit.
    fn is_exposed(&self, _: &ClusterNode<AnyStateMachine>) -> bool {
        false
    }

    /// Picks a node to crash permanently once all other faults are healed, if the others can do
    /// without it.
    fn dispensable(&self, _: &mut Nemesis, _: &Run) -> Option<NodeId> {
        None
    }

    /// Adds a last test to a random run in which no check has failed.
    fn close(&self, _: &mut Nemesis, _: &mut Run) {}

    /// Injects the lab-specific fault with this number.
    fn inject(&self, _: &mut Nemesis, _: &mut Run, _fault: u8) {}

    /// Returns the family of a lab-specific fault, or `None` if it belongs to no single one.
    fn family(&self, _fault: u8) -> Option<Family> {
        None
    }

    /// Gives a client an extra request. Returns `false` if the lab uses the key-value store's
    /// clients, whose requests the nemesis draws itself.
    fn operate(&self, _: &mut Nemesis, _: &mut Run) -> bool {
        false
    }

    /// Adjusts the lab-specific configuration after the number of nodes has changed.
    fn fit(&self, _: &mut LabConfig) {}

    /// Puts all servers into one Raft cluster, in a lab that can have several.
    fn join_clusters(&self, _: &mut LabConfig) {}

    /// Simplifies the lab-specific configuration, as long as the same check still fails.
    fn shrink(&self, _: &mut Shrinker) {}

    /// Returns the coverage branches of this lab, sorted by name.
    fn branches(&self) -> &'static [&'static str];

    /// Returns the branch of a lab-specific message. With `None`, the message counts under its
    /// kind.
    fn message(&self, _: &Payload) -> Option<&'static str> {
        None
    }

    /// Returns the branch of a lab-specific trace event.
    fn note(&self, _: &AnyTraceEvent) -> Option<&'static str> {
        None
    }

    /// Returns the branch `group:name`, if this lab counts it.
    fn branch(&self, group: &str, name: &str) -> Option<&'static str> {
        prefixed(self.branches(), group, name)
    }
}
