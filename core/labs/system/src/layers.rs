//! Co-located layers: the actors of several labs on one node, sharing its disk, clock and
//! connections.
//!
//! Each *layer* was written to run alone. It gets a turn when an event arrives for it, and its
//! outputs to the kernel are rewritten afterwards: its timers get the layer's name, its writes
//! include the other layers' stored state, and a message for a home goes to that home's machine.

use std::any::{Any, TypeId};

use lockstep_cache::protocol::node::{Node as CacheNode, Packet};
use lockstep_cache::seated::Seated;
use lockstep_detectors::ext::*;
use lockstep_detectors::protocol::node::Node as DetectorNode;
use lockstep_framework::check::{First, LaneState};
use lockstep_framework::lab::machine::carried::ActorOf;
use lockstep_framework::lab::machine::{
    AnyDurable, AnyRequest, AnyStateMachine, Context, ErasedActor, SharedDurable,
};
use lockstep_framework::lab::{Lab, LabConfig, Names};
use lockstep_framework::raft::participant::{DurableState, Timer};
use lockstep_framework::registry::messages::payload_of;
use lockstep_kernel::event::EventId;
use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::{NodeId, Output};
use lockstep_locks::protocol::payload::Request;
use lockstep_locks::protocol::table::LockTable;
use lockstep_queue::ext::*;
use lockstep_queue::protocol::node::Node as QueueNode;
use lockstep_raft::message::Message;
use lockstep_raft::party::Activity;

use super::config::{memory_store, own};
use super::lanes;
use super::rush::{Customers, VISIT_TIMER};
use super::trade::Trade;
use crate::protocol::rules::{Bug, Bugs, Setting, SettingValues};

/// A layer of a node. Its number selects its timers and its random stream. A lock client or vault
/// uses those that the Raft server uses on a machine, since no node has both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Layer {
    Locks,
    Queue,
    Cache,
    Home,
    Detector,
}

impl Layer {
    const ALL: [Self; 5] = [Self::Locks, Self::Queue, Self::Cache, Self::Home, Self::Detector];

    /// Returns the layer's slot on the node's disk, or `None` if it stores nothing.
    const fn disk_slot(self) -> Option<usize> {
        match self {
            Self::Queue => Some(0),
            Self::Detector => Some(1),
            Self::Locks | Self::Cache | Self::Home => None,
        }
    }
}

/// The number of turns that each layer has had, so that an observer can skip unchanged layers.
pub(super) type Turns = [u32; Layer::ALL.len()];

/// The layers of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Layers {
    pub(super) names: Names,
    lines: u8,
    pub(super) locks: Option<ActorOf<LockTable>>,
    pub(super) queue: QueueNode,
    pub(super) cache: Option<CacheNode>,
    home: Option<CacheNode>,
    pub(super) detector: Option<DetectorNode>,
    pub(super) trade: Trade,
    pub(super) customers: Customers,
    pub(super) features: SettingValues,
    pub(super) bugs: Bugs,
    /// The last state that each layer has written.
    written: SharedDurable,
    /// Whether the detectors have written something that is not on the disk yet.
    detector_waits: bool,
    has_crashed: bool,
    pub(super) turns: Turns,
    /// A bit mask of the lane aspects that may have changed, and the event that touched them.
    touched: (u64, EventId),
}

impl Layers {
    /// Creates the layers of `node` in their initial state.
    pub(super) fn new(config: &LabConfig, node: NodeId) -> Self {
        let (own, names) = (own(config), config.names());
        let trade = Trade::new(config, node);
        // Only the shops' orders make up the load: no layer generates its own.
        let idle = LabConfig { load_us: None, ..config.clone() };
        let lockers =
            own.locks.actors(if matches!(trade, Trade::Shop(..)) { config } else { &idle });
        let locker = node
            .0
            .checked_sub(names.servers)
            .and_then(|place| lockers.into_iter().nth(place.into()));
        let caches = match memory_store(config) {
            Some(store) => own.cache.nodes_with_store(config.transport, store, &own.first_memory()),
            None => own.cache.nodes(config.transport),
        };
        let cache = |number| caches.iter().find(|one| one.setup().node == NodeId(number)).cloned();
        let mut bugs = Bugs::default();
        own.bugs.iter().for_each(|bug| bugs.set(*bug, true));
        let mut layers = Self {
            names,
            lines: own.cache.lines,
            locks: locker.map(ActorOf),
            queue: idle.broker_nodes().swap_remove(node.index()),
            cache: cache(node.0),
            home: cache(names.count() + node.0),
            detector: idle.detector_nodes().into_iter().nth(node.index()),
            trade,
            customers: Customers::new(own.locks.resources.len()),
            features: own.features,
            bugs,
            written: SharedDurable::default(),
            detector_waits: false,
            has_crashed: false,
            turns: Turns::default(),
            touched: (u64::MAX, EventId::default()),
        };
        layers.pass_rules_on();
        layers
    }

    fn actor(&self, layer: Layer) -> Option<&dyn ErasedActor> {
        Some(match layer {
            Layer::Locks => self.locks.as_ref()?,
            Layer::Queue => &self.queue,
            Layer::Cache => self.cache.as_ref()?,
            Layer::Home => self.home.as_ref()?,
            Layer::Detector => self.detector.as_ref()?,
        })
    }

    fn party_mut(&mut self, layer: Layer) -> Option<&mut dyn ErasedActor> {
        Some(match layer {
            Layer::Locks => self.locks.as_mut()?,
            Layer::Queue => &mut self.queue,
            Layer::Cache => self.cache.as_mut()?,
            Layer::Home => self.home.as_mut()?,
            Layer::Detector => self.detector.as_mut()?,
        })
    }

    fn actors(&self) -> impl Iterator<Item = &dyn ErasedActor> {
        Layer::ALL.into_iter().filter_map(|layer| self.actor(layer))
    }

    /// Calls `run` on a layer, if this node has that layer.
    pub(super) fn turn<R>(
        &mut self,
        layer: Layer,
        context: &mut Context<'_>,
        run: impl FnOnce(&mut dyn ErasedActor, &mut Context<'_>) -> R,
    ) -> Option<R> {
        let party = self.party_mut(layer)?;
        let before = context.outputs().len();
        context.draw_as(layer as usize);
        let result = run(party, context);
        context.draw_as(0);
        self.rewrite_outputs(layer, before, context);
        self.count_turn(layer, context.event());
        Some(result)
    }

    /// Rewrites a layer's outputs to the kernel, from index `first` on, into outputs of the node.
    fn rewrite_outputs(&mut self, layer: Layer, first: usize, context: &mut Context<'_>) {
        let nodes = self.names.count();
        for output in &mut context.outputs()[first..] {
            match output {
                Output::Send { to, message, waits } => {
                    // Only a layer that may have unsynced writes waits for the disk.
                    *waits &=
                        layer == Layer::Queue || layer == Layer::Detector && self.detector_waits;
                    let (from_home, to_home) = (layer == Layer::Home, to.0 >= nodes);
                    if (from_home || to_home)
                        && let Some(packet) = payload_of::<Packet>(message)
                    {
                        let seated = Seated { from_home, to_home, packet: packet.clone() };
                        *message = Message::Payload(seated.into());
                        to.0 %= nodes;
                    }
                }
                Output::SetTimer { timer, .. } | Output::CancelTimer(timer) => {
                    *timer = timer.of(layer as usize)
                }
                Output::Persist(stored) => {
                    let slot = layer.disk_slot().expect("who writes has a place on the disk");
                    self.written[slot] = stored.actor().cloned();
                    self.detector_waits |= layer == Layer::Detector;
                    *stored = DurableState::Actor(AnyDurable::new(self.written.clone()));
                }
                Output::TraceEvent { .. } => {}
            }
        }
    }

    fn count_turn(&mut self, layer: Layer, event: EventId) {
        self.turns[layer as usize] = self.turns[layer as usize].wrapping_add(1);
        let aspects = match layer {
            Layer::Locks | Layer::Home => 0,
            Layer::Queue => 1 << lanes::QUEUE,
            Layer::Detector => (1 << lanes::LINES) - (1 << lanes::DETECTORS),
            Layer::Cache => self.cache.as_ref().map_or(0, CacheNode::touched) << lanes::LINES,
        };
        let before = if self.touched.1 == event { self.touched.0 } else { 1 << lanes::RAFT };
        self.touched = (before | aspects, event);
    }

    /// Passes a request to the layer that handles it. Returns `false` if it is not carried out.
    pub(super) fn ask(&mut self, ask: AnyRequest, context: &mut Context<'_>) -> bool {
        let layer = match (&ask, ask.lab()) {
            (AnyRequest::Store(_), _) | (_, Lab::Locks) => Layer::Locks,
            (_, Lab::Cache) => Layer::Cache,
            (_, Lab::Queue) => Layer::Queue,
            (_, Lab::Detectors) => Layer::Detector,
            _ => return false,
        };
        self.turn(layer, context, |party, context| party.operate(ask, context)).unwrap_or(false)
    }

    /// Reports that the connection with `peer` has opened or broken. Each layer is told about the
    /// actors on that node that speak its protocol.
    fn tell(&mut self, peer: NodeId, is_open: bool, context: &mut Context<'_>) {
        let Names { servers, clients, homes, .. } = self.names;
        let (home, is_other) = (NodeId(self.names.count() + peer.0), peer != context.node());
        let (has_cache, has_home) = (peer.0 < servers + clients, peer.0 < homes);
        for (layer, about, is_there) in [
            (Layer::Queue, peer, is_other),
            (Layer::Cache, peer, has_cache && is_other),
            (Layer::Cache, home, has_home),
            (Layer::Home, peer, has_cache),
            (Layer::Home, home, has_home && is_other),
            (Layer::Detector, peer, peer.0 < servers && is_other),
        ] {
            if is_there {
                self.turn(layer, context, |party, context| match is_open {
                    true => party.connected(about, context),
                    false => party.disconnected(about, context),
                });
            }
        }
        self.do_business(context);
    }

    /// Returns a layer as it restarts after a crash.
    fn back<P: 'static>(&self, layer: Layer, written: &SharedDurable) -> Option<P> {
        let party = self.actor(layer)?;
        let back: Box<dyn Any> = match layer.disk_slot().and_then(|slot| written[slot].as_ref()) {
            Some(kept) => party.recovered_from(kept),
            None => party.recovered(),
        };
        Some(*back.downcast().expect("it comes back as what it was"))
    }
}

impl ErasedActor for Layers {
    fn copied(&self) -> Box<dyn ErasedActor> {
        Box::new(self.clone())
    }

    fn recovered(&self) -> Box<dyn ErasedActor> {
        self.recovered_from(&AnyDurable::new(SharedDurable::default()))
    }

    fn recovered_from(&self, kept: &AnyDurable) -> Box<dyn ErasedActor> {
        let written: &SharedDurable = kept.get().expect("it reads what it has written");
        Box::new(Self {
            locks: self.back(Layer::Locks, written),
            queue: self.back(Layer::Queue, written).expect("each node has a part in the queue"),
            cache: self.back(Layer::Cache, written),
            home: self.back(Layer::Home, written),
            detector: self.back(Layer::Detector, written),
            trade: self.trade.recovered(self.bugs),
            written: written.clone(),
            detector_waits: false,
            has_crashed: true,
            touched: (u64::MAX, EventId::default()),
            ..*self
        })
    }

    fn lodger(&self, of: TypeId, place: usize) -> Option<&dyn Any> {
        Some(match place {
            0 if of == TypeId::of::<QueueNode>() => &self.queue,
            0 if of == TypeId::of::<CacheNode>() => self.cache.as_ref()?,
            1 if of == TypeId::of::<CacheNode>() => self.home.as_ref()?,
            0 if of == TypeId::of::<DetectorNode>() => self.detector.as_ref()?,
            0 if of == TypeId::of::<ActorOf<LockTable>>() => self.locks.as_ref()?,
            _ => return None,
        })
    }

    fn server_leads(&mut self, term: Option<u64>, context: &mut Context<'_>) {
        if let Trade::Machine(reporter, _) = &mut self.trade {
            reporter.leads = term;
        }
        self.do_business(context);
    }

    fn synced(&mut self, kept: &AnyDurable, context: &mut Context<'_>) {
        if self.detector_waits
            && let Some([_, on_disk]) = kept.get::<SharedDurable>()
        {
            let [_, written] = &self.written;
            self.detector_waits = on_disk != written;
        }
        // Count a turn for the queue, because its checks read the disk.
        self.count_turn(Layer::Queue, context.event());
    }

    fn start(&mut self, context: &mut Context<'_>) {
        for layer in Layer::ALL {
            self.turn(layer, context, |party, context| party.start(context));
        }
        // The kernel reports no connection from a node to itself, so report it here.
        if self.has_crashed {
            self.tell(context.node(), true, context);
        }
        self.write_first_prices(context);
        self.welcome_customer(context);
        self.do_business(context);
    }

    fn receive(
        &mut self,
        from: NodeId,
        message: Message<AnyStateMachine>,
        context: &mut Context<'_>,
    ) {
        let (layer, from, message) = match &message {
            Message::Payload(payload) => match payload.lab() {
                Lab::System if let Some(report) = payload.get() => {
                    return self.hear(*report, context);
                }
                Lab::Cache if let Some(Seated { from_home, to_home, packet }) = payload.get() => {
                    let from = if *from_home { NodeId(self.names.count() + from.0) } else { from };
                    let layer = if *to_home { Layer::Home } else { Layer::Cache };
                    (layer, from, Message::Payload(packet.clone().into()))
                }
                Lab::Queue if let Some(packet) = payload.get() => {
                    self.ship(packet, context);
                    (Layer::Queue, from, message)
                }
                Lab::Cache => (Layer::Cache, from, message),
                Lab::Detectors => (Layer::Detector, from, message),
                _ => (Layer::Locks, from, message),
            },
            _ => (Layer::Locks, from, message),
        };
        self.turn(layer, context, |party, context| party.receive(from, message, context));
        self.do_business(context);
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        let (layer, timer) = timer.split();
        match (Layer::ALL[layer], timer) {
            (Layer::Locks, Timer::Load) => self.make_up_order(context),
            VISIT_TIMER => self.welcome_customer(context),
            (layer, _) => {
                self.turn(layer, context, |party, context| party.timeout(timer, context));
            }
        }
        self.do_business(context);
    }

    fn connected(&mut self, peer: NodeId, context: &mut Context<'_>) {
        self.tell(peer, true, context);
    }

    fn disconnected(&mut self, peer: NodeId, context: &mut Context<'_>) {
        self.tell(peer, false, context);
    }

    fn operate(&mut self, ask: AnyRequest, context: &mut Context<'_>) -> bool {
        let is_order = match &ask {
            request
                if let Some(Request::Run(script) | Request::Extend(script)) =
                    request.get::<Request>() =>
            {
                script.is_order()
            }
            _ => false,
        };
        let is_taken = (!is_order || self.till().is_some()) && self.ask(ask, context);
        self.do_business(context);
        is_taken
    }

    fn setting(&self, setting: u16) -> Option<u64> {
        let own = of_shop(&Setting::ALL, setting).map(|own| self.features.get(own));
        own.or_else(|| self.actors().find_map(|party| party.setting(setting)))
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(own) = of_shop(&Setting::ALL, setting) {
            self.features.set(own, value);
            return self.pass_rules_on();
        }
        for layer in Layer::ALL {
            if let Some(party) = self.party_mut(layer) {
                party.set(setting, value);
            }
        }
    }

    fn adjust(&mut self, slept: bool, context: &mut Context<'_>) {
        for layer in Layer::ALL {
            self.turn(layer, context, |party, context| party.adjust(slept, context));
        }
        self.welcome_customer(context);
        self.do_business(context);
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(own) = of_shop(&Bug::ALL, bug) {
            self.bugs.set(own, planted);
            return self.pass_rules_on();
        }
        for layer in Layer::ALL {
            if let Some(party) = self.party_mut(layer) {
                party.plant(bug, planted);
            }
        }
    }

    fn begun(&self) -> u64 {
        self.actors().map(ErasedActor::begun).sum()
    }

    fn completed(&self) -> u64 {
        self.actors().map(ErasedActor::completed).sum()
    }

    fn activity(&self) -> Activity {
        self.locks.as_ref().map_or(Activity::Serving, ErasedActor::activity)
    }

    fn aspects(&self) -> u8 {
        lanes::LINES + self.lines
    }

    fn touched(&self) -> u64 {
        self.touched.0
    }

    fn lane(&self, aspect: u8) -> Option<LaneState> {
        let (layer, first) = match aspect {
            lanes::RAFT => return None,
            lanes::QUEUE => (Layer::Queue, lanes::QUEUE),
            lanes::DETECTORS..lanes::LINES => (Layer::Detector, lanes::DETECTORS),
            _ => (Layer::Cache, lanes::LINES),
        };
        self.actor(layer).map_or(Some(LaneState::Idle), |party| party.lane(aspect - first))
    }
}

/// Returns the shop's setting or bug with this number, or `None` if it belongs to a layer.
fn of_shop<T: Copy>(list: &[T], number: u16) -> Option<T> {
    picked(list, number.checked_sub(First::SHOP)?)
}
