//! What tills and the post say of themselves.

use super::order::{End, OrderId};
use crate::labs::cache::protocol::address::Word;

/// Something has happened to an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A shop has begun it.
    Began(OrderId),
    /// The till knows its price.
    Priced(OrderId, Word),
    /// It has ended for its shop.
    Ended(OrderId, End),
    /// The post has shipped a parcel for it.
    Shipped(OrderId),
    /// The post knows it already, and ships nothing.
    ShippedBefore(OrderId),
}

impl Note {
    /// Its name in results.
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

    /// The order that it is about.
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
