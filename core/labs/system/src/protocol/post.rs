//! The post: the shipping service. A worker takes an order's message from the queue and records it
//! in the *ledger*, the database of processed messages. The post then ships a parcel.
//!
//! The ledger detects a message that is delivered twice. That is not enough here, because a retried
//! order may be sent in two different messages. So the post deduplicates by order number.

use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedSet;

use super::note::TraceEvent;
use super::order::OrderId;
use super::rules::{Bug, Bugs};

/// The shipping service. It models a database, so its state survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Post {
    known: SharedSet<OrderId>,
    parcels: SharedList<OrderId>,
}

impl Post {
    /// Returns the post's state after a crash.
    #[must_use]
    pub fn recovered(&self, bugs: Bugs) -> Self {
        let known =
            if bugs.has(Bug::PostForgets) { SharedSet::default() } else { self.known.clone() };
        Self { known, parcels: self.parcels.clone() }
    }

    /// Returns all shipped parcels, oldest first. They are kept for the checks; the protocol never
    /// reads them.
    #[must_use]
    pub const fn parcels(&self) -> &SharedList<OrderId> {
        &self.parcels
    }

    /// Ships a worker's parcel for `order`. If `once` is true, skips an order that was shipped
    /// before.
    pub fn ship(&mut self, order: OrderId, once: bool) -> TraceEvent {
        // Duplicate: a redelivery or a retry must not ship a second parcel.
        if once && self.known.contains(&order) {
            // Rule: ship_once
            return TraceEvent::ShippedBefore(order);
        }
        // Not known as a duplicate: ship the order, and remember its number to recognise one.
        self.known.insert(order);
        // Rule: ship
        self.parcels.push(order);
        TraceEvent::Shipped(order)
    }
}
