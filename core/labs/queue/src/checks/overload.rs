//! Overloaded brokers, and the work that they delay.
//!
//! A saturated broker keeps no deadline, and nor does one with a long backlog of copies. Retries
//! can keep it so for good. But only work that waits in its inbox or among its copies is late for
//! that reason. Deliveries and answers take no service time, so all other work is due as usual.
//!
//! Row `delivered_again` of `overload-excuses`: A message that has not reached its owner, or whose
//! owner waits for a handover.
//!
//! Row `in_place` of `overload-excuses`: A message that a broker is still copying, while a broker
//! was busy throughout the last second or the copies advance.
//!
//! Row `clients_answered` of `overload-excuses`: A put that waits for a broker's service, and a put
//! or an acknowledgement whose message is being copied. After a ring change, any put or
//! acknowledgement.

use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::time::SECOND_US;
use lockstep_kernel::world::World;

use crate::protocol::member::Broker;
use crate::protocol::node::Node;
use crate::protocol::record::{Id, State};

/// The number of unconfirmed copies above which replication takes noticeable time.
const MANY: usize = 64;

/// The brokers that are up.
pub(super) type Brokers<'a> = [(NodeId, &'a Broker)];

/// Lists the brokers that are up.
pub(super) fn brokers_up<P: Process>(
    world: &World<P>,
    of: impl Fn(&P) -> Option<&Node>,
) -> Vec<(NodeId, &Broker)> {
    let up = (0..).map(NodeId).zip(world.nodes()).filter(|(_, node)| node.up);
    up.filter_map(|(id, node)| Some((id, of(&node.process)?.broker()?))).collect()
}

/// The brokers' load at one moment.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Load {
    /// Whether a broker was busy throughout the last second.
    pub is_saturated: bool,
    /// The number of messages with unconfirmed copies.
    pub uncopied: usize,
}

impl Load {
    /// Measures the load at `now_us`.
    pub(super) fn of(brokers: &Brokers<'_>, now_us: u64) -> Self {
        let since_us = now_us.saturating_sub(SECOND_US);
        let busy_us = |it: &Broker| it.busy_until_us(now_us) - it.busy_until_us(since_us);
        Self {
            is_saturated: brokers.iter().any(|(_, broker)| busy_us(broker) >= SECOND_US),
            uncopied: brokers.iter().map(|(_, broker)| broker.uncopied()).sum(),
        }
    }

    /// Tells whether the brokers are overloaded.
    pub(super) const fn is_heavy(self) -> bool {
        self.is_saturated || self.uncopied > MANY
    }
}

/// The point that a client's put or acknowledgement has reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    /// It waits for a broker's service, or for copies of its message.
    Queued,
    /// No broker has work left for it. The value is the message's highest state, if it is stored.
    Served(Option<State>),
}

impl Stage {
    /// Finds the stage of a producer's put. A retry may have become a message of its own.
    pub(super) fn of_put(id: Id, brokers: &Brokers<'_>) -> Self {
        let is_queued = |(_, broker): &(NodeId, &Broker)| {
            let latest = broker.store().of_put(id.producer(), id.number());
            latest.is_some_and(|(id, _)| broker.is_copying(id)) || broker.has_unserved_put(id)
        };
        // The message's state means nothing to its producer.
        if brokers.iter().any(is_queued) { Self::Queued } else { Self::Served(None) }
    }

    /// Finds the stage of a consumer's acknowledgement.
    pub(super) fn of_ack(id: Id, brokers: &Brokers<'_>) -> Self {
        let states = brokers.iter().filter_map(|(_, broker)| Some(broker.store().get(id)?.state));
        if is_being_copied(id, brokers) { Self::Queued } else { Self::Served(states.max()) }
    }

    /// Tells whether work may have waited for the brokers since it was at the stage `before`.
    pub(super) fn was_queued_since(self, before: Self) -> bool {
        self == Self::Queued || self != before
    }
}

/// Tells whether some broker has an unconfirmed copy of a message.
pub(super) fn is_being_copied(id: Id, brokers: &Brokers<'_>) -> bool {
    brokers.iter().any(|(_, broker)| broker.is_copying(id))
}
