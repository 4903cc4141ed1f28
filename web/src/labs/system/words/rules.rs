//! The texts of the shop's checks, planted bugs and settings.

use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::labs::system::protocol::rules::{Bug, Setting};

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a check's name and its meaning.
    pub(crate) fn shop_check(self, check: ShopCheck) -> [&'static str; 2] {
        match check {
            ShopCheck::StockKept => {
                [tr!(self, "No overselling"), tr!(self, "Sales never exceed the initial stock.")]
            }
            ShopCheck::SoldOnce => [
                tr!(self, "Sold once"),
                tr!(self, "An order is sold at most once, however often it is retried."),
            ],
            ShopCheck::ShippedWasSold => [
                tr!(self, "Only sold orders ship"),
                tr!(self, "The post office ships only orders that the store has recorded as sold."),
            ],
            ShopCheck::ShippedOnce => [
                tr!(self, "Shipped once"),
                tr!(self, "The post office never ships an order twice."),
            ],
            ShopCheck::PriceWasTrue => [
                tr!(self, "The price is correct"),
                tr!(
                    self,
                    "An order is charged a price that was current at some point between its start \
                     and its sale.",
                ),
            ],
            ShopCheck::SoldIsShipped => [
                tr!(self, "Every sold order ships"),
                tr!(self, "In a long enough fault-free period, every sold order is shipped."),
            ],
            ShopCheck::ShippedInTime => [
                tr!(self, "Shipped within 5 s"),
                tr!(
                    self,
                    "An order is shipped within 5 s while a majority of the machines and the \
                     store are up. Longer timeouts than the defaults extend this deadline.",
                ),
            ],
            ShopCheck::SoldOutWasTrue => [
                tr!(self, "Sold out means sold out"),
                tr!(self, "An order is refused as sold out only if the item is out of stock."),
            ],
            ShopCheck::ErrandUnderWay => [
                tr!(self, "No order is stuck"),
                tr!(
                    self,
                    "An order that is waiting for the cache or the queue has a request pending \
                     there.",
                ),
            ],
            ShopCheck::ShopRecovers => [
                tr!(self, "The shop recovers"),
                tr!(self, "Once all faults have ended, a new order ships again."),
            ],
            ShopCheck::RingRestored => [
                tr!(self, "A recovered broker rejoins"),
                tr!(
                    self,
                    "A broker removed by a failure detector rejoins the ring once the detector \
                     trusts it again.",
                ),
            ],
        }
    }

    /// Returns a bug's description, and why the rule that it breaks is needed.
    pub(crate) fn shop_bug(self, bug: Bug) -> [&'static str; 2] {
        match bug {
            Bug::LimitIgnored => [
                tr!(self, "A shop sells out-of-stock items"),
                tr!(
                    self,
                    "A lock only decides whose turn it is. The holder must still check the stock.",
                ),
            ],
            Bug::NumberPerAttempt => [
                tr!(self, "Each retry gets a new order number"),
                tr!(self, "The store needs the order number to tell a retry from a new order."),
            ],
            Bug::SentFirst => [
                tr!(self, "An order is queued before it is sold"),
                tr!(self, "The sale may fail, and a message cannot be taken back."),
            ],
            Bug::PostForgets => [
                tr!(self, "The post office forgets what it shipped"),
                tr!(
                    self,
                    "The queue may redeliver a message, so the list of shipped orders must survive \
                     a crash.",
                ),
            ],
            Bug::OldPrice => [
                tr!(self, "The checkout reuses an old price"),
                tr!(self, "The cache cannot invalidate a copy that it does not know about."),
            ],
            Bug::SendNotAwaited => [
                tr!(self, "The checkout does not wait for the queue"),
                tr!(
                    self,
                    "Until a broker has stored the message, a crash of the shop can lose it.",
                ),
            ],
            Bug::HomeNeverMoves => [
                tr!(self, "A cache line stays on a crashed machine"),
                tr!(
                    self,
                    "If only one machine can serve a line, that machine is a single point of \
                     failure.",
                ),
            ],
            Bug::LastPieceRefused => [
                tr!(self, "A shop refuses to sell the last item"),
                tr!(self, "A refusal is an answer too, so it must be correct."),
            ],
            Bug::TillNotRestarted => [
                tr!(self, "The checkout does not restart with its shop"),
                tr!(
                    self,
                    "Recovering each layer is not enough: the code that connects them must recover \
                     too.",
                ),
            ],
            Bug::RemovalsForgotten => [
                tr!(self, "The store forgets why it removed a broker"),
                tr!(self, "The removal survives a crash, so the reason for it must survive too."),
            ],
            Bug::HomeMovesEarly => [
                tr!(self, "A cache line moves before its leases expire"),
                tr!(
                    self,
                    "Caches may use their copies from the old home until their leases expire.",
                ),
            ],
        }
    }

    /// Returns a setting's name and its trade-off.
    pub(crate) fn shop_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::KnownOrders => [
                tr!(self, "Deduplicate orders"),
                tr!(
                    self,
                    "A retried order is sold only once. The store has to remember order numbers.",
                ),
            ],
            Setting::RingBy => [
                tr!(self, "Ring's detector"),
                tr!(
                    self,
                    "Decides when a broker has failed. The leader's detector is faster than the \
                     membership controller, but may mistake a slow broker for a dead one.",
                ),
            ],
            Setting::Rush => [
                tr!(self, "Rush"),
                tr!(
                    self,
                    "Customers look at prices, prices change, and the shops order without a pause.",
                ),
            ],
        }
    }
}
