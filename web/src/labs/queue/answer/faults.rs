//! The answers to faults, and to their ends.

use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::sim::process::NodeId;

use super::{Answering, consumer};
use crate::labs::play::Answer;
use crate::labs::queue::progress::{self, is_cut};
use crate::shared::words::say;

impl Answering<'_> {
    pub(super) fn fault(&self, choice: &Choice) -> Option<Answer> {
        match *choice {
            Choice::Crash(node) | Choice::Pause(node) | Choice::DestroyDisk(node) => {
                self.stop(node)
            }
            Choice::Restart(node) => Some(self.back(node, self.given_back(node))),
            Choice::Resume(node) => Some(self.back(node, None)),
            Choice::Partition(_) | Choice::Cut { .. } => self.cut(),
            Choice::HealAll | Choice::Heal { .. } => Some(self.heal()),
            _ => None,
        }
    }

    /// Says that a node is down or paused, if it is.
    pub(super) fn outage(&self, node: NodeId) -> Option<String> {
        let (_, up, paused) = self.now.nodes().find(|it| it.0 == node)?;
        let node = self.language.node_label(self.name(node));
        match (up, paused) {
            (false, _) => Some(say!(self.language, "{node} is down.")),
            (_, true) => Some(say!(self.language, "{node} is paused.")),
            _ => None,
        }
    }

    fn unreachable(&self, (from, to): (NodeName, NodeName)) -> String {
        let [from, to] = [from, to].map(|name| self.language.node_label(name));
        say!(self.language, "{from} cannot reach {to}.")
    }

    fn stop(&self, node: NodeId) -> Option<Answer> {
        let (language, name, cause) = (self.language, self.name(node), self.outage(node)?);
        if let Some(broker) = self.now.brokers.get(node.index()) {
            return Some(self.loss().unwrap_or_else(|| self.broker_gone(broker)).after(cause));
        }
        if let Some(item) = self.owed_by(node) {
            let has_crashed =
                !consumer(self.now, node)?.up && !consumer(self.before, node)?.pocket.is_empty();
            let cause =
                if has_crashed { say!(language, "{name} crashed before its ack.") } else { cause };
            return Some(self.requeued(item, true).after(cause));
        }
        let effect = match name {
            NodeName::Keeper => say!(language, "The ring cannot change without it."),
            NodeName::Ledger => {
                say!(language, "Consumers cannot record their work, so they cannot ack.")
            }
            NodeName::Producer(_) => {
                say!(language, "The messages that brokers have stored do not need it.")
            }
            _ if let Some(held) = consumer(self.before, node)?.pocket.first() => {
                let message = self.short(&held.message);
                say!(language, "It held message {message}, but no broker was waiting for its ack.")
            }
            _ => say!(language, "It held no message, so none has to be delivered again."),
        };
        Some(Answer::result(effect).after(cause))
    }

    /// Answers the return of a node. A consumer's `message` matters more than the node itself.
    fn back(&self, node: NodeId, message: Option<Answer>) -> Answer {
        let (language, name) = (self.language, self.name(node));
        let held = consumer(self.before, node).and_then(|it| it.pocket.first());
        let members = || self.now.brokers.iter().filter(|it| it.member).map(|it| it.node);
        let fault = self.moved.fault_between(node, members());
        let role = || match (name, held.map(|it| self.short(&it.message))) {
            _ if let Some(fault) = fault => fault.stated(language, self.moved.session.names()),
            (NodeName::Keeper, _) => say!(language, "The ring can change again."),
            (NodeName::Ledger, _) => say!(language, "Consumers can record their work again."),
            (NodeName::Producer(_), _) => say!(language, "It reaches every broker of the ring."),
            (_, Some(message)) => {
                say!(language, "It goes on with message {message}, unaware of the pause.")
            }
            _ => say!(language, "It holds no message, and reaches every broker of the ring."),
        };
        let effect = match self.now.brokers.get(node.index()) {
            Some(broker) => self.broker_back(broker),
            None => message.unwrap_or_else(|| Answer::result(role())),
        };
        let node = language.node_label(name);
        effect.after(say!(language, "{node} runs again."))
    }

    fn cut(&self) -> Option<Answer> {
        let (language, view) = (self.language, self.moved.now);
        let new = || view.cuts.iter().copied().filter(|it| !self.moved.before.cuts.contains(it));
        let broker = |name: NodeName| self.now.brokers.iter().find(|it| it.name == name);
        let has_lost = |(from, to)| to == NodeName::Keeper && broker(from).is_some();
        if progress::brokers(self.now).all(|it| is_cut(view, it.name, NodeName::Keeper))
            && new().any(has_lost)
        {
            let missing = &self.now.keeper.missing;
            return Some(match progress::brokers(self.now).all(|it| missing.contains(&it.name)) {
                true => Answer::result(say!(
                    language,
                    "The keeper hears no broker, and takes them all for failed."
                )),
                false => self.moved.waiting(say!(language, "The keeper hears no broker.")),
            });
        }
        let by_timeout = new().find_map(|(from, to)| {
            let effect = if to == NodeName::Keeper {
                self.broker_gone(broker(from)?)
            } else {
                let item = self.owed_by(self.moved.session.names().id(from)?)?;
                (item.owner == to).then(|| self.requeued(item, true))?
            };
            Some(effect.after(self.unreachable((from, to))))
        });
        by_timeout.or_else(|| {
            let Some((from, to)) = new().next() else { return Some(self.heal()) };
            let effect = match broker(from).and(broker(to)) {
                Some(_) => {
                    say!(language, "A message that needs a copy on both cannot be confirmed.")
                }
                None => say!(language, "Requests between them get no reply."),
            };
            Some(Answer::result(effect).after(self.unreachable((from, to))))
        })
    }

    fn heal(&self) -> Answer {
        let (language, moved) = (self.language, self.moved);
        let cause = match moved.now.cuts.is_empty() {
            true => say!(language, "The network is healed."),
            false => say!(language, "The link is healed."),
        };
        let is_heard_again = |name| {
            is_cut(moved.before, name, NodeName::Keeper)
                && !is_cut(moved.now, name, NodeName::Keeper)
        };
        if let Some(broker) = progress::brokers(self.now).find(|it| is_heard_again(it.name)) {
            let node = broker.name;
            return self.broker_back(broker).after(say!(language, "{node} is reachable again."));
        }
        match [self.before, self.now].map(progress::has_request) {
            [true, true] => moved.waiting(cause),
            [true, false] => {
                Answer::result(say!(language, "A retry has got its reply now.")).after(cause)
            }
            _ => Answer::result(say!(language, "No request was waiting for that.")).after(cause),
        }
    }
}
