//! Failures: a cache crashes, or its lease runs out, at any moment.
//!
//! Time is what a search through all interleavings does not have. Of leases it keeps what they
//! *promise*, and lets the rest happen at any moment:
//!
//! - A lease is over when it likes, on a cache that runs: it drops what it has from the home, and
//!   says hello with the next session. How long the lease was, and what the clocks did, is left
//!   out.
//! - A home gives a cache up at any moment at which that cache has no lease of the session that the
//!   home knows: it has crashed, or its lease is over. That is the promise of the two clocks; that
//!   they keep it is not searched here, but watched in random runs.
//! - Nobody asks for a renewal, since no lease is over before it likes; but where a home has given
//!   a cache up too early, being broken, that lease ends some time. No processor asks a second time
//!   after two leases: without a restart no message is lost that it would wait for.
//! - A crash is for ever, and what is on its way from and to the node is lost with it, as on
//!   streams. What had arrived before it may be anything, since it may happen at any moment.
//!
//! So a search with failures covers what becomes of a line whatever a lost cache was doing, and not
//! restarts, nor wrong clocks, nor what a home keeps over a crash of its own.

use super::global::Global;
use super::known::Known;
use super::local::{Event, Local};
use super::step::Action;
use super::{Cells, Model};
use crate::labs::cache::protocol::bug::Bug;
use crate::labs::cache::protocol::controller::CacheController;
use crate::labs::cache::protocol::home::Home;
use crate::sim::process::NodeId;

impl Global {
    fn leases<'a>(&self, known: &'a Known) -> Option<&'a Home> {
        match self.memory(known) {
            Local::Home(home) if home.setup().variant().leases => Some(home),
            _ => None,
        }
    }

    /// Whether the home may give a node up: it has no lease of the session that the home knows.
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

    /// Whether a node's lease ends of itself: it was given up too early, and nobody renews it.
    fn is_forsaken(&self, node: NodeId, known: &Known) -> bool {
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

    /// Whether the home has somebody to give up, or a lease ends, of itself.
    pub(super) fn time_helps(&self, known: &Known) -> bool {
        let helps = |node| self.may_be_given_up(node, known) || self.is_forsaken(node, known);
        self.leases(known).is_some() && (0..self.caches).map(NodeId).any(helps)
    }

    /// A cache, and all that is on its way from it and to it, is gone for ever.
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

    /// Finds out whether what was reported as lost is: it is not if a node still has it.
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
    /// What can fail, and what a home does about it.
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
            if may_fail && state.may_end_lease(cache, known) || state.is_forsaken(cache, known) {
                actions.push(Action::EndLease(node));
            }
        }
    }

    /// A cache's lease is over.
    pub(super) fn end_lease(
        &self,
        state: &mut Global,
        node: NodeId,
        known: &mut Known,
        cells: &mut Cells,
    ) {
        if !state.is_forsaken(node, known) {
            state.failures -= 1;
        }
        if self.bugs.has(Bug::LeaseIgnored) {
            state.lapsed = state.lapsed.with(node);
        } else {
            state.happen(node, Event::EndLease, known, cells);
        }
    }
}
