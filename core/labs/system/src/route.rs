//! The route of an order: the node that served each stage, and the tries that failed.

use lockstep_kernel::process::NodeId;

use super::timing::Stage;

/// The most failed tries that a route keeps.
const MAX_FAILED: usize = 3;

/// The reason why a try failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setback {
    /// The node did not answer, or stopped before the order had passed it.
    NoAnswer,
    /// The leader aborted the attempt, for example to break a deadlock.
    Aborted,
    /// The shop lost its lock.
    LostLock,
    /// The worker did not acknowledge the message, so the queue delivered it again.
    NoAck,
}

/// A try that failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedTry {
    /// The stage.
    pub stage: Stage,
    /// The node that was tried.
    pub node: NodeId,
    /// The reason.
    pub why: Setback,
}

/// The way that an order has taken so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Route {
    /// Whether this is a script that only takes locks, and not an order.
    pub is_lock_only: bool,
    /// The shop's number for its latest lock request. That request's log entry has the same number.
    pub lock_request: Option<u64>,
    /// Whether the shop's own cache had the price.
    pub is_hit: bool,
    /// The number of times that a worker has received the order's message.
    pub deliveries: u32,
    /// The number of parcels that workers have handed to the post, shipped or not.
    pub handovers: u32,
    /// The latest tries that failed, oldest first.
    pub failed: Vec<FailedTry>,
    pub(super) nodes: [Option<NodeId>; Stage::ALL.len()],
    /// For each stage, whether its node has reacted.
    pub(super) answered: [bool; Stage::ALL.len()],
}

impl Route {
    /// Returns the node that served `stage`, or that it waits for. The sale has none, because it is
    /// always the store's, and neither has a hit.
    #[must_use]
    pub const fn node(&self, stage: Stage) -> Option<NodeId> {
        self.nodes[stage as usize]
    }

    /// Records that `stage` waits for `node` now.
    pub(super) fn ask(&mut self, stage: Stage, node: NodeId) {
        if self.node(stage) != Some(node) {
            if !std::mem::take(&mut self.answered[stage as usize]) {
                self.fail(stage, Setback::NoAnswer);
            }
            self.nodes[stage as usize] = Some(node);
        }
    }

    /// Records that `node` has served `stage`.
    pub(super) const fn serve(&mut self, stage: Stage, node: NodeId) {
        self.nodes[stage as usize] = Some(node);
        self.answered[stage as usize] = true;
    }

    /// Records a failed try at the present node of `stage`, if it has one.
    pub(super) fn fail(&mut self, stage: Stage, why: Setback) {
        let Some(node) = self.node(stage) else { return };
        self.failed.retain(|earlier| (earlier.stage, earlier.node) != (stage, node));
        if self.failed.len() == MAX_FAILED {
            self.failed.remove(0);
        }
        self.failed.push(FailedTry { stage, node, why });
    }
}
