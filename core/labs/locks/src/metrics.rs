//! Performance metrics of the lock manager.
//!
//! A client's record says when it requested a lock and when it got it. The wait is the difference,
//! in true time. So a free lock costs one Raft commit: the request to the leader, replication to a
//! majority, and the reply.

use lockstep_framework::lab::Names;
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::times::Times;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::world::World;
use serde::Serialize;

use super::view::{lockers, tables};
use crate::checks::LockMonitor;
use crate::protocol::client::record::{HistoryEntry, Operation, Outcome};
use crate::protocol::command::{Answer, Cause, TableRequest};
use crate::protocol::journal::Change;

/// The number of recent operations per client, and of recent journal lines, that are counted. The
/// limit keeps the metrics current and their cost bounded.
const LATEST: usize = 2_000;

/// Performance metrics of the lock manager.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Metrics {
    /// The time from request to grant, for locks that were free.
    pub free: Times,
    /// The time from request to grant, for requests that had to queue.
    pub contended: Times,
    /// The number of requests that are waiting now.
    pub waiting: u64,
    /// The length of the longest queue now.
    pub longest_queue: u64,
    /// The number of grants.
    pub grants: u64,
    /// The number of aborted attempts by cause, in the order of [`Cause::ALL`].
    pub aborts: [u64; Cause::ALL.len()],
    /// The number of sessions that ended because their leases expired.
    pub expired: u64,
    /// The number of times that one waiter overtook another to avoid an abort.
    pub overtakes: u64,
    /// The true time from the wait that closed a cycle until the cycle was broken.
    pub detection: Times,
}

/// Returns how long a granted lock request took, and whether it had to queue. Returns `None` for
/// any other operation.
pub(super) fn got(operated: &HistoryEntry) -> Option<(u64, bool)> {
    let Operation::Call {
        ask: TableRequest::Acquire { .. } | TableRequest::Upgrade { .. }, ..
    } = operated.operation
    else {
        return None;
    };
    let Outcome::Answered(Answer::Granted { .. }) = operated.outcome else { return None };
    Some((operated.took_us()?, operated.queued_us.is_some()))
}

/// Computes the metrics of the run so far.
pub(super) fn metrics(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    monitor: &LockMonitor,
) -> Metrics {
    let mut times: [Vec<u64>; 2] = Default::default();
    for (_, _, _, client) in lockers(world, names) {
        for (took_us, waited) in client.record().newest_first().take(LATEST).filter_map(got) {
            times[usize::from(waited)].push(took_us);
        }
    }
    let [free, contended] = times.map(Times::of);
    let detection = detection(monitor);
    let mut metrics = Metrics { free, contended, detection, ..Metrics::default() };
    for (_, table) in tables(world) {
        let queues = table.locks().map(|(_, lock)| u64::from(lock.queue_length()));
        for length in queues {
            metrics.waiting += length;
            metrics.longest_queue = metrics.longest_queue.max(length);
        }
        for line in table.journal().newest_first().take(LATEST) {
            match line.what {
                Change::Granted { .. } => metrics.grants += 1,
                Change::Aborted { cause, .. } => metrics.aborts[cause as usize] += 1,
                Change::Expired { .. } => metrics.expired += 1,
                Change::Overtook { .. } => metrics.overtakes += 1,
                _ => {}
            }
        }
    }
    metrics
}

/// Returns the times that it took to break recent deadlocks.
fn detection(monitor: &LockMonitor) -> Times {
    let tables = monitor.broken().flat_map(|broken| {
        let latest = broken.len().saturating_sub(LATEST)..broken.len();
        latest.filter_map(|place| broken.get(place))
    });
    Times::of(tables.map(|broken| broken.broken_us - broken.closed_us).collect())
}
