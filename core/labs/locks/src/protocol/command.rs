//! The lock table's commands and answers.
//!
//! A client has one request outstanding at a time, and numbers its requests. A repeated request is
//! answered again and changes nothing. The client works in *transactions*: it takes locks as it
//! goes and releases all of them at the end.
//!
//! A transaction's *age* is its rank in the order in which transactions began. Deadlock policies
//! use the age to choose which transaction to abort. An aborted transaction can be retried as a new
//! *attempt*, which keeps the age.
//!
//! The leader also proposes commands by itself, such as expiries, timeouts and aborts. Such a
//! command can be out of date by the time it is applied: for example, the client may have renewed
//! its lease meanwhile. So the command carries what the leader saw, and the table first checks that
//! this is still true.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::enums::{variant_name, variants};
use serde::{Deserialize, Serialize};
use strum::VariantArray;

use super::mode::Mode;
use super::setting::Directives;
use super::{Owner, Resource, Token};

/// The limit on a client's wait for a lock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Patience {
    /// The client waits without limit.
    #[default]
    Endless,
    /// The client does not wait.
    None,
    /// The client waits at most this many microseconds of the leader's clock.
    For(u64),
}

/// A client's request to the table.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TableRequest {
    /// Acquires a lock. If the client already holds it in this mode or a stronger one, it gets the
    /// same grant again. An exclusive request by a shared holder is an upgrade.
    Acquire {
        /// The resource.
        resource: Resource,
        /// The requested mode.
        mode: Mode,
        /// The limit on the wait.
        patience: Patience,
    },
    /// Turns the client's shared lock into an exclusive one, ahead of all ordinary waiters.
    Upgrade {
        /// The resource.
        resource: Resource,
        /// The limit on the wait.
        patience: Patience,
    },
    /// Turns the client's exclusive lock into a shared one, with the same token.
    Downgrade {
        /// The resource.
        resource: Resource,
    },
    /// Releases one lock.
    Release {
        /// The resource.
        resource: Resource,
    },
    /// Releases all of the client's locks and ends its transaction.
    ReleaseAll,
    /// Renews the session's lease.
    KeepAlive,
    /// Reads the wait-for graph, and changes nothing.
    Graph,
}

impl TableRequest {
    /// Returns the resource, if the request concerns exactly one.
    #[must_use]
    pub const fn resource(&self) -> Option<&Resource> {
        match self {
            Self::Acquire { resource, .. }
            | Self::Upgrade { resource, .. }
            | Self::Downgrade { resource }
            | Self::Release { resource } => Some(resource),
            Self::ReleaseAll | Self::KeepAlive | Self::Graph => None,
        }
    }
}

/// A client's request, with the session and transaction that it belongs to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Call {
    /// The session number. The client takes a new one when it learns that a session has ended.
    pub session: u64,
    /// The transaction number, from 1.
    pub transaction: u64,
    /// The attempt of this transaction, from 1.
    pub attempt: u64,
    /// The time worked in this attempt, in microseconds. An abort would waste this work, so the
    /// choice of a deadlock's victim can depend on it.
    pub spent_us: u64,
    /// The request.
    pub ask: TableRequest,
}

/// The reason why a transaction was aborted.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    strum::VariantNames,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Cause {
    /// The transaction was chosen as the victim of a deadlock.
    Deadlock,
    /// Wait-die: the transaction would have waited for an older one.
    Died,
    /// Wound-wait: an older transaction requested a lock that this one holds or waits for.
    Wounded,
    /// No-wait: the transaction would have had to wait.
    NoWait,
    /// The transaction waited longer than the `longest_wait` setting allows.
    WaitedTooLong,
}

impl Cause {
    /// Every cause.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// An operation on the table.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// A client's request.
    Call(Call),
    /// Ends a session whose lease has expired, unless it has been renewed since.
    Expire {
        /// The session's client.
        owner: Owner,
        /// The session's renewal count when the leader saw the lease expire.
        renewals: u64,
    },
    /// Ends a wait that has reached the client's limit or the `longest_wait` setting.
    TimeOut {
        /// The waiting client.
        owner: Owner,
        /// The number of the waiting request.
        request: u64,
        /// Whether to abort the transaction. If not, the client is only told of the timeout.
        aborts: bool,
    },
    /// Aborts a transaction to break a deadlock.
    Abort {
        /// The client to abort.
        owner: Owner,
        /// The number of the victim's waiting request.
        request: u64,
        /// Whether the collector (the deadlock detector across tables) requested the abort. The
        /// cycle then spans several tables, so this table cannot verify it and trusts the
        /// collector.
        claimed: bool,
    },
    /// Moves a waiting reader ahead of a waiting writer, to break a deadlock.
    Overtake {
        /// The reader.
        owner: Owner,
        /// The number of the waiting request.
        request: u64,
        /// The writer that is overtaken.
        before: Owner,
    },
}

/// A log entry: an action and the rules for applying it. The leader writes its own rules into the
/// entry, so that all tables follow the same ones.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command {
    /// The rules for applying the action.
    pub directives: Directives,
    /// The action.
    pub action: Action,
}

impl From<Action> for Command {
    fn from(action: Action) -> Self {
        Self { directives: Directives::default(), action }
    }
}

impl From<Call> for Command {
    fn from(call: Call) -> Self {
        Action::Call(call).into()
    }
}

/// The reason why the table refused a request. The requested operation has no effect.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    strum::VariantNames,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Refusal {
    /// The client does not hold the lock that it releases.
    NotHeld,
    /// The client does not hold the lock that it upgrades.
    NothingToUpgrade,
    /// The client does not hold the lock exclusively, so it cannot downgrade it.
    NotExclusive,
    /// There is no such resource.
    UnknownResource,
    /// The lock is not available, and the client does not want to wait.
    WouldWait,
    /// The session has ended, and all its locks are released.
    SessionOver,
    /// A later attempt or transaction has replaced this attempt.
    AttemptOver,
    /// The client already waits for a lock.
    Waiting,
    /// The table has already executed a later request of this client.
    Overtaken,
}

impl Refusal {
    /// Every refusal.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// An edge of the wait-for graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Edge {
    /// The waiting client.
    pub from: Owner,
    /// The client that it waits for.
    pub to: Owner,
    /// The number of the waiting request.
    pub request: u64,
    /// Whether the edge is *soft*: `from` waits only because `to` is ahead of it in the queue. On a
    /// *hard* edge, `to` holds the lock in a conflicting mode.
    pub soft: bool,
}

/// The table's answer to a command.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// The client holds the lock.
    Granted {
        /// The grant's fencing token.
        token: Token,
        /// The granted mode.
        mode: Mode,
    },
    /// The client waits in the queue. Another answer will follow.
    Queued {
        /// The number of waiters ahead of the client.
        ahead: u32,
    },
    /// The client's lock is now shared.
    Downgraded {
        /// The grant's token, the same as before.
        token: Token,
    },
    /// The client's locks were released.
    Released {
        /// The number of locks released.
        locks: u32,
    },
    /// The session was renewed.
    Alive,
    /// The request was refused.
    Refused(Refusal),
    /// The wait reached the client's limit. The client keeps the locks that it holds.
    TimedOut,
    /// The attempt was aborted, and all its locks are released.
    Aborted {
        /// The transaction number.
        transaction: u64,
        /// The attempt of the transaction.
        attempt: u64,
        /// The reason for the abort.
        cause: Cause,
    },
    /// The edges of the wait-for graph.
    Graph(Vec<Edge>),
    /// The outcome of a command that the leader or the collector (the deadlock detector across
    /// tables) proposed.
    Done {
        /// Whether the command took effect. `false` means that the command was out of date.
        effective: bool,
    },
}

impl Encode for Patience {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Endless => digest.word(1),
            Self::None => digest.word(2),
            Self::For(time_us) => {
                digest.word(3);
                digest.word(*time_us);
            }
        }
    }
}

impl Encode for TableRequest {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Acquire { resource, mode, patience } => {
                digest.word(1 | (*mode as u64) << 8);
                digest.text(resource);
                patience.encode(digest);
            }
            Self::Upgrade { resource, patience } => {
                digest.word(2);
                digest.text(resource);
                patience.encode(digest);
            }
            Self::Downgrade { resource } => {
                digest.word(3);
                digest.text(resource);
            }
            Self::Release { resource } => {
                digest.word(4);
                digest.text(resource);
            }
            Self::ReleaseAll => digest.word(5),
            Self::KeepAlive => digest.word(6),
            Self::Graph => digest.word(7),
        }
    }
}

impl Encode for Command {
    fn encode(&self, digest: &mut Digest) {
        self.directives.encode(digest);
        match &self.action {
            Action::Call(Call { session, transaction, attempt, spent_us, ask }) => {
                digest.word(1);
                for number in [session, transaction, attempt, spent_us] {
                    digest.word(*number);
                }
                ask.encode(digest);
            }
            Action::Expire { owner, renewals } => {
                digest.word(2 | u64::from(owner.0) << 8);
                digest.word(*renewals);
            }
            Action::TimeOut { owner, request, aborts } => {
                digest.word(3 | u64::from(owner.0) << 8 | u64::from(*aborts) << 40);
                digest.word(*request);
            }
            Action::Abort { owner, request, claimed } => {
                digest.word(4 | u64::from(owner.0) << 8 | u64::from(*claimed) << 40);
                digest.word(*request);
            }
            Action::Overtake { owner, request, before } => {
                digest.word(5 | u64::from(owner.0) << 8);
                digest.word(*request);
                digest.word(before.0.into());
            }
        }
    }
}

impl Encode for Answer {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Granted { token, mode } => {
                digest.word(1 | (*mode as u64) << 8);
                digest.word(*token);
            }
            Self::Queued { ahead } => digest.word(2 | u64::from(*ahead) << 8),
            Self::Downgraded { token } => {
                digest.word(3);
                digest.word(*token);
            }
            Self::Released { locks } => digest.word(4 | u64::from(*locks) << 8),
            Self::Alive => digest.word(5),
            Self::Refused(refusal) => digest.word(6 | (*refusal as u64) << 8),
            Self::TimedOut => digest.word(7),
            Self::Aborted { transaction, attempt, cause } => {
                digest.word(8 | (*cause as u64) << 8);
                digest.word(*transaction);
                digest.word(*attempt);
            }
            Self::Graph(edges) => {
                digest.word(9 | (edges.len() as u64) << 8);
                for Edge { from, to, request, soft } in edges {
                    digest.word(u64::from(from.0) | u64::from(to.0) << 32);
                    digest.word(*request << 1 | u64::from(*soft));
                }
            }
            Self::Done { effective } => digest.word(10 | u64::from(*effective) << 8),
        }
    }
}
