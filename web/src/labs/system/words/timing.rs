//! The texts below the picture: the stages of an order, its wait, and the key of a layer.

use lockstep_core::lab::{Lab, LabView};
use lockstep_core::labs::cache::metrics::Metrics;
use lockstep_core::labs::system::SystemView;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::{ItemView, OrderView};

use crate::labs::system::waiting::{Cause, cause};
use crate::labs::system::words::{Toned, listed};
use crate::labs::system::{journey, own};
use crate::shared::words::number::percent;
use crate::shared::words::{Language, say, tr};

/// The number of accesses from which a hit rate is meaningful.
const MANY_ACCESSES: u64 = 20;

impl Language {
    /// Names a stage of an order.
    pub(crate) fn order_stage(self, stage: Stage) -> &'static str {
        match stage {
            Stage::Lock => tr!(self, "lock", context = "stage of an order"),
            Stage::Price => tr!(self, "price", context = "stage of an order"),
            Stage::Sale => tr!(self, "sale", context = "stage of an order"),
            Stage::Queue => tr!(self, "queue", context = "stage of an order"),
            Stage::Worker => {
                tr!(self, "worker", context = "packs orders in the shop")
            }
        }
    }

    /// Says briefly what an order in `stage` waits for.
    pub(crate) fn awaiting(self, stage: Stage) -> &'static str {
        match stage {
            Stage::Lock => tr!(self, "waits for lock"),
            Stage::Price => tr!(self, "waits for price"),
            Stage::Sale => tr!(self, "waits for sale"),
            Stage::Queue => tr!(self, "waits for queue"),
            Stage::Worker => tr!(self, "waits for worker"),
        }
    }

    /// Returns an order's state, and the reason for it if there is one.
    pub(crate) fn order_status(self, view: &LabView, order: &OrderView) -> (Toned, Option<String>) {
        let locks = &own(view).locks;
        // A client that releases its locks has let go of them before the table has.
        let mut holders = locks.resources.iter().flat_map(|it| &it.holders);
        let has_locks = order.route.is_lock_only
            && order.timing.stage.is_some()
            && locks.clients.iter().any(|it| it.name == order.shop && it.waits.is_none())
            && holders.any(|it| it.client == order.shop);
        if has_locks {
            return (("good", say!(self, "granted", context = "a lock")), None);
        }
        let state = match cause(view, order).filter(|_| order.sales <= 1) {
            Some(Cause::NoMessage) => ("bad", say!(self, "is lost", context = "state of an order")),
            Some(Cause::NoWorker) => ("busy", self.awaiting(Stage::Worker).to_owned()),
            _ => self.order_state(order),
        };
        (state, self.order_cause(view, order))
    }

    /// Says why an order waits, or under which numbers it was sold more than once.
    pub(crate) fn order_cause(self, view: &LabView, order: &OrderView) -> Option<String> {
        if order.sales > 1 {
            let prefix = format!("{}/", order.name);
            let numbers = own(view).shop.numbered_sales.iter().filter(|it| it.starts_with(&prefix));
            let numbers = self.enumerated(numbers);
            return (!numbers.is_empty())
                .then(|| say!(self, "as {numbers}", context = "sold under these order numbers"));
        }
        if order.timing.stage.is_none() && order.route.handovers > order.parcels {
            return Some(say!(self, "the post refused a second parcel"));
        }
        if order.parcels > 0 && journey::reach(own(view), order).is_some() {
            return Some(say!(self, "the queue has delivered it again"));
        }
        let cause = cause(view, order)?;
        let how = self.node_condition(cause.condition());
        Some(match cause {
            // Translators: {how} is "down", "paused" or "cut off".
            Cause::Node(node, _) => say!(self, "{node} is {how}"),
            Cause::StoreLink => say!(self, "the link to the store is cut"),
            Cause::HeldBy(client) => say!(self, "{client} holds it"),
            Cause::NoLeader => say!(self, "there is no leader"),
            // Translators: {how} is "down", "paused" or "cut off".
            Cause::OldLeader(node, _) => say!(self, "the shop is asking {node}, which is {how}"),
            Cause::Home(node, _) => {
                // Translators: {how} is "down", "paused" or "cut off".
                say!(self, "its home, {node}, is {how}")
            }
            // Translators: {how} is "down", "paused" or "cut off".
            Cause::Broker(node, _) => say!(self, "{node} is {how}, but still on the ring"),
            Cause::NotAsked => say!(self, "the checkout has not asked"),
            Cause::ShopWorks => say!(self, "the shop is working"),
            Cause::NoMessage => {
                say!(self, "no broker has its message")
            }
            Cause::DeadLetter => {
                say!(self, "its message is a dead letter")
            }
            Cause::NoWorker => {
                say!(self, "no worker has its message")
            }
            Cause::Packing(worker) => {
                say!(self, "{worker} has its message")
            }
        })
    }

    /// Translates the name of one of the default items, as the captions do.
    pub(crate) fn item(self, name: &str) -> &str {
        match name {
            // Translators: Translate an item only if your captions do. At most 5 letters.
            "book" => tr!(self, "book", context = "an item of the shop"),
            "cup" => tr!(self, "cup", context = "an item of the shop"),
            "pen" => tr!(self, "pen", context = "an item of the shop"),
            "hat" => tr!(self, "hat", context = "an item of the shop"),
            "map" => tr!(self, "map", context = "an item of the shop"),
            "bag" => tr!(self, "bag", context = "an item of the shop"),
            "toy" => tr!(self, "toy", context = "an item of the shop"),
            "tea" => tr!(self, "tea", context = "an item of the shop"),
            _ => name,
        }
    }

    /// Names an order, with its item and price.
    pub(crate) fn order_title(self, order: &OrderView) -> String {
        let (name, item) = (&order.name, self.item(order.item.as_deref().unwrap_or("")));
        let shop = order.shop;
        match order.price {
            _ if order.route.is_lock_only => say!(self, "{shop} asks for lock {item}"),
            Some(price) => say!(self, "Order {name}: {item}, price {price}"),
            None => say!(self, "Order {name}: {item}"),
        }
    }

    /// Says how many pieces of the first items are left.
    pub(crate) fn stock(self, system: &SystemView) -> String {
        let left = |it: &ItemView| {
            format!("{} {}", self.item(&it.name), i64::from(it.pieces) - i64::from(it.sold))
        };
        let stock = self.enumerated(system.shop.stock.iter().take(3).map(left));
        say!(self, "in stock: {stock}")
    }

    /// Names the layer that a story shows, and relates its picture to the shop.
    pub(crate) fn layer_key(self, layer: Lab, system: &SystemView) -> String {
        let key = match layer {
            Lab::Cache => {
                let items = system.shop.stock.iter().take(3);
                let line = |it: &ItemView| format!("{} {}", self.item(&it.name), it.price);
                let lines: Vec<_> = items.map(line).collect();
                let lines = self.enumerated(&lines);
                let Metrics { hits, accesses, .. } = system.cache.metrics;
                if accesses >= MANY_ACCESSES {
                    let percent = percent(hits, accesses);
                    return say!(self, "Cache · prices: {lines} · {percent}% hits");
                }
                say!(self, "prices: {lines}")
            }
            Lab::Queue => {
                let shipped = system.shop.shipped;
                say!(self, "parcels shipped: {shipped}")
            }
            Lab::Detectors => {
                let ring = listed(system.queue.ring.shares.iter().map(|(member, _)| *member));
                say!(self, "the queue's ring: {ring}")
            }
            Lab::Locks => {
                let stock = self.stock(system);
                match system.locks.vault.refused {
                    0 => stock,
                    refused => {
                        say!(self, "{stock} · {refused} refused")
                    }
                }
            }
            _ => say!(self, "the leader grants the locks"),
        };
        format!("{} · {key}", self.lab(layer))
    }
}
