//! The metrics of the whole system: those of the shop's orders, and those of all layers.

use lockstep_framework::lab::Event;
use lockstep_framework::lab::metrics::{Ended, Meter, Metric, Record, Run};

use super::LAYERS;
use super::layers::Layers;
use super::monitor::SystemMonitor;

static LATENCY: Metric = Metric::duration(
    "shop_order_latency",
    "Time from placing an order until its message is stored.",
);
static SALES: Metric = Metric::count("shop_sales", "Pieces that the store has sold.");
static PARCELS: Metric = Metric::count("shop_parcels", "Parcels that the post has shipped.");
static LEFT: Metric = Metric::rate(
    "shop_customers_left",
    "Customers of a rush who left before they had seen all their prices.",
);

/// The meter of this lab, which includes those of its layers.
#[derive(Debug)]
pub(super) struct SystemMeter {
    layers: Vec<Box<dyn Meter>>,
    orders: Ended,
}

impl SystemMeter {
    pub(super) fn new() -> Self {
        Self {
            layers: LAYERS.iter().filter_map(|lab| lab.runtime().meter()).collect(),
            orders: Ended::default(),
        }
    }
}

impl Meter for SystemMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        [&LATENCY, &SALES, &PARCELS, &LEFT]
            .into_iter()
            .chain(self.layers.iter().flat_map(|layer| layer.metrics()))
            .collect()
    }

    fn see(&mut self, event: &Event, record: &mut Record) {
        self.layers.iter_mut().for_each(|layer| layer.see(event, record));
    }

    fn look(&mut self, now_us: u64, run: &Run, record: &mut Record) {
        self.layers.iter_mut().for_each(|layer| layer.look(now_us, run, record));
        let stacks = || run.world.nodes().iter().filter_map(|node| node.process.own::<Layers>());
        for (nth, till) in stacks().filter_map(Layers::till).enumerate() {
            let ended = self.orders.of(nth, till.ended(), |_| true);
            ended
                .filter_map(|order| Some(order.sent_us? - order.began_us + order.held_back_us))
                .for_each(|took_us| record.took(&LATENCY, took_us));
        }
        record.set(&LEFT, 0, stacks().map(|layers| layers.customers.left).sum());
        if let Some(post) = stacks().find_map(Layers::post) {
            record.set(&PARCELS, 0, post.parcels().len() as u64);
        }
        if let Some(monitor) = run.monitor.own_as::<SystemMonitor>() {
            record.set(&SALES, 0, monitor.shop.stock().map(|(_, sold, _)| u64::from(sold)).sum());
        }
    }
}
