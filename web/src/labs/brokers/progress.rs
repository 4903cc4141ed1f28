//! The progress of a producer's Send, which decides how long the run plays after it.

use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::contents::Wait;
use lockstep_core::labs::brokers::view::{BrokerView, MessageItem, ProducerView};

/// The number of puts or deliveries of one message after which further ones are not awaited.
const MAX_TRIES: u32 = 5;

/// Tells whether a producer's newest message is not acknowledged yet, and can still get further.
pub(super) fn is_sending(view: &QueueView, producer: &ProducerView) -> bool {
    if let Some((_, tries)) = producer.putting {
        return producer.up && !producer.paused && tries <= MAX_TRIES;
    }
    let consumers = || view.consumers.iter().filter(|it| it.up && !it.paused && it.there);
    let can_advance = |message: &MessageItem| {
        let can_deliver = |broker: &BrokerView| {
            let mut stored = broker.contents.messages.iter();
            let stored = stored.find(|stored| stored.name == message.name);
            let is_stuck = |wait: &Option<Wait>| {
                matches!(wait, Some(Wait::Expired | Wait::Ack { timer: None, .. }))
            };
            broker.up && !broker.paused && stored.is_some_and(|stored| !is_stuck(&stored.wait))
        };
        let is_processed = consumers().any(|consumer| message.holders.contains(&consumer.name));
        message.state.is_undone()
            && message.deliveries <= MAX_TRIES
            && (is_processed
                || consumers().next().is_some() && view.brokers.iter().any(can_deliver))
    };
    let name = format!("{}-{}", producer.name, producer.puts);
    // The broker confirms an acknowledgement once that is on its disk.
    if consumers().any(|consumer| consumer.unconfirmed.as_ref() == Some(&name)) {
        return true;
    }
    match view.message(&name) {
        Some(message) => can_advance(message),
        // The view lists only the oldest messages of a long backlog.
        None => {
            let listed = view.messages.iter().filter(|it| it.state.is_undone());
            view.metrics.waiting > listed.count() as u64 && view.messages.iter().any(can_advance)
        }
    }
}
