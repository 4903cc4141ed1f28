//! Each node's work for the shop: connects the parts of the shop's [protocol] to the layers.
//!
//! [protocol]: crate::protocol

use std::rc::Rc;

use lockstep_cache::protocol::address::{Address, Line, Word};
use lockstep_cache::protocol::node::Node as CacheNode;
use lockstep_cache::protocol::operation::Operation;
use lockstep_cache::protocol::store;
use lockstep_framework::lab::machine::carried::ActorOf;
use lockstep_framework::lab::machine::{AnyTraceEvent, Context, Payload};
use lockstep_framework::lab::{LabConfig, NodeName, TraceEvent};
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_locks::protocol::client::selling::Flaws;
use lockstep_locks::protocol::party::LockActor;
use lockstep_locks::protocol::payload::Request;
use lockstep_locks::protocol::script::Script;
use lockstep_locks::protocol::table::LockTable;
use lockstep_queue::protocol::message::{Packet, Request as QueueRequest};
use lockstep_queue::protocol::node::Node as QueueNode;
use lockstep_queue::protocol::record::Draft;
use lockstep_raft::message::Message;

use super::config::{memory_store, own};
use super::layers::{Layer, Layers};
use super::rush::PACKING_US;
use crate::protocol::order::OrderId;
use crate::protocol::post::Post;
use crate::protocol::report::{Heard, Report, Reporter};
use crate::protocol::rules::{Bug, Bugs};
use crate::protocol::till::{Neighbours, Till, Wish};

/// The random stream that picks the item to order under load.
const ITEM_STREAM: usize = 3;

/// A node's role in the shop.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Trade {
    /// A machine, with the initial prices that it has yet to write if the store keeps no memory.
    Machine(Reporter, Vec<(Line, Word)>),
    Worker,
    /// A shop, with the default order for each item.
    Shop(Box<Till>, Rc<[Script]>),
    Store(Heard),
    Post(Post),
}

impl Trade {
    pub(super) fn new(config: &LabConfig, node: NodeId) -> Self {
        let (has_store, config) = (memory_store(config).is_some(), own(config));
        match config.names().name(node) {
            NodeName::Server(_) if has_store => Self::Machine(Reporter::default(), Vec::new()),
            NodeName::Server(_) => {
                let prices = (0..).map(Line).zip(config.goods().map(|(_, item)| item.price));
                let own = prices.filter(|(line, _)| line.home(config.cache.homes) == node.0);
                Self::Machine(Reporter::default(), own.collect())
            }
            NodeName::Client(shop) => {
                Self::Shop(Box::new(Till::new(shop)), config.orders().collect())
            }
            NodeName::Store => Self::Store(Heard::default()),
            NodeName::Post => Self::Post(Post::default()),
            _ => Self::Worker,
        }
    }

    /// Returns the role's state after a crash.
    pub(super) fn recovered(&self, bugs: Bugs) -> Self {
        match self {
            Self::Machine(..) => Self::Machine(Reporter::default(), Vec::new()),
            Self::Store(heard) => Self::Store(heard.recovered(bugs)),
            Self::Shop(till, orders) => Self::Shop(Box::new(till.recovered()), Rc::clone(orders)),
            Self::Post(post) => Self::Post(post.recovered(bugs)),
            Self::Worker => Self::Worker,
        }
    }
}

fn neighbours<'a>(
    locks: Option<&'a ActorOf<LockTable>>,
    cache: Option<&'a CacheNode>,
    queue: &'a QueueNode,
) -> Option<Neighbours<'a>> {
    Some(Neighbours {
        client: locks?.0.client()?,
        processor: cache?.cache()?.processor(),
        producer: queue.producer()?,
    })
}

impl Layers {
    /// Returns the till, if this node is a shop.
    pub(super) fn till(&self) -> Option<&Till> {
        if let Trade::Shop(till, _) = &self.trade { Some(till) } else { None }
    }

    /// Returns the post, if this node is the post.
    pub(super) const fn post(&self) -> Option<&Post> {
        if let Trade::Post(post) = &self.trade { Some(post) } else { None }
    }

    /// Passes the shop's settings and bugs on to the lock client, the vault and the cache's store.
    pub(super) fn pass_rules_on(&mut self) {
        if let Some(store) = self.cache.as_mut().and_then(|cache| cache.store_mut()) {
            store.set_flaws(store::Flaws {
                never_moves: self.bugs.has(Bug::HomeNeverMoves),
                moves_early: self.bugs.has(Bug::HomeMovesEarly),
            });
        }
        match self.locks.as_mut().map(|party| &mut party.0) {
            Some(LockActor::Client(client)) => client.set_flaws(Flaws {
                ignores_limit: self.bugs.has(Bug::LimitIgnored),
                numbers_attempts: self.bugs.has(Bug::NumberPerAttempt),
                refuses_last: self.bugs.has(Bug::LastPieceRefused),
            }),
            Some(LockActor::Vault(vault)) => vault.know_orders(self.features.known_orders),
            Some(LockActor::Collector(_)) | None => {}
        }
    }

    /// Writes the initial prices through the machine's cache, in runs whose memory starts empty.
    pub(super) fn write_first_prices(&mut self, context: &mut Context<'_>) {
        let Trade::Machine(_, prices) = &mut self.trade else { return };
        for (line, price) in std::mem::take(prices) {
            self.ask(Operation::Write(Address { line, word: 0 }, price).into(), context);
            self.ask(Operation::Flush(line).into(), context);
        }
    }

    /// Makes a shop order a random item. Called when the shop is idle, under load or in a rush.
    pub(super) fn make_up_order(&mut self, context: &mut Context<'_>) {
        let Trade::Shop(_, orders) = &self.trade else { return };
        let drawn = context.random_between(ITEM_STREAM, 0, orders.len() as u64 - 1);
        let script = orders[usize::try_from(drawn).expect("there are few items")].clone();
        self.ask(Request::Run(script).into(), context);
    }

    /// Runs the shop's logic after an event on this node.
    pub(super) fn do_business(&mut self, context: &mut Context<'_>) {
        match (&mut self.trade, self.features.ring_by) {
            (Trade::Shop(..), _) => self.run_till(context),
            (Trade::Machine(reporter, _), Some(by)) => {
                let detector = self.detector.as_ref().expect("a machine has detectors");
                if let Some(report) = reporter.due(detector, by, context.now_us()) {
                    context.send(
                        self.queue.setup().layout.keeper(),
                        Message::Payload(Payload::from(report)),
                    );
                }
            }
            // Reports are switched off: add back the brokers that they removed.
            (Trade::Store(_), None) => self.keep_out(NodeSet::EMPTY, context),
            _ => {}
        }
        if self.features.rush {
            self.serve_customers(context);
        }
    }

    /// Carries out the till's requests until it has none.
    pub(super) fn run_till(&mut self, context: &mut Context<'_>) {
        while let Some(wish) = self.wish(context.true_now_us()) {
            self.grant(wish, context);
        }
    }

    /// Returns the lock client, the processor and the producer, if this node is a shop.
    pub(super) fn neighbours(&self) -> Option<Neighbours<'_>> {
        neighbours(self.locks.as_ref(), self.cache.as_ref(), &self.queue)
    }

    fn wish(&mut self, now_us: u64) -> Option<Wish> {
        let Trade::Shop(till, _) = &mut self.trade else { return None };
        let neighbours = neighbours(self.locks.as_ref(), self.cache.as_ref(), &self.queue)?;
        till.wish(neighbours, self.bugs, now_us)
    }

    fn grant(&mut self, wish: Wish, context: &mut Context<'_>) {
        match wish {
            Wish::Read(line) => {
                self.ask(Operation::Read(Address { line, word: 0 }).into(), context);
            }
            Wish::Put(body) => {
                let work_us = self.features.rush.then_some(PACKING_US);
                let draft = Draft { body, work_us, ..Draft::default() };
                self.ask(QueueRequest::Put(draft, 1).into(), context);
            }
            // The lock client treats an errand as work, so fire its work timer.
            Wish::GoOn => {
                self.turn(Layer::Locks, context, |client, context| {
                    client.timeout(Timer::Work, context)
                });
            }
            Wish::TraceEvent(note) => context.trace(|| TraceEvent::Own(AnyTraceEvent::from(note))),
        }
    }

    /// Ships an order if this node is the post and `packet` books its message in the ledger.
    pub(super) fn ship(&mut self, packet: &Packet, context: &mut Context<'_>) {
        if let (Trade::Post(post), Packet::Book { content, .. }) = (&mut self.trade, packet)
            && let Some(order) = OrderId::of_message(&content.draft.body)
        {
            let note = post.ship(order, self.queue.setup().features.effects_once);
            context.trace(|| TraceEvent::Own(AnyTraceEvent::from(note)));
        }
    }

    /// Handles a report at the store. Ignores one from a past term, whose sender was deposed.
    pub(super) fn hear(&mut self, report: Report, context: &mut Context<'_>) {
        if let Trade::Store(heard) = &mut self.trade
            && self.features.ring_by.is_some()
            && report.term >= heard.term
        {
            heard.term = report.term;
            self.keep_out(report.failed, context);
        }
    }

    /// Asks the keeper to remove the `failed` brokers, and to add back the others that reports had
    /// removed.
    fn keep_out(&mut self, failed: NodeSet, context: &mut Context<'_>) {
        let Trade::Store(Heard { term, removed: before }) = self.trade else { return };
        for broker in before.minus(failed).iter() {
            self.ask(QueueRequest::Add(broker).into(), context);
        }
        let mut removed = before.intersection(failed);
        for broker in failed.minus(before).iter() {
            if self.ask(QueueRequest::Remove(broker).into(), context) {
                removed = removed.with(broker);
            }
        }
        self.trade = Trade::Store(Heard { term, removed });
    }
}
