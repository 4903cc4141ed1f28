//! The answers about brokers that come and go.

use lockstep_core::labs::queue::protocol::ring::Placement;
use lockstep_core::labs::queue::view::{BrokerView, MessageItem};
use lockstep_core::sim::process::NodeId;

use super::Answering;
use crate::labs::play::Answer;
use crate::labs::queue::progress::is_rebalancing;
use crate::shared::words::say;

impl Answering<'_> {
    /// Answers the request to add a broker to the ring, or to remove it.
    pub(super) fn membership(&self, node: NodeId, is_added: bool) -> Option<Answer> {
        let (language, now) = (self.language, self.now.brokers.get(node.index())?);
        let (broker, is_changing) = (now.name, is_rebalancing(self.now));
        if now.member != is_added && !is_changing {
            return None;
        }
        let cause = match is_added {
            true => say!(language, "{broker} is added to the ring."),
            false => say!(language, "{broker} is removed from the ring."),
        };
        if self.now.rates.is_busy {
            return self.throughput(cause);
        }
        Some(match is_changing {
            true => self.moved.waiting(cause),
            false => Answer::result(self.moves(now)).after(cause),
        })
    }

    /// Says which messages a broker's coming or going has moved.
    fn moves(&self, broker: &BrokerView) -> String {
        let (language, metrics) = (self.language, &self.now.metrics);
        let (some, all) = (metrics.moved, metrics.moved_of);
        let share = self.now.ring.shares.iter().find(|(name, _)| *name == broker.name);
        match share.map(|(_, millionths)| (millionths + 5_000) / 10_000) {
            // The counts are those of the correct ring, which the brokers may not follow.
            _ if self.moved.plants_bug() => String::new(),
            Some(percent) if some == 0 => {
                say!(language, "No message has to move, and it gets {percent}% of new ones.")
            }
            None if some == 0 => say!(language, "It had no message to hand over."),
            _ if self.now.placement.algorithm == Placement::Ring => {
                say!(language, "Only the messages on its part move: {some} of {all}.")
            }
            _ => say!(language, "Messages that move: {some} of {all}."),
        }
    }

    /// Says what becomes of the messages of a broker that the keeper no longer hears.
    pub(super) fn broker_gone(&self, broker: &BrokerView) -> Answer {
        let language = self.language;
        if !self.before.brokers[broker.node.index()].member {
            return Answer::result(say!(
                language,
                "It is not on the ring, so it owns no messages."
            ));
        }
        if broker.member && self.now.brokers.iter().filter(|it| it.member).count() == 1 {
            return self
                .moved
                .waiting(say!(language, "The ring has no other broker for its line."));
        }
        if broker.member || is_rebalancing(self.now) {
            return self
                .moved
                .waiting(say!(language, "No other broker has taken over its line yet."));
        }
        let owned = self.before.messages.iter();
        let owned = owned.filter(|it| it.owner == broker.name && it.state.is_undone());
        let mut owned = owned.filter_map(|it| self.now.message(&it.name)).peekable();
        let had_any = owned.peek().is_some();
        let is_stranded = |it: &&MessageItem| {
            let others = self.before.brokers.iter().filter(|other| other.node != broker.node);
            others.flat_map(|other| &other.contents.messages).all(|copy| copy.name != it.name)
                && it.copies.iter().all(|name| *name == broker.name)
        };
        Answer::result(match owned.find(is_stranded).map(|it| self.short(&it.name)) {
            Some(message) => say!(language, "No other broker has a copy of message {message}."),
            None if had_any && !self.moved.plants_bug() => {
                say!(
                    language,
                    "The keeper removes it from the ring, and copies replace its messages."
                )
            }
            None => say!(language, "The keeper no longer hears it, and removes it from the ring."),
        })
    }

    /// Says how a broker that runs again takes its place.
    pub(super) fn broker_back(&self, broker: &BrokerView) -> Answer {
        let language = self.language;
        if self.now.keeper.missing.contains(&broker.name) || is_rebalancing(self.now) {
            return self.moved.waiting(say!(language, "It must catch up with the ring first."));
        }
        Answer::result(match (self.before.brokers[broker.node.index()].member, broker.member) {
            (_, false) => say!(language, "It is not on the ring, so it owns no messages."),
            (true, _) => say!(language, "It is still on the ring, so no message has to move."),
            _ => say!(language, "The keeper hears it, and gives it back its part of the ring."),
        })
    }
}
