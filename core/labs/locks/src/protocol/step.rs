//! The execution of one command: a client's call, or a proposal of the leader or the collector.
//!
//! The collector detects deadlocks across tables. An *owner* is a client, and a *place* is the
//! index of a resource.
//!
//! A *step* is the execution of one command. When a step frees a lock, it does not grant the lock
//! to a waiter at once. It only marks the lock's queue, and serves the marked queues after its
//! other changes ([`Step::settle`]). Otherwise a client that loses all its locks could be granted
//! another one halfway through.

use std::cmp::Ordering;

use litemap::LiteMap;

use super::bug::Bug;
use super::command::{Answer, Call, Cause, Refusal, TableRequest};
use super::effects::{Effects, Origin};
use super::journal::{Change, Ending, Happening};
use super::mode::Mode;
use super::note::TraceEvent;
use super::queue::{Lock, Waiter};
use super::session::{Entry, Session};
use super::setting::Directives;
use super::table::LockTable;
use super::{Owner, Place, Resource, graph};

/// The execution of one command.
pub(super) struct Step<'a> {
    pub(super) table: &'a mut LockTable,
    pub(super) effects: &'a mut Effects,
    pub(super) origin: Origin,
    pub(super) rules: Directives,
    /// The queues whose waiters may now get the lock, each with the reason.
    pub(super) to_wake: LiteMap<Place, WakeReason>,
}

/// The reason why a queue's waiters may get the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum WakeReason {
    /// A holder released the lock.
    Release,
    /// Any other reason: the lock was revoked or downgraded, or the queue changed.
    Other,
}

impl<'a> Step<'a> {
    pub(super) const fn new(
        table: &'a mut LockTable,
        effects: &'a mut Effects,
        origin: Origin,
        rules: Directives,
    ) -> Self {
        Self { table, effects, origin, rules, to_wake: LiteMap::new() }
    }

    pub(super) fn has(&self, bug: Bug) -> bool {
        self.rules.bugs.has(bug)
    }

    pub(super) fn lock(&mut self, place: Place) -> &mut Lock {
        self.table.lock_mut(place)
    }

    pub(super) fn session(&mut self, owner: Owner) -> &mut Session {
        self.table.clients.get_mut(owner).expect("who is dealt with has a session")
    }

    /// Appends an event to the table's journal.
    pub(super) fn record(&mut self, owner: Owner, what: Change) {
        self.table.journal.push(Happening { index: self.origin.index, owner, what });
    }

    /// Records a trace event about the resource at `place`, unless tracing is off.
    pub(super) fn trace_at(&mut self, place: Place, note: impl FnOnce(Resource) -> TraceEvent) {
        if !self.effects.is_quiet {
            let resource = self.table.resources[usize::from(place)].clone();
            self.effects.trace(note(resource));
        }
    }

    /// Executes a client's call.
    pub(super) fn call(&mut self, owner: Owner, request: u64, call: &Call) -> Answer {
        // Reading the graph needs no session and renews no lease.
        if call.ask == TableRequest::Graph {
            return Answer::Graph(self.table.edges());
        }
        match self.table.clients.entry(owner, call.session) {
            Entry::Current => {}
            Entry::Over
                if self.has(Bug::EndedSessionReopens) && self.table.session(owner).is_none() =>
            {
                self.table.clients.open(owner, call.session)
            }
            Entry::Over
                if self.has(Bug::EndedSessionReopens)
                    && self.session(owner).number == call.session => {}
            // Ended session: refuse the call, because its locks may have new holders.
            Entry::Over => return self.refused(owner, Refusal::SessionOver),
            Entry::New => self.table.clients.open(owner, call.session),
            // Newer session: the client has abandoned the old one, so release its locks.
            Entry::Supersedes => {
                self.end_session(owner, Ending::Superseded);
                self.settle();
                self.table.clients.open(owner, call.session);
            }
        }
        let session = self.session(owner);
        // Every call renews the lease, not only a keep-alive.
        session.renewals += 1;
        if call.ask == TableRequest::KeepAlive {
            return Answer::Alive;
        }
        match session.last.as_ref().map(|(last, _)| request.cmp(last)) {
            // Delayed request: a later one has been executed, so this one must have no effect.
            Some(Ordering::Less) => return self.refused(owner, Refusal::Overtaken),
            // Duplicate: answer again, without executing it twice.
            Some(Ordering::Equal) => return self.again(owner, &call.ask),
            Some(Ordering::Greater) | None => {}
        }
        // A client waits for one lock at a time. While it waits, it may only give up.
        if session.waiting.is_some() && !self.may_ask(owner, &call.ask) {
            return self.refused(owner, Refusal::Waiting);
        }
        let answer = self.do_ask(owner, request, call);
        self.session(owner).last = Some((request, answer.clone()));
        self.settle();
        answer
    }

    pub(super) fn refused(&mut self, owner: Owner, refusal: Refusal) -> Answer {
        self.effects.trace(TraceEvent::Refused { owner, refusal });
        Answer::Refused(refusal)
    }

    /// Tells whether `owner` may make this request. A waiting client may only give up: release all
    /// its locks, or release the lock that it is upgrading.
    fn may_ask(&self, owner: Owner, ask: &TableRequest) -> bool {
        let Some((place, waiter)) = self.table.waiting(owner) else { return true };
        match ask {
            TableRequest::ReleaseAll => true,
            TableRequest::Release { resource } => {
                waiter.upgrade && self.table.place(resource) == Some(place)
            }
            TableRequest::Acquire { .. }
            | TableRequest::Upgrade { .. }
            | TableRequest::Downgrade { .. }
            | TableRequest::KeepAlive
            | TableRequest::Graph => false,
        }
    }

    /// Repeats the answer to the last request, with the current queue position if it still waits.
    fn again(&mut self, owner: Owner, ask: &TableRequest) -> Answer {
        let session = self.session(owner);
        let waiting = session.waiting;
        let (request, answer) = session.last.clone().expect("it was compared with");
        match (&answer, waiting) {
            (Answer::Queued { .. }, Some((place, position))) => {
                Answer::Queued { ahead: self.lock(place).count_ahead(position) }
            }
            (Answer::Granted { .. }, _) if self.has(Bug::GrantTwice) => {
                let Some(place) = ask.resource().and_then(|name| self.table.place(name)) else {
                    return answer;
                };
                let Some(held) = self.lock(place).grant_of(owner) else { return answer };
                let answer = self.grant(owner, place, held.mode, request, false);
                self.session(owner).last = Some((request, answer.clone()));
                answer
            }
            _ => answer,
        }
    }

    fn do_ask(&mut self, owner: Owner, request: u64, call: &Call) -> Answer {
        if call.ask == TableRequest::ReleaseAll {
            return self.end_transaction(owner, call);
        }
        if let Err(answer) = self.begin(owner, call) {
            return answer;
        }
        match &call.ask {
            TableRequest::Acquire { resource, mode, patience } => {
                self.at(owner, resource, |step, place| {
                    step.acquire(owner, place, Waiter::new(owner, request, *mode, *patience))
                })
            }
            TableRequest::Upgrade { resource, patience } => {
                self.at(owner, resource, |step, place| {
                    let mode = Mode::Exclusive;
                    step.upgrade(owner, place, Waiter::new(owner, request, mode, *patience))
                })
            }
            TableRequest::Downgrade { resource } => {
                self.at(owner, resource, |step, place| step.downgrade(owner, place))
            }
            TableRequest::Release { resource } => {
                self.at(owner, resource, |step, place| step.release(owner, place))
            }
            TableRequest::ReleaseAll | TableRequest::KeepAlive | TableRequest::Graph => {
                unreachable!("done before")
            }
        }
    }

    /// Runs `act` on the named resource, or refuses the request if there is no such resource.
    fn at(
        &mut self,
        owner: Owner,
        resource: &str,
        act: impl FnOnce(&mut Self, Place) -> Answer,
    ) -> Answer {
        match self.table.place(resource) {
            Some(place) => act(self, place),
            None => self.refused(owner, Refusal::UnknownResource),
        }
    }

    /// Begins the call's attempt if it is new. Fails with an answer if the attempt has ended.
    fn begin(&mut self, owner: Owner, call: &Call) -> Result<(), Answer> {
        let session = self.session(owner);
        let current = (session.transaction, session.attempt);
        let (transaction, attempt) = (call.transaction, call.attempt);
        match (transaction, attempt).cmp(&current) {
            // Delayed call of an earlier attempt: refuse it.
            Ordering::Less => return Err(self.refused(owner, Refusal::AttemptOver)),
            Ordering::Equal => {
                // Aborted attempt: repeat the abort, which the client may have missed.
                if let Some(cause) = session.over {
                    return Err(Answer::Aborted { transaction, attempt, cause });
                }
            }
            Ordering::Greater => {
                // A new attempt starts without locks.
                if !self.has(Bug::VictimKeepsLocks) {
                    self.release_all(owner, Ending::Superseded);
                    self.settle();
                }
                // A retry keeps its age, so that it cannot starve (Rosenkrantz et al. 1978).
                let forgets = transaction > current.0 || self.has(Bug::RetryForgetsAge);
                let session = self.session(owner);
                (session.transaction, session.attempt) = (transaction, attempt);
                session.over = None;
                if forgets {
                    session.age = None;
                }
            }
        }
        let next_age = self.table.last_age + 1;
        let session = self.session(owner);
        session.spent_us = call.spent_us;
        let age = *session.age.get_or_insert(next_age);
        self.table.last_age = self.table.last_age.max(age);
        if (transaction, attempt) != current || age == next_age {
            self.record(owner, Change::Began { transaction, attempt, age });
        }
        Ok(())
    }

    /// Ends the transaction: cancels its wait and releases all its locks.
    fn end_transaction(&mut self, owner: Owner, call: &Call) -> Answer {
        self.withdraw(owner);
        let locks = self.release_all(owner, Ending::Ended);
        let session = self.session(owner);
        let current = (session.transaction, session.attempt);
        (session.transaction, session.attempt) = current.max((call.transaction, call.attempt));
        (session.age, session.over) = (None, None);
        Answer::Released { locks }
    }

    /// Ends a session whose lease has expired, and tells whether it did. `found` is the renewal
    /// count that the leader saw when it proposed the expiry.
    pub(super) fn expire(&mut self, owner: Owner, found: u64) -> bool {
        let Some(session) = self.table.session(owner) else { return self.void(owner) };
        let Session { renewals, number: session, .. } = *session;
        // Renewed since the proposal: the lease runs again, so the session stays.
        if renewals != found && !self.has(Bug::ExpireUnchecked) {
            return self.void(owner);
        }
        let waited = self.table.waiting(owner).map(|(_, waiter)| waiter.request);
        self.record(owner, Change::Expired { session, renewals, found });
        self.effects.trace(TraceEvent::Expired { owner });
        // The client has not renewed its lease in time: end its session, which releases its locks
        // (Burrows §2.8).
        // Rule: expire_session, with end_session
        self.end_session(owner, Ending::Expired);

        // The client was waiting: tell it that no grant will come.
        if let Some(request) = waited {
            let answer = Answer::Refused(Refusal::SessionOver);
            self.effects.answers.push((owner, request, answer));
        }
        self.settle();
        true
    }

    fn end_session(&mut self, owner: Owner, ending: Ending) {
        self.withdraw(owner);
        self.release_all(owner, ending);
        self.table.clients.end(owner);
    }

    /// Reports that a proposal is out of date, and returns `false`.
    fn void(&mut self, owner: Owner) -> bool {
        self.effects.trace(TraceEvent::Void { owner });
        false
    }

    /// Tells whether `owner` still waits with this request.
    fn still_waits(&self, owner: Owner, request: u64) -> bool {
        self.table.waiting(owner).is_some_and(|(_, waiter)| waiter.request == request)
    }

    /// Ends a wait that has timed out, and aborts its transaction if `aborts`. Tells whether it
    /// did.
    pub(super) fn time_out(&mut self, owner: Owner, request: u64, aborts: bool) -> bool {
        if !self.still_waits(owner, request) {
            return self.void(owner);
        }
        if aborts {
            let on_cycle = graph::is_on_cycle(self.table, owner);
            self.abort_other(owner, Cause::WaitedTooLong, (on_cycle, false));
        } else {
            let stirs = !self.has(Bug::TimeOutWakesNobody);
            let Some((place, _)) = self.withdraw(owner) else { return false };
            if !stirs {
                self.to_wake.remove(&place);
            }
            self.record(owner, Change::TimedOut { place, request });
            self.effects.trace(TraceEvent::TimedOut { owner });
            self.send_answer(owner, request, Answer::TimedOut);
        }
        self.settle();
        true
    }

    /// Aborts the victim of a deadlock, if the deadlock still exists. Tells whether it did.
    pub(super) fn break_cycle(&mut self, owner: Owner, request: u64, claimed: bool) -> bool {
        if !self.still_waits(owner, request) {
            return self.void(owner);
        }
        let on_cycle = graph::is_on_cycle(self.table, owner);
        // The table cannot verify a cycle across tables, so it trusts a collector that claims one.
        if !on_cycle && !claimed && !self.has(Bug::WrongVictim) {
            return self.void(owner);
        }
        // The deadlock still exists: abort the victim. That releases its locks, and breaks the
        // cycle.
        // Rule: abort_victim
        self.abort_other(owner, Cause::Deadlock, (on_cycle, claimed));
        self.settle();
        true
    }

    /// Moves a waiting reader ahead of a waiting writer, if both are still deadlocked. Tells
    /// whether it did.
    pub(super) fn overtake(&mut self, owner: Owner, request: u64, before: Owner) -> bool {
        let waits = |owner: Owner| self.table.session(owner).and_then(|session| session.waiting);
        let (Some((place, behind)), Some((other, ahead))) = (waits(owner), waits(before)) else {
            return self.void(owner);
        };
        let mode_at = |position| {
            self.table.lock(place).and_then(|lock| lock.waiter_at(position)).map(|it| it.mode)
        };
        let in_order = place == other
            && ahead < behind
            && mode_at(behind) == Some(Mode::Shared)
            && mode_at(ahead) == Some(Mode::Exclusive);
        let locked = || [owner, before].iter().all(|one| graph::is_on_cycle(self.table, *one));
        if !(self.still_waits(owner, request) && in_order && locked()) {
            return self.void(owner);
        }
        let position = self.lock(place).overtake(behind, ahead);
        self.session(owner).waiting = position.map(|position| (place, position));
        self.record(owner, Change::Overtook { place, before });
        self.effects.trace(TraceEvent::Overtook { owner, before });
        self.mark_for_waking(place, WakeReason::Other);
        self.settle();
        true
    }

    /// Sends a new answer to an earlier request, and stores it for repeats of that request.
    pub(super) fn send_answer(&mut self, owner: Owner, request: u64, answer: Answer) {
        if !self.has(Bug::GrantToldOnce) {
            self.session(owner).last = Some((request, answer.clone()));
        }
        self.effects.answers.push((owner, request, answer));
    }

    /// Aborts a client other than the caller, and notifies that client. `seen` is the pair
    /// `(on_cycle, claimed)` of [`Self::abort`].
    pub(super) fn abort_other(&mut self, owner: Owner, cause: Cause, seen: (bool, bool)) {
        let request = self.session(owner).last.as_ref().map(|(request, _)| *request);
        let answer = self.abort(owner, cause, seen);
        if let Some(request) = request {
            self.send_answer(owner, request, answer);
        }
    }

    /// Aborts the client's attempt: cancels its wait and releases all its locks.
    ///
    /// The two flags are only recorded in the journal. `on_cycle` tells whether the client is on a
    /// cycle of this table. `claimed` tells whether the collector requested the abort.
    pub(super) fn abort(
        &mut self,
        owner: Owner,
        cause: Cause,
        (on_cycle, claimed): (bool, bool),
    ) -> Answer {
        let session = self.session(owner);
        session.over = Some(cause);
        let Session { transaction, attempt, .. } = *session;
        self.record(owner, Change::Aborted { transaction, attempt, cause, on_cycle, claimed });
        self.effects.trace(TraceEvent::Aborted { owner, cause });
        self.withdraw(owner);
        if !self.has(Bug::VictimKeepsLocks) {
            self.release_all(owner, Ending::Aborted);
        }
        Answer::Aborted { transaction, attempt, cause }
    }
}
