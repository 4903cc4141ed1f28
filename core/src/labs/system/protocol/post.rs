//! The post: it ships a parcel when a worker has an order's message booked.
//!
//! The queue's ledger knows a message that comes twice. That is not enough here: an order that is
//! tried again may be sent in two messages. So the post knows orders by their own numbers.

use super::note::Note;
use super::order::OrderId;
use super::rules::{Bug, Bugs};
use crate::sim::shared::SharedList;
use crate::sim::shared_map::SharedSet;

/// The post. It stands for a database: a crash costs it nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Post {
    known: SharedSet<OrderId>,
    parcels: SharedList<OrderId>,
}

impl Post {
    /// As it comes back after a crash.
    #[must_use]
    pub fn recovered(&self, bugs: Bugs) -> Self {
        let known =
            if bugs.has(Bug::PostForgets) { SharedSet::default() } else { self.known.clone() };
        Self { known, parcels: self.parcels.clone() }
    }

    /// Every parcel that has left, in order. It is kept for the checks; no rule reads it.
    #[must_use]
    pub const fn parcels(&self) -> &SharedList<OrderId> {
        &self.parcels
    }

    /// A worker hands a parcel in. `once`: it is not shipped if its order is known.
    pub fn ship(&mut self, order: OrderId, once: bool) -> Note {
        if once && self.known.contains(&order) {
            return Note::ShippedBefore(order);
        }
        self.known.insert(order);
        self.parcels.push(order);
        Note::Shipped(order)
    }
}
