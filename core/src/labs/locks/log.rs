//! The log lines of the lock manager.

use crate::labs::locks::protocol::note::Note;

/// Returns the words of a trace event's line, with the names of its fields in braces.
pub(crate) const fn phrase(note: &Note) -> Option<&'static str> {
    Some(match note {
        Note::Granted { .. } => "granted {resource} to {client}",
        Note::Queued { .. } => "{client} waits for {resource}",
        Note::Released { .. } => "released {client}'s lock on {resource}",
        Note::Downgraded { .. } => "downgraded {client}'s lock on {resource}",
        Note::Refused { .. } => "refused {client}'s request",
        Note::TimedOut { .. } => "{client}'s wait timed out",
        Note::Aborted { .. } => "aborted {client}'s transaction",
        Note::Expired { .. } => "{client}'s lease expired",
        Note::DeadlockFound { .. } | Note::CycleGathered { .. } => {
            "found a deadlock of {length} clients"
        }
        Note::Overtook { .. } => "moved {client} ahead of {before}",
        Note::Void { .. } => "skipped an outdated command about {client}",
        Note::Began { .. } => "began transaction {transaction}",
        Note::Ended { .. } => "finished transaction {transaction}",
        Note::GaveUp { .. } => "gave up transaction {transaction}",
        Note::Holds { .. } => "got the lock on {resource}",
        Note::Wrote { .. } => "{client} wrote {resource}",
        Note::Read { .. } => "{client} read {resource}",
        Note::Stale { .. } => "refused {client}'s stale token {token}",
        Note::Unheard { .. } => "refused {client}'s unknown token {token}",
        Note::SharedOnly { .. } => "refused {client}'s write under a shared lock",
        Note::UnknownResource { .. } => "refused {client}'s access to {resource}",
        _ => return None,
    })
}
