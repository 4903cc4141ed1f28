//! What random weather does in one lab alone.

use super::coverage::prefixed;
use super::nemesis::{Nemesis, Run};
use super::profile::FaultProfile;
use super::rng::Rng;
use super::shrink::Shrinker;
use super::{AnyBug, Demand, Family};
use crate::lab::LabConfig;
use crate::lab::machine::{Machine, Own, Payload};
use crate::raft::Participant;
use crate::sim::process::NodeId;

/// What each lab adds to the weather that befalls every cluster.
pub(crate) trait FaultModel: Sync {
    /// Draws a whole climate, where there is no cluster.
    fn draw(&self, _: &mut Rng, _: Demand) -> Option<FaultProfile> {
        None
    }

    /// Makes a cluster's climate one of this lab.
    fn add(&self, _: &mut FaultProfile, _: &mut Rng) {}

    /// Makes a climate one in which a bug of this lab alone is likely to show.
    fn lean(&self, _: AnyBug, _: &mut FaultProfile, _: &mut Rng) {}

    /// Takes out whatever would take away what a check of this lab alone rests on.
    fn be_sound(&self, _: &mut FaultProfile) {}

    /// Whether a node may stay down when all else is left in peace: clients, who come after all
    /// others that have names.
    fn spares(&self, config: &LabConfig, node: NodeId) -> bool {
        node.0 >= config.names().servers
    }

    /// Whether a node is in the middle of something that is soon over, so that chance would seldom
    /// find it there.
    fn is_exposed(&self, _: &Participant<Machine>) -> bool {
        false
    }

    /// The node that is lost for good when all else is mended, if the others can do without it.
    fn dispensable(&self, _: &mut Nemesis, _: &Run) -> Option<NodeId> {
        None
    }

    /// Does what a kind of fault comes to that only this lab has.
    fn inject(&self, _: &mut Nemesis, _: &mut Run, _fault: u8) {}

    /// The family of such a fault; none where it changes a setting.
    fn family(&self, _fault: u8) -> Option<Family> {
        None
    }

    /// Asks a client for something more. `false`: clients are those of a store.
    fn operate(&self, _: &mut Nemesis, _: &mut Run) -> bool {
        false
    }

    /// Brings what is of this lab alone in line with how many nodes there are.
    fn fit(&self, _: &mut LabConfig) {}

    /// Makes what is of this lab alone plainer, as long as the run is convicted of the same.
    fn shrink(&self, _: &mut Shrinker) {}

    /// The branches that are counted in this lab, in order.
    fn branches(&self) -> &'static [&'static str];

    /// That of a message of this lab alone, if it has one: else that of its kind is counted.
    fn message(&self, _: &Payload) -> Option<&'static str> {
        None
    }

    /// That of a note of this lab alone.
    fn note(&self, _: &Own) -> Option<&'static str> {
        None
    }

    /// The branch of a group with this name, if it is counted.
    fn branch(&self, group: &str, name: &str) -> Option<&'static str> {
        prefixed(self.branches(), group, name)
    }
}
