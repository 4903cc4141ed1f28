//! The headline that sums up the queue's state.

use lockstep_framework::lab::NodeName;
use serde::Serialize;

use super::view::{MessageState, QueueView};

/// The most important fact about the queue's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "kind")]
pub enum QueueSituation {
    /// A message is lost although its put was acknowledged.
    Lost {
        /// The message.
        message: String,
    },
    /// A broker is down. Its messages wait until it returns or is removed from the ring.
    OwnerDown {
        /// The broker.
        broker: NodeName,
        /// The number of messages that wait for it.
        waiting: u64,
    },
    /// Brokers wait for nodes that are down, paused or cut off from them.
    Awaiting {
        /// The brokers.
        brokers: Vec<NodeName>,
        /// The nodes that they wait for.
        awaited: Vec<NodeName>,
    },
    /// Messages are being handed over after a ring change.
    Moving {
        /// The brokers that are not settled.
        brokers: Vec<NodeName>,
    },
    /// Several consumers hold the same message.
    Twice {
        /// The message.
        message: String,
        /// The consumers.
        consumers: Vec<NodeName>,
    },
    /// A consumer holds a redelivered message.
    Again {
        /// The message.
        message: String,
        /// The delivery's number, from 1.
        delivery: u32,
        /// The consumer that holds it.
        consumer: NodeName,
    },
    /// Messages wait, and no consumer is available.
    NobodyWorks {
        /// The number of waiting messages.
        waiting: u64,
    },
    /// Messages are being processed.
    Working {
        /// The number of messages in flight.
        out: u64,
        /// The number of waiting messages.
        waiting: u64,
    },
    /// The queue is empty.
    #[default]
    Quiet,
}

/// Returns the most important fact about `view`.
pub(super) fn situation(view: &QueueView) -> QueueSituation {
    let named = |state| view.messages.iter().find(move |message| message.state == state);
    if let Some(lost) = named(MessageState::Lost) {
        return QueueSituation::Lost { message: lost.name.clone() };
    }
    let down = view.brokers.iter().filter(|broker| !broker.up && broker.member);
    let waits = |broker: NodeName| {
        let own = view.messages.iter().filter(|message| message.owner == broker);
        own.filter(|message| message.state.is_undone()).count() as u64
    };
    let down = down.map(|broker| (broker.name, waits(broker.name)));
    if let Some((broker, waiting)) = down.max_by_key(|(_, waiting)| *waiting).filter(|it| it.1 > 0)
    {
        return QueueSituation::OwnerDown { broker, waiting };
    }
    let waiting = || view.brokers.iter().filter(|broker| broker.up && !broker.awaits.is_empty());
    let mut awaited: Vec<NodeName> = waiting().flat_map(|broker| broker.awaits.clone()).collect();
    if !awaited.is_empty() {
        awaited.sort_unstable();
        awaited.dedup();
        return QueueSituation::Awaiting {
            brokers: waiting().map(|one| one.name).collect(),
            awaited,
        };
    }
    let moving = view.brokers.iter().filter(|broker| broker.up && !broker.settled);
    let brokers: Vec<NodeName> = moving.map(|broker| broker.name).collect();
    if !brokers.is_empty() {
        return QueueSituation::Moving { brokers };
    }
    let holders = |message: &&super::view::MessageItem| message.holders.len() > 1;
    if let Some(message) = view.messages.iter().find(holders) {
        let (message, consumers) = (message.name.clone(), message.holders.clone());
        return QueueSituation::Twice { message, consumers };
    }
    let is_again =
        |message: &&super::view::MessageItem| message.deliveries > 1 && !message.holders.is_empty();
    if let Some(again) = view.messages.iter().find(is_again) {
        return QueueSituation::Again {
            message: again.name.clone(),
            delivery: again.deliveries,
            consumer: again.holders[0],
        };
    }
    let metrics = &view.metrics;
    let (out, waiting) = (metrics.out, metrics.waiting.saturating_sub(metrics.out));
    let works =
        view.consumers.iter().any(|consumer| consumer.up && !consumer.paused && consumer.there);
    match (out, waiting) {
        (0, 0) => QueueSituation::Quiet,
        (0, waiting) if !works => QueueSituation::NobodyWorks { waiting },
        _ => QueueSituation::Working { out, waiting },
    }
}
