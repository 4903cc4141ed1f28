//! The moments of a wrong answer, of two different decisions, or of a wrong delivery.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::Selector;
use crate::moments::Remark;
use crate::moments::details::text_of;
use crate::moments::trace::{Event, Kind};
use crate::{Change, Exchange, Message, MessageKind, Trigger};

/// Returns the JSON of the value that a request writes or has read.
fn value_of(exchange: &Exchange) -> Option<&str> {
    let written = exchange.request.find('"').map(|start| &exchange.request[start..]);
    written.or(exchange.answer.as_deref())
}

/// Tells whether the code has handled a message that holds this text.
pub(super) fn handles(event: &Event, text: &str) -> bool {
    let trigger = event.activity().map(|activity| &activity.trigger);
    matches!(trigger, Some(Trigger::Message(_, message)) if message.json.contains(text))
}

impl Selector<'_> {
    /// Returns the arrival of the last reply that a client has got by `time_us`.
    fn arrival(&self, client: NodeId, time_us: u64) -> Option<usize> {
        self.last(|it| {
            let is_reply = matches!(&it.kind, Kind::Received(_, it) if it.is(MessageKind::Reply));
            is_reply && it.node == client && it.time_us <= time_us
        })
    }

    /// Selects the event that has sent that reply.
    pub(super) fn add_reply(&mut self, client: NodeId, time_us: u64) -> Option<usize> {
        let arrival = self.arrival(client, time_us)?;
        let index = self.add(self.trace.cause(arrival))?;
        let picks = self.picks.iter_mut().filter(|pick| pick.index == index);
        picks.for_each(|pick| pick.reply = pick.reply.or(Some(arrival)));
        self.note_quorum(index);
        Some(index)
    }

    /// Names the servers whose answers have led to an event, unless the code shows terms.
    fn note_quorum(&mut self, index: usize) -> Option<()> {
        let asked = |input: usize| Some(&self.event(self.trace.cause(input)?).input()?.1.json);
        let question = asked(index).filter(|_| self.event(index).term().is_none())?;
        let answers =
            self.trace.inputs(0, index).into_iter().filter(|it| asked(*it) == Some(question));
        let senders = answers.filter_map(|it| Some(self.event(it).input()?.0));
        let senders: NodeSet = senders.collect();
        self.remark(index, (!senders.is_empty()).then_some(Remark::AnsweredBy(senders)));
        Some(())
    }

    /// Returns the first event that has handled a request, on the server `at` if one is given.
    fn request(&self, exchange: &Exchange, at: Option<NodeId>) -> Option<usize> {
        let step = self.event(self.first(|it| it.time_us >= exchange.asked_us)?).step;
        self.first(|it| {
            let is_own = |(from, _): &_| *from == exchange.client;
            let is_new = it.input().filter(is_own).is_some_and(|(_, it)| it.step + 1 >= step);
            is_new && it.time_us >= exchange.asked_us && at.is_none_or(|node| node == it.node)
        })
    }

    /// Returns the first event that has passed a request's value on to several servers.
    fn spread(&self, exchange: &Exchange) -> Option<usize> {
        let reply = exchange
            .answered_us
            .and_then(|it| self.trace.cause(self.arrival(exchange.client, it)?));
        let request = self.request(exchange, reply.map(|it| self.event(it).node))?;
        let (node, value) = (self.event(request).node, value_of(exchange)?);
        let has_value =
            |it: &Event| self.trace.broadcast(it).is_some_and(|it| it.json.contains(value));
        let among = request..reply.unwrap_or(self.trace.end());
        // The value of a read comes from the answers, not from the request.
        let is_read = exchange.answer.is_some();
        let is_informed =
            |it: &Event| !is_read || it.input().is_some_and(|it| it.0 != exchange.client);
        self.trace.first(among, |it| it.node == node && is_informed(it) && has_value(it))
    }

    /// Selects the two last events in which one request has changed a server's fields.
    fn add_repeated_request(&mut self, before: usize) -> Option<()> {
        let request = |it: &'_ Event| {
            let input =
                it.input().filter(|(from, _)| from.0 >= self.trace.servers && it.has_changes());
            input.map(|(from, message)| (from, message.json.clone()))
        };
        let mut seen = std::collections::BTreeMap::new();
        let repeats =
            (0..=before).filter_map(|it| Some((seen.insert(request(self.event(it))?, it)?, it)));
        let (first, again) = repeats.last()?;
        self.add_key(self.trace.restart(self.event(again).node, first, again));
        self.add_key(again);
        self.add(first).map(drop)
    }

    /// Selects the wrong reply, the requests that contradict it, and what came between them.
    pub(super) fn wrong_answer(&mut self, wrong: &Exchange, others: &[Exchange]) -> Option<()> {
        let reply = self.add_reply(wrong.client, wrong.answered_us?)?;
        let server = self.event(reply);
        let later = self.trace.last(0..reply, |it| it.leads() && it.term() > server.term());
        let later = later.map(|it| self.event(it));
        self.remark(reply, later.and_then(|it| Some(Remark::Superseded(it.node, it.term()?))));
        if self.trace.servers == 1 {
            self.add_repeated_request(reply);
        }
        // A field may have gone back from a newer value to the one that was read.
        let goes_back = |Change { old, new, .. }: &Change| {
            let is_read = |text: &str| value_of(wrong).is_some_and(|it| text.contains(it));
            let mut newer = others.iter().filter_map(value_of);
            is_read(new) && !is_read(old) && newer.any(|it| it.starts_with('"') && old.contains(it))
        };
        let relapses =
            |it: &Event| it.activity().is_some_and(|it| it.changes.iter().any(goes_back));
        self.add_key(self.trace.last(0..reply, relapses).filter(|_| self.trace.servers > 1));
        let mut earliest = reply;
        for other in others.iter().rev().take(3) {
            let is_write = other.answer.is_none() && server.term().is_none();
            let spread = self.add(self.spread(other).filter(|_| is_write));
            spread.and_then(|event| self.note_quorum(event));
            let event = spread.or_else(|| self.add_reply(other.client, other.answered_us?));
            let event = event.or_else(|| self.add(self.request(other, None)));
            earliest = earliest.min(event.unwrap_or(reply));
        }
        self.add(self.trace.restart(server.node, earliest, reply));
        let decisive = self.add(self.spread(wrong).filter(|_| server.term().is_none()));
        decisive.and_then(|event| self.note_quorum(event));
        let is_asked = |it: &Event| {
            it.node == server.node && it.input().is_some_and(|it| it.0 == wrong.client)
        };
        self.add(
            self.trace
                .last(0..reply, is_asked)
                .filter(|it| self.event(*it).time_us >= wrong.asked_us),
        )
        .map(drop)
    }

    /// Selects the read, the events that have logged the write, and the one that has applied it
    /// again.
    pub(super) fn applied_twice(&mut self, read: &Exchange, write: &str) -> Option<()> {
        let reply = self.add_reply(read.client, read.answered_us?)?;
        let (node, log) = (self.event(reply).node, &self.event(reply).shown()?.log);
        let copies =
            (1..).zip(log.iter_from(0)).filter(|(_, it)| it.writes.iter().any(|it| **it == *write));
        let last_copy: u32 = copies.last()?.0;
        let is_before = |it: &Event| it.shown().is_some_and(|it| it.commit < Some(last_copy));
        let before = self.trace.last(0..reply + 1, |it| it.node == node && is_before(it))?;
        self.add_key(
            self.trace.first(before + 1..reply + 1, |it| it.node == node && it.shown().is_some()),
        );
        let is_logged = |it: &Event| {
            let is_request = it.input().is_some_and(|(from, _)| from.0 >= self.trace.servers);
            is_request && it.has_changes() && handles(it, &format!("\"{write}"))
        };
        let again = self.add(self.last(is_logged))?;
        let first = self.add(self.trace.last(0..again, is_logged)).unwrap_or(again);
        self.add(self.trace.restart(node, first, reply)).map(drop)
    }

    /// Selects the reply to a write, and the request that it answers.
    pub(super) fn uncommitted_write(&mut self, client: NodeId) -> Option<()> {
        let reply = self.add_reply(client, u64::MAX)?;
        let node = self.event(reply).node;
        let asks =
            |it: &Event| it.node == node && it.input().is_some_and(|(from, _)| from == client);
        let request = self.add(self.trace.last(0..reply + 1, asks))?;
        self.add(self.trace.last(0..request, |it| asks(it) && it.has_changes()));
        self.add(self.trace.last(0..reply, |it| it.node == node && it.has_changes())).map(drop)
    }

    /// Returns the first reply with a value, and before it the last proposal of that value: an
    /// event that sends it to several servers, in a message of the type that has first done so.
    fn decision(&self, value: &str) -> Option<(usize, Option<usize>)> {
        let tells =
            |(to, it): &(NodeId, Message)| to.0 >= self.trace.servers && it.json.contains(value);
        let reply = self.first(|it| it.sent().iter().any(tells))?;
        let kind = |it: &Event| {
            self.trace.broadcast(it).filter(|it| it.json.contains(value)).map(|it| it.kind.clone())
        };
        let first = self.first(|it| kind(it).is_some()).and_then(|it| kind(self.event(it)));
        Some((reply, self.trace.last(0..reply + 1, |it| first.is_some() && kind(it) == first)))
    }

    /// Lists the answers that have come since a node's previous message to all, up to `event`.
    fn round(&self, event: usize) -> Vec<usize> {
        let node = self.event(event).node;
        let start =
            self.trace.last(0..event, |it| it.node == node && self.trace.broadcast(it).is_some());
        self.trace.inputs(start.map_or(0, |start| start + 1), event)
    }

    /// Describes an answer to an older message than the node's latest of that type.
    fn outdated(&self, input: usize) -> Option<Remark> {
        let (_, question) = self.event(self.trace.cause(input)?).input()?;
        let node = self.event(input).node;
        let asked =
            |it: &'_ Event| self.trace.broadcast(it).filter(|it| it.kind == question.kind).cloned();
        let latest = asked(
            self.event(self.trace.last(0..input, |it| it.node == node && asked(it).is_some())?),
        )?;
        (latest.json != question.json)
            .then(|| Remark::Outdated(text_of(question), text_of(&latest)))
    }

    /// Returns the last restart before `before` at which a node's fields have changed. Without
    /// fields, any restart counts.
    fn forgetful_restart(&self, node: NodeId, before: usize) -> Option<usize> {
        let fields =
            |it: &Event| it.shown().map(|it| Vec::from_iter(it.texts())).unwrap_or_default();
        (0..before).rfind(|index| {
            let event = self.event(*index);
            let is_changed = |old| fields(event).is_empty() || fields(event) != fields(old);
            event.node == node
                && event.is_restart()
                && self.trace.previous(*index).is_some_and(is_changed)
        })
    }

    /// Selects an old answer that can have completed a majority, what one proposer had heard of the
    /// other value, or else the server that has answered both proposers.
    pub(super) fn two_decisions(&mut self, values: [&str; 2]) -> Option<()> {
        let [one, other] = [self.decision(values[0])?, self.decision(values[1])?];
        for (reply, _) in [other, one] {
            self.add(reply);
            self.note_quorum(reply);
        }
        let orders = [(one, other, values[0]), (other, one, values[1])];
        for event in [other.1, one.1, Some(other.0), Some(one.0)].into_iter().flatten() {
            let (old, fresh): (Vec<_>, Vec<_>) =
                self.round(event).into_iter().partition(|it| self.outdated(*it).is_some());
            let senders = fresh.iter().filter_map(|it| Some(self.event(*it).input()?.0));
            let is_majority = 2 * senders.collect::<NodeSet>().len() > self.trace.servers.into();
            if let Some(&input) = old.last().filter(|_| !is_majority) {
                self.add_key(input);
                self.remark(input, self.outdated(input));
                self.add(event);
                break;
            }
        }
        for (_, (_, proposal), value) in orders {
            let round = proposal.map(|it| self.round(it)).unwrap_or_default();
            if let Some(&told) = round.iter().find(|it| handles(self.event(**it), value)) {
                self.add_key(told);
                self.add(proposal);
                round.into_iter().rev().for_each(|input| _ = self.add(input));
                return Some(());
            }
        }
        for ((reply, _), (_, proposal), _) in orders {
            let causes =
                |event| self.round(event).into_iter().filter_map(|it| self.trace.cause(it));
            let accepts = Vec::from_iter(causes(reply));
            let pairs = proposal
                .into_iter()
                .flat_map(causes)
                .flat_map(|promise| accepts.iter().map(move |it| (promise, *it)));
            let shared = pairs
                .filter(|(a, b)| self.event(*a).node == self.event(*b).node)
                .min_by_key(|(a, b)| a.abs_diff(*b));
            if let Some((promise, accept)) = shared {
                let restart = self.forgetful_restart(self.event(promise).node, promise.max(accept));
                let restart = self.add_key(restart);
                self.add_key(promise.max(accept));
                let before = restart.filter(|it| *it < promise.min(accept));
                self.add(before.and_then(|it| self.trace.latest(self.event(it).node, it)));
                self.add(promise.min(accept));
            }
        }
        self.add(other.1);
        self.add(one.1).map(drop)
    }

    /// Selects the reply, and the request with its id.
    pub(super) fn wrong_token(&mut self, id: u64) -> Option<()> {
        self.add(self.latest(NodeId(0)));
        let request =
            self.add(self.first(|it| it.input().is_some_and(|(_, it)| it.parsed()["id"] == id)))?;
        self.add(self.trace.last(request..self.trace.end(), |it| {
            it.input().is_some_and(|(_, it)| it.is(MessageKind::Request))
        }))
        .map(drop)
    }

    /// Selects the delivery of `value`, its post, and the way of the `earlier` value.
    pub(super) fn wrong_delivery(
        &mut self,
        node: NodeId,
        value: &str,
        earlier: &str,
    ) -> Option<()> {
        let last = self.add(self.latest(node))?;
        let post = self.add(self.first(|it| handles(it, value)))?;
        let origin = if value == earlier { node } else { self.event(post).node };
        let delivers = |it: &Event| {
            it.activity().is_some_and(|it| it.delivered.iter().any(|it| **it == *earlier))
        };
        self.add(self.first(|it| it.node == origin && delivers(it)));
        self.add(self.first(|it| handles(it, earlier)));
        self.add(self.trace.last(0..last, |it| it.node == node && handles(it, earlier))).map(drop)
    }
}
