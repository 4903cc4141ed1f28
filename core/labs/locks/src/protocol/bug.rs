//! Planted bugs: rules of the lock manager that can be broken on purpose.
//!
//! A named check detects each bug. No assertion depends on a rule that a bug breaks. The leader
//! writes the table's bugs into each entry ([`Directives`](super::setting::Directives)), so that
//! all tables are wrong in the same way.
//!
//! The *vault* is the store that checks fencing tokens. A *victim* is an aborted transaction.

use lockstep_kernel::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A release wakes the first waiter without checking for other holders, so an exclusive
        /// lock is granted while others hold it.
        GrantBesideHolders = "grant_beside_holders",
        /// The token counter restarts in each term.
        TokenPerTerm = "token_per_term",
        /// Each server expires sessions by its own clock, instead of by a log entry.
        LeaseByOwnClock = "lease_by_own_clock",
        /// The locks of a victim are not released.
        VictimKeepsLocks = "victim_keeps_locks",
        /// A release wakes no waiter.
        LostWakeUp = "lost_wake_up",
        /// A release wakes only the first waiter, although the next ones are compatible with it.
        WakeOnlyOne = "wake_only_one",
        /// A shared lock is granted while an exclusive request waits, so writers starve.
        ReadersOvertake = "readers_overtake",
        /// An expiry takes effect although the session was renewed after the expiry was proposed.
        ExpireUnchecked = "expire_unchecked",
        /// Detection ignores soft edges (from a waiter to a waiter ahead of it), so it misses a
        /// cycle that passes through a queue.
        BlindToQueues = "blind_to_queues",
        /// The deadlock victim is a transaction that waits for the cycle but is not in it.
        WrongVictim = "wrong_victim",
        /// A repeated request for a held lock is granted again, with a new token.
        GrantTwice = "grant_twice",
        /// An upgrade keeps the token of the shared lock.
        UpgradeKeepsToken = "upgrade_keeps_token",
        /// The vault ignores reads under a shared lock when it checks a write's token. So a former
        /// holder can still write after a later reader has read.
        VaultForgetsReads = "vault_forgets_reads",
        /// A wait that times out leaves the queue, but the waiters behind it are not woken.
        TimeOutWakesNobody = "time_out_wakes_nobody",
        /// A release from a client that does not hold the lock takes it from its holder.
        ReleaseUnchecked = "release_unchecked",
        /// A retried transaction gets a new age, and so never becomes the oldest.
        RetryForgetsAge = "retry_forgets_age",
        /// Wait-die is reversed: a transaction dies if it would wait for a younger one.
        DieForYounger = "die_for_younger",
        /// A deadlock aborts the oldest transaction instead of the youngest.
        OldestGivesWay = "oldest_gives_way",
        /// A waiter is notified of its grant only once. If it asks again, it is told to wait.
        GrantToldOnce = "grant_told_once",
        /// A new leader starts no leases for inherited sessions, so those of dead clients never
        /// expire.
        OfficeWithoutLeases = "office_without_leases",
        /// A client renews its session after a whole lease, instead of after a third of it.
        RenewTooLate = "renew_too_late",
        /// A wait's timer is not cancelled when the wait ends, so the timer cuts a later wait
        /// short.
        LimitOutlivesWait = "limit_outlives_wait",
        /// Wait-die and wound-wait compare ages only with holders, not with the waiters ahead.
        AgesOfHoldersOnly = "ages_of_holders_only",
        /// A call reopens a session that has ended.
        EndedSessionReopens = "ended_session_reopens",
        /// A client keeps working after the answer to a renewal says that its session has ended.
        LostSessionIgnored = "lost_session_ignored",
        /// A client bases a write on a value that it read under an earlier grant.
        StaleReadKept = "stale_read_kept",
        /// The vault rejects a reader because it has seen another reader with a higher token.
        ReadersShutOut = "readers_shut_out",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
