//! The log lines of the lock manager.

use crate::protocol::note::TraceEvent;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &TraceEvent) -> Option<&'static str> {
    Some(match note {
        TraceEvent::Granted { .. } => "granted {resource} to {client}",
        TraceEvent::Queued { .. } => "{client} waits for {resource}",
        TraceEvent::Released { .. } => "released {client}'s lock on {resource}",
        TraceEvent::Downgraded { .. } => "downgraded {client}'s lock on {resource}",
        TraceEvent::Refused { .. } => "refused {client}'s request",
        TraceEvent::TimedOut { .. } => "{client}'s wait timed out",
        TraceEvent::Aborted { .. } => "aborted {client}'s transaction",
        TraceEvent::Expired { .. } => "{client}'s lease expired",
        TraceEvent::DeadlockFound { .. } | TraceEvent::CycleGathered { .. } => {
            "found a deadlock of {length} clients"
        }
        TraceEvent::Overtook { .. } => "moved {client} ahead of {before}",
        TraceEvent::Void { .. } => "skipped an outdated command about {client}",
        TraceEvent::Began { .. } => "began transaction {transaction}",
        TraceEvent::Ended { .. } => "finished transaction {transaction}",
        TraceEvent::GaveUp { .. } => "gave up transaction {transaction}",
        TraceEvent::Holds { .. } => "got the lock on {resource}",
        TraceEvent::Wrote { .. } => "{client} wrote {resource}",
        TraceEvent::Read { .. } => "{client} read {resource}",
        TraceEvent::Stale { .. } => "refused {client}'s stale token {token}",
        TraceEvent::Unheard { .. } => "refused {client}'s unknown token {token}",
        TraceEvent::SharedOnly { .. } => "refused {client}'s write under a shared lock",
        TraceEvent::UnknownResource { .. } => "refused {client}'s access to {resource}",
        _ => return None,
    })
}
