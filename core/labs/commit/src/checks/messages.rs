//! The checks of delivered messages: each must be backed by what its sender had on disk.

use lockstep_kernel::process::NodeId;

use super::{Checks, Delivery, Judge, Record};
use crate::protocol::{Answer, Body, Disk, Message, Outcome, Standing, Transaction, Variant};
use crate::{Bug, Check};

impl Checks {
    /// Records and checks a delivery. The ledgers still show the state before it.
    pub(super) fn observe_delivery(&mut self, delivery: Delivery, judge: &mut Judge<'_, '_>) {
        let Delivery { from, to, message: Message { transaction, body } } = delivery;
        let id = transaction.id;
        if self.records.get(&id).is_none_or(|record| record.transaction != transaction) {
            self.begin(transaction, judge);
        }
        if let Some(ledger) = self.ledgers.get_mut(to.index()) {
            if !ledger.watched.contains(&id) {
                ledger.watched.push(id);
            }
            if ledger.lock.is_some_and(|lock| lock.transaction.id == id) {
                ledger.heard.hear(from, body);
            }
            if matches!(body, Body::Begin | Body::Prepare) {
                self.meet_account(transaction, to, judge);
            }
        } else if to == self.setup.coordinator {
            // The coordinator may turn away a transaction that a later one has overtaken.
            if self.highest.get(&transaction.client).is_none_or(|highest| *highest <= id) {
                self.highest.insert(transaction.client, id);
            } else if body == Body::Prepared && from == transaction.payer {
                self.allow_failure(id);
            }
        } else if self.setup.acceptors.contains(to) && !self.voting.contains(&(to, id)) {
            self.voting.push((to, id));
        }
        let Some(record) = self.records.get_mut(&id) else { return };
        judge.check_claim(record, from, body);
        judge.check_ballot(record, delivery);
        if let Body::Answer(answer) = body
            && record.told.is_none()
        {
            record.told = Some(answer);
            self.answered.push(id);
            self.check_success(transaction, answer, judge);
        }
    }

    /// Starts the record of a transaction.
    fn begin(&mut self, transaction: Transaction, judge: &mut Judge<'_, '_>) {
        let is_new = self.records.insert(transaction.id, Record::new(transaction)).is_none();
        judge.require(is_new, Check::ToldTruth, transaction.client);
        let sum: i64 = transaction.participants().iter().map(|it| transaction.change(it)).sum();
        judge.require(sum == 0, Check::MoneyConserved, transaction.payer);
        self.begun_us = judge.world.now_us();
        let are_up = judge.world.nodes().all(|node| node.up);
        if judge.is_synchronous_now() && are_up {
            self.undisturbed.insert(transaction.id, true);
            self.disturbed_us = None;
        } else {
            self.disturbed_us.get_or_insert(self.begun_us);
            self.paused.extend((judge.is_only_paused() && are_up).then_some(transaction.id));
        }
    }

    /// Records the lock and the balance that a transaction finds at a participant.
    fn meet_account(&mut self, transaction: Transaction, node: NodeId, judge: &Judge<'_, '_>) {
        let (id, ledger) = (transaction.id, &self.ledgers[node.index()]);
        let holder = ledger.lock.map(|lock| lock.transaction.id).filter(|holder| *holder != id);
        let is_covered = ledger.balance.checked_add_signed(transaction.change(node)).is_some();
        if holder.is_some() || !is_covered {
            self.allow_failure(id);
        }
        let ledger = &mut self.ledgers[node.index()];
        // The balance is stale if a client knows that the lock's holder has committed.
        let told = holder.and_then(|holder| self.records.get(&holder)?.told);
        let is_stale = told == Some(Answer::Transfer(Outcome::Committed));
        let Some(record) = self.records.get_mut(&id) else { return };
        if transaction.is_read() && !is_stale {
            record.readable.push(ledger.balance);
        }
        let is_repeated = record.committed.union(record.aborted).contains(node)
            || ledger.refused.last.contains(&id);
        // Only queries and the picture use these counts, so they may know about a planted bug.
        let bugs = judge.world.node(node).process().setup.bugs;
        let passes = transaction.is_read() && bugs.has(Bug::ReadPassesLock);
        if holder.is_some() && !is_repeated && !passes {
            ledger.refused.push(id);
            self.refusals += 1;
        }
    }
}

impl Judge<'_, '_> {
    /// Checks that what a message says about its transaction is true.
    fn check_claim(&mut self, record: &mut Record, from: NodeId, body: Body) {
        let has_ended = record.committed.union(record.aborted).contains(from);
        let (holds, check) = match body {
            Body::Prepared => (record.prepared.contains(from), Check::AllPrepared),
            Body::PreCommit => {
                return self.blame(Check::AllPrepared, record.all_but(record.prepared));
            }
            Body::PreCommitted | Body::Unsure(Standing::Prepared { is_precommitted: true, .. }) => {
                (record.precommitted.contains(from) || has_ended, Check::VoteKept)
            }
            Body::Refused => (record.aborted.contains(from), Check::DecisionDurable),
            Body::Ack => (record.committed.contains(from), Check::DecisionDurable),
            Body::Decision(outcome) if from == self.setup.coordinator => {
                (self.is_backed(record, outcome), Check::DecisionDurable)
            }
            Body::Decision(outcome) => {
                (record.ended(outcome).contains(from), Check::DecisionDurable)
            }
            Body::Answer(Answer::Transfer(outcome)) => {
                (record.ended(outcome).contains(from), Check::ToldTruth)
            }
            Body::Answer(Answer::Balance(balance)) => {
                (record.readable.contains(&balance), Check::ToldTruth)
            }
            _ => return,
        };
        self.require(holds, check, from);
    }

    /// Tells whether a decision that the coordinator has announced would survive its crash.
    fn is_backed(&mut self, record: &mut Record, outcome: Outcome) -> bool {
        if outcome == Outcome::Committed {
            self.blame(Check::AllPrepared, record.all_but(record.prepared));
        }
        // Without the acceptors, only a no vote justifies an abort.
        if self.setup.variant == Variant::Replicated {
            return record.decision == Some(outcome)
                || outcome == Outcome::Aborted && !record.aborted.is_empty();
        }
        // A late question may get a presumed abort when all have committed. Nobody obeys it.
        if outcome == Outcome::Aborted && !record.all_but(record.committed).is_empty() {
            self.decide(record, outcome);
        }
        let is_final = match outcome {
            Outcome::Committed => record.decision == Some(outcome),
            // A pre-committed participant may commit without the coordinator.
            Outcome::Aborted => record.precommitted.is_empty(),
        };
        let disk = self.world.node(self.setup.coordinator).disk();
        is_final
            && matches!(disk, Some(Disk::Coordinator(log)) if log.is_closed(&record.transaction))
    }
}
