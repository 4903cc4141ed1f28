//! The shop's settings and planted bugs. A link to a saved run identifies each by its position in
//! `Setting::ALL` or `Bug::ALL`: **never reorder them, and add new ones at the end.**
//!
//! The *till* is a shop's checkout, and the *post* ships parcels. The *store* is the node that
//! records sales. The store also assigns each cache line a *home*, the machine that tracks the
//! line's copies. The *keeper*, which runs on the store, decides which brokers are on the queue's
//! hash ring.

use lockstep_detectors::protocol::opinion::Detector;
use lockstep_framework::lab::declared::{Number, declare};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::planted::{Planted, planted_bugs};

/// The failure detectors whose reports can remove brokers from the ring. With `None`, only the
/// keeper removes brokers, after a period without heartbeats.
const RING_BY: [Option<Detector>; 4] =
    [None, Some(Detector::Phi), Some(Detector::Timeout), Some(Detector::Swim)];
const RING_BY_NAMES: [&str; 4] =
    ["keeper", Detector::Phi.name(), Detector::Timeout.name(), Detector::Swim.name()];

declare! {
    /// A setting of the shop.
    Setting: Number {
        /// Whether the store sells each order only once, however often it is retried.
        KnownOrders = Number::switch("known_orders", true),
        /// How failed brokers leave the ring. With `keeper`, the keeper waits for its grace period.
        /// With a detector, the leader's machine also tells the store which brokers that detector
        /// considers failed, and they are removed until it trusts them again.
        RingBy = Number::one_of("ring_by", &RING_BY_NAMES),
        /// Whether each shop orders random items without a pause, and workers pack an order in 5
        /// ms. About every 25 ms, a new customer reads up to 16 random prices at each shop and up
        /// to 96 at each machine; `shop_customers_left` counts those who had not finished by then.
        /// Each machine changes a price about every 400 ms.
        Rush = Number::switch("rush", false),
    }
}

impl Setting {
    /// Returns the setting's minimum and maximum.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        self.row().bounds
    }
}

/// The values of the shop's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SettingValues {
    /// Whether the store sells each order only once.
    pub known_orders: bool,
    /// The detector whose reports remove brokers from the ring, if any.
    pub ring_by: Option<Detector>,
    /// Whether customers rush the shop.
    pub rush: bool,
}

impl Default for SettingValues {
    /// Returns the defaults. They must never change, because shared URLs omit default values.
    fn default() -> Self {
        Self {
            known_orders: Setting::KnownOrders.row().default == 1,
            ring_by: None,
            rush: Setting::Rush.row().default == 1,
        }
    }
}

impl SettingValues {
    /// Returns the value of `setting` as a number.
    #[must_use]
    pub fn get(self, setting: Setting) -> u64 {
        match setting {
            Setting::KnownOrders => self.known_orders.into(),
            Setting::RingBy => {
                RING_BY.iter().position(|by| *by == self.ring_by).unwrap_or(0) as u64
            }
            Setting::Rush => self.rush.into(),
        }
    }

    /// Sets `setting` to `value`, clamped to its bounds.
    pub fn set(&mut self, setting: Setting, value: u64) {
        let value = usize::try_from(setting.bounds().clamp(value)).unwrap_or(0);
        match setting {
            Setting::KnownOrders => self.known_orders = value != 0,
            Setting::RingBy => self.ring_by = RING_BY[value],
            Setting::Rush => self.rush = value != 0,
        }
    }
}

planted_bugs! {
    /// A planted bug of the shop.
    pub enum Bug {
        /// A shop sells an item that is out of stock.
        LimitIgnored = "limit_ignored",
        /// A shop gives each attempt of an order a new number.
        NumberPerAttempt = "number_per_attempt",
        /// The till enqueues the order's message as soon as it knows the price, before the sale.
        SentFirst = "sent_first",
        /// The post loses its list of orders when it restarts.
        PostForgets = "post_forgets",
        /// The till reuses the last quoted price instead of reading the cache.
        OldPrice = "old_price",
        /// An order ends before its message is stored.
        SendNotAwaited = "send_not_awaited",
        /// The store never gives a cache line a new home when the old home stops responding.
        HomeNeverMoves = "home_never_moves",
        /// A shop answers "sold out" while one piece is left.
        LastPieceRefused = "last_piece_refused",
        /// After a shop restarts, its till no longer reads prices or enqueues orders.
        TillNotRestarted = "till_not_restarted",
        /// The store forgets in a crash which brokers it removed on a failure detector's report.
        RemovalsForgotten = "removals_forgotten",
        /// The store gives a cache line a new home before the leases of the old home have expired.
        HomeMovesEarly = "home_moves_early",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
