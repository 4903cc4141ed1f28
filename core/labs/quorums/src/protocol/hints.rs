//! Hinted handoff: a fallback keeps a write for a silent replica, and passes it on (Dynamo 4.6).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::{Context, Event, Fallbacks, Job, Message, Object, Round, Server, Timer};

/// An answered write that some replicas have not acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Unconfirmed {
    round: Round,
    key: Text,
    object: Object,
    silent: NodeSet,
    /// The time on the steady clock at which fallbacks get the write.
    pub(super) due_us: u64,
}

impl Server {
    /// Pairs each silent replica with a fallback. A fallback can be silent too, so each `turn`
    /// takes the next ones.
    pub(super) fn stand_ins(&self, silent: NodeSet, turn: usize) -> Vec<(NodeId, NodeId)> {
        if self.settings.fallbacks == Fallbacks::Off {
            return Vec::new();
        }
        // A replica is silent: choose a fallback, a server that is not a replica, to get the
        // request in its place (Dynamo 4.6).
        let fallbacks = self.cluster.fallbacks();
        let first = turn.checked_rem(fallbacks.len() as usize).unwrap_or(0);
        // Rule: stand_in
        silent.iter().zip(fallbacks.iter().cycle().skip(first)).collect()
    }

    /// Keeps an answered write until the other replicas have acknowledged it, or its timeout ends.
    pub(super) fn await_confirmation(&mut self, job: usize) {
        let Job { round, ref key, ref object, holders, due_us, .. } = self.jobs[job];
        let silent = self.cluster.replicas.minus(holders);
        let has_hints = !holders.intersection(self.cluster.fallbacks()).is_empty();
        if !has_hints && !self.stand_ins(silent, 0).is_empty() {
            let write =
                Unconfirmed { round, key: key.clone(), object: object.clone(), silent, due_us };
            let place = self.unconfirmed.partition_point(|other| other.due_us <= due_us);
            self.unconfirmed.insert(place, write);
        }
    }

    /// Records an acknowledgement that arrives after the answer.
    pub(super) fn confirm(&mut self, from: NodeId, round: Round) {
        self.unconfirmed.retain_mut(|write| {
            if write.round == round {
                write.silent = write.silent.without(from);
            }
            !write.silent.is_empty()
        });
    }

    /// Sends overdue answered writes to fallbacks, once. Anti-entropy repairs what is lost then.
    pub(super) fn hint_unconfirmed(&mut self, now_us: u64, context: &mut Context<'_>) {
        while let Some(write) = self.unconfirmed.pop_front_if(|write| write.due_us <= now_us) {
            for (replica, fallback) in self.stand_ins(write.silent, 0) {
                let Unconfirmed { round, key, object, .. } = write.clone();
                context.trace(|| Event::FallbackAsked(replica, fallback));
                let store = Message::Store { round, key, object, hint_for: Some(replica) };
                self.send(fallback, store, context);
            }
        }
    }

    /// Keeps a write on disk for `replica`.
    pub(super) fn keep_hint(
        &mut self,
        replica: NodeId,
        key: Text,
        object: &Object,
        context: &mut Context<'_>,
    ) {
        if self.disk.hints.is_empty() {
            context.set_steady_timer(Timer::Handoff, self.cluster.timeout_us);
        }
        let place = (key, replica);
        let known = self.disk.hints.get(&place).cloned().unwrap_or_default();
        let hint = known.merged(object);
        context.trace(|| Event::HintKept(replica, hint.clone()));
        // The write is meant for a silent replica: keep it on disk as a hint, until that replica
        // has acknowledged it (Dynamo 4.6).
        if hint != known {
            // Rule: keep_hint
            self.disk.hints.insert(place, hint);
            self.persist(context);
        }
    }

    /// Offers each hint to its replica, and does so again after a timeout.
    pub(super) fn hand_off(&self, context: &mut Context<'_>) {
        for ((key, replica), hint) in self.disk.hints.iter() {
            context.send(*replica, Message::Handoff { key: key.clone(), object: hint.clone() });
        }
        if !self.disk.hints.is_empty() {
            context.set_steady_timer(Timer::Handoff, self.cluster.timeout_us);
        }
    }

    /// Drops a hint that its replica has acknowledged.
    pub(super) fn on_handed_off(
        &mut self,
        replica: NodeId,
        key: Text,
        acknowledged: &Object,
        context: &mut Context<'_>,
    ) {
        let place = (key, replica);
        // A hint that has changed in the meantime has not been handed off yet.
        if self.disk.hints.get(&place) != Some(acknowledged) {
            return;
        }
        self.disk.hints.remove(&place);
        self.persist(context);
        context.trace(|| Event::HintDropped(replica));
        if self.disk.hints.is_empty() {
            context.cancel_timer(Timer::Handoff);
        }
    }
}
