//! The texts of the ring's picture.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::placement::MembershipChange;
use lockstep_core::labs::queue::protocol::ring::Placement;
use lockstep_core::labs::queue::view::BrokerView;
use lockstep_core::sim::process::NodeId;

use crate::shared::words::{Language, plural, say, tr};

/// Returns the broker that has joined or left, if only one has.
fn changed_broker(change: &MembershipChange, names: Names) -> Option<NodeName> {
    let changed = change.joined.union(change.left);
    changed.iter().next().filter(|_| changed.len() == 1).map(|node| names.name(node))
}

impl Language {
    /// Names the switch between the pictures, and its two options.
    pub(super) fn picture_switch(self) -> [&'static str; 3] {
        [
            tr!(self, "Picture"),
            tr!(self, "Lines", context = "queues of messages"),
            tr!(self, "Ring"),
        ]
    }

    /// Names the rows, and the number of points.
    pub(super) fn ring_heading(self) -> [&'static str; 2] {
        [tr!(self, "Brokers"), tr!(self, "Points per broker")]
    }

    /// Names the button that removes a member from the ring, or adds another broker.
    pub(super) fn ring_membership(self, is_member: bool) -> &'static str {
        if is_member {
            tr!(self, "Remove", context = "verb: a broker from the ring")
        } else {
            tr!(self, "Add", context = "verb: a broker to the ring")
        }
    }

    /// Describes a broker that is not a running member.
    pub(super) fn ring_broker(self, broker: &BrokerView) -> &'static str {
        match broker {
            BrokerView { up: false, .. } => tr!(self, "down"),
            BrokerView { paused: true, .. } => tr!(self, "paused"),
            BrokerView { member: false, .. } => tr!(self, "not in ring"),
            _ => "",
        }
    }

    /// Names a broker, with its state if that is unusual.
    pub(super) fn ring_broker_title(self, broker: &BrokerView) -> String {
        match self.ring_broker(broker) {
            "" => broker.name.to_string(),
            state => self.with_label(&broker.name.to_string(), state),
        }
    }

    /// Names the role of a node whose name does not say it.
    pub(super) fn ring_role(self, view: &QueueView, node: NodeId) -> &'static str {
        if view.producers.iter().any(|producer| producer.node == node) {
            tr!(self, "producer")
        } else if view.consumers.iter().any(|consumer| consumer.node == node) {
            tr!(self, "consumer")
        } else {
            ""
        }
    }

    /// Returns the number of waiting messages, and the words below it.
    pub(super) fn ring_waiting(self, count: u64) -> (String, &'static str) {
        (count.to_string(), if count == 1 { tr!(self, "message") } else { tr!(self, "messages") })
    }

    /// Returns the share of the messages that move, and the words below it.
    pub(super) fn ring_moved(self, some: u64, all: u64, has_room: bool) -> (String, &'static str) {
        let words = if has_room {
            tr!(self, "messages move")
        } else {
            tr!(self, "move", context = "messages change their broker")
        };
        (say!(self, "{some} of {all}"), words)
    }

    /// Says which broker has joined or left, if only one has.
    pub(super) fn ring_event(self, change: &MembershipChange, names: Names) -> Option<String> {
        Some(self.queue_membership(changed_broker(change, names)?, change.left.is_empty()))
    }

    /// Counts the messages that their owners lack.
    pub(super) fn ring_misplaced(self, count: usize) -> String {
        say!(self, "{count} misplaced")
    }

    /// States the ring's version, or the rule of a placement that has no circle.
    pub(super) fn ring_rule(self, view: &QueueView) -> String {
        let (epoch, members) = (view.ring.epoch, view.ring.shares.len());
        match view.placement.algorithm {
            Placement::Ring | Placement::Bounded => say!(self, "ring version {epoch}"),
            Placement::Jump => tr!(self, "jump hash").to_owned(),
            Placement::Modulo => say!(self, "hash modulo {members}"),
        }
    }

    /// Says that only some of the messages are drawn on the ring.
    pub(super) fn ring_listed(self, count: u64) -> String {
        say!(self, "oldest {count} shown")
    }

    /// Names a broker's arcs.
    pub(super) fn ring_arcs(self, broker: NodeName, count: usize) -> String {
        plural!(self, count, "{broker}'s arc", "{broker}'s arcs")
    }

    /// Names the arcs that have changed hands. Each broker has `count` arcs.
    pub(super) fn ring_changed_arcs(
        self,
        change: &MembershipChange,
        names: Names,
        count: usize,
    ) -> String {
        match changed_broker(change, names) {
            Some(broker) if change.left.is_empty() => self.ring_arcs(broker, count),
            Some(broker) => plural!(self, count, "{broker}'s old arc", "{broker}'s old arcs"),
            None => tr!(self, "new owner").to_owned(),
        }
    }

    /// States the rule of the ring, and whether each broker has virtual nodes.
    pub(super) fn ring_hint(self, has_virtual_nodes: bool) -> &'static str {
        if has_virtual_nodes {
            return tr!(self, "Each broker has many points. The next clockwise owns a message.");
        }
        tr!(self, "A message belongs to the broker of the next point clockwise.")
    }

    /// Names a placement in the comparison.
    pub(super) fn ring_placement(self, placement: Placement) -> &'static str {
        match placement {
            Placement::Ring | Placement::Bounded => tr!(self, "Ring"),
            Placement::Jump => tr!(self, "Jump", context = "jump consistent hash"),
            Placement::Modulo => tr!(self, "Modulo"),
        }
    }

    /// Counts the messages that a placement moves, or `would` move if it were in use.
    pub(super) fn ring_share(self, count: u64, would: bool) -> String {
        if would { say!(self, "would move {count}") } else { say!(self, "moves {count}") }
    }
}
