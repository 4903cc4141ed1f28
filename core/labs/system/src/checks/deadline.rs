//! The check `shipped_in_time`: the shop keeps working while a minority of the machines is stopped.
//!
//! A *plain* order locks an item, reads its price, sells it and sends the message. It must be
//! shipped or refused as sold out within [`DEADLINE_US`] of its start or of the last fault,
//! whichever is later. Longer timeouts extend the deadline.
//!
//! The guarantee is suspended while an assumption is violated, and an order that misses its
//! deadline meanwhile makes the check void, with that reason. The deadline applies again once the
//! messages and timers that a fault has delayed are due. A route may be a
//! [detour](lockstep_kernel::detour), and other scripts matter because they may hold a lock
//! indefinitely.
//!
//! Row `settings_changed` of `deadline-assumptions`: The settings are not close to the defaults, or
//! the late order was open while one changed. Once you have instructed a Raft server directly, this
//! lasts for the rest of the run.
//!
//! Row `network_lossy`, `network_slow` of `deadline-assumptions`: A link is worse than the default.
//!
//! Row `clocks_stray`, `disks_slow` of `deadline-assumptions`: A clock drifts, or a disk is slow or
//! hung.
//!
//! Row `too_many_faults` of `deadline-assumptions`: Anything other than a minority of the machines
//! is stopped, or all brokers that store the late order's message are.
//!
//! Row `no_route` of `deadline-assumptions`: Two of the remaining nodes have no route to each
//! other, not even a detour.
//!
//! Row `other_work` of `deadline-assumptions`: A client runs a script that is not a plain order, or
//! an order is behind more than 8 others. Once you have instructed a node of the queue directly,
//! this lasts for the rest of the run.
//!
//! Row `dead_letter` of `deadline-assumptions`: The late order's message is a dead letter.
//!
//! Row `manual` of `deadline-assumptions`: The run is in manual mode.
//!
//! Row `disks_destroyed` of `deadline-assumptions`: A disk was destroyed. This lasts for the rest
//! of the run.

use lockstep_cache::protocol::processor::Processor;
use lockstep_framework::check::outage::hung;
use lockstep_framework::check::{Assumption, Now};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::shared_map::SharedMap;
use lockstep_kernel::time::SECOND_US;
use lockstep_kernel::world::World;
use lockstep_locks::protocol::client::Client;
use lockstep_locks::protocol::client::transaction::Transaction;
use lockstep_locks::protocol::mode::Mode;
use lockstep_locks::protocol::script::{Script, ShopCall, Step};
use lockstep_queue::checks::QueueMonitor;

use super::{ShopCheck, ShopMonitor};
use crate::excuses::is_dead_letter;
use crate::protocol::order::OrderId;

/// The time within which an order must be shipped under the default settings, in microseconds.
pub const DEADLINE_US: u64 = 5 * SECOND_US;
/// The maximum number of sold orders that may wait ahead of an order for the deadline to apply to
/// it.
pub(super) const MAX_BACKLOG: usize = 8;

const CHECK: ShopCheck = ShopCheck::ShippedInTime;

/// The deadline that a check gives to orders under the present conditions.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Promise {
    /// The time by which the effects of past faults are over. No order's time counts before.
    pub(crate) from_us: u64,
    pub(crate) within_us: u64,
    /// The reason why nothing is promised now, if any.
    pub(crate) hindrance: Option<Assumption>,
}

/// The orders that have a deadline, and the conditions of the guarantee.
#[derive(Clone, Debug, Default)]
pub(super) struct Deadlines {
    /// The time by which this run's settings extend [`DEADLINE_US`].
    extension_us: u64,
    /// The plain orders that are not shipped yet, each with the time of its start.
    open: SharedMap<OrderId, u64>,
    /// The open orders to which the guarantee never applies, each with the reason.
    exempt: SharedMap<OrderId, Assumption>,
    /// The machines that are crashed, paused or cut off from all nodes.
    stopped: NodeSet,
    /// The violated assumption that currently suspends the guarantee, if any.
    suspended_by: Option<Assumption>,
    /// The clients that do other work than plain orders.
    busy: NodeSet,
    /// The time of the last fault, or the end of other work.
    since_us: u64,
    /// No deadline lies before this time.
    next_us: u64,
    /// Whether an order with a deadline was shipped.
    pub(super) was_met: bool,
}

impl Deadlines {
    /// Returns the time within which an order must be shipped.
    pub(super) const fn within_us(&self) -> u64 {
        DEADLINE_US + self.extension_us
    }

    /// Returns the reason why the guarantee applies to no order now, if any.
    pub(super) fn hindrance(&self) -> Option<Assumption> {
        self.suspended_by.or((!self.busy.is_empty()).then_some(Assumption::OtherWork))
    }

    /// Returns the reason why the guarantee does not apply to `order` now, if any.
    fn exemption(&self, order: OrderId) -> Option<Assumption> {
        self.hindrance().or(self.exempt.get(&order).copied())
    }

    /// Records that the guarantee does not apply to `order`.
    pub(super) fn exempt(&mut self, order: OrderId, reason: Assumption) {
        if self.open.contains_key(&order) {
            self.exempt.insert(order, reason);
        }
    }

    pub(super) fn begin(&mut self, order: OrderId, began_us: u64) {
        self.open.insert(order, began_us);
        // Other settings or a lost disk may cost the order its message.
        if let Some(reason @ (Assumption::SettingsChanged | Assumption::DisksDestroyed)) =
            self.suspended_by
        {
            self.exempt(order, reason);
        }
    }

    /// Removes the deadline of `order`.
    pub(super) fn release(&mut self, order: OrderId) {
        self.open.remove(&order);
        self.exempt.remove(&order);
    }

    pub(super) fn ship(&mut self, order: OrderId) {
        self.was_met |= self.open.contains_key(&order) && self.exemption(order).is_none();
        self.release(order);
    }
}

/// Tells whether a transaction is anything but a plain order that ends by itself.
pub(crate) fn does_other_work(transaction: &Transaction) -> bool {
    transaction.is_open() || !is_plain(transaction.script())
}

/// Tells whether `script` is a plain order.
fn is_plain(script: &Script) -> bool {
    matches!(
        script.steps(),
        [
            Step::Lock { resource, mode: Mode::Exclusive, within_us: None },
            Step::Ask(ShopCall::Price(_)),
            Step::Sell { .. },
            Step::Ask(ShopCall::Send),
        ] if script.item() == Some(resource)
    )
}

impl ShopMonitor {
    /// Sets the time within which an order must be shipped. It is at least [`DEADLINE_US`].
    pub(crate) const fn set_deadline(&mut self, within_us: u64) {
        self.deadlines.extension_us = within_us.saturating_sub(DEADLINE_US);
    }

    /// Records which nodes have failed after an intervention. The first `machines` are machines.
    pub fn survey_faults<P: Process>(&mut self, world: &World<P>, machines: u8) {
        let all = NodeSet::first(u8::try_from(world.nodes().len()).expect("there are few nodes"));
        let links_up = |node: NodeId, among: NodeSet| {
            let others = among.without(node).iter();
            others.flat_map(move |other| [world.link(node, other).up, world.link(other, node).up])
        };
        let is_stopped =
            |node: &NodeId| !world.node(*node).runs() || links_up(*node, all).all(|up| !up);
        let stopped: NodeSet = NodeSet::first(machines).iter().filter(is_stopped).collect();
        let rest = all.minus(stopped);
        let has_too_many = 2 * stopped.len() >= machines.into()
            || rest.iter().any(|node| is_stopped(&node))
            || world.is_held();
        let has_routes = |node: NodeId| rest.iter().all(|other| world.has_route(node, other));
        let suspended_by = match has_too_many {
            _ if world.is_manual() => Some(Assumption::Manual),
            true => Some(Assumption::TooManyFaults),
            false => (!rest.iter().all(has_routes)).then_some(Assumption::NoRoute),
        };
        // A delayed message is a fault until it arrives.
        let delayed = world.flights().filter(|flight| flight.is_meddled_with());
        let late_us = world.late_until_us();
        let since_us = delayed.map(|it| it.due_us).fold(world.now_us().max(late_us), u64::max);
        (self.deadlines.stopped, self.deadlines.suspended_by) = (stopped, suspended_by);
        self.deadlines.since_us = since_us;
        let hangs = (!hung(world, all).is_empty()).then_some(Assumption::DisksSlow);
        let hindrance = suspended_by.or(hangs);
        self.outage.record(hindrance.is_some(), hindrance, world.now_us());
        if let Some(assumption) = suspended_by {
            self.findings.void(CHECK, assumption);
        }
    }

    /// Adds the state of links, clocks, disks and settings to [`Self::survey_faults`].
    pub(crate) fn survey_conditions(&mut self, promise: Promise) {
        self.set_deadline(promise.within_us);
        self.deadlines.since_us = self.deadlines.since_us.max(promise.from_us);
        if let Some(assumption) = promise.hindrance {
            self.deadlines.suspended_by = Some(assumption);
            self.findings.void(CHECK, assumption);
        }
    }

    /// Exempts all open orders from the guarantee, because a choice may keep them from shipping.
    pub(crate) fn exempt_open_orders(&mut self, reason: Assumption) {
        for (order, _) in self.deadlines.open.clone().iter() {
            self.deadlines.exempt(*order, reason);
        }
    }

    /// Tells whether a client does other work than plain orders.
    pub(crate) const fn has_other_work(&self) -> bool {
        !self.deadlines.busy.is_empty()
    }

    /// Records whether the worker or shop on `node` does other work than plain orders.
    pub fn observe_work(
        &mut self,
        node: NodeId,
        client: &Client,
        processor: &Processor,
        now_us: u64,
    ) {
        let runs_other = client.current().is_some_and(does_other_work);
        let deadlines = &mut self.deadlines;
        if runs_other || processor.waiting().nth(MAX_BACKLOG).is_some() {
            deadlines.busy = deadlines.busy.with(node);
            self.recovery.suspend();
            self.findings.void(CHECK, Assumption::OtherWork);
        } else if deadlines.busy.contains(node) {
            deadlines.busy = deadlines.busy.without(node);
            deadlines.since_us = deadlines.since_us.max(now_us);
        }
    }

    /// Fails the check for each order whose deadline has passed.
    pub fn observe_deadlines(&mut self, queue: &QueueMonitor, now: Now) {
        let now_us = now.moment.time_us;
        if now_us <= self.deadlines.next_us {
            return;
        }
        self.deadlines.next_us = now_us + self.deadlines.within_us();
        for (&order, began_us) in self.deadlines.open.clone().iter() {
            let due_us = self.deadlines.since_us.max(*began_us) + self.deadlines.within_us();
            if now_us <= due_us {
                self.deadlines.next_us = self.deadlines.next_us.min(due_us);
                continue;
            }
            let exemption = self.deadlines.exemption(order);
            let missing = self.missing[CHECK as usize].or(exemption);
            let missing = missing.or_else(|| self.excuse(order, queue));
            self.findings.fail_unless(missing, CHECK, vec![self.node_of(order)], (None, None), now);
            // The order gets a new deadline when the guarantee applies again.
            if exemption.is_none() || self.deadlines.exempt.contains_key(&order) {
                self.deadlines.release(order);
            }
        }
    }

    /// Returns the reason for which the queue cannot deliver the message of `order`, if any.
    fn excuse(&self, order: OrderId, queue: &QueueMonitor) -> Option<Assumption> {
        let mut messages = queue.undone().map(|(_, message)| message);
        let message =
            messages.find(|it| OrderId::of_message(&it.content.draft.body) == Some(order));
        match message {
            // Faults have combined: every broker that stores the message is stopped.
            Some(message) => (message.is_promised
                && message.disks.minus(self.deadlines.stopped).is_empty())
            .then_some(Assumption::TooManyFaults),
            None => is_dead_letter(order, queue).then_some(Assumption::DeadLetter),
        }
    }
}
