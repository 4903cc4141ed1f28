//! The till of a shop: it runs the errands of the script that the shop's lock client works through.
//!
//! It knows no protocol, and none knows it. Whenever something has happened on its node, it looks
//! at its neighbours and says what is to be done next: only what a person could ask of them too.

use super::note::Note;
use super::order::{End, Order, OrderId};
use super::rules::{Bug, Bugs};
use crate::labs::brokers::protocol::producer;
use crate::labs::brokers::protocol::producer::Producer;
use crate::labs::cache::protocol::address::{Line, Word};
use crate::labs::cache::protocol::operation::Outcome;
use crate::labs::cache::protocol::processor;
use crate::labs::cache::protocol::processor::Processor;
use crate::labs::locks::protocol::client::Client;
use crate::labs::locks::protocol::client::transaction::{Phase, Why};
use crate::labs::locks::protocol::script::{Errand, Step};
use crate::sim::shared::SharedList;

/// Who shares a node with the till.
#[derive(Clone, Copy, Debug)]
pub struct Neighbours<'a> {
    /// It works through the script.
    pub client: &'a Client,
    /// It reads prices.
    pub processor: &'a Processor,
    /// It puts messages.
    pub producer: &'a Producer,
}

/// What the till wants done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wish {
    /// The cache is to read the first word of this line.
    Read(Line),
    /// The producer is to put this message.
    Put(String),
    /// The errand is done: the client is to go on.
    GoOn,
    /// This is to be noted.
    Note(Note),
}

/// A price that an order was given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Quote {
    /// The line of the item.
    pub line: Line,
    /// The price.
    pub price: Word,
    /// When the order began, in microseconds of true time.
    pub since_us: u64,
}

/// How far an errand has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Progress {
    #[default]
    New,
    /// A neighbour was asked, and will have the answer at this place of its record.
    Asked(usize),
    Done,
}

/// A till. Its records stand for what somebody saw who stood beside it: a crash does not take them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Till {
    shop: u8,
    open: Option<Order>,
    /// The errand that it was at last: transaction, attempt, and place in the script.
    errand: (u64, u64, u8),
    progress: Progress,
    /// [`Bug::SentFirst`]: the place of the open order's message in the producer's record.
    sent_early: Option<usize>,
    has_crashed: bool,
    ended: SharedList<Order>,
    quotes: SharedList<Quote>,
}

impl Till {
    /// The till of a shop, counted from 1.
    #[must_use]
    pub fn new(shop: u8) -> Self {
        Self { shop, ..Self::default() }
    }

    /// As it comes back after a crash.
    #[must_use]
    pub fn recovered(&self) -> Self {
        let mut till = self.clone();
        till.close(End::Forgotten);
        till.has_crashed = true;
        till
    }

    /// The order that is under way.
    #[must_use]
    pub const fn open(&self) -> Option<&Order> {
        self.open.as_ref()
    }

    /// The orders that have ended, oldest first.
    #[must_use]
    pub const fn ended(&self) -> &SharedList<Order> {
        &self.ended
    }

    /// All orders, newest first.
    pub fn orders(&self) -> impl Iterator<Item = &Order> {
        self.open
            .iter()
            .chain((0..self.ended.len()).rev().filter_map(|place| self.ended.get(place)))
    }

    /// Every price that it has given an order, oldest first.
    #[must_use]
    pub const fn quotes(&self) -> &SharedList<Quote> {
        &self.quotes
    }

    /// What is to be done next, if anything. Whoever has done it asks again.
    pub fn wish(&mut self, neighbours: Neighbours<'_>, bugs: Bugs, now_us: u64) -> Option<Wish> {
        let Neighbours { client, processor, producer } = neighbours;
        if let Some(note) = self.follow(client, now_us) {
            return Some(Wish::Note(note));
        }
        if self.has_crashed && bugs.has(Bug::TillNotRestarted) {
            return None;
        }
        let current = client.current().filter(|current| *current.phase() == Phase::Working)?;
        let Step::Ask(errand) = current.step()? else { return None };
        let at = (current.number(), current.attempt(), current.place());
        if std::mem::replace(&mut self.errand, at) != at {
            self.progress = Progress::New;
        }
        match errand {
            Errand::Send => self.send(producer, bugs, now_us),
            Errand::Price(item) if self.progress != Progress::Done => {
                let mut lines = (0..).map(Line).zip(client.settings().resources.iter());
                let (line, _) = lines.find(|(_, name)| *name == item)?;
                self.price(line, processor, bugs)
            }
            Errand::Price(_) if bugs.has(Bug::SentFirst) && self.sent_early.is_none() => {
                self.sent_early = Some(next_put(producer)?);
                Some(Wish::Put(self.open.as_ref()?.message()))
            }
            Errand::Price(_) => Some(Wish::GoOn),
        }
    }

    /// Ends or begins an order, if the client has ended or begun its transaction.
    fn follow(&mut self, client: &Client, now_us: u64) -> Option<Note> {
        let current = client.current().filter(|current| *current.phase() != Phase::Resting);
        if let Some(open) = &self.open {
            if current.is_some_and(|current| current.number() == open.id.number) {
                return None;
            }
            let mishap = client.last_mishap().filter(|it| it.transaction == open.id.number);
            let is_sold_out = mishap.is_some_and(|mishap| mishap.why == Why::SoldOut);
            return self.close(if is_sold_out { End::SoldOut } else { End::GivenUp });
        }
        let current = current.filter(|current| current.script().is_order())?;
        let id = OrderId { shop: self.shop, number: current.number() };
        let item = current.script().item().cloned();
        self.open =
            Some(Order { id, item, price: None, began_us: now_us, sent_us: None, end: None });
        Some(Note::Began(id))
    }

    /// Ends the open order: in this way, unless its message was sent.
    fn close(&mut self, unsent: End) -> Option<Note> {
        let order = self.open.take()?;
        let (id, end) = (order.id, if order.sent_us.is_some() { End::Sent } else { unsent });
        self.ended.push(Order { end: Some(end), ..order });
        self.sent_early = None;
        Some(Note::Ended(id, end))
    }

    fn price(&mut self, line: Line, processor: &Processor, bugs: Bugs) -> Option<Wish> {
        let old = self.quotes.last().filter(|last| bugs.has(Bug::OldPrice) && last.line == line);
        let outcome = match self.progress {
            Progress::Asked(place) => Some(processor.record().get(place)?.outcome),
            _ => old.map(|old| Outcome::Read(old.price)),
        };
        match outcome {
            Some(Outcome::Pending) => None,
            Some(Outcome::Read(price)) => {
                let order = self.open.as_mut()?;
                order.price = Some(price);
                self.quotes.push(Quote { line, price, since_us: order.began_us });
                self.progress = Progress::Done;
                Some(Wish::Note(Note::Priced(order.id, price)))
            }
            _ => {
                self.progress = Progress::Asked(next_read(processor)?);
                Some(Wish::Read(line))
            }
        }
    }

    fn send(&mut self, producer: &Producer, bugs: Bugs, now_us: u64) -> Option<Wish> {
        let order = self.open.as_mut()?;
        let ((Progress::Asked(place), _) | (_, Some(place))) = (self.progress, self.sent_early)
        else {
            self.progress = Progress::Asked(next_put(producer)?);
            return Some(Wish::Put(order.message()));
        };
        let is_stored = producer.puts().get(place).is_some_and(|put| put.stored_us.is_some());
        if !is_stored && !bugs.has(Bug::SendNotAwaited) {
            return None;
        }
        order.sent_us.get_or_insert(now_us);
        Some(Wish::GoOn)
    }
}

/// Which place in its record a processor will give to what it is asked now; `None` if it is full.
fn next_read(processor: &Processor) -> Option<usize> {
    let waiting = processor.waiting().count();
    (waiting < processor::MAX_WAITING).then(|| processor.record().len() + waiting)
}

/// The same of a producer.
fn next_put(producer: &Producer) -> Option<usize> {
    let waiting = producer.waiting();
    (waiting < producer::MAX_WAITING).then(|| producer.puts().len() + waiting)
}
