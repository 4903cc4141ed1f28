//! The queue lab's headline, and the states of its nodes and messages.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::situation::QueueSituation;
use lockstep_core::labs::queue::view::{BrokerView, MessageState, ProducerView};

use crate::shared::ui::kinds::Group;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, plural, say, tr};

impl Language {
    pub(in crate::labs::queue) fn queue_headline(self, view: &QueueView) -> String {
        let short = |name: &str| match &view.producers[..] {
            [_] => name.trim_start_matches("p1-").to_owned(),
            _ => name.to_owned(),
        };
        match &view.situation {
            QueueSituation::Lost { message } => {
                let message = short(message);
                say!(self, "Message {message} is lost")
            }
            QueueSituation::OwnerDown { broker, waiting: 1 } => {
                say!(self, "{broker} is down: one of its messages waits")
            }
            QueueSituation::OwnerDown { broker, waiting } => {
                say!(self, "{broker} is down: {waiting} of its messages wait")
            }
            QueueSituation::Awaiting { brokers, awaited } => {
                let (brokers, awaited) = (self.enumerated(brokers), self.enumerated(awaited));
                // Translators: the nodes in {brokers} wait for those in {awaited}.
                say!(self, "Waiting for {awaited}: {brokers}")
            }
            QueueSituation::Moving { brokers } => {
                let brokers = self.enumerated(brokers);
                say!(self, "Messages are moving to {brokers}")
            }
            QueueSituation::Twice { message, consumers } => {
                let (consumers, message) = (self.enumerated(consumers), short(message));
                say!(self, "{consumers} both hold message {message}")
            }
            QueueSituation::Again { message, delivery, consumer } => {
                let message = short(message);
                say!(self, "{consumer} holds message {message}: delivery {delivery}")
            }
            QueueSituation::NobodyWorks { waiting } => {
                say!(self, "{waiting} waiting, no consumer available")
            }
            QueueSituation::Working { .. } | QueueSituation::Quiet if view.rates.is_busy => {
                let (rate, count) = (view.rates.finished, grouped(view.rates.finished));
                plural!(
                    self,
                    rate,
                    "{count} message done a second",
                    "{count} messages done a second"
                )
            }
            QueueSituation::Working { out, waiting } => {
                say!(self, "{out} delivered, {waiting} waiting")
            }
            QueueSituation::Quiet => {
                let retries = |it: &&ProducerView| it.up && matches!(it.putting, Some((_, 3..)));
                match view.producers.iter().find(retries).map(|it| it.name) {
                    Some(producer) => say!(self, "{producer} keeps trying to send"),
                    None => tr!(self, "No messages waiting").to_owned(),
                }
            }
        }
    }

    /// Returns the remark below the headline.
    pub(in crate::labs::queue) fn queue_remark(self, view: &QueueView) -> String {
        let metrics = &view.metrics;
        match &view.situation {
            QueueSituation::Lost { .. } => {
                tr!(self, "The producer was told it was stored, but no broker has it").to_owned()
            }
            QueueSituation::OwnerDown { broker, .. } if !has_copies(view, *broker) => say!(
                self,
                "No other broker has a copy, so delivery resumes only when {broker} restarts",
            ),
            QueueSituation::OwnerDown { .. } => tr!(
                self,
                "Delivery resumes when it restarts, or when a broker with copies takes over",
            )
            .to_owned(),
            QueueSituation::Awaiting { awaited, .. } if awaited.contains(&NodeName::Keeper) => tr!(
                self,
                "A broker that may have lost messages waits for a new ring from the keeper",
            )
            .to_owned(),
            QueueSituation::Awaiting { .. } => {
                tr!(self, "It may still have messages that the new ring assigns to other brokers")
                    .to_owned()
            }
            QueueSituation::Moving { .. } => {
                let (moved, all) = (metrics.moved, metrics.moved_of);
                plural!(
                    self,
                    all,
                    "On the new ring, {moved} of {all} message changes owner",
                    "On the new ring, {moved} of {all} messages change owner",
                )
            }
            QueueSituation::Twice { .. } => {
                tr!(self, "The visibility timeout expired before processing finished").to_owned()
            }
            QueueSituation::Again { .. } => {
                tr!(self, "The previous delivery was not acknowledged").to_owned()
            }
            _ if let Some(limit) = self.queue_limit(view) => limit,
            _ => {
                let (done, works) = (metrics.done, metrics.works);
                say!(self, "Messages done: {done}. Times processed: {works}")
            }
        }
    }

    /// Describes a broker's state, if it is unusual. `newest` is the version of the newest ring.
    pub(in crate::labs::queue) fn queue_broker(
        self,
        broker: &BrokerView,
        newest: u32,
    ) -> Option<String> {
        Some(match broker {
            BrokerView { member: false, .. } => tr!(self, "not in ring").to_owned(),
            BrokerView { settled: false, .. } => tr!(self, "taking over").to_owned(),
            BrokerView { epoch, .. } if (1..newest).contains(epoch) => {
                say!(self, "still on v{epoch}")
            }
            _ => return None,
        })
    }

    /// Says that a consumer's acknowledgement of a message is not confirmed yet.
    pub(in crate::labs::queue) fn queue_unconfirmed(self, message: &str) -> String {
        say!(self, "ack {message}: no reply yet")
    }

    /// Adds the number of the delivery to a message's name, from the second delivery on.
    pub(in crate::labs::queue) fn queue_try(self, message: &str, tries: u32) -> String {
        if tries > 1 { say!(self, "{message}, try {tries}") } else { message.to_owned() }
    }

    /// Says how many messages a producer has sent, or that a put is unanswered.
    pub(in crate::labs::queue) fn queue_producer(self, producer: &ProducerView) -> String {
        let ProducerView { waiting, puts, putting, .. } = producer;
        if let Some((_, tries @ 2..)) = putting {
            return say!(self, "try {tries}");
        }
        match waiting {
            0 if putting.is_some() => say!(self, "awaits reply"),
            0 => say!(self, "{puts} sent"),
            _ => say!(self, "{puts} sent, {waiting} left"),
        }
    }

    /// Names the brokers that the keeper misses, or else its role.
    pub(in crate::labs::queue) fn queue_missing(self, missing: &[NodeName]) -> String {
        if missing.is_empty() {
            // The keeper notices a crash late, so it must not claim that all brokers are up.
            return tr!(self, "tracks brokers").to_owned();
        }
        let missing = self.enumerated(missing);
        say!(self, "{missing} missing")
    }

    /// Summarises the ledger's contents.
    pub(in crate::labs::queue) fn queue_effects(self, effects: u64, messages: u64) -> String {
        say!(self, "effects: {effects}, messages: {messages}")
    }

    pub(in crate::labs::queue) fn queue_state(self, state: MessageState) -> &'static str {
        match state {
            MessageState::Waiting => tr!(self, "waiting"),
            MessageState::Out => tr!(self, "with a consumer"),
            MessageState::Done => tr!(self, "done"),
            MessageState::Dead => tr!(self, "dead letter"),
            MessageState::Lost => tr!(self, "lost"),
        }
    }

    /// Names a group of message kinds.
    pub(in crate::labs::queue) fn queue_group(self, group: Group) -> &'static str {
        match group {
            Group::Votes => tr!(self, "ring"),
            Group::Entries => tr!(self, "copies"),
            Group::Acks => tr!(self, "ack"),
            Group::Clients => tr!(self, "send, deliver"),
            Group::Beats => tr!(self, "heartbeats"),
        }
    }
}

/// Tells whether another broker stores any unfinished message of `owner`.
fn has_copies(view: &QueueView, owner: NodeName) -> bool {
    let others = || view.brokers.iter().filter(|broker| broker.name != owner);
    let mut waiting = view.messages.iter().filter(|it| it.owner == owner && it.state.is_undone());
    waiting.any(|message| {
        others().flat_map(|broker| &broker.contents.messages).any(|it| it.name == message.name)
    })
}
