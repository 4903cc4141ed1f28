//! The progress of the queue: what it still does by itself, and what waits for the user.

use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::lab::{LabView, NodeName};
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::contents::{StoredMessage, Wait};
use lockstep_core::labs::queue::protocol::record::State;
use lockstep_core::labs::queue::view::{BrokerView, ConsumerView};

use crate::labs::queue::{about, own};

pub(super) fn is_manual(view: &QueueView) -> bool {
    view.consumers.iter().any(|it| it.is_manual)
}

/// Lists the consumers that run and have not left.
pub(super) fn consumers(view: &QueueView) -> impl Iterator<Item = &ConsumerView> {
    view.consumers.iter().filter(|it| it.up && !it.paused && it.there)
}

/// Lists the brokers that run.
pub(super) fn brokers(view: &QueueView) -> impl Iterator<Item = &BrokerView> {
    view.brokers.iter().filter(|it| it.up && !it.paused)
}

/// Lists the unfinished messages that a broker is to deliver.
pub(super) fn line(broker: &BrokerView) -> impl Iterator<Item = &StoredMessage> {
    broker.contents.messages.iter().filter(|it| it.is_in_line && it.state == State::Waiting)
}

/// Returns the running consumer that has held its message the longest.
pub(super) fn holder(view: &QueueView) -> Option<&ConsumerView> {
    consumers(view).filter(|it| it.since_us.is_some()).min_by_key(|it| it.since_us)
}

/// Tells whether the link between two nodes is cut in either direction.
pub(super) fn is_cut(view: &LabView, one: NodeName, other: NodeName) -> bool {
    view.cuts.contains(&(one, other)) || view.cuts.contains(&(other, one))
}

/// Tells whether a new ring is still spreading, or messages are still being handed over.
pub(super) fn is_rebalancing(view: &QueueView) -> bool {
    let is_behind = |it: &BrokerView| it.member && (it.epoch < view.ring.epoch || !it.settled);
    view.placement.is_changing || brokers(view).any(is_behind)
}

/// Tells whether a packet is in flight that concerns a message, or that ends a Take.
pub(super) fn has_traffic(view: &LabView) -> bool {
    let ends_take = |packet: &MessageView| {
        let is_sender =
            |it: &ConsumerView| (it.name, it.since_us) == (packet.from, Some(packet.sent_us));
        packet.kind == MessageKind::Want && consumers(own(view)).any(is_sender)
    };
    view.messages.iter().any(|it| !it.held && (about(it).is_some() || ends_take(it)))
}

/// Tells whether the next thing to happen is a Take or an Ack.
pub(super) fn awaits_key(view: &LabView) -> bool {
    let queue = own(view);
    let can_take = || consumers(queue).next().is_some() && brokers(queue).any(|it| it.ready > 0);
    is_manual(queue)
        && (holder(queue).is_some() || can_take())
        && !has_request(queue)
        && !has_traffic(view)
        && !is_recovering(view)
}

/// Tells whether a Send, a Take or an Ack awaits its reply.
pub(super) fn has_request(view: &QueueView) -> bool {
    let can_deliver = |name: NodeName| brokers(view).any(|it| it.name == name && it.ready > 0);
    view.producers.iter().any(|it| it.up && !it.paused && it.putting.is_some())
        || consumers(view).any(|it| it.unconfirmed.is_some() || it.asked.is_some_and(can_deliver))
}

/// Tells whether time must pass for the queue to get over a fault or a change of its ring.
fn is_recovering(view: &LabView) -> bool {
    let queue = own(view);
    let is_misjudged = |it: &BrokerView| match it.up && !it.paused {
        true => queue.keeper.missing.contains(&it.name),
        false => it.member,
    };
    let is_abandoned = |message: &StoredMessage| match message.wait {
        Some(Wait::Ack { consumer, timer: Some(_) }) => !consumers(queue)
            .filter(|it| consumer.is_none_or(|name| name == it.name))
            .filter(|it| it.pocket.iter().all(|held| !is_cut(view, it.name, held.from)))
            .any(|it| it.pocket.iter().any(|held| held.message == message.name)),
        Some(Wait::Delay(_)) => true,
        _ => false,
    };
    is_rebalancing(queue)
        || queue.brokers.iter().any(is_misjudged)
        || brokers(queue).any(|it| it.member && is_cut(view, it.name, NodeName::Keeper))
        || brokers(queue).flat_map(line).any(is_abandoned)
}
