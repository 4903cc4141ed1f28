//! The checks of a replicated log, on the fields `log` and `commit`.

use std::collections::BTreeMap;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedSet;
use lockstep_raft::store::Text;

use super::{Finding, Loss, World};
use crate::node::{Call, Entry, Outcome, Server, Shown};
use crate::{State, Trigger};

/// The entries that any server has shown as committed.
#[derive(Clone, Debug, Default)]
pub(super) struct Committed {
    /// Each entry, with the server that showed it first, and that server's term then.
    entries: SharedList<(Entry, NodeId, u64)>,
    writes: SharedSet<Text>,
    /// Each server's log after its previous event.
    logs: BTreeMap<NodeId, SharedList<Entry>>,
    /// Each server's latest removal of entries, with its log before.
    losses: BTreeMap<NodeId, (Loss, SharedList<Entry>)>,
}

impl Committed {
    pub(super) fn observe(
        &mut self,
        node: NodeId,
        world: &World<'_>,
        version: u8,
    ) -> Option<Finding> {
        let server = world.node(node).process().server()?;
        let shown = &server.shown;
        self.note_loss(node, server, world);
        let missing = |field| Some(Finding::FieldMissing { node, field });
        let Some(commit) = shown.commit.map(|commit| commit as usize) else {
            return missing("commit");
        };
        if !shown.has_log || shown.log.last().is_some_and(|entry| entry.term == 0) {
            return missing("log");
        }
        // A server's term never falls, and it takes entries only in their term or later (figure 2).
        let (term, entry_term) = (shown.term?, shown.log.last().map_or(0, |entry| entry.term));
        if term < entry_term {
            return Some(Finding::TermBehindLog { node, term, entry_term });
        }
        if commit > shown.log.len() {
            return Some(Finding::CommitBeyondLog { node, commit, length: shown.log.len() });
        }
        let shared = commit.min(self.entries.len());
        if let Some(finding) = self.commit(node, shown, commit, term) {
            return Some(finding);
        }
        // The leader decides when an entry is committed (§5.3).
        if commit > shared && shown.role != Some(State::Leader) {
            return Some(Finding::CommitWithoutLeader { node, index: shared + 1 });
        }
        let of_leader = self.missing_at_leader(node, shown).filter(|_| version > 1);
        of_leader.or_else(|| self.electable_without_commits(world, commit > shared))
    }

    /// Checks only the safety of committed entries, and only while all servers show a log. The role
    /// and the term may be older than the log, and a commit index may lie beyond it.
    pub(super) fn observe_if_shown(&mut self, node: NodeId, world: &World<'_>) -> Option<Finding> {
        let mut all = world.nodes().filter_map(|it| it.process().server());
        let server =
            world.node(node).process().server().filter(|_| all.all(|it| it.shown.has_log))?;
        let shown = &server.shown;
        self.note_loss(node, server, world);
        let commit = shown.log.len().min(shown.commit? as usize);
        let term = shown.term.max(shown.log.last().map(|entry| entry.term))?;
        let is_new = commit > self.entries.len();
        (self.commit(node, shown, commit, term))
            .or_else(|| self.missing_at_leader(node, shown))
            .or_else(|| self.electable_without_commits(world, is_new))
    }

    /// Tells whether a log has been checked.
    pub(super) fn is_shown(&self) -> bool {
        !self.logs.is_empty()
    }

    /// Records a server's log, and the removal of entries from it.
    fn note_loss(&mut self, node: NodeId, server: &Server, world: &World<'_>) {
        let shown = &server.shown;
        let old = self.logs.insert(node, shown.log.clone()).unwrap_or_default();
        if shown.kept_of(&old) < old.len() {
            let is_restart = server.activity.trigger == Trigger::Start;
            self.losses.insert(node, (Loss { node, time_us: world.now_us(), is_restart }, old));
        }
    }

    /// Records the first `commit` entries of a server's log, which it has committed in `term`.
    fn commit(&mut self, node: NodeId, shown: &Shown, commit: usize, term: u64) -> Option<Finding> {
        // State machine safety: no two servers commit different entries at an index (figure 3).
        let shared = commit.min(self.entries.len());
        if shared > 0 && !self.is_in(shared - 1, shown) {
            let index = (0..shared).find(|index| !self.is_in(*index, shown))?;
            let ((first, by, _), own) = (self.entries.get(index)?, shown.log.get(index)?);
            let entries = [(*by, first.text.clone()), (node, own.text.clone())];
            return Some(Finding::CommitsDiffer { index: index + 1, entries });
        }
        for entry in shown.log.iter_from(shared).take(commit - shared) {
            entry.writes.iter().for_each(|write| self.writes.insert(write.clone()));
            self.entries.push((entry.clone(), node, term));
        }
        None
    }

    /// Checks that a leader has the entries that were committed in earlier terms (leader
    /// completeness, figure 3).
    fn missing_at_leader(&self, node: NodeId, shown: &Shown) -> Option<Finding> {
        let term = shown.term.filter(|_| shown.role == Some(State::Leader))?;
        let last = self.entries.len().checked_sub(1).filter(|last| !self.is_in(*last, shown))?;
        let index = (0..=last).find(|index| !self.is_in(*index, shown))?;
        let &(_, by, in_term) = self.entries.get(index)?;
        let index = index + 1;
        (in_term < term).then_some(Finding::LeaderLacksCommit { node, term, index, by, in_term })
    }

    /// Tells whether a server's log has the committed entries up to this index, counted from 0.
    fn is_in(&self, index: usize, shown: &Shown) -> bool {
        let committed = self.entries.get(index).map(|(entry, ..)| entry.prefix);
        shown.log.get(index).map(|entry| entry.prefix) == committed
    }

    /// Finds a server that lacks a committed entry, although a majority's logs are no more up to
    /// date than its own. It could win an election, against leader completeness (§5.4.1).
    /// `is_new` tells whether this step has committed entries.
    fn electable_without_commits(&self, world: &World<'_>, is_new: bool) -> Option<Finding> {
        let last = self.entries.len().checked_sub(1)?;
        let all = || world.nodes().filter_map(|it| Some((it.id, &it.process().server()?.shown)));
        let rank = |shown: &Shown| (shown.log.last().map(|entry| entry.term), shown.log.len());
        all().filter(|(_, shown)| !self.is_in(last, shown)).find_map(|(node, shown)| {
            let voters = all().filter(|(_, voter)| rank(voter) <= rank(shown));
            let voters: NodeSet = voters.map(|(id, _)| id).collect();
            if 2 * voters.len() as usize <= all().count() {
                return None;
            }
            let index = (0..=last).find(|index| !self.is_in(*index, shown))?;
            let &(ref entry, by, in_term) = self.entries.get(index)?;
            let loss = all().filter(|(_, shown)| !self.is_in(index, shown)).find_map(|(id, _)| {
                let (loss, old) = self.losses.get(&id)?;
                (old.get(index)?.prefix == entry.prefix).then_some(*loss)
            });
            let holders = all().filter(|(_, it)| self.is_in(index, it)).map(|(id, _)| id).collect();
            let (index, term) = (index + 1, entry.term);
            Some(if is_new && loss.is_none() {
                Finding::CommitTooEarly { index, term, by, in_term, holders, node, voters }
            } else {
                Finding::CommitCanBeLost { index, term, by, in_term, node, voters, loss }
            })
        })
    }

    /// Checks that an answered write is in the committed log.
    pub(super) fn covers(&self, client: NodeId, call: &Call) -> Option<Finding> {
        let Outcome::Answered(server, _) = call.outcome else { return None };
        let is_missing = !self.writes.contains(call.request.written()?);
        let request = call.request.to_string().into();
        is_missing.then_some(Finding::WriteNotCommitted { client, server, request })
    }
}
