//! Connects the detectors' monitor to the lab framework.

use lockstep_kernel::monitor::Coming;
use lockstep_kernel::world::{Stepped, World};

use super::view::{DetectorsView, detectors_view};
use crate::check::{Check, Failure, Overdue, Verdict};
use crate::lab::machine::{AnyStateMachine, Payload};
use crate::lab::monitor::AnyMonitor;
use crate::lab::view::AnyView;
use crate::lab::{Choice, LabView, Names};
use crate::labs::detectors::checks::DetectorMonitor;
use crate::labs::detectors::protocol::message::Packet;
use crate::labs::detectors::protocol::node::Node;
use crate::raft::ClusterNode;
use crate::raft::message::Message;

impl LabView {
    /// Returns the view of the failure detectors, if this lab has them.
    #[must_use]
    pub const fn detectors(&self) -> Option<&DetectorsView> {
        match &self.own {
            Some(AnyView::Detectors(detectors)) => Some(detectors),
            Some(AnyView::System(system)) => Some(&system.detectors),
            _ => None,
        }
    }
}

/// Returns the detector packet in a message, if it has one.
const fn packet(message: &Message<AnyStateMachine>) -> Option<&Packet> {
    if let Message::Payload(Payload::Detector(packet)) = message { Some(packet) } else { None }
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
        match check {
            Check::Detector(check) => Self::verdict(self, check),
            _ => Verdict::NotReached,
        }
    }

    fn overdue(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        let Check::Detector(check) = check else { return None };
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
        Some(AnyView::Detectors(detectors_view(world, names, self)))
    }
}
