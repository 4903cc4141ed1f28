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

pub use deadline::DEADLINE_US;
pub(super) use deadline::{Promise, does_other_work};
use lockstep_framework::check::Kind;
use lockstep_framework::lab::declared::{Property, declare};
pub use monitor::{OrderOutcome, ShopMonitor};
pub(super) use recovery::LateOrder;

declare! {
    /// A check of the shop. Links store their positions: **never reorder them, and add new ones at
    /// the end.**
    ShopCheck: Property {
        /// No item is sold beyond its initial stock. Not applicable if fencing was off, or a disk
        /// was destroyed.
        StockKept = Property::always("stock_kept"),
        /// An order is sold at most once, over all its attempts. Not applicable if `known_orders`
        /// was off.
        SoldOnce = Property::always("sold_once"),
        /// The post ships only orders that were sold.
        ShippedWasSold = Property::always("shipped_was_sold"),
        /// The post ships no order twice. Not applicable if `effects_once` was off.
        ShippedOnce = Property::always("shipped_once"),
        /// An order's price was the value of its item's cache line at some time since the order
        /// began. Not applicable if `data_value` is not.
        PriceWasTrue = Property::always("price_was_true"),
        /// After a fault-free period, each order sold before it is shipped or still waits in the
        /// queue, where `delivered_again` covers it. Not applicable if the shop crashed or gave up
        /// before the message was stored, a disk was destroyed or synced late, or the order's
        /// message is a dead letter.
        SoldIsShipped = Property::within("sold_is_shipped"),
        /// A plain order (lock, price, sale, send) is shipped or sold out within 5 s of its start
        /// or of the last fault, although a minority of the machines is stopped. Longer timeouts
        /// extend the deadline. After a suspension it applies again once the delayed messages and
        /// timers are due, except to an order that was open while a setting changed.
        ShippedInTime = Property::within("shipped_in_time"),
        /// An order ends as `sold_out` only if no piece was left and the order itself got none. Not
        /// applicable if `known_orders` was off.
        SoldOutWasTrue = Property::always("sold_out_was_true"),
        /// A shop that waits for a price, or for its message to be stored, has a request pending
        /// for it.
        ErrandUnderWay = Property::always("errand_under_way"),
        /// With a detector in `ring_by`, a broker that a report has removed is added again by the
        /// first report that trusts it.
        RingRestored = Property::always("ring_restored"),
        /// Once all faults have ended, a new plain order ships within a time that follows from the
        /// settings. The check follows one order of each shop at a time, and an order in the queue
        /// gets that time again for as long as the backlog before it shrinks. Not applicable if a
        /// fault lasts, a machine's disk was destroyed, or a timeout is shorter than two round
        /// trips with a sync each (`timeouts_tight`).
        ShopRecovers = Property::within("shop_recovers"),
    }
}

impl ShopCheck {
    /// Returns the kind of property that the check tests.
    #[must_use]
    pub const fn kind(self) -> Kind {
        self.row().kind
    }
}
