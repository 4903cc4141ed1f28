//! The lock lab's meter: wait times, waiters, grants and aborts.

use lockstep_framework::lab::metrics::{Ended, Meter, Metric, Record, Run};
use lockstep_framework::lab::{Event, EventKind, TraceEvent};

use super::metrics::got;
use crate::ext::*;
use crate::protocol::client::record::{HistoryEntry, Operation, Outcome};
use crate::protocol::client::{Client, ClientStatus};
use crate::protocol::command::{Cause, TableRequest};
use crate::protocol::note::TraceEvent as LockEvent;

static WAIT: Metric =
    Metric::duration("lock_wait", "Time from a client's wanting a lock to its having it.");
static FAILED_WAIT: Metric = Metric::duration(
    "lock_failed_wait",
    "Time from a client's wanting a lock to its refusal, timeout or abort.",
);
static WAITERS: Metric = Metric::level("lock_waiters", "Requests that wait for a lock.");
static GRANTS: Metric = Metric::rate("lock_grants", "Locks that were granted.");
static ABORTS: Metric = Metric::count("transaction_aborts", "Transactions that were aborted.").by(
    "cause",
    &[
        Cause::Deadlock.name(),
        Cause::Died.name(),
        Cause::Wounded.name(),
        Cause::NoWait.name(),
        Cause::WaitedTooLong.name(),
    ],
);

/// The meter of the lock manager.
#[derive(Debug, Default)]
pub(super) struct LockMeter {
    /// Tracks which completed operations of each client have been measured.
    done: Ended,
}

impl Meter for LockMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![&WAIT, &FAILED_WAIT, &WAITERS, &GRANTS, &ABORTS]
    }

    fn see(&mut self, event: &Event, record: &mut Record) {
        match &event.what {
            EventKind::Noted(TraceEvent::Own(own))
                if let Some(LockEvent::Granted { .. }) = own.get::<LockEvent>() =>
            {
                record.count(&GRANTS, 0)
            }
            EventKind::Noted(TraceEvent::Own(own))
                if let Some(LockEvent::Aborted { cause, .. }) = own.get::<LockEvent>() =>
            {
                record.count(&ABORTS, *cause as usize);
            }
            _ => {}
        }
    }

    fn look(&mut self, now_us: u64, run: &Run, record: &mut Record) {
        let clients = run.world.nodes().iter().filter_map(|node| node.process.lock_party());
        let clients = clients.filter_map(|party| party.client()).enumerate();
        for (nth, client) in clients {
            let done = self.done.of(nth, client.record(), |one| one.outcome != Outcome::Pending);
            for operated in done {
                if let Some(waited_us) = waited_us(operated) {
                    record.took(
                        if got(operated).is_some() { &WAIT } else { &FAILED_WAIT },
                        waited_us,
                    );
                }
            }
        }
        let tables = super::view::tables(&run.world);
        let queues = tables.iter().flat_map(|(_, table)| table.locks());
        let queued: u64 = queues.map(|(_, lock)| u64::from(lock.queue_length())).sum();
        // Without a majority, the tables do not know of every client that waits.
        let up = run.world.nodes().iter().filter(|node| node.up);
        let clients = up.filter_map(|node| node.process.lock_party()?.client());
        let unserved = clients.filter(|client| has_waited_long(client, now_us)).count();
        record.set(&WAITERS, 0, queued.max(unserved as u64));
    }
}

/// Tells whether a client has been asking or queueing for longer than its request timeout.
fn has_waited_long(client: &Client, now_us: u64) -> bool {
    let is_old = |it: &HistoryEntry| it.invoked_us + client.settings().request_timeout_us < now_us;
    matches!(client.doing(), ClientStatus::Asking | ClientStatus::Waiting)
        && client.record().last().is_some_and(is_old)
}

/// Returns the duration of an operation that asked for a lock, whatever its outcome.
fn waited_us(operated: &HistoryEntry) -> Option<u64> {
    let Operation::Call {
        ask: TableRequest::Acquire { .. } | TableRequest::Upgrade { .. }, ..
    } = operated.operation
    else {
        return None;
    };
    operated.took_us()
}
