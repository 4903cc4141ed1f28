//! The process that the kernel runs for each node of the queue.

use lockstep_kernel::process::{NodeId, Process};

use super::bug::Bugs;
use super::consumer::Consumer;
use super::keeper::Keeper;
use super::kernel::{RawContext, Timer};
use super::ledger::Ledger;
use super::member::Broker;
use super::message::{Packet, Request};
use super::note::TraceEvent;
use super::producer::{Pace, Producer};
use super::setting::SettingValues;
use super::setup::{Layout, NodeConfig};
use super::store::File;

/// The configuration of a run's nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NodeSettings {
    /// The role of each node.
    pub layout: Layout,
    /// The settings.
    pub features: SettingValues,
    /// The planted bugs.
    pub bugs: Bugs,
    /// The minimum and maximum time that a consumer takes to process a message, in microseconds.
    pub work_us: (u64, u64),
    /// The producers' timing.
    pub pace: Pace,
}

impl NodeSettings {
    /// Creates every node of a run, in order.
    #[must_use]
    pub fn nodes(&self) -> Vec<Node> {
        let Self { layout, features, bugs, work_us, pace } = *self;
        let consumers = layout.brokers + layout.consumers;
        let keeper = layout.keeper();
        let last = layout.ledger().unwrap_or(keeper);
        let node = |number: u8| {
            let setup =
                NodeConfig { node: NodeId(number), layout, features, followed: features, bugs };
            match number {
                _ if number < layout.brokers => Node::Broker(Box::new(Broker::new(setup))),
                _ if number < consumers => Node::Consumer(Consumer::new(setup, work_us)),
                _ if number < keeper.0 => Node::Producer(Producer::new(setup, pace)),
                _ if number == keeper.0 => Node::Keeper(Keeper::new(setup)),
                _ => Node::Ledger(Ledger::new(setup)),
            }
        };
        (0..=last.0).map(node).collect()
    }
}

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A broker.
    Broker(Box<Broker>),
    /// A consumer.
    Consumer(Consumer),
    /// A producer.
    Producer(Producer),
    /// The keeper, which decides which brokers are on the ring.
    Keeper(Keeper),
    /// The ledger: a database that records the effects of processing.
    Ledger(Ledger),
}

impl Node {
    /// Returns the broker, if this node is one.
    #[must_use]
    pub fn broker(&self) -> Option<&Broker> {
        if let Self::Broker(broker) = self { Some(broker) } else { None }
    }

    /// Returns the consumer, if this node is one.
    #[must_use]
    pub const fn consumer(&self) -> Option<&Consumer> {
        if let Self::Consumer(consumer) = self { Some(consumer) } else { None }
    }

    /// Returns the producer, if this node is one.
    #[must_use]
    pub const fn producer(&self) -> Option<&Producer> {
        if let Self::Producer(producer) = self { Some(producer) } else { None }
    }

    /// Returns the keeper, if this node is the keeper.
    #[must_use]
    pub const fn keeper(&self) -> Option<&Keeper> {
        if let Self::Keeper(keeper) = self { Some(keeper) } else { None }
    }

    /// Returns the ledger, if this node is the ledger.
    #[must_use]
    pub const fn ledger(&self) -> Option<&Ledger> {
        if let Self::Ledger(ledger) = self { Some(ledger) } else { None }
    }

    /// Returns the node's identity and current settings.
    #[must_use]
    pub fn setup(&self) -> &NodeConfig {
        match self {
            Self::Broker(broker) => broker.setup(),
            Self::Consumer(consumer) => consumer.setup(),
            Self::Producer(producer) => producer.setup(),
            Self::Keeper(keeper) => keeper.setup(),
            Self::Ledger(ledger) => ledger.setup(),
        }
    }

    fn setup_mut(&mut self) -> &mut NodeConfig {
        match self {
            Self::Broker(broker) => &mut broker.setup,
            Self::Consumer(consumer) => consumer.setup_mut(),
            Self::Producer(producer) => producer.setup_mut(),
            Self::Keeper(keeper) => keeper.setup_mut(),
            Self::Ledger(ledger) => ledger.setup_mut(),
        }
    }
}

impl Process for Node {
    type Message = Packet;
    type Timer = Timer;
    type Durable = File;
    type Operation = Request;
    type TraceEvent = TraceEvent;

    fn start(&mut self, kernel: &mut RawContext<'_>) {
        match self {
            Self::Broker(broker) => broker.start(kernel),
            Self::Consumer(consumer) => consumer.start(kernel),
            Self::Producer(producer) => producer.start(kernel),
            Self::Keeper(keeper) => keeper.start(kernel),
            Self::Ledger(_) => {}
        }
        let setup = self.setup_mut();
        setup.followed = setup.features;
    }

    fn receive(&mut self, from: NodeId, packet: Packet, kernel: &mut RawContext<'_>) {
        match self {
            Self::Broker(broker) => broker.receive(from, packet, kernel),
            Self::Consumer(consumer) => consumer.receive(from, packet, kernel),
            Self::Producer(producer) => producer.receive(from, packet, kernel),
            Self::Keeper(keeper) => keeper.receive(from, &packet, kernel),
            Self::Ledger(ledger) => ledger.receive(from, &packet, kernel),
        }
    }

    fn timeout(&mut self, timer: Timer, kernel: &mut RawContext<'_>) {
        match self {
            Self::Broker(broker) => broker.timeout(timer, kernel),
            Self::Consumer(consumer) => consumer.timeout(timer, kernel),
            Self::Producer(producer) => producer.timeout(timer, kernel),
            Self::Keeper(keeper) => keeper.timeout(kernel),
            Self::Ledger(_) => {}
        }
    }

    fn connected(&mut self, peer: NodeId, kernel: &mut RawContext<'_>) {
        match self {
            Self::Broker(broker) => broker.connected(peer, kernel),
            Self::Consumer(consumer) => consumer.connected(peer, kernel),
            Self::Producer(_) | Self::Keeper(_) | Self::Ledger(_) => {}
        }
    }

    fn disconnected(&mut self, peer: NodeId, _: &mut RawContext<'_>) {
        if let Self::Broker(broker) = self {
            broker.disconnected(peer);
        }
    }

    fn operate(&mut self, order: Request, kernel: &mut RawContext<'_>) -> bool {
        match (self, order) {
            (Self::Producer(producer), Request::Put(draft, times)) => {
                producer.enqueue(&draft, times, kernel)
            }
            (Self::Consumer(consumer), Request::Leave) => consumer.set_subscribed(false, kernel),
            (Self::Consumer(consumer), Request::Join) => consumer.set_subscribed(true, kernel),
            (Self::Consumer(consumer), Request::Take(broker)) => consumer.take(broker, kernel),
            (Self::Consumer(consumer), Request::Ack) => consumer.ack(kernel),
            (Self::Keeper(keeper), Request::Add(node)) => keeper.set_member(node, true, kernel),
            (Self::Keeper(keeper), Request::Remove(node)) => keeper.set_member(node, false, kernel),
            _ => false,
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        self.setup_mut().plant(bug, planted);
        if let Self::Broker(broker) = self {
            broker.compute_ring();
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        let was_ordered = self.setup_mut().features.ordered;
        self.setup_mut().set(setting, value);
        // With `ordered`, only the first message of each group is ready, so rebuild the queue.
        if let Self::Broker(broker) = self
            && broker.setup().features.ordered != was_ordered
        {
            broker.rebuild_queue();
        }
    }

    fn adjust(&mut self, _slept: bool, kernel: &mut RawContext<'_>) {
        let setup = self.setup_mut();
        let before = std::mem::replace(&mut setup.followed, setup.features);
        if before != setup.features {
            self.apply_settings(&before, kernel);
        }
    }

    fn durable(&self) -> File {
        File::default()
    }

    fn recover(&self, file: &File) -> Self {
        match self {
            Self::Broker(broker) => Self::Broker(Box::new(broker.recovered(file.clone()))),
            Self::Consumer(consumer) => Self::Consumer(consumer.recovered()),
            Self::Producer(producer) => Self::Producer(producer.recovered()),
            Self::Keeper(keeper) => Self::Keeper(keeper.recovered(file.clone())),
            // The ledger models a durable database, so it loses nothing in a crash.
            Self::Ledger(ledger) => Self::Ledger(ledger.clone()),
        }
    }
}
