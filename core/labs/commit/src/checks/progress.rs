//! The liveness checks.

use lockstep_framework::lab::declared::{Assumption, Observed};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::{COMMIT_DELAYS, Checks, Judge, Ledger};
use crate::Check;
use crate::protocol::{Answer, Node, Outcome, Transaction, TransactionId, Variant};

/// The message delays of one ballot of Paxos.
const BALLOT_DELAYS: u64 = 4;

/// Names the disks or the network, whichever delays a message more.
pub(super) const fn slower_part(world: &Observed<'_, Node>) -> Assumption {
    let is_disk_slower = world.max_write_us() > world.recent_delay_us();
    if is_disk_slower { Assumption::DisksSlow } else { Assumption::NetworkSlow }
}

impl Checks {
    /// Records that a transaction has met a reason to fail that is no fault.
    pub(super) fn allow_failure(&mut self, id: TransactionId) {
        self.undisturbed.entry(id).and_modify(|must_succeed| *must_succeed = false);
        self.paused.remove(&id);
    }

    /// Checks the answer to a transaction that nothing has hindered.
    pub(super) fn check_success(
        &mut self,
        transaction: Transaction,
        answer: Answer,
        judge: &mut Judge<'_, '_>,
    ) {
        let is_success =
            matches!(answer, Answer::Transfer(Outcome::Committed) | Answer::Balance(_));
        // A pause can explain an abort, but frequent ones must not hide a protocol that aborts.
        if self.paused.remove(&transaction.id) && !is_success {
            self.aborted_us = Some(judge.world.now_us());
        }
        if self.undisturbed.remove(&transaction.id) != Some(true) {
            return;
        }
        if is_success {
            judge.report.reach(Check::CommitsUnhindered);
        } else if judge.is_synchronous_now() {
            judge.blame(Check::CommitsUnhindered, transaction.participants());
        }
    }

    /// Checks that nothing is left open once the run has been free of faults for long enough.
    pub(super) fn check_progress(&mut self, judge: &mut Judge<'_, '_>) {
        if !judge.is_synchronous_now() {
            let must_succeed = std::mem::take(&mut self.undisturbed).into_iter().filter(|it| it.1);
            self.paused.extend(must_succeed.map(|(id, _)| id));
        }
        if !self.paused.is_empty() && !judge.is_only_paused() {
            self.paused.clear();
        }
        let world = judge.world;
        let is_in_doubt =
            |node: &NodeId| self.ledgers[node.index()].lock.is_some() && world.node(*node).up;
        let in_doubt: NodeSet = self.setup.participants.iter().filter(is_in_doubt).collect();
        if in_doubt.is_empty() && self.latest.is_some() {
            judge.report.reach(Check::Resolved);
        }
        let is_done = in_doubt.is_empty() && self.logged.is_empty() && self.undisturbed.is_empty();
        // The coordinator may wait twice. Each participant may then need an attempt of its own,
        // with backoff, and three-phase commit takes three steps.
        let attempts = u64::from(self.setup.participants.len()) + 3;
        let bound_us = 2 * self.setup.vote_timeout_us
            + attempts * self.setup.decision_timeout_us * 3 / 2
            + 2 * COMMIT_DELAYS * judge.hop_us();
        if is_done || !judge.report.is_due(bound_us) {
            return;
        }
        let up: NodeSet = world.nodes().filter(|node| node.up).map(|node| node.id).collect();
        for node in in_doubt.iter() {
            judge.blame_unless(self.blockage(node, up, judge), Check::Resolved, NodeSet::of(node));
        }
        // A commit record must go once every participant can acknowledge it.
        for record in self.logged.iter().filter_map(|id| self.records.get(id)) {
            let is_stuck = up.contains(self.setup.coordinator) && record.all_but(up).is_empty();
            judge.require(!is_stuck, Check::Resolved, self.setup.coordinator);
        }
        for record in self.undisturbed.keys().filter_map(|id| self.records.get(id)) {
            judge.blame(Check::CommitsUnhindered, NodeSet::of(record.transaction.payer));
        }
    }

    /// Returns the reason why the protocol cannot release a participant from doubt, if it has one.
    fn blockage(&self, node: NodeId, up: NodeSet, judge: &Judge<'_, '_>) -> Option<Assumption> {
        let transaction = self.ledgers[node.index()].lock?.transaction;
        let members = transaction.participants();
        let ledgers = || members.intersection(up).iter().map(|peer| &self.ledgers[peer.index()]);
        let is_slow = |delays: u64| self.setup.decision_timeout_us <= delays * judge.hop_us();
        let slow = slower_part(judge.world);
        let excuse = match self.setup.variant {
            Variant::TwoPhase => {
                (!up.contains(self.setup.coordinator)).then_some(Assumption::CoordinatorDown)
            }
            Variant::ThreePhase
                if members.minus(up).is_empty() || ledgers().any(|it| !it.has_crashed) =>
            {
                is_slow(2).then_some(slow)
            }
            Variant::Replicated
                if judge.is_majority(self.setup.acceptors.intersection(up).len() as usize) =>
            {
                // Proposers can preempt each other unless each can run a ballot in one timeout.
                is_slow(BALLOT_DELAYS * u64::from(members.len())).then_some(slow)
            }
            _ => Some(Assumption::TooManyFaults),
        };
        // A peer that is not in doubt knows the decision, or is free to abort. But if timeouts are
        // too short, it may have decided only just now, and its announcement needs time to arrive.
        let can_help = |peer: &Ledger| {
            let is_recent = judge.world.now_us() <= peer.released_us + judge.hop_us();
            peer.lock.is_none_or(|lock| lock.transaction != transaction)
                && !(is_recent && excuse == Some(slow))
        };
        let asks_peers = self.setup.variant == Variant::ThreePhase
            || judge.world.node(node).process().setup.is_cooperative;
        excuse.filter(|_| !(asks_peers && ledgers().any(can_help)))
    }
}
