//! The checks of a participant's memory and disk.

use lockstep_framework::lab::declared::ObservedNode;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::{Checks, Judge, Ledger, Recent, Record};
use crate::Check;
use crate::protocol::participant::{Account, Lock};
use crate::protocol::{Body, Disk, Node, Outcome, TransactionId, Variant};

impl Checks {
    /// Checks how the lock in a participant's memory has changed.
    pub(super) fn observe_memory(
        &mut self,
        node: &ObservedNode<'_, Node>,
        memory: &Account,
        judge: &mut Judge<'_, '_>,
    ) {
        let ledger = &mut self.ledgers[node.id.index()];
        let before = std::mem::replace(&mut ledger.lock, memory.lock);
        ledger.balance = memory.balance;
        if !node.up {
            // A crash loses unsynced changes, but the lock on disk must come back.
            ledger.has_crashed = true;
            return judge.require(memory.lock == ledger.disk_lock, Check::VoteKept, node.id);
        }
        if let Some(Lock { transaction, .. }) = memory.lock
            && before.is_none_or(|lock| lock.transaction != transaction)
            && let Some(record) = self.records.get_mut(&transaction.id)
        {
            (ledger.in_doubt_since_us, ledger.has_crashed) = (judge.world.now_us(), false);
            ledger.refused = Recent::default();
            record.locked = record.locked.with(node.id);
            if node.id == transaction.payer {
                self.latest = Some(transaction.id);
            }
        }
        let Some(before) = before else { return };
        let id = before.transaction.id;
        if memory.lock_of(id).is_none() {
            ledger.released_us = judge.world.now_us();
        }
        let is_kept = match (memory.lock_of(id), memory.outcome(id)) {
            (Some(lock), None) if lock == before => true,
            (Some(Lock { is_precommitted: true, .. }), None) => {
                self.has_arrived(id, Body::PreCommit)
                    || self.may_lead(node.id, before, Outcome::Committed)
            }
            (None, Some(outcome)) => self.may_finish(node.id, before, outcome, judge),
            _ => false,
        };
        judge.require(is_kept, Check::VoteKept, node.id);
    }

    /// Tells whether a participant in doubt had a reason to commit or abort in this step.
    fn may_finish(
        &self,
        node: NodeId,
        lock: Lock,
        outcome: Outcome,
        judge: &mut Judge<'_, '_>,
    ) -> bool {
        let id = lock.transaction.id;
        self.has_arrived(id, Body::Decision(outcome))
            || match self.setup.variant {
                Variant::TwoPhase => false,
                Variant::ThreePhase => self.may_terminate(node, lock, outcome, judge),
                Variant::Replicated => {
                    self.records.get(&id).is_some_and(|record| record.decision == Some(outcome))
                }
            }
    }

    /// Tells whether the current step has delivered this message.
    fn has_arrived(&self, id: TransactionId, body: Body) -> bool {
        self.delivery.is_some_and(|it| (it.message.transaction.id, it.message.body) == (id, body))
    }

    /// Records what has reached a participant's disk, and checks its balance.
    pub(super) fn observe_disk(
        &mut self,
        node: &ObservedNode<'_, Node>,
        memory: &Account,
        judge: &mut Judge<'_, '_>,
    ) {
        let (id, ledger) = (node.id, &mut self.ledgers[node.id.index()]);
        let before = ledger.disk_lock.take();
        let Some(Disk::Participant(disk)) = node.disk() else {
            return judge.blame(Check::MoneyConserved, NodeSet::of(id));
        };
        ledger.disk_lock = disk.lock;
        if let Some(Lock { transaction, .. }) = before {
            let is_known = disk.lock_of(transaction.id).is_some()
                || disk.outcomes.contains_key(&transaction.id);
            judge.require(is_known, Check::VoteKept, id);
        }
        let mut watched = std::mem::take(&mut ledger.watched);
        for transaction in &watched {
            if let Some(record) = self.records.get_mut(transaction) {
                record_disk(record, ledger, id, disk, judge);
            }
        }
        watched.retain(|it| {
            memory.lock_of(*it).is_some()
                || disk.lock_of(*it).is_some()
                || memory.outcome(*it) != disk.outcome(*it)
        });
        ledger.watched = watched;
        // A forgotten outcome could be decided again.
        judge.require(disk.outcomes.len() == ledger.outcomes, Check::SameOutcome, id);
        judge.require(disk.balance.cast_signed() == ledger.due_balance, Check::MoneyConserved, id);
    }
}

/// Records the state of one transaction on the disk of participant `node`.
fn record_disk(
    record: &mut Record,
    ledger: &mut Ledger,
    node: NodeId,
    disk: &Account,
    judge: &mut Judge<'_, '_>,
) {
    let transaction = record.transaction;
    if let Some(lock) = disk.lock_of(transaction.id) {
        record.prepared = record.prepared.with(node);
        if lock.is_precommitted {
            record.precommitted = record.precommitted.with(node);
        }
    }
    let outcome = disk.outcome(transaction.id);
    let Some(outcome) = outcome.filter(|it| !record.ended(*it).contains(node)) else { return };
    // One sync can cover both the vote and the outcome.
    record.prepared = record.prepared.union(record.locked.intersection(NodeSet::of(node)));
    ledger.outcomes += 1;
    match outcome {
        Outcome::Committed => {
            record.committed = record.committed.with(node);
            ledger.due_balance += transaction.change(node);
        }
        Outcome::Aborted => record.aborted = record.aborted.with(node),
    }
    judge.check_outcome(record);
}
