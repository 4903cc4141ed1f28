//! What the lock manager promises.
//!
//! Tables, leader tasks, clients and the vault provide the guarantees together. The checks observe
//! them from outside: the tables' journals record what was granted and when, and the vault records
//! what it accepted.
//!
//! Locks stand on Raft, so Raft's own checks go on beside these.
//!
//! - `shadow`: a table as it must be, by what its journal says.
//! - `audit`: whether each line of a journal may follow on those before.
//! - `reasons`: whether whoever did not get a lock had somebody in its way.
//! - `calls`: whether a call does what it asks for, and nothing if it is late.
//! - `times`: whether leases and waits last as long as they should.
//! - `clients`: whether a client goes by what it is told.
//! - `cycles`: whether each deadlock is broken.
//! - `fault_free`: what is due between clients and tables, once all is left in peace.
//! - `vault`: mutual exclusion and lost updates, as what the locks protect sees them.
//! - [`history`]: whether what the clients were told could have come from fenced locks.
//! - `monitor`: what shows every line to them, and compares the servers.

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

pub use audit::MAX_OVERTAKEN;
pub use cycles::{Broken, ROUNDS};
pub use fault_free::{Asker, Leader, Peace};
pub use monitor::{Circumstances, Entry, LockMonitor, Look, Move, Moved};

use crate::check::Kind;

/// What these checks have found.
type Findings = crate::check::findings::Findings<LockCheck>;

/// A property of the lock manager. Links name them by their place in the list: **never reordered,
/// new ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LockCheck {
    /// What the vault takes is in the order of the grants: nothing is written with a token when
    /// something was read or written with a later one, nothing read when something was written with
    /// a later one. It rests on fencing.
    MutualExclusion,
    /// Nobody holds a lock beside somebody who holds it exclusively, in any table.
    Compatibility,
    /// Each grant has a greater token than every one before.
    TokensGrow,
    /// Tables that have applied the same entries are the same.
    TablesAgree,
    /// What was granted stands, with its token, until its holder lets go of it, upgrades it, is
    /// aborted, or its session ends. Nobody else lets go of it, and it is not granted twice.
    GrantsStand,
    /// Whoever was aborted and whoever's session has ended holds nothing more and waits for nothing
    /// more.
    NothingLeftBehind,
    /// Nobody waits for a lock that could be granted to it.
    NoLostWakeUp,
    /// Nobody who waits is overtaken by somebody who asked later, but to break a deadlock, and so
    /// at most [`MAX_OVERTAKEN`] times.
    Fairness,
    /// A transaction that is tried again after it was aborted is as old as it was.
    AgeKept,
    /// Every cycle of a table's wait-for graph is broken, where cycles are looked for: before the
    /// leader has gone [`ROUNDS`] times through what it had in its log. It rests on a majority that
    /// runs; and of a cycle through several tables, on a collector that runs and reaches them.
    DeadlockBroken,
    /// Nobody is aborted to break a deadlock who is in none. If the table is split, its parts know
    /// of each other's waits only what somebody has gathered before, and nothing is promised.
    NoNeedlessVictim,
    /// A session ends only after its lease: not while its client renews it in time.
    LeaseRespected,
    /// The locks that were asked for and granted could have come from one fenced read-write lock
    /// each, of which an expiry is one more operation. It is judged over a whole history.
    LockHistory,
    /// Whoever was refused a lock or aborted had somebody in its way: by wait-die somebody older,
    /// by wound-wait it was in the way of somebody older, in a deadlock it was the youngest, where
    /// that is the rule.
    RefusalJustified,
    /// The oldest transaction is not aborted. That is promised where ages decide: by wait-die, by
    /// wound-wait, and where the youngest gives way in a deadlock.
    OldestGetsThrough,
    /// In a fault-free period, every request is answered or queued, and every holder of a lock
    /// knows that it holds it.
    ClientsAgree,
    /// In a fault-free period, a dead client's locks are released once its lease expires.
    DeadFreed,
    /// In a fault-free period, a live client keeps its session.
    SessionKept,
    /// A wait lasts for as long as its client is ready to wait, or as anybody may: it is not ended
    /// sooner, and does not go on longer.
    WaitsAsAsked,
    /// Nobody waits whom the policy forbids to, and in a deadlock the one gives way whom the
    /// setting names.
    PolicyKept,
    /// A call does nothing if its session or its attempt is over, or a later one was carried out.
    LateCallsVoid,
    /// A client believes to hold only what it was granted, and no longer once it is told that this
    /// is gone or that it is to stop, or has given it back.
    ClientHeeds,
    /// No update is lost: each write that the vault takes adds one to what the last one has left.
    /// It rests on fencing.
    UpdatesKept,
    /// The vault refuses only who is late, and hears of each token once its holder has renewed its
    /// lease.
    HolderServed,
}

impl LockCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; 24] = [
        Self::MutualExclusion,
        Self::Compatibility,
        Self::TokensGrow,
        Self::TablesAgree,
        Self::GrantsStand,
        Self::NothingLeftBehind,
        Self::NoLostWakeUp,
        Self::Fairness,
        Self::AgeKept,
        Self::DeadlockBroken,
        Self::NoNeedlessVictim,
        Self::LeaseRespected,
        Self::LockHistory,
        Self::RefusalJustified,
        Self::OldestGetsThrough,
        Self::ClientsAgree,
        Self::DeadFreed,
        Self::SessionKept,
        Self::WaitsAsAsked,
        Self::PolicyKept,
        Self::LateCallsVoid,
        Self::ClientHeeds,
        Self::UpdatesKept,
        Self::HolderServed,
    ];

    /// Every check that is made after each step, in the same order.
    pub fn watched() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|check| *check != Self::LockHistory)
    }

    /// What kind of promise it is.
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

    /// Its name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::MutualExclusion => "mutual_exclusion",
            Self::Compatibility => "lock_compatibility",
            Self::TokensGrow => "tokens_grow",
            Self::TablesAgree => "tables_agree",
            Self::GrantsStand => "grants_stand",
            Self::NothingLeftBehind => "nothing_left_behind",
            Self::NoLostWakeUp => "no_lost_wake_up",
            Self::Fairness => "fairness",
            Self::AgeKept => "age_kept",
            Self::DeadlockBroken => "deadlock_broken",
            Self::NoNeedlessVictim => "no_needless_victim",
            Self::LeaseRespected => "lease_respected",
            Self::LockHistory => "lock_history",
            Self::RefusalJustified => "refusal_justified",
            Self::OldestGetsThrough => "oldest_gets_through",
            Self::ClientsAgree => "clients_agree",
            Self::DeadFreed => "dead_freed",
            Self::SessionKept => "session_kept",
            Self::WaitsAsAsked => "waits_as_asked",
            Self::PolicyKept => "policy_kept",
            Self::LateCallsVoid => "late_calls_void",
            Self::ClientHeeds => "client_heeds",
            Self::UpdatesKept => "updates_kept",
            Self::HolderServed => "holder_served",
        }
    }
}
