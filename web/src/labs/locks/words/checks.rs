//! The names and meanings of the lock manager's checks.

use lockstep_core::labs::locks::checks::LockCheck;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a check's name and its meaning.
    pub(crate) fn lock_check(self, check: LockCheck) -> [&'static str; 2] {
        match check {
            LockCheck::MutualExclusion => [
                tr!(self, "Mutual exclusion"),
                tr!(
                    self,
                    "The store accepts operations in the order in which locks were granted. This \
                     needs fencing.",
                ),
            ],
            LockCheck::Compatibility => [
                tr!(self, "Compatible holders"),
                tr!(self, "No lock table shows another holder alongside an exclusive holder."),
            ],
            LockCheck::TokensGrow => [
                tr!(self, "Tokens increase"),
                tr!(self, "Each grant has a higher token than all earlier grants."),
            ],
            LockCheck::TablesAgree => [
                tr!(self, "Tables agree"),
                tr!(self, "Servers that have applied the same entries have the same table."),
            ],
            LockCheck::GrantsStand => [
                tr!(self, "Grants persist"),
                tr!(
                    self,
                    "A client keeps a lock until it releases it, is aborted, or loses its session.",
                ),
            ],
            LockCheck::NothingLeftBehind => [
                tr!(self, "Nothing left behind"),
                tr!(
                    self,
                    "After an abort or the end of its session, a client neither holds nor waits \
                     for a lock.",
                ),
            ],
            LockCheck::NoLostWakeUp => [
                tr!(self, "No lost wake-up"),
                tr!(self, "No client waits for a lock that could be granted."),
            ],
            LockCheck::Fairness => [
                tr!(self, "Fairness"),
                tr!(
                    self,
                    "No request jumps the queue, except a limited number of times to break a \
                     deadlock.",
                ),
            ],
            LockCheck::AgeKept => [
                tr!(self, "Age is kept"),
                tr!(self, "A transaction keeps its age when it retries after an abort."),
            ],
            LockCheck::DeadlockBroken => [
                tr!(self, "Deadlocks are broken"),
                tr!(
                    self,
                    "With detection on, every cycle in the wait-for graph is broken within a time \
                     limit.",
                ),
            ],
            LockCheck::NoNeedlessVictim => [
                tr!(self, "No needless victim"),
                tr!(
                    self,
                    "With a single lock table, a deadlock victim is always part of a deadlock.",
                ),
            ],
            LockCheck::LeaseRespected => [
                tr!(self, "Leases respected"),
                tr!(self, "No session expires while its client renews the lease in time."),
            ],
            LockCheck::LockHistory => [
                tr!(self, "Linearizable locks"),
                tr!(
                    self,
                    "For each resource, the requests and grants match those of a single read-write \
                     lock with fencing.",
                ),
            ],
            LockCheck::RefusalJustified => [
                tr!(self, "Refusals have a reason"),
                tr!(
                    self,
                    "A request is refused or aborted only if it conflicts with another and the \
                     policy calls for it.",
                ),
            ],
            LockCheck::OldestGetsThrough => [
                tr!(self, "The oldest gets through"),
                tr!(self, "Under an age-based policy, the oldest transaction is never aborted."),
            ],
            LockCheck::ClientsAgree => [
                tr!(self, "Clients and tables agree"),
                tr!(
                    self,
                    "During a fault-free period, every request is answered or queued, and every \
                     holder knows that it has the lock.",
                ),
            ],
            LockCheck::DeadFreed => [
                tr!(self, "Dead clients lose locks"),
                tr!(
                    self,
                    "During a fault-free period, a dead client's locks are released once its lease \
                     expires.",
                ),
            ],
            LockCheck::SessionKept => [
                tr!(self, "Live clients keep sessions"),
                tr!(self, "During a fault-free period, a running client keeps its session."),
            ],
            LockCheck::WaitsAsAsked => [
                tr!(self, "Waits time out on time"),
                tr!(
                    self,
                    "A wait times out at the client's own limit or at the global limit, neither \
                     sooner nor later.",
                ),
            ],
            LockCheck::PolicyKept => [
                tr!(self, "The policy is followed"),
                tr!(
                    self,
                    "A client waits only if the policy allows it, and deadlock victims are chosen \
                     by the Victim setting.",
                ),
            ],
            LockCheck::LateCallsVoid => [
                tr!(self, "Late calls do nothing"),
                tr!(
                    self,
                    "A call has no effect if its session or attempt has ended, or if a later call \
                     has already run.",
                ),
            ],
            LockCheck::ClientHeeds => [
                tr!(self, "Clients act on replies"),
                tr!(
                    self,
                    "A client relies only on locks it was granted, and only until it releases \
                     them, learns that they are gone, or is told to stop.",
                ),
            ],
            LockCheck::UpdatesKept => [
                tr!(self, "No update is lost"),
                tr!(
                    self,
                    "Each accepted write adds one to the value of the previous write. This needs \
                     fencing.",
                ),
            ],
            LockCheck::HolderServed => [
                tr!(self, "Holders are served"),
                tr!(
                    self,
                    "The store refuses only stale tokens. It learns of each token by the time the \
                     holder has renewed its lease.",
                ),
            ],
        }
    }
}
