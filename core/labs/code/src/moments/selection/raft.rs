//! The moments of a failure of the election or of the log.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::Selector;
use crate::Loss;
use crate::moments::Remark;
use crate::moments::trace::Event;
use crate::node::Entry;

/// A server's support for a winner.
#[derive(Clone, Copy)]
struct Vote {
    /// The event in which the server has sent it, or in which the winner has begun its term.
    event: usize,
    /// Whether it is the winner's own, or equals the message that has made it leader.
    is_sure: bool,
}

/// Returns the entry at `index`, counted from 1, of the log that an event shows.
fn entry(event: &Event, index: usize) -> Option<&Entry> {
    event.shown()?.log.get(index.checked_sub(1)?)
}

fn holds(event: &Event, index: usize, sought: &Entry) -> bool {
    entry(event, index).is_some_and(|own| own.prefix == sought.prefix)
}

/// Returns the last term and the length of a log, by which Raft compares logs (§5.4.1).
fn log_end(event: &Event) -> Option<(u64, usize)> {
    let log = &event.shown()?.log;
    Some((log.last().map_or(0, |entry| entry.term), log.len()))
}

fn log_remark(event: &Event) -> Option<Remark> {
    log_end(event).map(|(term, length)| Remark::LogEnds(event.node, length, term))
}

impl<'a> Selector<'a> {
    /// Returns the event in which a node has become leader in a term.
    fn win(&self, node: NodeId, term: Option<u64>) -> Option<usize> {
        self.first(|it| it.node == node && it.leads() && it.term() == term)
    }

    /// Lists the events behind a win: the winner's own, and the senders' of its messages.
    fn votes(&self, win: usize) -> Vec<Vote> {
        let start = self.trace.term_start(win).unwrap_or(win);
        let message = |index| self.event(index).input().map(|(_, message)| message);
        let vote = |input| {
            let is_sure = message(input).zip(message(win)).is_some_and(|(a, b)| a.is_like(b));
            Some(Vote { event: self.trace.cause(input)?, is_sure })
        };
        let others = self.trace.inputs(start, win).into_iter().filter_map(vote);
        others.chain([Vote { event: start, is_sure: true }]).collect()
    }

    /// Returns the event that has first committed the entry at `index`, with that entry.
    fn commit(&self, index: usize) -> Option<(usize, &'a Entry)> {
        let commits =
            |it: &Event| it.shown().and_then(|it| it.commit).unwrap_or(0) as usize >= index;
        let commit = self.first(commits)?;
        Some((commit, entry(self.event(commit), index)?))
    }

    /// Returns the servers that hold an entry after the event `at`.
    fn holders(&self, at: usize, index: usize, sought: &Entry) -> NodeSet {
        let holds_it = |node: &NodeId| {
            self.trace.latest(*node, at + 1).is_some_and(|it| holds(self.event(it), index, sought))
        };
        NodeSet::first(self.trace.servers).iter().filter(holds_it).collect()
    }

    /// Selects the commit of an entry, with its holders.
    fn add_commit(&mut self, index: usize) -> Option<(usize, &'a Entry)> {
        let (commit, entry) = self.commit(index)?;
        self.add(commit);
        self.remark(commit, Remark::Holders(index, entry.term, self.holders(commit, index, entry)));
        Some((commit, entry))
    }

    /// Returns the event in which an entry has first come into a node's log.
    fn append(&self, node: NodeId, index: usize, entry: &Entry) -> Option<usize> {
        self.first(|it| it.node == node && holds(it, index, entry))
    }

    /// Selects both wins, and the server that has supported both winners.
    pub(super) fn two_leaders(&mut self, term: u64, nodes: [NodeId; 2]) -> Option<()> {
        let second = self.add(self.win(nodes[1], Some(term)))?;
        let first = self.add(self.win(nodes[0], Some(term)))?;
        let [ones, others] = [first, second].map(|win| self.votes(win));
        let pairs = ones.iter().flat_map(|one| others.iter().map(move |other| [*one, *other]));
        let shared = pairs.filter(|[a, b]| self.event(a.event).node == self.event(b.event).node);
        let [one, other] = shared.max_by_key(|[a, b]| (a.is_sure, b.is_sure))?.map(|it| it.event);
        let voter = self.event(one).node;
        self.add_key(self.trace.restart(voter, one, other));
        self.add_key(one.max(other));
        self.add(one.min(other));
        self.mark_vote(one, first);
        self.mark_vote(other, second);
        // Between its two votes, the voter may have forgotten the first.
        let between = one.min(other) + 1..one.max(other);
        let changed = self.trace.last(between.clone(), |it| it.node == voter && it.has_changes());
        self.add(
            changed.or_else(|| {
                self.trace.last(between, |it| it.node == voter && it.input().is_some())
            }),
        );
        Some(())
    }

    /// Selects the win, the start of its term, and the messages that it can have counted.
    pub(super) fn minority_leader(&mut self, node: NodeId) -> Option<()> {
        let win = self.add(self.latest(node))?;
        let start = self.add(self.trace.term_start(win))?;
        let inputs = self.trace.inputs(start, win);
        if let Some(&stale) = inputs.iter().rfind(|it| self.trace.stale_term(**it).is_some()) {
            self.add_key(stale);
            self.add(self.trace.cause(stale));
        } else if inputs.len() < 2 {
            self.add(self.trace.inputs(0, win).into_iter().rfind(|it| *it < start));
        }
        inputs.into_iter().rev().for_each(|input| _ = self.add(input));
        Some(())
    }

    /// Selects the win, the commit, and the vote of a server with a newer log.
    pub(super) fn incomplete_leader(&mut self, node: NodeId, index: usize) -> Option<()> {
        let last = self.add(self.latest(node))?;
        self.add_commit(index);
        let win = self.add(self.win(node, self.event(last).term()))?;
        let start = self.add(self.trace.term_start(win))?;
        let is_newer = |vote: &Vote| log_end(self.event(vote.event)) > log_end(self.event(start));
        let vote = self.votes(win).into_iter().filter(is_newer).max_by_key(|vote| vote.is_sure);
        let vote = self.add_key(vote.filter(|_| win == last)?.event)?;
        self.mark_vote(vote, win);
        self.remark(vote, log_remark(self.event(vote)));
        self.remark(vote, log_remark(self.event(start)));
        Some(())
    }

    /// Selects the commit, and what the leader had heard from the servers without the entry. If a
    /// majority holds it, selects the newer entry of the `rival` instead.
    pub(super) fn early_commit(&mut self, index: usize, by: NodeId, rival: NodeId) -> Option<()> {
        let (commit, sought) = self.add_commit(index)?;
        let (holders, win) =
            (self.holders(commit, index, sought), self.win(by, self.event(commit).term()));
        if 2 * holders.len() > self.trace.servers.into() {
            self.add(self.append(by, index, sought));
            self.add(win);
            let last = self.event(self.latest(rival)?).shown()?;
            let newer = self.add(self.append(rival, last.log.len(), last.log.last()?))?;
            self.remark(newer, log_remark(self.event(newer)));
            return Some(());
        }
        let sender = |input: usize| self.trace.cause(input).map(|cause| self.event(cause));
        let mut reports = self.trace.inputs(0, commit);
        reports.retain(|input| sender(*input).is_some_and(|it| !holders.contains(it.node)));
        // A server that had another entry at this index can be taken for a holder.
        let had_other =
            |input: &&usize| sender(**input).is_some_and(|it| entry(it, index).is_some());
        let report = reports.iter().rfind(had_other).or(reports.last()).copied();
        let remark = report.and_then(sender).and_then(log_remark);
        self.add(report).into_iter().for_each(|report| self.remark(report, remark.clone()));
        self.add(self.append(by, index, sought));
        self.add(win);
        let is_report_old = report.zip(win).is_some_and(|(report, win)| report < win);
        let removes = |it: &Event| {
            it.node == by && entry(it, index).is_some_and(|it| it.prefix != sought.prefix)
        };
        let removal = self.trace.last(0..commit, removes).filter(|_| is_report_old);
        self.add(removal.and_then(|it| {
            self.trace.first(it + 1..commit, |it| it.node == by && it.shown().is_some())
        }));
        self.add(report.and_then(|report| self.trace.cause(report)));
        Some(())
    }

    /// Selects the commit, and the events in which a server has stored the entry and lost it.
    pub(super) fn lost_commit(&mut self, index: usize, loss: Option<Loss>) -> Option<()> {
        let last = self.add(self.last(|it| it.activity().is_some()))?;
        let (_, sought) = self.add_commit(index)?;
        let Some(Loss { node, time_us, .. }) = loss else {
            self.remark(last, log_remark(self.event(last)));
            return None;
        };
        let lost = self.add_key(
            self.last(|it| (it.node, it.time_us) == (node, time_us) && it.shown().is_some()),
        )?;
        self.add(self.append(node, index, sought));
        self.add(self.trace.cause(lost));
        Some(())
    }

    /// Selects both commits, and the event in which the second server has got its own entry.
    pub(super) fn different_commits(&mut self, index: usize, node: NodeId) -> Option<()> {
        let second = self.add(self.latest(node))?;
        self.add_commit(index);
        let own = entry(self.event(second), index)?;
        self.remark(second, Remark::Holders(index, own.term, self.holders(second, index, own)));
        self.add(self.append(node, index, own));
        self.add(self.trace.cause(second));
        Some(())
    }

    /// Selects an event that shows a wrong commit index, and the node's commit of that entry.
    pub(super) fn unfounded_commit(&mut self, index: usize, node: NodeId) -> Option<()> {
        let last = self.add(self.latest(node))?;
        self.add(self.trace.cause(last));
        self.add(self.trace.last(0..last, |it| it.node == node && it.has_changes()));
        self.add_commit(index).map(drop)
    }
}
