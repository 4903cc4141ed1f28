//! Failures in the search: a cache may crash, or its lease may expire, at any moment.
//!
//! The search has no clocks. It keeps only the guarantee of leases, and leaves all timing open:
//!
//! - A running cache's lease may expire at any moment. The cache then drops its copies and begins
//!   the next session. Lease durations and clocks are not modelled.
//! - A home may give up on a cache whenever that cache has no lease in the session known to the
//!   home, because it has crashed or its lease has expired. The search assumes that the clocks
//!   guarantee this; random runs check it.
//! - Caches do not renew, since leases expire only when the search chooses. If a planted bug makes
//!   the home give up too early, that lease expires eventually. Processors do not retry after two
//!   leases: without restarts, no message that they wait for is lost.
//! - A crash is permanent, and loses all messages in flight to and from the node, as on streams.
//!   Since it can happen at any moment, any of these may have arrived before it.
//!
//! The search thus covers the failure of a cache at every point of a transaction. It does not cover
//! restarts, wrong clocks, or crashes of the home.

use lockstep_kernel::process::NodeId;

use super::global::Global;
use super::known::Known;
use super::local::{Event, Local};
use super::step::Action;
use super::{Cells, Model};
use crate::protocol::bug::Bug;
use crate::protocol::controller::CacheController;
use crate::protocol::home::Home;

impl Global {
    fn leases<'a>(&self, known: &'a Known) -> Option<&'a Home> {
        match self.memory(known) {
            Local::Home(home) if home.setup().variant().leases => Some(home),
            _ => None,
        }
    }

    /// Tells whether the home may give up on `node`, which has no lease in the session that the
    /// home knows.
    fn may_be_given_up(&self, node: NodeId, known: &Known) -> bool {
        let Some(home) = self.leases(known) else { return false };
        let tenancy = home.tenancies()[node.index()];
        let (_, session) = self.cache(node, known).sessions().next().expect("there is one home");
        let is_over = self.down.contains(node)
            || self.lapsed.contains(node)
            || session.number != tenancy.number;
        let early = home.setup().bugs.has(Bug::ReclaimTooEarly);
        tenancy.heard_us.is_some() && (is_over || early)
    }

    /// Tells whether the lease of `node` must expire, because the home gave up on it too early and
    /// will not renew it.
    fn lease_must_expire(&self, node: NodeId, known: &Known) -> bool {
        let Some(home) = self.leases(known) else { return false };
        let tenancy = home.tenancies()[node.index()];
        let (_, session) = self.cache(node, known).sessions().next().expect("there is one home");
        let is_known = tenancy.heard_us.is_some() || tenancy.number != session.number;
        !is_known && self.may_end_lease(node, known)
    }

    fn may_end_lease(&self, node: NodeId, known: &Known) -> bool {
        let runs = !self.down.contains(node) && !self.lapsed.contains(node);
        runs && has_lease(self.cache(node, known))
    }

    /// Tells whether a timeout is pending: the home can give up on a cache, or a lease must expire.
    pub(super) fn time_helps(&self, known: &Known) -> bool {
        let helps = |node| self.may_be_given_up(node, known) || self.lease_must_expire(node, known);
        self.leases(known).is_some() && (0..self.caches).map(NodeId).any(helps)
    }

    /// Crashes a cache permanently, and drops the messages in flight to and from it.
    pub(super) fn crash(&mut self, node: NodeId, known: &mut Known, cells: &mut Cells) {
        self.failures -= 1;
        self.happen(node, Event::Crash, known, cells);
        self.down = self.down.with(node);
        self.lapsed = self.lapsed.without(node);
        self.flights.retain(|number| {
            let flight = known.flights.get(number);
            flight.from != node && flight.to != node
        });
    }

    /// Resolves reported losses: a line's value is that of a readable copy, or else that of memory
    /// once it serves the line.
    pub(super) fn settle_losses(&mut self, known: &Known) {
        for line in self.lines() {
            if self.truth[line.index()].is_some() {
                continue;
            }
            let found = self
                .copies(line, known)
                .find(|(_, copy)| copy.state.may_read())
                .map(|(_, copy)| copy.words.get(0));
            let is_open = match self.memory(known) {
                Local::Home(home) => home.line(line).open.is_some(),
                _ => false,
            };
            let left = if is_open { None } else { self.serves(line, known) };
            self.truth[line.index()] = found.or(left);
        }
    }
}

pub(super) fn has_lease(cache: &CacheController) -> bool {
    cache.sessions().all(|(_, session)| session.renewed_us.is_some())
}

impl Model {
    /// Appends the possible failures, and the home's reactions to them, to `actions`.
    pub(super) fn failures(&self, state: &Global, known: &Known, actions: &mut Vec<Action>) {
        if state.leases(known).is_none() {
            return;
        }
        for node in 0..state.caches {
            let cache = NodeId(node);
            if state.may_be_given_up(cache, known) {
                actions.push(Action::GiveUp(node));
            }
            let may_fail = state.failures > 0;
            if may_fail && !state.down.contains(cache) {
                actions.push(Action::Crash(node));
            }
            if may_fail && state.may_end_lease(cache, known)
                || state.lease_must_expire(cache, known)
            {
                actions.push(Action::EndLease(node));
            }
        }
    }

    /// Expires the lease of `node`.
    pub(super) fn end_lease(
        &self,
        state: &mut Global,
        node: NodeId,
        known: &mut Known,
        cells: &mut Cells,
    ) {
        if !state.lease_must_expire(node, known) {
            state.failures -= 1;
        }
        if self.bugs.has(Bug::LeaseIgnored) {
            state.lapsed = state.lapsed.with(node);
        } else {
            state.happen(node, Event::EndLease, known, cells);
        }
    }
}
