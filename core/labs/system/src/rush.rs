//! The rush: as many customers as the shop can serve, while the setting `rush` is on.
//!
//! Customers look at prices through the caches of the shops and the machines, the machines change
//! prices, and each shop orders without a pause. The rush sends no message of its own. It makes
//! only requests that a user could make too, and each only once its layer is free, so that no
//! request of the rush waits in a queue. All checks judge its orders and accesses.
//!
//! A customer leaves when the next one arrives, so the rush builds no backlog. Customers who leave
//! before they have seen all their prices are counted beside the metrics. When a machine stops,
//! every cache soon waits for one of its lines. The rush then stands still until the lines have
//! moved, and loses no order.

use lockstep_cache::protocol::address::{Address, Line};
use lockstep_cache::protocol::operation::Operation;
use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::machine::Context;
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_locks::config::MAX_RESOURCES;
use lockstep_locks::protocol::Resource;

use super::config::{Item, own_mut};
use super::layers::{Layer, Layers};
use super::trade::Trade;

/// The time in which a worker packs an order of the rush, in microseconds.
pub(super) const PACKING_US: u64 = 5 * MILLISECOND_US;
/// The mean time for which a customer stays at a node, in microseconds. Then the next one comes.
const VISIT_US: u64 = 25 * MILLISECOND_US;
/// The most prices that a customer looks at on a machine: more than its cache serves in a visit.
const MACHINE_LOOKS: u8 = 96;
/// The most prices that a customer looks at in a shop, whose cache must also serve the till.
const SHOP_LOOKS: u8 = 16;
/// A machine changes a price at the start of one visit in this many.
const VISITS_PER_CHANGE: u64 = 16;
/// The highest price that a machine sets.
const MAX_PRICE: u64 = 20;
/// The timer that ends a visit. It is the cache layer's, which has no use for it otherwise.
pub(super) const VISIT_TIMER: (Layer, Timer) = (Layer::Cache, Timer::Work);
/// The random stream of the cache layer from which the rush draws. Workloads use the others.
const RUSH_STREAM: usize = 3;

/// The items of a shop that is equipped for a rush.
const CATALOGUE: [&str; MAX_RESOURCES] = ["book", "pen", "cup", "hat", "map", "bag", "toy", "tea"];
/// The stock of each of those items. It lasts for half an hour.
const PIECES: u32 = 10_000;

/// The customers of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Customers {
    /// The number of items for sale.
    items: usize,
    /// The number of prices that the current customer has yet to look at.
    looks: u8,
    /// Whether the machine is to change a price before the next look.
    changes_price: bool,
    /// The number of customers who have left with prices yet to look at.
    pub(super) left: u64,
}

impl Customers {
    /// Creates the state of a node without a customer.
    pub(super) const fn new(items: usize) -> Self {
        Self { items, looks: 0, changes_price: false, left: 0 }
    }
}

/// The lab's methods for a `LabConfig`.
#[easy_ext::ext(RushConfigExt)]
pub impl LabConfig {
    /// Gives the system the goods, caches and network with which a rush is measured:
    /// eight items in large stock, caches that hold seven prices, and delays of 1 to 3 ms.
    ///
    /// # Panics
    /// In another lab.
    fn equip_for_rush(&mut self) {
        (self.network.delay_min_us, self.network.delay_max_us) =
            (MILLISECOND_US, 3 * MILLISECOND_US);
        let own = own_mut(self);
        own.locks.resources = CATALOGUE.map(Resource::from).into();
        own.items = own.items.map(|item| Item { pieces: PIECES, ..item });
        (own.cache.lines, own.cache.features.capacity) = (8, 7);
    }
}

/// Draws a number from `low` to `high` inclusive.
fn draw(context: &mut Context<'_>, low: u64, high: u64) -> u64 {
    context.draw_as(Layer::Cache as usize);
    let drawn = context.random_between(RUSH_STREAM, low, high);
    context.draw_as(0);
    drawn
}

impl Layers {
    /// Starts the next customer's visit, if the rush is on and this node is a machine or a shop.
    pub(super) fn welcome_customer(&mut self, context: &mut Context<'_>) {
        let is_machine = matches!(self.trade, Trade::Machine(..));
        if !self.features.rush || !is_machine && self.till().is_none() {
            return;
        }
        self.customers.left += u64::from(self.customers.looks > 0);
        self.customers.looks = if is_machine { MACHINE_LOOKS } else { SHOP_LOOKS };
        self.customers.changes_price = is_machine && draw(context, 1, VISITS_PER_CHANGE) == 1;
        let (layer, timer) = VISIT_TIMER;
        let stay_us = draw(context, VISIT_US / 2, VISIT_US + VISIT_US / 2);
        context.set_steady_timer(timer.of(layer as usize), stay_us);
    }

    /// Makes the requests of the rush for which the layers are free. The till goes first.
    pub(super) fn serve_customers(&mut self, context: &mut Context<'_>) {
        if self.neighbours().is_some_and(|neighbours| neighbours.client.current().is_none()) {
            self.make_up_order(context);
            self.run_till(context);
        }
        while self.customers.looks > 0 && self.is_cache_free() {
            let item = draw(context, 0, self.customers.items as u64 - 1);
            let line = Line(u8::try_from(item).expect("there are few items"));
            let address = Address { line, word: 0 };
            let operation = if std::mem::take(&mut self.customers.changes_price) {
                let price = draw(context, 1, MAX_PRICE);
                Operation::Write(address, price.try_into().expect("a price is small"))
            } else {
                self.customers.looks -= 1;
                Operation::Read(address)
            };
            self.ask(operation.into(), context);
        }
    }

    fn is_cache_free(&self) -> bool {
        let cache = self.cache.as_ref().and_then(|node| node.cache());
        cache.is_some_and(|cache| !cache.processor().is_busy())
    }
}
