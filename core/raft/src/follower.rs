//! Log replication (Raft §5.3), the follower's side.

use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::log::{Entry, Index, Term};
use super::message::{AppendResult, Message};
use super::note::TraceEvent;
use super::server::{Server, ServerContext};
use super::state_machine::StateMachine;

impl<S: StateMachine> Server<S> {
    /// Checks the term of a leader's message and, if it is current, follows that leader. Returns
    /// `false` if the message must be ignored.
    ///
    /// `is_heartbeat` is true if the message carries neither entries nor a snapshot. `round` is the
    /// message's round number (see `leadership`), which a refusal must echo.
    pub(super) fn recognizes(
        &mut self,
        leader: NodeId,
        (term, round): (Term, u64),
        is_heartbeat: bool,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        // Past term: refuse the entries (Raft §5.1; figure 2, step 1).
        if term < self.current_term() {
            if !self.bugs.has(Bug::SilentToOldLeader) {
                let (term, result) = (self.current_term(), AppendResult::Stale);
                self.answer(leader, Message::Appended { term, result, round }, context);
            }
            // Rule: refuse_old_leader
            return false;
        }
        // Two leaders in one term: ignore the message. Only a planted bug causes this, and a check
        // reports it.
        if self.is_leader() {
            return false;
        }
        // The sender leads the current term: follow it. A candidate has lost this election, and
        // gives up (Raft §5.2).
        // Rule: follow_leader
        self.become_follower(term, Some(leader), context);
        self.heard_us = Some(context.now_us());
        // Every message from the current leader restarts the election timer (Raft §5.2).
        if !is_heartbeat || !self.bugs.has(Bug::HeartbeatsIgnored) {
            self.reset_election_timer(context);
        }
        true
    }

    /// Handles `AppendEntries` (figure 2).
    pub(super) fn append_entries(
        &mut self,
        leader: NodeId,
        message: Message<S>,
        context: &mut ServerContext<'_, S>,
    ) {
        let Message::AppendEntries {
            term,
            previous_index,
            previous_term,
            entries,
            leader_commit,
            round,
        } = message
        else {
            return;
        };
        let is_heartbeat = entries.is_empty();
        if !self.recognizes(leader, (term, round), is_heartbeat, context) {
            return;
        }
        let last_new = previous_index + entries.len() as Index;
        if let Some(removed) = self.told_to_remove.take() {
            self.store_as_told(removed, (previous_index, &entries), context);
            self.learn_commit(leader_commit, last_new, context);
            let result = AppendResult::Matched(last_new);
            return self.answer(leader, Message::Appended { term, result, round }, context);
        }
        // Consistency check: the entry before the new ones must have the same term here as in the
        // leader's log (Raft §5.3; figure 2, step 2). Entries in the snapshot are committed, so
        // they always match.
        let matches = previous_index < self.log().base().index
            || self.log().term_at(previous_index) == Some(previous_term);
        let result = if matches || self.bugs.has(Bug::NoConsistencyCheck) {
            self.store(previous_index, entries, context);
            if !is_heartbeat || !self.bugs.has(Bug::CommitNeedsEntries) {
                self.learn_commit(leader_commit, last_new, context);
            }
            AppendResult::Matched(last_new)
        } else {
            context.trace(|| TraceEvent::RefusedEntries { previous_index });
            if self.bugs.has(Bug::CommitUnmatched) {
                self.learn_commit(leader_commit, previous_index, context);
            }
            // This log lacks the entry before the new ones, or has it with another term: refuse, so
            // that the leader goes further back (Raft §5.3).
            // Rule: refuse_gap
            self.conflict(previous_index)
        };
        self.answer(leader, Message::Appended { term, result, round }, context);
    }

    /// Merges the leader's entries into the log (figure 2, steps 3 and 4).
    fn store(
        &mut self,
        previous_index: Index,
        entries: Vec<Entry<S::Command>>,
        context: &mut ServerContext<'_, S>,
    ) {
        let compacted = self.log().base().index;
        let last_new = previous_index + entries.len() as Index;
        for (index, entry) in (previous_index + 1..).zip(entries) {
            match self.log().term_at(index) {
                // Already in the snapshot or the log: skip the entry.
                _ if index <= compacted => continue,
                Some(term) if term == entry.term => continue,
                // Conflict: our entry at this index is of another term. Cut the log off from here
                // on (Raft §5.3; step 3).
                Some(_) => {
                    // Rule: remove_conflict
                    self.durable.log.truncate_from(index);
                    context.trace(|| TraceEvent::Truncated { from: index, by_rule: true });
                }
                None => {}
            }
            // New entry: add it to the end of the log (step 4).
            // Rule: store
            let index = self.durable.log.append(entry);
            self.dirty = true;
            context.trace(|| TraceEvent::Stored { index });
        }
        if self.bugs.has(Bug::TruncateAlways)
            && (compacted..self.log().last_index()).contains(&last_new)
        {
            self.durable.log.truncate_from(last_new + 1);
            self.dirty = true;
            context.trace(|| TraceEvent::Truncated { from: last_new + 1, by_rule: false });
        }
    }

    /// Builds the refusal for a failed consistency check. It tells the leader which term is in the
    /// way and where that term begins here, so that the leader can skip it (Raft §5.3).
    fn conflict(&self, previous_index: Index) -> AppendResult {
        let term = self.log().term_at(previous_index);
        let index = match term {
            Some(_) => self.log().first_of_term_at(previous_index),
            None => self.log().last_index() + 1,
        };
        AppendResult::Conflict { previous_index, term, index }
    }

    /// Advances the commit index to the leader's, and applies entries. It never goes past the last
    /// entry that this message has shown to match the leader's log (figure 2, step 5).
    fn learn_commit(
        &mut self,
        leader_commit: Index,
        last_new: Index,
        context: &mut ServerContext<'_, S>,
    ) {
        let mut learned = leader_commit.min(last_new);
        if self.bugs.has(Bug::CommitUnmatched) {
            learned = leader_commit.min(self.log().last_index());
        }
        // The leader has committed more, and this message shows that the logs match that far: raise
        // the commit index. It never goes back (Raft figure 2).
        if learned > self.commit_index || self.bugs.has(Bug::CommitGoesBack) {
            // Rule: learn_commit
            self.commit_index = learned;
        }
        self.apply(context);
    }
}
