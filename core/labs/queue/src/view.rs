//! The view of the queue: plain values computed from the state of the run.
//!
//! A message can be on several brokers and consumers at once. The view locates each message with
//! global knowledge that no single node has.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::{Names, NodeName};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::enums::variant_name;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{self, World};
use serde::Serialize;

use super::contents::{Contents, contents};
use super::fields::id_name;
use super::metrics::{Metrics, metrics};
use super::placement::{PlacementView, placement_view};
use super::rates::Rates;
use super::situation::{QueueSituation, situation};
use crate::checks::{Message, QueueMonitor};
use crate::protocol::consumer::{Consumer, Outcome};
use crate::protocol::member::Broker;
use crate::protocol::node::Node;
use crate::protocol::old::OldRule;
use crate::protocol::producer::Producer;
use crate::protocol::record::{Id, State};
use crate::protocol::ring::{Table, millionths};

/// The maximum number of unfinished messages that are listed, oldest first.
pub(super) const MAX_LISTED: usize = 100;
/// The maximum number of ring points that are shown individually.
const MAX_POINTS: usize = 512;

/// The queue.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct QueueView {
    /// The headline.
    pub situation: QueueSituation,
    /// The ring.
    pub ring: RingView,
    /// The placement of messages, and the last change of the members.
    #[serde(skip)]
    pub placement: PlacementView,
    /// The brokers, in order.
    pub brokers: Vec<BrokerView>,
    /// The consumers, in order.
    pub consumers: Vec<ConsumerView>,
    /// The producers, in order.
    pub producers: Vec<ProducerView>,
    /// The keeper of the ring.
    pub keeper: KeeperView,
    /// The ledger, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ledger: Option<LedgerView>,
    /// The oldest unfinished messages, followed by the most recently finished ones.
    pub messages: Vec<MessageItem>,
    /// The summary metrics.
    pub metrics: Metrics,
    /// The throughput in the last second.
    #[serde(skip)]
    pub rates: Rates,
}

/// The newest ring, computed correctly.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct RingView {
    /// The ring's version.
    pub epoch: u32,
    /// The name of the placement algorithm.
    pub placement: &'static str,
    /// Each member, and its share in millionths.
    pub shares: Vec<(NodeName, u64)>,
    /// Each point's position in millionths of the circle, and its broker. Empty if there are too
    /// many.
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
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// Whether the broker is a member of the newest ring.
    pub member: bool,
    /// The epoch of the ring that it uses.
    pub epoch: u32,
    /// Whether the broker is active and has all messages that belong to it.
    pub settled: bool,
    /// The nodes that keep it from settling because they are down, paused or cut off from it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub awaits: Vec<NodeName>,
    /// The number of unfinished messages that it stores, including copies.
    pub stored: u64,
    /// The number of messages that it can deliver now.
    pub ready: u64,
    /// The number of its messages in flight.
    pub out: u64,
    /// Whether the broker has writes that are not on its disk yet.
    pub syncing: bool,
    /// Its messages, by its own records.
    #[serde(skip)]
    pub contents: Contents,
}

/// A consumer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ConsumerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// Whether the consumer is subscribed, that is, has not left.
    pub there: bool,
    /// Its prefetch buffer: the unfinished messages that it holds, in processing order.
    pub pocket: Vec<HeldView>,
    /// The time at which it began processing the first of them, if it has, in microseconds.
    pub since_us: Option<u64>,
    /// The number of its successful processing attempts.
    pub works: u64,
    /// The first processed message whose acknowledgement no broker has confirmed yet.
    #[serde(skip)]
    pub unconfirmed: Option<String>,
    /// Whether the ledger, if there is one, has answered for that message, so that its
    /// acknowledgement has left.
    #[serde(skip)]
    pub is_booked: bool,
    /// Whether the consumer takes and acknowledges messages only when it is told to.
    #[serde(skip)]
    pub is_manual: bool,
    /// The broker from which a manual consumer awaits a message.
    #[serde(skip)]
    pub asked: Option<NodeName>,
    /// The message of its last finished attempt, if a broker has refused its acknowledgement.
    #[serde(skip)]
    pub too_late: Option<String>,
    /// The poison message that has crashed it, if its last finished attempt ended so.
    #[serde(skip)]
    pub crashed_on: Option<String>,
}

/// A message that a consumer has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct HeldView {
    /// The message.
    pub message: String,
    /// The delivery's number, from 1.
    pub delivery: u32,
    /// The broker.
    pub from: NodeName,
    /// The rest of the visibility timeout, in microseconds.
    pub left_us: u64,
    /// The payload that the consumer received.
    #[serde(skip)]
    pub body: String,
}

/// A producer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ProducerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// The message of its oldest put in flight, and the number of attempts.
    pub putting: Option<(String, u32)>,
    /// The number of messages that are held back.
    pub waiting: u64,
    /// The number of its puts, including those in flight.
    pub puts: u64,
    /// The number of its puts in flight.
    #[serde(skip)]
    pub in_flight: u64,
    /// The number of puts that it may have in flight.
    #[serde(skip)]
    pub window: u64,
}

/// The keeper of the ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct KeeperView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// The brokers that have been silent for longer than the grace period.
    pub missing: Vec<NodeName>,
}

/// The ledger, which records the effects of processing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LedgerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// The number of messages that had an effect.
    pub messages: u64,
    /// The total number of effects.
    pub effects: u64,
}

/// The state of a message, seen globally.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, strum::VariantNames)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum MessageState {
    /// It is stored, and no consumer holds it.
    Waiting,
    /// A consumer has it.
    Out,
    /// It was acknowledged.
    Done,
    /// It is a dead letter: it reached the delivery limit.
    Dead,
    /// No broker has it, although its put was acknowledged.
    Lost,
}

impl MessageState {
    /// Returns the state's name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }

    /// Tells whether the message is waiting or with a consumer.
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
    /// Its payload.
    pub body: String,
    /// Its group, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// Its state.
    pub state: MessageState,
    /// The broker that delivers it, by the newest ring.
    pub owner: NodeName,
    /// Its position on the ring, in millionths of the circle.
    #[serde(skip)]
    pub point: u64,
    /// The brokers that have it on disk.
    pub copies: Vec<NodeName>,
    /// Whether its producer has heard that it is stored.
    pub promised: bool,
    /// The number of deliveries so far.
    pub deliveries: u32,
    /// The number of times that it was processed.
    pub works: u32,
    /// The consumers that have it.
    pub holders: Vec<NodeName>,
    /// The time at which the monitor first observed it, in microseconds.
    pub since_us: u64,
}

impl QueueView {
    /// Returns every node: whether it is up, and whether it is paused.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, bool, bool)> {
        let brokers = self.brokers.iter().map(|one| (one.node, one.up, one.paused));
        let consumers = self.consumers.iter().map(|one| (one.node, one.up, one.paused));
        let producers = self.producers.iter().map(|one| (one.node, one.up, one.paused));
        let keeper = (self.keeper.node, self.keeper.up, self.keeper.paused);
        let ledger = self.ledger.iter().map(|one| (one.node, one.up, one.paused));
        brokers.chain(consumers).chain(producers).chain([keeper]).chain(ledger)
    }

    /// Returns the message called `name`, if it is listed.
    #[must_use]
    pub fn message(&self, name: &str) -> Option<&MessageItem> {
        self.messages.iter().find(|message| message.name == name)
    }
}

type Seat = world::Node<ClusterNode<AnyStateMachine>>;

/// Builds the view from `world` and from the `monitor` that has observed it.
pub(super) fn queue_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    monitor: &QueueMonitor,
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
    let stores: Vec<&Broker> = nodes().filter_map(|(_, node)| node.broker()).collect();
    let mut view = QueueView {
        situation: QueueSituation::default(),
        ring: ring_view(table, names),
        placement: placement_view((monitor, table), keeper, &stores, names),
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
        rates: Rates::of(world, monitor),
    };
    let listed = monitor.undone().take(MAX_LISTED).chain(monitor.finished());
    view.messages = listed
        .map(|(id, message)| message_item((id, message), (table, names), &view.consumers, &stores))
        .collect();
    view.situation = situation(&view);
    Some(view)
}

/// Describes any message of the run, whether a view lists it or not.
pub(super) fn any_message(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    monitor: &QueueMonitor,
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

/// Lists the points of a table, or none if there are too many.
pub(super) fn listed_points(table: &Table, names: Names) -> Vec<(u64, NodeName)> {
    if table.points().nth(MAX_POINTS).is_some() {
        return Vec::new();
    }
    table.points().map(|(point, node)| (point, names.name(node))).collect()
}

fn ring_view(table: &Table, names: Names) -> RingView {
    RingView {
        epoch: table.ring().epoch,
        placement: table.ring().placement.name(),
        shares: table.shares().map(|(node, share)| (names.name(node), share)).collect(),
        points: listed_points(table, names),
    }
}

fn broker_view(
    (node, name, seat): (NodeId, NodeName, &Seat),
    broker: &Broker,
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    (monitor, table): (&QueueMonitor, &Table),
) -> BrokerView {
    let hears = |other: &NodeId| {
        world.node(*other).runs() && world.link(*other, node).up && world.link(node, *other).up
    };
    let now_us = if world.surroundings().rules.has(OldRule::JumpsFollowed) {
        seat.clock.shows_us(world.now_us())
    } else {
        broker.clock_us(seat.clock.steady_us(world.now_us()))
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
        contents: contents(broker, now_us, monitor, table, names),
    }
}

fn consumer_view(
    (node, name, seat): (NodeId, NodeName, &Seat),
    consumer: &Consumer,
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
) -> ConsumerView {
    // The consumer's deadlines are on its steady clock, except under the old rule.
    let now_us = if world.surroundings().rules.has(OldRule::JumpsFollowed) {
        seat.clock.shows_us(world.now_us())
    } else {
        seat.clock.steady_us(world.now_us())
    };
    let held = consumer.prefetched().map(|held| HeldView {
        message: id_name(held.id, names),
        delivery: held.delivery,
        from: names.name(held.from),
        left_us: held.until_us.saturating_sub(now_us),
        body: held.content.draft.body.clone(),
    });
    let under_way = consumer.run().filter(|run| run.outcome == Outcome::Working);
    let runs = consumer.runs();
    let finished = runs.len().checked_sub(1 + usize::from(under_way.is_some()));
    let finished = finished.and_then(|it| runs.get(it));
    let crash = finished.filter(|run| run.outcome == Outcome::Killed);
    ConsumerView {
        too_late: finished.filter(|run| run.too_late).map(|run| id_name(run.id, names)),
        crashed_on: crash.map(|run| id_name(run.id, names)),
        node,
        name,
        up: seat.up,
        paused: seat.paused,
        there: consumer.is_subscribed(),
        pocket: held.collect(),
        since_us: under_way.map(|run| run.began_us),
        works: consumer.works(),
        is_booked: !consumer.awaits_ledger(),
        is_manual: consumer.is_manual(),
        asked: consumer.asked().map(|broker| names.name(broker)),
        unconfirmed: consumer.pending_acks().next().map(|(id, _)| id_name(id, names)),
    }
}

fn producer_view(
    (node, name, seat): (NodeId, NodeName, &Seat),
    producer: &Producer,
    names: Names,
) -> ProducerView {
    ProducerView {
        node,
        name,
        up: seat.up,
        paused: seat.paused,
        putting: producer.in_flight().next().map(|(id, attempts)| (id_name(id, names), attempts)),
        waiting: producer.waiting() as u64,
        puts: producer.puts().len() as u64,
        in_flight: producer.in_flight().len() as u64,
        window: producer.setup().features.window.into(),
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
    // A broker's memory may be ahead of its disk.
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
