//! The queue's answers to the user's moves.
//!
//! - `messages`: Send, Take and Ack, and the message of a consumer that has stopped;
//! - `ring`: brokers that come and go;
//! - `faults`: the node or link that a fault concerns.

mod faults;
mod messages;
mod ring;
#[cfg(test)]
mod tests;

use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::protocol::message::Request;
use lockstep_core::labs::queue::view::ConsumerView;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::SECOND_US;

use crate::labs::play::{Answer, Moved};
use crate::labs::queue::keys::LOAD;
use crate::labs::queue::own;
use crate::labs::queue::view::short;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say};

/// A move, with the queue before it and now.
struct Answering<'a> {
    language: Language,
    moved: &'a Moved<'a>,
    before: &'a QueueView,
    now: &'a QueueView,
}

/// Says what has come of a move.
pub(super) fn of(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let answering = Answering { language, moved, before: own(moved.before), now: own(moved.now) };
    match moved.choices.last()? {
        Choice::Operate { node, operation } if let Some(order) = operation.get::<Request>() => {
            answering.order(*node, order)
        }
        Choice::Set { setting, .. } if *setting == LOAD.number() => answering.load(),
        choice => answering.fault(choice),
    }
}

fn consumer(view: &QueueView, node: NodeId) -> Option<&ConsumerView> {
    view.consumers.iter().find(|it| it.node == node)
}

impl Answering<'_> {
    fn order(&self, node: NodeId, order: &Request) -> Option<Answer> {
        let (language, name) = (self.language, self.name(node));
        if let Some(outage) = self.outage(node) {
            return Some(Answer::result(say!(language, "It cannot do that now.")).after(outage));
        }
        match *order {
            Request::Put(_, count) => self.send(node, count),
            Request::Take(broker) => self.take(node, broker),
            Request::Ack => self.ack(node),
            Request::Add(broker) => self.membership(broker, true),
            Request::Remove(broker) => self.membership(broker, false),
            Request::Leave => {
                let idle = || Answer::result(say!(language, "It gets no more messages."));
                let effect = self.given_back(node).unwrap_or_else(idle);
                Some(effect.after(say!(language, "{name} leaves, and tells the brokers.")))
            }
            Request::Join => {
                Some(Answer::result(say!(language, "{name} rejoins, and can take messages again.")))
            }
        }
    }

    /// Answers a change of a heavy load.
    fn load(&self) -> Option<Answer> {
        let rate =
            self.moved.session.config().queue_load_rate() * self.moved.session.setting(LOAD)? / 100;
        let rate = grouped(rate);
        self.throughput(say!(self.language, "The load is {rate} messages a second."))
    }

    /// Says after a `cause` how a busy queue does. Its rates take a second to follow a move.
    fn throughput(&self, cause: String) -> Option<Answer> {
        let effect = self.now.rates.is_busy.then(|| self.language.queue_throughput(self.now))?;
        let has_followed = self.moved.elapsed_us() >= SECOND_US;
        Some(
            if has_followed { Answer::result(effect) } else { Answer::pending(effect) }
                .after(cause),
        )
    }

    fn name(&self, node: NodeId) -> NodeName {
        self.moved.session.names().name(node)
    }

    /// Returns a message's name as the picture has it.
    fn short(&self, name: &str) -> String {
        short(self.moved.session.names(), name)
    }
}
