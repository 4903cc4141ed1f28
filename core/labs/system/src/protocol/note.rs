//! The trace events of the tills (the shops' checkouts) and the post (the shipping service).

use lockstep_cache::protocol::address::Word;

use super::order::{End, OrderId};

/// A trace event about an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TraceEvent {
    /// A shop has begun the order.
    Began(OrderId),
    /// The till has read the order's price.
    Priced(OrderId, Word),
    /// The order has ended at its shop.
    Ended(OrderId, End),
    /// The post has shipped a parcel for the order.
    Shipped(OrderId),
    /// The post has dropped a duplicate of an order that it has already shipped.
    ShippedBefore(OrderId),
}

impl TraceEvent {
    /// Returns the event's name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Began(_) => "order_began",
            Self::Priced(..) => "order_priced",
            Self::Ended(..) => "order_ended",
            Self::Shipped(_) => "order_shipped",
            Self::ShippedBefore(_) => "order_known",
        }
    }

    /// Returns the order that the event is about.
    #[must_use]
    pub const fn order(self) -> OrderId {
        match self {
            Self::Began(id)
            | Self::Priced(id, _)
            | Self::Ended(id, _)
            | Self::Shipped(id)
            | Self::ShippedBefore(id) => id,
        }
    }
}
