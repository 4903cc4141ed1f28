//! The log lines of caches and their homes.

use crate::protocol::note::TraceEvent;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &TraceEvent) -> Option<&'static str> {
    Some(match note {
        TraceEvent::Moved { .. } => "{line} went from {from} to {to}",
        TraceEvent::DirectoryMoved { .. } => "directory entry of {line} went from {from} to {to}",
        TraceEvent::Unexpected { .. } => "dropped an unexpected message about {line}",
        TraceEvent::Began { .. } => "began {operation}",
        TraceEvent::Finished { .. } => "finished {operation}",
        TraceEvent::Replaced { .. } => "evicted {line} to make room",
        TraceEvent::LeaseOver { .. } => "lease from {home} ended",
        TraceEvent::GivenUp { .. } => "gave up on the silent cache {whom}",
        TraceEvent::PossiblyLost { .. } => "{whose}'s writes to {line} may be lost",
        TraceEvent::SessionBegan { .. } => "began session {session} with {with}",
        TraceEvent::HomeMoved { .. } => "moved the home of {line} from {from} to {to}",
        _ => return None,
    })
}

/// Tells whether a trace event only renews a session, or leaves a copy's state as it is.
pub(crate) fn is_routine(note: &TraceEvent) -> bool {
    match note {
        TraceEvent::Moved { from, to, .. } => from == to,
        TraceEvent::SessionBegan { .. } | TraceEvent::LeaseOver { lines: 0, .. } => true,
        _ => false,
    }
}
