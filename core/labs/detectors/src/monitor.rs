//! Connects the detectors' monitor to the lab framework.

use lockstep_framework::check::{Check, Failure, Overdue, Verdict};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::view::AnyView;
use lockstep_framework::lab::{Choice, Lab, LabView, Names};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::messages::payload_of;
use lockstep_kernel::monitor::Coming;
use lockstep_kernel::world::{Stepped, World};
use lockstep_raft::message::Message;

use super::view::{DetectorsView, detectors_view};
use crate::checks::{DetectorCheck, DetectorMonitor};
use crate::protocol::message::Packet;
use crate::protocol::node::Node;

/// The lab's methods for a `LabView`.
#[easy_ext::ext(ViewExt)]
pub impl LabView {
    /// Returns the view of the failure detectors, if this lab has them.
    fn detectors(&self) -> Option<&DetectorsView> {
        self.own.as_ref()?.of(Lab::Detectors)
    }
}

/// Returns the detector packet in a message, if it has one.
fn packet(message: &Message<AnyStateMachine>) -> Option<&Packet> {
    payload_of(message)
}

impl AnyMonitor for DetectorMonitor {
    fn before_step(
        &mut self,
        coming: &Coming<'_, ClusterNode<AnyStateMachine>>,
        _: &World<ClusterNode<AnyStateMachine>>,
    ) {
        match coming {
            Coming::Message(flight) => {
                if let Some(packet) = packet(&flight.message) {
                    self.before_message(flight.id, packet);
                }
            }
            Coming::Choice(Choice::Set { .. }) => self.before_setting(),
            Coming::Choice(_) => {}
        }
    }

    fn observe(&mut self, stepped: Stepped, world: &World<ClusterNode<AnyStateMachine>>) {
        Self::observe(self, stepped, world, ClusterNode::own::<Node>, packet);
    }

    fn verdict(&self, check: Check) -> Verdict {
        match check.get::<DetectorCheck>() {
            Some(check) => Self::verdict(self, check),
            None => Verdict::NotReached,
        }
    }

    fn overdue(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        let check = check.get::<DetectorCheck>()?;
        Self::overdue(self, check, world, ClusterNode::own::<Node>)
    }

    fn failures(&self) -> Vec<(Check, &Failure)> {
        Self::failures(self).map(|(check, failure)| (check.into(), failure)).collect()
    }

    fn is_settling(&self) -> bool {
        Self::is_settling(self)
    }

    fn view(
        &self,
        world: &World<ClusterNode<AnyStateMachine>>,
        names: Names,
        _: &LabView,
    ) -> Option<AnyView> {
        Some(AnyView::from(detectors_view(world, names, self)))
    }
}
