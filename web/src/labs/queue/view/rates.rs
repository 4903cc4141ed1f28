//! The rates that replace the envelopes while messages are too many to follow one by one.

use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::bottleneck::Bottleneck;
use lockstep_core::labs::queue::view::{BrokerView, ConsumerView, ProducerView};
use lockstep_core::sim::process::NodeId;

use crate::labs::queue::view::picture::Picture;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, fitted, list, rect};
use crate::shared::words::number::{fraction, grouped};
use crate::shared::words::{Language, say};

/// The type of a broker's rate.
const LARGE: Font = Font::BOLD.sized(16.0);

/// Returns the two facts about a producer: its rate, and the use of its window.
pub(super) fn of_producer(language: Language, view: &QueueView, it: &ProducerView) -> [String; 2] {
    let (rate, ProducerView { in_flight, window, .. }) = (grouped(view.rates.of_node(it.node)), it);
    // Translators: "/s" is "a second". The second text counts the puts in flight.
    [say!(language, "{rate} puts/s"), say!(language, "window {in_flight}/{window}")]
}

/// Returns the two facts about a broker: its rate, and its backlog.
pub(super) fn of_broker(language: Language, view: &QueueView, it: &BrokerView) -> [String; 2] {
    let (rate, count) = (grouped(view.rates.of_node(it.node)), grouped(it.contents.line));
    [say!(language, "{rate} done/s"), say!(language, "{count} unfinished")]
}

/// Says how busy a broker has been, if it has.
pub(super) fn busy(language: Language, view: &QueueView, it: &BrokerView) -> Option<String> {
    let percent = view.rates.busy_percent(it.node);
    (percent > 0 && view.rates.is_busy).then(|| say!(language, "{percent}% busy"))
}

/// Returns the two facts about a consumer: its rate, and the messages that it holds.
pub(super) fn of_consumer(language: Language, view: &QueueView, it: &ConsumerView) -> [String; 2] {
    let (rate, count) = (grouped(view.rates.of_node(it.node)), it.pocket.len());
    [say!(language, "{rate} jobs/s"), say!(language, "{count} in hand")]
}

impl Picture<'_> {
    /// Returns a node's rate in its short and its shortest form.
    pub(super) fn short_rates(&self, node: NodeId) -> [String; 2] {
        let rate = self.view.rates.of_node(node);
        [format!("{rate}/s"), rate.to_string()]
    }

    /// Draws a broker's rate and backlog in the part of its card that its name leaves `free`.
    pub(super) fn broker_rate(&self, broker: &BrokerView, free: Area) -> Item {
        let [rate, backlog] = of_broker(self.language, self.view, broker);
        let [short, _] = self.short_rates(broker.node);
        let at = Point::new(free.right(), free.centre().y);
        list([
            fitted("queue-rate", at.shifted(0.0, -8.0), LARGE.end(), &[&rate, &short], free.width),
            fitted("", at.shifted(0.0, 10.0), Font::PLAIN.end(), &[&backlog, ""], free.width),
        ])
    }

    /// Draws how busy a broker has been, as a bar at the lower edge of its `card`. It ends before
    /// the backlog, for which a low card has no other line.
    pub(super) fn busy_bar(&self, broker: &BrokerView, card: Area) -> Option<Item> {
        let percent = Some(self.view.rates.busy_percent(broker.node)).filter(|it| *it > 0)?;
        let track = Area::new(card.left + 8.0, card.bottom() - 5.0, 0.5 * card.width - 8.0, 3.0);
        let bar = Area { width: track.width * fraction(0, 100, percent), ..track };
        let is_limit = self.view.rates.bottleneck == Some(Bottleneck::Broker(broker.node));
        let class = if is_limit { "busy-bar is-bottleneck" } else { "busy-bar" };
        Some(list([rect("busy-track", track, 1.5), rect(class, bar, 1.5)]))
    }

    /// Draws a consumer's rate in its tray.
    pub(super) fn consumer_rate(&self, consumer: &ConsumerView, tray: Area) -> Item {
        let [rate, _] = of_consumer(self.language, self.view, consumer);
        let [short, shortest] = self.short_rates(consumer.node);
        let forms = [rate.as_str(), &short, &shortest];
        fitted("queue-rate", tray.centre(), Font::BOLD, &forms, tray.width - 2.0)
    }
}
