//! Records the [`Route`] of each order, from the shops' states and the delivered messages.
//!
//! Only a picture needs this, so only a session records it. The record also chooses the order that
//! the picture follows, because that choice depends on the past and must survive a seek.

use lockstep_cache::protocol::address::Line;
use lockstep_cache::protocol::message::{Body, Message};
use lockstep_cache::protocol::operation::{HistoryEntry, Operation};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_locks::protocol::Resource;
use lockstep_locks::protocol::client::transaction::{Phase, Transaction, Why};
use lockstep_queue::protocol::message::Packet;

use super::route::{Route, Setback};
use super::timing::{Stage, Timing, Timings};
use crate::protocol::order::{Order, OrderId};
use crate::protocol::till::Neighbours;

/// The number of each shop's latest transactions whose routes are kept.
const KEPT_PER_SHOP: u64 = 256;
/// The most open orders that are listed.
const MAX_OPEN: usize = 48;
/// The number of a processor's last operations that are searched for a hit.
const LAST_READS: usize = 8;
/// The time for which a finished order stays followed although another one begins.
const REST_US: u64 = 20_000;
/// The time after which an order that is already under way replaces a finished one.
const LINGER_US: u64 = 100_000;
/// The time that is added to both while the shops are busy, so that the picture stays calm.
const BUSY_REST_US: u64 = 200_000;
/// The shops are busy if this many transactions have begun within [`BUSY_SPAN_US`].
const BUSY: usize = 6;
const BUSY_SPAN_US: u64 = 500_000;
/// The time in one stage from which an order is preferred to a fresh one.
const DELAYED_US: u64 = 500_000;
/// The time in one stage from which an order gives way to a fresh one.
const STUCK_US: u64 = 3_000_000;

/// A shop's transaction, with the state that its route is derived from.
#[derive(Clone, Debug, Default)]
struct Trip {
    route: Route,
    began_us: u64,
    /// The end of the transaction at its shop.
    ended_us: Option<u64>,
    /// The resource of its latest lock request.
    resource: Option<Resource>,
    /// The cache line of its item's price.
    line: Option<Line>,
    /// The number of its mishaps that the route has.
    mishaps: usize,
}

impl Trip {
    /// Follows the transaction's lock requests and retries.
    fn observe_locks(&mut self, transaction: &Transaction, shop: Neighbours<'_>) {
        let (route, client) = (&mut self.route, shop.client);
        if let Some(mishap) = transaction.mishaps().get(self.mishaps..).and_then(<[_]>::last) {
            self.mishaps = transaction.mishaps().len();
            match mishap.why {
                Why::Aborted(_) => route.fail(Stage::Lock, Setback::Aborted),
                Why::LostSession | Why::Judged(_) => route.fail(Stage::Lock, Setback::LostLock),
                Why::Refused(_) | Why::TimedOut | Why::SoldOut => {}
            }
        }
        if let Some((awaited, question)) = client.awaits().zip(client.asks())
            && let Some(link) = question.group.and_then(|group| client.links().get(group))
        {
            if route.lock_request.replace(question.number) != Some(question.number) {
                route.nodes[Stage::Lock as usize] = None;
                route.answered[Stage::Lock as usize] = false;
                self.resource = Some(awaited.resource.clone());
            }
            route.ask(Stage::Lock, link.target());
        }
    }

    /// Follows the order's price and message, while the shop waits for them.
    fn observe_errands(&mut self, order: &Order, shop: Neighbours<'_>, places: &Places<'_>) {
        let route = &mut self.route;
        if let Some(line) = self.line.filter(|_| !route.answered[Stage::Price as usize]) {
            if order.price.is_some() {
                let is_hit = |read: &HistoryEntry| {
                    let is_of_line =
                        matches!(read.operation, Operation::Read(at) if at.line == line);
                    read.hit && is_of_line && read.invoked_us >= order.began_us
                };
                let record = shop.processor.record();
                route.is_hit =
                    record.iter_from(record.len().saturating_sub(LAST_READS)).any(is_hit);
                route.nodes[Stage::Price as usize] = None;
                route.answered[Stage::Price as usize] = true;
            } else if places.stage == Some(Stage::Price) {
                route.ask(Stage::Price, (places.home)(line));
            }
        }
        if let Some(broker) = places.broker.filter(|_| route.deliveries == 0) {
            route.ask(Stage::Queue, broker);
        }
    }
}

/// The nodes that a shop's open order depends on.
pub(super) struct Places<'a> {
    /// The order's stage.
    pub(super) stage: Option<Stage>,
    /// Returns the machine that is the home of a line.
    pub(super) home: &'a dyn Fn(Line) -> NodeId,
    /// The broker that owns the order's message, while the shop puts it.
    pub(super) broker: Option<NodeId>,
}

/// The routes of the shops' latest transactions.
#[derive(Clone, Debug, Default)]
pub(super) struct Routes {
    trips: SharedMap<OrderId, Trip>,
    /// The running transaction of each shop, with the shop's node.
    running: Vec<(NodeId, OrderId)>,
    /// The transactions that were unfinished at the last review or have begun since, oldest first.
    pub(super) open: Vec<OrderId>,
    pub(super) followed: Option<OrderId>,
    /// The number of parcels that workers have handed to the post.
    pub(super) handovers: u64,
    /// The beginnings of the latest transactions, oldest first.
    begun_us: [Option<u64>; BUSY],
    next_review_us: u64,
}

impl Routes {
    pub(super) fn route(&self, id: OrderId) -> Option<&Route> {
        Some(&self.trips.get(&id)?.route)
    }

    /// Returns the timing of a transaction. One that only takes locks stays in the first stage.
    pub(super) fn timing(&self, id: OrderId, timings: &Timings) -> Timing {
        match self.trips.get(&id) {
            Some(trip) if trip.route.is_lock_only => Timing::of_locks(trip.began_us, trip.ended_us),
            _ => timings.of(id),
        }
    }

    /// Describes a transaction that only takes locks as an order for its latest resource.
    pub(super) fn lock_only(&self, id: OrderId) -> Option<Order> {
        let trip = self.trips.get(&id).filter(|trip| trip.route.is_lock_only)?;
        let (item, began_us) = (trip.resource.clone(), trip.began_us);
        Some(Order { id, item, price: None, began_us, held_back_us: 0, sent_us: None, end: None })
    }

    fn running_at(&mut self, shop: NodeId) -> Option<&mut Trip> {
        let (_, id) = self.running.iter().find(|(node, _)| *node == shop)?;
        self.trips.get_mut(id)
    }

    /// Follows the transaction of the shop on `node`, which is the shop with this `number`.
    pub(super) fn observe_shop(
        &mut self,
        (node, number): (NodeId, u8),
        (shop, order): (Neighbours<'_>, Option<&Order>),
        places: &Places<'_>,
        timings: &Timings,
        now_us: u64,
    ) {
        let current = shop.client.current().filter(|it| *it.phase() != Phase::Resting);
        let id = current.map(|it| OrderId { shop: number, number: it.number() });
        if let Some(at) = self.running.iter().position(|it| it.0 == node && Some(it.1) != id) {
            let (_, ended) = self.running.remove(at);
            self.trips.get_mut(&ended).into_iter().for_each(|trip| trip.ended_us = Some(now_us));
        }
        let Some((transaction, id)) = current.zip(id) else { return };
        if !self.running.contains(&(node, id)) {
            let (script, resources) = (transaction.script(), &shop.client.settings().resources);
            let mut lines = (0..).map(Line).zip(resources.iter());
            let line = lines.find(|(_, name)| Some(*name) == script.item()).map(|(line, _)| line);
            let route = Route { is_lock_only: !script.is_order(), ..Route::default() };
            self.running.push((node, id));
            self.begin(id, Trip { route, began_us: now_us, line, ..Trip::default() }, timings);
        }
        let Some(trip) = self.trips.get_mut(&id) else { return };
        trip.observe_locks(transaction, shop);
        if let Some(order) = order {
            trip.observe_errands(order, shop, places);
        }
    }

    /// Records that a server answers a lock request of `shop`.
    pub(super) fn before_answer(&mut self, server: NodeId, shop: NodeId, request: u64) {
        if let Some(Trip { route, .. }) = self.running_at(shop)
            && (route.lock_request, route.node(Stage::Lock)) == (Some(request), Some(server))
        {
            route.serve(Stage::Lock, server);
        }
    }

    /// Records the node that sends a shop the price of its order.
    pub(super) fn before_coherence(&mut self, from: NodeId, shop: NodeId, message: &Message) {
        if let Message::Coherence { line, what, .. } = message
            && let Body::Data { .. } | Body::ExclusiveData { .. } | Body::RecoveredData { .. } =
                what
            && let Some(trip) = self.running_at(shop)
            && trip.line == Some(*line)
            && trip.route.node(Stage::Price).is_some()
            && !trip.route.answered[Stage::Price as usize]
        {
            trip.route.serve(Stage::Price, from);
        }
    }

    /// Records the deliveries of an order's message, and its parcels.
    pub(super) fn before_packet(&mut self, from: NodeId, to: NodeId, packet: &Packet) {
        let (Packet::Deliver { content, .. } | Packet::Book { content, .. }) = packet else {
            return;
        };
        let Some(id) = OrderId::of_message(&content.draft.body) else { return };
        let is_parcel = matches!(packet, Packet::Book { .. });
        self.handovers += u64::from(is_parcel);
        let Some(Trip { route, .. }) = self.trips.get_mut(&id) else { return };
        if is_parcel {
            route.handovers += 1;
            return;
        }
        if route.node(Stage::Queue) != Some(from) {
            route.fail(Stage::Queue, Setback::NoAnswer);
        }
        if route.node(Stage::Worker) != Some(to) {
            route.fail(Stage::Worker, Setback::NoAck);
        }
        route.serve(Stage::Queue, from);
        route.serve(Stage::Worker, to);
        route.deliveries += 1;
    }

    /// Returns the time for which a finished order stays followed, given that of a quiet shop.
    const fn rest_us(&self, quiet_us: u64) -> u64 {
        match self.begun_us {
            [Some(first), .., Some(last)] if last - first < BUSY_SPAN_US => quiet_us + BUSY_REST_US,
            _ => quiet_us,
        }
    }

    /// Adds a transaction, and follows it unless another one has a better claim.
    fn begin(&mut self, id: OrderId, trip: Trip, timings: &Timings) {
        let (now_us, is_order) = (trip.began_us, !trip.route.is_lock_only);
        let old = OrderId { number: id.number.saturating_sub(KEPT_PER_SHOP), ..id };
        if self.followed != Some(old) {
            self.trips.remove(&old);
        }
        self.trips.insert(id, trip);
        self.begun_us.rotate_left(1);
        self.begun_us[BUSY - 1] = Some(now_us);
        let is_free = self.followed.is_none_or(|followed| {
            let Timing { stage, since_us, .. } = self.timing(followed, timings);
            let is_minor = is_order && self.lock_only(followed).is_some();
            is_minor
                || now_us
                    >= since_us + if stage.is_some() { STUCK_US } else { self.rest_us(REST_US) }
        });
        if is_free {
            let is_delayed = |other: &&OrderId| {
                let Timing { stage, since_us, .. } = timings.of(**other);
                stage.is_some() && (DELAYED_US..STUCK_US).contains(&(now_us - since_us))
            };
            self.followed = Some(self.open.iter().find(is_delayed).copied().unwrap_or(id));
        }
        if self.open.len() == MAX_OPEN {
            self.open.remove(0);
        }
        self.open.push(id);
    }

    /// Drops finished transactions from the open ones. If the followed one is among them, follows
    /// one that has begun meanwhile.
    pub(super) fn review(&mut self, timings: &Timings, now_us: u64) {
        if now_us < self.next_review_us {
            return;
        }
        self.next_review_us = now_us + REST_US / 4;
        let mut open = std::mem::take(&mut self.open);
        open.retain(|id| self.timing(*id, timings).stage.is_some());
        self.open = open;
        let Some(followed) = self.followed else { return };
        let Timing { stage, since_us, .. } = self.timing(followed, timings);
        let linger_us = if self.lock_only(followed).is_some() { REST_US } else { LINGER_US };
        if stage.is_none() && now_us >= since_us + self.rest_us(linger_us) {
            // Prefer the newest, unless it was already stuck when the followed one ended.
            let is_live = |id: &&OrderId| self.timing(**id, timings).since_us + STUCK_US > since_us;
            self.followed = self.open.iter().rfind(is_live).copied().or(self.followed);
        }
    }
}
