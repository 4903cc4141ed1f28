//! The input of the checks after a step, and the violations that they report.

use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::world::World;

use super::DetectorCheck;
use crate::protocol::claim::Rumour;
use crate::protocol::message::{Group, Packet, SwimMessage};
use crate::protocol::node::Node;
use crate::protocol::setting::SettingValues;

/// The tolerance for deadlines, in microseconds. Lifeguard rounds to whole milliseconds.
const SLACK_US: u64 = 1_100;

/// A message that a node has handled.
#[derive(Clone, Debug)]
pub(super) struct Arrival {
    pub id: MessageId,
    pub packet: Packet,
}

/// The contents of a SWIM or Lifeguard message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Said<'a> {
    pub by: NodeId,
    pub incarnation: u32,
    pub rumours: &'a [Rumour],
    pub speech: SwimMessage,
}

/// A running node after one of its steps. Times are on its steady clock, in microseconds.
#[derive(Debug)]
pub(super) struct Observation<'a> {
    pub node: &'a Node,
    pub features: &'a SettingValues,
    pub now_us: u64,
    /// The time from which the node could act on deadlines: its last resume or settings change.
    pub able_us: u64,
    /// The message that the node handled in this step.
    pub arrival: Option<&'a Arrival>,
    /// The previous settings, if they changed in this step.
    pub before: Option<SettingValues>,
    /// Whether the node's timers follow its settings. Under an old rule, they ignored a change.
    pub is_timed: bool,
    /// The checks that have failed, each with the node that it is about.
    pub complaints: Vec<(DetectorCheck, NodeId)>,
}

impl<'a> Observation<'a> {
    /// Creates the input for a step without a message.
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

    /// Tells whether the node has missed the deadline `due_us`.
    pub(super) fn is_late(&self, due_us: u64) -> bool {
        self.now_us > due_us.max(self.able_us).saturating_add(SLACK_US) && self.is_timed
    }

    /// Tells whether it is too early to act on the deadline `due_us`.
    pub(super) fn is_early(&self, due_us: u64) -> bool {
        self.is_short(self.now_us, due_us)
    }

    /// Tells whether a timer set to `until_us` expires too early for the deadline `due_us`.
    pub(super) fn is_short(&self, until_us: u64, due_us: u64) -> bool {
        until_us.max(self.now_us) + SLACK_US < due_us && self.is_timed
    }

    /// Returns the message of group `of` that arrived in this step, if any.
    pub(super) fn said(&self, of: Group) -> Option<Said<'a>> {
        let Arrival { id, packet } = self.arrival?;
        let Packet::Member { group, incarnation, ref rumours, speech } = *packet else {
            return None;
        };
        (group == of).then_some(Said { by: id.from, incarnation, rumours, speech })
    }

    /// Records a violation of `check` if `is_violated` is true.
    pub(super) fn fail_if(&mut self, is_violated: bool, check: DetectorCheck, about: NodeId) {
        if is_violated {
            self.complaints.push((check, about));
        }
    }
}
