//! The texts for the states of orders and the conditions of nodes.

use lockstep_core::labs::system::route::Setback;
use lockstep_core::labs::system::view::{OrderView, ShopView};

use crate::labs::system::words::{Toned, listed};
use crate::shared::words::{Language, say, sentences, tr};

impl Language {
    /// Says briefly why a try has failed.
    pub(crate) fn setback(self, why: Setback) -> &'static str {
        match why {
            Setback::NoAnswer => tr!(self, "no answer", context = "a failed try"),
            Setback::Aborted => tr!(self, "aborted", context = "a failed try"),
            Setback::LostLock => tr!(self, "lock lost", context = "a failed try"),
            Setback::NoAck => tr!(self, "no ack", context = "a failed try"),
        }
    }

    /// Translates the core's word for a node's condition.
    pub(crate) fn node_condition(self, how: &str) -> &str {
        match how {
            "up" => tr!(self, "up", context = "condition of a node"),
            "down" => tr!(self, "down", context = "condition of a node"),
            "paused" => tr!(self, "paused", context = "condition of a node"),
            "cut off" => tr!(self, "cut off", context = "condition of a node"),
            other => other,
        }
    }

    pub(crate) fn order_state(self, order: &OrderView) -> Toned {
        let OrderView { sales, parcels, end, .. } = *order;
        if let Some(stage) = order.timing.stage.filter(|_| sales <= 1 && parcels == 0) {
            return ("busy", self.awaiting(stage).to_owned());
        }
        match end {
            _ if sales > 1 => ("bad", say!(self, "sold {sales} times")),
            _ if parcels > 1 => ("bad", say!(self, "{parcels} parcels")),
            _ if parcels > sales => ("bad", say!(self, "shipped unsold")),
            _ if parcels == 1 => ("good", say!(self, "shipped", context = "state of an order")),
            Some("sold_out") => ("busy", say!(self, "sold out", context = "state of an order")),
            Some("given_up") => ("bad", say!(self, "abandoned", context = "state of an order")),
            Some("forgotten") => ("bad", say!(self, "forgotten", context = "state of an order")),
            _ if sales == 1 => ("good", say!(self, "sold", context = "state of an order")),
            None if !order.route.is_lock_only => {
                ("busy", say!(self, "in progress", context = "state of an order"))
            }
            _ => ("minor", say!(self, "ended", context = "state of an order")),
        }
    }

    /// Summarises the sales, and names the nodes that have faults.
    pub(crate) fn shop_remark(self, shop: &ShopView) -> String {
        let (sold, shipped) = (shop.stock.iter().map(|item| item.sold).sum::<u32>(), shop.shipped);
        let mut said = vec![say!(self, "{sold} sold, {shipped} shipped.")];
        for how in ["down", "paused", "cut off"] {
            let who = listed(shop.nodes.iter().filter(|(_, is)| *is == how).map(|(name, _)| *name));
            if !who.is_empty() {
                let how = self.node_condition(how);
                // Translators: {how} is "down", "paused" or "cut off".
                said.push(say!(self, "{who}: {how}."));
            }
        }
        sentences(said)
    }
}
