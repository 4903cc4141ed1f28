//! The monitor of the whole system. Each layer's monitor sees that layer's steps, and the shop's
//! monitor reads across the layers.

use std::any::Any;

use lockstep_cache::CacheWatch;
use lockstep_cache::checks::CacheCheck;
use lockstep_cache::ext::*;
use lockstep_detectors::checks::{DetectorCheck, DetectorMonitor};
use lockstep_framework::check::{Assumption, Check, Failure, Overdue, Verdict, Void};
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::view::AnyView;
use lockstep_framework::lab::{Choice, LabConfig, LabView, Names, Node, NodeName};
use lockstep_framework::registry::messages::payload_of;
use lockstep_kernel::monitor::Coming;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Stepped, World};
use lockstep_locks::checks::{LockCheck, LockMonitor};
use lockstep_queue::checks::{QueueCheck, QueueMonitor};
use lockstep_queue::protocol::message::{Packet, Request as QueueRequest};
use lockstep_queue::protocol::setting::Sync;
use lockstep_raft::message::Message;

use super::conditions::{deadline_us, taken_by};
use super::config::{memory_store, own};
use super::excuses::{Evidence, Latest};
use super::layers::{Layer, Layers, Turns};
use super::promises::{Promises, is_request};
use super::routes::{Places, Routes};
use super::timing::Timings;
use super::view::{SystemView, shop_view};
use crate::checks::{ShopCheck, ShopMonitor};
use crate::protocol::old::OldRule;
use crate::protocol::order::OrderId;
use crate::protocol::report::Report;

/// The monitors of all layers.
#[derive(Clone, Debug)]
pub(super) struct SystemMonitor {
    locks: LockMonitor,
    cache: CacheWatch,
    queue: QueueMonitor,
    detectors: DetectorMonitor,
    pub(super) shop: ShopMonitor,
    /// `None` under [`OldRule::DeadlinesEndForGood`].
    promises: Option<Promises>,
    latest: Latest,
    /// Whether the step is a choice, and if so whether it only gives the system ordinary work.
    is_request: Option<bool>,
    timings: Timings,
    /// The routes of orders, if the run is drawn.
    routes: Option<Box<Routes>>,
    names: Names,
    /// For each node, the turn counts of its layers at the last observation.
    turns: Vec<Turns>,
}

/// Returns the layers of `node`.
pub(super) fn layers(world: &World<Node>, node: NodeId) -> &Layers {
    world.node(node).process.own().expect("each node has layers")
}

impl SystemMonitor {
    pub(super) fn new(config: &LabConfig) -> Self {
        let (own, names) = (own(config), config.names());
        let size = own.size();
        let pieces = own.goods().map(|(_, item)| item.pieces);
        let mut cache = CacheWatch::new(&own.cache, config.transport);
        if let Some(store) = memory_store(config) {
            cache.checks.use_store(store, &own.first_memory());
        }
        let mut shop = ShopMonitor::new(NodeId(size.machines + size.workers), size.shops, pieces);
        let promises =
            (!config.rules.has(OldRule::DeadlinesEndForGood)).then(|| Promises::new(config));
        match deadline_us(config) {
            _ if promises.is_some() => {}
            Some(within_us) => shop.set_deadline(within_us),
            None => shop.lacks(ShopCheck::ShippedInTime, Assumption::SettingsChanged),
        }
        let first_ring = Layers::new(config, NodeId(0)).queue.setup().first_ring();
        first_ring.outside.iter().for_each(|broker| shop.before_removal(broker));
        Self {
            locks: LockMonitor::of(config.clusters()),
            cache,
            queue: QueueMonitor::default(),
            detectors: DetectorMonitor::default(),
            shop,
            promises,
            latest: Latest::default(),
            is_request: None,
            timings: Timings::new(names.count()),
            routes: None,
            names,
            turns: vec![Turns::default(); names.count().into()],
        }
    }

    fn all(&self) -> [&dyn AnyMonitor; 4] {
        [&self.locks, &self.cache, &self.queue, &self.detectors]
    }

    /// Records which assumptions of the shop's checks an intervention has violated.
    fn survey(&mut self, world: &World<Node>) {
        let store = layers(world, NodeId(self.names.servers + self.names.clients));
        let vault = store.locks.as_ref().and_then(|party| party.0.vault());
        let queue = store.queue.setup().features;
        let is_destroyed = world.nodes().iter().any(|node| node.disk.destroyed() > 0);
        for (is_so, check, assumption) in [
            (
                vault.is_some_and(|vault| !vault.fencing()),
                ShopCheck::StockKept,
                Assumption::FencingOff,
            ),
            (is_destroyed, ShopCheck::StockKept, Assumption::DisksDestroyed),
            (!store.features.known_orders, ShopCheck::SoldOnce, Assumption::KnownOrdersOff),
            (!store.features.known_orders, ShopCheck::SoldOutWasTrue, Assumption::KnownOrdersOff),
            (!queue.effects_once, ShopCheck::ShippedOnce, Assumption::EffectsOnceOff),
            (is_destroyed, ShopCheck::SoldIsShipped, Assumption::DisksDestroyed),
            (queue.sync != Sync::Always, ShopCheck::SoldIsShipped, Assumption::SyncLate),
        ] {
            if is_so {
                self.shop.lacks(check, assumption);
            }
        }
        self.shop.survey_faults(world, self.names.servers);
        if let Some(promises) = &self.promises {
            self.shop.survey_conditions(promises.of_shipping(world));
            self.shop.restart_recovery(promises.of_recovery(world), world.now_us());
        }
    }

    /// Shows the shop's monitor the choice or the report that is about to be handled.
    fn before_step_of_shop(&mut self, coming: &Coming<'_, Node>, world: &World<Node>) {
        match coming {
            Coming::Choice(choice) => {
                if let Some(promises) = &mut self.promises {
                    self.is_request = Some(is_request(choice));
                    if let Some(reason) = promises.before_step(choice, world) {
                        self.shop.exempt_open_orders(reason);
                    }
                } else if let Some(assumption) = taken_by(choice) {
                    self.shop.lacks(ShopCheck::ShippedInTime, assumption);
                }
                if let Choice::Operate { operation, .. } = choice
                    && let Some(QueueRequest::Remove(broker)) = operation.get()
                {
                    self.shop.before_removal(*broker);
                }
            }
            Coming::Message(flight) => {
                if let Some(report) = payload_of::<Report>(&flight.message)
                    && layers(world, flight.id.to).features.ring_by.is_some()
                {
                    self.shop.before_report(*report);
                }
            }
        }
    }

    /// Shows the routes a message that is about to be handled.
    fn before_step_of_routes(&mut self, coming: &Coming<'_, Node>) {
        let (Some(routes), Coming::Message(flight)) = (&mut self.routes, coming) else { return };
        let (from, to) = (flight.id.from, flight.id.to);
        match &flight.message {
            Message::Answer { request, .. } => routes.before_answer(from, to, *request),
            Message::Payload(payload) if let Some(packet) = payload.get::<Packet>() => {
                routes.before_packet(from, to, packet)
            }
            Message::Payload(payload) => {
                if let Some(message) = payload.cache_packet().and_then(|packet| packet.message()) {
                    routes.before_coherence(from, to, message);
                }
            }
            _ => {}
        }
    }

    /// Shows the routes the shops that a step may have changed.
    fn observe_routes(&mut self, stepped: Stepped, world: &World<Node>) {
        let Some(routes) = &mut self.routes else { return };
        let changed = self.names.nodes().filter(|it| stepped.node.is_none_or(|node| node == it.0));
        for (node, name) in changed {
            let NodeName::Client(number) = name else { continue };
            let here = layers(world, node);
            let Some((till, shop)) = here.till().zip(here.neighbours()) else { continue };
            let id = till.open().map(|order| order.id);
            let put = shop.producer.puts().last().filter(|put| {
                !put.has_ended() && OrderId::of_message(&put.content.draft.body) == id
            });
            let ring = self.queue.ring();
            let places = Places {
                stage: id.and_then(|id| self.timings.of(id).stage),
                home: &|line| NodeId(self.cache.checks.home_of(line).0 % self.names.count()),
                broker: put.zip(ring).map(|(put, ring)| ring.places(put.content.key, 0).owner),
            };
            let state = (shop, till.open());
            routes.observe_shop((node, number), state, &places, &self.timings, world.now_us());
        }
        routes.review(&self.timings, world.now_us());
    }

    /// Shows the shop's monitor the records that a node keeps. `client_ran` tells whether its lock
    /// client has had a turn, without which no script or order begins or ends.
    fn read_records(&mut self, node: NodeId, client_ran: bool, world: &World<Node>) {
        let here = layers(world, node);
        if let Some(client) = here.locks.as_ref().and_then(|party| party.0.client())
            && let Some(cache) = here.cache.as_ref().and_then(|cache| cache.cache())
        {
            if client_ran || cache.processor().waiting().next().is_some() {
                self.shop.observe_work(node, client, cache.processor(), world.now_us());
            }
            if let Some(consumer) = here.queue.consumer() {
                self.timings.observe_worker(node, consumer, world.now_us());
            }
            let Some((till, neighbours)) = here.till().zip(here.neighbours()) else { return };
            let now = world.into();
            self.shop.observe_till(node, (till, cache.processor()), &self.cache.checks, now);
            if client_ran {
                self.shop.observe_orders(node, till, client, now);
                self.timings.observe_shop(node, till, client, world.now_us());
            }
            self.shop.observe_errand(node, neighbours, now);
        } else if let Some(vault) = here.locks.as_ref().and_then(|party| party.0.vault()) {
            self.shop.observe_vault(node, vault, world.into());
            let keeper = here.queue.keeper().expect("the store keeps the ring");
            self.shop.observe_ring(node, keeper.excluded(), world.into());
        } else if let Some(post) = here.post() {
            self.shop.observe_post(node, post, world.into());
            self.timings.observe_post(node, post, world.now_us());
        }
    }
}

impl AnyMonitor for SystemMonitor {
    fn before_step(&mut self, coming: &Coming<'_, Node>, world: &World<Node>) {
        AnyMonitor::before_step(&mut self.locks, coming, world);
        AnyMonitor::before_step(&mut self.queue, coming, world);
        AnyMonitor::before_step(&mut self.detectors, coming, world);
        self.before_step_of_shop(coming, world);
        if self.routes.is_some() {
            self.before_step_of_routes(coming);
        }
    }

    fn observe(&mut self, stepped: Stepped, world: &World<Node>) {
        let turns = stepped.node.filter(|_| !stepped.meddled).map(|node| {
            let now = layers(world, node).turns;
            (std::mem::replace(&mut self.turns[node.index()], now), now)
        });
        let had_turn = |layer: Layer| {
            turns.is_none_or(|(before, now)| before[layer as usize] != now[layer as usize])
        };
        // The lock table belongs to the server, which is not a co-located layer.
        let is_machine = stepped.node.is_some_and(|node| node.0 < self.names.servers);
        if is_machine || had_turn(Layer::Locks) {
            AnyMonitor::observe(&mut self.locks, stepped, world);
        }
        if had_turn(Layer::Cache) || had_turn(Layer::Home) {
            self.cache.observe(stepped, world);
            self.shop.observe_prices(&self.cache.checks, world.now_us());
        }
        if had_turn(Layer::Detector) {
            AnyMonitor::observe(&mut self.detectors, stepped, world);
        }
        self.shop.observe_deadlines(&self.queue, world.into());
        if let Some(node) = stepped.node.filter(|_| is_machine) {
            self.latest.observe(node, world);
        }
        let Self { promises, queue, cache, latest, shop, .. } = self;
        let excuse = |late| {
            let (config, latest) = (promises.as_ref()?.config(), *latest);
            Evidence { config, world, queue, cache: &cache.checks, latest }.excuse(late)
        };
        shop.observe_recovery(queue, excuse, world.into());
        // A request is no fault, so it postpones no deadline.
        if self.is_request.take().map_or(stepped.meddled, |is_request| !is_request) {
            self.survey(world);
        }
        match stepped.node {
            Some(_) if is_machine => {}
            Some(node) => self.read_records(node, had_turn(Layer::Locks), world),
            None => self.names.nodes().for_each(|(node, _)| self.read_records(node, true, world)),
        }
        if had_turn(Layer::Queue) {
            AnyMonitor::observe(&mut self.queue, stepped, world);
            let till = |shop| layers(world, shop).till().expect("a shop has a till");
            self.shop.observe_fault_free(&self.queue, till, world.into());
        }
        if self.routes.is_some() {
            self.observe_routes(stepped, world);
        }
    }

    fn verdict(&self, check: Check) -> Verdict {
        let mut verdict = match check {
            check if let Some(check) = check.get::<LockCheck>() => self.locks.verdict(check),
            check if let Some(check) = check.get::<CacheCheck>() => {
                self.cache.checks.verdict(check)
            }
            check if let Some(check) = check.get::<QueueCheck>() => self.queue.verdict(check),
            check if let Some(check) = check.get::<DetectorCheck>() => {
                self.detectors.verdict(check)
            }
            check if let Some(check) = check.get::<ShopCheck>() => self.shop.verdict(check),
            _ => Verdict::NotReached,
        };
        // A home is not a node, so report its machine instead.
        if let Verdict::Fails(failure)
        | Verdict::AssumptionVoid(Void { failure: Some(failure), .. }) = &mut verdict
        {
            failure.nodes.iter_mut().for_each(|node| node.0 %= self.names.count());
            failure.nodes.dedup();
        }
        verdict
    }

    fn overdue(&self, check: Check, world: &World<Node>) -> Option<Overdue> {
        if check.get::<ShopCheck>().is_some() {
            let running = self.names.nodes().filter(|(node, _)| world.node(*node).runs());
            let tills = running.filter_map(|(node, _)| Some((node, layers(world, node).till()?)));
            return self.shop.overdue(&self.queue, tills, world.now_us());
        }
        self.all().into_iter().find_map(|layer| layer.overdue(check, world))
    }

    fn has_stopped(&self, check: Check) -> bool {
        self.all().into_iter().any(|layer| layer.has_stopped(check))
    }

    fn uninspected(&self, check: Check, world: &World<Node>) -> Option<Overdue> {
        self.all().into_iter().find_map(|layer| layer.uninspected(check, world))
    }

    fn unjudged(&self, check: Check, world: &World<Node>) -> Option<Overdue> {
        self.all().into_iter().find_map(|layer| layer.unjudged(check, world))
    }

    fn failures(&self) -> Vec<(Check, &Failure)> {
        let of_shop = self.shop.failures().map(|(check, failure)| (check.into(), failure));
        self.all().into_iter().flat_map(AnyMonitor::failures).chain(of_shop).collect()
    }

    fn is_settling(&self) -> bool {
        self.all().into_iter().any(AnyMonitor::is_settling)
    }

    fn layers(&self) -> Vec<&dyn Any> {
        vec![&self.locks, &self.cache, &self.queue, &self.detectors]
    }

    fn record_for_drawing(&mut self, config: &LabConfig) {
        self.locks.record_for_drawing(config);
        self.routes = Some(Box::default());
    }

    fn view(&self, world: &World<Node>, names: Names, view: &LabView) -> Option<AnyView> {
        let [locks, cache, queue, detectors] = self.all().map(|it| it.view(world, names, view));
        let (locks, cache) = (locks?.take()?, cache?.take()?);
        let (queue, detectors) = (queue?.take()?, detectors?.take()?);
        let records = (&self.timings, self.routes.as_deref());
        let shop = shop_view(world, names, (view, &locks), &self.shop, records);
        Some(SystemView { locks, cache, queue, detectors, shop }.into())
    }
}
