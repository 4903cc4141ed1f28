//! Connects the queue's monitor to the lab framework.

use lockstep_framework::check::outage::all_nodes;
use lockstep_framework::check::{Check, Failure, Overdue, Verdict};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::view::AnyView;
use lockstep_framework::lab::{Lab, LabView, Names};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::messages::payload_of;
use lockstep_kernel::monitor::Coming;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Stepped, World};

use super::party::file;
use super::view::{QueueView, queue_view};
use crate::checks::{QueueCheck, QueueMonitor};
use crate::protocol::message::Packet;
use crate::protocol::node::Node;

/// The lab's methods for a `LabView`.
#[easy_ext::ext(ViewExt)]
pub impl LabView {
    /// Returns the view of the queue, if this lab has one.
    fn queue(&self) -> Option<&QueueView> {
        self.own.as_ref()?.of(Lab::Queue)
    }
}

impl AnyMonitor for QueueMonitor {
    fn before_step(
        &mut self,
        coming: &Coming<'_, ClusterNode<AnyStateMachine>>,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) {
        if let Coming::Message(flight) = coming
            && let Some(packet) = payload_of::<Packet>(&flight.message)
            && let Some(node) = world.node(flight.id.to).process.own::<Node>()
        {
            let now_us = world.node(flight.id.to).clock.steady_us(world.now_us());
            Self::before_step(self, (node, now_us), flight.id.from, packet);
        }
    }

    fn observe(&mut self, stepped: Stepped, world: &World<ClusterNode<AnyStateMachine>>) {
        Self::observe(self, stepped, world, ClusterNode::own::<Node>, file);
    }

    fn verdict(&self, check: Check) -> Verdict {
        match check.get::<QueueCheck>() {
            Some(check) => Self::verdict(self, check),
            None => Verdict::NotReached,
        }
    }

    fn overdue(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        let check = check.get::<QueueCheck>()?;
        Self::overdue(self, check, world, ClusterNode::own::<Node>)
    }

    fn needed_clients(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<NodeSet> {
        // A stored message needs no producer, and only its delivery needs a consumer.
        let is_needed = |id: &NodeId| {
            let node = world.node(*id).process.own::<Node>();
            check == Check::from(QueueCheck::DeliveredAgain)
                && node.and_then(Node::consumer).is_some()
        };
        Some(all_nodes(world).iter().filter(is_needed).collect())
    }

    fn uninspected(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        let check = check.get::<QueueCheck>()?;
        Self::uninspected(self, check, world.now_us())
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
        queue_view(world, names, self).map(AnyView::from)
    }
}
