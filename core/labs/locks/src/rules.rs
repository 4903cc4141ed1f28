//! The lock manager's main rules, and the trace events in which they fire.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::protocol::command::Cause;
use super::protocol::note::TraceEvent;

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
pub(crate) const fn of(note: &TraceEvent) -> Option<Rule> {
    Some(match *note {
        TraceEvent::Granted { .. } => Rule::GrantLock,
        TraceEvent::Queued { .. } => Rule::QueueRequest,
        TraceEvent::Released { .. } => Rule::ReleaseLock,
        TraceEvent::DeadlockFound { .. } => Rule::FindDeadlock,
        TraceEvent::Aborted { cause: Cause::Deadlock, .. } => Rule::AbortVictim,
        TraceEvent::Expired { .. } => Rule::ExpireSession,
        TraceEvent::Stale { .. } => Rule::RefuseStaleToken,
        TraceEvent::Wrote { .. } | TraceEvent::Read { .. } => Rule::AcceptAccess,
        TraceEvent::Holds { .. } => Rule::HoldLock,
        TraceEvent::LostSession => Rule::LoseSession,
        _ => return None,
    })
}
