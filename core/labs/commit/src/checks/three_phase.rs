//! The checks of termination in three-phase commit.
//!
//! A wrong suspicion excuses a split outcome, and most runs with faults have one. So these checks
//! also hold a leader to the states that were delivered to it, which needs no excuse.

use std::collections::BTreeMap;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::{Checks, Judge, Ledger};
use crate::Check;
use crate::protocol::participant::Lock;
use crate::protocol::termination::{Doubt, Step};
use crate::protocol::{Body, Outcome, Standing};

/// The states that have reached a participant in doubt since it last asked.
#[derive(Clone, Debug, Default)]
pub(super) struct Heard {
    states: BTreeMap<NodeId, Standing>,
    /// Whether the participant has acted on them, so that later ones do not count.
    is_closed: bool,
}

impl Heard {
    /// Records a message about the transaction that holds the lock.
    pub(super) fn hear(&mut self, from: NodeId, body: Body) {
        if let Body::Unsure(state) = body
            && !self.is_closed
        {
            self.states.insert(from, state);
        } else if body == Body::PreCommitted
            && let Some(Standing::Prepared { is_precommitted, .. }) = self.states.get_mut(&from)
        {
            *is_precommitted = true;
        }
    }

    /// Follows the participant's rounds of questions. It starts one by dropping the old answers.
    pub(super) fn follow(&mut self, doubt: &Doubt) {
        self.is_closed = matches!(doubt.step, Step::PreCommitting(_));
        if doubt.unsure.is_empty() {
            self.states.clear();
        }
    }

    /// Returns the peers whose state satisfies `test(is_precommitted, has_restarted)`.
    fn peers(&self, test: impl Fn(bool, bool) -> bool) -> NodeSet {
        let fits = |standing: &Standing| {
            matches!(*standing, Standing::Prepared { is_precommitted, has_restarted }
                if test(is_precommitted, has_restarted))
        };
        self.states.iter().filter(|(_, it)| fits(it)).map(|(peer, _)| *peer).collect()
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
            && heard.states.get(&self.setup.coordinator) != Some(&Standing::Deciding);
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
        // Before a commit, each peer must be pre-committed, or fail to answer in time.
        let Ledger { heard, has_crashed, .. } = &self.ledgers[node.index()];
        let is_timeout = heard.is_closed && self.delivery.is_none();
        let behind = heard.peers(|is_precommitted, has_restarted| {
            !is_precommitted && has_restarted == *has_crashed
        });
        let is_ready = lock.is_precommitted && (is_timeout || behind.is_empty());
        self.may_lead(node, lock, outcome) && (!is_commit || is_ready)
    }
}
