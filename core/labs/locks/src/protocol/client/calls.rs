//! The client's calls to the tables, and its handling of their answers.
//!
//! Each lock table runs on one *group* of servers. The argument `link` is the index of that group.
//! A *try* is one transmission of a request, and an *attempt* is one run of a transaction. Raft's
//! messages, however, carry the number of the try in a field named `attempt`.

use std::rc::Rc;

use lockstep_kernel::process::NodeId;
use lockstep_raft::message::Reply;
use lockstep_raft::timer::Timer;

use super::super::party::{LockContext, Locks};
use super::link::Link;
use super::record::{HistoryEntry, Operation, Outcome, complete, queued};
use super::transaction::{Calling, Ending, Phase, Transaction, Why};
use super::{Client, Held};
use crate::protocol::Resource;
use crate::protocol::bug::Bug;
use crate::protocol::command::{Action, Answer, Call, Cause, Refusal, TableRequest};
use crate::protocol::note::TraceEvent;
use crate::protocol::old::OldRule;

impl Client {
    /// Wraps `ask` in a call with the current session, transaction and attempt.
    fn call_of(&self, link: usize, ask: TableRequest) -> Call {
        let session = self.links[link].session();
        let current = self.current.as_ref();
        let (transaction, attempt, spent_us) = current
            .map_or((self.transactions, 1, 0), |current| {
                (current.number(), current.attempt(), current.spent_us)
            });
        Call { session, transaction, attempt, spent_us, ask }
    }

    /// Records a new request and sends it to the table of group `link`.
    pub(super) fn call<S: Locks>(
        &mut self,
        link: usize,
        ask: TableRequest,
        context: &mut LockContext<'_, S>,
    ) {
        let call = self.call_of(link, ask.clone());
        let (transaction, attempt, session) = (call.transaction, call.attempt, call.session);
        let command = Rc::new(Action::Call(call).into());
        self.links[link].enter(ask != TableRequest::ReleaseAll);
        let request = self.links[link].next_request();
        let group = u8::try_from(link).expect("there are fewer groups than nodes");
        let since_us = context.true_now_us();
        self.record.push(HistoryEntry {
            operation: Operation::Call { group, session, request, ask: ask.clone() },
            transaction,
            attempt,
            invoked_us: since_us,
            held_back_us: self.held_back_us(),
            queued_us: None,
            completed_us: None,
            outcome: Outcome::Pending,
        });
        let calling = Calling {
            ask,
            since_us,
            ahead: None,
            link: group,
            request,
            tries: 0,
            to: self.links[link].target(),
            command,
            heard: false,
            refused: false,
        };
        self.set_phase(Phase::Calling(calling));
        self.keep_alive(context);
        self.send_call(context);
    }

    /// Sends the next try of the outstanding call.
    fn send_call<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        let Some(current) = &mut self.current else { return };
        let Phase::Calling(calling) = &mut current.phase else { return };
        calling.tries += 1;
        (calling.heard, calling.refused) = (false, false);
        let link = &mut self.links[usize::from(calling.link)];
        calling.to = link.target();
        link.send(calling.request, calling.tries, Rc::clone(&calling.command), context);
        context.set_timer(Timer::RequestTimeout, self.settings.request_timeout_us);
    }

    /// Repeats the outstanding call to a table or access to the vault. `late` is true after a
    /// timeout, and false after a temporary refusal.
    pub(super) fn ask_again<S: Locks>(&mut self, late: bool, context: &mut LockContext<'_, S>) {
        let Some(current) = &self.current else { return };
        match &current.phase {
            Phase::Calling(calling) => {
                // No reply at all: the server may be down, so try another.
                if late && !calling.heard {
                    let link = &mut self.links[usize::from(calling.link)];
                    link.turn_from(calling.to, None, context.rules());
                }
                context.cancel_timer(Timer::Retry);
                self.send_call(context);
            }
            Phase::Accessing(_) => {
                context.cancel_timer(Timer::Retry);
                self.send_access(context);
            }
            Phase::Working | Phase::BackingOff | Phase::Resting => {}
        }
    }

    /// Handles a server's reply.
    pub(in crate::protocol) fn answered<S: Locks>(
        &mut self,
        from: NodeId,
        (request, attempt): (u64, u32),
        reply: Reply<Answer>,
        context: &mut LockContext<'_, S>,
    ) {
        let link = self.links.iter().position(|link| link.group().contains(from));
        let Some(link) = link else { return };
        match reply {
            Reply::NotLeader(leader) => {
                self.redirect(link, (request, attempt), (from, leader), context)
            }
            Reply::Applied(answer) => self.hear(link, request, &answer, context),
        }
    }

    /// Handles a "not the leader" reply to a keep-alive or to the outstanding call.
    fn redirect<S: Locks>(
        &mut self,
        link: usize,
        (request, attempt): (u64, u32),
        (from, leader): (NodeId, Option<NodeId>),
        context: &mut LockContext<'_, S>,
    ) {
        if self.links[link].renews_by(request, attempt) {
            let call = self.call_of(link, TableRequest::KeepAlive);
            let tried = (request, attempt);
            if !self.links[link].renew_elsewhere(tried, (from, leader), call, context) {
                context.set_timer(Timer::Renewal, self.settings.retry_us);
            }
            return;
        }
        let calling = self.current.as_mut().and_then(|current| current.calling(link));
        let Some(calling) = calling else { return };
        // Ignore a reply to an earlier try, and a duplicate of a reply that was already handled.
        if (calling.request, calling.tries) != (request, attempt) || calling.refused {
            return;
        }
        (calling.refused, calling.heard) = (true, true);
        self.links[link].turn_from(from, leader, context.rules());
        // If the reply names the leader, send the call there at once. Otherwise an election may be
        // under way, so wait first.
        if leader.is_some() {
            self.send_call(context);
        } else {
            context.set_timer(Timer::Retry, self.settings.retry_us);
        }
    }

    /// Handles a table's answer to a keep-alive or to a call.
    fn hear<S: Locks>(
        &mut self,
        link: usize,
        request: u64,
        answer: &Answer,
        context: &mut LockContext<'_, S>,
    ) {
        if self.links[link].renewed(request) {
            self.set_renewal_timer(context);
        }
        let calling = self.current.as_mut().and_then(|current| current.calling(link));
        let calling = calling.filter(|calling| calling.request == request);
        match *answer {
            // An abort counts only for the attempt that it names, since answers can be delayed.
            Answer::Aborted { transaction, attempt, cause } => {
                let is_it = |current: &Transaction| {
                    (current.number(), current.attempt()) == (transaction, attempt)
                };
                if self.current.as_ref().is_some_and(is_it) {
                    self.aborted(link, Some(cause), (request, answer), context);
                }
            }
            // Session ended: its locks are lost. Ignore an answer about an earlier session.
            Answer::Refused(Refusal::SessionOver) => {
                let ignores = calling.is_none() && self.bugs.has(Bug::LostSessionIgnored);
                if self.links[link].is_current(request) && !ignores {
                    self.lose_session(link, (request, answer), context);
                }
            }
            // The table has moved past this attempt: treat that as an abort with an unknown cause.
            Answer::Refused(Refusal::AttemptOver) => {
                if calling.is_some() {
                    self.aborted(link, None, (request, answer), context);
                }
            }
            // The grant will follow, but may be lost. So the request timer keeps running, and
            // repeats the request.
            Answer::Queued { ahead } => {
                if let Some(calling) = calling {
                    (calling.ahead, calling.heard) = (Some(ahead), true);
                    queued(&mut self.record, context.true_now_us());
                }
            }
            Answer::Granted { .. }
            | Answer::Downgraded { .. }
            | Answer::Released { .. }
            | Answer::Refused(_)
            | Answer::TimedOut => {
                if let Some(calling) = calling {
                    let ask = calling.ask.clone();
                    let outcome = Outcome::Answered(answer.clone());
                    self.complete(outcome, context);
                    self.handle_final_answer(link, &ask, answer, context);
                }
            }
            // These answers need no further action.
            Answer::Alive | Answer::Graph(_) | Answer::Done { .. } => {}
        }
    }

    /// Continues the script after the final answer to `ask`.
    fn handle_final_answer<S: Locks>(
        &mut self,
        link: usize,
        ask: &TableRequest,
        answer: &Answer,
        context: &mut LockContext<'_, S>,
    ) {
        match (ask, answer) {
            (TableRequest::ReleaseAll, _) => {
                self.links[link].untouch();
                self.release_next_group(context);
            }
            (
                TableRequest::Acquire { resource, .. } | TableRequest::Upgrade { resource, .. },
                Answer::Granted { token, mode },
            ) => {
                let since_us = context.true_now_us();
                let held = Held { mode: *mode, token: *token, since_us };
                self.record_grant(resource, held, context);
                self.pass(context);
            }
            // Timed out or refused: the script cannot continue without the lock.
            (TableRequest::Acquire { .. } | TableRequest::Upgrade { .. }, Answer::TimedOut) => {
                self.mishap(Why::TimedOut, context);
                self.finish(Ending::GivenUp, context);
            }
            (
                TableRequest::Acquire { .. } | TableRequest::Upgrade { .. },
                Answer::Refused(refusal),
            ) => {
                self.mishap(Why::Refused(*refusal), context);
                self.finish(Ending::GivenUp, context);
            }
            // A refused release or downgrade does not stop the script.
            (_, Answer::Refused(refusal)) => {
                self.mishap(Why::Refused(*refusal), context);
                self.pass(context);
            }
            _ => self.pass(context),
        }
    }

    /// Records a grant. If the client already held the lock, as in an upgrade, no other client has
    /// held it exclusively meanwhile. So the value that this client has read stays valid under the
    /// new token.
    fn record_grant<S: Locks>(
        &mut self,
        resource: &Resource,
        mut held: Held,
        context: &mut LockContext<'_, S>,
    ) {
        if let Some(before) = self.holds.get(resource) {
            held.since_us = before.since_us;
            let known = self.current.as_mut().and_then(|current| current.known.get_mut(resource));
            if let Some((token, _)) = known.filter(|(token, _)| *token == before.token) {
                *token = held.token;
            }
        }
        // The lock is granted: keep its token, which each access must show to the store.
        // Rule: hold_lock
        self.holds.insert(resource.clone(), held);
        let note = TraceEvent::Holds { resource: resource.clone(), token: held.token };
        Self::trace(note, context);
    }

    /// Handles the abort of the current attempt by the table of group `link`.
    fn aborted<S: Locks>(
        &mut self,
        link: usize,
        cause: Option<Cause>,
        (request, answer): (u64, &Answer),
        context: &mut LockContext<'_, S>,
    ) {
        if self.is_gone(link, (request, answer), context) {
            self.tally.aborted += 1;
            self.mishap(Why::Aborted(cause), context);
            self.finish(Ending::Again, context);
        }
    }

    /// Handles the end of the session with group `link`, which has released the locks there.
    fn lose_session<S: Locks>(
        &mut self,
        link: usize,
        (request, answer): (u64, &Answer),
        context: &mut LockContext<'_, S>,
    ) {
        let touched = self.links[link].is_touched();
        let releases = self.current.as_mut().and_then(|current| current.calling(link)).is_some();
        // The lease has run out, so its locks are lost: begin the transaction again (Burrows §2.8).
        Self::trace(TraceEvent::LostSession, context);
        // Rule: lose_session
        self.links[link].end_session();
        if (touched || releases) && self.is_gone(link, (request, answer), context) {
            self.tally.lost += 1;
            self.mishap(Why::LostSession, context);
            self.finish(Ending::Again, context);
        }
    }

    /// Handles the loss of all locks in group `link`, and interrupts the current step. Returns
    /// `true` if the caller must end the attempt.
    ///
    /// Returns `false` if the attempt has already ended or is ending. An ending attempt just goes
    /// on to release its locks in the other groups.
    fn is_gone<S: Locks>(
        &mut self,
        link: usize,
        (request, answer): (u64, &Answer),
        context: &mut LockContext<'_, S>,
    ) -> bool {
        let Some(current) = &mut self.current else { return false };
        if !current.is_live() {
            return false;
        }
        let ends = current.ending.is_some();
        let calling = current.calling(link).map(|calling| calling.request);
        self.links[link].untouch();
        if ends && calling.is_none() {
            return false;
        }
        let is_answer = calling == Some(request);
        let outcome = if is_answer { Outcome::Answered(answer.clone()) } else { Outcome::Unknown };
        self.drop_step(outcome, context);
        if ends {
            self.release_next_group(context);
        }
        !ends
    }

    /// Records the outcome of the outstanding operation, and cancels its timers.
    pub(super) fn complete<S: Locks>(
        &mut self,
        outcome: Outcome,
        context: &mut LockContext<'_, S>,
    ) {
        complete(&mut self.record, context.true_now_us(), outcome);
        context.cancel_timer(Timer::RequestTimeout);
        context.cancel_timer(Timer::Retry);
    }

    /// Interrupts the current step. An outstanding operation is recorded with `outcome`.
    pub(super) fn drop_step<S: Locks>(
        &mut self,
        outcome: Outcome,
        context: &mut LockContext<'_, S>,
    ) {
        let Some(current) = &self.current else { return };
        match current.phase {
            Phase::Calling(_) | Phase::Accessing(_) => self.complete(outcome, context),
            Phase::Working | Phase::BackingOff | Phase::Resting => {
                context.cancel_timer(Timer::Work);
            }
        }
    }

    /// Starts the renewal timer, unless it already runs.
    fn keep_alive<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        if !self.renewing {
            (self.renewing, self.renewed_all_us) = (true, context.steady_now_us());
            self.set_renewal_timer(context);
        }
    }

    /// Schedules the next renewal a third of the lease from now. That leaves time to retry if the
    /// keep-alive is lost. While a keep-alive is unanswered, the delay is at most the request
    /// timeout.
    pub(super) fn set_renewal_timer<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        self.lease_us = self.settings.features.lease_us;
        let part = if self.bugs.has(Bug::RenewTooLate) { 1 } else { 3 };
        let third_us = self.settings.features.lease_us / part;
        let waits = self.links.iter().any(Link::is_renewing);
        let time_us = if waits { third_us.min(self.settings.request_timeout_us) } else { third_us };
        // All tables share one timer, which each answered keep-alive restarts. Frequent renewals
        // with one table could thus postpone the renewal with another forever. So cap the delay,
        // counting from the last time that all sessions were renewed.
        let has_several = self.links.iter().filter(|link| link.is_open()).nth(1).is_some();
        let time_us = if has_several && !context.rules().has(OldRule::RenewalsPutOff) {
            let latest_us = self.renewed_all_us + (self.lease_us / 2).max(third_us);
            time_us.min(latest_us.saturating_sub(context.steady_now_us()))
        } else {
            time_us
        };
        context.set_timer(Timer::Renewal, time_us);
    }

    /// Renews the session with group `link` now, unless a keep-alive is outstanding. A renewal also
    /// makes the leader report the client's tokens to the vault again.
    pub(super) fn renew_now<S: Locks>(&mut self, link: usize, context: &mut LockContext<'_, S>) {
        if !self.links[link].is_renewing() {
            let call = self.call_of(link, TableRequest::KeepAlive);
            self.links[link].renew(call, context);
            self.set_renewal_timer(context);
        }
    }

    /// Sends a keep-alive to every table with which the client has an open session.
    pub(super) fn renew<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        for link in 0..self.links.len() {
            if self.links[link].is_open() {
                let call = self.call_of(link, TableRequest::KeepAlive);
                self.links[link].renew(call, context);
            }
        }
        self.renewing = self.links.iter().any(Link::is_open);
        self.renewed_all_us = context.steady_now_us();
        if self.renewing {
            self.set_renewal_timer(context);
        }
    }
}
