//! Replication progress: the copies that other brokers must store and have not confirmed.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::record::Id;
use super::ring::MAX_BROKERS;

/// The maximum number of messages in one batch of copies.
pub const MAX_BATCH: usize = 64;

/// The copies that are not confirmed, by message and by broker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replication {
    /// For each message, the brokers that have not confirmed it.
    brokers: SharedMap<Id, NodeSet>,
    /// The unconfirmed messages, indexed by broker.
    messages: [SharedSet<Id>; MAX_BROKERS],
}

impl Replication {
    /// Sets the brokers that have yet to confirm a message.
    pub fn set(&mut self, id: Id, nodes: NodeSet) {
        let before = if nodes.is_empty() {
            self.brokers.remove(&id)
        } else {
            self.brokers.insert(id, nodes)
        };
        let before = before.unwrap_or_default();
        before.minus(nodes).iter().for_each(|node| self.messages[node.index()].remove(&id));
        nodes.minus(before).iter().for_each(|node| self.messages[node.index()].insert(id));
    }

    /// Records that `node` stores a message. Returns `true` if it was the last broker to confirm.
    pub fn confirm(&mut self, id: Id, node: NodeId) -> bool {
        let before = self.missing_on(id);
        self.set(id, before.without(node));
        before == NodeSet::of(node)
    }

    /// Returns the brokers that have not confirmed a message.
    #[must_use]
    pub fn missing_on(&self, id: Id) -> NodeSet {
        self.brokers.get(&id).copied().unwrap_or_default()
    }

    /// Returns the messages that a broker has not confirmed, in order.
    pub fn missing_for(&self, node: NodeId) -> impl Iterator<Item = Id> {
        self.messages[node.index()].iter().copied()
    }

    /// Tells whether a broker has confirmed all messages.
    #[must_use]
    pub const fn is_complete_on(&self, node: NodeId) -> bool {
        self.messages[node.index()].is_empty()
    }

    /// Returns the number of messages with unconfirmed copies.
    #[must_use]
    pub const fn count(&self) -> usize {
        self.brokers.len()
    }

    /// Tells whether all copies are confirmed.
    #[must_use]
    pub const fn is_complete(&self) -> bool {
        self.brokers.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_confirmed_copy_is_no_longer_missing() {
        let ids = [1, 2].map(|number| Id::new(NodeId(0), number, 0));
        let mut copies = Replication::default();
        copies.set(ids[0], NodeSet::first(3));
        copies.set(ids[1], NodeSet::of(NodeId(1)));
        assert!(
            copies.missing_for(NodeId(1)).eq(ids) && copies.missing_for(NodeId(2)).eq([ids[0]])
        );
        copies.set(ids[0], NodeSet::first(2));
        assert_eq!(copies.missing_for(NodeId(2)).count(), 0);
        assert!(!copies.confirm(ids[0], NodeId(0)) && !copies.confirm(ids[0], NodeId(0)));
        assert!(copies.confirm(ids[0], NodeId(1)) && copies.confirm(ids[1], NodeId(1)));
        assert!(copies.is_complete() && !copies.confirm(ids[1], NodeId(1)));
        assert_eq!(copies, Replication::default());
    }
}
