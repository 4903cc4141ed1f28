//! Finds out why an order has not left its stage.

use lockstep_core::lab::{LabView, NodeName};
use lockstep_core::labs::queue::view::MessageState;
use lockstep_core::labs::system::SystemView;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::OrderView;

use crate::labs::system::own;

/// The reason for a wait. A `&str` is a node's condition: `down`, `paused` or `cut off`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// A node that the stage needs is not available.
    Node(NodeName, &'static str),
    /// The link between the shop and the store is cut.
    StoreLink,
    /// Another client holds the lock.
    HeldBy(NodeName),
    /// No machine leads.
    NoLeader,
    /// The shop takes an unavailable machine for the leader.
    OldLeader(NodeName, &'static str),
    /// The home of the price's line is on an unavailable machine.
    Home(NodeName, &'static str),
    /// An unavailable broker is still on the ring.
    Broker(NodeName, &'static str),
    /// The shop's cache has no request for the price.
    NotAsked,
    /// The shop is in a `work` step of its script.
    ShopWorks,
    /// The shop considers the message sent, but no broker has it.
    NoMessage,
    /// The message was delivered too often.
    DeadLetter,
    /// The message is stored, and no worker has it.
    NoWorker,
    /// A worker has the message.
    Packing(NodeName),
}

impl Cause {
    /// Returns the condition of the node that is unavailable, or an empty text.
    pub(crate) const fn condition(self) -> &'static str {
        match self {
            Self::Node(_, condition)
            | Self::OldLeader(_, condition)
            | Self::Home(_, condition)
            | Self::Broker(_, condition) => condition,
            _ => "",
        }
    }
}

/// Returns the reason for an order's wait, or `None` if only a reply is outstanding.
pub(super) fn cause(view: &LabView, order: &OrderView) -> Option<Cause> {
    let (system, stage) = (own(view), order.timing.stage?);
    let node = |name| Some(Cause::Node(name, fault(system, name)?));
    if order.sent_us.is_none()
        && stage != Stage::Worker
        && let Some(cause) = node(order.shop)
    {
        return Some(cause);
    }
    match stage {
        Stage::Lock => of_lock(view, order),
        Stage::Price => of_price(system, order).or_else(|| node(NodeName::Store)),
        Stage::Sale => of_sale(view, order).or_else(|| node(NodeName::Store)),
        Stage::Queue => of_message(system, order),
        Stage::Worker => node(NodeName::Post).or_else(|| of_message(system, order)),
    }
}

/// Returns a node's condition, unless it is up.
fn fault(system: &SystemView, name: NodeName) -> Option<&'static str> {
    let (_, condition) = system.shop.nodes.iter().find(|(node, _)| *node == name)?;
    Some(*condition).filter(|condition| *condition != "up")
}

fn of_lock(view: &LabView, order: &OrderView) -> Option<Cause> {
    let system = own(view);
    if view.situation.leader.is_none() {
        return Some(Cause::NoLeader);
    }
    let client = system.locks.clients.iter().find(|client| client.name == order.shop)?;
    let wanted = client.waits.as_ref().map(|wait| &wait.resource).or(order.item.as_ref());
    let resource = system.locks.resources.iter().find(|one| Some(&one.name) == wanted);
    let mut holders = resource.into_iter().flat_map(|one| &one.holders);
    if let Some(holder) = holders.find(|holder| holder.client != order.shop) {
        return Some(Cause::HeldBy(holder.client));
    }
    let target = *client.targets.first()?;
    Some(Cause::OldLeader(target, fault(system, target)?))
}

fn of_price(system: &SystemView, order: &OrderView) -> Option<Cause> {
    let shop = system.shop.nodes.iter().position(|(name, _)| *name == order.shop)?;
    if system.cache.caches.get(shop)?.operation.is_none() {
        return Some(Cause::NotAsked);
    }
    let item = system.shop.stock.iter().find(|item| Some(&item.name) == order.item.as_ref())?;
    let line = system.cache.lines.iter().find(|line| line.name == item.line)?;
    if let Some(NodeName::Home(number)) = line.home
        && let Some(condition) = fault(system, NodeName::Server(number))
    {
        return Some(Cause::Home(NodeName::Server(number), condition));
    }
    Some(Cause::Node(line.owner?, fault(system, line.owner?)?))
}

fn of_sale(view: &LabView, order: &OrderView) -> Option<Cause> {
    let client = own(view).locks.clients.iter().find(|client| client.name == order.shop)?;
    if client.doing.name() == "working" {
        return Some(Cause::ShopWorks);
    }
    let links = [(order.shop, NodeName::Store), (NodeName::Store, order.shop)];
    links.iter().any(|link| view.cuts.contains(link)).then_some(Cause::StoreLink)
}

fn of_message(system: &SystemView, order: &OrderView) -> Option<Cause> {
    let queue = &system.queue;
    let broker = |name| Some(Cause::Broker(name, fault(system, name)?));
    let asked = order.route.node(Stage::Queue).map(|node| system.shop.nodes[node.index()].0);
    let members = || queue.ring.shares.iter().map(|(member, _)| *member);
    let any_broker = || members().filter(|it| Some(*it) == asked).chain(members()).find_map(broker);
    let mut messages = queue.messages.iter();
    let Some(message) = messages.rfind(|one| one.body.split(' ').next() == Some(&order.name))
    else {
        // A long queue lists only its oldest messages.
        let is_missing = order.sent_us.is_some() && queue.brokers.iter().all(|one| one.stored == 0);
        return if is_missing { Some(Cause::NoMessage) } else { any_broker() };
    };
    match (message.state, message.holders.first()) {
        (MessageState::Lost, _) => Some(Cause::NoMessage),
        (MessageState::Dead, _) => Some(Cause::DeadLetter),
        (_, Some(&worker)) => {
            Some(fault(system, worker).map_or(Cause::Packing(worker), |it| Cause::Node(worker, it)))
        }
        _ if !message.promised => any_broker(),
        (MessageState::Waiting, _) => broker(message.owner).or(Some(Cause::NoWorker)),
        _ => None,
    }
}
