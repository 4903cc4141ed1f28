//! Selects the events of a trace that explain a finding.
//!
//! Each kind of finding names events by their importance, and the first five are kept. If it names
//! fewer than four, the causes of the first are added, and up to three its node's earlier events.

mod answers;
mod applied;
mod liveness;
mod progress;
mod raft;

use lockstep_kernel::process::NodeId;

use super::trace::{Event, Trace};
use super::{MAX_MOMENTS, Remark};
use crate::{Check, Finding, Hint, Message, Statement};

/// The number of moments up to which causes are added.
const ENOUGH_MOMENTS: usize = 4;

/// The fewest moments. Up to this number, earlier events of the same node are added.
const MIN_MOMENTS: usize = 3;

/// A selected event.
#[derive(Debug)]
pub(super) struct Pick {
    pub(super) index: usize,
    pub(super) remarks: Vec<Remark>,
    pub(super) is_key: bool,
    /// The arrival of the reply for which it is selected.
    pub(super) reply: Option<usize>,
    /// The candidate whose win has counted the event's reply as a vote.
    pub(super) vote_for: Option<NodeId>,
}

struct Selector<'a> {
    trace: &'a Trace,
    picks: Vec<Pick>,
    key: Option<usize>,
}

/// Returns the selected events in order of time.
pub(super) fn select(trace: &Trace, finding: &Finding) -> Vec<Pick> {
    let mut selector = Selector { trace, picks: Vec::new(), key: None };
    // A selection that lacks an event, as at the start of a long run's replay, keeps what it has.
    selector.explain(finding);
    // Any goroutine of a Go program may be the one that spins, so earlier events are no clue.
    if !is_spinning(finding) || selector.picks.is_empty() {
        selector.fill();
    }
    let Selector { mut picks, key, .. } = selector;
    let key = key.unwrap_or(picks[0].index);
    picks.iter_mut().for_each(|pick| pick.is_key = pick.index == key);
    picks.sort_by_key(|pick| pick.index);
    picks
}

fn is_spinning(finding: &Finding) -> bool {
    matches!(finding, Finding::Halted { halt, .. } if halt.hint == Some(Hint::NeverSleeps))
}

impl<'a> Selector<'a> {
    fn explain(&mut self, finding: &Finding) -> Option<()> {
        match *finding {
            Finding::TwoLeaders { term, nodes } => self.two_leaders(term, nodes),
            Finding::MinorityLeader { node, .. } => self.minority_leader(node),
            Finding::LeaderLacksCommit { node, index, .. } => self.incomplete_leader(node, index),
            Finding::CommitTooEarly { index, by, node, .. } => self.early_commit(index, by, node),
            Finding::CommitCanBeLost { index, loss, .. } => self.lost_commit(index, loss),
            Finding::CommitsDiffer { index, entries: [_, (node, _)] } => {
                self.different_commits(index, node)
            }
            Finding::CommitBeyondLog { node, commit: index, .. }
            | Finding::CommitWithoutLeader { node, index } => self.unfounded_commit(index, node),
            Finding::AppliedDiffer { index, ref entries } => self.different_applies(index, entries),
            Finding::WriteNotCommitted { client, .. } => self.uncommitted_write(client),
            Finding::NotLinearizable { ref wrong, ref others } => self.wrong_answer(wrong, others),
            Finding::TotalTooHigh { ref wrong, .. } => self.wrong_answer(wrong, &[]),
            Finding::AppliedTwice { ref read, ref write } => self.applied_twice(read, write),
            Finding::TwoDecisions([(_, ref one), (_, ref other)]) => {
                self.two_decisions([one, other])
            }
            Finding::NotProposed { client, .. } => self.add_reply(client, u64::MAX).map(drop),
            Finding::WrongToken { id, .. } => self.wrong_token(id),
            Finding::DeliveredTwice { node, ref value } => self.wrong_delivery(node, value, value),
            Finding::OutOfOrder { node, ref value, ref earlier, .. } => {
                self.wrong_delivery(node, value, earlier)
            }
            Finding::NoReply { id, .. } => self.no_reply(id),
            Finding::TooManyEchoes { .. } => self.too_many_echoes(),
            Finding::ReplyIgnored { client, server, step, .. } => {
                self.ignored(client, server, step)
            }
            Finding::Unserved { client, .. } => self.unserved(client),
            Finding::NotDelivered { node, ref value, .. }
            | Finding::OwnPostLate { node, ref value } => self.not_delivered(node, value),
            Finding::NoStableLeader(_) => self.no_stable_leader(),
            Finding::NoLastingLeader { .. } => self.deposed().or_else(|| self.no_stable_leader()),
            Finding::Behind { leader, ref command, ref behind, .. } => {
                self.behind(leader, command.as_deref(), behind.first()?.0)
            }
            Finding::Hangs { node, step, ref calls, .. } => self.hang(node, step, calls),
            Finding::WrongIndex { leader, ref command, node, .. } => {
                self.add_key(self.offer(leader, command));
                self.add(self.latest(node)).map(drop)
            }
            Finding::AppliedOutOfOrder { node, .. }
            | Finding::WrongSnapshot { node, .. }
            | Finding::StaleSnapshot { node, .. } => self.out_of_order(node),
            // The causes of its last event show the loop that has reached a limit.
            Finding::Halted { node, .. } if finding.check() == Check::BoundedWork => {
                self.add(self.latest(node)).map(drop)
            }
            Finding::Halted { node, .. }
            | Finding::NotBegun { node, .. }
            | Finding::Refuses { node, .. }
            | Finding::StartDisagrees { node, .. }
            | Finding::LogNotCut { node, .. }
            | Finding::SentAgain { node, .. }
            | Finding::TooManyCalls { node, .. }
            | Finding::FieldMissing { node, .. }
            | Finding::NeverPosted { node, .. }
            | Finding::TermBehindLog { node, .. } => self.own_event(node),
        }
    }

    /// Selects the last event of a node, what has caused it, and what the node did before.
    fn own_event(&mut self, node: NodeId) -> Option<()> {
        let last = self.add(self.latest(node))?;
        self.add(self.trace.cause(last));
        self.overtaken_snapshot(last);
        self.add(self.trace.last(0..last, |it| it.node == node && it.has_changes()));
        self.add(self.trace.restart(node, 0, last));
        Some(())
    }

    /// Selects the message from which a node has saved a snapshot while its service was making the
    /// one that it `stops` at.
    fn overtaken_snapshot(&mut self, stops: usize) -> Option<()> {
        let (node, index) = (self.event(stops).node, self.event(stops).activity()?.snapshot_index?);
        let has_applied = |it: &Event| {
            it.node == node
                && it.activity().is_some_and(|it| it.applied.iter().any(|it| it.0 == index))
        };
        let applied = self.trace.last(0..stops, has_applied)?;
        let saved_bytes = |it: &Event| {
            let statements = &it.activity().filter(|_| it.node == node)?.statements;
            statements.iter().rev().find_map(|(_, statement)| match statement {
                Statement::Saved { snapshot_bytes, .. } => Some(*snapshot_bytes),
                _ => None,
            })
        };
        let before = self.trace.last(0..applied + 1, |it| saved_bytes(it).is_some());
        let before = before.and_then(|it| saved_bytes(self.event(it)));
        let is_other = |it: &Event| {
            it.input().is_some() && saved_bytes(it).is_some_and(|it| Some(it) != before)
        };
        let saved = self.add(self.trace.first(applied + 1..stops, is_other))?;
        self.remark(saved, Remark::SavedBeforeCall);
        Some(())
    }

    fn event(&self, index: usize) -> &'a Event {
        &self.trace.events[index]
    }

    fn latest(&self, node: NodeId) -> Option<usize> {
        self.trace.latest(node, self.trace.end())
    }

    fn first(&self, is: impl Fn(&Event) -> bool) -> Option<usize> {
        self.trace.first(0..self.trace.end(), is)
    }

    fn last(&self, is: impl Fn(&Event) -> bool) -> Option<usize> {
        self.trace.last(0..self.trace.end(), is)
    }

    /// Selects an event, if there is one and there is room. Returns it in any case.
    fn add(&mut self, index: impl Into<Option<usize>>) -> Option<usize> {
        let index = index.into()?;
        if self.picks.len() < MAX_MOMENTS && self.picks.iter().all(|pick| pick.index != index) {
            let (reply, vote_for) = (None, None);
            self.picks.push(Pick { index, remarks: Vec::new(), is_key: false, reply, vote_for });
        }
        Some(index)
    }

    /// Selects an event as the one to begin with, unless there is one already.
    fn add_key(&mut self, index: impl Into<Option<usize>>) -> Option<usize> {
        let index = self.add(index)?;
        let is_kept = self.picks.iter().any(|pick| pick.index == index);
        self.key = self.key.or(is_kept.then_some(index));
        Some(index)
    }

    /// Marks a selected event as a vote, if it answers the winner with the message that has led to
    /// the `win`, or with one like it.
    fn mark_vote(&mut self, vote: usize, win: usize) -> Option<()> {
        let (winner, (_, deciding)) = (self.event(win).node, self.event(win).input()?);
        let is_alike = |(to, it): &(NodeId, Message)| *to == winner && it.is_like(deciding);
        let is_asked = self.event(vote).input().is_some_and(|(from, _)| from == winner);
        let is_vote = is_asked && self.event(vote).sent().iter().any(is_alike);
        let pick = self.picks.iter_mut().find(|pick| pick.index == vote && is_vote)?;
        pick.vote_for = Some(winner);
        Some(())
    }

    /// Adds a remark to an event, if that is selected.
    fn remark(&mut self, index: usize, remark: impl Into<Option<Remark>>) {
        if let Some(pick) = self.picks.iter_mut().find(|pick| pick.index == index) {
            let remark = remark.into().filter(|it| !pick.remarks.contains(it));
            pick.remarks.extend(remark);
        }
    }

    fn fill(&mut self) {
        let end = self.trace.end();
        if self.picks.is_empty() {
            self.add(self.last(|it| it.activity().is_some()).unwrap_or(end));
        }
        let mut index = self.picks[0].index;
        while self.picks.len() < ENOUGH_MOMENTS {
            let earlier = self.trace.latest(self.event(index).node, index);
            let earlier = earlier.filter(|_| self.picks.len() < MIN_MOMENTS);
            let Some(next) = self.add(self.trace.cause(index).or(earlier)) else { break };
            index = next;
        }
    }
}
