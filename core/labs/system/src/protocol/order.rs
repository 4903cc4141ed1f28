//! Orders: their names, and their shop's record of them.

use std::fmt;

use lockstep_cache::protocol::address::Word;
use lockstep_locks::protocol::Resource;

/// The name of an order, such as `c1-7` for transaction 7 of shop 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OrderId {
    /// The shop's number, counted from 1.
    pub shop: u8,
    /// The number of the order's transaction at that shop.
    pub number: u64,
}

impl OrderId {
    /// Parses the first word of a queue message as the name of an order.
    #[must_use]
    pub fn of_message(body: &str) -> Option<Self> {
        let (shop, number) = body.split(' ').next()?.strip_prefix('c')?.split_once('-')?;
        Some(Self { shop: shop.parse().ok()?, number: number.parse().ok()? })
    }
}

impl fmt::Display for OrderId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "c{}-{}", self.shop, self.number)
    }
}

/// The way in which an order ended at its shop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum End {
    /// The order's message was sent.
    Sent,
    /// The item was sold out.
    SoldOut,
    /// The shop abandoned the order before sending its message, for example because a lock was
    /// refused.
    GivenUp,
    /// The shop crashed before the order's message was sent.
    Forgotten,
}

impl End {
    /// All endings, in declaration order.
    pub const ALL: [Self; 4] = [Self::Sent, Self::SoldOut, Self::GivenUp, Self::Forgotten];

    /// Returns the ending's name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::SoldOut => "sold_out",
            Self::GivenUp => "given_up",
            Self::Forgotten => "forgotten",
        }
    }
}

/// A shop's record of an order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Order {
    /// The order's name.
    pub id: OrderId,
    /// The item, if the script sells one.
    pub item: Option<Resource>,
    /// The last price read for the order.
    pub price: Option<Word>,
    /// The start of the order, in microseconds of *true time*: the simulator's clock, not a node's.
    pub began_us: u64,
    /// The time for which it waited behind the shop's earlier scripts before that, in microseconds.
    pub held_back_us: u64,
    /// The time at which the till reported the message as sent, in microseconds of true time.
    pub sent_us: Option<u64>,
    /// The order's ending, once it has ended.
    pub end: Option<End>,
}

impl Order {
    /// Returns the body of the order's queue message, such as `c1-7 book 12`.
    #[must_use]
    pub fn message(&self) -> String {
        let words = [
            Some(self.id.to_string()),
            self.item.as_ref().map(ToString::to_string),
            self.price.map(|price| price.to_string()),
        ];
        words.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}
