//! The names and lessons of the lock manager's planted bugs.

use lockstep_core::labs::locks::protocol::bug::Bug;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns the heading of the list of bugs.
    #[must_use]
    pub fn lock_rules(self) -> &'static str {
        tr!(self, "Locks")
    }

    /// Describes a bug.
    #[must_use]
    pub fn lock_bug_rule(self, bug: Bug) -> &'static str {
        match bug {
            Bug::GrantBesideHolders => {
                tr!(self, "Grant to the next waiter while the lock is still held")
            }
            Bug::TokenPerTerm => tr!(self, "Restart the token counter in each term"),
            Bug::LeaseByOwnClock => tr!(self, "Each server expires sessions by its own clock"),
            Bug::VictimKeepsLocks => tr!(self, "A victim's locks are not released"),
            Bug::LostWakeUp => {
                tr!(self, "A release wakes no waiter")
            }
            Bug::WakeOnlyOne => tr!(self, "A release wakes only one of several waiting readers"),
            Bug::ReadersOvertake => tr!(self, "Readers overtake a waiting writer"),
            Bug::ExpireUnchecked => tr!(self, "Expire a session that was just renewed"),
            Bug::BlindToQueues => tr!(self, "Ignore queue order when detecting deadlocks"),
            Bug::WrongVictim => tr!(self, "Abort a client outside the deadlock cycle"),
            Bug::GrantTwice => tr!(self, "Grant a repeated request again, with a new token"),
            Bug::UpgradeKeepsToken => tr!(self, "An upgrade keeps the token of the shared lock"),
            Bug::VaultForgetsReads => tr!(self, "The store ignores the tokens of reads"),
            Bug::TimeOutWakesNobody => {
                tr!(self, "A waiter times out, and those behind it are not woken")
            }
            Bug::ReleaseUnchecked => tr!(self, "Let a client release a lock it does not hold"),
            Bug::RetryForgetsAge => tr!(self, "A retried transaction loses its age"),
            Bug::DieForYounger => tr!(self, "Under wait-die, abort the older transaction"),
            Bug::OldestGivesWay => {
                tr!(self, "In a deadlock, abort the oldest instead of the youngest")
            }
            Bug::GrantToldOnce => {
                tr!(self, "Announce a grant only once, then keep answering “wait”")
            }
            Bug::OfficeWithoutLeases => tr!(self, "A new leader does not time existing leases"),
            Bug::RenewTooLate => tr!(self, "A client renews its lease only as it expires"),
            Bug::LimitOutlivesWait => tr!(self, "Apply an old timeout to the next wait"),
            Bug::AgesOfHoldersOnly => {
                tr!(self, "Compare ages with holders only, not with waiters")
            }
            Bug::EndedSessionReopens => {
                tr!(self, "Reopen an expired session")
            }
            Bug::LostSessionIgnored => tr!(self, "Keep working after the session expires"),
            Bug::StaleReadKept => tr!(self, "Write using a value read under an earlier lock"),
            Bug::ReadersShutOut => tr!(self, "Refuse a reader because of a later reader"),
        }
    }

    /// Explains why the rule that a bug breaks is needed.
    #[must_use]
    pub fn lock_bug_lesson(self, bug: Bug) -> &'static str {
        match bug {
            Bug::GrantBesideHolders => {
                tr!(self, "An exclusive lock protects nothing if another client also holds it.")
            }
            Bug::TokenPerTerm => tr!(
                self,
                "Fencing needs tokens that always increase. Otherwise a stale token looks current.",
            ),
            Bug::LeaseByOwnClock => tr!(
                self,
                "Servers with the same log must reach the same state, so expiry must go through \
                 the log.",
            ),
            Bug::VictimKeepsLocks => tr!(
                self,
                "Telling the victim is not enough. Only releasing its locks breaks the deadlock.",
            ),
            Bug::LostWakeUp => {
                tr!(self, "A queued client must be woken, or it keeps waiting for a free lock.")
            }
            Bug::WakeOnlyOne => {
                tr!(self, "Readers that could share the lock take turns for no reason.")
            }
            Bug::ReadersOvertake => {
                tr!(self, "While readers keep coming, a writer never gets its turn.")
            }
            Bug::ExpireUnchecked => tr!(
                self,
                "State can change between proposing an entry and applying it, so check again when \
                 applying.",
            ),
            Bug::BlindToQueues => {
                tr!(self, "In a fair queue, a client also waits for the clients ahead of it.")
            }
            Bug::WrongVictim => {
                tr!(self, "The deadlock remains, and a client outside it loses its work.")
            }
            Bug::GrantTwice => {
                tr!(self, "A repeated request must get the same answer as the original.")
            }
            Bug::UpgradeKeepsToken => tr!(
                self,
                "Another client may have read with a higher token, so the writer needs a new one.",
            ),
            Bug::VaultForgetsReads => {
                tr!(self, "A late write changes a value that a reader still relies on.")
            }
            Bug::TimeOutWakesNobody => {
                tr!(self, "Leaving the queue can unblock other clients, just as a release does.")
            }
            Bug::ReleaseUnchecked => {
                tr!(self, "A late release takes the lock away from its next holder.")
            }
            Bug::RetryForgetsAge => tr!(
                self,
                "Prevention is fair only because every transaction eventually becomes the oldest.",
            ),
            Bug::DieForYounger => tr!(
                self,
                "Under wait-die, the older transaction waits. If it is aborted instead, it may \
                 never finish.",
            ),
            Bug::OldestGivesWay => tr!(
                self,
                "The victim retries, is still the oldest, and is aborted again. It never finishes.",
            ),
            Bug::GrantToldOnce => tr!(
                self,
                "Any message can be lost, so a client that asks again must get the current state.",
            ),
            Bug::OfficeWithoutLeases => tr!(
                self,
                "A client that crashed under the old leader never renews. The new leader must \
                 expire its lease.",
            ),
            Bug::RenewTooLate => tr!(
                self,
                "The renewal arrives too late. Renewing after a third of the lease allows for two \
                 lost messages.",
            ),
            Bug::LimitOutlivesWait => {
                tr!(self, "A client that set no time limit gets a timeout anyway.")
            }
            Bug::AgesOfHoldersOnly => tr!(
                self,
                "The client ahead in the queue is the next holder. Ignoring its age allows a \
                 deadlock.",
            ),
            Bug::EndedSessionReopens => {
                tr!(self, "The client never learns that its locks are gone.")
            }
            Bug::LostSessionIgnored => {
                tr!(self, "The client relies on a lock that another client now holds.")
            }
            Bug::StaleReadKept => tr!(
                self,
                "Another client may have written in between. That update is lost, even with \
                 fencing.",
            ),
            Bug::ReadersShutOut => {
                tr!(self, "Readers share the lock, so the refused reader is still a valid holder.")
            }
        }
    }
}
