//! The checks of termination in three-phase commit.
//!
//! A wrong suspicion excuses a split outcome, and most runs with faults have one. So these checks
//! also hold a leader to the states that were delivered to it, which needs no excuse.

use std::collections::BTreeMap;

use super::{Checks, Judge, Ledger};
use crate::labs::commit::Check;
use crate::labs::commit::protocol::participant::Lock;
use crate::labs::commit::protocol::{Body, Outcome, Standing};
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// The states that have reached a participant in doubt since it last asked.
#[derive(Clone, Debug, Default)]
pub(super) struct Heard(pub(super) BTreeMap<NodeId, Standing>);

impl Heard {
    /// Returns the peers whose state satisfies `test(is_precommitted, has_restarted)`.
    fn peers(&self, test: impl Fn(bool, bool) -> bool) -> NodeSet {
        let fits = |standing: &Standing| {
            matches!(*standing, Standing::Prepared { is_precommitted, has_restarted }
                if test(is_precommitted, has_restarted))
        };
        self.0.iter().filter(|(_, it)| fits(it)).map(|(peer, _)| *peer).collect()
    }
}

impl Checks {
    /// Tells whether a participant could move towards `outcome` unasked, given what it had heard.
    pub(super) fn may_lead(&self, node: NodeId, lock: Lock, outcome: Outcome) -> bool {
        let Ledger { heard, has_crashed, .. } = &self.ledgers[node.index()];
        // Running participants count. Restarted ones do so only after a total failure.
        let equals = heard.peers(|_, has_restarted| has_restarted == *has_crashed);
        let has_turn = equals.iter().all(|peer| peer > node)
            && (!has_crashed || equals.with(node) == lock.transaction.participants())
            && heard.0.get(&self.setup.coordinator) != Some(&Standing::Deciding);
        let precommitted = heard.peers(|is_precommitted, _| is_precommitted).intersection(equals);
        let must_commit = lock.is_precommitted || !precommitted.is_empty();
        has_turn && must_commit == (outcome == Outcome::Committed)
    }

    /// Tells whether a participant could commit or abort unasked in this step.
    pub(super) fn may_terminate(
        &self,
        node: NodeId,
        lock: Lock,
        outcome: Outcome,
        judge: &mut Judge<'_, '_>,
    ) -> bool {
        let is_commit = outcome == Outcome::Committed;
        // In truth, no running participant may be in the opposite state (BHG's rule NB).
        let is_opposed = |Ledger { lock: other, has_crashed, .. }: &Ledger| {
            let other = other.filter(|it| it.transaction == lock.transaction && !has_crashed);
            other.is_some_and(|it| it.is_precommitted != is_commit)
        };
        if self.ledgers.iter().any(is_opposed) {
            judge.blame_unless(judge.wrong_suspicion(), Check::VoteKept, NodeSet::of(node));
        }
        if !is_commit {
            return self.may_lead(node, lock, outcome);
        }
        // A peer that has just reported that it is merely prepared must be pre-committed first.
        let Ledger { heard, has_crashed, .. } = &self.ledgers[node.index()];
        let is_reply = self.delivery.is_some_and(|it| matches!(it.message.body, Body::Unsure(_)));
        let behind = heard.peers(|is_precommitted, has_restarted| {
            !is_precommitted && has_restarted == *has_crashed
        });
        lock.is_precommitted && (!is_reply || behind.is_empty())
    }
}
