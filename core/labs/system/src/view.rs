//! The view of the whole system: each layer as in its own lab, and the shop.

use lockstep_cache::CacheView;
use lockstep_cache::protocol::address::Line;
use lockstep_detectors::DetectorsView;
use lockstep_framework::lab::{Lab, LabView, Names, Node, NodeName};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;
use lockstep_locks::LocksView;
use lockstep_locks::ext::*;
use lockstep_locks::protocol::Owner;
use lockstep_locks::protocol::payload::Verdict;
use lockstep_locks::protocol::table::LockTable;
use lockstep_locks::protocol::vault::Vault;
use lockstep_queue::QueueView;
use serde::Serialize;

use super::monitor::layers;
use super::route::Route;
use super::routes::Routes;
use super::timing::{Stage, Timing, Timings};
use crate::checks::{OrderOutcome, ShopMonitor};
use crate::protocol::order::{End, Order, OrderId};

/// The number of parcels listed, and of orders listed per shop.
const LISTED: usize = 8;
/// The number of each shop's latest orders that are searched for the followed one.
const SEARCHED: usize = 1_024;

/// The visible state of the whole system.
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

/// The visible state of the shop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ShopView {
    /// Every node, in order, with its condition: `up`, `down`, `paused` or `cut off`.
    pub nodes: Vec<(NodeName, &'static str)>,
    /// The items, in the order of their resources and cache lines.
    pub stock: Vec<ItemView>,
    /// The latest orders, grouped by shop, newest first.
    pub orders: Vec<OrderView>,
    /// The orders of the last parcels, newest first.
    pub parcels: Vec<String>,
    /// The total number of parcels shipped.
    pub shipped: u64,
    /// The numbers of the store's last sales, if the shops number each attempt: `c1-7/2`.
    #[serde(skip)]
    pub numbered_sales: Vec<String>,
    /// The order that a picture follows: one at a time, until it has finished. It may be a script
    /// that only takes locks. Only a `Session` fills this field and the next two.
    #[serde(skip)]
    pub followed: Option<OrderView>,
    /// The latest orders that are under way.
    #[serde(skip)]
    pub under_way: Vec<OrderPlace>,
    /// The number of parcels that the post has refused, because it had shipped their orders.
    #[serde(skip)]
    pub refused_parcels: u64,
    /// For each machine, the locks that are held according to its own copy of the table.
    #[serde(skip)]
    pub held_locks: Vec<Vec<HeldLock>>,
}

/// A lock that is held.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeldLock {
    /// The index of its item in [`ShopView::stock`].
    pub item: usize,
    /// Its first holder.
    pub holder: NodeName,
    /// Whether it is held in the shared mode.
    pub is_shared: bool,
    /// The client at the front of its queue.
    pub waiter: Option<NodeName>,
    /// The length of its queue.
    pub waiting: u32,
}

/// The place of an order that is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderPlace {
    /// The order.
    pub id: OrderId,
    /// Its stage.
    pub stage: Stage,
    /// The node of that stage: see [`Route::node`].
    pub node: Option<NodeId>,
}

/// An item for sale.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ItemView {
    /// The item's name.
    pub name: String,
    /// The cache line that holds its price.
    pub line: String,
    /// The initial stock.
    pub pieces: u32,
    /// The number of pieces sold.
    pub sold: u32,
    /// The current price.
    pub price: u32,
}

/// An order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OrderView {
    /// The order's name, such as `c1-7`. Its queue message begins with it.
    pub name: String,
    /// The shop that took the order.
    pub shop: NodeName,
    /// The number of the order's transaction at that shop.
    pub number: u64,
    /// The item, if the script sells one.
    pub item: Option<String>,
    /// The price, once the till has read it.
    pub price: Option<u32>,
    /// The start of the order, in microseconds.
    pub began_us: u64,
    /// The number of times that the store has sold it, whether or not the shop knows.
    pub sales: u32,
    /// The time at which the shop learned that the message is stored, in microseconds.
    pub sent_us: Option<u64>,
    /// The number of parcels that the post has shipped for it.
    pub parcels: u32,
    /// The order's ending at its shop: `sent`, `sold_out`, `given_up` or `forgotten`.
    pub end: Option<&'static str>,
    /// The time that it has spent in each stage.
    #[serde(skip)]
    pub timing: Timing,
    /// The nodes that it has passed. Only a `Session` records them.
    #[serde(skip)]
    pub route: Route,
}

/// The lab's methods for a `LabView`.
#[easy_ext::ext(ViewExt)]
pub impl LabView {
    /// Returns the view of the whole system, or `None` in another lab.
    fn system(&self) -> Option<&SystemView> {
        self.own.as_ref()?.of(Lab::System)
    }
}

pub(super) fn shop_view(
    world: &World<Node>,
    names: Names,
    (view, locks): (&LabView, &LocksView),
    monitor: &ShopMonitor,
    (timings, routes): (&Timings, Option<&Routes>),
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
    let order = |order: &Order| {
        let id = order.id;
        let timing = routes.map_or_else(|| timings.of(id), |routes| routes.timing(id, timings));
        let route = routes.and_then(|routes| routes.route(id)).cloned().unwrap_or_default();
        order_view(order, monitor.order_outcome(id), timing, route)
    };
    let followed = routes.and_then(|routes| {
        let id = routes.followed?;
        let till = layers(world, names.id(NodeName::Client(id.shop))?).till()?;
        let ordered = || till.orders().take(SEARCHED).find(|order| order.id == id).cloned();
        Some(order(&routes.lock_only(id).or_else(ordered)?))
    });
    let place = |id: &OrderId| {
        let stage = timings.of(*id).stage?;
        Some(OrderPlace { id: *id, stage, node: routes?.route(*id)?.node(stage) })
    };
    let handovers = routes.map_or(0, |routes| routes.handovers);
    let tables = world.nodes().iter().filter_map(|node| node.process.server()?.machine().locks());
    ShopView {
        nodes: nodes.collect(),
        stock: stock.collect(),
        orders: orders.map(order).collect(),
        parcels: last.map(ToString::to_string).collect(),
        shipped: parcels.len() as u64,
        numbered_sales: vault.map(|vault| numbered_sales(vault, names)).unwrap_or_default(),
        followed,
        under_way: routes.iter().flat_map(|routes| &routes.open).filter_map(place).collect(),
        refused_parcels: handovers.saturating_sub(parcels.len() as u64),
        held_locks: tables.map(|table| held_locks(table, names)).collect(),
    }
}

fn held_locks(table: &LockTable, names: Names) -> Vec<HeldLock> {
    let name = |owner: Owner| Some(names.name(owner.node()?));
    let held = table.locks().filter_map(|(place, lock)| {
        Some(HeldLock {
            item: place.into(),
            holder: name(lock.holders().next()?.0)?,
            is_shared: !lock.is_held_exclusively(),
            waiter: lock.queue().next().and_then(|waiter| name(waiter.owner)),
            waiting: lock.queue_length(),
        })
    });
    held.collect()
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

/// Tells whether cut links keep `node` from reaching a majority of the machines.
fn is_cut_off(view: &LabView, node: NodeName) -> bool {
    let is_cut = |other| view.cuts.contains(&(node, other)) || view.cuts.contains(&(other, node));
    2 * view.servers.iter().filter(|server| !is_cut(server.name)).count() <= view.servers.len()
}

fn order_view(
    order: &Order,
    OrderOutcome { sales, parcels }: OrderOutcome,
    timing: Timing,
    route: Route,
) -> OrderView {
    let Order { id, ref item, price, began_us, sent_us, end, .. } = *order;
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
        route,
    }
}
