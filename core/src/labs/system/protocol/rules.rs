//! What can be set and what can be broken in the shop. Links name both by their place in `ALL`:
//! **never reordered, new ones come last.**

use crate::labs::detectors::protocol::opinion::Detector;
use crate::sim::bounds::Bounds;
use crate::sim::planted::{Planted, planted_bugs};

/// The detectors that the ring can go by; at first none but the keeper's own grace.
const RING_BY: [Option<Detector>; 4] =
    [None, Some(Detector::Phi), Some(Detector::Timeout), Some(Detector::Swim)];

/// Something that can be set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Setting {
    /// Whether the store takes each order once, however often it is tried.
    KnownOrders,
    /// Who finds out that a broker has failed.
    RingBy,
}

impl Setting {
    /// Every one, in the order of its number.
    pub const ALL: [Self; 2] = [Self::KnownOrders, Self::RingBy];

    /// Its name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::KnownOrders => "known_orders",
            Self::RingBy => "ring_by",
        }
    }

    /// The least and the greatest that it may be.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::KnownOrders => Bounds::SWITCH,
            Self::RingBy => Bounds::new(0, RING_BY.len() as u64 - 1),
        }
    }

    /// The names of what it can be, in the order of their numbers, if they have names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        match self {
            Self::KnownOrders => Vec::new(),
            Self::RingBy => RING_BY.map(|by| by.map_or("keeper", Detector::name)).into(),
        }
    }
}

/// How the shop is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Features {
    /// Whether the store takes each order once.
    pub known_orders: bool,
    /// The detector whose word the keeper of the ring takes, if there is one.
    pub ring_by: Option<Detector>,
}

impl Default for Features {
    /// Never changes: links leave out what is as here.
    fn default() -> Self {
        Self { known_orders: true, ring_by: None }
    }
}

impl Features {
    /// The number that a setting is set to.
    #[must_use]
    pub fn get(self, setting: Setting) -> u64 {
        match setting {
            Setting::KnownOrders => self.known_orders.into(),
            Setting::RingBy => {
                RING_BY.iter().position(|by| *by == self.ring_by).unwrap_or(0) as u64
            }
        }
    }

    /// Sets a setting. A number that is out of bounds is brought within them.
    pub fn set(&mut self, setting: Setting, value: u64) {
        let value = usize::try_from(setting.bounds().clamp(value)).unwrap_or(0);
        match setting {
            Setting::KnownOrders => self.known_orders = value != 0,
            Setting::RingBy => self.ring_by = RING_BY[value],
        }
    }
}

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A shop sells though nothing is left.
        LimitIgnored = "limit_ignored",
        /// A shop gives each attempt of an order a number of its own.
        NumberPerAttempt = "number_per_attempt",
        /// The till puts the message as soon as it knows the price, before the sale.
        SentFirst = "sent_first",
        /// The post loses its list of orders when it restarts.
        PostForgets = "post_forgets",
        /// The till takes the price of the last order, and does not ask the cache.
        OldPrice = "old_price",
        /// An order ends before its message is stored.
        SendNotAwaited = "send_not_awaited",
        /// The store never moves a line away from a silent home.
        HomeNeverMoves = "home_never_moves",
        /// A shop answers "sold out" while one piece is left.
        LastPieceRefused = "last_piece_refused",
        /// A shop's till does not run errands after the shop has restarted.
        TillNotRestarted = "till_not_restarted",
        /// The store forgets in a crash which brokers it removed because of reports.
        RemovalsForgotten = "removals_forgotten",
        /// The store moves a line before the leases that its old home granted have expired.
        HomeMovesEarly = "home_moves_early",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
