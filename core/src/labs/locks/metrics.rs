//! How well the lock manager does: the figures that people ask for.
//!
//! A client's record says when it asked for a lock and when it had it; the time between is what it
//! waited, on the true clock. So a free lock costs what Raft costs: the way to the leader, a
//! majority, and the way back.

use serde::Serialize;

use super::view::{lockers, tables};
use crate::lab::Names;
use crate::lab::machine::Machine;
use crate::lab::times::Times;
use crate::labs::locks::checks::LockMonitor;
use crate::labs::locks::protocol::client::record::{Operated, Operation, Outcome};
use crate::labs::locks::protocol::command::{Answer, Ask, Cause};
use crate::labs::locks::protocol::journal::What;
use crate::raft::Participant;
use crate::sim::world::World;

/// How many of the latest operations of a client, and lines of a journal, are counted: a figure of
/// what goes on now, at a cost that does not grow.
const LATEST: usize = 2_000;

/// How well it goes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Metrics {
    /// From asking for a lock to having it, where it was free.
    pub free: Times,
    /// The same where somebody was in the way.
    pub contended: Times,
    /// How many wait now.
    pub waiting: u64,
    /// The longest queue now.
    pub longest_queue: u64,
    /// How many grants there were.
    pub grants: u64,
    /// How many attempts were aborted, by cause, in the order of [`Cause::ALL`].
    pub aborts: [u64; Cause::ALL.len()],
    /// How many sessions ended because their leases were over.
    pub expired: u64,
    /// How often somebody overtook somebody, so that nobody had to be aborted.
    pub overtakes: u64,
    /// From the wait that closed a cycle to what broke it, on the true clock.
    pub detection: Times,
}

/// How long an operation took that was a lock that was got, and whether somebody was in the way.
pub(super) fn got(operated: &Operated) -> Option<(u64, bool)> {
    let Operation::Call { ask: Ask::Acquire { .. } | Ask::Upgrade { .. }, .. } = operated.operation
    else {
        return None;
    };
    let Outcome::Answered(Answer::Granted { .. }) = operated.outcome else { return None };
    let took_us = operated.completed_us? - operated.invoked_us;
    Some((took_us, operated.queued_us.is_some()))
}

/// The figures of a run up to now.
pub(super) fn metrics(
    world: &World<Participant<Machine>>,
    names: Names,
    monitor: &LockMonitor,
) -> Metrics {
    let mut times: [Vec<u64>; 2] = Default::default();
    for (_, _, _, client) in lockers(world, names) {
        let record = client.record();
        for place in record.len().saturating_sub(LATEST)..record.len() {
            if let Some((took_us, waited)) = record.get(place).and_then(got) {
                times[usize::from(waited)].push(took_us);
            }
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
        let journal = table.journal();
        for line in journal.len().saturating_sub(LATEST)..journal.len() {
            let Some(line) = journal.get(line) else { continue };
            match line.what {
                What::Granted { .. } => metrics.grants += 1,
                What::Aborted { cause, .. } => metrics.aborts[cause as usize] += 1,
                What::Expired { .. } => metrics.expired += 1,
                What::Overtook { .. } => metrics.overtakes += 1,
                _ => {}
            }
        }
    }
    metrics
}

/// How long it took until deadlocks were broken.
fn detection(monitor: &LockMonitor) -> Times {
    let tables = monitor.broken().flat_map(|broken| {
        let latest = broken.len().saturating_sub(LATEST)..broken.len();
        latest.filter_map(|place| broken.get(place))
    });
    Times::of(tables.map(|broken| broken.broken_us - broken.closed_us).collect())
}
