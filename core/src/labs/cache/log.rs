//! The log lines of caches and their homes.

use crate::labs::cache::protocol::note::Note;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &Note) -> Option<&'static str> {
    Some(match note {
        Note::Moved { .. } => "{line} went from {from} to {to}",
        Note::DirectoryMoved { .. } => "directory entry of {line} went from {from} to {to}",
        Note::Unexpected { .. } => "dropped an unexpected message about {line}",
        Note::Began { .. } => "began {operation}",
        Note::Finished { .. } => "finished {operation}",
        Note::Replaced { .. } => "evicted {line} to make room",
        Note::LeaseOver { .. } => "lease from {home} ended",
        Note::GivenUp { .. } => "gave up on the silent cache {whom}",
        Note::PossiblyLost { .. } => "{whose}'s writes to {line} may be lost",
        Note::SessionBegan { .. } => "began session {session} with {with}",
        Note::HomeMoved { .. } => "moved the home of {line} from {from} to {to}",
        _ => return None,
    })
}

/// Tells whether a trace event only renews a session, or leaves a copy's state as it is.
pub(crate) fn is_routine(note: &Note) -> bool {
    match note {
        Note::Moved { from, to, .. } => from == to,
        Note::SessionBegan { .. } | Note::LeaseOver { lines: 0, .. } => true,
        _ => false,
    }
}
