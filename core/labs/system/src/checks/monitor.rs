//! The shop's monitor. It reads the new entries of each record, and tracks each order's outcome.

use lockstep_cache::checks::{CacheCheck, CacheMonitor};
use lockstep_cache::protocol::address::{Line, Word};
use lockstep_cache::protocol::processor::Processor;
use lockstep_framework::check::findings::Findings;
use lockstep_framework::check::outage::{MAX_WAIT_US, Outage};
use lockstep_framework::check::{Assumption, Failure, Now, Overdue, Verdict, Work};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};
use lockstep_locks::protocol::payload;
use lockstep_locks::protocol::vault::Vault;
use lockstep_queue::checks::{QueueCheck, QueueMonitor};

use super::ShopCheck;
use super::deadline::{Deadlines, MAX_BACKLOG};
use super::joins::Removals;
use super::orders::Counter;
use super::prices::Prices;
use super::recovery::Recovery;
use crate::excuses::is_dead_letter;
use crate::protocol::order::OrderId;
use crate::protocol::post::Post;
use crate::protocol::till::Till;

/// The effects of an order outside its shop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OrderOutcome {
    /// The number of writes that the vault has accepted for the order.
    pub sales: u32,
    /// The number of parcels that the post has shipped for the order.
    pub parcels: u32,
}

/// The stock and price history of an item.
#[derive(Clone, Debug, Default)]
pub(super) struct Item {
    pieces: u32,
    sold: u32,
    /// The highest count that the vault can have held: the sales plus the values written by
    /// scripts.
    pub(super) highest_count: u64,
    prices: Prices,
}

/// The monitor of the shop's checks.
#[derive(Clone, Debug, Default)]
pub struct ShopMonitor {
    /// The number of the last node before the shops.
    before_shops: u8,
    pub(super) items: Vec<Item>,
    outcomes: SharedMap<OrderId, OrderOutcome>,
    /// The orders that are sold but not shipped, each with the time of its sale in microseconds.
    owed: SharedMap<OrderId, u64>,
    /// The time under faults that the shop need not survive, without a parcel.
    pub(super) outage: Outage,
    /// The number of entries read from the vault's record. `parcels` and `quotes` count the same
    /// for the post and for each till.
    accesses: usize,
    parcels: usize,
    quotes: Vec<usize>,
    pub(super) counters: Vec<Counter>,
    pub(super) deadlines: Deadlines,
    pub(super) recovery: Recovery,
    pub(super) removals: Removals,
    /// The first violated assumption of each check.
    pub(super) missing: [Option<Assumption>; ShopCheck::ALL.len()],
    /// The start and end of the next span of a fault-free period to be checked, in microseconds.
    fault_free_since_us: u64,
    fault_free_due_us: Option<u64>,
    was_fault_free: bool,
    pub(super) findings: Findings<ShopCheck>,
}

impl ShopMonitor {
    /// Creates a monitor for `shops` shops, starting at node `first`. `pieces` yields each item's
    /// initial stock.
    #[must_use]
    pub fn new(first: NodeId, shops: u8, pieces: impl Iterator<Item = u32>) -> Self {
        let items = pieces.map(|pieces| Item { pieces, ..Item::default() }).collect();
        let (quotes, counters) = (vec![0; shops.into()], vec![Counter::default(); shops.into()]);
        Self { before_shops: first.0 - 1, items, quotes, counters, ..Self::default() }
    }

    /// Returns the verdict of `check` on the run so far.
    #[must_use]
    pub fn verdict(&self, check: ShopCheck) -> Verdict {
        let is_reached = match check {
            ShopCheck::SoldIsShipped => self.was_fault_free,
            ShopCheck::ShippedInTime => self.deadlines.was_met,
            ShopCheck::ShopRecovers => return self.recovery_verdict(),
            _ => true,
        };
        self.findings.verdict(check, is_reached)
    }

    /// Returns the checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (ShopCheck, &Failure)> {
        self.findings.failures()
    }

    /// Returns the sales and parcels of `order` so far.
    #[must_use]
    pub fn order_outcome(&self, order: OrderId) -> OrderOutcome {
        self.outcomes.get(&order).copied().unwrap_or_default()
    }

    /// Returns each item's initial stock, number of sales and current price.
    pub fn stock(&self) -> impl Iterator<Item = (u32, u32, Word)> {
        self.items.iter().map(|item| (item.pieces, item.sold, item.prices.now))
    }

    /// Records that an assumption of `check` is violated for the rest of the run.
    pub fn lacks(&mut self, check: ShopCheck, assumption: Assumption) {
        self.missing[check as usize].get_or_insert(assumption);
        self.findings.void(check, assumption);
    }

    /// Returns the position of `shop` among the shops.
    pub(super) fn place_of(&self, shop: NodeId) -> usize {
        usize::from(shop.0 - self.before_shops - 1)
    }

    /// Returns the node of the shop that has taken `order`.
    pub(super) const fn node_of(&self, order: OrderId) -> NodeId {
        NodeId(self.before_shops + order.shop)
    }

    pub(super) fn fail(&mut self, check: ShopCheck, nodes: Vec<NodeId>, now: Now) {
        self.findings.fail_unless(self.missing[check as usize], check, nodes, (None, None), now);
    }

    /// Checks the vault's new sales.
    pub fn observe_vault(&mut self, store: NodeId, vault: &Vault, now: Now) {
        for accessed in unread(vault.record(), &mut self.accesses) {
            let (access, payload::Verdict::Wrote) = (&accessed.access, accessed.verdict) else {
                continue;
            };
            let place = vault.shelves().position(|(name, _)| *name == access.resource);
            let place = place.expect("the vault writes only what it has");
            let count = &mut self.items[place].highest_count;
            let Some((sale, shop)) = access.sale.zip(accessed.owner.node()) else {
                *count = access.writes.unwrap_or(0).max(*count);
                continue;
            };
            *count = count.saturating_add(1);
            let order = OrderId { shop: shop.0 - self.before_shops, number: sale.order };
            let before = self.order_outcome(order);
            self.outcomes.insert(order, OrderOutcome { sales: before.sales + 1, ..before });
            if before.sales > 0 {
                self.fail(ShopCheck::SoldOnce, vec![shop, store], now);
            } else if before.parcels == 0 {
                if self.owed.len() > MAX_BACKLOG {
                    self.deadlines.exempt(order, Assumption::OtherWork);
                    self.findings.void(ShopCheck::ShippedInTime, Assumption::OtherWork);
                }
                self.owed.insert(order, accessed.at_us);
            }
            let item = &mut self.items[place];
            item.sold += 1;
            if item.sold > item.pieces {
                self.fail(ShopCheck::StockKept, vec![shop, store], now);
            }
        }
    }

    /// Checks the post's new parcels.
    pub fn observe_post(&mut self, node: NodeId, post: &Post, now: Now) {
        for order in unread(post.parcels(), &mut self.parcels) {
            let before = self.order_outcome(*order);
            self.outcomes.insert(*order, OrderOutcome { parcels: before.parcels + 1, ..before });
            self.owed.remove(order);
            self.deadlines.ship(*order);
            self.recovery.ship(*order);
            self.outage.end();
            if before.sales == 0 {
                self.fail(ShopCheck::ShippedWasSold, vec![node], now);
            }
            if before.parcels > 0 {
                self.fail(ShopCheck::ShippedOnce, vec![node], now);
            }
        }
    }

    /// Records the current value of each item's cache line.
    pub fn observe_prices(&mut self, cache: &CacheMonitor, now_us: u64) {
        for (line, item) in (0..).map(Line).zip(&mut self.items) {
            item.prices.observe(cache.latest(line).get(0), now_us);
        }
    }

    /// Checks the prices that a shop's till has quoted since the last call.
    pub fn observe_till(
        &mut self,
        shop: NodeId,
        (till, processor): (&Till, &Processor),
        cache: &CacheMonitor,
        now: Now,
    ) {
        let place = self.place_of(shop);
        for quote in unread(till.quotes(), &mut self.quotes[place]) {
            if let Some(assumption) = cache.verdict(CacheCheck::DataValue).assumption() {
                self.lacks(ShopCheck::PriceWasTrue, assumption);
            }
            if !self.items[quote.line.index()].prices.had(*quote, processor) {
                self.fail(ShopCheck::PriceWasTrue, vec![shop], now);
            }
        }
    }

    /// Follows the queue's fault-free periods, and checks each span when it ends.
    pub fn observe_fault_free<'a>(
        &mut self,
        queue: &QueueMonitor,
        till: impl Fn(NodeId) -> &'a Till,
        now: Now,
    ) {
        if queue.fault_free_due_us() == self.fault_free_due_us {
            return;
        }
        if self.fault_free_due_us.is_some_and(|due_us| due_us <= now.moment.time_us) {
            self.check_fault_free(queue, till, now);
        }
        (self.fault_free_since_us, self.fault_free_due_us) =
            (now.moment.time_us, queue.fault_free_due_us());
    }

    /// Returns the order that has waited longest, or else the outage, if it is overdue. `tills` are
    /// those of the running shops.
    pub(crate) fn overdue<'a>(
        &self,
        queue: &QueueMonitor,
        tills: impl Iterator<Item = (NodeId, &'a Till)>,
        now_us: u64,
    ) -> Option<Overdue> {
        let bound_us = MAX_WAIT_US.min(2 * self.deadlines.within_us());
        let at_shops = tills.filter_map(|(shop, till)| {
            let open_us = till.open().filter(|it| it.sent_us.is_none()).map(|it| it.began_us);
            Some((Work::Order(shop), open_us.or(self.counters[self.place_of(shop)].queued_us)?))
        });
        let sold = self.owed.iter().map(|(id, sold_us)| (Work::Order(self.node_of(*id)), *sold_us));
        let Some(order) = Overdue::longest(at_shops.chain(sold), bound_us, now_us) else {
            return self.outage.overdue(bound_us, now_us);
        };
        let mut late = self.owed.iter().filter(|(_, sold_us)| **sold_us == order.since_us);
        let is_dead = late.any(|(id, _)| is_dead_letter(*id, queue));
        let cause = is_dead.then_some(Assumption::DeadLetter).or(self.deadlines.hindrance());
        let backlog = (self.owed.len() > MAX_BACKLOG).then_some(Assumption::OtherWork);
        Some(Overdue { cause: cause.or(backlog), ..order })
    }

    /// Looks for orders that were sold before the fault-free period and will never be shipped. An
    /// order that waits in the queue is left to the queue's checks: it may be behind many others.
    fn check_fault_free<'a>(
        &mut self,
        queue: &QueueMonitor,
        till: impl Fn(NodeId) -> &'a Till,
        now: Now,
    ) {
        self.was_fault_free = true;
        let waiting = queued_orders(queue);
        let check = ShopCheck::SoldIsShipped;
        let of_queue =
            self.missing[check as usize].or_else(|| queue.verdict(QueueCheck::Kept).assumption());
        for (id, sold_us) in self.owed.clone().iter() {
            if *sold_us > self.fault_free_since_us || waiting.contains(&Some(*id)) {
                continue;
            }
            let shop = self.node_of(*id);
            let order = till(shop).orders().find(|order| order.id == *id);
            let order = order.expect("a till has each order of its shop");
            let missing = match order.sent_us {
                Some(sent_us) if sent_us <= self.fault_free_since_us => of_queue
                    .or_else(|| is_dead_letter(*id, queue).then_some(Assumption::DeadLetter)),
                None if order.end.is_some() => Some(Assumption::OrderAbandoned),
                _ => continue,
            };
            self.findings.fail_unless(missing, check, vec![shop], (None, None), now);
            self.owed.remove(id);
        }
    }
}

/// Lists the orders whose message is stored in the queue, and not done.
fn queued_orders(queue: &QueueMonitor) -> SharedSet<Option<OrderId>> {
    let mut orders = SharedSet::default();
    for (_, message) in queue.undone().filter(|(_, message)| !message.disks.is_empty()) {
        orders.insert(OrderId::of_message(&message.content.draft.body));
    }
    orders
}

/// Returns the entries of `record` after the first `read`, and advances `read` past them.
pub(super) fn unread<'a, T: Clone>(
    record: &'a SharedList<T>,
    read: &mut usize,
) -> impl Iterator<Item = &'a T> + use<'a, T> {
    (std::mem::replace(read, record.len())..record.len()).filter_map(|place| record.get(place))
}
