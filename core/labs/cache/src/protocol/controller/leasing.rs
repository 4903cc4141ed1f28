//! The cache's side of its leases: see [`lease`](super::super::lease). A cache uses lines from a
//! *home* (the node that keeps their directory) only while it holds that home's lease. A *session*
//! with a home lasts until the lease expires or contact is lost. This file also enforces the
//! *write-back bound*: how long a line may stay modified.

use lockstep_kernel::process::NodeId;

use super::super::address::Line;
use super::super::bug::Bug;
use super::super::event::CacheEvent;
use super::super::lease::{MAX_UNANSWERED_REQUESTS, Session, renewal_us};
use super::super::message::{Body, Message, Transaction};
use super::super::note::TraceEvent;
use super::super::operation::{Operation, Outcome};
use super::super::outlet::Outlet;
use super::super::state::CacheState;
use super::super::table::Cell;
use super::{CacheController, CachedLine};

/// The maximum number of times that the retry timeout doubles.
const MAX_BACKOFF_DOUBLINGS: u8 = 2;

impl CacheController {
    /// Lists the cache's sessions, one per home, in order.
    pub fn sessions(&self) -> impl Iterator<Item = (NodeId, &Session)> {
        self.setup.placement.homes().zip(&self.sessions)
    }

    /// Returns the total number of sessions begun with all homes.
    #[must_use]
    pub fn sessions_begun(&self) -> u64 {
        // An unused slot holds a session that was never begun.
        self.sessions.iter().map(|session| u64::from(session.number)).sum()
    }

    fn session_index(&self, home: NodeId) -> usize {
        self.setup.placement.place_of_home(home)
    }

    /// Returns the session number for a message to `to`, or 0 if `to` is a cache.
    pub(super) fn session_with(&self, to: NodeId) -> u32 {
        if self.setup.placement.is_cache(to) {
            return 0;
        }
        self.sessions[self.session_index(to)].number
    }

    /// Returns when the lease from `home` expires, in microseconds of the cache's clock, or `None`
    /// if there is no lease. If the lease setting is lowered, the result changes at once. If it is
    /// raised, the result changes only after the next [`Self::attend`].
    #[must_use]
    pub fn lease_until_us(&self, home: NodeId) -> Option<u64> {
        Some(self.sessions[self.session_index(home)].renewed_us? + self.setup.shortest_lease_us)
    }

    /// Tells whether the cache may use or request `line`: leases are off, or the lease is valid.
    #[must_use]
    pub fn may_use(&self, line: Line, now_us: u64) -> bool {
        if !self.setup.variant().leases {
            return true;
        }
        let until_us = self.lease_until_us(self.assignment.home_of(line));
        until_us.is_some_and(|until_us| now_us < until_us || self.setup.bugs.has(Bug::LeaseIgnored))
    }

    /// Tells whether [`Self::attend`] has work to do: leases are on or were on at its last call, or
    /// the write-back bound has changed.
    #[must_use]
    pub const fn has_to_attend(&self) -> bool {
        self.leasing
            || self.setup.variant().leases
            || self.bound_us != self.setup.features.write_back_within_us
    }

    /// Applies changed settings and ends expired sessions. Call it first at each event. Returns the
    /// delay until the first renewal if leases have just been switched on.
    pub fn attend(&mut self, outlet: &mut dyn Outlet) -> Option<u64> {
        if self.bound_us != self.setup.features.write_back_within_us {
            self.apply_write_back_bound(outlet.now_us());
        }
        let leases = self.setup.variant().leases;
        if !leases && !self.leasing {
            return None;
        }
        if leases != self.leasing {
            return self.set_leasing(leases, outlet);
        }
        if !self.setup.bugs.has(Bug::LeaseIgnored) {
            for home in self.setup.placement.homes() {
                let until_us = self.lease_until_us(home);
                // Lease expired: stop using this home's lines (Gray and Cheriton).
                if until_us.is_some_and(|until_us| until_us <= outlet.now_us()) {
                    self.end_session(home, outlet);
                }
            }
        }
        self.setup.shortest_lease_us = self.setup.features.lease_us;
        None
    }

    /// Rereads the lease duration at a restart: it may have changed while the node was down.
    pub const fn restart(&mut self) {
        self.lease_us = self.setup.features.lease_us;
    }

    /// Handles a settings change; call it before [`Self::attend`]. Returns `true` if leases got
    /// shorter, in which case the cache must renew now.
    ///
    /// A shorter duration could end a running lease before the cache has a chance to renew it. So
    /// the lease keeps its old expiry time, but lasts at most one new duration from now. For
    /// example, if the duration drops to 100 ms, a lease with 250 ms left now has 100 ms left. The
    /// homes apply the same rule.
    ///
    /// A cache that was paused (`slept`) does not know when the change happened. It counts the
    /// shortest duration from its last renewal.
    pub fn adjust(&mut self, slept: bool, now_us: u64) -> bool {
        let before_us = std::mem::replace(&mut self.lease_us, self.setup.features.lease_us);
        let is_shorter = self.lease_us > 0 && self.lease_us < before_us;
        // A lease expires one duration after its renewal. To keep that expiry time with a shorter
        // duration, move the renewal time later, but not past now.
        if is_shorter && !slept {
            for session in &mut self.sessions {
                let later_us = |renewed_us: u64| renewed_us + before_us - self.lease_us;
                session.renewed_us = session.renewed_us.map(|it| later_us(it).min(now_us));
            }
        }
        is_shorter
    }

    /// Evicts lines until the cache is within its capacity.
    pub fn fit(&mut self, outlet: &mut dyn Outlet) {
        self.make_room(self.setup.features.capacity + 1, outlet);
    }

    /// Applies a new write-back bound, counted from now, to the lines that are already modified.
    fn apply_write_back_bound(&mut self, now_us: u64) {
        self.bound_us = self.setup.features.write_back_within_us;
        let bound_us = self.bound_us;
        for line in self.lines.iter_mut().filter(|line| line.state == CacheState::M) {
            let due_us = line.due_us.unwrap_or(u64::MAX).min(now_us + bound_us);
            line.due_us = (bound_us > 0).then_some(due_us);
        }
    }

    /// Returns the write-back bound in force, in microseconds; 0 means none.
    #[must_use]
    pub const fn bound_us(&self) -> u64 {
        self.bound_us
    }

    /// Switches leases on or off. Returns the delay until the first renewal if they are now on.
    fn set_leasing(&mut self, leases: bool, outlet: &mut dyn Outlet) -> Option<u64> {
        self.leasing = leases;
        if let Some(asked) = &mut self.asked {
            // A request sent without leases may still be in flight: restart its timeout.
            (asked.since_us, asked.again) = (outlet.now_us(), 0);
        }
        self.setup.shortest_lease_us = self.setup.features.lease_us;
        if leases {
            // Existing copies become usable again once their homes grant a lease.
            for home in self.setup.placement.homes() {
                let index = self.session_index(home);
                self.sessions[index].renewed_us = None;
                self.say_hello(home, outlet);
            }
            // Without leases, an invalidation may overtake the data of a pending read. The table
            // for leases assumes that this never happens. So drop pending reads, and request those
            // lines again.
            for number in 0..u8::try_from(self.lines.len()).expect("at most 64 lines") {
                let state = self.line(Line(number)).state;
                if matches!(state, CacheState::IS_D | CacheState::IS_D_I) {
                    self.abandon_request(Line(number), outlet);
                }
            }
            return Some(renewal_us(&self.setup.features));
        }
        if let Some(asked) = self.asked {
            self.advance_operation(asked.operation.line(), outlet);
        }
        None
    }

    /// Asks every home to renew the lease. Returns the delay until the next renewal.
    pub fn renew(&mut self, outlet: &mut dyn Outlet) -> Option<u64> {
        if !self.setup.variant().leases {
            return None;
        }
        for home in self.setup.placement.homes() {
            let session = &mut self.sessions[self.setup.placement.place_of_home(home)];
            if session.renewed_us.is_none() {
                session.in_vain += 1;
            }
            // Still no lease: the home may have given up on this session, so begin a new one.
            if session.in_vain > MAX_UNANSWERED_REQUESTS {
                self.end_session(home, outlet);
            } else {
                self.say_hello(home, outlet);
            }
        }
        Some(renewal_us(&self.setup.features))
    }

    /// Retries the pending operation if it has waited for more than two leases. A message has
    /// probably been lost, for example one sent to this node before it restarted. On the retry, the
    /// home abandons the earlier request.
    ///
    /// It is also possible that nothing was lost, and that the request is queued behind those of
    /// other caches. So the timeout doubles with each retry, up to a limit, and the request keeps
    /// its position in the home's queue.
    pub fn ask_again(&mut self, outlet: &mut dyn Outlet) {
        let Some(asked) = self.asked else { return };
        let waited_us = outlet.now_us().saturating_sub(asked.since_us);
        let line = asked.operation.line();
        let patience_us = (2 * self.setup.features.lease_us) << asked.again;
        if !self.setup.variant().leases || waited_us <= patience_us {
            return;
        }
        let state = self.line(line).state;
        let (since_us, again) = (outlet.now_us(), MAX_BACKOFF_DOUBLINGS.min(asked.again + 1));
        self.asked = Some(super::Asked { since_us, again, compared: None, ..asked });
        // An unacknowledged eviction is not retried: ending the session also releases the line.
        if state.is_given_up() && state != CacheState::I {
            self.end_session(self.assignment.home_of(line), outlet);
        } else {
            if state.awaits_copy() {
                self.abandon_request(line, outlet);
            }
            // Run the operation again even if no request was pending: the last attempt may have
            // sent none, because the cache had no lease.
            self.advance_operation(line, outlet);
        }
    }

    /// Asks `home` to renew the lease, or to grant the first lease of a session.
    pub fn say_hello(&self, home: NodeId, outlet: &mut dyn Outlet) {
        let session = self.sessions[self.session_index(home)].number;
        outlet.send(home, Message::Renew { session, sent_us: outlet.now_us() });
    }

    /// Drops all lines from `home`, and begins a new session with it.
    pub fn end_session(&mut self, home: NodeId, outlet: &mut dyn Outlet) {
        let index = self.session_index(home);
        let had_lease = self.sessions[index].renewed_us.is_some();
        self.return_copies(home, outlet);
        self.sessions[index] = self.sessions[index].next_session();
        let assignment = self.assignment;
        let dropped = self.drop_lines(|line| assignment.home_of(line) == home, outlet);
        if had_lease {
            outlet.trace(TraceEvent::LeaseOver { home, lines: dropped });
        }
        self.say_hello(home, outlet);
        assert!(self.sessions[index].renewed_us.is_none());
    }

    /// Drops the copies and requests of the lines that `is_from` selects. Returns how many.
    pub(super) fn drop_lines(
        &mut self,
        is_from: impl Fn(Line) -> bool,
        outlet: &mut dyn Outlet,
    ) -> u8 {
        self.stalled
            .retain(|(_, held)| matches!(held, Message::Coherence { line, .. } if !is_from(*line)));
        let (mut dropped, mut is_lost) = (0, false);
        for number in 0..u8::try_from(self.lines.len()).expect("at most 64 lines") {
            let line = Line(number);
            let state = self.line(line).state;
            if state == CacheState::I || !is_from(line) {
                continue;
            }
            self.drop_line(line, outlet);
            dropped += 1;
            is_lost |= self.asked.is_some_and(|asked| asked.operation.line() == line);
        }
        if let Some(asked) = self.asked.filter(|asked| is_from(asked.operation.line())) {
            self.restart_operation(asked, is_lost, outlet);
        }
        dropped
    }

    /// Restarts the pending operation after its session has ended. An eviction or flush that has
    /// lost its copy ends as `Unknown`: the cache cannot learn whether the home received the copy.
    fn restart_operation(&mut self, asked: super::Asked, is_lost: bool, outlet: &mut dyn Outlet) {
        if is_lost && matches!(asked.operation, Operation::Evict(_) | Operation::Flush(_)) {
            self.asked = None;
            return outlet.answer(Outcome::Unknown);
        }
        let (since_us, again) = (outlet.now_us(), 0);
        let (given_up, compared) = (false, None);
        self.asked = Some(super::Asked { given_up, since_us, again, compared, ..asked });
    }

    /// Abandons the pending request for `line`, and drops the messages stalled behind it.
    fn abandon_request(&mut self, line: Line, outlet: &mut dyn Outlet) {
        self.drop_line(line, outlet);
        self.stalled.retain(|(_, held)| held.about(line).is_none());
    }

    fn drop_line(&mut self, line: Line, outlet: &mut dyn Outlet) {
        let event = CacheEvent::LeaseOver;
        if let Cell::Do { actions, next } = self.cell(self.line(line).state, event) {
            let number = self.line(line).transaction;
            let transaction = Transaction { requester: self.setup.node, number };
            self.execute_cell(line, event, (actions, next), transaction, outlet);
        }
        assert_eq!(
            self.line(line).state,
            CacheState::I,
            "a cache whose lease has expired holds no copy"
        );
    }

    /// Handles a home's reply to a lease renewal.
    pub(super) fn handle_renewed(
        &mut self,
        from: NodeId,
        message: Message,
        outlet: &mut dyn Outlet,
    ) {
        let Message::Renewed { session: number, sent_us } = message else { return };
        if !self.setup.variant().leases || !self.setup.placement.homes().any(|home| home == from) {
            return;
        }
        let index = self.session_index(from);
        let session = &mut self.sessions[index];
        // Reply for another session: ignore it.
        if session.number != number {
            return;
        }
        let begins = session.renewed_us.is_none();
        // Count the lease from when the request was sent, so that it expires at this cache before
        // it expires at the home.
        session.renewed_us = session.renewed_us.max(Some(sent_us));
        session.in_vain = 0;
        if begins {
            outlet.trace(TraceEvent::SessionBegan { with: from, session: number });
        }
        if let Some(asked) = self.asked {
            let line = asked.operation.line();
            // The operation may be waiting for a valid lease. Retry after every reply, not only
            // after the session's first. Delayed replies may arrive together, and the lease that
            // the first one grants may have expired already.
            if self.assignment.home_of(line) == from {
                self.advance_operation(line, outlet);
            }
        }
    }

    /// Tells whether a message is current rather than stale. A message from a home must belong to
    /// the current session. Data and acknowledgements must also answer the pending request.
    ///
    /// Records the sender of an acknowledgement, so that a second one from that sharer is stale.
    pub(super) fn is_current_message(
        &mut self,
        (from, session): (NodeId, u32),
        line: Line,
        transaction: Transaction,
        what: &Body,
    ) -> bool {
        let is_of_session = self.setup.placement.is_cache(from)
            || from == self.assignment.home_of(line) && session == self.session_with(from);
        let own = self.line(line);
        let is_own =
            transaction == Transaction { requester: self.setup.node, number: own.transaction };
        let sharer = match what {
            Body::Data { .. } | Body::ExclusiveData { .. } | Body::RecoveredData { .. } => {
                return is_of_session && is_own && own.state.awaits_data();
            }
            Body::InvalidateAck => from,
            Body::RecoveredAck { sharer } => *sharer,
            _ => return is_of_session,
        };
        // Count each sharer once: the home may also have acknowledged on its behalf.
        let counts = is_of_session && is_own && own.state.awaits_acks();
        let is_new = counts && !own.acknowledged.contains(sharer);
        if is_new {
            let own = self.line_mut(line);
            own.acknowledged = own.acknowledged.with(sharer);
        }
        is_new
    }

    /// Tells the home that the request for `line` has been served.
    pub(super) fn send_done(&self, line: Line, outlet: &mut dyn Outlet) {
        let CachedLine { words, transaction, .. } = *self.line(line);
        let transaction = Transaction { requester: self.setup.node, number: transaction };
        self.send(self.assignment.home_of(line), line, transaction, Body::Done { words }, outlet);
    }

    /// Returns the earliest write-back deadline, in microseconds of the node's clock.
    #[must_use]
    pub fn next_due_us(&self) -> Option<u64> {
        if self.setup.features.write_back_within_us == 0 {
            return None;
        }
        self.lines.iter().filter_map(|line| line.due_us).min()
    }

    /// Writes back the lines whose deadline has come.
    pub fn write_back(&mut self, outlet: &mut dyn Outlet) {
        for number in 0..u8::try_from(self.lines.len()).expect("at most 64 lines") {
            let line = Line(number);
            let is_due = |due_us: u64| due_us <= outlet.now_us();
            if self.line(line).due_us.is_some_and(is_due) {
                outlet.trace(TraceEvent::WriteBackDue { line });
                self.present(line, CacheEvent::Replacement, outlet);
            }
        }
    }
}
