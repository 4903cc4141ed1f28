//! Granting, queueing and waking: the operations on one lock while the table executes a command.
//!
//! An *owner* is a client, and a *place* is the index of a resource. To *wake* a waiter is to grant
//! it the lock.

use super::bug::Bug;
use super::command::{Answer, Patience, Refusal};
use super::journal::{Change, Ending};
use super::mode::Mode;
use super::note::TraceEvent;
use super::queue::{Grant, Waiter};
use super::step::{Step, WakeReason};
use super::{Owner, Place, Token};

impl Waiter {
    pub(super) const fn new(owner: Owner, request: u64, mode: Mode, patience: Patience) -> Self {
        Self { owner, request, mode, upgrade: false, patience }
    }
}

impl Step<'_> {
    /// Handles a request for a lock.
    pub(super) fn acquire(&mut self, owner: Owner, place: Place, asked: Waiter) -> Answer {
        match self.lock(place).grant_of(owner) {
            // Already held in this mode or a stronger one: repeat the grant, with its token.
            Some(grant) if grant.mode.covers(asked.mode) => {
                if self.has(Bug::GrantTwice) {
                    return self.grant(owner, place, grant.mode, asked.request, false);
                }
                Answer::Granted { token: grant.token, mode: grant.mode }
            }
            // Held shared and requested exclusively: an upgrade (Gray and Reuter's conversion).
            Some(_) => self.grant_or_queue(place, Waiter { upgrade: true, ..asked }),
            None => self.grant_or_queue(place, asked),
        }
    }

    /// Handles a request to make a held lock exclusive.
    pub(super) fn upgrade(&mut self, owner: Owner, place: Place, asked: Waiter) -> Answer {
        if self.lock(place).grant_of(owner).is_none() {
            return self.refused(owner, Refusal::NothingToUpgrade);
        }
        self.acquire(owner, place, asked)
    }

    fn grant_or_queue(&mut self, place: Place, asked: Waiter) -> Answer {
        let owner = asked.owner;
        if !std::mem::take(&mut self.table.is_told_to_grant) && !self.is_grantable(place, &asked) {
            // A client that does not want to wait (a script's `try`) is refused before any deadlock
            // policy applies.
            if asked.patience == Patience::None {
                return self.refused(owner, Refusal::WouldWait);
            }
            if let Some(cause) = self.prevent(place, &asked) {
                // The policy aborts the requester. Both flags are false: the requester is on no
                // cycle, since it does not wait yet, and the abort is this table's own decision.
                return self.abort(owner, cause, (false, false));
            }
            // Wound-wait may have aborted every blocker, so check again before queueing.
            if !self.is_grantable(place, &asked) {
                // The request conflicts with a holder or an earlier request: it waits in line.
                // Rule: queue_request, with is_grantable
                return self.queue(place, asked);
            }
        }
        self.grant(owner, place, asked.mode, asked.request, false)
    }

    /// Tells whether the request can be granted at once: it must be compatible with all other
    /// holders and, for fairness, with all waiters. An upgrade ignores the waiters.
    fn is_grantable(&mut self, place: Place, asked: &Waiter) -> bool {
        if asked.mode == Mode::Shared && self.has(Bug::ReadersOvertake) {
            return self.lock(place).is_free_for(asked.owner, asked.mode);
        }
        let lock = self.lock(place);
        let has_turn = asked.upgrade || !lock.is_awaited_against(asked.mode);
        has_turn && lock.is_free_for(asked.owner, asked.mode)
    }

    fn queue(&mut self, place: Place, asked: Waiter) -> Answer {
        let Waiter { owner, request, mode, upgrade, .. } = asked;
        let lock = self.lock(place);
        let ahead = if upgrade { lock.waiting_upgrades() } else { lock.queue_length() };
        let position = lock.enqueue(asked);
        self.session(owner).waiting = Some((place, position));
        self.record(owner, Change::Queued { place, mode, request, upgrade });
        self.trace_at(place, |resource| {
            let ahead = u8::try_from(ahead).unwrap_or(u8::MAX);
            TraceEvent::Queued { owner, resource, mode, ahead }
        });
        Answer::Queued { ahead }
    }

    /// Grants a lock to `owner` with the next fencing token (a sequencer in Burrows §2.4).
    pub(super) fn grant(
        &mut self,
        owner: Owner,
        place: Place,
        mode: Mode,
        request: u64,
        waited: bool,
    ) -> Answer {
        // No other holder conflicts: grant the lock, with a higher token than all before it.
        let token = self.token_for(owner, place);
        // Rule: grant_lock, with is_grantable
        self.lock(place).give(owner, Grant { mode, token });
        self.session(owner).held.insert(place);
        self.record(owner, Change::Granted { place, mode, token, request, waited });
        self.trace_at(place, |resource| TraceEvent::Granted { owner, resource, mode, token });
        Answer::Granted { token, mode }
    }

    /// Returns the token of a new grant.
    fn token_for(&mut self, owner: Owner, place: Place) -> Token {
        if self.has(Bug::UpgradeKeepsToken)
            && let Some(grant) = self.lock(place).grant_of(owner)
        {
            return grant.token;
        }
        let term = self.origin.term;
        if self.has(Bug::TokenPerTerm) && term != self.table.last_term {
            self.table.last_token = 0;
        }
        self.table.last_term = term;
        self.table.last_token += 1;
        self.table.last_token
    }

    /// Turns an exclusive lock into a shared one, with the same token.
    pub(super) fn downgrade(&mut self, owner: Owner, place: Place) -> Answer {
        let token = match self.lock(place).grant_of(owner) {
            Some(Grant { mode: Mode::Exclusive, token }) => token,
            Some(Grant { mode: Mode::Shared, .. }) | None => {
                return self.refused(owner, Refusal::NotExclusive);
            }
        };
        self.lock(place).give(owner, Grant { mode: Mode::Shared, token });
        self.record(owner, Change::Downgraded { place, token });
        self.trace_at(place, |resource| TraceEvent::Downgraded { owner, resource });
        self.mark_for_waking(place, WakeReason::Other);
        Answer::Downgraded { token }
    }

    /// Releases one lock of `owner`, and cancels its pending upgrade of that lock.
    pub(super) fn release(&mut self, owner: Owner, place: Place) -> Answer {
        let holder = match self.lock(place).grant_of(owner) {
            Some(_) => Some(owner),
            // Planted bug: take the lock from its first holder.
            None if self.has(Bug::ReleaseUnchecked) => {
                self.lock(place).holders().next().map(|(holder, _)| holder)
            }
            None => None,
        };
        let Some(holder) = holder else { return self.refused(owner, Refusal::NotHeld) };
        if self.table.waiting(owner).is_some_and(|(at, _)| at == place) {
            self.withdraw(owner);
        }
        self.release_lock(owner, holder, place, Ending::Released);
        Answer::Released { locks: 1 }
    }

    /// Releases all locks of `owner`, and returns their number.
    pub(super) fn release_all(&mut self, owner: Owner, ending: Ending) -> u32 {
        let mut count = 0;
        while let Some(&place) = self.session(owner).held.first() {
            self.release_lock(owner, owner, place, ending);
            count += 1;
        }
        count
    }

    /// Releases the lock that `holder` has on a resource.
    ///
    /// `owner` is the client that has asked for it. The two differ only under a planted bug.
    fn release_lock(&mut self, owner: Owner, holder: Owner, place: Place, ending: Ending) {
        self.session(holder).held.remove(&place);
        let Some(Grant { mode, token }) = self.lock(place).take(holder) else { return };
        self.record(owner, Change::Released { place, mode, token, ending });
        self.trace_at(place, |resource| TraceEvent::Released { owner: holder, resource });
        let itself = matches!(ending, Ending::Released | Ending::Ended);
        if itself && self.has(Bug::LostWakeUp) {
            return;
        }
        // The holder has released the lock: wake the clients that wait for it.
        // Rule: release_lock
        self.mark_for_waking(place, if itself { WakeReason::Release } else { WakeReason::Other });
    }

    /// Removes `owner` from the queue that it waits in, and returns the resource and the waiter.
    pub(super) fn withdraw(&mut self, owner: Owner) -> Option<(Place, Waiter)> {
        let (place, position) = self.session(owner).waiting.take()?;
        let waiter = self.lock(place).dequeue(position)?;
        self.record(owner, Change::Withdrew { place, request: waiter.request });
        self.mark_for_waking(place, WakeReason::Other);
        Some((place, waiter))
    }

    /// Marks a queue for [`Self::settle`], because its first waiters may now get the lock.
    pub(super) fn mark_for_waking(&mut self, place: Place, why: WakeReason) {
        let to_wake = self.to_wake.entry(place).or_insert(why);
        *to_wake = why.min(*to_wake);
    }

    /// Wakes the waiters of all marked queues.
    pub(super) fn settle(&mut self) {
        while let Some((place, why)) = self.to_wake.first().map(|(place, why)| (*place, *why)) {
            self.to_wake.remove(&place);
            self.wake(place, why);
        }
    }

    /// Grants the lock to the waiters in queue order, until one conflicts with a holder.
    fn wake(&mut self, place: Place, why: WakeReason) {
        let released = why == WakeReason::Release;
        let mut at_once = released && self.has(Bug::GrantBesideHolders);
        while let Some((position, waiter)) = self.lock(place).front() {
            let Waiter { owner, request, mode, .. } = *waiter;
            if !at_once && !self.lock(place).is_free_for(owner, mode) {
                break;
            }
            at_once = false;
            self.lock(place).dequeue(position);
            self.session(owner).waiting = None;
            let answer = self.grant(owner, place, mode, request, true);
            self.send_answer(owner, request, answer);
            if released && self.has(Bug::WakeOnlyOne) {
                break;
            }
        }
    }
}
