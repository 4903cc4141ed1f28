//! The start and the end of each order at its shop, and the check `sold_out_was_true`.

use lockstep_framework::check::Now;
use lockstep_kernel::process::NodeId;
use lockstep_locks::protocol::client::Client;
use lockstep_locks::protocol::script::{Script, Step};

use super::deadline::does_other_work;
use super::monitor::unread;
use super::{ShopCheck, ShopMonitor};
use crate::protocol::order::{End, Order};
use crate::protocol::till::Till;

/// The checks' record of one shop.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counter {
    /// The number of ended orders that were read.
    ended: usize,
    /// The number of the last order that was seen open.
    open: Option<u64>,
    /// The position of that order's item, and the number of pieces that its script may sell.
    limit: Option<(usize, u64)>,
    /// The time since which an order has waited for another kind of script to end.
    pub(super) queued_us: Option<u64>,
}

impl ShopMonitor {
    /// Reads the orders that a shop has ended or begun since the last call.
    pub fn observe_orders(&mut self, shop: NodeId, till: &Till, client: &Client, now: Now) {
        let place = self.place_of(shop);
        for order in unread(till.ended(), &mut self.counters[place].ended) {
            self.recovery.end(order);
            // A crash loses an order that is not sent yet; `sold_is_shipped` reports that.
            if matches!(order.end, Some(End::SoldOut | End::Forgotten)) {
                self.deadlines.release(order.id);
            }
            if order.end == Some(End::SoldOut) {
                self.check_refusal(shop, order, now);
            }
        }
        let (now_us, counter) = (now.moment.time_us, &mut self.counters[place]);
        let is_queued = till.open().is_none() && client.waiting().any(Script::is_order);
        counter.queued_us = is_queued.then(|| counter.queued_us.unwrap_or(now_us));
        let Some((order, current)) = till.open().zip(client.current()) else { return };
        let is_known = counter.open.replace(order.id.number) == Some(order.id.number);
        if !self.has_other_work() && self.order_outcome(order.id).parcels == 0 {
            self.recovery.follow(order, now_us);
        }
        // An open transaction may get its sale later.
        if is_known && !current.is_open() {
            return;
        }
        let script = current.script();
        let item = client.settings().resources.iter().position(|name| Some(name) == script.item());
        let below = script.steps().iter().find_map(|step| match step {
            Step::Sell { below, .. } => Some(*below),
            _ => None,
        });
        self.counters[place].limit = item.zip(below);
        if !does_other_work(current) && self.missing[ShopCheck::ShippedInTime as usize].is_none() {
            self.deadlines.begin(order.id, order.began_us);
        }
    }

    /// Checks an order that has ended as sold out.
    fn check_refusal(&mut self, shop: NodeId, order: &Order, now: Now) {
        let check = ShopCheck::SoldOutWasTrue;
        let limit = self.counters[self.place_of(shop)].limit;
        if limit.is_some_and(|(item, below)| self.items[item].highest_count < below) {
            self.findings.fail(check, vec![shop], (None, None), now);
        } else if self.order_outcome(order.id).sales > 0 {
            // The order bought the last piece itself, and a retry did not notice.
            self.fail(check, vec![shop], now);
        }
    }
}
