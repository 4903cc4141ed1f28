//! What a shop promises, across the layers that it stands on.
//!
//! Each layer may keep its own promises while the whole sells a book twice. So these checks put
//! side by side what the vault, the tills, the cache and the post have on record.

mod deadline;
mod joins;
mod monitor;
mod orders;
mod prices;

pub use deadline::DEADLINE_US;
pub use monitor::{OrderOutcome, ShopMonitor};

use crate::check::Kind;

/// A property of the shop. Links name them by their place in the list: **never reordered, new ones
/// come last.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ShopCheck {
    /// No item is sold more often than there were pieces.
    StockKept,
    /// An order is sold once at most, over all its attempts.
    SoldOnce,
    /// When the post ships an order, it has been sold.
    ShippedWasSold,
    /// The post ships no order twice.
    ShippedOnce,
    /// The price of an order stood in its line at some time since the order began.
    PriceWasTrue,
    /// After a fault-free period, each order sold before it is shipped or still waits in the queue.
    SoldIsShipped,
    /// With the default settings, an order is shipped within 5 s although a minority of the
    /// machines is stopped.
    ShippedInTime,
    /// An order ends as sold out only if no piece was left, and it was not sold itself.
    SoldOutWasTrue,
    /// A shop that waits for a price or for its message has a request under way for it.
    ErrandUnderWay,
    /// A broker that a report has removed is added again by the first report that trusts it.
    RingRestored,
}

impl ShopCheck {
    /// Every one, in the order of its number.
    pub const ALL: [Self; 10] = [
        Self::StockKept,
        Self::SoldOnce,
        Self::ShippedWasSold,
        Self::ShippedOnce,
        Self::PriceWasTrue,
        Self::SoldIsShipped,
        Self::ShippedInTime,
        Self::SoldOutWasTrue,
        Self::ErrandUnderWay,
        Self::RingRestored,
    ];

    /// Its name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::StockKept => "stock_kept",
            Self::SoldOnce => "sold_once",
            Self::ShippedWasSold => "shipped_was_sold",
            Self::ShippedOnce => "shipped_once",
            Self::PriceWasTrue => "price_was_true",
            Self::SoldIsShipped => "sold_is_shipped",
            Self::ShippedInTime => "shipped_in_time",
            Self::SoldOutWasTrue => "sold_out_was_true",
            Self::ErrandUnderWay => "errand_under_way",
            Self::RingRestored => "ring_restored",
        }
    }

    /// What kind of promise it is.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::SoldIsShipped | Self::ShippedInTime => Kind::Within,
            _ => Kind::Always,
        }
    }
}
