//! The checks of the parts that join two layers: the till, and the store's handling of reports.
//!
//! No layer's own checks detect failures of these parts. To the lock manager, a stuck errand is
//! just long work. To the queue, a broker that is never added back was removed by an operator.

use lockstep_framework::check::Now;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_locks::protocol::client::transaction::Phase;
use lockstep_locks::protocol::script::{ShopCall, Step};

use super::{ShopCheck, ShopMonitor};
use crate::protocol::report::Report;
use crate::protocol::till::Neighbours;

/// The reasons for which brokers may be outside the ring.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Removals {
    /// The brokers that were outside at the start, or that an operator has removed.
    by_hand: NodeSet,
    /// The highest term of an accepted report.
    term: u64,
    /// The brokers that this step's report lists as failed.
    reported: Option<NodeSet>,
}

impl ShopMonitor {
    /// Checks that a shop whose script waits for an errand has a request pending for it.
    pub fn observe_errand(&mut self, shop: NodeId, neighbours: Neighbours<'_>, now: Now) {
        let Neighbours { client, processor, producer } = neighbours;
        let working = client.current().filter(|current| *current.phase() == Phase::Working);
        let is_stuck = match working.and_then(|current| current.step()) {
            Some(Step::Ask(ShopCall::Price(_))) => !processor.is_busy(),
            Some(Step::Ask(ShopCall::Send)) => producer.pending().is_none(),
            _ => false,
        };
        if is_stuck {
            self.fail(ShopCheck::ErrandUnderWay, vec![shop], now);
        }
    }

    /// Records that an operator is about to remove `broker` from the ring.
    pub fn before_removal(&mut self, broker: NodeId) {
        self.removals.by_hand = self.removals.by_hand.with(broker);
    }

    /// Records a report that the store is about to handle while the ring follows reports.
    pub fn before_report(&mut self, report: Report) {
        if report.term >= self.removals.term {
            (self.removals.term, self.removals.reported) = (report.term, Some(report.failed));
        }
    }

    /// Checks that after a report the keeper excludes no broker that the report trusts.
    pub fn observe_ring(&mut self, store: NodeId, excluded: NodeSet, now: Now) {
        // A broker that has rejoined the ring no longer counts as removed by an operator.
        self.removals.by_hand = self.removals.by_hand.intersection(excluded);
        let Some(failed) = self.removals.reported.take() else { return };
        let forgotten = excluded.minus(failed).minus(self.removals.by_hand);
        if !forgotten.is_empty() {
            self.fail(ShopCheck::RingRestored, forgotten.with(store).iter().collect(), now);
        }
    }
}
