//! The verbs of the queue lab, which its menus and its keys offer.

use lockstep_core::lab::LabView;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::protocol::message::Request;
use lockstep_core::labs::queue::view::{BrokerView, ConsumerView};
use lockstep_core::sim::process::NodeId;

use crate::labs::queue::form::PutForm;
use crate::labs::queue::{own, progress};
use crate::player::interventions::{Tool, Verb};
use crate::shared::words::{Language, say, tr};

/// The number of messages that one tap sends to form a queue.
pub(super) const BATCH: u16 = 10;

/// Lists the verbs of a node.
pub(super) fn of(view: &LabView, language: Language, node: NodeId) -> Vec<Verb> {
    let queue = own(view);
    let verbs = if let Some(consumer) = queue.consumers.iter().find(|it| it.node == node) {
        let work = take(view, language, consumer).or_else(|| ack(language, consumer));
        [work, Some(attendance(language, consumer))]
    } else if let Some(broker) = queue.brokers.get(node.index()) {
        [producer(queue).and_then(|it| send(language, it, 1)), membership(queue, language, broker)]
    } else if queue.producers.iter().any(|it| it.node == node && it.up && !it.paused) {
        [1, BATCH].map(|count| send(language, node, count))
    } else {
        [None, None]
    };
    verbs.into_iter().flatten().collect()
}

/// Returns the first producer that runs.
pub(super) fn producer(view: &QueueView) -> Option<NodeId> {
    view.producers.iter().find(|it| it.up && !it.paused).map(|it| it.node)
}

pub(super) fn send_label(language: Language, count: u16) -> String {
    if count == 1 { say!(language, "Send") } else { say!(language, "Send {count}") }
}

pub(super) fn take_label(language: Language) -> &'static str {
    tr!(language, "Take", context = "verb: a message from the queue")
}

pub(super) fn ack_label(language: Language) -> &'static str {
    tr!(language, "Ack", context = "verb: acknowledge a message")
}

/// Returns the verb that sends `count` messages. That for one message has the form for others.
pub(super) fn send(language: Language, producer: NodeId, count: u16) -> Option<Verb> {
    let form = PutForm { times: count.to_string(), ..PutForm::of(producer) };
    let verb = Verb::new(&send_label(language, count), producer, form.order()?);
    Some(match count {
        1 => verb.changed_by(form.body.clone(), Tool::of_lab(producer, form)),
        _ => verb,
    })
}

/// Returns the verb with which a free manual consumer asks for the oldest message within its reach.
pub(super) fn take(view: &LabView, language: Language, consumer: &ConsumerView) -> Option<Verb> {
    if !consumer.is_manual || !consumer.there || !consumer.pocket.is_empty() {
        return None;
    }
    let queue = own(view);
    let oldest_us = |broker: &&BrokerView| {
        let ready = progress::line(broker).filter(|it| it.wait.is_none());
        ready
            .filter_map(|it| queue.message(&it.name))
            .map(|it| it.since_us)
            .min()
            .unwrap_or(u64::MAX)
    };
    let broker = progress::brokers(queue)
        .filter(|it| it.ready > 0 && !progress::is_cut(view, it.name, consumer.name))
        .min_by_key(oldest_us)?;
    Some(Verb::new(take_label(language), consumer.node, Request::Take(broker.node)))
}

/// Returns the verb with which a manual consumer finishes its message, if it has one.
pub(super) fn ack(language: Language, consumer: &ConsumerView) -> Option<Verb> {
    (consumer.is_manual && consumer.since_us.is_some())
        .then(|| Verb::new(ack_label(language), consumer.node, Request::Ack))
}

fn attendance(language: Language, consumer: &ConsumerView) -> Verb {
    let (label, order) = match consumer.there {
        true => (tr!(language, "Leave", context = "verb: leave the queue"), Request::Leave),
        false => (tr!(language, "Rejoin"), Request::Join),
    };
    Verb::new(label, consumer.node, order)
}

/// Returns the verb that removes a broker from the ring or adds it. The last member must stay, and
/// a broker that the keeper misses must come back by itself.
pub(super) fn membership(
    view: &QueueView,
    language: Language,
    broker: &BrokerView,
) -> Option<Verb> {
    let (label, order, is_possible) = if broker.member {
        (
            tr!(language, "Remove from ring"),
            Request::Remove(broker.node),
            view.ring.shares.len() > 1,
        )
    } else {
        let is_heard = !view.keeper.missing.contains(&broker.name);
        (tr!(language, "Add to ring"), Request::Add(broker.node), is_heard)
    };
    is_possible.then(|| Verb::new(label, view.keeper.node, order))
}
