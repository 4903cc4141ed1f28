//! A node after a step, as the parts of the monitor see it, and what they have to complain of.

use super::DetectorCheck;
use crate::labs::detectors::protocol::claim::Rumour;
use crate::labs::detectors::protocol::message::{Group, Packet, Speech};
use crate::labs::detectors::protocol::node::Node;
use crate::labs::detectors::protocol::setting::Features;
use crate::sim::network::MessageId;
use crate::sim::process::{NodeId, Process};
use crate::sim::world::World;

/// By how much a node may be early or late, in microseconds: Lifeguard counts whole milliseconds.
const SLACK_US: u64 = 1_100;

/// A message that a node has handled.
#[derive(Clone, Debug)]
pub(super) struct Arrival {
    pub id: MessageId,
    pub packet: Packet,
}

/// What a member of a group has said.
#[derive(Clone, Copy, Debug)]
pub(super) struct Said<'a> {
    pub by: NodeId,
    pub incarnation: u32,
    pub rumours: &'a [Rumour],
    pub speech: Speech,
}

/// A node that runs, after a step of it. Times are those of its steady clock, in microseconds.
#[derive(Debug)]
pub(super) struct Look<'a> {
    pub node: &'a Node,
    pub features: &'a Features,
    pub now_us: u64,
    /// Since when it could do what is due: it has woken then, or its settings have changed.
    pub able_us: u64,
    /// What it has handled in this step.
    pub arrival: Option<&'a Arrival>,
    /// How it was set before, if that has changed in this step.
    pub before: Option<Features>,
    /// Whether its timers go by the settings. By the rule of old they did not follow a change.
    pub is_timed: bool,
    /// The checks that have failed, each with the node that it is about.
    pub complaints: Vec<(DetectorCheck, NodeId)>,
}

impl<'a> Look<'a> {
    /// A node at which nothing has arrived.
    pub(super) fn at<P: Process>(node: &'a Node, world: &World<P>) -> Self {
        let now_us = world.node(node.setup().node).clock.steady_us(world.now_us());
        Self {
            node,
            features: &node.setup().features,
            now_us,
            able_us: now_us,
            arrival: None,
            before: None,
            is_timed: true,
            complaints: Vec::new(),
        }
    }

    /// Whether something should have been done by now that was due then.
    pub(super) fn is_late(&self, due_us: u64) -> bool {
        self.now_us > due_us.max(self.able_us).saturating_add(SLACK_US) && self.is_timed
    }

    /// Whether it is too soon for something that is due then.
    pub(super) fn is_early(&self, due_us: u64) -> bool {
        self.is_short(self.now_us, due_us)
    }

    /// Whether a timer runs out too soon for something that is due then.
    pub(super) fn is_short(&self, until_us: u64, due_us: u64) -> bool {
        until_us.max(self.now_us) + SLACK_US < due_us && self.is_timed
    }

    /// What has come from a member of a group in this step.
    pub(super) fn said(&self, of: Group) -> Option<Said<'a>> {
        let Arrival { id, packet } = self.arrival?;
        let Packet::Member { group, incarnation, ref rumours, speech } = *packet else {
            return None;
        };
        (group == of).then_some(Said { by: id.from, incarnation, rumours, speech })
    }

    /// A check fails, if this is so.
    pub(super) fn fail_if(&mut self, is_so: bool, check: DetectorCheck, about: NodeId) {
        if is_so {
            self.complaints.push((check, about));
        }
    }
}
