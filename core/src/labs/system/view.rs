//! What there is to see of the whole system: each layer as in its own lab, and the shop.

use serde::Serialize;

use super::monitor::layers;
use super::timing::{Timing, Timings};
use crate::lab::LabView;
use crate::lab::view::OwnView;
use crate::lab::{Names, Node, NodeName};
use crate::labs::brokers::QueueView;
use crate::labs::cache::CacheView;
use crate::labs::cache::protocol::address::Line;
use crate::labs::detectors::DetectorsView;
use crate::labs::locks::LocksView;
use crate::labs::locks::protocol::payload::Verdict;
use crate::labs::locks::protocol::vault::Vault;
use crate::labs::system::checks::{OrderOutcome, ShopMonitor};
use crate::labs::system::protocol::order::{End, Order};
use crate::sim::world::World;

/// How many orders of each shop are listed, and how many parcels.
const LISTED: usize = 8;

/// The whole system.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SystemView {
    /// The lock manager.
    pub locks: LocksView,
    /// The cache.
    pub cache: CacheView,
    /// The queue.
    pub queue: QueueView,
    /// The failure detectors.
    pub detectors: DetectorsView,
    /// The shop.
    pub shop: ShopView,
}

/// The shop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ShopView {
    /// Every node, in order, and how it is: `up`, `down`, `paused` or `cut off`.
    pub nodes: Vec<(NodeName, &'static str)>,
    /// What is sold, in the order of resources and of lines.
    pub stock: Vec<ItemView>,
    /// The last orders, shop by shop, and of each the newest first.
    pub orders: Vec<OrderView>,
    /// The orders of the last parcels, newest first.
    pub parcels: Vec<String>,
    /// How many parcels have left in all.
    pub shipped: u64,
    /// The numbers of the store's last sales, if the shops number each attempt: `c1-7/2`.
    #[serde(skip)]
    pub numbered_sales: Vec<String>,
}

/// Something that is sold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ItemView {
    /// Its name.
    pub name: String,
    /// The line of the cache in which its price stands.
    pub line: String,
    /// How many pieces there were at first.
    pub pieces: u32,
    /// How many are sold.
    pub sold: u32,
    /// What it costs now.
    pub price: u32,
}

/// An order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OrderView {
    /// Its name, with which its message begins: `c1-7`.
    pub name: String,
    /// Its shop.
    pub shop: NodeName,
    /// The number of its transaction there.
    pub number: u64,
    /// What it sells.
    pub item: Option<String>,
    /// Its price, once the till knows it.
    pub price: Option<u32>,
    /// When it began, in microseconds.
    pub began_us: u64,
    /// How often the store has sold it, whether the shop knows that or not.
    pub sales: u32,
    /// When the shop heard that its message is stored, in microseconds.
    pub sent_us: Option<u64>,
    /// How many parcels the post has shipped for it.
    pub parcels: u32,
    /// How it has ended for its shop: `sent`, `sold_out`, `given_up` or `forgotten`.
    pub end: Option<&'static str>,
    /// The time that it has spent in each stage.
    #[serde(skip)]
    pub timing: Timing,
}

impl LabView {
    /// The whole system, if that is what runs.
    #[must_use]
    pub const fn system(&self) -> Option<&SystemView> {
        if let Some(OwnView::System(system)) = &self.own { Some(system) } else { None }
    }
}

pub(super) fn shop_view(
    world: &World<Node>,
    names: Names,
    (view, locks): (&LabView, &LocksView),
    monitor: &ShopMonitor,
    timings: &Timings,
) -> ShopView {
    let stacks = || names.nodes().map(|(node, _)| layers(world, node));
    let orders =
        stacks().filter_map(|here| here.till()).flat_map(|till| till.orders().take(LISTED));
    let parcels = stacks().find_map(|here| here.post()).expect("there is a post").parcels();
    let last = (0..parcels.len()).rev().take(LISTED).filter_map(|place| parcels.get(place));
    let items = (0..).map(Line).zip(&locks.vault.shelves).zip(monitor.stock());
    let stock = items.map(|((line, shelf), (pieces, sold, price))| ItemView {
        name: shelf.resource.clone(),
        line: line.to_string(),
        pieces,
        sold,
        price,
    });
    let nodes = names.nodes().map(|(node, name)| match world.node(node) {
        node if !node.up => (name, "down"),
        node if node.paused => (name, "paused"),
        _ if is_cut_off(view, name) => (name, "cut off"),
        _ => (name, "up"),
    });
    let vault = stacks().find_map(|here| here.locks.as_ref()?.0.vault());
    let order =
        |order: &Order| order_view(order, monitor.order_outcome(order.id), timings.of(order.id));
    ShopView {
        nodes: nodes.collect(),
        stock: stock.collect(),
        orders: orders.map(order).collect(),
        parcels: last.map(ToString::to_string).collect(),
        shipped: parcels.len() as u64,
        numbered_sales: vault.map(|vault| numbered_sales(vault, names)).unwrap_or_default(),
    }
}

/// Returns the sales among the vault's last accesses whose number includes an attempt.
fn numbered_sales(vault: &Vault, names: Names) -> Vec<String> {
    let record = vault.record();
    let last = (record.len().saturating_sub(LISTED)..record.len()).filter_map(|at| record.get(at));
    last.filter(|accessed| accessed.verdict == Verdict::Wrote)
        .filter_map(|accessed| {
            let sale = accessed.access.sale.filter(|sale| sale.attempt > 0)?;
            Some(format!("{}-{}/{}", names.name(accessed.owner.node()?), sale.order, sale.attempt))
        })
        .collect()
}

/// Whether cuts keep a node from talking with a majority of the machines.
fn is_cut_off(view: &LabView, node: NodeName) -> bool {
    let is_cut = |other| view.cuts.contains(&(node, other)) || view.cuts.contains(&(other, node));
    2 * view.servers.iter().filter(|server| !is_cut(server.name)).count() <= view.servers.len()
}

fn order_view(
    order: &Order,
    OrderOutcome { sales, parcels }: OrderOutcome,
    timing: Timing,
) -> OrderView {
    let Order { id, ref item, price, began_us, sent_us, end } = *order;
    OrderView {
        name: id.to_string(),
        shop: NodeName::Client(id.shop),
        number: id.number,
        item: item.as_ref().map(ToString::to_string),
        price,
        began_us,
        sales,
        sent_us,
        parcels,
        end: end.map(End::name),
        timing,
    }
}
