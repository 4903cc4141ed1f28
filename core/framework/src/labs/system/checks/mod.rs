//! The shop's end-to-end checks, which span its layers.
//!
//! Every layer may keep its own guarantees while the whole system sells a book twice. So these
//! checks compare the records of the vault, the tills, the cache and the post.

mod deadline;
mod joins;
mod monitor;
mod orders;
mod prices;
mod recovery;

use lockstep_kernel::enums::{variant_name, variants};
use strum::VariantArray;

use crate::check::Kind;
pub use deadline::DEADLINE_US;
pub(super) use deadline::{Promise, does_other_work};
pub use monitor::{OrderOutcome, ShopMonitor};
pub(super) use recovery::LateOrder;

/// A check of the shop. Links store their positions: **never reorder them, and add new ones at the
/// end.**
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum ShopCheck {
    /// No item is sold beyond its initial stock.
    StockKept,
    /// An order is sold at most once, over all its attempts.
    SoldOnce,
    /// The post ships only orders that were sold.
    ShippedWasSold,
    /// The post ships no order twice.
    ShippedOnce,
    /// An order's price was the value of its item's cache line at some time since the order began.
    PriceWasTrue,
    /// After a fault-free period, each order sold before it is shipped or still waits in the queue.
    SoldIsShipped,
    /// An order is shipped within 5 s although a minority of the machines is stopped. Longer
    /// timeouts extend the deadline.
    ShippedInTime,
    /// An order ends as sold out only if no piece was left and the order itself got none.
    SoldOutWasTrue,
    /// A shop that waits for a price, or for its message to be stored, has a request pending for
    /// it.
    ErrandUnderWay,
    /// A broker that a report has removed is added again by the first report that trusts it.
    RingRestored,
    /// Once all faults have ended, a new order ships within a time that follows from the settings.
    ShopRecovers,
}

impl ShopCheck {
    /// Every check, in the order of its number.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the check's name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }

    /// Returns the kind of property that the check tests.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::SoldIsShipped | Self::ShippedInTime | Self::ShopRecovers => Kind::Within,
            _ => Kind::Always,
        }
    }
}
