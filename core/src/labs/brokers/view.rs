//! What there is to see of the queue: plain values, made from the state of the run.
//!
//! A message has a place on each broker that stores it, and one with whoever works on it. The view
//! says of each message where it is, as only somebody can know who sees all nodes at once.

use serde::Serialize;

use super::contents::{Contents, contents};
use super::fields::id_name;
use super::metrics::{Metrics, metrics};
use super::situation::{QueueSituation, situation};
use crate::lab::machine::Machine;
use crate::lab::{Names, NodeName};
use crate::labs::brokers::checks::{BrokerMonitor, Message};
use crate::labs::brokers::protocol::consumer::{Consumer, Outcome};
use crate::labs::brokers::protocol::member::Broker;
use crate::labs::brokers::protocol::node::Node;
use crate::labs::brokers::protocol::producer::Producer;
use crate::labs::brokers::protocol::record::{Id, State};
use crate::labs::brokers::protocol::ring::{Table, millionths};
use crate::raft::Participant;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::world::{self, World};

/// The most messages that are listed: the oldest that are not done, and the last that are.
const MAX_LISTED: usize = 100;
/// The most points of the ring that are shown one by one.
const MAX_POINTS: usize = 512;

/// The queue.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct QueueView {
    /// What is going on.
    pub situation: QueueSituation,
    /// The ring.
    pub ring: RingView,
    /// The brokers, in order.
    pub brokers: Vec<BrokerView>,
    /// The consumers, in order.
    pub consumers: Vec<ConsumerView>,
    /// The producers, in order.
    pub producers: Vec<ProducerView>,
    /// The keeper of the ring.
    pub keeper: KeeperView,
    /// Where work has its effect, if there is a ledger.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ledger: Option<LedgerView>,
    /// The messages: those that are not done, oldest first, and the last that are.
    pub messages: Vec<MessageItem>,
    /// How well it goes.
    pub metrics: Metrics,
}

/// The ring, as the newest is to be computed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct RingView {
    /// Counts the rings.
    pub epoch: u32,
    /// How messages are dealt out.
    pub placement: &'static str,
    /// Each member, and its share in millionths.
    pub shares: Vec<(NodeName, u64)>,
    /// Each point, in millionths of the circle, and whose it is; none if there are too many.
    #[serde(skip)]
    pub points: Vec<(u64, NodeName)>,
}

/// A broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BrokerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is frozen.
    pub paused: bool,
    /// Whether it belongs to the newest ring.
    pub member: bool,
    /// The epoch of the ring that it goes by.
    pub epoch: u32,
    /// Whether it has all that belongs to it.
    pub settled: bool,
    /// Whom it waits for in vain, before it has: they are down, frozen or cut off from it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub awaits: Vec<NodeName>,
    /// How many messages that are not done it stores, copies included.
    pub stored: u64,
    /// How many it can deliver now.
    pub ready: u64,
    /// How many consumers have from it.
    pub out: u64,
    /// Whether something that it has written is not on its disk.
    pub syncing: bool,
    /// Its messages, by its own records.
    #[serde(skip)]
    pub contents: Contents,
}

/// Somebody who takes messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ConsumerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is frozen.
    pub paused: bool,
    /// Whether it takes messages: it has not left.
    pub there: bool,
    /// What it was given and has not finished, in the order in which it works.
    pub pocket: Vec<HeldView>,
    /// Since when it has worked on the first of these, in microseconds, if it does.
    pub since_us: Option<u64>,
    /// How often it has done work.
    pub works: u64,
    /// The first processed message whose acknowledgement no broker has confirmed yet.
    #[serde(skip)]
    pub unconfirmed: Option<String>,
}

/// A message that a consumer has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct HeldView {
    /// The message.
    pub message: String,
    /// Which of its deliveries it was.
    pub delivery: u32,
    /// The broker.
    pub from: NodeName,
    /// How much of the visibility timeout is left, in microseconds.
    pub left_us: u64,
    /// The payload that the consumer received.
    #[serde(skip)]
    pub body: String,
}

/// Somebody who puts messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ProducerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is frozen.
    pub paused: bool,
    /// The message that it puts, and how often it has said so.
    pub putting: Option<(String, u32)>,
    /// How many wait for that.
    pub waiting: u64,
    /// How many messages it has put, this one included.
    pub puts: u64,
}

/// The keeper of the ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct KeeperView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is frozen.
    pub paused: bool,
    /// The brokers that it misses.
    pub missing: Vec<NodeName>,
}

/// Where work has its effect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LedgerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is frozen.
    pub paused: bool,
    /// How many messages had an effect.
    pub messages: u64,
    /// How many effects there were.
    pub effects: u64,
}

/// Where a message is in its life.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum MessageState {
    /// It is stored, and nobody has it.
    Waiting,
    /// A consumer has it.
    Out,
    /// It was acknowledged.
    Done,
    /// It was delivered too often.
    Dead,
    /// No broker has it any more, though its producer has heard that it is stored.
    Lost,
}

impl MessageState {
    /// Its name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Waiting => "waiting",
            Self::Out => "out",
            Self::Done => "done",
            Self::Dead => "dead",
            Self::Lost => "lost",
        }
    }

    /// Whether it is still to be delivered, or with a consumer.
    #[must_use]
    pub const fn is_undone(self) -> bool {
        matches!(self, Self::Waiting | Self::Out)
    }
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MessageItem {
    /// Its name.
    pub name: String,
    /// What it says.
    pub body: String,
    /// Its group, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// Where it is in its life.
    pub state: MessageState,
    /// The broker that delivers it, by the newest ring.
    pub owner: NodeName,
    /// Where it lies on the circle, in millionths of it.
    #[serde(skip)]
    pub point: u64,
    /// The brokers that have it on disk.
    pub copies: Vec<NodeName>,
    /// Whether its producer has heard that it is stored.
    pub promised: bool,
    /// How often it was delivered.
    pub deliveries: u32,
    /// How often the work was done.
    pub works: u32,
    /// The consumers that have it.
    pub holders: Vec<NodeName>,
    /// Since when it is on a disk, in microseconds.
    pub since_us: u64,
}

impl QueueView {
    /// Every node: whether it is up, and whether it is paused.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, bool, bool)> {
        let brokers = self.brokers.iter().map(|one| (one.node, one.up, one.paused));
        let consumers = self.consumers.iter().map(|one| (one.node, one.up, one.paused));
        let producers = self.producers.iter().map(|one| (one.node, one.up, one.paused));
        let keeper = (self.keeper.node, self.keeper.up, self.keeper.paused);
        let ledger = self.ledger.iter().map(|one| (one.node, one.up, one.paused));
        brokers.chain(consumers).chain(producers).chain([keeper]).chain(ledger)
    }

    /// A message, if it is listed.
    #[must_use]
    pub fn message(&self, name: &str) -> Option<&MessageItem> {
        self.messages.iter().find(|message| message.name == name)
    }
}

type Seat = world::Node<Participant<Machine>>;

/// Makes the view. `monitor` has watched the queue.
pub(super) fn queue_view(
    world: &World<Participant<Machine>>,
    names: Names,
    monitor: &BrokerMonitor,
) -> Option<QueueView> {
    let nodes = || {
        let all = names.nodes().map(|(id, name)| (id, name, world.node(id)));
        all.filter_map(|(id, name, seat)| Some(((id, name, seat), seat.process.own::<Node>()?)))
    };
    let table = monitor.ring()?;
    let (keeper_id, keeper_seat, keeper) =
        nodes().find_map(|((id, _, seat), node)| Some((id, seat, node.keeper()?)))?;
    let brokers = nodes().filter_map(|(named, node)| {
        Some(broker_view(named, node.broker()?, world, names, (monitor, table)))
    });
    let consumers = nodes()
        .filter_map(|(named, node)| Some(consumer_view(named, node.consumer()?, world, names)));
    let producers =
        nodes().filter_map(|(named, node)| Some(producer_view(named, node.producer()?, names)));
    let ledger = nodes().find_map(|((node, _, seat), own)| {
        let (messages, effects) = own.ledger()?.totals();
        Some(LedgerView { node, up: seat.up, paused: seat.paused, messages, effects })
    });
    let mut view = QueueView {
        situation: QueueSituation::default(),
        ring: ring_view(table, names),
        brokers: brokers.collect(),
        consumers: consumers.collect(),
        producers: producers.collect(),
        keeper: KeeperView {
            node: keeper_id,
            up: keeper_seat.up,
            paused: keeper_seat.paused,
            missing: named(keeper.missing(), names),
        },
        ledger,
        messages: Vec::new(),
        metrics: metrics(world, monitor),
    };
    let stores: Vec<&Broker> = nodes().filter_map(|(_, node)| node.broker()).collect();
    let listed = monitor.undone().take(MAX_LISTED).chain(monitor.finished());
    view.messages = listed
        .map(|(id, message)| message_item((id, message), (table, names), &view.consumers, &stores))
        .collect();
    view.situation = situation(&view);
    Some(view)
}

/// Describes any message of the run, whether a view lists it or not.
pub(super) fn any_message(
    world: &World<Participant<Machine>>,
    names: Names,
    monitor: &BrokerMonitor,
    id: Id,
) -> Option<MessageItem> {
    let (message, table) = (monitor.message(id)?, monitor.ring()?);
    let (mut consumers, mut brokers) = (Vec::new(), Vec::new());
    for (node, name) in names.nodes() {
        let seat = world.node(node);
        let Some(own) = seat.process.own::<Node>() else { continue };
        brokers.extend(own.broker());
        let view = |consumer| consumer_view((node, name, seat), consumer, world, names);
        consumers.extend(own.consumer().map(view));
    }
    Some(message_item((id, message), (table, names), &consumers, &brokers))
}

fn named(nodes: NodeSet, names: Names) -> Vec<NodeName> {
    nodes.iter().map(|node| names.name(node)).collect()
}

fn ring_view(table: &Table, names: Names) -> RingView {
    let points: Vec<_> = table.points().take(MAX_POINTS + 1).collect();
    let points = if points.len() > MAX_POINTS { Vec::new() } else { points };
    RingView {
        epoch: table.ring().epoch,
        placement: table.ring().placement.name(),
        shares: table.shares().map(|(node, share)| (names.name(node), share)).collect(),
        points: points.into_iter().map(|(point, node)| (point, names.name(node))).collect(),
    }
}

fn broker_view(
    (node, name, seat): (NodeId, NodeName, &Seat),
    broker: &Broker,
    world: &World<Participant<Machine>>,
    names: Names,
    (monitor, table): (&BrokerMonitor, &Table),
) -> BrokerView {
    let hears = |other: &NodeId| {
        world.node(*other).runs() && world.link(*other, node).up && world.link(node, *other).up
    };
    BrokerView {
        node,
        name,
        up: seat.up,
        paused: seat.paused,
        member: table.ring().members.contains(node),
        epoch: broker.table().ring().epoch,
        settled: broker.is_settled(),
        awaits: named(broker.awaited().iter().filter(|other| !hears(other)).collect(), names),
        stored: broker.store().waiting().into(),
        ready: broker.queue().ready_count() as u64,
        out: broker.queue().in_flight_count() as u64,
        syncing: seat.disk.is_behind(),
        contents: contents(broker, monitor, table, names),
    }
}

fn consumer_view(
    (node, name, seat): (NodeId, NodeName, &Seat),
    consumer: &Consumer,
    world: &World<Participant<Machine>>,
    names: Names,
) -> ConsumerView {
    let now_us = seat.clock.shows_us(world.now_us());
    let held = consumer.prefetched().map(|held| HeldView {
        message: id_name(held.id, names),
        delivery: held.delivery,
        from: names.name(held.from),
        left_us: held.until_us.saturating_sub(now_us),
        body: held.content.draft.body.clone(),
    });
    let under_way = consumer.run().filter(|run| run.outcome == Outcome::Working);
    ConsumerView {
        node,
        name,
        up: seat.up,
        paused: seat.paused,
        there: consumer.is_subscribed(),
        pocket: held.collect(),
        since_us: under_way.map(|run| run.began_us),
        works: consumer.works(),
        unconfirmed: consumer.pending_acks().next().map(|(id, _)| id_name(id, names)),
    }
}

fn producer_view(
    (node, name, seat): (NodeId, NodeName, &Seat),
    producer: &Producer,
    names: Names,
) -> ProducerView {
    let puts = producer.puts();
    let newest = puts.last().map(|put| {
        let number = put.content.number;
        id_name(Id::new(node, number, 0), names)
    });
    ProducerView {
        node,
        name,
        up: seat.up,
        paused: seat.paused,
        putting: newest.zip(producer.attempts()),
        waiting: producer.waiting() as u64,
        puts: puts.len() as u64,
    }
}

fn message_item(
    (id, message): (Id, &Message),
    (table, names): (&Table, Names),
    consumers: &[ConsumerView],
    brokers: &[&Broker],
) -> MessageItem {
    let name = id_name(id, names);
    let has = |consumer: &&ConsumerView| consumer.pocket.iter().any(|held| held.message == name);
    let holders: Vec<NodeName> = consumers.iter().filter(has).map(|one| one.name).collect();
    let records = || brokers.iter().filter_map(|broker| broker.store().get(id));
    let is_there = || records().next().is_some();
    // Brokers may know more than their disks do yet.
    let known = records().map(|record| record.state).max().unwrap_or_default();
    let state = match message.state.max(known) {
        State::Done => MessageState::Done,
        State::Dead => MessageState::Dead,
        State::Waiting if message.is_promised && !is_there() => MessageState::Lost,
        State::Waiting if holders.is_empty() => MessageState::Waiting,
        State::Waiting => MessageState::Out,
    };
    let draft = &message.content.draft;
    MessageItem {
        name,
        body: draft.body.clone(),
        group: draft.group.clone(),
        state,
        owner: names.name(table.places(message.content.key, message.shift).owner),
        point: millionths(message.content.key.point),
        copies: named(message.disks, names),
        promised: message.is_promised,
        deliveries: message.deliveries,
        works: message.works,
        holders,
        since_us: message.since_us,
    }
}
