//! The moments of a wrong entry or snapshot that is applied, in a Raft that need not show its log.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::Selector;
use super::answers::handles;
use crate::moments::Remark;
use crate::moments::trace::Event;
use crate::{Statement, Trigger};

/// Tells whether the service has made or taken a snapshot in an event.
fn has_snapshot(event: &Event) -> bool {
    let mut statements = event.activity().into_iter().flat_map(|it| &it.statements);
    statements.any(|it| matches!(it.1, Statement::Snapshot(_) | Statement::Restored { .. }))
}

/// Tells whether the test has called `Start` in an event.
fn is_offered(event: &Event) -> bool {
    event.activity().is_some_and(|it| matches!(it.trigger, Trigger::Message(None, _)))
}

impl Selector<'_> {
    /// Selects the event in which a node has applied an index, or the message before it if a timer
    /// has done so.
    fn add_apply(&mut self, apply: usize) -> Option<usize> {
        let node = self.event(apply).node;
        let is_told = |it: &Event| it.node == node && it.input().is_some() && it.has_changes();
        let told = self.trace.last(0..apply + 1, is_told);
        self.add(told.unwrap_or(apply))
    }

    /// Selects a node's last event, the one in which it has applied before, and a restart.
    pub(super) fn out_of_order(&mut self, node: NodeId) -> Option<()> {
        let applies = |it: &Event| it.activity().is_some_and(|it| !it.applied.is_empty());
        let last = self.add(self.latest(node))?;
        let before =
            self.trace.last(0..last, |it| it.node == node && (applies(it) || has_snapshot(it)));
        if let Some(restart) = self.trace.restart(node, before.unwrap_or(0), last + 1) {
            let had_one = self.trace.last(0..restart, |it| it.node == node && has_snapshot(it));
            self.add_key(restart);
            let is_lost = had_one.is_some() && !has_snapshot(self.event(restart));
            self.remark(restart, is_lost.then_some(Remark::NoSnapshot));
            self.add(had_one);
        }
        self.add(before);
        self.own_event(node)
    }

    /// Describes why the event `apply` was too early for a command, if the run shows it: no
    /// majority had got the command, or a leader has only entries of earlier terms (§5.4.2).
    fn too_early(&self, apply: usize, command: &Text) -> Option<Remark> {
        let got = |node: &NodeId| {
            self.trace.first(0..apply + 1, |it| it.node == *node && handles(it, command)).is_some()
        };
        // Without its offer, the trace may lack a part of the command's way.
        let offer = self.first(|it| is_offered(it) && handles(it, command))?;
        let holders: NodeSet = NodeSet::first(self.trace.servers).iter().filter(got).collect();
        if 2 * holders.len() <= self.trace.servers.into() {
            return Some(Remark::SentOnlyTo(command.clone(), holders));
        }
        let event = self.event(apply);
        let is_own = |it: &Event| it.node == event.node && it.term() == event.term();
        let has_own = self.trace.first(0..apply, |it| is_own(it) && is_offered(it)).is_some();
        let term = self.event(offer).term().filter(|term| Some(*term) < event.term())?;
        (event.leads() && !has_own).then(|| Remark::OfTerm(command.clone(), term))
    }

    /// Tells whether a list in a server's struct has become shorter in an event without a snapshot.
    fn shrinks(&self, index: usize) -> Option<bool> {
        let (event, before) = (self.event(index), self.trace.previous(index)?.shown()?);
        let length = |json: &str| json.parse::<u64>().ok();
        let is_shorter = |(name, new): (&str, Text)| {
            let old = before.texts().find(|it| it.0 == name && name.ends_with(".len"));
            old.is_some_and(|(_, old)| length(&new) < length(&old))
        };
        Some((event.is_restart() || !has_snapshot(event)) && event.shown()?.texts().any(is_shorter))
    }

    /// Selects both applications, and the election between them. Without one, selects how the
    /// second server has got its own entry.
    pub(super) fn different_applies(
        &mut self,
        index: usize,
        entries: &[(NodeId, Text); 2],
    ) -> Option<()> {
        let [(_, lost), (node, own)] = entries;
        let applies = |it: &Event| {
            let mut applied = it.activity().into_iter().flat_map(|it| &it.applied);
            applied.any(|(own, _)| usize::try_from(*own) == Ok(index))
        };
        let second = self.add(self.latest(*node))?;
        let apply = self.first(applies)?;
        let first = self.add_apply(apply)?;
        for (moment, apply, command) in [(first, apply, lost), (second, second, own)] {
            if let Some(remark) = self.too_early(apply, command).filter(|_| self.key.is_none()) {
                self.add_key(moment);
                self.remark(moment, remark);
            }
        }
        let term = self.event(first).term();
        // The second entry can be an old one, from a leader that has never committed it.
        let carries_own = |it: &Event| it.sent().iter().any(|(_, it)| it.json.contains(&**own));
        let has_own = |it: &Event| carries_own(it) || it.node == *node && it.leads();
        let newer = self.first(|it| has_own(it) && it.term() > term);
        if let Some(leader) = newer.map(|it| self.event(it)) {
            let win = self.add(self.first(|it| it.leads() && it.term() == leader.term()))?;
            let vote = self.add(self.trace.cause(win))?;
            self.mark_vote(vote, win);
            let voter = self.event(vote).node;
            let stored = self.trace.first(0..vote, |it| it.node == voter && handles(it, lost));
            let is_loss =
                |it: &usize| self.event(*it).node == voter && self.shrinks(*it) == Some(true);
            let loss = self.add_key(stored.and_then(|stored| (stored..vote).rfind(is_loss)));
            let is_sent = self.first(|it| it.node == leader.node && handles(it, lost)).is_some();
            let is_telling = stored.is_some() && !is_sent && self.key.is_none();
            self.remark(vote, is_telling.then(|| Remark::Lacks(leader.node, lost.clone())));
            self.add_key(vote);
            let restart = stored.and_then(|stored| self.trace.restart(voter, stored, vote));
            return self.add(loss.or(restart).or(stored)).map(drop);
        }
        self.add_apply(second);
        self.add(self.first(|it| it.node == *node && (handles(it, own) || carries_own(it))));
        self.add(self.first(|it| it.leads() && it.term() == term)).map(drop)
    }
}
