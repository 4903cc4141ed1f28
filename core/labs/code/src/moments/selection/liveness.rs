//! The moments of a leader that does not last, of a server that stays behind, and of a hang.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;
use lockstep_raft::store::Text;

use super::Selector;
use super::answers::handles;
use crate::moments::Remark;
use crate::moments::trace::Event;
use crate::{Statement, Trigger};

/// The time before the failure in which a leader's fall explains it.
const RECENT_US: u64 = 5 * SECOND_US;

/// Returns the name of the call that an event's message makes into a Raft in Go, if it is one.
fn call_of(event: &Event) -> Option<&Text> {
    let Trigger::Message(_, message) = &event.activity()?.trigger else { return None };
    message.is_call().then_some(&message.kind)
}

/// Tells whether an event leaves a call of this name open.
fn leaves_open(event: &Event, name: &str) -> bool {
    event.activity().into_iter().flat_map(|it| &it.statements).any(|(_, statement)| {
        matches!(statement, Statement::Unreturned(calls) if calls.iter().any(|it| *it.0 == *name))
    })
}

impl Selector<'_> {
    /// Returns the event in which a leader was offered a command.
    pub(super) fn offer(&self, leader: NodeId, command: &str) -> Option<usize> {
        self.first(|it| it.node == leader && handles(it, command))
    }

    /// Selects the last event in which a follower's timer has ended a leader's term, that leader's
    /// win, and its last message to the follower.
    pub(super) fn deposed(&mut self) -> Option<()> {
        let since_us = self.event(self.trace.end()).time_us.saturating_sub(RECENT_US);
        let fall = |index: usize| {
            let (event, before) = (self.event(index), self.trace.previous(index)?);
            let is_timer = matches!(event.activity()?.trigger, Trigger::Timer(_));
            (is_timer && before.term() < event.term()).then_some(())?;
            Some((index, self.first(|it| it.leads() && it.term() == before.term())?))
        };
        let recent =
            (0..self.trace.end()).rev().take_while(|it| self.event(*it).time_us >= since_us);
        let (stand, win) = recent.filter_map(fall).find(|(stand, win)| win < stand)?;
        let (node, leader) = (self.event(stand).node, self.event(win).node);
        self.add_key(stand);
        self.add(win);
        let hears = |it: &Event| it.node == node && it.input().is_some_and(|it| it.0 == leader);
        let heard = self.add(self.trace.last(win..stand, hears));
        let age_us = self.event(stand).time_us - self.event(heard.unwrap_or(win)).time_us;
        let remark = if heard.is_some() { Remark::HeardLeader } else { Remark::SilentLeader };
        self.remark(stand, remark(leader, age_us));
        self.add(self.trace.last(win..stand, |it| it.node == leader && !it.sent().is_empty()));
        self.add(self.trace.end());
        Some(())
    }

    /// Selects the offer of a command, and the last exchange between the leader and a server that
    /// lags. If that is the leader itself, any follower stands for it.
    pub(super) fn behind(
        &mut self,
        leader: NodeId,
        command: Option<&str>,
        lagging: NodeId,
    ) -> Option<()> {
        let offer = self.add(command.and_then(|command| self.offer(leader, command)));
        let is_peer = |node: NodeId| node == lagging || lagging == leader && node != leader;
        let is_between = |it: &Event, to_leader: bool| {
            let from = it.input().map(|(from, _)| from).filter(|from| from.0 < self.trace.servers);
            let link = from.map(|from| if to_leader { (it.node, from) } else { (from, it.node) });
            link.is_some_and(|(one, other)| one == leader && is_peer(other))
        };
        let reply = self.last(|it| is_between(it, true));
        let call = reply.and_then(|it| self.trace.cause(it));
        let call = call.or_else(|| self.last(|it| is_between(it, false)));
        let arrival =
            command.and_then(|it| self.first(|event| is_peer(event.node) && handles(event, it)));
        // A server that has the entry may not apply it, and a leader may not count its replies.
        self.add_key(if lagging == leader { reply.or(offer) } else { call });
        self.add(call);
        self.add(reply);
        self.add(arrival);
        self.add(self.trace.end()).map(drop)
    }

    /// Selects the event in which a node's hang begins, the start of each other one of its open
    /// `calls`, and the end.
    pub(super) fn hang(&mut self, node: NodeId, step: u64, calls: &[(Text, u64)]) -> Option<()> {
        self.add(self.trace.end());
        let first = self.first(|it| (it.node, it.step) == (node, step) && it.shown().is_some())?;
        self.add_key(first);
        let (event, (oldest, _)) = (self.event(first), calls.first()?);
        let has_returned = call_of(event).is_some_and(|name| !leaves_open(event, name));
        if has_returned && **oldest == *"GetState" {
            self.remark(first, Remark::LastToReturn(oldest.clone()));
        } else {
            self.remark(first, Remark::NeverReturns(oldest.clone()));
            self.add(self.trace.latest(node, first));
        }
        for (name, since_us) in &calls[1..] {
            let begins = |it: &Event| it.time_us == *since_us && call_of(it) == Some(name);
            if let Some(call) = self.add(self.first(|it| it.node == node && begins(it))) {
                self.remark(call, Remark::NeverReturns(name.clone()));
            }
        }
        self.add(self.trace.cause(first)).map(drop)
    }
}
