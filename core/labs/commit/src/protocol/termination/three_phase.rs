//! The termination protocol of three-phase commit (Skeen, 1981; BHG).
//!
//! Nobody commits while a running participant is merely prepared. So if all running participants
//! are merely prepared, they can abort. This takes silence for a crash: after a partition, each
//! side decides alone, and the two may differ (3.3).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::{Step, peers};
use crate::protocol::participant::Participant;
use crate::protocol::{
    Body, Context, Event, Message, NodeConfig, Outcome, Standing, Timer, Transaction,
};

impl Participant {
    /// Ends the current step, because its time is up. Silent nodes are taken for crashed.
    pub(super) fn end_step(
        &mut self,
        transaction: Transaction,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        if let Step::PreCommitting(_) = self.doubt.step {
            return self.terminate(transaction, Outcome::Committed, context);
        }
        if self.doubt.step == Step::Asking && self.try_lead(transaction, setup, context) {
            return;
        }
        // Collect the states of the others. One that has decided answers with its decision.
        self.doubt.enter(Step::Asking);
        self.doubt.unsure.clear();
        let others = peers(transaction, context).with(setup.coordinator);
        transaction.broadcast(others, Body::Inquire, context);
    }

    pub(super) fn receive_from_peer(
        &mut self,
        from: NodeId,
        Message { transaction, body }: Message,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        match (body, self.doubt.step) {
            (Body::Unsure(_), Step::Asking) => {
                self.doubt.replies.add(from, context);
                if self.doubt.replies.cover(peers(transaction, context).with(setup.coordinator)) {
                    self.try_lead(transaction, setup, context);
                }
            }
            // No running participant is merely prepared any more: commit.
            (Body::PreCommitted, Step::PreCommitting(awaited)) => {
                self.doubt.replies.add(from, context);
                if self.doubt.replies.cover(awaited) {
                    self.terminate(transaction, Outcome::Committed, context);
                }
            }
            _ => {}
        }
    }

    /// Acts on the collected states if it is this participant's turn. Tells whether it was.
    fn try_lead(
        &mut self,
        transaction: Transaction,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) -> bool {
        let (me, doubt) = (context.node(), &self.doubt);
        // The coordinator is alive and at work: leave the decision to it.
        if doubt.unsure.get(&setup.coordinator) == Some(&Standing::Deciding) {
            return false;
        }
        let is_precommitted = self.account.lock.is_some_and(|lock| lock.is_precommitted);
        let own = Standing::Prepared { is_precommitted, has_restarted: doubt.has_restarted };
        let [mut running, mut restarted, mut precommitted] = [NodeSet::EMPTY; 3];
        for (node, standing) in doubt.unsure.iter().chain([(&me, &own)]) {
            let Standing::Prepared { is_precommitted, has_restarted } = *standing else { continue };
            let group = if has_restarted { &mut restarted } else { &mut running };
            *group = group.with(*node);
            if is_precommitted {
                precommitted = precommitted.with(*node);
            }
        }
        // A restarted participant may have missed a decision, so it does not count. But if all
        // have restarted and none has decided, there is no decision to miss (total failure).
        let deciders = if restarted == transaction.participants() { restarted } else { running };
        // The lowest of them leads.
        if deciders.iter().next() != Some(me) {
            return false;
        }
        // Decide without the coordinator. If no running participant is pre-committed, nobody can
        // have committed: abort. Otherwise pre-commit them all, and commit (Skeen, 1981).
        if deciders.intersection(precommitted).is_empty() {
            // Rule: terminate
            self.terminate(transaction, Outcome::Aborted, context);
        } else if deciders == NodeSet::of(me) {
            self.terminate(transaction, Outcome::Committed, context);
        } else {
            // One is pre-committed, so all have voted yes. Pre-commit the others first, so that
            // the next leader decides alike if this one crashes.
            self.precommit(context);
            self.doubt.enter(Step::PreCommitting(deciders.without(me)));
            transaction.broadcast(deciders.without(me), Body::PreCommit, context);
            context.set_timer(Timer::Decision, setup.decision_timeout_us);
        }
        true
    }

    fn terminate(&mut self, transaction: Transaction, outcome: Outcome, context: &mut Context<'_>) {
        self.doubt.replies.explain(transaction.id, Event::Terminated(outcome), context);
        self.announce(transaction, outcome, context);
    }
}
