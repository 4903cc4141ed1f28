//! The lock manager's trace events, for narration. No rule and no check depends on them.
//!
//! The *vault* is the store that checks fencing tokens. The *collector* detects deadlocks across
//! several lock tables.

use lockstep_raft::state_machine::NamedEvent;

use super::command::{Cause, Refusal};
use super::mode::Mode;
use super::{Owner, Resource, Token};

/// A trace event.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TraceEvent {
    /// The table granted a lock. Only the leader reports it.
    Granted {
        /// The new holder.
        owner: Owner,
        /// The resource.
        resource: Resource,
        /// The granted mode.
        mode: Mode,
        /// The fencing token.
        token: Token,
    },
    /// A client began to wait.
    Queued {
        /// The waiting client.
        owner: Owner,
        /// The resource.
        resource: Resource,
        /// The requested mode.
        mode: Mode,
        /// The number of waiters ahead of the client.
        ahead: u8,
    },
    /// A lock was released or revoked.
    Released {
        /// The former holder.
        owner: Owner,
        /// The resource.
        resource: Resource,
    },
    /// An exclusive lock became shared.
    Downgraded {
        /// The holder.
        owner: Owner,
        /// The resource.
        resource: Resource,
    },
    /// The table refused a request.
    Refused {
        /// The client.
        owner: Owner,
        /// The reason for the refusal.
        refusal: Refusal,
    },
    /// A wait reached the client's limit.
    TimedOut {
        /// The waiting client.
        owner: Owner,
    },
    /// A transaction was aborted.
    Aborted {
        /// The client.
        owner: Owner,
        /// The reason for the abort.
        cause: Cause,
    },
    /// A session ended because its lease expired.
    Expired {
        /// The session's client.
        owner: Owner,
    },
    /// The leader found a cycle.
    DeadlockFound {
        /// The number of clients on the cycle.
        length: u8,
        /// The client to abort, or `None` if overtaking breaks the cycle.
        victim: Option<Owner>,
    },
    /// A waiting reader moved ahead of a waiting writer, to break a cycle.
    Overtook {
        /// The reader.
        owner: Owner,
        /// The writer that is overtaken.
        before: Owner,
    },
    /// A proposed command was out of date and had no effect.
    Void {
        /// The client.
        owner: Owner,
    },
    /// A client began or retried a transaction.
    Began {
        /// The transaction number.
        transaction: u64,
        /// The attempt of the transaction.
        attempt: u64,
    },
    /// A client completed a transaction.
    Ended {
        /// The transaction number.
        transaction: u64,
    },
    /// A client abandoned a transaction, for example after a refusal or a timeout.
    GaveUp {
        /// The transaction number.
        transaction: u64,
    },
    /// A client backs off before it retries a transaction.
    BackedOff {
        /// The transaction number.
        transaction: u64,
        /// The delay, in microseconds.
        delay_us: u64,
    },
    /// A client learned that it was granted a lock.
    Holds {
        /// The resource.
        resource: Resource,
        /// The token.
        token: Token,
    },
    /// A client learned that its session has ended.
    LostSession,
    /// The vault accepted a write.
    Wrote {
        /// The client.
        owner: Owner,
        /// The resource.
        resource: Resource,
        /// The token that the client presented.
        token: Token,
    },
    /// The vault answered a read.
    Read {
        /// The client.
        owner: Owner,
        /// The resource.
        resource: Resource,
        /// The token that the client presented.
        token: Token,
    },
    /// The vault rejected a stale token.
    Stale {
        /// The client.
        owner: Owner,
        /// The resource.
        resource: Resource,
        /// The token.
        token: Token,
        /// The highest token of an accepted access that conflicts with this one, or 0.
        seen: Token,
    },
    /// The vault rejected a write under a shared lock.
    SharedOnly {
        /// The client.
        owner: Owner,
        /// The resource.
        resource: Resource,
        /// The token that the client presented.
        token: Token,
    },
    /// The vault rejected a token that the leader has not reported to it.
    Unheard {
        /// The client.
        owner: Owner,
        /// The resource.
        resource: Resource,
        /// The token.
        token: Token,
    },
    /// The collector found a cycle in the joined graphs.
    CycleGathered {
        /// The number of clients on the cycle.
        length: u8,
        /// The client to abort.
        victim: Owner,
    },
    /// The vault rejected an access to a resource that it does not have.
    UnknownResource {
        /// The client.
        owner: Owner,
        /// The name that the client gave.
        resource: Resource,
    },
}

impl TraceEvent {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Granted { .. } => "lock_granted",
            Self::Queued { .. } => "lock_queued",
            Self::Released { .. } => "lock_released",
            Self::Downgraded { .. } => "lock_downgraded",
            Self::Refused { .. } => "lock_refused",
            Self::TimedOut { .. } => "lock_timed_out",
            Self::Aborted { .. } => "transaction_aborted",
            Self::Expired { .. } => "session_expired",
            Self::DeadlockFound { .. } => "deadlock_found",
            Self::Overtook { .. } => "overtook",
            Self::Void { .. } => "proposal_void",
            Self::Began { .. } => "transaction_began",
            Self::Ended { .. } => "transaction_ended",
            Self::GaveUp { .. } => "transaction_given_up",
            Self::BackedOff { .. } => "backed_off",
            Self::Holds { .. } => "holds_lock",
            Self::LostSession => "lost_session",
            Self::Wrote { .. } => "vault_wrote",
            Self::Read { .. } => "vault_read",
            Self::Stale { .. } => "vault_refused_stale",
            Self::Unheard { .. } => "vault_refused_unheard",
            Self::SharedOnly { .. } => "vault_refused_shared",
            Self::CycleGathered { .. } => "cycle_gathered",
            Self::UnknownResource { .. } => "vault_refused",
        }
    }
}

impl NamedEvent for TraceEvent {
    fn name(&self) -> &'static str {
        Self::name(self)
    }
}
