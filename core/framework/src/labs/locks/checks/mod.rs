//! The checks of the lock manager's guarantees.
//!
//! Tables, leader tasks, clients and the vault provide the guarantees together. The checks observe
//! them from outside: the tables' journals record what was granted and when, and the vault records
//! what it accepted.
//!
//! The lock manager runs on Raft, so Raft's checks run as well.
//!
//! - `shadow`: an independent model of a table, rebuilt from its journal.
//! - `audit`: each journal line is valid after the earlier ones.
//! - `reasons`: every refusal and abort has a reason.
//! - `calls`: a call does what it requests, and a late call does nothing.
//! - `times`: leases and waits last as long as they should.
//! - `clients`: a client acts on the answers that it receives.
//! - `cycles`: every deadlock is broken.
//! - `fault_free`: clients and tables converge in a fault-free period.
//! - `vault`: mutual exclusion holds at the store, and no update is lost.
//! - [`history`]: the clients' history is linearizable against fenced locks.
//! - `monitor`: feeds the journals to the checks, and compares the servers.

mod audit;
mod calls;
mod clients;
mod cycles;
mod fault_free;
pub mod history;
mod monitor;
mod reasons;
mod shadow;
mod times;
mod vault;
mod waits;

use lockstep_kernel::enums::{variant_name, variants};
use strum::VariantArray;

use crate::check::Kind;
pub use audit::MAX_OVERTAKEN;
pub use cycles::{Broken, ROUNDS};
pub use fault_free::{Asker, Leader, Peace};
pub use monitor::{Circumstances, Entry, LockMonitor, Move, Moved, Observation};

/// The results of these checks.
type Findings = crate::check::findings::Findings<LockCheck>;

/// A property of the lock manager. Links store the index of a variant, so **never reorder the
/// variants, and add new ones at the end.**
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum LockCheck {
    /// The vault accepts accesses in grant order: no write after an access with a higher token, and
    /// no read after an exclusive access with a higher token. Assumes fencing.
    MutualExclusion,
    /// In every table, an exclusive lock has no other holder.
    #[strum(serialize = "lock_compatibility")]
    Compatibility,
    /// Each grant has a higher token than all earlier ones.
    TokensGrow,
    /// Tables that have applied the same entries are identical.
    TablesAgree,
    /// A grant keeps its token until its holder releases or upgrades it, is aborted, or loses its
    /// session. No other client releases it, and it is not granted twice.
    GrantsStand,
    /// A client that was aborted, or whose session has ended, neither holds nor waits for a lock.
    NothingLeftBehind,
    /// No client waits for a lock that could be granted to it.
    NoLostWakeUp,
    /// A later request overtakes a waiter only to break a deadlock, and at most [`MAX_OVERTAKEN`]
    /// times.
    Fairness,
    /// A retried transaction keeps its age.
    AgeKept,
    /// If detection is on, the leader breaks every wait-for cycle within [`ROUNDS`] rounds of
    /// applying its log. Assumes a running majority and, for a cycle across tables, a running
    /// collector that reaches them.
    DeadlockBroken,
    /// Only deadlocked transactions are chosen as victims. Not guaranteed for a split table, where
    /// the collector decides from graphs that may be out of date.
    NoNeedlessVictim,
    /// A session expires only after its lease does, so never while its client renews in time.
    LeaseRespected,
    /// The requests and grants are linearizable against one fenced read-write lock per resource,
    /// with an expiry as one more operation. Checked over a whole history.
    LockHistory,
    /// A client is refused a lock or aborted only because of a conflict. Under wait-die an older
    /// transaction blocked it, and under wound-wait it blocked an older one. In a deadlock it was
    /// the youngest, if that is the rule.
    RefusalJustified,
    /// The oldest transaction is never aborted. Guaranteed if age decides: under wait-die, under
    /// wound-wait, and if a deadlock's victim is the youngest.
    OldestGetsThrough,
    /// In a fault-free period, every request is answered or queued, and every holder of a lock
    /// knows that it holds it.
    ClientsAgree,
    /// In a fault-free period, a dead client's locks are released once its lease expires.
    DeadFreed,
    /// In a fault-free period, a live client keeps its session.
    SessionKept,
    /// A wait times out neither before nor after the client's limit or `longest_wait`.
    WaitsAsAsked,
    /// No transaction waits when the policy forbids it, and a deadlock's victim is the one that the
    /// setting selects.
    PolicyKept,
    /// A call has no effect after its session or attempt has ended, or after a later call was
    /// executed.
    LateCallsVoid,
    /// A client believes that it holds a lock only from the grant until it releases the lock,
    /// learns that it has lost it, or is told to stop.
    ClientHeeds,
    /// No update is lost: each accepted write adds one to the previous value. Assumes fencing.
    UpdatesKept,
    /// The vault rejects only requests that come too late, and learns of each token once its holder
    /// has renewed its lease.
    HolderServed,
}

impl LockCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the checks that run after every step, in the same order.
    pub fn watched() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|check| *check != Self::LockHistory)
    }

    /// Returns the kind of guarantee: one that always holds, or one that is met within a bound.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::DeadlockBroken | Self::ClientsAgree | Self::DeadFreed | Self::SessionKept => {
                Kind::Within
            }
            Self::MutualExclusion
            | Self::Compatibility
            | Self::TokensGrow
            | Self::TablesAgree
            | Self::GrantsStand
            | Self::NothingLeftBehind
            | Self::NoLostWakeUp
            | Self::Fairness
            | Self::AgeKept
            | Self::NoNeedlessVictim
            | Self::LeaseRespected
            | Self::LockHistory
            | Self::RefusalJustified
            | Self::OldestGetsThrough
            | Self::WaitsAsAsked
            | Self::PolicyKept
            | Self::LateCallsVoid
            | Self::ClientHeeds
            | Self::UpdatesKept
            | Self::HolderServed => Kind::Always,
        }
    }

    /// Returns the name used in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}
