//! Planted bugs: rules of the lock manager that can be broken on purpose.
//!
//! As with Raft's bugs, a named check detects each, and no assertion depends on a rule that a bug
//! breaks. The leader writes the table's bugs into each entry
//! ([`Directives`](super::setting::Directives)), so that all tables are wrong in the same way.

use crate::sim::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A release wakes the first in the queue without looking whether others still hold the
        /// lock: an exclusive one is granted beside others.
        GrantBesideHolders = "grant_beside_holders",
        /// The token counter restarts in each term.
        TokenPerTerm = "token_per_term",
        /// Each server ends sessions by its own clock, instead of by an entry of the log.
        LeaseByOwnClock = "lease_by_own_clock",
        /// The locks of a victim are not released.
        VictimKeepsLocks = "victim_keeps_locks",
        /// A release wakes nobody.
        LostWakeUp = "lost_wake_up",
        /// A release wakes only the first in the queue, though its neighbours are compatible.
        WakeOnlyOne = "wake_only_one",
        /// A shared lock is granted while an exclusive request waits, so writers starve.
        ReadersOvertake = "readers_overtake",
        /// An end of a lease that was proposed before a renewal is carried out after it.
        ExpireUnchecked = "expire_unchecked",
        /// Soft edges are not looked at: a cycle that goes through a queue is not found.
        BlindToQueues = "blind_to_queues",
        /// The deadlock victim is a transaction that waits for the cycle but is not in it.
        WrongVictim = "wrong_victim",
        /// A client that asks again for what it has got is granted it again, with a new token.
        GrantTwice = "grant_twice",
        /// An upgrade keeps the token of the shared lock.
        UpgradeKeepsToken = "upgrade_keeps_token",
        /// The vault compares a write only with the tokens of earlier writes, not with those of
        /// reads.
        VaultForgetsReads = "vault_forgets_reads",
        /// A timed-out wait is taken out of the queue, but nobody behind it is woken.
        TimeOutWakesNobody = "time_out_wakes_nobody",
        /// A release from a client that does not hold the lock takes it from its holder.
        ReleaseUnchecked = "release_unchecked",
        /// A transaction that is tried again gets a new age, and so never becomes the oldest.
        RetryForgetsAge = "retry_forgets_age",
        /// Wait-die is reversed: a transaction dies if it would wait for a younger one.
        DieForYounger = "die_for_younger",
        /// In a deadlock the oldest transaction gives way, though the youngest should.
        OldestGivesWay = "oldest_gives_way",
        /// That a lock has come free is said once: who asks again is still told to wait.
        GrantToldOnce = "grant_told_once",
        /// A new leader begins no lease for the sessions that it finds: nobody ends those of the
        /// dead.
        OfficeWithoutLeases = "office_without_leases",
        /// A client says that it is still there after a whole lease, not after a third of it.
        RenewTooLate = "renew_too_late",
        /// The limit of a wait is not forgotten when that wait is over: it ends the next one.
        LimitOutlivesWait = "limit_outlives_wait",
        /// Wait-die and wound-wait compare ages with those who hold a lock, not with those who wait
        /// for it first.
        AgesOfHoldersOnly = "ages_of_holders_only",
        /// A call of a session that has ended opens it again.
        EndedSessionReopens = "ended_session_reopens",
        /// A client that hears from a renewal that its session is over goes on.
        LostSessionIgnored = "lost_session_ignored",
        /// A client writes by what it has read under an earlier grant.
        StaleReadKept = "stale_read_kept",
        /// The vault refuses a reader when another reader has come with a later token.
        ReadersShutOut = "readers_shut_out",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
