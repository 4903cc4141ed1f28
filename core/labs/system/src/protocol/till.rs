//! A shop's till (checkout): it runs the *errands*, or `ask` steps, of the lock client's script.
//!
//! An order's script locks an item, asks for its price, records the *sale* by a write to the fenced
//! store, and asks to send a queue message that tells a worker to ship the order.
//!
//! The till shares its node with three *layers* (protocols of other labs): a lock client, a cache
//! and a queue's producer. The till takes no part in their protocols. After each event on its node,
//! the till inspects the layers and returns its next request. It makes only requests that a user
//! could make too.

use lockstep_cache::protocol::address::{Line, Word};
use lockstep_cache::protocol::operation::Outcome;
use lockstep_cache::protocol::processor;
use lockstep_cache::protocol::processor::Processor;
use lockstep_kernel::shared::SharedList;
use lockstep_locks::protocol::client::Client;
use lockstep_locks::protocol::client::transaction::{Phase, Why};
use lockstep_locks::protocol::script::{ShopCall, Step};
use lockstep_queue::protocol::producer;
use lockstep_queue::protocol::producer::Producer;

use super::note::TraceEvent;
use super::order::{End, Order, OrderId};
use super::rules::{Bug, Bugs};

/// The components that share a node with the till.
#[derive(Clone, Copy, Debug)]
pub struct Neighbours<'a> {
    /// The lock client, which runs the script.
    pub client: &'a Client,
    /// The processor: the cache's client, which reads prices.
    pub processor: &'a Processor,
    /// The queue's producer, which *puts* (enqueues) messages.
    pub producer: &'a Producer,
}

/// A request from the till to its node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wish {
    /// A read of an item's price, which is the first word of this cache line.
    Read(Line),
    /// A put of this message, through the producer.
    Put(String),
    /// A signal that the errand is done and the lock client may continue.
    GoOn,
    /// A trace event to emit.
    TraceEvent(TraceEvent),
}

/// A price quoted for an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Quote {
    /// The item's cache line.
    pub line: Line,
    /// The price.
    pub price: Word,
    /// The start of the order, in microseconds of true time (the simulator's clock).
    pub since_us: u64,
}

/// The progress of an errand.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Progress {
    #[default]
    New,
    /// The request was made. The processor and the producer each keep a *record*, a list of their
    /// operations, and the result will be at this index of it.
    Asked(usize),
    Done,
}

/// A shop's till. Its lists of orders and quotes survive a crash, because they stand for what an
/// outside observer has seen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Till {
    shop: u8,
    open: Option<Order>,
    /// The most recent errand: its transaction, attempt and position in the script.
    errand: (u64, u64, u8),
    progress: Progress,
    /// [`Bug::SentFirst`]: the index of the open order's message in the producer's record.
    sent_early: Option<usize>,
    has_crashed: bool,
    ended: SharedList<Order>,
    quotes: SharedList<Quote>,
}

impl Till {
    /// Creates the till of shop number `shop`, counted from 1.
    #[must_use]
    pub fn new(shop: u8) -> Self {
        Self { shop, ..Self::default() }
    }

    /// Returns the till's state after a crash, which ends the open order.
    #[must_use]
    pub fn recovered(&self) -> Self {
        let mut till = self.clone();
        till.close(End::Forgotten);
        till.has_crashed = true;
        till
    }

    /// Returns the order in progress, if any.
    #[must_use]
    pub const fn open(&self) -> Option<&Order> {
        self.open.as_ref()
    }

    /// Returns the orders that have ended, oldest first.
    #[must_use]
    pub const fn ended(&self) -> &SharedList<Order> {
        &self.ended
    }

    /// Returns all orders, newest first.
    pub fn orders(&self) -> impl Iterator<Item = &Order> {
        self.open
            .iter()
            .chain((0..self.ended.len()).rev().filter_map(|index| self.ended.get(index)))
    }

    /// Returns every price that the till has quoted, oldest first.
    #[must_use]
    pub const fn quotes(&self) -> &SharedList<Quote> {
        &self.quotes
    }

    /// Returns the till's next request, if any. The caller carries it out and calls again.
    pub fn wish(&mut self, neighbours: Neighbours<'_>, bugs: Bugs, now_us: u64) -> Option<Wish> {
        let Neighbours { client, processor, producer } = neighbours;
        if let Some(note) = self.follow(client, now_us) {
            return Some(Wish::TraceEvent(note));
        }
        if self.has_crashed && bugs.has(Bug::TillNotRestarted) {
            return None;
        }
        let current = client.current().filter(|current| *current.phase() == Phase::Working)?;
        let Step::Ask(errand) = current.step()? else { return None };
        let at = (current.number(), current.attempt(), current.place());
        // A new step or a retry starts the errand from the beginning.
        if std::mem::replace(&mut self.errand, at) != at {
            self.progress = Progress::New;
        }
        match errand {
            ShopCall::Send => self.send(producer, bugs, now_us),
            ShopCall::Price(item) if self.progress != Progress::Done => {
                let mut lines = (0..).map(Line).zip(client.settings().resources.iter());
                let (line, _) = lines.find(|(_, name)| *name == item)?;
                self.price(line, processor, bugs)
            }
            // Planted bug: put the message before the sale.
            ShopCall::Price(_) if bugs.has(Bug::SentFirst) && self.sent_early.is_none() => {
                self.sent_early = Some(next_put(producer)?);
                Some(Wish::Put(self.open.as_ref()?.message()))
            }
            ShopCall::Price(_) => Some(Wish::GoOn),
        }
    }

    /// Ends or begins an order, if the client has ended or begun its transaction.
    fn follow(&mut self, client: &Client, now_us: u64) -> Option<TraceEvent> {
        let current = client.current().filter(|current| *current.phase() != Phase::Resting);
        if let Some(open) = &mut self.open {
            if let Some(current) = current.filter(|current| current.number() == open.id.number) {
                // An open transaction may get its sale later.
                if open.item.is_none() {
                    open.item = current.script().item().cloned();
                }
                return None;
            }
            let mishap = client.last_mishap().filter(|it| it.transaction == open.id.number);
            let is_sold_out = mishap.is_some_and(|mishap| mishap.why == Why::SoldOut);
            return self.close(if is_sold_out { End::SoldOut } else { End::GivenUp });
        }
        let current = current.filter(|current| current.script().is_order())?;
        let id = OrderId { shop: self.shop, number: current.number() };
        let item = current.script().item().cloned();
        let (began_us, held_back_us) = (now_us, current.held_back_us());
        self.open =
            Some(Order { id, item, price: None, began_us, held_back_us, sent_us: None, end: None });
        Some(TraceEvent::Began(id))
    }

    /// Ends the open order, if any. If its message was sent, the order ends as `End::Sent`.
    /// Otherwise it ends as `unsent`.
    fn close(&mut self, unsent: End) -> Option<TraceEvent> {
        let order = self.open.take()?;
        let (id, end) = (order.id, if order.sent_us.is_some() { End::Sent } else { unsent });
        self.ended.push(Order { end: Some(end), ..order });
        self.sent_early = None;
        Some(TraceEvent::Ended(id, end))
    }

    /// Advances a price errand: requests a read of `line`, waits for it, and quotes the result.
    fn price(&mut self, line: Line, processor: &Processor, bugs: Bugs) -> Option<Wish> {
        let old = self.quotes.last().filter(|last| bugs.has(Bug::OldPrice) && last.line == line);
        let outcome = match self.progress {
            Progress::Asked(index) => Some(processor.record().get(index)?.outcome),
            _ => old.map(|old| Outcome::Read(old.price)),
        };
        match outcome {
            Some(Outcome::Pending) => None,
            Some(Outcome::Read(price)) => {
                let order = self.open.as_mut()?;
                order.price = Some(price);
                self.quotes.push(Quote { line, price, since_us: order.began_us });
                self.progress = Progress::Done;
                Some(Wish::TraceEvent(TraceEvent::Priced(order.id, price)))
            }
            _ => {
                // Not yet requested, or the read returned no price: ask the cache.
                self.progress = Progress::Asked(next_read(processor)?);
                Some(Wish::Read(line))
            }
        }
    }

    /// Advances a send errand: puts the order's message, and waits until it is stored.
    fn send(&mut self, producer: &Producer, bugs: Bugs, now_us: u64) -> Option<Wish> {
        let order = self.open.as_mut()?;
        let ((Progress::Asked(index), _) | (_, Some(index))) = (self.progress, self.sent_early)
        else {
            self.progress = Progress::Asked(next_put(producer)?);
            return Some(Wish::Put(order.message()));
        };
        let is_stored = producer.puts().get(index).is_some_and(|put| put.stored_us.is_some());
        // Wait until the message is stored. Otherwise a crash could lose an order reported as sent.
        if !is_stored && !bugs.has(Bug::SendNotAwaited) {
            return None;
        }
        order.sent_us.get_or_insert(now_us);
        Some(Wish::GoOn)
    }
}

/// Returns the index in the processor's record that a new request will get, or `None` if the
/// processor's queue is full.
fn next_read(processor: &Processor) -> Option<usize> {
    let waiting = processor.waiting().count();
    (waiting < processor::MAX_WAITING).then(|| processor.record().len() + waiting)
}

/// Returns the index in the producer's record that a new put will get, or `None` if the producer's
/// queue is full.
fn next_put(producer: &Producer) -> Option<usize> {
    let waiting = producer.waiting();
    (waiting < producer::MAX_WAITING).then(|| producer.puts().len() + waiting)
}
