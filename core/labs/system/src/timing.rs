//! Records how long each order spends in each stage, from its start until it ships.

use lockstep_kernel::enums::variants;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_locks::protocol::client::Client;
use lockstep_locks::protocol::client::transaction::{Ending, Phase, Transaction};
use lockstep_locks::protocol::script::{ShopCall, Step};
use lockstep_queue::protocol::consumer::Consumer;
use strum::VariantArray;

use crate::protocol::order::{End, OrderId};
use crate::protocol::post::Post;
use crate::protocol::till::Till;

/// A stage of an order.
///
/// Table: `order-stages`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Stage {
    /// The shop acquires a lock, or backs off before it retries.
    Lock,
    /// The shop reads the price through its cache.
    Price,
    /// The shop accesses the store, or does the work that its script specifies.
    Sale,
    /// The queue stores the order's message, until a worker first receives it.
    Queue,
    /// A worker packs the order, until the post ships it. This includes redeliveries.
    Worker,
}

impl Stage {
    /// All stages, in the order in which a plain order passes them.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the stage of a shop's transaction, or `None` if it is only releasing its locks.
    fn of(transaction: &Transaction) -> Option<Self> {
        match (transaction.ending(), transaction.phase()) {
            (Some(Ending::Again), _) | (_, Phase::BackingOff) => return Some(Self::Lock),
            (Some(_), _) => return None,
            (None, _) => {}
        }
        Some(match transaction.step()? {
            Step::Ask(ShopCall::Price(_)) => Self::Price,
            Step::Ask(ShopCall::Send) => Self::Queue,
            Step::Sell { .. } | Step::Write { .. } | Step::Read { .. } | Step::Work { .. } => {
                Self::Sale
            }
            _ => Self::Lock,
        })
    }
}

/// The time that an order has spent in each stage. The stages add up to the order's latency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Timing {
    /// The current stage. `None` once the order has shipped, or has ended without a message.
    pub stage: Option<Stage>,
    /// When the order entered that stage or finished, in microseconds.
    pub since_us: u64,
    /// The time spent in each stage before `since_us`.
    earlier_us: [u64; Stage::ALL.len()],
}

impl Timing {
    /// Creates the timing of a script that spends all its time in the first stage.
    pub(super) fn of_locks(began_us: u64, ended_us: Option<u64>) -> Self {
        let mut timing = Self { stage: Some(Stage::Lock), since_us: began_us, ..Self::default() };
        if let Some(ended_us) = ended_us {
            switch(&mut timing, None, ended_us);
        }
        timing
    }

    /// Returns the time spent in each of [`Stage::ALL`] up to `now_us`, in microseconds.
    #[must_use]
    pub fn spent_us(&self, now_us: u64) -> [u64; Stage::ALL.len()] {
        let mut spent_us = self.earlier_us;
        if let Some(stage) = self.stage {
            spent_us[stage as usize] += now_us.saturating_sub(self.since_us);
        }
        spent_us
    }
}

/// The timings of all orders.
#[derive(Clone, Debug)]
pub(super) struct Timings {
    orders: SharedMap<OrderId, Timing>,
    /// For each node, its count of ended orders, deliveries or parcels at the last observation.
    seen: Vec<usize>,
}

impl Timings {
    pub(super) fn new(nodes: u8) -> Self {
        Self { orders: SharedMap::default(), seen: vec![0; nodes.into()] }
    }

    pub(super) fn of(&self, order: OrderId) -> Timing {
        self.orders.get(&order).copied().unwrap_or_default()
    }

    /// Follows a shop's orders through their scripts.
    pub(super) fn observe_shop(&mut self, node: NodeId, till: &Till, client: &Client, now_us: u64) {
        let ended = till.ended();
        let first_new = std::mem::replace(&mut self.seen[node.index()], ended.len());
        for order in (first_new..ended.len()).filter_map(|place| ended.get(place)) {
            let stage = (order.end == Some(End::Sent)).then_some(Stage::Queue);
            self.enter(order.id, stage, now_us);
        }
        let Some((order, transaction)) = till.open().zip(client.current()) else { return };
        let stage = order.sent_us.map(|_| Stage::Queue).or_else(|| Stage::of(transaction));
        if stage.is_some() {
            self.enter(order.id, stage, now_us);
        }
    }

    /// Moves the orders that a worker has received to the last stage.
    pub(super) fn observe_worker(&mut self, node: NodeId, consumer: &Consumer, now_us: u64) {
        let given = usize::try_from(consumer.given()).unwrap_or(usize::MAX);
        if std::mem::replace(&mut self.seen[node.index()], given) == given {
            return;
        }
        for held in consumer.prefetched() {
            let order = OrderId::of_message(&held.content.draft.body);
            if let Some(order) = order.filter(|order| self.orders.contains_key(order)) {
                self.enter(order, Some(Stage::Worker), now_us);
            }
        }
    }

    /// Finishes the orders that the post has shipped.
    pub(super) fn observe_post(&mut self, node: NodeId, post: &Post, now_us: u64) {
        let parcels = post.parcels();
        let first_new = std::mem::replace(&mut self.seen[node.index()], parcels.len());
        for order in (first_new..parcels.len()).filter_map(|place| parcels.get(place)) {
            self.orders.get_mut(order).into_iter().for_each(|timing| switch(timing, None, now_us));
        }
    }

    /// Moves an order to `stage`, or finishes it. Once a worker has it, only the post finishes it.
    fn enter(&mut self, order: OrderId, stage: Option<Stage>, now_us: u64) {
        let mut timing = match self.orders.get(&order) {
            Some(Timing { stage: None | Some(Stage::Worker), .. }) => return,
            Some(timing) if timing.stage == stage => return,
            Some(timing) => *timing,
            None => Timing { since_us: now_us, ..Timing::default() },
        };
        switch(&mut timing, stage, now_us);
        self.orders.insert(order, timing);
    }
}

/// Closes the current stage of a timing, and opens `stage`.
fn switch(timing: &mut Timing, stage: Option<Stage>, now_us: u64) {
    *timing = Timing { stage, since_us: now_us, earlier_us: timing.spent_us(now_us) };
}
