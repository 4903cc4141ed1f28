//! The texts of orders, and of the cards of shops, workers, store and post.

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::labs::system::view::{OrderView, ShopView};

use crate::labs::system::layers::{ROWS, order_in};
use crate::labs::system::words::cell::Line::Text;
use crate::labs::system::words::cell::{Card, Line, Toned, listed, tiles};
use crate::shared::words::{Language, say, sentences, tr};

impl Language {
    /// Names a node's purpose.
    pub(crate) fn trade(self, name: NodeName) -> &'static str {
        // A word that only repeats the node's name is left out.
        let gloss = |name: &str, word: &'static str| if word == name { "" } else { word };
        match name {
            NodeName::Server(_) => tr!(self, "machine"),
            NodeName::Client(_) => tr!(self, "shop"),
            NodeName::Worker(_) => {
                tr!(self, "worker", context = "packs orders in the shop")
            }
            NodeName::Store => gloss("store", tr!(self, "store", context = "the shop's warehouse")),
            _ => gloss("post", tr!(self, "post", context = "post office")),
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
            Some(_) => ("", say!(self, "ended", context = "state of an order")),
            None => ("busy", say!(self, "in progress", context = "state of an order")),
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

impl Card<'_> {
    /// Describes what a shop's last order asks of a layer. Raft's row shows the order itself.
    pub(super) fn errand(&self, lab: Lab) -> Option<Vec<Line>> {
        let Self { language, system, name, .. } = *self;
        let order = system.shop.orders.iter().find(|order| order.shop == name);
        Some(match (lab, order) {
            (Lab::Raft, None) => {
                vec![Text("minor", say!(language, "no order yet"))]
            }
            (Lab::Raft, Some(order)) => {
                let (tone, state) = language.order_state(order);
                vec![
                    Text("", format!("{} {}", order.name, order.item.as_deref().unwrap_or(""))),
                    Text(tone, state),
                ]
            }
            (Lab::Locks, _) => self.locked()?,
            (Lab::Cache, Some(OrderView { price: Some(price), item, .. })) => {
                let stocked = system.shop.stock.iter().find(|it| Some(&it.name) == item.as_ref());
                let mut copies = system.cache.caches.get(self.node.index())?.copies.iter();
                let copy = copies.find(|copy| stocked.is_some_and(|it| it.line == copy.name));
                let state = copy.map_or("I", |copy| copy.state);
                vec![
                    Text("good", say!(language, "price {price} ✓")),
                    Text("", say!(language, "its copy: {state}")),
                ]
            }
            (Lab::Cache, _) => {
                system.cache.caches.get(self.node.index())?.operation.as_ref()?;
                vec![Text("busy", say!(language, "price …"))]
            }
            (Lab::Brokers, Some(OrderView { sent_us: Some(_), .. })) => {
                vec![Text("good", say!(language, "message ✓"))]
            }
            (Lab::Brokers, _) => {
                system
                    .queue
                    .producers
                    .iter()
                    .find(|one| one.node == self.node)?
                    .putting
                    .as_ref()?;
                vec![Text("busy", say!(language, "message …"))]
            }
            _ => return None,
        })
    }

    /// Shows the lock that a client waits for, and those that it believes it holds.
    fn locked(&self) -> Option<Vec<Line>> {
        let client =
            self.system.locks.clients.iter().find(|one| one.node == self.node && one.up)?;
        let language = self.language;
        let mut lines = Vec::new();
        if let Some(wait) = &client.waits {
            let resource = &wait.resource;
            lines.push(Text("busy", say!(language, "lock {resource} …")));
        }
        for held in &client.holds {
            let (tone, sign) = if held.valid { ("good", '✓') } else { ("bad", '×') };
            let (resource, token) = (&held.resource, held.token);
            lines.extend([
                // Translators: {sign} is ✓ or ×.
                Text(tone, say!(language, "lock {resource} {sign}")),
                Text("", say!(language, "token {token}")),
            ]);
        }
        Some(lines)
    }

    /// Returns the lines of a card that has no rows.
    pub(crate) fn summary(&self) -> Vec<Line> {
        match self.name {
            NodeName::Worker(_) => self.worker(),
            NodeName::Store => self.store(),
            NodeName::Post => self.post(),
            _ => ROWS
                .into_iter()
                .flat_map(|lab| {
                    self.cell(lab, false).into_iter().take(if lab == Lab::Raft { 2 } else { 1 })
                })
                .collect(),
        }
    }

    fn worker(&self) -> Vec<Line> {
        let (language, queue) = (self.language, &self.system.queue);
        let Some(worker) = queue.consumers.iter().find(|one| one.node == self.node && one.up)
        else {
            return Vec::new();
        };
        let orders = worker.pocket.iter().take(1).map(|held| order_in(queue, &held.message));
        let mut lines: Vec<_> =
            orders.map(|order| Text("busy", say!(language, "packs {order}"))).collect();
        lines.extend(self.locked().unwrap_or_default());
        if lines.is_empty() {
            lines.push(Text("minor", say!(language, "idle", context = "a worker in the shop")));
        }
        let works = worker.works;
        lines.push(Text("", say!(language, "{works} packed")));
        lines
    }

    fn store(&self) -> Vec<Line> {
        let (language, stock) = (self.language, &self.system.shop.stock);
        let sold: u32 = stock.iter().map(|item| item.sold).sum();
        let mut lines = vec![Text("", say!(language, "{sold} sold"))];
        let refused = self.system.locks.vault.refused;
        if refused > 0 {
            lines.push(Text("bad", say!(language, "{refused} refused")));
        }
        let numbers = self.system.shop.numbered_sales.iter();
        lines.extend(numbers.rev().take(2).rev().map(|numbers| {
            Text("", say!(language, "as {numbers}", context = "sold under these order numbers"))
        }));
        for item in stock {
            let (name, left) = (&item.name, i64::from(item.pieces) - i64::from(item.sold));
            lines.push(Text(
                if left < 0 { "bad" } else { "" },
                say!(language, "{name}: {left} left", context = "items in stock"),
            ));
        }
        lines
    }

    fn post(&self) -> Vec<Line> {
        let ShopView { parcels, shipped, .. } = &self.system.shop;
        let is_twice = |order| parcels.iter().filter(|other| *other == order).count() > 1;
        let last: Vec<_> = parcels
            .iter()
            .map(|order| (if is_twice(order) { "bad" } else { "" }, order.clone()))
            .collect();
        [Text("", say!(self.language, "{shipped} shipped"))]
            .into_iter()
            .chain(tiles(2, &last))
            .collect()
    }
}
