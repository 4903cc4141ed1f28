//! The sentences about a queue under a heavy load: its rate, and what limits that.

use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::bottleneck::Bottleneck;

use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say, tr};

/// Returns the share of the last second for which the busiest broker was busy, if any was.
fn busiest_percent(view: &QueueView) -> Option<u64> {
    view.brokers.iter().map(|it| view.rates.busy_percent(it.node)).max().filter(|it| *it > 0)
}

impl Language {
    fn queue_bottleneck(self, view: &QueueView) -> Option<String> {
        Some(match view.rates.bottleneck? {
            Bottleneck::Broker(node) => {
                let broker = view.brokers.get(node.index())?.name;
                say!(self, "broker {broker}", context = "the bottleneck is …")
            }
            Bottleneck::Window => {
                tr!(self, "the producers' window", context = "the bottleneck is …").to_owned()
            }
            Bottleneck::Disks => tr!(self, "the disks", context = "the bottleneck is …").to_owned(),
            Bottleneck::Consumers => {
                tr!(self, "the consumers", context = "the bottleneck is …").to_owned()
            }
        })
    }

    /// Names the bottleneck, or else says how busy the brokers are, if they take any time.
    pub(in crate::labs::queue) fn queue_limit(self, view: &QueueView) -> Option<String> {
        if let Some(part) = self.queue_bottleneck(view) {
            return Some(say!(self, "The bottleneck is {part}"));
        }
        let percent = busiest_percent(view).filter(|_| view.rates.is_busy)?;
        Some(say!(self, "The busiest broker is {percent}% busy"))
    }

    /// Says the same, after the rate of finished messages.
    pub(in crate::labs::queue) fn queue_throughput(self, view: &QueueView) -> String {
        let rate = grouped(view.rates.finished);
        match (self.queue_bottleneck(view), busiest_percent(view)) {
            (Some(part), _) => say!(self, "Done: {rate} a second. The bottleneck is {part}."),
            (_, Some(percent)) => {
                say!(self, "Done: {rate} a second. The busiest broker is {percent}% busy.")
            }
            _ => say!(self, "Done: {rate} a second."),
        }
    }
}
