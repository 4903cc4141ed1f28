//! The answers that follow one message.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::queue::contents::{StoredMessage, Wait};
use lockstep_core::labs::queue::view::{BrokerView, MessageItem, MessageState};
use lockstep_core::sim::process::NodeId;

use super::{Answering, consumer};
use crate::labs::obstacle::Fault;
use crate::labs::play::Answer;
use crate::labs::queue::progress::{self, has_traffic, is_cut, line};
use crate::shared::words::{plural, say, sentences};

impl Answering<'_> {
    /// Follows the last of the `count` messages that a producer was told to send.
    pub(super) fn send(&self, node: NodeId, count: u16) -> Option<Answer> {
        let (language, producer) = (self.language, self.name(node));
        let before = self.before.producers.iter().find(|it| it.node == node)?;
        let now = self.now.producers.iter().find(|it| it.node == node)?;
        let number = before.puts + before.waiting + u64::from(count);
        let name = format!("{producer}-{number}");
        let message = self.short(&name);
        let sends = match count {
            1 => say!(language, "{producer} sends message {message}."),
            _ => plural!(
                language,
                count,
                "{producer} sends {count} message.",
                "{producer} sends {count} messages."
            ),
        };
        if let Some((current, tries)) = now.putting.as_ref().filter(|_| now.puts <= number) {
            let message = self.short(current);
            let retries =
                say!(language, "{producer} gets no reply for message {message}, and retries.");
            return Some(match tries {
                ..3 => self.moved.waiting(sends),
                _ => self.held_up(node, retries),
            });
        }
        let is_taken = progress::consumers(self.now).any(|it| !it.is_manual);
        Some(match self.now.message(&name) {
            _ if count > 1 && is_taken && self.now.metrics.waiting > 0 => self.unfinished(sends),
            _ if count > 1 => Answer::result(sentences([sends, self.lines()])),
            Some(item) if !item.state.is_undone() => Answer::result(self.ending(item)),
            Some(item) if is_taken => self.unfinished(self.stored(item)),
            Some(item) => Answer::result(sentences([self.stored(item), self.place(item)])),
            None => Answer::result(sends),
        })
    }

    /// Says that messages are unfinished, and names one that the consumers keep getting again.
    fn unfinished(&self, text: String) -> Answer {
        let mut undone = self.now.messages.iter().filter(|it| it.state.is_undone());
        let repeated = undone.find(|it| it.deliveries > 2).map(|item| {
            let (message, count) = (self.short(&item.name), item.deliveries);
            say!(self.language, "Message {message} has had {count} deliveries, but no ack in time.")
        });
        self.moved.waiting(sentences([text, repeated.unwrap_or_default()]))
    }

    /// Says that a client waits, after the fault in its request's way if there is one. A client
    /// tries every broker in turn, but needs only those of the ring. Which of them it needs is open
    /// while the keeper cannot hear them all.
    fn held_up(&self, client: NodeId, text: String) -> Answer {
        let members = || self.now.brokers.iter().filter(|it| it.member);
        let is_open = members().any(|it| is_cut(self.moved.now, it.name, NodeName::Keeper))
            || self.outage(self.now.keeper.node).is_some();
        let matters = |fault: Fault| match fault {
            Fault::Cut(..) if fault.concerns(client) => true,
            _ if self.now.brokers.iter().any(|it| !it.member && fault.concerns(it.node)) => false,
            _ => !is_open,
        };
        let waiting = self.moved.waiting(text);
        match self.moved.obstacle_among(client, matters) {
            Some(fault) => self.moved.blaming(self.language, client, fault).and(waiting),
            None => waiting,
        }
    }

    /// Tells of the first message that has been lost since the move.
    pub(super) fn loss(&self) -> Option<Answer> {
        let was_kept = |it: &MessageItem| {
            self.before.message(&it.name).is_some_and(|was| was.state != MessageState::Lost)
        };
        let mut lost = self.now.messages.iter().filter(|it| it.state == MessageState::Lost);
        Some(Answer::result(self.ending(lost.find(|it| was_kept(it))?)))
    }

    /// Counts the messages in each broker's line.
    fn lines(&self) -> String {
        let length = |it: &BrokerView| {
            let (count, broker) = (it.contents.line, it.name);
            (it.member && count > 0).then(|| say!(self.language, "{count} at {broker}"))
        };
        let lengths: Vec<String> = self.now.brokers.iter().filter_map(length).collect();
        let lengths = self.language.listed(&lengths);
        if lengths.is_empty() {
            say!(self.language, "The consumers have emptied the queue.")
        } else if self.before.metrics.waiting > 0 {
            say!(self.language, "With the earlier ones, the lines hold {lengths}.")
        } else {
            say!(self.language, "Each waits where its hash puts it: {lengths}.")
        }
    }

    fn stored(&self, item: &MessageItem) -> String {
        let (language, message, broker) = (self.language, self.short(&item.name), item.owner);
        let others: Vec<_> = item.copies.iter().copied().filter(|it| *it != broker).collect();
        let others = language.list(&others);
        if self.record(item).is_none() {
            say!(language, "Message {message} belongs to {broker}.")
        } else if others.is_empty() {
            say!(language, "{broker} stores message {message}.")
        } else {
            say!(language, "{broker} stores message {message}, with a copy on {others}.")
        }
    }

    /// Says what an unfinished message waits for.
    fn place(&self, item: &MessageItem) -> String {
        if let Some(consumer) = item.holders.first() {
            return say!(self.language, "{consumer} has taken it.");
        }
        let turn = self.record(item).map(|it| it.turn);
        let line = self.now.brokers.iter().filter(|it| it.name == item.owner).flat_map(line);
        let earlier = line.filter(|it| it.wait.is_none() && Some(it.turn) < turn);
        match earlier.max_by_key(|it| it.turn).map(|it| self.short(&it.name)) {
            Some(message) => say!(self.language, "It waits in line behind message {message}."),
            None => say!(self.language, "It waits until a consumer takes it."),
        }
    }

    /// Says how a message has ended.
    fn ending(&self, item: &MessageItem) -> String {
        let (language, message, works) = (self.language, self.short(&item.name), item.works);
        let both = self.before.consumers.iter().zip(&self.now.consumers);
        let mut workers = both.filter(|(then, now)| now.works > then.works).map(|(it, _)| it.name);
        match (item.state, workers.next(), workers.next()) {
            (MessageState::Dead, ..) => {
                say!(
                    language,
                    "Message {message} reaches the delivery limit and becomes a dead letter."
                )
            }
            (MessageState::Lost, ..) => {
                say!(language, "Message {message} is lost: no broker has it.")
            }
            _ if works > 1 => {
                say!(language, "Message {message} is done, but was processed {works} times.")
            }
            (_, Some(consumer), None) if works == 1 => say!(
                language,
                "{consumer} has processed and acked message {message}, so it leaves the queue."
            ),
            _ => say!(language, "Message {message} is done."),
        }
    }

    /// Returns a message as it stands in its owner's line.
    fn record(&self, item: &MessageItem) -> Option<&StoredMessage> {
        let owner = self.now.brokers.iter().find(|it| it.name == item.owner)?;
        line(owner).find(|it| it.name == item.name)
    }

    pub(super) fn take(&self, node: NodeId, broker: NodeId) -> Option<Answer> {
        let held = consumer(self.now, node)?.pocket.first();
        let (language, consumer, broker) = (self.language, self.name(node), self.name(broker));
        let Some(held) = held else {
            let asks = say!(language, "{consumer} asks {broker} for a message.");
            let is_coming =
                progress::has_request(self.now) || !progress::awaits_key(self.moved.now);
            return Some(if is_coming { self.moved.waiting(asks) } else { Answer::result(asks) });
        };
        let (item, message) = (self.now.message(&held.message)?, self.short(&held.message));
        let is_hidden =
            self.record(item).is_some_and(|it| matches!(it.wait, Some(Wait::Ack { .. })));
        let delivery = held.delivery;
        let effect = match item.holders.iter().find(|it| **it != consumer) {
            _ if !item.state.is_undone() => self.ending(item),
            _ if !is_hidden => say!(language, "Its timeout has expired without an ack."),
            Some(other) => say!(language, "{other} holds it too, so it may be processed twice."),
            None if delivery > 1 => {
                say!(language, "This is delivery {delivery}, because {broker} has no ack for it.")
            }
            None => say!(language, "{broker} keeps it, hidden from others, until {consumer} acks."),
        };
        let text = sentences([say!(language, "{consumer} takes message {message}."), effect]);
        Some(if has_traffic(self.moved.now) {
            self.moved.waiting(text)
        } else {
            Answer::result(text)
        })
    }

    pub(super) fn ack(&self, node: NodeId) -> Option<Answer> {
        let (before, now) = (consumer(self.before, node)?, consumer(self.now, node)?);
        let item = self.now.message(&before.pocket.first()?.message)?;
        let (language, consumer, message) = (self.language, now.name, self.short(&item.name));
        if now.works == before.works {
            let cause = match now.crashed_on {
                Some(_) => say!(language, "{consumer} crashes before its ack, and restarts."),
                None => say!(language, "{consumer} cannot ack, because its work has failed."),
            };
            return Some(self.requeued(item, false).after(cause));
        }
        let is_open = item.state.is_undone();
        Some(if now.unconfirmed.is_some() || is_open && has_traffic(self.moved.now) {
            let acks = say!(language, "{consumer} acks message {message}, and has no reply yet.");
            self.held_up(node, acks)
        } else if is_open {
            Answer::result(say!(
                language,
                "{consumer}'s ack has not arrived in time, so message {message} stays in the queue."
            ))
        } else {
            Answer::result(self.ending(item))
        })
    }

    /// Returns the message for whose ack by `node` a broker was waiting before the move.
    pub(super) fn owed_by(&self, node: NodeId) -> Option<&MessageItem> {
        let name = Some(self.name(node));
        let mut lines = self.before.brokers.iter().flat_map(line);
        let is_owed = |it: &&StoredMessage| match it.wait {
            Some(Wait::Ack { consumer, .. }) => consumer == name,
            _ => false,
        };
        self.now.message(&lines.find(is_owed)?.name)
    }

    /// Follows the message that a consumer gives back by leaving or restarting, if it had one.
    pub(super) fn given_back(&self, node: NodeId) -> Option<Answer> {
        Some(self.requeued(self.owed_by(node)?, false))
    }

    /// Follows an unacknowledged message back into its line. If the consumer `is_silent`, the
    /// message returns only after the timeout.
    pub(super) fn requeued(&self, item: &MessageItem, is_silent: bool) -> Answer {
        let (language, message, broker) = (self.language, self.short(&item.name), item.owner);
        let earlier = self.before.message(&item.name).map_or(item.deliveries, |it| it.deliveries);
        Answer::result(match self.record(item).map(|it| &it.wait) {
            _ if item.deliveries > earlier => {
                say!(language, "{broker} has delivered message {message} again.")
            }
            _ if !item.state.is_undone() => self.ending(item),
            Some(Some(Wait::Ack { timer: Some(_), .. })) if is_silent => {
                let hides =
                    say!(language, "{broker} hides message {message} until its timeout expires.");
                return self.moved.waiting(hides);
            }
            Some(None) if is_silent => {
                say!(language, "After the timeout, message {message} can be taken again.")
            }
            Some(None) => say!(language, "Message {message} can be taken again."),
            _ => return self.moved.waiting(say!(language, "Message {message} is still hidden.")),
        })
    }
}
