//! Taking, sending and installing snapshots (Raft §7, figure 13).

use std::rc::Rc;

use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::log::{Log, Term};
use super::message::{AppendResult, Message};
use super::note::TraceEvent;
use super::server::{Server, ServerContext};
use super::session::Sessions;
use super::snapshot::Snapshot;
use super::state_machine::StateMachine;

impl<S: StateMachine> Server<S> {
    /// Takes a snapshot if enough entries have been applied since the last one. A server needs no
    /// word from the leader for this, and leaves uncommitted entries out (Raft §7).
    pub(super) fn take_snapshot(&mut self, context: &mut ServerContext<'_, S>) {
        let every = self.settings.features.snapshot_every;
        let (index, base) = (self.last_applied, self.log().base().index);
        // A planted bug may have truncated the log below the last applied index.
        if every == 0 || index < base + every || self.log().entry(index).is_none() {
            return;
        }
        // Enough entries have been applied: drop them from the log, and keep a snapshot of the
        // state in their place (Raft §7).
        // Rule: take_snapshot
        self.durable.log.compact(index);
        if self.bugs.has(Bug::SnapshotForgetsMembers) {
            self.durable.log.overwrite_base_configuration(self.settings.first_configuration());
        }
        let mut sessions = self.sessions.clone();
        if self.bugs.has(Bug::SnapshotForgetsSessions) {
            sessions = Sessions::default();
        }
        self.durable.snapshot = Some(Rc::new(Snapshot {
            base: *self.log().base(),
            machine: self.machine.clone(),
            sessions,
            effects: self.effects,
        }));
        self.dirty = true;
        context.trace(|| TraceEvent::SnapshotTaken { index });
        assert!(self.log().base().index == self.last_applied, "what was applied is in it");
    }

    /// Sends the snapshot to a follower that needs entries which the leader has discarded
    /// (Raft §7).
    pub(super) fn send_snapshot(&mut self, to: NodeId, context: &mut ServerContext<'_, S>) {
        let Some(snapshot) = self.durable.snapshot.clone() else {
            unreachable!("entries are dropped for a snapshot only")
        };
        let index = snapshot.last_index();
        context.trace(|| TraceEvent::SnapshotSent { to, index });
        // The follower needs entries that this log no longer has: send the snapshot instead
        // (Raft §7).
        let (term, round) = (self.current_term(), self.leading.round);
        // Rule: send_snapshot
        context.send(to, Message::InstallSnapshot { term, snapshot, round });
    }

    /// Handles `InstallSnapshot` (figure 13).
    pub(super) fn install_snapshot(
        &mut self,
        leader: NodeId,
        (term, round): (Term, u64),
        snapshot: Rc<Snapshot<S>>,
        context: &mut ServerContext<'_, S>,
    ) {
        if !self.recognizes(leader, (term, round), false, context) {
            return;
        }
        let index = snapshot.last_index();
        // Replace the state with the leader's snapshot (Raft §7). But ignore a snapshot whose
        // entries are all committed here, because it could roll the state back.
        if index <= self.commit_index && !self.bugs.has(Bug::SnapshotDropsLog) {
            context.trace(|| TraceEvent::SnapshotIgnored { index });
        } else {
            // Rule: install_snapshot, with restore_snapshot
            self.restore_snapshot(snapshot, context);
        }
        let result = AppendResult::Matched(index);
        self.answer(leader, Message::Appended { term, result, round }, context);
    }

    /// Replaces the state with the leader's snapshot (figure 13, steps 6 to 8).
    fn restore_snapshot(&mut self, snapshot: Rc<Snapshot<S>>, context: &mut ServerContext<'_, S>) {
        let base = snapshot.base;
        let matches = self.log().term_at(base.index) == Some(base.term);
        let kept = matches && !self.bugs.has(Bug::SnapshotDropsLog);
        let by_rule = kept == matches && base.index > self.commit_index;
        if kept {
            // The log has the snapshot's last entry: keep the entries after it (step 6).
            self.durable.log.compact(base.index);
        } else {
            // Otherwise discard the entire log (step 7).
            self.durable.log = Log::after(base);
        }
        // Replace the state machine with the snapshot's (step 8).
        self.machine = snapshot.machine.clone();
        self.sessions = snapshot.sessions.clone();
        self.effects = snapshot.effects;
        (self.commit_index, self.last_applied) = (base.index, base.index);
        self.durable.snapshot = Some(snapshot);
        self.dirty = true;
        context.trace(|| TraceEvent::SnapshotInstalled { index: base.index, kept, by_rule });
        assert!(self.log().base().index == base.index && self.log().last_index() >= base.index);
    }
}
