//! The lock manager's main rules, and the trace events in which they fire.

use super::protocol::command::Cause;
use super::protocol::note::Note;
use crate::lab::declared::{Rule as Row, declare};

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// The table grants a lock, with a new fencing token.
        GrantLock = Row::new("grant_lock", "locking", "grant", ""),
        /// A request that conflicts with a holder or a waiter waits.
        QueueRequest = Row::new("queue_request", "locking", "grant_or_queue", ""),
        /// A released lock is offered to its waiters.
        ReleaseLock = Row::new("release_lock", "locking", "release_lock", ""),
        /// The leader finds a cycle of waits, and proposes to break it.
        FindDeadlock = Row::new("find_deadlock", "leader_task", "resolve_deadlocks", ""),
        /// The victim of a deadlock that still exists is aborted.
        AbortVictim = Row::new("abort_victim", "step", "break_cycle", ""),
        /// A session that was not renewed loses its locks.
        ExpireSession = Row::new("expire_session", "step", "expire", ""),
        /// The vault rejects a token below one that it has seen.
        RefuseStaleToken = Row::new("refuse_stale_token", "vault", "refusal", ""),
        /// The store carries out an access, and remembers its token.
        AcceptAccess = Row::new("accept_access", "vault", "take", "").minor(),
        /// A client keeps the token of its grant.
        HoldLock = Row::new("hold_lock", "client/calls", "record_grant", "").minor(),
        /// A client whose lease has run out begins again.
        LoseSession = Row::new("lose_session", "client/calls", "lose_session", "").minor(),
    }
}

/// Returns the rule that fires in a trace event, if any.
pub(crate) const fn of(note: &Note) -> Option<Rule> {
    Some(match *note {
        Note::Granted { .. } => Rule::GrantLock,
        Note::Queued { .. } => Rule::QueueRequest,
        Note::Released { .. } => Rule::ReleaseLock,
        Note::DeadlockFound { .. } => Rule::FindDeadlock,
        Note::Aborted { cause: Cause::Deadlock, .. } => Rule::AbortVictim,
        Note::Expired { .. } => Rule::ExpireSession,
        Note::Stale { .. } => Rule::RefuseStaleToken,
        Note::Wrote { .. } | Note::Read { .. } => Rule::AcceptAccess,
        Note::Holds { .. } => Rule::HoldLock,
        Note::LostSession => Rule::LoseSession,
        _ => return None,
    })
}
