//! Deadlock prevention: the table decides at each request whether the client may wait (Rosenkrantz,
//! Stearns and Lewis 1978).
//!
//! Each transaction has an *age*, its rank in the order in which transactions began. A lower number
//! means older. Under *wait-die*, a transaction that would wait for an older one is aborted. Every
//! edge of the wait-for graph then leads to a younger transaction, so no cycle can form. Under
//! *wound-wait*, a transaction aborts the younger ones that block it, so every edge leads to an
//! older one. An aborted transaction keeps its age when it is retried. So it eventually becomes the
//! oldest, and then succeeds.
//!
//! A request's blockers are the conflicting holders *and* the conflicting waiters ahead of it,
//! since those get the lock first. Checking them once is enough, because newcomers queue behind.
//!
//! An upgrade is the exception, because it goes ahead of the existing waiters. A waiter W can thus
//! get a new edge to the upgrading holder H. That edge needs no check, because W already waited for
//! H. If W is a writer, it waited for H directly. If W is a reader, it waited for a writer ahead of
//! it, and that writer waited for H. So the ages of W and H are already in the order that the
//! policy requires.

use super::bug::Bug;
use super::command::Cause;
use super::policy::Policy;
use super::queue::Waiter;
use super::step::Step;
use super::{Owner, Place, graph};

impl Step<'_> {
    /// Applies the policy to a request that cannot be granted at once. Returns a cause if the
    /// requester must be aborted. Under wound-wait, aborts its younger blockers instead.
    pub(super) fn prevent(&mut self, place: Place, asked: &Waiter) -> Option<Cause> {
        match self.rules.policy {
            // These policies allow every wait, so deadlocks can form. A task on the Raft leader
            // ends them later, by finding the cycle or by timing out a wait (see `leader_task`).
            Policy::Detect | Policy::TimeOut => None,
            // No-wait: without waits there are no cycles.
            Policy::NoWait => Some(Cause::NoWait),
            // Wait-die: abort a requester that would wait for an older one (Rosenkrantz et al.).
            Policy::WaitDie => self.would_wait_for_older(place, asked).then_some(Cause::Died),
            // Wound-wait: abort the younger blockers, and wait for the rest (Rosenkrantz et al.).
            Policy::WoundWait => {
                for younger in self.younger_in_the_way(place, asked) {
                    let on_cycle = graph::is_on_cycle(self.table, younger);
                    self.abort_other(younger, Cause::Wounded, (on_cycle, false));
                }
                // Do not hand the victims' locks to waiters yet. This request may be an upgrade,
                // which goes ahead of those waiters, so it must be granted or queued first.
                None
            }
        }
    }

    /// Returns the clients that the request would wait for.
    fn in_the_way(&self, place: Place, asked: Waiter) -> impl Iterator<Item = Owner> {
        let lock = self.table.lock(place).expect("places are those of the list");
        // List the waiters from the back of the queue to the front. Wait-die stops at the first
        // blocker that is older than the requester. Under that policy a waiter is older than those
        // that it waits for, so an older blocker is likeliest to be at the back.
        let ahead = lock.ahead_of_newcomer(asked.upgrade);
        let counts = !self.has(Bug::AgesOfHoldersOnly);
        let ahead = ahead.filter(move |other| counts && !other.mode.is_compatible(asked.mode));
        let holders =
            lock.holders().filter(move |(_, grant)| !grant.mode.is_compatible(asked.mode));
        let all = ahead.map(|other| other.owner).chain(holders.map(|(owner, _)| owner));
        all.filter(move |owner| *owner != asked.owner)
    }

    fn age(&self, owner: Owner) -> Option<u64> {
        self.table.session(owner).and_then(|session| session.age)
    }

    fn would_wait_for_older(&self, place: Place, asked: &Waiter) -> bool {
        let own = self.age(asked.owner);
        let mut in_the_way = self.in_the_way(place, *asked);
        if self.has(Bug::DieForYounger) {
            return in_the_way.any(|other| self.age(other) > own);
        }
        in_the_way.any(|other| self.age(other) < own)
    }

    fn younger_in_the_way(&self, place: Place, asked: &Waiter) -> Vec<Owner> {
        let own = self.age(asked.owner);
        let younger = self.in_the_way(place, *asked).filter(|other| self.age(*other) > own);
        let mut younger: Vec<Owner> = younger.collect();
        younger.sort_unstable();
        younger.dedup();
        younger
    }
}
