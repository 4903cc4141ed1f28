//! Committing entries and applying them to the state machine (Raft §5.3, §5.4.2).
//!
//! This module also runs the *leader task*, which proposes commands that depend on time, such as
//! the expiry of a lock.

use std::rc::Rc;

use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::log::{Entry, Index, Payload, Proposal, Term};
use super::message::{Message, Reply};
use super::note::TraceEvent;
use super::progress::Progress;
use super::server::{Durable, PerServer, Role, Server, ServerContext};
use super::session::Seen;
use super::state_machine::{Duties, Effects, LeaderTask, Origin, StateMachine};
use super::timer::Timer;

impl<S: StateMachine> Server<S> {
    /// Handles a completed disk sync. Only now does a leader count its own copy of an entry, or a
    /// candidate its own vote.
    pub(super) fn handle_sync(&mut self, durable: &Durable<S>, context: &mut ServerContext<'_, S>) {
        let (term, index) = (durable.current_term, durable.log.last_index());
        self.synced = (term, index);
        if let Role::Leader { progress } = &mut self.role
            && term == self.durable.current_term
        {
            let own = &mut progress[self.id.index()];
            own.match_index = own.match_index.max(index);
            own.event = context.event();
            self.advance_commit(context);
        }
        if matches!(self.role, Role::Candidate { .. }) {
            self.count_ballots(context);
        }
        self.save(context);
    }

    /// Advances the leader's commit index to the highest entry that a majority stores, provided
    /// that the entry is of the leader's own term (Raft §5.3, §5.4.2).
    pub(super) fn advance_commit(&mut self, context: &mut ServerContext<'_, S>) {
        let Some(index) = self.last_stored_by_majority() else { return };
        let Some(term) = self.log().term_at(index) else { return };
        // Entry of an earlier term: a majority of copies does not commit it, because another leader
        // could still overwrite it (Raft §5.4.2).
        if term != self.current_term() && !self.bugs.has(Bug::CommitOldTerm) {
            context.trace(|| TraceEvent::DidNotCount { index, term });
            // Rule: do_not_count_old_term, with last_stored_by_majority
            return;
        }
        self.note_commit(index, term, context);
        // A majority stores this entry of the current term: commit it, and all before it (Raft
        // §5.3).
        // Rule: commit, with last_stored_by_majority
        self.commit_index = index;
        self.apply(context);
        self.serve_reads(context);
        // If this has committed a membership change, take its next step. Only then may another
        // change begin (dissertation §4.1).
        // Rule: commit_members, with settle_membership
        self.settle_membership(context);
    }

    /// Returns the last index that a majority stores. Returns `None` if this server does not lead,
    /// or if the index is already committed.
    fn last_stored_by_majority(&self) -> Option<Index> {
        let Role::Leader { progress } = &self.role else { return None };
        let match_index = |member| self.counted_index(progress, member);
        // Fast path: return unless a quorum stores an entry beyond the commit index. Most replies
        // commit nothing, so they end here.
        let configuration = self.quorum_configuration();
        let ahead = |member: &NodeId| match_index(*member) > self.commit_index;
        if !configuration.reached(configuration.all_voters().iter().filter(ahead).collect()) {
            return None;
        }
        // Take the highest index that a majority of the voters has stored.
        let mut index = configuration.committed(match_index);
        if self.bugs.has(Bug::WaitsForAll) {
            index = configuration.all_voters().iter().map(match_index).min().unwrap_or(0);
        }
        (index > self.commit_index).then_some(index)
    }

    /// Returns the index up to which the leader counts a member's log as a copy of its own.
    #[inline]
    fn counted_index(&self, progress: &PerServer<Progress>, member: NodeId) -> Index {
        let peer = &progress[member.index()];
        if self.bugs.has(Bug::CountWhenSent) && member != self.id {
            return peer.sent_index(self.settings.max_entries).min(self.log().last_index());
        }
        peer.match_index
    }

    /// Records in the trace that the leader is about to commit up to `index`, an entry of `term`.
    fn note_commit(&self, index: Index, term: Term, context: &mut ServerContext<'_, S>) {
        let Role::Leader { progress } = &self.role else { return };
        context.trace_because(
            || {
                let match_index = |member| self.counted_index(progress, member);
                let stored = self.configuration().committed(match_index);
                TraceEvent::Committed {
                    index,
                    by_rule: stored >= index && term == self.current_term(),
                }
            },
            || {
                let members = self.quorum_configuration().all_voters();
                let stored = members.iter().map(|member| &progress[member.index()]);
                stored.filter(|peer| peer.match_index >= index).map(|peer| peer.event).collect()
            },
        );
        let changed = self.log().configuration_index();
        if (self.commit_index + 1..=index).contains(&changed) {
            context.trace(|| TraceEvent::ChangeCommitted { index: changed });
        }
    }

    /// Runs each committed entry that is not yet applied on the state machine, in log order
    /// (figure 2).
    pub(super) fn apply(&mut self, context: &mut ServerContext<'_, S>) {
        // Take a snapshot before applying, not after, so that the simulator's checks see every
        // committed entry before it is compacted.
        if self.commit_index > self.last_applied {
            self.take_snapshot(context);
        }
        let before = self.last_applied;
        // Apply each committed entry to the state machine, in the order of the log (Raft §5.3).
        while self.last_applied < self.commit_index {
            let Some(entry) = self.durable.log.entry(self.last_applied + 1).cloned() else { break };
            self.last_applied += 1;
            // Rule: apply
            self.apply_entry(&entry, context);
        }
        let index = self.last_applied;
        if index > before {
            context.trace(|| TraceEvent::Applied { index });
            self.run_leader_task(context);
        }
    }

    fn apply_entry(&mut self, entry: &Entry<S::Command>, context: &mut ServerContext<'_, S>) {
        let Proposal { client, request, in_session, ref payload, .. } = *entry.proposal.as_ref();
        let Payload::Command(command) = payload else { return };
        let session = client.filter(|_| in_session);
        let seen = session.map_or(Seen::Never, |client| self.sessions.seen(client, request));
        // The client's session tells whether this command has been executed before.
        let (again, answer) = match seen {
            Seen::Never => (false, None),
            Seen::Last(answer) => (true, Some(answer.clone())),
            Seen::Earlier => (true, None),
        };
        // Duplicate command: the session has seen this number, so do not run it a second time
        // (Raft §8).
        let answer = if again {
            let client = session.expect("only a session remembers");
            context.trace(|| TraceEvent::Skipped { client, request });
            // Rule: skip_repeated, with seen
            answer
        } else {
            self.effects += 1;
            let position = (self.last_applied, entry.term);
            let answer = self.execute((client, request), position, command, context);
            if let Some(client) = session {
                self.sessions.remember(client, request, answer.clone());
            }
            Some(answer)
        };
        // The leader that accepted the command returns the result to the client (Raft §5.3).
        if matches!(self.role, Role::Leader { .. })
            && entry.term == self.durable.current_term
            && let (Some(client), Some(answer)) = (client, answer)
        {
            let reply = Reply::Applied(answer);
            context.send(client, Message::Answer { request, attempt: 0, reply });
        }
    }

    /// Executes a command on the state machine. Only the leader sends the resulting messages.
    fn execute(
        &mut self,
        (client, request): (Option<NodeId>, u64),
        (index, term): (Index, Term),
        command: &S::Command,
        context: &mut ServerContext<'_, S>,
    ) -> S::Answer {
        let origin = Origin { client, request, index, term };
        let is_heard = self.is_leader();
        let is_quiet = !(is_heard && context.narrates());
        let mut effects = Effects { is_heard, is_quiet, ..Effects::default() };
        let answer = self.machine.apply(&origin, command, &mut effects);
        self.leader_task.applied(&self.machine, &origin, command, context.now_us());
        if self.is_leader() {
            let Effects { answers, parcels, notes, .. } = effects;
            notes.into_iter().for_each(|note| context.trace(|| TraceEvent::Own(note)));
            for (client, request, answer) in answers {
                let reply = Reply::Applied(answer);
                context.send(client, Message::Answer { request, attempt: 0, reply });
            }
            for (to, payload) in parcels {
                context.send(to, Message::Payload(payload));
            }
        }
        answer
    }

    /// Runs the leader task: proposes the commands that are due, and sets the task's timer.
    pub(super) fn run_leader_task(&mut self, context: &mut ServerContext<'_, S>) {
        if !self.leader_task.is_needed() || !(self.is_leader() || self.leader_task.acts_alone()) {
            return;
        }
        let now_us = context.now_us();
        let Duties { propose, alone, notes, next_us } =
            self.leader_task.attend(&self.machine, now_us);
        notes.into_iter().for_each(|note| context.trace(|| TraceEvent::Own(note)));
        for command in alone {
            let position = (self.last_applied, self.current_term());
            self.execute((None, 0), position, &command, context);
        }
        if next_us != self.leader_task_due_us {
            self.leader_task_due_us = next_us;
            match next_us {
                Some(due_us) => context.set_timer(Timer::Duty, due_us.saturating_sub(now_us)),
                None => context.cancel_timer(Timer::Duty),
            }
        }
        if self.is_leader() && !propose.is_empty() {
            for command in propose {
                let command = self.leader_task.stamped(Rc::new(command));
                self.append(Proposal::own(Payload::Command(command)), context);
            }
            self.save(context);
            self.replicate(false, context);
        }
    }

    /// Lets timeout tuning and the leader task react to a settings change.
    pub(super) fn handle_settings_change(&mut self, context: &mut ServerContext<'_, S>) {
        self.adjust_tuning(context);
        self.leader_task.adjust(context.now_us());
        self.run_leader_task(context);
    }

    /// Restarts the leader task after the server has become leader.
    pub(super) fn take_office(&mut self, context: &mut ServerContext<'_, S>) {
        assert!(self.is_leader(), "a leader has duties");
        self.leader_task.take_office(&self.machine, context.now_us());
        self.run_leader_task(context);
    }

    /// Stops the leader task and cancels its timer after the server has stepped down.
    pub(super) fn leave_office(&mut self, context: &mut ServerContext<'_, S>) {
        self.leader_task.leave_office();
        if self.leader_task_due_us.take().is_some() {
            context.cancel_timer(Timer::Duty);
        }
    }
}
