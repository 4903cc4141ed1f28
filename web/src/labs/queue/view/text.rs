//! The picture of the lines as text: a line for each node, with the messages that it has.

use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::view::{BrokerView, ConsumerView, HeldView};

use crate::labs::Shown;
use crate::labs::queue::view::broker::lost;
use crate::labs::queue::view::clients::producer_status;
use crate::labs::queue::view::items::{Letter, Row, Stock};
use crate::labs::queue::view::{rates, short};
use crate::shared::picture::signs::Outage;
use crate::shared::words::{Language, say, tr};

/// The most messages that are named in a row.
const MAX_NAMED: usize = 12;

pub(in crate::labs::queue) fn lines(shown: &Shown<'_>, view: &QueueView) -> Vec<String> {
    let (language, names) = (shown.language, shown.run.session.names());
    let mut lines = Vec::new();
    for it in &view.producers {
        let role = tr!(language, "producer").to_owned();
        let mut facts = vec![role, outage(language, it.up, it.paused), producer_status(shown, it)];
        if view.rates.is_busy {
            facts.extend(rates::of_producer(language, view, it));
        }
        lines.push(language.with_facts(&it.name, &facts));
    }
    lines.extend(view.brokers.iter().map(|it| broker(shown, view, it)));
    lines.extend(view.consumers.iter().map(|it| consumer(shown, view, it)));
    let keeper = &view.keeper;
    let facts =
        [outage(language, keeper.up, keeper.paused), language.queue_missing(&keeper.missing)];
    lines.push(language.with_facts(&language.node_label(names.name(keeper.node)), &facts));
    lines.extend(view.ledger.iter().map(|it| {
        let facts =
            [outage(language, it.up, it.paused), language.queue_effects(it.effects, it.messages)];
        language.with_facts(&language.node_label(names.name(it.node)), &facts)
    }));
    lines
}

fn outage(language: Language, is_up: bool, is_paused: bool) -> String {
    Outage::of(is_up, is_paused).map_or("", |outage| outage.word(language)).to_owned()
}

/// Describes a broker, with each kind of its messages.
fn broker(shown: &Shown<'_>, view: &QueueView, broker: &BrokerView) -> String {
    let (language, names) = (shown.language, shown.run.session.names());
    let stock = Stock::new(language, names, broker, view, lost(shown, view, broker));
    let Stock { ghosts, waiting, floating, lost, copies, dead, done } = stock;
    let item = |Letter { text, note, .. }: Letter| match note {
        Some(note) => language.with_aside(&text, &note),
        None => text,
    };
    let row = |row: Row| {
        let name =
            if row.floats { tr!(language, "only in memory") } else { row.look.name(language) };
        let items = language.enumerated(row.folded(MAX_NAMED, None).into_iter().map(item));
        if items.is_empty() { items } else { language.with_label(name, &items) }
    };
    let state = language.queue_broker(broker, view.ring.epoch).unwrap_or_default();
    let mut parts =
        vec![tr!(language, "broker").to_owned(), outage(language, broker.up, broker.paused), state];
    if view.rates.is_busy {
        parts.extend(rates::of_broker(language, view, broker));
        parts.extend(rates::busy(language, view, broker));
    } else {
        parts.extend([ghosts, waiting, floating, lost, copies, dead, done].map(row));
    }
    parts.retain(|part| !part.is_empty());
    language.with_label(&broker.name, &language.with_semicolons(parts))
}

/// Describes a consumer, with its prefetch buffer.
fn consumer(shown: &Shown<'_>, view: &QueueView, consumer: &ConsumerView) -> String {
    let (language, names, works) = (shown.language, shown.run.session.names(), consumer.works);
    let held = |it: &HeldView| language.queue_try(&short(names, &it.message), it.delivery);
    let message = consumer.since_us.and(consumer.pocket.first()).map(held);
    let messages = language.with_semicolons(consumer.pocket.iter().take(MAX_NAMED).map(held));
    let [doing, holding] = if view.rates.is_busy {
        rates::of_consumer(language, view, consumer)
    } else {
        let doing = message.map(|message| say!(language, "works on {message}")).unwrap_or_default();
        [doing, if messages.is_empty() { messages } else { say!(language, "holds {messages}") }]
    };
    let facts = [
        tr!(language, "consumer").to_owned(),
        outage(language, consumer.up, consumer.paused),
        if consumer.there { "" } else { tr!(language, "not connected", context = "a consumer") }
            .into(),
        say!(language, "{works} processed"),
        doing,
        holding,
    ];
    language.with_facts(&consumer.name, &facts)
}
