//! The moments of a failure of progress. They begin with the work that was never done.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;

use super::Selector;
use super::answers::handles;
use crate::moments::Remark;
use crate::moments::trace::{Event, Kind};
use crate::{Message, MessageKind, PROGRESS_US};

fn is_from(event: &Event, sender: NodeId) -> bool {
    event.input().is_some_and(|(from, _)| from == sender)
}

impl Selector<'_> {
    /// Selects the crash of a server that has stayed down.
    fn add_death(&mut self) -> Option<usize> {
        let is_final = |index: &usize| {
            let event = self.event(*index);
            matches!(event.kind, Kind::Crashed) && self.latest(event.node) < Some(*index)
        };
        self.add((0..self.trace.end()).rfind(is_final))
    }

    /// Selects the last event that has changed a field.
    fn add_last_change(&mut self) -> Option<usize> {
        let change = self.add(self.last(|it| it.has_changes() || it.is_restart()))?;
        let quiet_us = self.event(self.trace.end()).time_us - self.event(change).time_us;
        self.remark(change, (quiet_us >= SECOND_US).then_some(Remark::LastChange));
        Some(change)
    }

    /// Selects the request of the echo challenge, and the last messages with its id.
    pub(super) fn no_reply(&mut self, id: u64) -> Option<()> {
        let has_id = |message: &Message| message.parsed()["id"] == id;
        self.add_key(self.first(|it| it.input().is_some_and(|(_, it)| has_id(it))));
        self.add(self.trace.end());
        self.add(self.last(|it| matches!(&it.kind, Kind::Lost(_, it, _) if has_id(it))));
        self.add(self.last(|it| it.input().is_some_and(|(_, it)| has_id(it))));
        let sent = self.add(self.last(|it| it.sent().iter().any(|(_, it)| has_id(it))))?;
        // The next event may have taken over its timer.
        self.add(self.trace.first(sent + 1..self.trace.end(), |it| it.activity().is_some()))
            .map(drop)
    }

    /// Selects the last message to the echo server, and the earlier events with its id.
    pub(super) fn too_many_echoes(&mut self) -> Option<()> {
        let last = self.add(self.latest(NodeId(0)))?;
        let id = self.event(last).sent().first()?.1.parsed()["id"].clone();
        let has_id = |it: &Event| it.input().is_some_and(|(_, it)| it.parsed()["id"] == id);
        let request = self.add(self.first(has_id))?;
        self.add(self.trace.first(request + 1..last, has_id)).map(drop)
    }

    /// Selects the message that a client has ignored, and its request before.
    pub(super) fn ignored(&mut self, client: NodeId, server: NodeId, step: u64) -> Option<()> {
        let reply = self
            .add(self.first(|it| (it.node, it.step) == (server, step) && it.shown().is_some()))?;
        self.add(self.trace.last(0..reply + 1, |it| it.node == server && is_from(it, client)));
        self.add(self.trace.end()).map(drop)
    }

    /// Selects a client's unanswered request, the last that came of it, and how the servers stall.
    pub(super) fn unserved(&mut self, client: NodeId) -> Option<()> {
        let end = self.trace.end();
        let latest = self.last(|it| is_from(it, client))?;
        let json = |it: &'_ Event| it.input().map(|(_, message)| message.json.clone());
        let since_us = self.event(end).time_us.saturating_sub(PROGRESS_US);
        let is_open = |it: &Event| json(it) == json(self.event(latest)) || it.time_us >= since_us;
        let request = self.add_key(self.first(|it| is_from(it, client) && is_open(it)))?;
        if self.event(request).term().is_some() {
            let change = self.add_last_change()?;
            let is_internal = |it: &Event| {
                it.activity().is_some()
                    && it.input().is_none_or(|(_, it)| !it.is(MessageKind::Request))
            };
            let exchange = self.add(self.last(is_internal)).unwrap_or(change);
            self.add(self.trace.cause(exchange));
        } else {
            let effects = self.effects(request);
            let is_lost = |index: &&usize| matches!(self.event(**index).kind, Kind::Lost(..));
            let (lost, ran) =
                (effects.iter().rfind(is_lost), effects.iter().rfind(|it| !is_lost(it)));
            self.add(ran.copied());
            self.add(lost.copied());
        }
        self.add(latest);
        self.add_death();
        self.add(end).map(drop)
    }

    /// Lists the events of the code, and the losses, that the messages of an event have led to.
    fn effects(&self, start: usize) -> Vec<usize> {
        let mut effects = vec![start];
        for index in start + 1..self.trace.end() {
            let is_effect =
                self.trace.cause(index).is_some_and(|it| effects.binary_search(&it).is_ok());
            if is_effect && !matches!(self.event(index).kind, Kind::Received(..)) {
                effects.push(index);
            }
        }
        effects
    }

    /// Selects a post, and the last attempts to bring it to `node`.
    pub(super) fn not_delivered(&mut self, node: NodeId, value: &str) -> Option<()> {
        let post = self.add_key(self.first(|it| handles(it, value)))?;
        let arrival = self.add(self.last(|it| it.node == node && handles(it, value)));
        if let Some(arrival) = arrival {
            let delivers = |it: &Event| {
                it.node == node && it.activity().is_some_and(|it| !it.delivered.is_empty())
            };
            let relayed = |it: &Event| {
                delivers(it) && it.input().is_some_and(|it| it.0.0 < self.trace.servers)
            };
            self.add(self.trace.last(arrival..self.trace.end(), relayed));
            let origin = self.event(post).node;
            self.add(self.trace.last(0..post, |it| it.node == origin && it.has_changes()));
        } else {
            self.add(self.last(|it| match &it.kind {
                Kind::Lost(to, message, _) => *to == node && message.json.contains(value),
                _ => false,
            }));
            self.add_death();
            self.add(self.trace.first(post + 1..self.trace.end(), |it| handles(it, value)));
            self.add(self.last(|it| it.node == self.event(post).node && handles(it, value)));
        }
        self.add(self.trace.end()).map(drop)
    }

    /// Selects the last change, what has followed it on each server, and a death.
    pub(super) fn no_stable_leader(&mut self) -> Option<()> {
        let change = self.add_last_change()?;
        self.add(self.trace.cause(change));
        self.add(self.trace.last(0..change, |it| it.leads() && it.has_changes()));
        let dead = self.add_death().map(|crash| self.event(crash).node);
        for node in NodeSet::first(self.trace.servers).iter().filter(|it| Some(*it) != dead) {
            self.add_key(self.latest(node));
        }
        Some(())
    }
}
