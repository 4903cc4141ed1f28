//! The execution of a script's steps, and the end of a transaction.
//!
//! An *access* is a read or write at the *vault*, the store that checks fencing tokens. A *group*
//! is the servers of one lock table, and `link` is its index.

use lockstep_raft::message::Message;
use lockstep_raft::timer::Timer;

use super::super::party::{LockContext, Locks};
use super::link::Link;
use super::record::{HistoryEntry, Operation, Outcome};
use super::transaction::{Accessing, Ending, Phase, Transaction, Why};
use super::{Client, MAX_UNHEARD, SHORTEST_PAUSE_US};
use crate::protocol::Token;
use crate::protocol::bug::Bug;
use crate::protocol::command::{Patience, TableRequest};
use crate::protocol::mode::Mode;
use crate::protocol::note::TraceEvent;
use crate::protocol::old::OldRule;
use crate::protocol::payload::{Access, Payload, Verdict};
use crate::protocol::script::{Script, Step};

/// The RNG stream for back-off delays.
const BACK_OFF_RNG_STREAM: usize = 2;
/// The maximum number of times that the bound on the back-off doubles.
const MAX_DOUBLINGS: u64 = 20;

impl Client {
    pub(super) fn set_phase(&mut self, phase: Phase) {
        let current = self.current.as_mut().expect("something is done as part of a transaction");
        current.phase = phase;
    }

    /// Starts `script` as a new transaction.
    pub(super) fn run<S: Locks>(&mut self, script: Script, context: &mut LockContext<'_, S>) {
        self.start_transaction(script, false, 0, context);
    }

    /// Starts `script` as a new transaction, which may be open. It has waited for `held_back_us`.
    pub(super) fn start_transaction<S: Locks>(
        &mut self,
        script: Script,
        is_open: bool,
        held_back_us: u64,
        context: &mut LockContext<'_, S>,
    ) {
        assert!(self.current.is_none(), "a client does one thing at a time");
        context.cancel_timer(Timer::Load);
        self.transactions += 1;
        let current = self.current.insert(Transaction::new(script, self.transactions));
        (current.is_open, current.held_back_us) = (is_open, held_back_us);
        self.begin(context);
    }

    /// Returns the time that the next operation has waited behind earlier scripts. Only a
    /// transaction's first operation has.
    pub(super) fn held_back_us(&self) -> u64 {
        let last = self.record.last().map(|operated| operated.transaction);
        let current = self.current.as_ref().filter(|current| last != Some(current.number()));
        current.map_or(0, Transaction::held_back_us)
    }

    /// Starts an attempt.
    fn begin<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        assert!(self.holds.is_empty(), "an attempt begins with nothing");
        if let Some(current) = &self.current {
            let (transaction, attempt) = (current.number(), current.attempt());
            Self::trace(TraceEvent::Began { transaction, attempt }, context);
        }
        self.advance(context);
    }

    /// Completes the current step and starts the next.
    pub(super) fn pass<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        if let Some(current) = &mut self.current {
            current.pass();
        }
        self.advance(context);
    }

    /// Starts the current step, or finishes the transaction if no step is left.
    pub(super) fn advance<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        let Some(current) = &mut self.current else { return };
        current.step_us = context.now_us();
        let Some(step) = current.step().cloned() else {
            // An open transaction keeps its locks, and waits for the user without a timer.
            if current.is_open && !self.holds.is_empty() {
                return self.set_phase(Phase::Working);
            }
            return self.finish(Ending::Done, context);
        };
        let patience = |within_us: Option<u64>| within_us.map_or(Patience::Endless, Patience::For);
        match step {
            Step::Lock { resource, mode, within_us } => {
                let (link, patience) = (self.link_of(&resource), patience(within_us));
                self.call(link, TableRequest::Acquire { resource, mode, patience }, context);
            }
            Step::Try { resource, mode } => {
                let link = self.link_of(&resource);
                let patience = Patience::None;
                self.call(link, TableRequest::Acquire { resource, mode, patience }, context);
            }
            Step::Upgrade { resource, within_us } => {
                let (link, patience) = (self.link_of(&resource), patience(within_us));
                self.call(link, TableRequest::Upgrade { resource, patience }, context);
            }
            // Update `holds` before a downgrade or release is sent, because the table may grant the
            // lock to another client before its answer arrives here.
            Step::Downgrade { resource } => {
                if let Some(held) = self.holds.get_mut(&resource) {
                    held.mode = Mode::Shared;
                }
                self.call(self.link_of(&resource), TableRequest::Downgrade { resource }, context);
            }
            Step::Release { resource } => {
                self.holds.remove(&resource);
                self.call(self.link_of(&resource), TableRequest::Release { resource }, context);
            }
            Step::ReleaseAll => {
                self.holds.clear();
                let touched = self.links.iter().position(Link::is_touched);
                self.call(touched.unwrap_or(0), TableRequest::ReleaseAll, context);
            }
            Step::Write { token, .. } => self.access(true, token, context),
            Step::Read { token, .. } => self.access(false, token, context),
            Step::Sell { .. } => self.sell(None, context),
            // No timer is needed: the shop's checkout (the till) does the task, and then ends this
            // step.
            Step::Ask(_) => self.set_phase(Phase::Working),
            Step::Work { time_us } => self.work(time_us, context),
            Step::Repeat { .. } => self.finish(Ending::Done, context),
        }
    }

    /// Works for `time_us`.
    fn work<S: Locks>(&mut self, time_us: u64, context: &mut LockContext<'_, S>) {
        self.set_phase(Phase::Working);
        context.set_timer(Timer::Work, time_us);
    }

    /// Continues after work, a back-off or the pause between transactions.
    pub(super) fn resume<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        let Some(current) = &mut self.current else { return };
        match current.phase {
            Phase::Working => {
                self.spend(context);
                self.pass(context);
            }
            Phase::BackingOff => {
                current.again();
                self.begin(context);
            }
            Phase::Resting => {
                self.transactions += 1;
                current.renumbered(self.transactions);
                self.begin(context);
            }
            Phase::Calling(_) | Phase::Accessing(_) => {}
        }
    }

    /// Adds the duration of the current step to the attempt's time worked.
    fn spend<S: Locks>(&mut self, context: &LockContext<'_, S>) {
        if let Some(current) = &mut self.current {
            current.spent_us += context.now_us().saturating_sub(current.step_us);
        }
    }

    /// Accesses the vault for the current step. A write adds one to the stored value. So it first
    /// reads that value, unless the client already knows it under the same token.
    ///
    /// `shown` is the token that the script gives with `as`, if any. The client then sends it
    /// instead of the token of its grant.
    fn access<S: Locks>(
        &mut self,
        writes: bool,
        shown: Option<Token>,
        context: &mut LockContext<'_, S>,
    ) {
        let Some(current) = &self.current else { return };
        let index = usize::from(current.place());
        let resource = current.script().subject(index).expect("it says what is used");
        let held = self.holds.get(resource);
        if self.settings.vault.is_none() {
            // Without a vault, the access only takes a moment.
            return self.work(1, context);
        }
        let token = shown.or(held.map(|held| held.token)).unwrap_or(0);
        let mode = held.filter(|_| shown.is_none()).map_or(Mode::Exclusive, |held| held.mode);
        let known = current
            .known
            .get(resource)
            .filter(|(by, _)| *by == token || self.bugs.has(Bug::StaleReadKept));
        let writes = known.filter(|_| writes).map(|(_, value)| value + 1);
        let own = shown.is_none() && held.is_some();
        let access = Access { resource: resource.clone(), token, mode, writes, sale: None };
        self.begin_access(access, own, context);
    }

    /// Records and sends a new access. `own` is true if its token is that of the client's grant.
    pub(super) fn begin_access<S: Locks>(
        &mut self,
        access: Access,
        own: bool,
        context: &mut LockContext<'_, S>,
    ) {
        self.accesses += 1;
        let number = self.accesses;
        let since_us = context.true_now_us();
        let current = self.current.as_ref().expect("an access is part of a transaction");
        self.record.push(HistoryEntry {
            operation: Operation::Access { number, access: access.clone() },
            transaction: current.number(),
            attempt: current.attempt(),
            invoked_us: since_us,
            held_back_us: self.held_back_us(),
            queued_us: None,
            completed_us: None,
            outcome: Outcome::Pending,
        });
        let accessing = Accessing { access, since_us, number, unheard: 0, own };
        self.set_phase(Phase::Accessing(accessing));
        self.send_access(context);
    }

    pub(super) fn send_access<S: Locks>(&self, context: &mut LockContext<'_, S>) {
        let Some(Phase::Accessing(accessing)) = self.current.as_ref().map(Transaction::phase)
        else {
            return;
        };
        let Some(vault) = self.settings.vault else { return };
        let (number, access) = (accessing.number, accessing.access.clone());
        context.send(vault, Message::Payload(Payload::Access { number, access }));
        context.set_timer(Timer::RequestTimeout, self.settings.request_timeout_us);
    }

    /// Handles the vault's verdict.
    pub(in crate::protocol) fn handle_verdict<S: Locks>(
        &mut self,
        number: u64,
        verdict: Verdict,
        context: &mut LockContext<'_, S>,
    ) {
        let Some(current) = &mut self.current else { return };
        let Phase::Accessing(accessing) = &mut current.phase else { return };
        // Ignore a late verdict on an earlier access.
        if accessing.number != number {
            return;
        }
        // Unknown token: the leader's report may be late or lost. Retry the access. Also renew the
        // session, because a renewal makes the leader repeat its report.
        if matches!(verdict, Verdict::Unheard { .. }) && accessing.unheard + 1 < MAX_UNHEARD {
            accessing.unheard += 1;
            context.set_timer(Timer::Retry, self.settings.retry_us);
            if accessing.own {
                let resource = accessing.access.resource.clone();
                self.renew_now(self.link_of(&resource), context);
            }
            return;
        }
        let Accessing { access, own, .. } = accessing.clone();
        self.complete(Outcome::Judged(verdict), context);
        self.spend(context);
        match verdict {
            Verdict::Read { value } if access.sale.is_some() => self.counted(value, context),
            Verdict::Read { value } => self.found(access, value, context),
            Verdict::Wrote => self.wrote(access, context),
            // Fenced off: the lock has a later holder, so retry the transaction (Kleppmann 2016).
            Verdict::Stale { .. } if own => {
                self.tally.lost += 1;
                self.mishap(Why::Judged(verdict), context);
                self.finish(Ending::Again, context);
            }
            // The vault never learned the token of a sale: retry the transaction, which gets a new
            // token.
            Verdict::Unheard { .. }
                if own
                    && access.sale.is_some()
                    && !context.rules().has(OldRule::UnheardOrdersGivenUp) =>
            {
                self.mishap(Why::Judged(verdict), context);
                self.finish(Ending::Again, context);
            }
            // Abandon a rejected sale, so that the order is not shipped.
            _ if access.sale.is_some() => {
                self.mishap(Why::Judged(verdict), context);
                self.finish(Ending::GivenUp, context);
            }
            Verdict::Stale { .. }
            | Verdict::Unheard { .. }
            | Verdict::SharedOnly
            | Verdict::UnknownResource => {
                self.mishap(Why::Judged(verdict), context);
                self.pass(context);
            }
        }
    }

    /// Stores the value that was read, then writes if the step is a write, or else moves on.
    fn found<S: Locks>(&mut self, access: Access, value: u64, context: &mut LockContext<'_, S>) {
        let Some(current) = &mut self.current else { return };
        current.known.insert(access.resource, (access.token, value));
        if let Some(Step::Write { token, .. }) = current.step() {
            let shown = *token;
            current.step_us = context.now_us();
            self.access(true, shown, context);
        } else {
            self.pass(context);
        }
    }

    fn wrote<S: Locks>(&mut self, access: Access, context: &mut LockContext<'_, S>) {
        if let (Some(current), Some(value)) = (&mut self.current, access.writes) {
            current.known.insert(access.resource, (access.token, value));
        }
        self.pass(context);
    }

    /// Records why the current step failed.
    pub(super) fn mishap<S: Locks>(&mut self, why: Why, context: &LockContext<'_, S>) {
        if let Some(current) = &mut self.current {
            self.last_mishap = Some(current.mishap(why, context.true_now_us()));
        }
    }

    /// Ends the attempt, and starts releasing all its locks.
    pub(super) fn finish<S: Locks>(&mut self, ending: Ending, context: &mut LockContext<'_, S>) {
        let current = self.current.as_mut().expect("what ends is under way");
        assert!(current.ending.is_none(), "it ends once");
        // An open transaction is never retried.
        let gives_up = current.is_open && ending == Ending::Again;
        current.ending = Some(if gives_up { Ending::GivenUp } else { ending });
        self.holds.clear();
        self.release_next_group(context);
    }

    /// Releases the locks in the next group that may have some. If no group is left, closes the
    /// ending transaction or moves to the next step.
    pub(super) fn release_next_group<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        if let Some(link) = self.links.iter().position(Link::is_touched) {
            return self.call(link, TableRequest::ReleaseAll, context);
        }
        match self.current.as_mut().and_then(|current| current.ending.take()) {
            Some(ending) => self.close(ending, context),
            None => self.pass(context),
        }
    }

    /// Closes an attempt whose locks are all released: retries, repeats or takes the next script.
    fn close<S: Locks>(&mut self, ending: Ending, context: &mut LockContext<'_, S>) {
        let Some(current) = &self.current else { return };
        let transaction = current.number();
        match ending {
            Ending::Again => return self.back_off(context),
            Ending::Done => {
                self.tally.ended += 1;
                Self::trace(TraceEvent::Ended { transaction }, context);
            }
            Ending::GivenUp => {
                self.tally.given_up += 1;
                Self::trace(TraceEvent::GaveUp { transaction }, context);
            }
        }
        if let Some(pause_us) = current.pause_us() {
            self.set_phase(Phase::Resting);
            context.set_timer(Timer::Work, pause_us.max(SHORTEST_PAUSE_US));
        } else {
            self.current = None;
            self.take_next(context);
        }
    }

    fn take_next<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        match self.waiting.pop_front() {
            Some((script, wanted_us)) => {
                self.start_transaction(script, false, context.true_now_us() - wanted_us, context);
            }
            None => self.set_load_timer(context),
        }
    }

    /// Waits for a random time, whose bound doubles with each attempt.
    fn back_off<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        let Some(current) = &self.current else { return };
        let transaction = current.number();
        let doublings = (current.attempt() - 1).min(MAX_DOUBLINGS);
        let (first_us, max_us) = self.settings.back_off_us;
        let bound_us = first_us.saturating_mul(1 << doublings).min(max_us).max(1);
        let delay_us = context.random_between(BACK_OFF_RNG_STREAM, bound_us / 2, bound_us);
        Self::trace(TraceEvent::BackedOff { transaction, delay_us }, context);
        self.set_phase(Phase::BackingOff);
        context.set_timer(Timer::Work, delay_us);
    }

    /// Abandons the running script at the user's request.
    pub(super) fn stop<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        let Some(current) = &mut self.current else { return };
        current.stopped = true;
        if current.is_live() {
            match current.ending {
                None => {
                    self.drop_step(Outcome::Unknown, context);
                    self.finish(Ending::GivenUp, context);
                }
                Some(Ending::Again) => current.ending = Some(Ending::GivenUp),
                Some(Ending::Done | Ending::GivenUp) => {}
            }
            return;
        }
        context.cancel_timer(Timer::Work);
        if matches!(current.phase, Phase::BackingOff) {
            self.close(Ending::GivenUp, context);
        } else {
            self.current = None;
            self.take_next(context);
        }
    }
}
