//! Orders: what they are called, and what their shop has on record of them.

use std::fmt;

use crate::labs::cache::protocol::address::Word;
use crate::labs::locks::protocol::Resource;

/// The name of an order: `c1-7`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OrderId {
    /// Its shop, from 1.
    pub shop: u8,
    /// The number of its transaction there.
    pub number: u64,
}

impl OrderId {
    /// The order that a message of the queue is about, if its first word names one.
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

/// How an order has ended for its shop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum End {
    /// Its message was sent.
    Sent,
    /// Nothing was left.
    SoldOut,
    /// It ended without a message for another reason.
    GivenUp,
    /// The shop crashed before its message was sent.
    Forgotten,
}

impl End {
    /// Every one, in the order of its number.
    pub const ALL: [Self; 4] = [Self::Sent, Self::SoldOut, Self::GivenUp, Self::Forgotten];

    /// Its name in scenario files and results.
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

/// An order, as its shop has it on record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Order {
    /// Its name.
    pub id: OrderId,
    /// What it sells, if its script sells something.
    pub item: Option<Resource>,
    /// The price that it has asked for last.
    pub price: Option<Word>,
    /// When it began, in microseconds of true time.
    pub began_us: u64,
    /// When the till said that its message is sent, in microseconds of true time.
    pub sent_us: Option<u64>,
    /// How it has ended, if it has.
    pub end: Option<End>,
}

impl Order {
    /// What its message says: `c1-7 book 12`.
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
